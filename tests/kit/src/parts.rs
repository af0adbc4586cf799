//! Long tests in two parts. `cargo test` runs the quick part, and the slow tests run the rest, so no case runs twice.

use std::ops::Range;

/// One of the two parts of a long test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The cases of `cargo test`.
    Quick,
    /// All other cases.
    Rest,
}

impl Part {
    /// Returns this part of a range. The quick part has the first `quick` numbers.
    #[must_use]
    pub fn range(self, all: Range<u64>, quick: u64) -> Range<u64> {
        let middle = all.end.min(all.start + quick);
        match self {
            Self::Quick => all.start..middle,
            Self::Rest => middle..all.end,
        }
    }

    /// Like [`range`](Self::range), unless `RAFTARIUM_SEEDS` names other seeds. Each part then runs all of these, so
    /// that a command replays its seed with or without `--ignored`.
    #[must_use]
    pub fn seeds(self, default: Range<u64>, quick: u64) -> Range<u64> {
        crate::seeds(self.range(default, quick))
    }

    /// Returns this part of some items. The quick part has the first item, and then one in every `step` items.
    pub fn sample<I: IntoIterator>(self, items: I, step: usize) -> impl Iterator<Item = I::Item> {
        let is_own = move |place: usize| place.is_multiple_of(step) == (self == Self::Quick);
        items.into_iter().enumerate().filter_map(move |(place, item)| is_own(place).then_some(item))
    }
}

/// Turns a function that takes a [`Part`] into two tests: `NAME::quick`, and the slow test `NAME::rest`.
#[macro_export]
macro_rules! test_in_two_parts {
    ($name:ident) => {
        mod $name {
            #[test]
            fn quick() {
                super::$name($crate::Part::Quick);
            }

            #[test]
            #[ignore = "slow"]
            fn rest() {
                super::$name($crate::Part::Rest);
            }
        }
    };
}

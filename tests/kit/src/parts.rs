//! Long tests in two parts. `cargo test` runs the quick part, and the slow tests run the rest, so no case runs twice.

use std::env;
use std::ops::Range;

use crate::seeds;

/// The variable that shortens the slow random tests. It names the percentage of their seeds that they run.
const PERCENT: &str = "RAFTARIUM_SEED_PERCENT";
/// A shortened test keeps this many seeds, because some tests choose their kind of case by the seed.
const SEEDS_MIN: u64 = 12;

/// Returns the default seeds of a slow test: all of these, or only the first ones if `RAFTARIUM_SEED_PERCENT` is set.
#[must_use]
pub fn slow_seeds(all: Range<u64>) -> Range<u64> {
    let Ok(text) = env::var(PERCENT) else { return all };
    let percent = text.parse().ok().filter(|percent| (1..=100).contains(percent));
    first_share(all, percent.unwrap_or_else(|| panic!("{PERCENT} is `{text}`, but must be a number from 1 to 100")))
}

fn first_share(all: Range<u64>, percent: u64) -> Range<u64> {
    let count = ((all.end - all.start) * percent / 100).max(SEEDS_MIN);
    all.start..all.end.min(all.start + count)
}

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

    /// Like [`range`](Self::range), unless the environment variable names seeds, such as `0..1000`. The quick part then
    /// runs all of these, so a command that replays a seed needs no `--ignored`. Otherwise, [`slow_seeds`] can shorten
    /// the rest.
    #[must_use]
    pub fn seeds(self, variable: &str, default: Range<u64>, quick: u64) -> Range<u64> {
        if env::var_os(variable).is_none() {
            return self.default_seeds(default, quick);
        }
        self.all_or_none(seeds(variable, default))
    }

    /// Like [`seeds`](Self::seeds) for `0..default`, with a variable that names the number of cases.
    #[must_use]
    pub fn count(self, variable: &str, default: u64, quick: u64) -> Range<u64> {
        let Ok(text) = env::var(variable) else { return self.default_seeds(0..default, quick) };
        let count = text.parse().unwrap_or_else(|_| panic!("{variable} is `{text}`, but must be a number"));
        self.all_or_none(0..count)
    }

    /// Returns this part of some items. The quick part has the first item, and then one in every `step` items.
    pub fn sample<I: IntoIterator>(self, items: I, step: usize) -> impl Iterator<Item = I::Item> {
        let is_own = move |place: usize| place.is_multiple_of(step) == (self == Self::Quick);
        items.into_iter().enumerate().filter_map(move |(place, item)| is_own(place).then_some(item))
    }

    fn default_seeds(self, all: Range<u64>, quick: u64) -> Range<u64> {
        let own = self.range(all, quick);
        if self == Self::Rest { slow_seeds(own) } else { own }
    }

    const fn all_or_none(self, all: Range<u64>) -> Range<u64> {
        match self {
            Self::Quick => all,
            Self::Rest => all.end..all.end,
        }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_test_keeps_its_first_seeds_and_gets_no_new_ones() {
        assert_eq!(first_share(400..40_000, 10), 400..4_360);
        assert_eq!(first_share(400..40_000, 100), 400..40_000);
        assert_eq!(first_share(4..45, 10), 4..16);
        assert_eq!(first_share(3..8, 10), 3..8);
    }
}

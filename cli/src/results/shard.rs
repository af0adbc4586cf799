//! Parts of a measurement that several machines divide among them.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// One of several equal parts: the tasks `number`, `number + of`, `number + 2 of` and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Shard {
    /// Counts from 1.
    pub(crate) number: u64,
    pub(crate) of: u64,
}

impl Shard {
    /// All tasks.
    pub(crate) const WHOLE: Self = Self { number: 1, of: 1 };

    /// Reads a shard, such as `3/20`.
    fn read(text: &str) -> Option<Self> {
        let (number, of) = text.split_once('/')?;
        let shard = Self { number: number.parse().ok()?, of: of.parse().ok()? };
        (1..=shard.of).contains(&shard.number).then_some(shard)
    }

    /// Returns the tasks of this shard.
    pub(crate) fn part<T>(self, tasks: impl Iterator<Item = T>) -> impl Iterator<Item = T> {
        let size = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
        tasks.skip(size(self.number - 1)).step_by(size(self.of))
    }

    /// Whether both shards can contain the same task.
    pub(crate) fn overlaps(self, other: Self) -> bool {
        let (mut common, mut rest) = (self.of, other.of);
        while rest > 0 {
            (common, rest) = (rest, common % rest);
        }
        self.number % common == other.number % common
    }

    /// Whether all tasks of `other` are in this shard.
    pub(crate) fn contains(self, other: Self) -> bool {
        other.of.is_multiple_of(self.of) && self.overlaps(other)
    }
}

/// Returns the shards that are missing from equal parts, in their order. There are none if the parts are not equal.
pub(crate) fn missing(shards: &[Shard]) -> impl Iterator<Item = Shard> {
    let of = shards.first().map_or(0, |first| first.of);
    let of = if shards.iter().all(|shard| shard.of == of) { of } else { 0 };
    (1..=of).map(move |number| Shard { number, of }).filter(|shard| !shards.contains(shard))
}

impl FromStr for Shard {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::read(text).ok_or("must be I/N with I between 1 and N")
    }
}

impl fmt::Display for Shard {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.number, self.of)
    }
}

impl Serialize for Shard {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Shard {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = String::deserialize(from)?;
        Self::read(&text).ok_or_else(|| de::Error::custom(format_args!("`{text}` is no shard, such as 3/20")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shards_overlap_if_they_share_a_task() {
        let all = || (1..=6).flat_map(|of| (1..=of).map(move |number| Shard { number, of }));
        for (one, other) in all().flat_map(|one| all().map(move |other| (one, other))) {
            let tasks = |shard: Shard| shard.part(0..60).collect::<Vec<_>>();
            let (own, others) = (tasks(one), tasks(other));
            assert_eq!(one.overlaps(other), others.iter().any(|task| own.contains(task)), "{one} and {other}");
            assert_eq!(one.contains(other), others.iter().all(|task| own.contains(task)), "{one} and {other}");
        }
    }

    #[test]
    fn missing_shards_are_found() {
        let shards = |texts: &[&str]| texts.iter().filter_map(|text| Shard::read(text)).collect::<Vec<_>>();
        for (given, expected) in
            [(&["1/4", "3/4"][..], &["2/4", "4/4"][..]), (&["2/2", "1/2"], &[]), (&["1/4", "1/2"], &[]), (&[], &[])]
        {
            assert_eq!(missing(&shards(given)).collect::<Vec<_>>(), shards(expected));
        }
    }
}

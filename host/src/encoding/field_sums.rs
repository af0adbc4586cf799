//! Names the field that has changed in a value of any size. The [digest](super::digest) decides whether a field has changed.
//!
//! An [outline](super::outline) can also show the two values, but it needs several times their memory, and it sees only their readable
//! form. These sums need memory only for each field of the types, because all elements of a list or a map share their paths.

use std::collections::BTreeMap;
use std::fmt::{Debug, Display, Write};

use serde::Serialize;
use xxhash_rust::xxh3::xxh3_64;

use super::digest::{Digest, Observer};

/// The sum of the hashes of the values on each path, such as `.settings[…]::Quota`.
#[derive(Default)]
pub(crate) struct FieldSums {
    sums: BTreeMap<String, u64>,
    /// The path of the current field, and its length before each step.
    path: String,
    steps: Vec<usize>,
    /// The text of the current value. It is a field only to reuse its memory.
    text: String,
}

impl FieldSums {
    /// Takes the same form of the value as [`Digest::of`].
    pub(crate) fn of(value: &impl Serialize) -> Self {
        Digest::with_observer(value, Self::default).map(|(_, sums)| sums).unwrap_or_default()
    }

    /// Returns the first path on which `read` has other values than this original.
    pub(crate) fn first_difference<'a>(&'a self, read: &'a Self) -> Option<&'a str> {
        let mut paths = self.sums.keys().chain(read.sums.keys());
        paths.find(|path| self.sums.get(*path) != read.sums.get(*path)).map(String::as_str)
    }
}

impl Observer for FieldSums {
    fn enter(&mut self, step: impl Display) {
        self.steps.push(self.path.len());
        _ = write!(self.path, "{step}");
    }

    fn enter_key(&mut self) {
        // A key that is an enum has added its variant to the path.
        self.path.truncate(self.steps.last().copied().unwrap_or(0));
        self.path.push_str("[…]");
    }

    fn leave(&mut self) {
        self.path.truncate(self.steps.pop().unwrap_or(0));
    }

    fn add(&mut self, value: impl Debug) {
        self.text.clear();
        _ = write!(self.text, "{value:?}");
        let hash = xxh3_64(self.text.as_bytes());

        match self.sums.get_mut(&self.path) {
            Some(sum) => *sum = sum.wrapping_add(hash),
            None => _ = self.sums.insert(self.path.clone(), hash),
        }
    }

    fn add_variant(&mut self, name: &str) {
        self.add(name);
        _ = write!(self.path, "::{name}");
    }

    fn add_type(&mut self, name: &str) {
        self.add(name);
    }
}

/// Says that a value has come back changed, and where to look for the cause. `path` is `None` if the field is unknown.
pub(crate) fn comes_back_changed(path: Option<&str>) -> String {
    let subject = match path {
        None => "a value".into(),
        Some("") => "the value".into(),
        Some(path) => format!("`{}`", path.trim_start_matches("::")),
    };
    format!(
        "{subject} comes back changed. Look for a type with a rounded readable form, such as a size, and for an untagged enum \
         whose variants look alike"
    )
}

#[cfg(test)]
mod tests {
    use bytesize::ByteSize;

    use super::*;

    #[derive(Serialize, PartialEq, Eq, PartialOrd, Ord)]
    enum Setting {
        Off,
        Quota { size: ByteSize },
    }

    #[test]
    fn it_names_a_changed_field_and_keeps_one_sum_for_all_elements() {
        let sums = |last| {
            let sizes = (0..1_000).chain([last]).map(|size| Setting::Quota { size: ByteSize(size) });
            FieldSums::of(&BTreeMap::from([(Setting::Off, Vec::from_iter(sizes))]))
        };

        let original = sums(5_000_000_000);
        assert_eq!(original.first_difference(&sums(5_000_000_001)), Some("[…][…]::Quota.size"));
        assert_eq!(original.first_difference(&sums(5_000_000_000)), None);
        assert!(original.sums.len() < 10);
    }
}

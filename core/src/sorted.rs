//! A map that is sorted by key and stored in contiguous memory.
//!
//! Most maps of a server have few keys, or get new keys at the end and lose old ones at the front. Both cases are fast
//! here, and a clone needs one allocation. The code is a tenth of the size of a B-tree, which matters for web pages
//! that download it. An insertion in the middle of a large map is slow, because it moves up to half of the entries.

mod set;

use alloc::collections::VecDeque;
use core::cmp::Ordering;
use core::fmt;
use core::ops::{Index, RangeBounds};

pub use set::SortedSet;

/// A map that is sorted by key. Its methods behave like those of [`BTreeMap`](alloc::collections::BTreeMap) unless
/// their documentation says otherwise.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Sorted<K, V> {
    pairs: VecDeque<(K, V)>,
}

/// The result of a search for a key.
#[derive(Debug)]
pub enum Entry<'a, K, V> {
    /// The value of an existing key.
    Occupied(&'a mut V),
    /// The position for a missing key.
    Vacant(Vacant<'a, K, V>),
}

/// The position where a missing key belongs.
#[derive(Debug)]
pub struct Vacant<'a, K, V> {
    pairs: &'a mut VecDeque<(K, V)>,
    place: usize,
    key: K,
}

impl<K, V> Default for Sorted<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for Sorted<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self).finish()
    }
}

impl<K, V> Sorted<K, V> {
    /// Creates an empty map.
    #[must_use]
    pub const fn new() -> Self {
        Self { pairs: VecDeque::new() }
    }

    /// Returns the number of keys.
    #[must_use]
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Whether the map is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// Removes all keys.
    pub fn clear(&mut self) {
        self.pairs.clear();
    }

    /// Returns all keys with their values, sorted by key.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> + ExactSizeIterator + Clone {
        self.pairs.iter().map(pair)
    }

    /// Returns all keys, sorted.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, _)| key)
    }

    /// Returns all values, sorted by key.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(_, value)| value)
    }

    /// Returns the first key with its value.
    #[must_use]
    pub fn first_key_value(&self) -> Option<(&K, &V)> {
        self.pairs.front().map(pair)
    }

    /// Returns the last key with its value.
    #[must_use]
    pub fn last_key_value(&self) -> Option<(&K, &V)> {
        self.pairs.back().map(pair)
    }

    /// Removes the first key, and returns it with its value.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        self.pairs.pop_front()
    }

    /// Removes all keys for which `keep` returns false.
    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.pairs.retain_mut(|(key, value)| keep(key, value));
    }
}

impl<K: Ord, V> Sorted<K, V> {
    /// Returns the position of `key`, or as an error the position where it belongs.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: core::borrow::Borrow<Q>,
    {
        // Most new keys belong at the end, and are often used again at once.
        match self.pairs.back().map_or(Ordering::Less, |(last, _)| last.borrow().cmp(key)) {
            Ordering::Less => Err(self.pairs.len()),
            Ordering::Equal => Ok(self.pairs.len() - 1),
            Ordering::Greater => self.pairs.binary_search_by(|(other, _)| other.borrow().cmp(key)),
        }
    }

    /// Returns the value of `key`.
    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: core::borrow::Borrow<Q>,
    {
        self.find(key).ok().map(|place| &self.pairs[place].1)
    }

    /// Returns the value of `key` for changes.
    #[must_use]
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: core::borrow::Borrow<Q>,
    {
        self.find(key).ok().map(|place| &mut self.pairs[place].1)
    }

    /// Whether the map contains `key`.
    #[must_use]
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: core::borrow::Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// Returns the value of `key`, or the position where it belongs.
    pub fn entry(&mut self, key: K) -> Entry<'_, K, V> {
        match self.find(&key) {
            Ok(place) => Entry::Occupied(&mut self.pairs[place].1),
            Err(place) => Entry::Vacant(Vacant { pairs: &mut self.pairs, place, key }),
        }
    }

    /// Sets the value of `key`, and returns the old one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.entry(key) {
            Entry::Occupied(old) => Some(core::mem::replace(old, value)),
            Entry::Vacant(place) => {
                place.insert(value);
                None
            }
        }
    }

    /// Removes `key`, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: core::borrow::Borrow<Q>,
    {
        let place = self.find(key).ok()?;
        self.pairs.remove(place).map(|(_, value)| value)
    }

    /// Removes `key` and all keys after it, and returns them as a new map.
    #[must_use]
    pub fn split_off(&mut self, key: &K) -> Self {
        let (Ok(place) | Err(place)) = self.find(key);
        Self { pairs: self.pairs.split_off(place) }
    }

    /// Returns the keys in the range `keys` with their values, sorted by key.
    pub fn range(&self, keys: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        use core::ops::Bound::{Excluded, Included, Unbounded};
        let start = match keys.start_bound() {
            Included(first) => self.pairs.partition_point(|(key, _)| key < first),
            Excluded(before) => self.pairs.partition_point(|(key, _)| key <= before),
            Unbounded => 0,
        };
        let end = match keys.end_bound() {
            Included(last) => self.pairs.partition_point(|(key, _)| key <= last),
            Excluded(after) => self.pairs.partition_point(|(key, _)| key < after),
            Unbounded => self.pairs.len(),
        };
        self.pairs.range(start..end.max(start)).map(pair)
    }
}

const fn pair<K, V>((key, value): &(K, V)) -> (&K, &V) {
    (key, value)
}

impl<'a, K, V> Entry<'a, K, V> {
    /// Returns the existing value, or inserts `value`.
    pub fn or_insert(self, value: V) -> &'a mut V {
        self.or_insert_with(|| value)
    }

    /// Returns the existing value, or inserts the result of `make`.
    pub fn or_insert_with(self, make: impl FnOnce() -> V) -> &'a mut V {
        match self {
            Self::Occupied(value) => value,
            Self::Vacant(place) => place.insert(make()),
        }
    }

    /// Returns the existing value, or inserts the default.
    pub fn or_default(self) -> &'a mut V
    where
        V: Default,
    {
        self.or_insert_with(V::default)
    }
}

impl<'a, K, V> Vacant<'a, K, V> {
    /// Inserts the key with this value.
    pub fn insert(self, value: V) -> &'a mut V {
        self.pairs.insert(self.place, (self.key, value));
        &mut self.pairs[self.place].1
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for Sorted<K, V> {
    fn from_iter<T: IntoIterator<Item = (K, V)>>(pairs: T) -> Self {
        let mut map = Self::new();
        map.extend(pairs);
        map
    }
}

impl<K: Ord, V> Extend<(K, V)> for Sorted<K, V> {
    fn extend<T: IntoIterator<Item = (K, V)>>(&mut self, pairs: T) {
        for (key, value) in pairs {
            self.insert(key, value);
        }
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for Sorted<K, V> {
    fn from(pairs: [(K, V); N]) -> Self {
        pairs.into_iter().collect()
    }
}

impl<K, V> IntoIterator for Sorted<K, V> {
    type Item = (K, V);
    type IntoIter = alloc::collections::vec_deque::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        self.pairs.into_iter()
    }
}

impl<'a, K, V> IntoIterator for &'a Sorted<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = core::iter::Map<alloc::collections::vec_deque::Iter<'a, (K, V)>, fn(&'a (K, V)) -> Self::Item>;

    fn into_iter(self) -> Self::IntoIter {
        self.pairs.iter().map(pair)
    }
}

impl<K: Ord, V> Index<&K> for Sorted<K, V> {
    type Output = V;

    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the key is there")
    }
}

#[cfg(feature = "serde")]
mod wire {
    use core::fmt;
    use core::marker::PhantomData;

    use serde::de::{MapAccess, Visitor};
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use super::Sorted;

    impl<K: Serialize, V: Serialize> Serialize for Sorted<K, V> {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            serializer.collect_map(self)
        }
    }

    impl<'de, K: Deserialize<'de> + Ord, V: Deserialize<'de>> Deserialize<'de> for Sorted<K, V> {
        fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
            deserializer.deserialize_map(Pairs(PhantomData))
        }
    }

    struct Pairs<K, V>(PhantomData<(K, V)>);

    impl<'de, K: Deserialize<'de> + Ord, V: Deserialize<'de>> Visitor<'de> for Pairs<K, V> {
        type Value = Sorted<K, V>;

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("a map")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Self::Value, A::Error> {
            let mut map = Sorted::new();
            while let Some((key, value)) = access.next_entry()? {
                map.insert(key, value);
            }
            Ok(map)
        }
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::BTreeMap;

    use super::*;

    /// Applies the same random operations to both maps.
    #[test]
    fn a_sorted_map_behaves_like_a_b_tree_map() {
        for seed in 0..50_u64 {
            let (mut ours, mut theirs) = (Sorted::new(), BTreeMap::new());
            let mut random = raftarium_kit::Random::linear(seed);
            for step in 0..300_u64 {
                let state = random.bits();
                let key = (state >> 33) % 40;
                match (state >> 20) % 8 {
                    0..=3 => assert_eq!(ours.insert(key, step), theirs.insert(key, step)),
                    4 => assert_eq!(ours.remove(&key), theirs.remove(&key)),
                    5 => assert_eq!(ours.pop_first(), theirs.pop_first()),
                    6 => assert_eq!(*ours.entry(key).or_insert(step), *theirs.entry(key).or_insert(step)),
                    _ if step % 50 == 0 => assert!(ours.split_off(&key).iter().eq(theirs.split_off(&key).iter())),
                    _ => {
                        ours.retain(|other, value| (*other + *value) % 7 != 0);
                        theirs.retain(|other, value| (*other + *value) % 7 != 0);
                    }
                }
                assert!(ours.iter().eq(&theirs), "seed {seed}, step {step}");
                assert_eq!(ours.get(&key), theirs.get(&key));
                assert!(ours.range(key..key + 9).eq(theirs.range(key..key + 9)));
                assert!(ours.range(..=key).eq(theirs.range(..=key)));
                assert_eq!(
                    (ours.first_key_value(), ours.last_key_value()),
                    (theirs.first_key_value(), theirs.last_key_value())
                );
            }
        }
    }

    #[test]
    #[cfg(feature = "serde")]
    fn only_a_map_can_be_read_as_one() {
        let error = serde_json::from_str::<Sorted<u32, u32>>("7").expect_err("a number");
        assert_eq!(
            alloc::string::ToString::to_string(&error),
            "invalid type: integer `7`, expected a map at line 1 column 1"
        );
    }
}

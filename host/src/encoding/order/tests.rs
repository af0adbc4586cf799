#![expect(clippy::disallowed_types, reason = "services have hash maps")]

use std::collections::{BinaryHeap, HashMap, HashSet, LinkedList, VecDeque};
use std::hash::{BuildHasherDefault, DefaultHasher};
use std::sync::{Arc, Mutex, RwLock};

use serde::ser::{SerializeMap, SerializeSeq};
use serde::{Deserialize, Deserializer, Serializer};

use super::*;
use crate::encoding::outline::Outline;

/// Like the sets of `rustc-hash`, it has the same hasher in each process.
type FixedSet = HashSet<u32, BuildHasherDefault<DefaultHasher>>;

#[derive(Serialize, Deserialize)]
struct Newtype<T>(T);

#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct Transparent<T>(T);

/// Writes any collection as a `Vec`, like `serde(into)`.
#[derive(Clone)]
struct AsVec<C>(C);

impl<C: Clone + IntoIterator<Item: Serialize>> Serialize for AsVec<C> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        Vec::from_iter(self.0.clone()).serialize(to)
    }
}

impl<'de, C: IntoIterator<Item: Deserialize<'de>> + FromIterator<C::Item>> Deserialize<'de> for AsVec<C> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(Self(Vec::<C::Item>::deserialize(from)?.into_iter().collect()))
    }
}

/// Writes its elements one by one, like the collections of `smallvec` and `im`.
fn one_by_one<C, S: Serializer>(elements: &C, to: S) -> Result<S::Ok, S::Error>
where
    for<'a> &'a C: IntoIterator<Item = &'a u32>,
{
    let mut sequence = to.serialize_seq(None)?;
    elements.into_iter().try_for_each(|element| sequence.serialize_element(element))?;
    sequence.end()
}

#[derive(Serialize, Deserialize)]
struct With {
    #[serde(serialize_with = "one_by_one")]
    set: HashSet<u32>,
    #[serde(serialize_with = "one_by_one")]
    list: Vec<u32>,
}

#[derive(Serialize, Deserialize)]
struct Flat {
    #[serde(flatten)]
    with: With,
    #[serde(flatten)]
    rest: HashMap<String, u32>,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "kind")]
enum Tagged {
    Both(With),
}

/// It refuses every small sample.
#[derive(Serialize, Deserialize)]
#[serde(try_from = "Vec<u32>")]
struct Hundred(Vec<u32>);

impl TryFrom<Vec<u32>> for Hundred {
    type Error = &'static str;

    fn try_from(list: Vec<u32>) -> Result<Self, Self::Error> {
        if list.len() == 100 { Ok(Self(list)) } else { Err("too short") }
    }
}

/// A map that keeps the order of its keys, like `IndexMap`.
struct Keys(Vec<u32>);

impl Serialize for Keys {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let mut map = to.serialize_map(None)?;
        self.0.iter().try_for_each(|key| map.serialize_entry(key, &()))?;
        map.end()
    }
}

impl<'de> Deserialize<'de> for Keys {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Visitor;
        impl<'de> serde::de::Visitor<'de> for Visitor {
            type Value = Keys;

            fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str("a map")
            }

            fn visit_map<A: serde::de::MapAccess<'de>>(self, mut map: A) -> Result<Keys, A::Error> {
                let keys = std::iter::from_fn(|| map.next_entry::<u32, ()>().transpose());
                keys.map(|entry| Ok(entry?.0)).collect::<Result<_, _>>().map(Keys)
            }
        }
        from.deserialize_map(Visitor)
    }
}

fn all<C: FromIterator<u32>>(numbers: Vec<u32>) -> C {
    numbers.into_iter().collect()
}

fn hash<T: Serialize + DeserializeOwned>(value: &T) -> u64 {
    let ordered = Ordered::of::<T>(value, &mut Experiments::default()).expect("a hash");
    assert_eq!(Ok(ordered.digest.content), Digest::of(value).map(|digest| digest.content));
    ordered.hash()
}

/// Builds values from the same numbers in two orders, and checks whether servers and the simulated world tell them apart.
#[track_caller]
fn check<T: Serialize + DeserializeOwned>(differs: bool, build: impl Fn(Vec<u32>) -> T) {
    // Short hash sets often have the same order by chance.
    for count in [2, 2, 2, 2, 3, 3, 3, 9, 50] {
        let value = build((0..count).collect());
        let (same, swapped) =
            (build((0..count).collect()), build((0..count - 2).chain([count - 1, count - 2]).collect()));
        assert_eq!(hash(&value), hash(&same), "{count} elements");
        assert_eq!(hash(&value) != hash(&swapped), differs, "{count} elements");
        assert_eq!(Outline::of(&value) != Outline::of(&swapped), differs, "{count} elements");
    }
}

fn with(list: Vec<u32>) -> With {
    With { set: all(list.clone()), list }
}

fn flat(with: With) -> Flat {
    Flat { with, rest: (0..20).map(|number| (number.to_string(), number)).collect() }
}

#[test]
fn the_order_counts_in_every_type_that_keeps_it() {
    check(true, all::<Vec<_>>);
    check(true, all::<VecDeque<_>>);
    check(true, all::<LinkedList<_>>);
    check(true, all::<Box<[_]>>);
    check(true, all::<Arc<[_]>>);
    check(true, Arc::new);
    check(true, Mutex::new);
    check(true, Transparent);
    check(true, AsVec);
    check(true, Keys);
    check(true, |list| serde_json::json!({"a": list}));
    check(true, |list| Vec::from_iter(list.into_iter().map(|number| HashSet::from([number, 99]))));
    check(true, |list| [vec![7; 30], list].concat());
    check(true, |list| (Hundred((0..100).collect()), list));

    // These lists are inside or next to a type without an order.
    check(true, |list| HashSet::from([list, vec![]]));
    check(true, |list| AsVec(HashMap::from([(1, list), (2, vec![8, 9])])));
    check(true, with);
    check(true, |list| flat(with(list)));
    check(true, |list| Tagged::Both(with(list)));
}

#[test]
fn types_without_an_order_raise_no_false_alarm() {
    let set = all::<HashSet<u32>>;
    check(false, set);
    check(false, all::<FixedSet>);
    check(false, all::<BinaryHeap<_>>);
    check(false, |list| Arc::new(RwLock::new(set(list))));
    check(false, |list| Newtype(Transparent(set(list))));

    // No name gives these away.
    let only_set = |list| With { set: set(list), list: vec![1, 2] };
    check(false, only_set);
    check(false, |list| flat(only_set(list)));
    check(false, |list| Tagged::Both(only_set(list)));
    check(false, |list| AsVec(set(list)));
    check(false, |list| AsVec(all::<BinaryHeap<_>>(list)));
    check(false, |list| AsVec(HashMap::<_, _>::from_iter(list.into_iter().map(|key| (key, AsVec(set(vec![1, 2])))))));
    check(false, |list| (Hundred((0..100).collect()), AsVec(set(list))));
    check(false, |list| {
        let mut sets = HashMap::<_, _>::from_iter((0..100).map(|key| (key, vec![AsVec(set(vec![])); 20])));
        sets.entry(50).or_default().push(AsVec(set(list)));
        sets
    });
}

/// A server that has started from a snapshot has a smaller table than one that has seen the set grow and shrink.
#[test]
fn the_capacity_of_a_hidden_set_with_a_fixed_hasher_does_not_count() {
    for count in 4..40 {
        let mut grown = all::<FixedSet>((0..1_000).collect());
        grown.retain(|number| *number < count);
        assert_eq!(hash(&AsVec(grown)), hash(&AsVec(all::<FixedSet>((0..count).collect()))), "{count} elements");
    }
}

#[test]
fn a_short_hidden_set_with_a_fixed_hasher_has_the_same_hash_after_a_restart() {
    for (count, first) in (2..5).flat_map(|count| (0..100).map(move |first| (count, first))) {
        let set = AsVec(all::<FixedSet>((first..first + count).collect()));
        let read = AsVec(FixedSet::from_iter(set.0.iter().copied()));
        assert_eq!(hash(&set), hash(&read), "{:?}", set.0);
    }
}

#[test]
fn the_order_inside_an_element_belongs_to_that_element() {
    let (up, down) = (|| vec![1, 2], || vec![2, 1]);
    assert_ne!(hash(&vec![up(), down()]), hash(&vec![down(), up()]));
    assert_ne!(hash(&(up(), down())), hash(&(down(), up())));
    assert_ne!(hash(&HashSet::from([(up(), 1), (down(), 2)])), hash(&HashSet::from([(down(), 1), (up(), 2)])));
    assert_ne!(hash(&vec![1, 2, 2, 1]), hash(&vec![2, 1, 1, 2]));
}

#[test]
fn a_changed_field_is_named_although_a_hidden_set_comes_first() {
    let value = |last| (AsVec(all::<HashSet<_>>((0..50).collect())), last);
    assert_eq!(Outline::changed_field(&value(1), &value(2)).as_deref(), Some("`[1]` is `2` instead of `1`"));
}

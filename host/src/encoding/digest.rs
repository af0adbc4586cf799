//! The one meaning of "equal". Each value that is read back, the states of the servers, and the values in the simulated world are
//! all compared by this hash of their compact form.
//!
//! It covers the values and the names of their fields and variants. It doesn't cover the order of fields and variants or the width
//! of integers, so programs that differ only in these agree. It doesn't cover the order of elements either, because hash maps and
//! hash sets have another order in each process. [`order`](super::order) adds the order of the sequences that have one.
//!
//! Commands wait while a state is hashed, so the hash needs one pass and no copy of the value.

use std::any::type_name;
use std::fmt::{Debug, Display};

use serde::de::value::Error;
use serde::ser::{self, Serialize, Serializer};
use xxhash_rust::xxh3::xxh3_64;

type Done = Result<(), Error>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digest {
    /// The hash of the structure, without the order in sequences. Servers of different releases compare it, and the file
    /// `hash` stores it, so it must not change.
    pub(crate) content: u64,
    /// The hash of the order in those sequences that the observer calls lists.
    pub(super) order: u64,
    /// The sum of the hashes of all single values, names and types. The sums of the parts of a value add up, so it can be compared
    /// in parts. The types tell the variants of an untagged enum apart. Servers don't exchange it, because another program can
    /// rename a type.
    pub(crate) sum: u64,
    /// The number of values, as a measure of the work. A text counts once for every 64 bytes.
    pub(crate) values: u64,
}

/// Identifies the sequences that one field of a type writes, in all elements of the collections around that field.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Site(u64);

/// Types such as addresses have two forms, and ask the serializer which one it wants.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Compact,
    Readable,
    /// The readable form, in which the order of the bytes of a text doesn't count. It can only supplement the compact form.
    ReadableUnordered,
}

impl Form {
    #[inline]
    fn hash(self, text: &[u8]) -> u64 {
        if self == Self::ReadableUnordered { unordered_hash(text) } else { xxh3_64(text) }
    }
}

impl Digest {
    /// Fails if the value refuses to be written. A value that has no compact form gets the hash of its readable form.
    pub(crate) fn of(value: &impl Serialize) -> Result<Self, String> {
        Self::with_observer(value, || ()).map(|(digest, ())| digest)
    }

    /// Like [`Self::of`], with a new observer for each form that it tries.
    pub(super) fn with_observer<O: Observer>(value: &impl Serialize, new: impl Fn() -> O) -> Result<(Self, O), String> {
        let in_form = |form| {
            let mut observer = new();
            Self::observed(value, form, &mut observer).map(|digest| (digest, observer))
        };
        in_form(Form::Compact).or_else(|_| in_form(Form::Readable))
    }

    pub(super) fn in_form(value: &impl Serialize, form: Form) -> Result<Self, String> {
        Self::observed(value, form, &mut ())
    }

    /// Whether two values of one program are equal.
    pub(super) const fn equals(self, other: Self) -> bool {
        self.content == other.content && self.sum == other.sum
    }

    pub(super) fn observed(value: &impl Serialize, form: Form, observer: &mut impl Observer) -> Result<Self, String> {
        let mut walk = Walk { digest: Self::default(), declared: "", path: 0, form, observer };
        walk.visit(value).map_err(|error| error.to_string())?;
        Ok(walk.digest)
    }
}

/// Sees each value with the path to it. `()` sees nothing, and costs nothing.
pub(super) trait Observer {
    /// Whether it is asked which sequences are lists. Otherwise, the digest has no order.
    const SEES_ORDER: bool = false;

    /// Extends the path.
    fn enter(&mut self, _step: impl Display) {}
    /// Extends the path by the values since the last `enter`, which are the key of a map.
    fn enter_key(&mut self) {}
    fn leave(&mut self) {}
    fn add(&mut self, _value: impl Debug) {}
    fn add_variant(&mut self, name: &str) {
        self.add(format_args!("{name}"));
    }
    /// Sees the name of a struct or an enum.
    fn add_type(&mut self, _name: &str) {}
    /// Returns whether a sequence or a map is a list, whose order counts. `collection` is the name of the type that writes it.
    fn begin_list(&mut self, _site: Site, _collection: &str) -> bool {
        false
    }
    /// Sees the hash of the content of each element of a list.
    fn add_element(&mut self, _element: u64) {}
    fn end_list(&mut self, _site: Site) {}
}

impl Observer for () {}

/// The folded multiplication of wyhash.
#[inline]
pub(super) fn fold(bits: u64) -> u64 {
    let product = u128::from(bits) * 0xe703_7ed1_a0b4_28db;
    product as u64 ^ (product >> 64) as u64
}

/// Appends to a hash, so that the order counts.
#[inline]
pub(super) fn chain(hash: u64, next: u64) -> u64 {
    fold(hash.wrapping_add(0x8ebc_6af0_9c88_c6e3) ^ next)
}

/// Hashes the bytes of a text without their order, like the elements of a list. A type can write a hash set as one text, such as
/// "read write", which then has another order each time.
pub(super) fn unordered_hash(text: &[u8]) -> u64 {
    fold(text.iter().fold(1, |sum: u64, byte| sum.wrapping_add(fold(fold(u64::from(*byte) + 1)))))
}

/// The kinds of values. Equal bits of two kinds have different hashes.
#[derive(Clone, Copy)]
enum Kind {
    Unit,
    Flag,
    Integer,
    Negative,
    Float,
    Text,
    Bytes,
    Optional,
    Name,
    End,
}

struct Walk<'a, O> {
    digest: Digest,
    /// The name of the type of the current field or element.
    declared: &'static str,
    /// The hash of the fields and variants that lead to the current value.
    path: u64,
    form: Form,
    observer: &'a mut O,
}

impl<'a, O: Observer> Walk<'a, O> {
    #[inline]
    fn visit<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.declared = type_name::<T>();
        value.serialize(self)
    }

    #[inline]
    fn mix(&mut self, kind: Kind, bits: u64) {
        let tag = (kind as u64 + 1).wrapping_mul(0xa076_1d64_78bd_642f);
        self.digest.content = fold(self.digest.content.wrapping_add(tag) ^ bits);
        if !matches!(kind, Kind::End) {
            self.digest.sum = self.digest.sum.wrapping_add(fold(tag ^ bits));
        }
    }

    /// Notes the name of a struct or an enum.
    #[inline]
    fn of_type(&mut self, name: &str) -> &mut Self {
        self.digest.sum = self.digest.sum.wrapping_add(xxh3_64(name.as_bytes()));
        self.observer.add_type(name);
        self
    }

    #[inline]
    fn leaf(&mut self, kind: Kind, bits: u64, shown: impl Debug) -> Done {
        self.mix(kind, bits);
        self.digest.values += 1;
        self.observer.add(shown);
        Ok(())
    }

    #[inline]
    fn integer(&mut self, kind: Kind, size: u128, shown: impl Debug) -> Done {
        if size > u64::MAX.into() {
            self.mix(kind, (size >> 64) as u64);
        }
        self.leaf(kind, size as u64, shown)
    }

    #[inline]
    fn variant(&mut self, name: &str) -> &mut Self {
        let hash = xxh3_64(name.as_bytes());
        self.mix(Kind::Name, hash);
        self.set_path(self.path, hash);
        self.observer.add_variant(name);
        self
    }

    #[inline]
    fn set_path(&mut self, parent: u64, step: u64) {
        if O::SEES_ORDER {
            self.path = chain(parent, step);
        }
    }

    /// Begins a sequence or a map.
    #[inline]
    fn collection(&mut self) -> Result<Parts<'_, 'a, O>, Error> {
        if !O::SEES_ORDER {
            return self.parts(Shape::Set);
        }

        // The type tells the variants of an untagged enum apart.
        let collection = self.declared.trim_start_matches('&');
        let site = Site(chain(self.path, xxh3_64(collection.as_bytes())));
        let is_list = self.observer.begin_list(site, collection);
        self.parts(if is_list { Shape::List(site) } else { Shape::Set })
    }

    #[inline]
    fn parts(&mut self, shape: Shape) -> Result<Parts<'_, 'a, O>, Error> {
        let (before, path, order) = (self.digest.content, self.path, std::mem::take(&mut self.digest.order));
        Ok(Parts { walk: self, shape, count: 0, before, sum: 0, path, order })
    }
}

macro_rules! integers {
    ($($unsigned:ident($natural:ty), $signed:ident($whole:ty);)*) => {
        $(#[inline]
        fn $unsigned(self, number: $natural) -> Done {
            self.integer(Kind::Integer, number.into(), number)
        }

        #[inline]
        fn $signed(self, number: $whole) -> Done {
            self.integer(if number < 0 { Kind::Negative } else { Kind::Integer }, number.unsigned_abs().into(), number)
        })*
    };
}

impl<'w, 'a, O: Observer> Serializer for &'w mut Walk<'a, O> {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Parts<'w, 'a, O>;
    type SerializeMap = Parts<'w, 'a, O>;
    type SerializeTuple = Parts<'w, 'a, O>;
    type SerializeTupleStruct = Parts<'w, 'a, O>;
    type SerializeTupleVariant = Parts<'w, 'a, O>;
    type SerializeStruct = Parts<'w, 'a, O>;
    type SerializeStructVariant = Parts<'w, 'a, O>;

    integers! {
        serialize_u8(u8), serialize_i8(i8);
        serialize_u16(u16), serialize_i16(i16);
        serialize_u32(u32), serialize_i32(i32);
        serialize_u64(u64), serialize_i64(i64);
        serialize_u128(u128), serialize_i128(i128);
    }

    fn is_human_readable(&self) -> bool {
        self.form != Form::Compact
    }

    fn serialize_f32(self, number: f32) -> Done {
        self.serialize_f64(number.into())
    }

    fn serialize_f64(self, number: f64) -> Done {
        // Processors differ in the bits of a NaN.
        self.leaf(Kind::Float, if number.is_nan() { u64::MAX } else { number.to_bits() }, number)
    }

    fn serialize_bool(self, flag: bool) -> Done {
        self.leaf(Kind::Flag, flag.into(), flag)
    }

    fn serialize_char(self, letter: char) -> Done {
        self.serialize_str(letter.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, text: &str) -> Done {
        self.digest.values += text.len() as u64 / 64;
        self.leaf(Kind::Text, self.form.hash(text.as_bytes()), text)
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Done {
        self.digest.values += bytes.len() as u64 / 64;
        self.leaf(Kind::Bytes, self.form.hash(bytes), bytes)
    }

    fn serialize_none(self) -> Done {
        self.leaf(Kind::Optional, 0, None::<()>)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        self.leaf(Kind::Optional, 1, format_args!("Some"))?;
        self.visit(value)
    }

    fn serialize_unit(self) -> Done {
        self.leaf(Kind::Unit, 0, ())
    }

    fn serialize_unit_struct(self, name: &'static str) -> Done {
        self.of_type(name).serialize_unit()
    }

    fn serialize_unit_variant(self, name: &'static str, _: u32, variant: &'static str) -> Done {
        self.of_type(name).variant(variant).digest.values += 1;
        Ok(())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &'static str, value: &T) -> Done {
        self.of_type(name).visit(value)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> Done {
        self.of_type(name).variant(variant).visit(value)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self::SerializeSeq, Error> {
        self.collection()
    }

    fn collect_seq<I: IntoIterator<Item: Serialize>>(self, elements: I) -> Done {
        // This is the collection itself, even if the field has a wrapper such as `Arc`.
        self.declared = type_name::<I>();
        let mut parts = self.collection()?;
        elements.into_iter().try_for_each(|element| ser::SerializeSeq::serialize_element(&mut parts, &element))?;
        parts.finish()
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self::SerializeMap, Error> {
        self.collection()
    }

    fn collect_map<K: Serialize, V: Serialize, I: IntoIterator<Item = (K, V)>>(self, entries: I) -> Done {
        self.declared = type_name::<I>();
        let mut parts = self.collection()?;
        entries
            .into_iter()
            .try_for_each(|(key, value)| ser::SerializeMap::serialize_entry(&mut parts, &key, &value))?;
        parts.finish()
    }

    fn serialize_tuple(self, _: usize) -> Result<Self::SerializeTuple, Error> {
        self.parts(Shape::Tuple)
    }

    fn serialize_tuple_struct(self, name: &'static str, _: usize) -> Result<Self::SerializeTuple, Error> {
        self.of_type(name).parts(Shape::Tuple)
    }

    fn serialize_tuple_variant(
        self,
        name: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Self::SerializeTuple, Error> {
        self.of_type(name).variant(variant).parts(Shape::Tuple)
    }

    fn serialize_struct(self, name: &'static str, _: usize) -> Result<Self::SerializeStruct, Error> {
        self.of_type(name).parts(Shape::Set)
    }

    fn serialize_struct_variant(
        self,
        name: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Self::SerializeStruct, Error> {
        self.of_type(name).variant(variant).parts(Shape::Set)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Tuple,
    List(Site),
    /// A struct, or a collection whose order doesn't count.
    Set,
}

/// The fields or elements of a value.
struct Parts<'w, 'a, O> {
    walk: &'w mut Walk<'a, O>,
    shape: Shape,
    count: u64,
    /// The hash before the first part. Each part of a list or a set begins with it, and their hashes are added up.
    before: u64,
    sum: u64,
    path: u64,
    /// The hash of the order of the parts, and inside them. Each part begins without an order.
    order: u64,
}

impl<O: Observer> Parts<'_, '_, O> {
    /// Visits a part that the observer has entered.
    #[inline]
    fn part<T: Serialize + ?Sized>(&mut self, part: &T) -> Done {
        self.walk.visit(part)?;
        self.walk.observer.leave();
        self.count += 1;

        let element = self.walk.digest.content;
        if self.shape != Shape::Tuple {
            self.walk.digest.content = self.before;
            self.sum = self.sum.wrapping_add(element);
        }
        if O::SEES_ORDER {
            self.add_order(element);
        }
        Ok(())
    }

    /// Ties the order inside a part to the content of that part, and to its position if that counts.
    #[inline]
    fn add_order(&mut self, element: u64) {
        let part = chain(element, std::mem::take(&mut self.walk.digest.order));
        self.order = if self.shape == Shape::Set { self.order.wrapping_add(part) } else { chain(self.order, part) };
        if let Shape::List(_) = self.shape {
            self.walk.observer.add_element(element);
        }
    }

    #[inline]
    fn finish(self) -> Done {
        if let Shape::List(site) = self.shape {
            self.walk.observer.end_list(site);
        }
        self.walk.digest.order = self.order;
        self.walk.mix(Kind::End, self.sum);
        self.walk.mix(Kind::End, self.count);
        Ok(())
    }
}

macro_rules! elements {
    ($($name:ident::$method:ident),*) => {
        $(impl<O: Observer> ser::$name for Parts<'_, '_, O> {
            type Ok = ();
            type Error = Error;

            #[inline]
            fn $method<T: Serialize + ?Sized>(&mut self, element: &T) -> Done {
                match self.shape {
                    Shape::Tuple | Shape::List(_) => self.walk.observer.enter(format_args!("[{}]", self.count)),
                    Shape::Set => self.walk.observer.enter("[…]"),
                }
                self.walk.set_path(self.path, if self.shape == Shape::Tuple { self.count } else { 0 });
                self.part(element)
            }

            #[inline]
            fn end(self) -> Done {
                self.finish()
            }
        })*
    };
}

elements!(
    SerializeSeq::serialize_element,
    SerializeTuple::serialize_element,
    SerializeTupleStruct::serialize_field,
    SerializeTupleVariant::serialize_field
);

macro_rules! fields {
    ($($name:ident),*) => {
        $(impl<O: Observer> ser::$name for Parts<'_, '_, O> {
            type Ok = ();
            type Error = Error;

            #[inline]
            fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, field: &T) -> Done {
                let hash = xxh3_64(name.as_bytes());
                self.walk.mix(Kind::Name, hash);
                self.walk.set_path(self.path, hash);
                self.walk.observer.enter(format_args!(".{name}"));
                self.part(field)
            }

            #[inline]
            fn end(self) -> Done {
                self.finish()
            }
        })*
    };
}

fields!(SerializeStruct, SerializeStructVariant);

impl<O: Observer> ser::SerializeMap for Parts<'_, '_, O> {
    type Ok = ();
    type Error = Error;

    #[inline]
    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        self.walk.observer.enter("");
        self.walk.set_path(self.path, 0);
        let sum_before = self.walk.digest.sum;
        self.walk.visit(key)?;
        self.walk.observer.enter_key();

        // The fields of a flattened struct are written as a map, with keys of the type `str`.
        let is_field = O::SEES_ORDER && type_name::<T>() == type_name::<str>();
        self.walk.set_path(self.path, if is_field { self.walk.digest.sum.wrapping_sub(sum_before) } else { 1 });
        Ok(())
    }

    #[inline]
    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.part(value)
    }

    #[inline]
    fn end(self) -> Done {
        self.finish()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::json;

    use super::*;

    #[test]
    #[expect(clippy::disallowed_types, reason = "services have hash maps")]
    fn the_order_of_hash_maps_and_sets_does_not_count() {
        let digest = || {
            let sets = (0..50).map(|key| (key, std::collections::HashSet::<u8>::from_iter(0..key)));
            Digest::of(&std::collections::HashMap::<_, _>::from_iter(sets))
        };
        assert_eq!(digest().expect("a hash"), digest().expect("a hash"));
    }

    #[test]
    fn each_change_of_a_value_counts() {
        let values = [
            json!({"a": 1, "b": 2}),
            json!({"a": 2, "b": 1}),
            json!({"a": 1, "b": 3}),
            json!({"a": 1}),
            json!({"a": [1], "b": []}),
            json!({"a": [], "b": [1]}),
            json!([null]),
            json!([null, null]),
            json!([1, 1]),
            json!([2, 2]),
            json!([1, 3]),
            json!([0.5]),
            json!(["ab", "c"]),
            json!(["a", "bc"]),
        ];
        let hashes = BTreeSet::from_iter(values.iter().map(|value| Digest::of(value).expect("a hash").content));
        assert_eq!(hashes.len(), values.len());
        assert_ne!(Digest::of(&(1, 2)), Digest::of(&(2, 1)));
        assert_ne!(Digest::of(&Ok::<u8, u8>(1)), Digest::of(&Err::<u8, u8>(1)));
        assert_ne!(Digest::of(&Some(())), Digest::of(&None::<()>));
        assert_ne!(Digest::of(&(true, 1_u8)), Digest::of(&(1_u8, true)));
        assert_ne!(Digest::of(&1_u128), Digest::of(&(1_u128 << 64 | 1)));
    }

    #[test]
    fn the_order_of_fields_and_variants_and_the_width_of_numbers_do_not_count() {
        #[derive(serde::Serialize)]
        enum Before {
            Paid { sum: u32, tip: u8 },
        }
        #[derive(serde::Serialize)]
        enum After {
            Open,
            Paid { tip: i128, sum: i64 },
        }

        let before = Digest::of(&Before::Paid { sum: 100, tip: 5 }).map(|digest| digest.content);
        assert_eq!(before, Digest::of(&After::Paid { tip: 5, sum: 100 }).map(|digest| digest.content));
        for other in [After::Open, After::Paid { tip: 100, sum: 5 }, After::Paid { tip: -5, sum: 100 }] {
            assert_ne!(before, Digest::of(&other).map(|digest| digest.content));
        }
    }

    /// Release 0.1.7 sends such hashes to other servers, and stores them in the file `hash`. It computes this number.
    #[test]
    fn the_content_has_the_hash_of_earlier_releases() {
        #[derive(serde::Serialize)]
        enum Event {
            Idle,
            Moved(i8, f32),
            Named(String),
            Paid { sum: u128, tip: Option<u8> },
        }

        let events = vec![
            Event::Idle,
            Event::Moved(-1, 0.5),
            Event::Named("a".into()),
            Event::Paid { sum: 1 << 70, tip: Some(2) },
        ];
        let others = (BTreeSet::from(['x', 'y']), bytes::Bytes::from("ab"), std::net::Ipv4Addr::LOCALHOST, None::<u8>);
        let digest = Digest::of(&(events, others, json!({"a": [[1, 2], [], null], "b": true}))).expect("a hash");
        assert_eq!(digest.content, 2_003_384_886_760_719_567);
    }
}

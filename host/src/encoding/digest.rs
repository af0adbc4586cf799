//! The one meaning of "equal". Each value that is read back, the states of the servers, and the values in the simulated world are
//! all compared by this hash of their compact form.
//!
//! It covers the values and the names of their fields and variants. It doesn't cover the order of fields and variants or the width
//! of integers, so programs that differ only in these agree. The order of elements counts in declared lists, such as a field of
//! the type `Vec`. It doesn't count in maps and other sequences, because hash maps and hash sets have another order in each process.
//!
//! Another order alone is no proof of a fault, because a correct type can collect a hash map into a list. So it halts no
//! server. But `compare` and the simulated world report it, and it prevents a switch to a new version.
//!
//! Commands wait while a state is hashed, so the hash needs one pass and no copy of the value.

use std::any::type_name;
use std::collections::{LinkedList, VecDeque};
use std::fmt::{Debug, Display};
use std::sync::LazyLock;

use serde::de::value::Error;
use serde::ser::{self, Serialize, Serializer};
use xxhash_rust::xxh3::xxh3_64;

type Done = Result<(), Error>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digest {
    /// The hash of the structure, without the order in lists.
    pub(crate) content: u64,
    /// The sum of a hash of the order in each list.
    order: u64,
    /// The sum of the hashes of all single values, names and types. The sums of the parts of a value add up, so it can be compared
    /// in parts. The types tell the variants of an untagged enum apart. Servers don't exchange it, because another program can
    /// rename a type.
    pub(crate) sum: u64,
    /// The number of values, as a measure of the work. A text counts once for every 64 bytes.
    pub(crate) values: u64,
}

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
        Self::in_form(value, Form::Compact).or_else(|_| Self::in_form(value, Form::Readable))
    }

    pub(super) fn in_form(value: &impl Serialize, form: Form) -> Result<Self, String> {
        Self::observed(value, form, &mut ())
    }

    /// Returns the hash of the content and its order.
    pub(crate) const fn hash(self) -> u64 {
        self.content ^ self.order
    }

    /// Whether two values of one program are equal.
    pub(super) const fn equals(self, other: Self) -> bool {
        self.content == other.content && self.sum == other.sum
    }

    pub(super) fn observed(value: &impl Serialize, form: Form, observer: &mut impl Observer) -> Result<Self, String> {
        let mut walk = Walk { digest: Self::default(), declared: "", form, observer };
        walk.visit(value).map_err(|error| error.to_string())?;
        Ok(walk.digest)
    }
}

/// Sees each value with the path to it. `()` sees nothing, and costs nothing.
pub(super) trait Observer {
    /// Extends the path.
    fn enter(&mut self, _step: impl Display) {}
    /// Extends the path by the position in a list.
    fn enter_position(&mut self, position: u64) {
        self.enter(format_args!("[{position}]"));
    }
    /// Extends the path by the values since the last `enter`, which are the key of a map.
    fn enter_key(&mut self) {}
    fn leave(&mut self) {}
    fn add(&mut self, _value: impl Debug) {}
    fn add_variant(&mut self, name: &str) {
        self.add(format_args!("{name}"));
    }
    /// Sees the name of a struct or an enum.
    fn add_type(&mut self, _name: &str) {}
}

impl Observer for () {}

/// The folded multiplication of wyhash.
#[inline]
pub(super) fn fold(bits: u64) -> u64 {
    let product = u128::from(bits) * 0xe703_7ed1_a0b4_28db;
    product as u64 ^ (product >> 64) as u64
}

/// Hashes the bytes of a text without their order, like the elements of a list. A type can write a hash set as one text, such as
/// "read write", which then has another order each time.
pub(super) fn unordered_hash(text: &[u8]) -> u64 {
    fold(text.iter().fold(1, |sum: u64, byte| sum.wrapping_add(fold(fold(u64::from(*byte) + 1)))))
}

/// Whether the type with this name keeps its elements in order. Names can differ between compilers, so none is written here.
fn is_list(name: &str) -> bool {
    static LISTS: LazyLock<[&str; 3]> = LazyLock::new(|| {
        let lists = [type_name::<Vec<()>>(), type_name::<VecDeque<()>>(), type_name::<LinkedList<()>>()];
        lists.map(|name| name.split_inclusive('<').next().unwrap_or(name))
    });
    let name = name.trim_start_matches('&');
    LISTS.iter().any(|list| name.starts_with(list)) || name == type_name::<serde_json::Value>()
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
        self.mix(Kind::Name, xxh3_64(name.as_bytes()));
        self.observer.add_variant(name);
        self
    }

    #[inline]
    fn parts(&mut self, shape: Shape) -> Result<Parts<'_, 'a, O>, Error> {
        let before = self.digest.content;
        Ok(Parts { walk: self, shape, count: 0, before, sum: 0, order: 0 })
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
        let shape = if is_list(self.declared) { Shape::List } else { Shape::Set };
        self.parts(shape)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self::SerializeMap, Error> {
        self.parts(Shape::Set)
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
    List,
    /// A struct, a map, or a sequence that may be a hash set.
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
    /// The hash of the order of the elements.
    order: u64,
}

impl<O: Observer> Parts<'_, '_, O> {
    /// Visits a part that the observer has entered.
    #[inline]
    fn part<T: Serialize + ?Sized>(&mut self, part: &T) -> Done {
        let order_before = self.walk.digest.order;
        self.walk.visit(part)?;
        self.walk.observer.leave();
        self.count += 1;

        if self.shape != Shape::Tuple {
            let element = std::mem::replace(&mut self.walk.digest.content, self.before);
            self.sum = self.sum.wrapping_add(element);
            if self.shape == Shape::List {
                self.order = fold(self.order ^ element ^ self.walk.digest.order.wrapping_sub(order_before));
            }
        }
        Ok(())
    }

    #[inline]
    fn finish(self) -> Done {
        self.walk.digest.order = self.walk.digest.order.wrapping_add(self.order);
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
                    Shape::Tuple => self.walk.observer.enter(format_args!("[{}]", self.count)),
                    Shape::List => self.walk.observer.enter_position(self.count),
                    Shape::Set => self.walk.observer.enter("[…]"),
                }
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
                self.walk.mix(Kind::Name, xxh3_64(name.as_bytes()));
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
        self.walk.visit(key)?;
        self.walk.observer.enter_key();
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
            json!([3, 1]),
            json!([0.5]),
            json!(["ab", "c"]),
            json!(["a", "bc"]),
        ];
        let hashes = BTreeSet::from_iter(values.iter().map(|value| Digest::of(value).expect("a hash").hash()));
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

        let before = Digest::of(&Before::Paid { sum: 100, tip: 5 }).map(Digest::hash);
        assert_eq!(before, Digest::of(&After::Paid { tip: 5, sum: 100 }).map(Digest::hash));
        for other in [After::Open, After::Paid { tip: 100, sum: 5 }, After::Paid { tip: -5, sum: 100 }] {
            assert_ne!(before, Digest::of(&other).map(Digest::hash));
        }
    }

    #[test]
    fn the_order_counts_only_in_declared_lists() {
        /// Like a hash map that is written as a list of pairs.
        #[derive(Clone, serde::Serialize)]
        #[serde(into = "Vec<u8>")]
        struct Bag([u8; 2]);
        impl From<Bag> for Vec<u8> {
            fn from(bag: Bag) -> Self {
                bag.0.into()
            }
        }

        assert_ne!(Digest::of(&Some(vec![1, 2])), Digest::of(&Some(vec![2, 1])));
        assert_ne!(Digest::of(&VecDeque::from([1, 2])), Digest::of(&VecDeque::from([2, 1])));
        assert_ne!(Digest::of(&vec![vec![1, 2], vec![2, 1]]), Digest::of(&vec![vec![2, 1], vec![1, 2]]));
        assert_eq!(Digest::of(&vec![Bag([1, 2])]), Digest::of(&vec![Bag([2, 1])]));
    }
}

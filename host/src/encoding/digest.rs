//! The one meaning of "equal": two values are equal if `serde` writes the same structure for them.
//!
//! The read-back of each encoded value, the comparisons between servers and the simulated world all use this digest. It needs no
//! copy of the value. The order of elements counts in declared lists, such as a field of the type `Vec`. It doesn't count in maps
//! and other sequences, because hash maps and hash sets have another order in each process.
//!
//! Another order alone is no proof of a fault, because a correct type can collect a hash map into a list. So `compare` and the
//! simulated world report it, but it refuses no value, and halts no server.

use std::any::type_name;
use std::cell::Cell;
use std::collections::{LinkedList, VecDeque};
use std::fmt::{Debug, Display};

use serde::de::value::Error;
use serde::ser::{self, Serialize, Serializer};
use xxhash_rust::xxh3::xxh3_64;

use super::outline::Outline;

type Done = Result<(), Error>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digest {
    /// The hash of the structure, without the order in lists.
    pub(crate) content: u64,
    /// The sum of a hash of the order in each list.
    order: u64,
    /// The sum of the hashed names of types. Servers don't exchange it, because another program can rename a type.
    types: u64,
    /// The sum of the hashed names of variants and of omitted fields. `postcard` stores neither.
    pub(crate) variants: u64,
    /// The number of values, as a measure of the work. A text counts once for every 64 bytes.
    pub(crate) values: u64,
}

impl Digest {
    /// Fails if the value refuses to be written.
    pub(crate) fn of(value: &impl Serialize) -> Result<Self, String> {
        Self::outlined(value, None)
    }

    /// Returns the hash of the content and its order.
    pub(crate) const fn hash(self) -> u64 {
        self.content ^ self.order
    }

    /// Whether a value has kept its content. No encoding changes the order of a list.
    pub(crate) fn is_kept_in(self, read: Self) -> bool {
        self == Self { order: self.order, ..read }
    }

    /// Returns the digest of two values.
    pub(crate) const fn and(self, second: Self) -> Self {
        Self {
            content: self.content.rotate_left(1) ^ second.content,
            order: self.order.wrapping_add(second.order),
            types: self.types.wrapping_add(second.types),
            variants: self.variants.wrapping_add(second.variants),
            values: self.values + second.values,
        }
    }

    /// Also writes each field into `outline`.
    pub(super) fn outlined(value: &impl Serialize, outline: Option<&mut Outline>) -> Result<Self, String> {
        let mut walk = Walk { outline, ..Walk::default() };
        walk.visit(value).map_err(|error| error.to_string())?;

        // Some types have a compact form and a readable one, and either can omit a part, such as the scope of an IPv6 address.
        if walk.has_two_forms.get() {
            let compact = walk.digest;
            walk.is_readable = true;
            walk.outline.iter_mut().for_each(|outline| outline.clear());
            let readable = walk.visit(value).map(|()| Self { variants: compact.variants, ..walk.digest });
            return Ok(readable.unwrap_or(compact));
        }
        Ok(walk.digest)
    }
}

/// Adds a name to a sum of names.
pub(crate) fn add_name(sum: &mut u64, name: &str) {
    *sum = sum.wrapping_add(xxh3_64(name.as_bytes()));
}

/// The folded multiplication of wyhash.
fn fold(bits: u64) -> u64 {
    let product = u128::from(bits) * 0xe703_7ed1_a0b4_28db;
    product as u64 ^ (product >> 64) as u64
}

/// Whether the type with this name keeps its elements in order. Names can differ between compilers, so none is written here.
fn is_list(name: &str) -> bool {
    let outer = |name: &'static str| name.split_inclusive('<').next().unwrap_or(name);
    let lists = [type_name::<Vec<()>>(), type_name::<VecDeque<()>>(), type_name::<LinkedList<()>>()];
    let name = name.trim_start_matches('&');
    lists.iter().any(|list| name.starts_with(outer(list))) || name == type_name::<serde_json::Value>()
}

/// The kinds of values. Equal bits of two kinds have different hashes.
#[derive(Clone, Copy)]
enum Kind {
    Unit,
    Flag,
    Signed,
    Unsigned,
    Float,
    Text,
    Bytes,
    Optional,
    Variant,
    Omitted,
    End,
}

#[derive(Default)]
struct Walk<'a> {
    digest: Digest,
    /// The name of the type of the current field or element.
    declared: &'static str,
    is_readable: bool,
    has_two_forms: Cell<bool>,
    outline: Option<&'a mut Outline>,
}

impl<'a> Walk<'a> {
    fn visit<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.declared = type_name::<T>();
        value.serialize(self)
    }

    /// Visits a part of a value. `step` leads to it.
    fn visit_part<T: Serialize + ?Sized>(&mut self, step: &dyn Display, part: &T) -> Done {
        let Some(before) = self.outline.as_mut().map(|outline| outline.enter(step)) else { return self.visit(part) };
        self.visit(part)?;
        self.outline.iter_mut().for_each(|outline| outline.leave(before));
        Ok(())
    }

    fn mix(&mut self, kind: Kind, bits: u64) {
        let tagged = self.digest.content.wrapping_add((kind as u64 + 1).wrapping_mul(0xa076_1d64_78bd_642f));
        self.digest.content = fold(tagged ^ bits);
    }

    fn leaf(&mut self, kind: Kind, bits: u64, shown: &dyn Debug) -> Done {
        self.mix(kind, bits);
        self.digest.values += 1;
        self.outline.iter_mut().for_each(|outline| outline.add(shown));
        Ok(())
    }

    fn variant(&mut self, index: u32, name: &str) -> &mut Self {
        self.mix(Kind::Variant, index.into());
        add_name(&mut self.digest.variants, name);
        self.outline.iter_mut().for_each(|outline| outline.add(&format_args!("{name}")));
        self
    }

    fn named(&mut self, name: &str) -> &mut Self {
        add_name(&mut self.digest.types, name);
        self
    }

    fn parts(&mut self, shape: Shape) -> Result<Parts<'_, 'a>, Error> {
        let before = self.digest.content;
        Ok(Parts { walk: self, shape, count: 0, before, sum: 0, order: 0, key: String::new() })
    }
}

macro_rules! integers {
    ($kind:ident: $($method:ident($number:ty)),*) => {
        $(fn $method(self, number: $number) -> Done {
            // The width counts, because an untagged enum can read a number as another variant.
            self.mix(Kind::$kind, <$number>::BITS.into());
            if <$number>::BITS > 64 {
                self.mix(Kind::$kind, (number as u128 >> 64) as u64);
            }
            self.leaf(Kind::$kind, number as u64, &number)
        })*
    };
}

impl<'w, 'a> Serializer for &'w mut Walk<'a> {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Parts<'w, 'a>;
    type SerializeMap = Parts<'w, 'a>;
    type SerializeTuple = Parts<'w, 'a>;
    type SerializeTupleStruct = Parts<'w, 'a>;
    type SerializeTupleVariant = Parts<'w, 'a>;
    type SerializeStruct = Parts<'w, 'a>;
    type SerializeStructVariant = Parts<'w, 'a>;

    integers!(Signed: serialize_i8(i8), serialize_i16(i16), serialize_i32(i32), serialize_i64(i64), serialize_i128(i128));
    integers!(Unsigned: serialize_u8(u8), serialize_u16(u16), serialize_u32(u32), serialize_u64(u64), serialize_u128(u128));

    fn is_human_readable(&self) -> bool {
        self.has_two_forms.set(true);
        self.is_readable
    }

    fn serialize_f32(self, number: f32) -> Done {
        self.mix(Kind::Float, 32);
        self.serialize_f64(number.into())
    }

    fn serialize_f64(self, number: f64) -> Done {
        // Processors differ in the bits of a NaN.
        self.leaf(Kind::Float, if number.is_nan() { u64::MAX } else { number.to_bits() }, &number)
    }

    fn serialize_bool(self, flag: bool) -> Done {
        self.leaf(Kind::Flag, flag.into(), &flag)
    }

    fn serialize_char(self, letter: char) -> Done {
        self.leaf(Kind::Text, letter.into(), &letter)
    }

    fn serialize_str(self, text: &str) -> Done {
        self.digest.values += text.len() as u64 / 64;
        self.leaf(Kind::Text, xxh3_64(text.as_bytes()), &text)
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Done {
        self.digest.values += bytes.len() as u64 / 64;
        self.leaf(Kind::Bytes, xxh3_64(bytes), &bytes)
    }

    fn serialize_none(self) -> Done {
        self.leaf(Kind::Optional, 0, &None::<()>)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        self.leaf(Kind::Optional, 1, &format_args!("Some"))?;
        self.visit(value)
    }

    fn serialize_unit(self) -> Done {
        self.leaf(Kind::Unit, 0, &())
    }

    fn serialize_unit_struct(self, name: &'static str) -> Done {
        self.named(name).serialize_unit()
    }

    fn serialize_unit_variant(self, _: &'static str, index: u32, variant: &'static str) -> Done {
        self.variant(index, variant).digest.values += 1;
        Ok(())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &'static str, value: &T) -> Done {
        self.named(name).visit(value)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        index: u32,
        variant: &'static str,
        value: &T,
    ) -> Done {
        self.variant(index, variant).visit(value)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Parts<'w, 'a>, Error> {
        let shape = if is_list(self.declared) { Shape::List } else { Shape::Set };
        self.parts(shape)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Parts<'w, 'a>, Error> {
        self.parts(Shape::Set)
    }

    fn serialize_tuple(self, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.parts(Shape::Fields)
    }

    fn serialize_tuple_struct(self, name: &'static str, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.named(name).parts(Shape::Fields)
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        index: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Parts<'w, 'a>, Error> {
        self.variant(index, variant).parts(Shape::Fields)
    }

    fn serialize_struct(self, name: &'static str, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.named(name).parts(Shape::Fields)
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        index: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Parts<'w, 'a>, Error> {
        self.variant(index, variant).parts(Shape::Fields)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// A struct or a tuple.
    Fields,
    List,
    /// A map, or a sequence that may be a hash set.
    Set,
}

/// The fields or elements of a value.
struct Parts<'w, 'a> {
    walk: &'w mut Walk<'a>,
    shape: Shape,
    count: u64,
    /// The hash before the first part. Each element of a list or a set begins with it, and their hashes are added up.
    before: u64,
    sum: u64,
    /// The hash of the order of the elements.
    order: u64,
    /// The last key of a map, for the outline.
    key: String,
}

impl Parts<'_, '_> {
    fn part<T: Serialize + ?Sized>(&mut self, step: &dyn Display, part: &T) -> Done {
        let order_before = self.walk.digest.order;
        self.walk.visit_part(step, part)?;
        self.count += 1;

        if self.shape != Shape::Fields {
            let element = std::mem::replace(&mut self.walk.digest.content, self.before);
            self.sum = self.sum.wrapping_add(element);
            self.order = fold(self.order ^ element ^ self.walk.digest.order.wrapping_sub(order_before));
        }
        Ok(())
    }

    fn element<T: Serialize + ?Sized>(&mut self, element: &T) -> Done {
        let place = self.count;
        match self.shape {
            Shape::Fields | Shape::List => self.part(&format_args!("[{place}]"), element),
            Shape::Set => self.part(&"[…]", element),
        }
    }

    fn finish(self) -> Done {
        if self.shape == Shape::List {
            self.walk.digest.order = self.walk.digest.order.wrapping_add(self.order);
        }
        self.walk.mix(Kind::End, self.sum);
        self.walk.mix(Kind::End, self.count);
        Ok(())
    }
}

macro_rules! elements {
    ($($name:ident::$method:ident),*) => {
        $(impl ser::$name for Parts<'_, '_> {
            type Ok = ();
            type Error = Error;

            fn $method<T: Serialize + ?Sized>(&mut self, element: &T) -> Done {
                self.element(element)
            }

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
        $(impl ser::$name for Parts<'_, '_> {
            type Ok = ();
            type Error = Error;

            fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, field: &T) -> Done {
                self.part(&format_args!(".{name}"), field)
            }

            fn skip_field(&mut self, name: &'static str) -> Done {
                self.walk.mix(Kind::Omitted, 0);
                add_name(&mut self.walk.digest.variants, name);
                Ok(())
            }

            fn end(self) -> Done {
                self.finish()
            }
        })*
    };
}

fields!(SerializeStruct, SerializeStructVariant);

impl ser::SerializeMap for Parts<'_, '_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        let start = self.walk.outline.as_ref().map_or(0, |outline| outline.len());
        self.walk.visit(key)?;
        if let Some(outline) = &mut self.walk.outline {
            self.key = outline.take_key(start);
        }
        Ok(())
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        let step = std::mem::take(&mut self.key);
        self.part(&step, value)
    }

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

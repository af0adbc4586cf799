//! A hash of any value that `serde` can write, without a copy of it.
//!
//! It ignores the order in maps and sequences. Hash maps and hash sets have another order on each server, and `serde` doesn't
//! tell a set from a list. It also ignores names, which a new program can change without a new version.

use serde::ser::{self, Serialize, Serializer};
use xxhash_rust::xxh3::xxh3_64_with_seed;

type Done = Result<(), std::fmt::Error>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Digest {
    pub(crate) hash: u64,
    /// The number of values in it, as a measure of the work. A text counts once for every 64 bytes.
    pub(crate) values: u64,
}

impl Digest {
    /// Returns `None` if the value refuses to be written.
    pub(crate) fn of(value: &impl Serialize) -> Option<Self> {
        let mut digest = Self::default();
        value.serialize(&mut digest).ok().map(|()| digest)
    }

    fn add(&mut self, bytes: &[u8]) -> Done {
        self.hash = xxh3_64_with_seed(bytes, self.hash);
        self.values += 1 + bytes.len() as u64 / 64;
        Ok(())
    }

    fn variant(&mut self, index: u32) -> Result<&mut Self, std::fmt::Error> {
        self.add(&index.to_le_bytes()).map(|()| self)
    }
}

/// The elements of a map or a sequence.
pub(crate) struct Unordered<'a> {
    outer: &'a mut Digest,
    sum: u64,
    current: Digest,
}

impl Unordered<'_> {
    /// Ends an element with this part.
    fn last<T: Serialize + ?Sized>(&mut self, part: &T) -> Done {
        part.serialize(&mut self.current)?;
        let Digest { hash, values } = std::mem::take(&mut self.current);
        // An element can be empty.
        self.sum = self.sum.wrapping_add(hash).wrapping_add(1);
        self.outer.values += values;
        Ok(())
    }
}

macro_rules! numbers {
    ($($method:ident: $number:ty),*) => {
        $(fn $method(self, number: $number) -> Done {
            self.add(&number.to_le_bytes())
        })*
    };
}

impl<'a> Serializer for &'a mut Digest {
    type Ok = ();
    type Error = std::fmt::Error;
    type SerializeSeq = Unordered<'a>;
    type SerializeMap = Unordered<'a>;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    numbers!(serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_i64: i64, serialize_i128: i128);
    numbers!(serialize_u8: u8, serialize_u16: u16, serialize_u32: u32, serialize_u64: u64, serialize_u128: u128);

    fn is_human_readable(&self) -> bool {
        false
    }

    fn serialize_f32(self, number: f32) -> Done {
        self.serialize_f64(number.into())
    }

    fn serialize_f64(self, number: f64) -> Done {
        // Processors differ in the bits of a NaN.
        self.add(&if number.is_nan() { [0xff; 8] } else { number.to_le_bytes() })
    }

    fn serialize_bool(self, flag: bool) -> Done {
        self.add(&[flag.into()])
    }

    fn serialize_char(self, membership: char) -> Done {
        self.serialize_u32(membership.into())
    }

    fn serialize_str(self, text: &str) -> Done {
        self.add(text.as_bytes())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Done {
        self.add(bytes)
    }

    fn serialize_none(self) -> Done {
        self.add(&[0])
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        self.add(&[1]).and_then(|()| value.serialize(self))
    }

    fn serialize_unit(self) -> Done {
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Done {
        Ok(())
    }

    fn serialize_unit_variant(self, _: &'static str, index: u32, _: &'static str) -> Done {
        self.variant(index).map(drop)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &'static str, value: &T) -> Done {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        value: &T,
    ) -> Done {
        value.serialize(self.variant(index)?)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Unordered<'a>, Self::Error> {
        Ok(Unordered { outer: self, sum: 0, current: Digest::default() })
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Unordered<'a>, Self::Error> {
        self.serialize_seq(length)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Self::Error> {
        Ok(self)
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Self, Self::Error> {
        Ok(self)
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self, Self::Error> {
        self.variant(index)
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Self, Self::Error> {
        Ok(self)
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self, Self::Error> {
        self.variant(index)
    }
}

macro_rules! ordered {
    ($($name:ident::$method:ident($($key:ty)?)),*) => {
        $(impl ser::$name for &mut Digest {
            type Ok = ();
            type Error = std::fmt::Error;

            fn $method<T: Serialize + ?Sized>(&mut self, $(_: $key,)? value: &T) -> Done {
                value.serialize(&mut **self)
            }

            fn end(self) -> Done {
                Ok(())
            }
        })*
    };
}

ordered!(
    SerializeTuple::serialize_element(),
    SerializeTupleStruct::serialize_field(),
    SerializeTupleVariant::serialize_field(),
    SerializeStruct::serialize_field(&'static str),
    SerializeStructVariant::serialize_field(&'static str)
);

impl ser::SerializeSeq for Unordered<'_> {
    type Ok = ();
    type Error = std::fmt::Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.last(value)
    }

    fn end(self) -> Done {
        self.outer.add(&self.sum.to_le_bytes())
    }
}

impl ser::SerializeMap for Unordered<'_> {
    type Ok = ();
    type Error = std::fmt::Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        key.serialize(&mut self.current)
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.last(value)
    }

    fn end(self) -> Done {
        ser::SerializeSeq::end(self)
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
        let hashes = BTreeSet::from_iter(values.iter().map(|value| Digest::of(value).expect("a hash").hash));
        assert_eq!(hashes.len(), values.len());
        assert_ne!(Digest::of(&(1, 2)), Digest::of(&(2, 1)));
        assert_ne!(Digest::of(&Ok::<u8, u8>(1)), Digest::of(&Err::<u8, u8>(1)));
    }
}

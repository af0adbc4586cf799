//! Reads `postcard` from a stream, in little memory: it decodes every element of a long list or map, but keeps only the first ones.

use std::io;

use serde::de::value::{Error, U32Deserializer};
use serde::de::{self, Deserialize, DeserializeOwned, DeserializeSeed, Deserializer, Error as _, Visitor};

use crate::encoding::digest::add_name;

/// The most bytes of a number or a character.
const SCALAR_MAX: usize = 19;

pub(super) struct Skim<'a> {
    parts: &'a mut dyn Iterator<Item = io::Result<Vec<u8>>>,
    /// The bytes that have arrived, and how many of them are decoded.
    window: (Vec<u8>, usize),
    /// A list or a map drops its further elements if it has this many bytes.
    pub(super) keep: u64,
    /// The number of bytes that the kept values need.
    pub(super) kept: u64,
    /// The sum of the names of all variants so far, also in dropped elements.
    pub(super) variants: u64,
}

impl<'a> Skim<'a> {
    pub(super) const fn new(parts: &'a mut dyn Iterator<Item = io::Result<Vec<u8>>>) -> Self {
        Self { parts, window: (vec![], 0), keep: u64::MAX, kept: 0, variants: 0 }
    }

    /// Returns the next bytes: at least `wanted`, unless the stream ends.
    pub(super) fn ahead(&mut self, wanted: usize) -> Result<&[u8], Error> {
        let (bytes, done) = &mut self.window;
        while bytes.len() - *done < wanted
            && let Some(part) = self.parts.next()
        {
            bytes.drain(..std::mem::take(done));
            bytes.extend(part.map_err(Error::custom)?);
        }
        Ok(&bytes[*done..])
    }

    const fn pass(&mut self, length: usize) {
        self.window.1 += length;
        self.kept += length as u64;
    }

    fn scalar<T: DeserializeOwned>(&mut self) -> Result<T, Error> {
        let bytes = self.ahead(SCALAR_MAX)?;
        let (value, rest) = postcard::take_from_bytes(bytes).map_err(Error::custom)?;
        let length = bytes.len() - rest.len();
        self.pass(length);
        Ok(value)
    }

    fn bytes(&mut self) -> Result<&[u8], Error> {
        let length = self.scalar()?;
        if self.ahead(length)?.len() < length {
            return Err(Error::custom("the bytes end early"));
        }
        self.pass(length);
        Ok(&self.window.0[self.window.1 - length..self.window.1])
    }

    const fn elements(&mut self, count: usize, keep: u64) -> Elements<'_, 'a> {
        Elements { count, left: count, until: self.kept.saturating_add(keep), skim: self }
    }
}

macro_rules! scalars {
    ($($method:ident $visit:ident),*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            visitor.$visit(self.scalar()?)
        })*
    };
}

impl<'de> Deserializer<'de> for &mut Skim<'_> {
    type Error = Error;

    scalars!(deserialize_i8 visit_i8, deserialize_i16 visit_i16, deserialize_i32 visit_i32, deserialize_i64 visit_i64);
    scalars!(deserialize_u8 visit_u8, deserialize_u16 visit_u16, deserialize_u32 visit_u32, deserialize_u64 visit_u64);
    scalars!(deserialize_i128 visit_i128, deserialize_u128 visit_u128, deserialize_f32 visit_f32);
    scalars!(deserialize_f64 visit_f64, deserialize_bool visit_bool, deserialize_char visit_char);
    serde::forward_to_deserialize_any!(identifier ignored_any);

    fn is_human_readable(&self) -> bool {
        false
    }

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Error> {
        Err(Error::custom("the bytes don't tell their type"))
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_str(std::str::from_utf8(self.bytes()?).map_err(Error::custom)?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_str(visitor)
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_bytes(self.bytes()?)
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_bytes(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.scalar()? { visitor.visit_some(self) } else { visitor.visit_none() }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let count = self.scalar()?;
        visitor.visit_seq(self.elements(count, self.keep))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let count = self.scalar()?;
        visitor.visit_map(self.elements(count, self.keep))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_seq(self.elements(count, u64::MAX))
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(self, _: &str, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_tuple(count, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(self, _: &str, fields: &[&str], visitor: V) -> Result<V::Value, Error> {
        self.deserialize_tuple(fields.len(), visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, variants: &[&str], visitor: V) -> Result<V::Value, Error> {
        let index: usize = postcard::from_bytes(self.ahead(SCALAR_MAX)?).map_err(Error::custom)?;
        add_name(&mut self.variants, variants.get(index).unwrap_or(&""));
        visitor.visit_enum(self)
    }
}

impl<'de> de::EnumAccess<'de> for &mut Skim<'_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        Ok((seed.deserialize(U32Deserializer::<Error>::new(self.scalar()?))?, self))
    }
}

impl<'de> de::VariantAccess<'de> for &mut Skim<'_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self)
    }

    fn tuple_variant<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_tuple(count, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &[&str], visitor: V) -> Result<V::Value, Error> {
        self.deserialize_tuple(fields.len(), visitor)
    }
}

/// The elements of a list, a map or a tuple.
struct Elements<'s, 'a> {
    skim: &'s mut Skim<'a>,
    count: usize,
    left: usize,
    /// The value of [`Skim::kept`] from which on it drops them.
    until: u64,
}

impl Elements<'_, '_> {
    fn next<'de, S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some(left) = self.left.checked_sub(1) else { return Ok(None) };
        self.left = left;
        seed.deserialize(&mut *self.skim).map(Some)
    }

    /// Returns the next element. If it has enough of them, it decodes and drops all others.
    fn next_or_drop<'de, T: Deserialize<'de>>(&mut self) -> Result<Option<T>, Error> {
        if self.skim.kept > self.until {
            // The number of the elements can get shorter, too.
            let length = |count: usize| u64::from(count.max(1).ilog2() / 7 + 1);
            let kept = self.skim.kept - length(self.count) + length(self.count - self.left);
            while self.next(std::marker::PhantomData::<T>)?.is_some() {}
            (self.skim.kept, self.until) = (kept, u64::MAX);
        }
        self.next(std::marker::PhantomData)
    }
}

impl<'de> de::SeqAccess<'de> for Elements<'_, '_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        self.next(seed)
    }

    fn next_element<T: Deserialize<'de>>(&mut self) -> Result<Option<T>, Error> {
        self.next_or_drop()
    }
}

impl<'de> de::MapAccess<'de> for Elements<'_, '_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        self.next(seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(&mut *self.skim)
    }

    fn next_entry<K: Deserialize<'de>, V: Deserialize<'de>>(&mut self) -> Result<Option<(K, V)>, Error> {
        self.next_or_drop()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde::Serialize;

    use super::*;

    #[derive(Clone, Debug, PartialEq, Serialize, serde::Deserialize)]
    enum Shape {
        Unit,
        New(Option<char>),
        Pair(i128, f64),
        Named { text: String, bytes: bytes::Bytes, list: Vec<i16> },
    }

    /// Returns the kept values, if the bytes end with them and their length fits.
    fn skim<T: Serialize + DeserializeOwned>(bytes: &[u8], part: usize, keep: u64) -> Option<T> {
        let mut parts = bytes.chunks(part).map(|part| Ok(part.to_vec()));
        let mut skim = Skim { keep, ..Skim::new(&mut parts) };
        let read = T::deserialize(&mut skim).ok().filter(|_| skim.ahead(1).is_ok_and(<[u8]>::is_empty))?;
        assert_eq!(postcard::experimental::serialized_size(&read), Ok(skim.kept as usize));
        Some(read)
    }

    fn shapes() -> BTreeMap<u64, Shape> {
        let shape = |key: u64| match key % 4 {
            0 => Shape::Unit,
            1 => Shape::New((key % 8 == 1).then_some('🦀')),
            2 => Shape::Pair(i128::MIN, 0.5),
            _ => Shape::Named { text: "é".repeat(9), bytes: vec![9; 30].into(), list: vec![-300; key as usize] },
        };
        (0..200).map(|key| (key, shape(key))).collect()
    }

    #[test]
    fn it_reads_like_postcard_and_keeps_only_the_start() {
        let bytes = postcard::to_allocvec(&shapes()).expect("an encoding");
        for part in [1, 7, 1 << 20] {
            assert_eq!(skim(&bytes, part, u64::MAX), Some(shapes()));
            for keep in [0, 5, 300] {
                let kept: BTreeMap<u64, Shape> = skim(&bytes, part, keep).expect("it is whole");
                assert!((1..40).contains(&kept.len()), "{}", kept.len());
            }
        }
    }

    #[test]
    fn it_refuses_what_postcard_refuses_also_in_dropped_elements() {
        let whole = postcard::to_allocvec(&Vec::from_iter(shapes().into_values().take(24))).expect("an encoding");
        for place in 0..whole.len() {
            let changed = [whole[..place].to_vec(), [&whole[..place], &[0x7f], &whole[place + 1..]].concat()];
            for bytes in changed {
                let mut parts = bytes.chunks(16).map(|part| Ok(part.to_vec()));
                let mut skim = Skim { keep: 0, ..Skim::new(&mut parts) };
                let rest = Vec::<Shape>::deserialize(&mut skim).ok().map(|_| skim.ahead(usize::MAX).map(<[u8]>::len));
                let expected = postcard::take_from_bytes::<Vec<Shape>>(&bytes).ok().map(|(_, rest)| Ok(rest.len()));
                assert_eq!(rest, expected, "byte {place}");
            }
        }
    }
}

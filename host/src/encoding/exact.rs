//! An encoding that keeps all that `serde` tells about a value. It is a list of tokens, each in `postcard`.
//!
//! CBOR, JSON and MessagePack write `Some(x)` like `x`, and so confuse `Some(None)` with `None`. Other binary encodings ask for the
//! compact form of addresses, but `serde` reads the readable form inside tagged enums. RON can't read newtypes there.

use std::io::Write;

use serde::de::value::{BorrowedStrDeserializer, Error, MapAccessDeserializer};
use serde::de::{self, DeserializeSeed, Deserializer, Error as _, Visitor};
use serde::ser::{self, Serializer};
use serde::{Deserialize, Serialize};

/// The deepest nesting, as in CBOR. Deeper bytes could overflow the stack.
const DEPTH_MAX: usize = 256;

type Done = Result<(), Error>;

/// Structs are maps from names to fields. A variant is its name, or a map from its name to its content. Files store this type, so
/// new variants come last.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Token<'a> {
    Unit,
    None,
    Some,
    List,
    Map,
    /// Ends a list or a map.
    End,
    Bool(bool),
    I8(i8),
    I16(i16),
    I32(i32),
    I64(i64),
    I128(i128),
    U8(u8),
    U16(u16),
    U32(u32),
    U64(u64),
    U128(u128),
    F32(f32),
    F64(f64),
    Char(char),
    Text(&'a str),
    Bytes(&'a [u8]),
}

/// A value of the service. It gets its readable form, but the library's own times around it stay compact. Other encodings write
/// nothing for this wrapper.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Readable<T>(pub(crate) T);

const READABLE: &str = "Readable";

pub(super) struct Writer<W> {
    pub(super) bytes: W,
    /// The number of options around the next value. They are written only if the value itself looks like `None`. Otherwise, the
    /// usual reader of a patch would fail, which takes `x` for `Some(Some(x))`.
    options: usize,
    is_readable: bool,
}

impl<W: Write> Writer<W> {
    pub(super) const fn new(bytes: W) -> Self {
        Self { bytes, options: 0, is_readable: false }
    }

    fn put(&mut self, tokens: &[Token<'_>]) -> Done {
        let options = std::mem::take(&mut self.options);
        let options = if matches!(tokens, [Token::None | Token::Unit]) { options } else { 0 };
        let mut tokens = std::iter::repeat_n(&Token::Some, options).chain(tokens);
        tokens.try_for_each(|token| postcard::to_io(token, &mut self.bytes).map(drop)).map_err(Error::custom)
    }
}

/// Defines the methods that write one token.
macro_rules! scalars {
    ($($method:ident($value:ty) $token:ident),*) => {
        $(fn $method(self, value: $value) -> Done {
            self.put(&[Token::$token(value)])
        })*
    };
}

/// Defines the methods that begin a list or a map.
macro_rules! starts {
    ($($method:ident($($name:tt: $argument:ty),*) $tokens:expr;)*) => {
        $(fn $method(self, $($name: $argument),*) -> Result<Self, Error> {
            self.put(&$tokens).map(|()| self)
        })*
    };
}

impl<W: Write> Serializer for &mut Writer<W> {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeMap = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    scalars!(serialize_i8(i8) I8, serialize_i16(i16) I16, serialize_i32(i32) I32, serialize_i64(i64) I64);
    scalars!(serialize_u8(u8) U8, serialize_u16(u16) U16, serialize_u32(u32) U32, serialize_u64(u64) U64);
    scalars!(serialize_i128(i128) I128, serialize_u128(u128) U128, serialize_f32(f32) F32, serialize_f64(f64) F64);
    scalars!(serialize_bool(bool) Bool, serialize_char(char) Char, serialize_str(&str) Text, serialize_bytes(&[u8]) Bytes);

    starts! {
        serialize_seq(_: Option<usize>) [Token::List];
        serialize_tuple(_: usize) [Token::List];
        serialize_tuple_struct(_: &str, _: usize) [Token::List];
        serialize_tuple_variant(_: &str, _: u32, variant: &str, _: usize) [Token::Map, Token::Text(variant), Token::List];
        serialize_map(_: Option<usize>) [Token::Map];
        serialize_struct(_: &str, _: usize) [Token::Map];
        serialize_struct_variant(_: &str, _: u32, variant: &str, _: usize) [Token::Map, Token::Text(variant), Token::Map];
    }

    fn is_human_readable(&self) -> bool {
        self.is_readable
    }

    fn serialize_none(self) -> Done {
        self.put(&[Token::None])
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        self.options += 1;
        value.serialize(self)
    }

    fn serialize_unit(self) -> Done {
        self.put(&[Token::Unit])
    }

    fn serialize_unit_struct(self, _: &str) -> Done {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &str, _: u32, variant: &str) -> Done {
        self.serialize_str(variant)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &str, value: &T) -> Done {
        let outside = self.is_readable;
        self.is_readable |= name == READABLE;
        value.serialize(&mut *self).map(|()| self.is_readable = outside)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(self, _: &str, _: u32, variant: &str, value: &T) -> Done {
        self.put(&[Token::Map, Token::Text(variant)])?;
        value.serialize(&mut *self)?;
        self.put(&[Token::End])
    }
}

/// Defines the writing of the parts of a list or a map, and the number of its ends.
macro_rules! parts {
    ($($kind:ident: $($method:ident($($name:ident)?)),+ ends $ends:literal;)*) => {
        $(impl<W: Write> ser::$kind for &mut Writer<W> {
            type Ok = ();
            type Error = Error;

            $(fn $method<T: Serialize + ?Sized>(&mut self, $($name: &'static str,)? part: &T) -> Done {
                $(self.put(&[Token::Text($name)])?;)?
                part.serialize(&mut **self)
            })+

            fn end(self) -> Done {
                self.put(&[Token::End; $ends])
            }
        })*
    };
}

parts! {
    SerializeSeq: serialize_element() ends 1;
    SerializeTuple: serialize_element() ends 1;
    SerializeTupleStruct: serialize_field() ends 1;
    SerializeTupleVariant: serialize_field() ends 2;
    SerializeMap: serialize_key(), serialize_value() ends 1;
    SerializeStruct: serialize_field(name) ends 1;
    SerializeStructVariant: serialize_field(name) ends 2;
}

pub(super) struct Reader<'de> {
    pub(super) rest: &'de [u8],
    depth: usize,
    is_readable: bool,
}

impl<'de> Reader<'de> {
    pub(super) const fn new(rest: &'de [u8]) -> Self {
        Self { rest, depth: 0, is_readable: false }
    }

    fn peek(&self) -> Result<Token<'de>, Error> {
        postcard::from_bytes(self.rest).map_err(Error::custom)
    }

    fn take(&mut self) -> Result<Token<'de>, Error> {
        let (token, rest) = postcard::take_from_bytes(self.rest).map_err(Error::custom)?;
        self.rest = rest;
        Ok(token)
    }

    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(Error::custom(format_args!("it is nested more than {DEPTH_MAX} levels deep")));
        }
        read(self).inspect(|_| self.depth -= 1)
    }

    /// Reads the parts of a list or a map, and its end.
    fn parts<T>(&mut self, read: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        let value = self.nested(read)?;
        if self.take()? == Token::End { Ok(value) } else { Err(Error::custom("it has more elements than its type")) }
    }
}

impl<'de> Deserializer<'de> for &mut Reader<'de> {
    type Error = Error;

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 i128 u8 u16 u32 u64 u128 f32 f64 char str string bytes byte_buf
        unit unit_struct seq tuple tuple_struct map struct identifier ignored_any
    }

    fn is_human_readable(&self) -> bool {
        self.is_readable
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.take()? {
            Token::Unit => visitor.visit_unit(),
            Token::None => visitor.visit_none(),
            Token::Some => self.nested(|reader| visitor.visit_some(reader)),
            Token::List => self.parts(|reader| visitor.visit_seq(reader)),
            Token::Map => self.parts(|reader| visitor.visit_map(reader)),
            Token::End => Err(Error::custom("a value is missing")),
            Token::Bool(value) => visitor.visit_bool(value),
            Token::I8(value) => visitor.visit_i8(value),
            Token::I16(value) => visitor.visit_i16(value),
            Token::I32(value) => visitor.visit_i32(value),
            Token::I64(value) => visitor.visit_i64(value),
            Token::I128(value) => visitor.visit_i128(value),
            Token::U8(value) => visitor.visit_u8(value),
            Token::U16(value) => visitor.visit_u16(value),
            Token::U32(value) => visitor.visit_u32(value),
            Token::U64(value) => visitor.visit_u64(value),
            Token::U128(value) => visitor.visit_u128(value),
            Token::F32(value) => visitor.visit_f32(value),
            Token::F64(value) => visitor.visit_f64(value),
            Token::Char(value) => visitor.visit_char(value),
            Token::Text(value) => visitor.visit_borrowed_str(value),
            Token::Bytes(value) => visitor.visit_borrowed_bytes(value),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.peek()? {
            Token::None | Token::Some => self.deserialize_any(visitor),
            _ => self.nested(|reader| visitor.visit_some(reader)),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, name: &str, visitor: V) -> Result<V::Value, Error> {
        let outside = self.is_readable;
        self.is_readable |= name == READABLE;
        self.nested(|reader| visitor.visit_newtype_struct(reader)).inspect(|_| self.is_readable = outside)
    }

    fn deserialize_enum<V: Visitor<'de>>(self, _: &str, _: &[&str], visitor: V) -> Result<V::Value, Error> {
        match self.take()? {
            Token::Text(variant) => visitor.visit_enum(BorrowedStrDeserializer::new(variant)),
            Token::Map => self.parts(|reader| visitor.visit_enum(MapAccessDeserializer::new(reader))),
            _ => Err(Error::custom("it is no variant of an enum")),
        }
    }
}

impl<'de> de::SeqAccess<'de> for Reader<'de> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        if self.peek()? == Token::End { Ok(None) } else { seed.deserialize(self).map(Some) }
    }
}

impl<'de> de::MapAccess<'de> for Reader<'de> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        de::SeqAccess::next_element_seed(self, seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self)
    }
}

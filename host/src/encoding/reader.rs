//! Reads a value from [tokens](super::tokens).
//!
//! The reader refuses only what the type can't take at all. It notes the stored names that the type may have ignored, for the
//! [comparison](super::comparison), for the search for [lost names](super::lost_names), and as [doubts](super::doubts).

use std::any::type_name;
use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

use serde::de::value::{Error, MapDeserializer, StrDeserializer, U64Deserializer};
use serde::de::{self, Deserialize, DeserializeSeed, Deserializer, Error as _, Visitor};

use super::READABLE;
use super::doubts::Doubts;
use super::input::Input;
use super::tokens::{NameSet, Token};

/// The deepest nesting in a value whose type doesn't say what it expects, such as JSON. Deeper bytes could overflow the stack.
const DEPTH_MAX: usize = 256;

/// The way in which the reader matches stored values with the parts of a type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Matching {
    Names,
    /// Like `Names`, but `Some(None)` is read as `None`. The usual reader of a patch expects that, and adds the `Some` itself.
    NamesWithFlatOptions,
    /// A name that the type doesn't know goes to the part at the same position. A struct can be read as a tuple, and a struct with
    /// one field as the value of that field. This suits a type that writes other names than it reads.
    Positions,
}

/// The elements of lists and maps whose position leaves the remainder `nth` when it is divided by `count`.
#[derive(Clone, Copy)]
pub(super) struct Share {
    pub(super) nth: usize,
    pub(super) count: usize,
}

pub(super) struct Reader<'de> {
    pub(super) input: Input<'de>,
    pub(super) doubts: Doubts,
    /// The numbers of the names that were read without a type that declares them.
    pub(super) undeclared: NameSet,
    /// The names of the stored fields that a struct has ignored, by the Rust type of that struct.
    ignored: BTreeMap<&'static str, BTreeSet<String>>,
    /// Whether a buffer of `serde` may have taken a name.
    has_buffered: bool,
    /// Whether the input has had a `Some(None)`, which the matchings read differently.
    pub(super) has_nested_none: bool,
    /// If there is a share, the reader skips all other elements. It keeps the lists and maps inside an element whole.
    pub(super) share: Option<Share>,
    matching: Matching,
    /// The number of tokens up to the last key of a flattened struct.
    flat_key: Option<u64>,
    /// The number of tokens before the content of the last option.
    option_at: u64,
    /// The name of the innermost Rust type of the service that is being read.
    owner: &'static str,
    depth: usize,
    is_readable: bool,
}

impl<'de> Reader<'de> {
    pub(super) fn new(input: Input<'de>, matching: Matching) -> Self {
        Self {
            input,
            doubts: Doubts::default(),
            undeclared: NameSet::default(),
            ignored: BTreeMap::new(),
            has_buffered: false,
            has_nested_none: false,
            share: None,
            matching,
            flat_key: None,
            option_at: 0,
            owner: "",
            depth: 0,
            is_readable: false,
        }
    }

    pub(super) fn read<T: Deserialize<'de>>(&mut self) -> Result<T, Error> {
        // The buffers of `serde` are no owners, because a state never has them.
        let outer = self.owner;
        if !type_name::<T>().starts_with("serde") {
            self.owner = type_name::<T>();
        }
        let value = T::deserialize(&mut *self);
        self.owner = outer;
        value
    }

    /// Whether the reader has seen that a type declares each name so far.
    pub(super) fn has_only_declared_names(&self) -> bool {
        self.undeclared.is_empty() && !self.has_buffered && !self.doubts.has_unknown_name()
    }

    /// Whether the Rust type `owner` has ignored a stored field with this name.
    pub(super) fn has_ignored(&self, owner: &str, name: &str) -> bool {
        self.ignored.get(owner).is_some_and(|names| names.contains(name))
    }

    /// Whether any struct has ignored a stored field with this name.
    pub(super) fn has_ignored_anywhere(&self, name: &[u8]) -> bool {
        str::from_utf8(name).is_ok_and(|name| self.ignored.values().any(|names| names.contains(name)))
    }

    /// Notes that no type declares the last token, which is a name.
    fn unknown_name(&mut self, token: Token) {
        self.doubts.add_unknown(self.input.text(token).unwrap_or_default(), self.input.taken);
        if let Token::Name(number) = token {
            self.undeclared.insert(number);
        }
    }

    /// Passes on a name whose fate the reader can't see.
    fn buffered_name<V: Visitor<'de>>(&mut self, token: Token, visitor: V) -> Result<V::Value, Error> {
        self.has_buffered = true;
        if !self.input.is_before_none() {
            self.doubts.add_buffered(self.owner, self.input.text(token).unwrap_or_default(), self.input.taken);
        }
        self.scalar(token, visitor)
    }

    fn nested<T>(&mut self, read: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        if self.depth == DEPTH_MAX {
            return Err(Error::custom(format_args!("it is nested more than {DEPTH_MAX} levels deep")));
        }
        self.depth += 1;
        let value = read(self);
        self.depth -= 1;
        value
    }

    /// Takes the end of a list, a map or a struct, from which `value` was read.
    fn close<T>(&mut self, value: T) -> Result<T, Error> {
        if self.input.take()? == Token::End { Ok(value) } else { Err(Error::custom("the type has no place for it")) }
    }

    /// Reads the elements of a list whose start was taken.
    fn list<V: Visitor<'de>>(&mut self, share: Option<Share>, visitor: V) -> Result<V::Value, Error> {
        let value = visitor.visit_seq(Elements { reader: self, share, position: 0, has_fields: false })?;
        self.close(value)
    }

    /// Reads the entries of a map whose `start` was taken.
    fn map<V: Visitor<'de>>(&mut self, start: Token, share: Option<Share>, visitor: V) -> Result<V::Value, Error> {
        let value =
            visitor.visit_map(Elements { reader: self, share, position: 0, has_fields: start == Token::Flat })?;
        self.close(value)
    }

    /// Takes the start of a struct and the name of its first field, if a struct may stand for its only field here.
    fn enters_wrapper(&mut self) -> Result<bool, Error> {
        let is_wrapper = self.matching == Matching::Positions && self.input.take_if(Token::Struct)?;
        if is_wrapper {
            self.input.take()?;
        }
        Ok(is_wrapper)
    }

    /// Reads a value that is no struct.
    fn unwrapped<T>(&mut self, read: impl FnOnce(&mut Self) -> Result<T, Error>) -> Result<T, Error> {
        let is_wrapped = self.enters_wrapper()?;
        let value = read(self)?;
        if is_wrapped { self.close(value) } else { Ok(value) }
    }

    /// Reads a value without parts. This needs less code for each type than [`deserialize_any`](Deserializer::deserialize_any).
    fn scalar<V: Visitor<'de>>(&mut self, token: Token, visitor: V) -> Result<V::Value, Error> {
        match token {
            Token::Unit => visitor.visit_unit(),
            Token::None => visitor.visit_none(),
            Token::Bool(value) => visitor.visit_bool(value),
            Token::I8(value) => visitor.visit_i8(value),
            Token::I16(value) => visitor.visit_i16(value),
            Token::I32(value) => visitor.visit_i32(value),
            Token::I64(value) => visitor.visit_i64(value),
            Token::U8(value) => visitor.visit_u8(value),
            Token::U16(value) => visitor.visit_u16(value),
            Token::U32(value) => visitor.visit_u32(value),
            Token::U64(value) => visitor.visit_u64(value),
            Token::I128(value) => visitor.visit_i128(value),
            Token::U128(value) => visitor.visit_u128(value),
            Token::F32(value) => visitor.visit_f32(value),
            Token::F64(value) => visitor.visit_f64(value),
            Token::Char(value) => visitor.visit_char(value),
            Token::Text(span) => self.input.visit_text(span, visitor),
            Token::Bytes(span) => self.input.visit_bytes(span, visitor),
            Token::Name(number) => {
                self.undeclared.insert(number);
                visitor.visit_str(self.input.lexer.name(number))
            }
            Token::Some => Err(de::Error::invalid_type(de::Unexpected::Option, &visitor)),
            Token::List => Err(de::Error::invalid_type(de::Unexpected::Seq, &visitor)),
            Token::Map | Token::Struct | Token::Flat => Err(de::Error::invalid_type(de::Unexpected::Map, &visitor)),
            Token::End | Token::Default => Err(Error::custom("a value is missing")),
        }
    }

    /// Reads a number for a float. `serde` would round it without a word. `round` converts a number to the float's precision.
    fn float<V: Visitor<'de>>(&mut self, round: fn(f64) -> f64, visitor: V) -> Result<V::Value, Error> {
        let token = self.input.take()?;
        let is_exact = match token {
            Token::F64(number) => number.is_nan() || round(number) == number,
            _ => token.integer().is_none_or(|number| round(number as f64) as i128 == number),
        };
        if is_exact { self.scalar(token, visitor) } else { Err(Error::custom("the float is too short for the number")) }
    }

    /// Skips the fields of a struct whose start was taken, as long as they have their defaults.
    fn skip_defaults(&mut self) -> Result<(), Error> {
        while self.input.take_if(Token::Default)? {
            self.input.take()?;
            self.input.skip_value()?;
        }
        self.close(())
    }
}

macro_rules! scalars {
    ($($method:ident)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            self.unwrapped(|reader| {
                let token = reader.input.take()?;
                reader.scalar(token, visitor)
            })
        })*
    };
}

impl<'de> Deserializer<'de> for &mut Reader<'de> {
    type Error = Error;

    scalars!(deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_i128 deserialize_bool);
    scalars!(deserialize_u8 deserialize_u16 deserialize_u32 deserialize_u64 deserialize_u128 deserialize_char);
    scalars!(deserialize_str deserialize_string);

    fn is_human_readable(&self) -> bool {
        self.is_readable
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.input.take()? {
            Token::Some if self.matching == Matching::NamesWithFlatOptions => {
                self.nested(|reader| reader.deserialize_any(visitor))
            }
            Token::Some => {
                self.has_nested_none = true;
                self.nested(|reader| visitor.visit_some(reader))
            }
            Token::List => self.nested(|reader| reader.list(None, visitor)),
            start @ (Token::Map | Token::Struct | Token::Flat) => {
                self.has_buffered |= start == Token::Flat;
                self.nested(|reader| reader.map(start, None, visitor))
            }
            token @ Token::Name(_) => self.buffered_name(token, visitor),
            token @ Token::Text(_) if self.flat_key == Some(self.input.taken) => self.buffered_name(token, visitor),
            token => self.scalar(token, visitor),
        }
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let token = self.input.take()?;
        self.buffered_name(token, visitor)
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.input.skip_value()?;
        visitor.visit_unit()
    }

    fn deserialize_f32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.unwrapped(|reader| reader.float(|number| f64::from(number as f32), visitor))
    }

    fn deserialize_f64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.unwrapped(|reader| reader.float(|number| number, visitor))
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.unwrapped(|reader| reader.deserialize_any(visitor))
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_bytes(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        while self.matching == Matching::NamesWithFlatOptions && self.input.take_if(Token::Some)? {}
        if self.input.take_if(Token::None)? {
            return visitor.visit_none();
        }
        self.has_nested_none |= self.input.take_if(Token::Some)?;

        // An option around a value has no token, so a type that only wraps itself in options would never end.
        if std::mem::replace(&mut self.option_at, self.input.taken) == self.input.taken {
            return self.nested(|reader| visitor.visit_some(reader));
        }
        visitor.visit_some(self)
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.input.take()? {
            // A later version has added fields.
            Token::Struct => self.skip_defaults().and_then(|()| visitor.visit_unit()),
            token => self.scalar(token, visitor),
        }
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_unit(visitor)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, name: &str, visitor: V) -> Result<V::Value, Error> {
        let was_readable = self.is_readable;
        self.is_readable |= name == READABLE;
        let value = visitor.visit_newtype_struct(&mut *self);
        self.is_readable = was_readable;
        value
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.unwrapped(|reader| match reader.input.take()? {
            Token::List => reader.list(reader.share, visitor),
            token => reader.scalar(token, visitor),
        })
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.unwrapped(|reader| match reader.input.take()? {
            start @ (Token::Map | Token::Struct | Token::Flat) => reader.map(start, reader.share, visitor),
            token => reader.scalar(token, visitor),
        })
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        match self.input.take()? {
            Token::List => self.list(None, visitor),
            Token::Struct if self.matching == Matching::Positions => {
                let value = visitor.visit_seq(Fields::new(self, "", "", &[]))?;
                self.close(value)
            }
            token => self.scalar(token, visitor),
        }
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(self, _: &str, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_tuple(count, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if self.matching == Matching::Positions && fields.len() == 1 && self.input.peek()? != Token::Struct {
            return visitor.visit_seq(OnlyField(Some(self)));
        }
        match self.input.take()? {
            Token::Map | Token::Struct | Token::Flat => {
                let value = visitor.visit_map(Fields::new(self, type_name::<V::Value>(), name, fields))?;
                self.close(value)
            }
            Token::List => self.list(None, visitor),
            Token::Unit => visitor.visit_map(no_fields()),
            token => self.scalar(token, visitor),
        }
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.unwrapped(|reader| {
            let has_content = reader.input.take_if(Token::Map)?;
            let value = visitor.visit_enum(Variant { reader, variants, has_content })?;
            if has_content { reader.close(value) } else { Ok(value) }
        })
    }
}

/// Returns the fields of a unit. A struct whose fields all have defaults can be read from them.
fn no_fields<'de>() -> MapDeserializer<'de, std::iter::Empty<((), ())>, Error> {
    MapDeserializer::new(std::iter::empty())
}

/// The elements of a list, or the entries of a map.
struct Elements<'r, 'de> {
    reader: &'r mut Reader<'de>,
    share: Option<Share>,
    /// The position of the next element or entry.
    position: usize,
    /// Whether the keys may be the fields of a flattened struct.
    has_fields: bool,
}

impl<'de> Elements<'_, 'de> {
    fn has_next(&mut self) -> Result<bool, Error> {
        self.reader.input.take_if(Token::Default)?;
        Ok(self.reader.input.peek()? != Token::End)
    }

    /// Reads the next element of the share. Each element consists of this number of `values`.
    fn next_kept<T>(
        &mut self,
        values: usize,
        read: impl FnOnce(&mut Reader<'de>) -> Result<T, Error>,
    ) -> Result<Option<T>, Error> {
        while self.has_next()? {
            let position = self.position;
            self.position += 1;
            if self.share.is_some_and(|share| position % share.count != share.nth) {
                (0..values).try_for_each(|_| self.reader.input.skip_value())?;
                continue;
            }

            // A list inside this element must be whole, because no other share has the element.
            let outer = self.reader.share;
            self.reader.share = if self.share.is_some() { None } else { outer };
            let element = read(self.reader)?;
            self.reader.share = outer;
            return Ok(Some(element));
        }
        Ok(None)
    }
}

impl<'de> de::SeqAccess<'de> for Elements<'_, 'de> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        if self.has_next()? { seed.deserialize(&mut *self.reader).map(Some) } else { Ok(None) }
    }

    fn next_element<T: Deserialize<'de>>(&mut self) -> Result<Option<T>, Error> {
        self.next_kept(1, Reader::read)
    }
}

impl<'de> de::MapAccess<'de> for Elements<'_, 'de> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        if self.has_fields {
            self.reader.flat_key = Some(self.reader.input.taken + 1);
        }
        de::SeqAccess::next_element_seed(self, seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(&mut *self.reader)
    }

    fn next_value<V: Deserialize<'de>>(&mut self) -> Result<V, Error> {
        self.reader.read()
    }

    fn next_entry<K: Deserialize<'de>, V: Deserialize<'de>>(&mut self) -> Result<Option<(K, V)>, Error> {
        self.next_kept(2, |reader| Ok((reader.read()?, reader.read()?)))
    }
}

/// The fields of a stored struct.
struct Fields<'r, 'de> {
    reader: &'r mut Reader<'de>,
    /// The Rust type that reads them, its name for `serde`, and the fields that it declares.
    owner: &'static str,
    name: &'static str,
    declared: &'static [&'static str],
    /// The number of fields so far.
    count: usize,
}

/// The way in which a type learns which field or variant follows.
enum Identifier {
    Name(Token),
    Position(u64),
}

impl Identifier {
    fn pass_to<'de, S: DeserializeSeed<'de>>(self, seed: S, input: &Input<'_>) -> Result<S::Value, Error> {
        match self {
            Self::Name(token) => {
                let name = input.text(token).ok_or_else(|| Error::custom("it is no field and no variant"))?;
                seed.deserialize(StrDeserializer::new(name))
            }
            Self::Position(position) => seed.deserialize(U64Deserializer::new(position)),
        }
    }
}

impl<'r, 'de> Fields<'r, 'de> {
    const fn new(
        reader: &'r mut Reader<'de>,
        owner: &'static str,
        name: &'static str,
        declared: &'static [&'static str],
    ) -> Self {
        Self { reader, owner, name, declared, count: 0 }
    }

    /// Takes the name of the next field that the type gets.
    fn next_name(&mut self) -> Result<Option<Identifier>, Error> {
        let reader = &mut *self.reader;
        while reader.input.peek()? != Token::End {
            let has_default = reader.input.take_if(Token::Default)?;
            let token = reader.input.take()?;
            let position = self.count;
            self.count += 1;

            let name = reader.input.text(token).unwrap_or_default();
            if self.declared.get(position) == Some(&name) || self.declared.contains(&name) {
                return Ok(Some(Identifier::Name(token)));
            }
            let has_value = !reader.input.is_before_none();

            // With `#[serde(tag = "type")]`, a struct writes its own name before its fields, but doesn't read it.
            if position == 0 && matches!(token, Token::Name(_)) {
                let value = reader.input.peek()?;
                if reader.input.text(value) == Some(self.name) {
                    reader.input.take()?;
                    continue;
                }
            }
            if reader.matching == Matching::Positions && position < self.declared.len() {
                reader.unknown_name(token);
                return Ok(Some(Identifier::Position(position as u64)));
            }
            // Nothing is lost with a field that has no value.
            if !has_default && has_value {
                let name = reader.input.text(token).unwrap_or_default().to_owned();
                reader.ignored.entry(self.owner).or_default().insert(name);
                reader.unknown_name(token);
                return Ok(Some(Identifier::Name(token)));
            }

            // The version that has marked a default will give the field the same value again.
            reader.input.skip_value()?;
        }
        Ok(None)
    }
}

impl<'de> de::MapAccess<'de> for Fields<'_, 'de> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        self.next_name()?.map(|name| name.pass_to(seed, &self.reader.input)).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(&mut *self.reader)
    }

    fn next_value<V: Deserialize<'de>>(&mut self) -> Result<V, Error> {
        self.reader.read()
    }
}

impl<'de> de::SeqAccess<'de> for Fields<'_, 'de> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        if self.reader.input.peek()? == Token::End {
            return Ok(None);
        }
        self.reader.input.take_if(Token::Default)?;
        let name = self.reader.input.take()?;
        self.reader.unknown_name(name);
        seed.deserialize(&mut *self.reader).map(Some)
    }
}

/// A stored value as the only field of a struct.
struct OnlyField<'r, 'de>(Option<&'r mut Reader<'de>>);

impl<'de> de::SeqAccess<'de> for OnlyField<'_, 'de> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        // This takes no token, so a recursive type would never end.
        self.0.take().map(|reader| reader.nested(|reader| seed.deserialize(reader))).transpose()
    }
}

/// A stored variant.
struct Variant<'r, 'de> {
    reader: &'r mut Reader<'de>,
    /// The names that the enum declares.
    variants: &'static [&'static str],
    has_content: bool,
}

impl<'r, 'de> Variant<'r, 'de> {
    fn take_name(&mut self) -> Result<Identifier, Error> {
        let reader = &mut *self.reader;
        let token = reader.input.take()?;
        if reader.input.text(token).is_some_and(|name| self.variants.contains(&name)) {
            return Ok(Identifier::Name(token));
        }

        reader.unknown_name(token);
        Ok(match (token, reader.matching) {
            (Token::Name(number), Matching::Positions) => {
                Identifier::Position(reader.input.lexer.position(number).into())
            }
            _ => Identifier::Name(token),
        })
    }

    fn content(self) -> Result<&'r mut Reader<'de>, Error> {
        if self.has_content { Ok(self.reader) } else { Err(Error::custom("the stored variant has no content")) }
    }
}

impl<'de> de::EnumAccess<'de> for Variant<'_, 'de> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(mut self, seed: S) -> Result<(S::Value, Self), Error> {
        Ok((self.take_name()?.pass_to(seed, &self.reader.input)?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant<'_, 'de> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        if self.has_content { PhantomData::<()>.deserialize(self.reader) } else { Ok(()) }
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self.content()?)
    }

    fn newtype_variant<T: Deserialize<'de>>(self) -> Result<T, Error> {
        self.content()?.read()
    }

    fn tuple_variant<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.content()?.deserialize_tuple(count, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Result<V::Value, Error> {
        if self.has_content {
            self.reader.deserialize_struct("", fields, visitor)
        } else {
            visitor.visit_map(no_fields())
        }
    }
}

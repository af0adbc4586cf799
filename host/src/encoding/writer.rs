//! Writes a value as [tokens](super::tokens).
//!
//! Commands wait while a state is written, so this code allocates only for new names, and calls nothing that it can't inline.

use std::any::type_name;
use std::io::Write;

use serde::Serialize;
use serde::de::value::Error;
use serde::ser::{self, Error as _, Serializer};

use super::READABLE;
use super::tokens::{USUAL_NAMES, tag};

/// The writer passes its bytes on in parts of about this size, which stay in the processor's cache.
const PART: usize = 64 << 10;
/// A shorter run of bytes would save nothing.
const RUN_MIN: usize = 3;
/// The number of places in the cache of names. Two frequent names that share a place make the writer search its list.
const CACHE: usize = 256;

type Done = Result<(), Error>;

/// The set of tokens that a writer uses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    Named,
    /// Only the tokens that release 0.1.3 knows.
    Exact,
}

/// A part of a value that the writer has reached.
#[derive(Clone, Copy)]
pub(super) enum Part<'a> {
    /// The start of a value of the Rust type with this name.
    Start(&'static str),
    /// The end of the innermost value that has started.
    End,
    Field(Field),
    /// A variant, or a text as the key of a map.
    Name(&'a str),
    /// The start of a key, or of the value of a field or an entry, if its type is a plain `str`.
    Literal,
    /// The last field or name is directly followed by `None`.
    NoValue,
}

/// A field of a struct or of a variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Field {
    /// The name of the Rust type that has the field.
    pub(super) owner: &'static str,
    /// It is empty for a struct.
    variant: &'static str,
    pub(super) name: &'static str,
}

/// What the writer does with a part.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Treatment {
    Write,
    Omit,
    /// Writes the token `DEFAULT` before it.
    Mark,
}

/// Sees each part of a value. It can omit a field, and mark a field or a literal.
pub(super) type Observer<'a> = &'a mut dyn FnMut(Part<'_>) -> Treatment;

/// The name of a field, or the name of a variant with its position in the enum.
struct Name {
    text: &'static str,
    position: u32,
}

/// A value of any type. Unlike `Serialize`, it can be a trait object, so a function that takes it is compiled only once.
pub(super) trait Writable {
    fn write_with(&self, writer: Writer<'_>) -> Result<(), String>;
}

impl<T: Serialize> Writable for T {
    fn write_with(&self, writer: Writer<'_>) -> Result<(), String> {
        writer.write(self)
    }
}

pub(super) struct Writer<'a> {
    bytes: Vec<u8>,
    /// Gets the bytes in parts, each of which ends with a whole token.
    sink: &'a mut dyn Write,
    dialect: Dialect,
    observer: Option<Observer<'a>>,
    /// The names so far, in the order of their numbers.
    names: Vec<Name>,
    /// The number of the name that was last seen at each address.
    cache: [u16; CACHE],
    /// The name of the Rust type of the current value.
    declared: &'static str,
    /// Whether the key of a map is being written.
    is_key: bool,
    /// Whether the last token is a name, or a text as a key.
    follows_name: bool,
    /// The number of options around the next value. They are written only if the value itself looks like `None`. So a field can
    /// become optional, and the usual reader of a patch can take `x` for `Some(Some(x))`.
    options: usize,
    /// The `u8` values that wait for the end of their run.
    run: Vec<u8>,
    is_readable: bool,
}

impl<'a> Writer<'a> {
    pub(super) fn new(sink: &'a mut dyn Write, dialect: Dialect) -> Self {
        Self {
            bytes: Vec::with_capacity(256),
            sink,
            dialect,
            observer: None,
            names: vec![],
            cache: [0; CACHE],
            declared: "",
            is_key: false,
            follows_name: false,
            options: 0,
            run: vec![],
            is_readable: false,
        }
    }

    pub(super) fn observed_by(self, observer: Observer<'a>) -> Self {
        Self { observer: Some(observer), ..self }
    }

    /// Writes a whole value.
    pub(super) fn write(mut self, value: &impl Serialize) -> Result<(), String> {
        self.value(value).map_err(|error| error.to_string())?;
        self.end_run();
        self.sink.write_all(&self.bytes).map_err(|error| error.to_string())
    }

    #[inline]
    fn value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        if self.bytes.len() >= PART {
            self.pass_on()?;
        }
        self.declared = type_name::<T>();
        self.observe(Part::Start(self.declared));
        value.serialize(&mut *self)?;
        self.observe(Part::End);
        Ok(())
    }

    /// Writes a key, or the value of a field or an entry.
    #[inline]
    fn value_or_literal<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        if self.observer.is_some()
            && type_name::<T>() == type_name::<str>()
            && self.observe(Part::Literal) == Treatment::Mark
        {
            self.tag(tag::DEFAULT);
        }
        self.value(value)
    }

    #[cold]
    fn pass_on(&mut self) -> Done {
        self.sink.write_all(&self.bytes).map_err(Error::custom)?;
        self.bytes.clear();
        Ok(())
    }

    #[inline]
    fn observe(&mut self, part: Part<'_>) -> Treatment {
        self.observer.as_mut().map_or(Treatment::Write, |observer| observer(part))
    }

    #[inline]
    fn tag(&mut self, tag: u8) {
        if !self.run.is_empty() {
            self.end_run();
        }
        (self.options, self.follows_name) = (0, false);
        self.bytes.push(tag);
    }

    /// Writes `None` or `()`, after the options around it.
    #[inline]
    fn nothing(&mut self, tag: u8) {
        for _ in 0..self.options {
            self.tag(tag::SOME);
        }
        self.tag(tag);
    }

    fn end_run(&mut self) {
        if self.run.len() >= RUN_MIN && self.dialect == Dialect::Named {
            self.bytes.push(tag::RUN);
            self.number(self.run.len() as u64);
            self.bytes.extend_from_slice(&self.run);
        } else {
            self.bytes.extend(self.run.iter().flat_map(|byte| [tag::U8, *byte]));
        }
        self.run.clear();
    }

    /// Writes a number in LEB128.
    #[inline]
    fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.bytes.push(number as u8);
    }

    fn wide_number(&mut self, mut number: u128) {
        while number > u64::MAX.into() {
            self.bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.number(number as u64);
    }

    #[inline]
    fn with_length(&mut self, content: &[u8]) {
        self.number(content.len() as u64);
        self.bytes.extend_from_slice(content);
    }

    /// Writes a name. `position` is the position of a variant in its enum.
    #[inline]
    fn name(&mut self, text: &'static str, position: u32) {
        let place = text.as_ptr().addr() % CACHE;
        let cached = usize::from(self.cache[place]);
        let is_cached = self.names.get(cached).is_some_and(|name| {
            std::ptr::eq(name.text, text) && name.position == position && self.dialect == Dialect::Named
        });
        if is_cached {
            self.known_name(cached);
        } else {
            self.cache[place] = self.uncached_name(text, position) as u16;
        }
        self.follows_name = true;
    }

    /// Writes a name, and returns its number.
    fn uncached_name(&mut self, text: &'static str, position: u32) -> usize {
        let known = self.names.iter().position(|name| name.position == position && name.text == text);
        let number = known.unwrap_or(self.names.len());
        if self.names.is_empty() {
            self.names.reserve(USUAL_NAMES);
        }
        if known.is_none() {
            self.names.push(Name { text, position });
        }

        if self.dialect == Dialect::Exact {
            self.tag(tag::TEXT);
            self.with_length(text.as_bytes());
        } else if known.is_some() {
            self.known_name(number);
        } else {
            self.tag(tag::NEW_NAME);
            self.number(position.into());
            self.with_length(text.as_bytes());
        }
        number
    }

    #[inline]
    fn known_name(&mut self, number: usize) {
        match u8::try_from(number + usize::from(tag::FIRST_NAME)) {
            Ok(own_tag) => self.tag(own_tag),
            Err(_) => {
                self.tag(tag::NAME);
                self.number(number as u64);
            }
        }
    }

    /// Writes the name of a variant.
    #[inline]
    fn variant(&mut self, position: u32, variant: &'static str) {
        self.observe(Part::Name(variant));
        self.name(variant, position);
    }

    /// Begins a list, a map or a struct. Its `variant` is empty unless it is the content of a variant.
    #[inline]
    fn open<'w>(&'w mut self, tag: u8, variant: &'static str) -> Result<Parts<'w, 'a>, Error> {
        self.tag(if matches!(tag, tag::STRUCT | tag::FLAT) && self.dialect == Dialect::Exact { tag::MAP } else { tag });
        Ok(Parts { owner: self.declared, variant, writer: self })
    }
}

macro_rules! integers {
    ($($unsigned:ident($plain:ty) $plain_tag:ident, $signed:ident($zigzag:ty) $zigzag_tag:ident, $put:ident;)*) => {
        $(#[inline]
        fn $unsigned(self, number: $plain) -> Done {
            self.tag(tag::$plain_tag);
            self.$put(number.into());
            Ok(())
        }

        #[inline]
        fn $signed(self, number: $zigzag) -> Done {
            self.tag(tag::$zigzag_tag);
            self.$put(((number << 1) ^ (number >> (<$zigzag>::BITS - 1))).cast_unsigned().into());
            Ok(())
        })*
    };
}

impl<'w, 'a> Serializer for &'w mut Writer<'a> {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Parts<'w, 'a>;
    type SerializeMap = Parts<'w, 'a>;
    type SerializeTuple = Parts<'w, 'a>;
    type SerializeTupleStruct = Parts<'w, 'a>;
    type SerializeTupleVariant = Parts<'w, 'a>;
    type SerializeStruct = Parts<'w, 'a>;
    type SerializeStructVariant = Parts<'w, 'a>;

    integers! {
        serialize_u16(u16) U16, serialize_i16(i16) I16, number;
        serialize_u32(u32) U32, serialize_i32(i32) I32, number;
        serialize_u64(u64) U64, serialize_i64(i64) I64, number;
        serialize_u128(u128) U128, serialize_i128(i128) I128, wide_number;
    }

    #[inline]
    fn is_human_readable(&self) -> bool {
        self.is_readable
    }

    #[inline]
    fn serialize_bool(self, flag: bool) -> Done {
        self.tag(tag::BOOL);
        self.bytes.push(flag.into());
        Ok(())
    }

    #[inline]
    fn serialize_u8(self, number: u8) -> Done {
        if self.run.len() >= PART {
            self.end_run();
        }
        (self.options, self.follows_name) = (0, false);
        self.run.push(number);
        Ok(())
    }

    fn serialize_i8(self, number: i8) -> Done {
        self.tag(tag::I8);
        self.bytes.push(number.cast_unsigned());
        Ok(())
    }

    fn serialize_f32(self, number: f32) -> Done {
        self.tag(tag::F32);
        self.bytes.extend(number.to_le_bytes());
        Ok(())
    }

    #[inline]
    fn serialize_f64(self, number: f64) -> Done {
        self.tag(tag::F64);
        self.bytes.extend(number.to_le_bytes());
        Ok(())
    }

    fn serialize_char(self, letter: char) -> Done {
        self.tag(tag::CHAR);
        self.with_length(letter.encode_utf8(&mut [0; 4]).as_bytes());
        Ok(())
    }

    #[inline]
    fn serialize_str(self, text: &str) -> Done {
        if self.is_key {
            self.observe(Part::Name(text));
        }
        self.tag(tag::TEXT);
        self.with_length(text.as_bytes());
        self.follows_name = self.is_key;
        Ok(())
    }

    #[inline]
    fn serialize_bytes(self, bytes: &[u8]) -> Done {
        self.tag(tag::BYTES);
        self.with_length(bytes);
        Ok(())
    }

    #[inline]
    fn serialize_none(self) -> Done {
        if self.follows_name && self.options == 0 {
            self.observe(Part::NoValue);
        }
        self.nothing(tag::NONE);
        Ok(())
    }

    #[inline]
    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Done {
        self.options += 1;
        self.value(value)
    }

    fn serialize_unit(self) -> Done {
        self.nothing(tag::UNIT);
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Done {
        self.serialize_unit()
    }

    #[inline]
    fn serialize_unit_variant(self, _: &'static str, position: u32, variant: &'static str) -> Done {
        self.variant(position, variant);
        Ok(())
    }

    #[inline]
    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &'static str, value: &T) -> Done {
        let was_readable = self.is_readable;
        self.is_readable |= name == READABLE;
        self.value(value)?;
        self.is_readable = was_readable;
        Ok(())
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        position: u32,
        variant: &'static str,
        value: &T,
    ) -> Done {
        self.tag(tag::MAP);
        self.variant(position, variant);
        self.value(value)?;
        self.tag(tag::END);
        Ok(())
    }

    #[inline]
    fn serialize_seq(self, _: Option<usize>) -> Result<Parts<'w, 'a>, Error> {
        self.open(tag::LIST, "")
    }

    #[inline]
    fn serialize_tuple(self, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.open(tag::LIST, "")
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.open(tag::LIST, "")
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        position: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Parts<'w, 'a>, Error> {
        self.tag(tag::MAP);
        self.variant(position, variant);
        self.open(tag::LIST, variant)
    }

    #[inline]
    fn serialize_map(self, length: Option<usize>) -> Result<Parts<'w, 'a>, Error> {
        self.open(if length.is_some() { tag::MAP } else { tag::FLAT }, "")
    }

    #[inline]
    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Parts<'w, 'a>, Error> {
        self.open(tag::STRUCT, "")
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        position: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Parts<'w, 'a>, Error> {
        self.tag(tag::MAP);
        self.variant(position, variant);
        self.open(tag::STRUCT, variant)
    }
}

/// Writes the elements of a list, the entries of a map, or the fields of a struct.
pub(super) struct Parts<'w, 'a> {
    writer: &'w mut Writer<'a>,
    owner: &'static str,
    variant: &'static str,
}

impl Parts<'_, '_> {
    /// Writes `count` ends. A variant has two: one for its content, and one for the map around its name.
    #[inline]
    fn close(self, count: usize) -> Done {
        (0..count).for_each(|_| self.writer.tag(tag::END));
        Ok(())
    }
}

macro_rules! elements {
    ($($kind:ident::$method:ident ends $ends:literal),*) => {
        $(impl ser::$kind for Parts<'_, '_> {
            type Ok = ();
            type Error = Error;

            #[inline]
            fn $method<T: Serialize + ?Sized>(&mut self, element: &T) -> Done {
                self.writer.value(element)
            }

            #[inline]
            fn end(self) -> Done {
                self.close($ends)
            }
        })*
    };
}

elements!(
    SerializeSeq::serialize_element ends 1,
    SerializeTuple::serialize_element ends 1,
    SerializeTupleStruct::serialize_field ends 1,
    SerializeTupleVariant::serialize_field ends 2
);

macro_rules! fields {
    ($($kind:ident ends $ends:literal),*) => {
        $(impl ser::$kind for Parts<'_, '_> {
            type Ok = ();
            type Error = Error;

            #[inline]
            fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Done {
                match self.writer.observe(Part::Field(Field { owner: self.owner, variant: self.variant, name })) {
                    Treatment::Write => {}
                    Treatment::Omit => return Ok(()),
                    Treatment::Mark => self.writer.tag(tag::DEFAULT),
                }
                self.writer.name(name, 0);
                self.writer.value_or_literal(value)
            }

            #[inline]
            fn end(self) -> Done {
                self.close($ends)
            }
        })*
    };
}

fields!(SerializeStruct ends 1, SerializeStructVariant ends 2);

impl ser::SerializeMap for Parts<'_, '_> {
    type Ok = ();
    type Error = Error;

    #[inline]
    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Done {
        // A struct with a flattened field writes the names of all its fields as keys.
        self.writer.is_key = true;
        self.writer.value_or_literal(key)?;
        self.writer.is_key = false;
        Ok(())
    }

    #[inline]
    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Done {
        self.writer.value_or_literal(value)
    }

    #[inline]
    fn end(self) -> Done {
        self.close(1)
    }
}

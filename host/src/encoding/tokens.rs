//! The tokens of the named encoding, and their bytes.
//!
//! A value is a sequence of tokens. Each token is a [tag], followed by its content in the form that `postcard` gives it.
//! A struct is `STRUCT`, the name and the value of each field, and `END`. A unit variant is its name. Any other variant is `MAP`,
//! its name, its content and `END`. A name is written in full once, and from then on as its number.
//!
//! The exact encoding of release 0.1.3 has only the tags up to `BYTES`. It writes structs as maps, and names as texts.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::ops::Range;

/// A reader or a writer makes room for this many names at once. Most commands have fewer, and growing in steps would cost more than
/// reading them.
pub(super) const USUAL_NAMES: usize = 16;
const USUAL_NAME_BYTES: usize = 16;

/// The first byte of each token. Files store these numbers.
pub(super) mod tag {
    pub(crate) const UNIT: u8 = 0;
    pub(crate) const NONE: u8 = 1;
    pub(crate) const SOME: u8 = 2;
    pub(crate) const LIST: u8 = 3;
    pub(crate) const MAP: u8 = 4;
    pub(crate) const END: u8 = 5;
    pub(crate) const BOOL: u8 = 6;
    pub(crate) const I8: u8 = 7;
    pub(crate) const I16: u8 = 8;
    pub(crate) const I32: u8 = 9;
    pub(crate) const I64: u8 = 10;
    pub(crate) const I128: u8 = 11;
    pub(crate) const U8: u8 = 12;
    pub(crate) const U16: u8 = 13;
    pub(crate) const U32: u8 = 14;
    pub(crate) const U64: u8 = 15;
    pub(crate) const U128: u8 = 16;
    pub(crate) const F32: u8 = 17;
    pub(crate) const F64: u8 = 18;
    pub(crate) const CHAR: u8 = 19;
    pub(crate) const TEXT: u8 = 20;
    pub(crate) const BYTES: u8 = 21;
    pub(crate) const STRUCT: u8 = 22;
    /// The next field has its default value.
    pub(crate) const DEFAULT: u8 = 23;
    /// A count, and the content of that many `U8` tokens.
    pub(crate) const RUN: u8 = 24;
    /// The first use of a name: the position of the variant in its enum, and the text.
    pub(crate) const NEW_NAME: u8 = 25;
    /// The number of a name that has no tag of its own.
    pub(crate) const NAME: u8 = 26;
    /// A map whose length was unknown. `serde` writes a struct with a flattened field in this way, so its keys may be fields.
    pub(crate) const FLAT: u8 = 27;
    /// This tag and all higher ones stand for the first names.
    pub(crate) const FIRST_NAME: u8 = 32;
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Token {
    Unit,
    None,
    Some,
    List,
    Map,
    Struct,
    Flat,
    End,
    Default,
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
    Text(Span),
    Bytes(Span),
    /// The number of a name, for [`Lexer::name`].
    Name(usize),
}

impl Token {
    /// Returns the number in an integer token, unless it is too large for this type.
    pub(super) fn integer(self) -> Option<i128> {
        Some(match self {
            Self::I8(number) => number.into(),
            Self::I16(number) => number.into(),
            Self::I32(number) => number.into(),
            Self::I64(number) => number.into(),
            Self::I128(number) => number,
            Self::U8(number) => number.into(),
            Self::U16(number) => number.into(),
            Self::U32(number) => number.into(),
            Self::U64(number) => number.into(),
            Self::U128(number) => number.try_into().ok()?,
            _ => return None,
        })
    }
}

/// The place of a token's content in the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Span {
    start: usize,
    end: usize,
}

impl Span {
    pub(super) fn of(self, input: &[u8]) -> &[u8] {
        &input[self.start..self.end]
    }

    /// Returns `input` with the number `u32::MAX` in the place of this text's token.
    pub(super) fn replaced_by_number(self, input: &[u8]) -> Vec<u8> {
        let bytes_of_length = (self.end - self.start).max(1).ilog2() as usize / 7 + 1;
        [&input[..self.start - bytes_of_length - 1], &[tag::U64, 0xff, 0xff, 0xff, 0xff, 0x0f], &input[self.end..]]
            .concat()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum BadToken {
    #[error("the bytes end early")]
    Incomplete,
    #[error("the bytes are damaged, or come from a later release of Raftarium")]
    Invalid,
}

/// Splits bytes into tokens. It doesn't keep the bytes, so that they can arrive in parts.
#[derive(Default)]
pub(super) struct Lexer {
    /// The texts of all names so far.
    texts: String,
    names: Vec<Name>,
    /// The number of bytes that are left of the current run.
    run: usize,
}

struct Name {
    text: Range<usize>,
    position: u32,
}

impl Lexer {
    pub(super) fn name(&self, number: usize) -> &str {
        &self.texts[self.names[number].text.clone()]
    }

    /// Returns the position that the variant with this name had in its enum.
    pub(super) fn position(&self, number: usize) -> u32 {
        self.names[number].position
    }

    /// Reads the token at `offset`, and moves `offset` behind it. After an error, nothing has changed.
    pub(super) fn next(&mut self, input: &[u8], offset: &mut usize) -> Result<Token, BadToken> {
        let mut cursor = Cursor { input, offset: *offset };
        let token = self.read(&mut cursor)?;
        *offset = cursor.offset;
        Ok(token)
    }

    fn read(&mut self, cursor: &mut Cursor<'_>) -> Result<Token, BadToken> {
        let first = cursor.byte()?;
        if self.run > 0 {
            self.run -= 1;
            return Ok(Token::U8(first));
        }

        Ok(match first {
            tag::UNIT => Token::Unit,
            tag::NONE => Token::None,
            tag::SOME => Token::Some,
            tag::LIST => Token::List,
            tag::MAP => Token::Map,
            tag::STRUCT => Token::Struct,
            tag::FLAT => Token::Flat,
            tag::END => Token::End,
            tag::DEFAULT => Token::Default,
            tag::BOOL => Token::Bool(cursor.byte()? != 0),
            tag::I8 => Token::I8(cursor.byte()?.cast_signed()),
            tag::I16 => Token::I16(cursor.signed()?),
            tag::I32 => Token::I32(cursor.signed()?),
            tag::I64 => Token::I64(cursor.signed()?),
            tag::I128 => Token::I128(cursor.signed()?),
            tag::U8 => Token::U8(cursor.byte()?),
            tag::U16 => Token::U16(cursor.unsigned()?),
            tag::U32 => Token::U32(cursor.unsigned()?),
            tag::U64 => Token::U64(cursor.unsigned()?),
            tag::U128 => Token::U128(cursor.unsigned()?),
            tag::F32 => Token::F32(f32::from_le_bytes(cursor.array()?)),
            tag::F64 => Token::F64(f64::from_le_bytes(cursor.array()?)),
            tag::CHAR => Token::Char(cursor.text()?.parse().map_err(|_| BadToken::Invalid)?),
            tag::TEXT => Token::Text(cursor.span()?),
            tag::BYTES => Token::Bytes(cursor.span()?),
            tag::RUN => {
                let count: usize = cursor.unsigned()?;
                let byte = cursor.byte()?;
                self.run = count.checked_sub(1).ok_or(BadToken::Invalid)?;
                Token::U8(byte)
            }
            tag::NEW_NAME => {
                let position = cursor.unsigned()?;
                if self.names.is_empty() {
                    self.names.reserve(USUAL_NAMES);
                    self.texts.reserve(USUAL_NAMES * USUAL_NAME_BYTES);
                }
                let start = self.texts.len();
                self.texts.push_str(cursor.text()?);
                self.names.push(Name { text: start..self.texts.len(), position });
                Token::Name(self.names.len() - 1)
            }
            tag::NAME => self.known_name(cursor.unsigned()?)?,
            tag::FIRST_NAME.. => self.known_name((first - tag::FIRST_NAME).into())?,
            _ => return Err(BadToken::Invalid),
        })
    }

    const fn known_name(&self, number: usize) -> Result<Token, BadToken> {
        if number < self.names.len() { Ok(Token::Name(number)) } else { Err(BadToken::Invalid) }
    }
}

/// A set of the numbers of names. It allocates nothing for the first 64 names.
#[derive(Default)]
pub(super) struct NameSet {
    first: u64,
    later: BTreeSet<usize>,
}

impl NameSet {
    #[inline]
    pub(super) fn insert(&mut self, number: usize) {
        if number < 64 {
            self.first |= 1 << number;
        } else {
            self.later.insert(number);
        }
    }

    pub(super) fn contains(&self, number: usize) -> bool {
        if number < 64 { self.first & (1 << number) != 0 } else { self.later.contains(&number) }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.first == 0 && self.later.is_empty()
    }
}

/// Passes each token in the bytes that are written to it to a function. Each write must end with a whole token.
pub(super) struct Splitter<F> {
    lexer: Lexer,
    visit: F,
}

impl<F: FnMut(Token, &Lexer, &[u8])> Splitter<F> {
    pub(super) fn new(visit: F) -> Self {
        Self { lexer: Lexer::default(), visit }
    }
}

impl<F: FnMut(Token, &Lexer, &[u8])> Write for Splitter<F> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut offset = 0;
        while offset < bytes.len() {
            let token = self.lexer.next(bytes, &mut offset).map_err(io::Error::other)?;
            (self.visit)(token, &self.lexer, bytes);
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

struct Cursor<'a> {
    input: &'a [u8],
    offset: usize,
}

impl<'a> Cursor<'a> {
    fn byte(&mut self) -> Result<u8, BadToken> {
        let byte = *self.input.get(self.offset).ok_or(BadToken::Incomplete)?;
        self.offset += 1;
        Ok(byte)
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], BadToken> {
        let array = *self.input[self.offset..].first_chunk().ok_or(BadToken::Incomplete)?;
        self.offset += N;
        Ok(array)
    }

    /// Reads a number in LEB128: each byte has seven bits, and its top bit says whether another byte follows.
    fn unsigned<T: TryFrom<u128>>(&mut self) -> Result<T, BadToken> {
        let mut number = 0_u128;
        for shift in (0..u128::BITS).step_by(7) {
            let byte = self.byte()?;
            number |= u128::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return number.try_into().map_err(|_| BadToken::Invalid);
            }
        }
        Err(BadToken::Invalid)
    }

    /// Reads a number in the zigzag form, whose lowest bit is the sign.
    fn signed<T: TryFrom<i128>>(&mut self) -> Result<T, BadToken> {
        let zigzag: u128 = self.unsigned()?;
        let number = (zigzag >> 1).cast_signed() ^ -(zigzag & 1).cast_signed();
        number.try_into().map_err(|_| BadToken::Invalid)
    }

    fn span(&mut self) -> Result<Span, BadToken> {
        let length: usize = self.unsigned()?;
        if length > self.input.len() - self.offset {
            return Err(BadToken::Incomplete);
        }
        self.offset += length;
        Ok(Span { start: self.offset - length, end: self.offset })
    }

    fn text(&mut self) -> Result<&'a str, BadToken> {
        std::str::from_utf8(self.span()?.of(self.input)).map_err(|_| BadToken::Invalid)
    }
}

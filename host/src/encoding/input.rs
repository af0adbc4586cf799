//! The tokens that a [reader](super::reader) takes: from memory, or from bytes that arrive in parts.

use std::io;

use serde::de::value::Error;
use serde::de::{Error as _, Visitor};

use super::tokens::{BadToken, Lexer, Span, Token, tag};

/// Bytes that arrive in parts.
pub(crate) type Stream<'a> = &'a mut dyn Iterator<Item = io::Result<Vec<u8>>>;

enum Source<'de> {
    Whole(&'de [u8]),
    /// `window` has the bytes that have arrived and may still be needed.
    Parts {
        rest: Stream<'de>,
        window: Vec<u8>,
    },
}

pub(super) struct Input<'de> {
    source: Source<'de>,
    /// The start of the next token in the bytes that the source has now.
    offset: usize,
    pub(super) lexer: Lexer,
    peeked: Option<Token>,
    /// The number of tokens that were taken.
    pub(super) taken: u64,
}

impl<'de> Input<'de> {
    pub(super) fn whole(bytes: &'de [u8]) -> Self {
        Self::new(Source::Whole(bytes))
    }

    pub(super) fn parts(rest: Stream<'de>) -> Self {
        Self::new(Source::Parts { rest, window: vec![] })
    }

    fn new(source: Source<'de>) -> Self {
        Self { source, offset: 0, lexer: Lexer::default(), peeked: None, taken: 0 }
    }

    /// Returns the number of bytes that were read from a whole input.
    pub(super) const fn position(&self) -> usize {
        self.offset
    }

    /// Returns the number of tokens up to the one that a type has failed at. A type fails at an end if it misses a field.
    pub(super) fn failed_at(&self) -> u64 {
        self.taken + u64::from(self.peeked == Some(Token::End))
    }

    pub(super) fn peek(&mut self) -> Result<Token, Error> {
        let token = self.peeked.map_or_else(|| self.read(), Ok)?;
        self.peeked = Some(token);
        Ok(token)
    }

    pub(super) fn take(&mut self) -> Result<Token, Error> {
        self.taken += 1;
        self.peeked.take().map_or_else(|| self.read(), Ok)
    }

    /// Takes the next token if it is this one.
    pub(super) fn take_if(&mut self, wanted: Token) -> Result<bool, Error> {
        let is_next = self.peek()? == wanted;
        if is_next {
            self.take()?;
        }
        Ok(is_next)
    }

    /// Whether `None` follows the last token, which must be a name. Unlike [`peek`](Self::peek), this keeps the text of that name.
    pub(super) fn is_before_none(&self) -> bool {
        let bytes = match &self.source {
            Source::Whole(bytes) => bytes,
            Source::Parts { window, .. } => &window[..],
        };
        bytes.get(self.offset) == Some(&tag::NONE)
    }

    /// Takes all tokens of the next value.
    pub(super) fn skip_value(&mut self) -> Result<(), Error> {
        let mut depth = 0_usize;
        loop {
            match self.take()? {
                Token::List | Token::Map | Token::Struct | Token::Flat => depth += 1,
                Token::End => depth = depth.checked_sub(1).ok_or_else(|| Error::custom("a value is missing"))?,
                Token::Some => continue,
                _ => {}
            }
            if depth == 0 {
                return Ok(());
            }
        }
    }

    fn read(&mut self) -> Result<Token, Error> {
        let (rest, window) = match &mut self.source {
            Source::Whole(bytes) => return self.lexer.next(bytes, &mut self.offset).map_err(Error::custom),
            Source::Parts { rest, window } => (rest, window),
        };
        loop {
            match self.lexer.next(window, &mut self.offset) {
                Err(BadToken::Incomplete) => {
                    let part = rest.next().ok_or_else(|| Error::custom(BadToken::Incomplete))?;
                    window.drain(..std::mem::take(&mut self.offset));
                    window.extend(part.map_err(Error::custom)?);
                }
                result => return result.map_err(Error::custom),
            }
        }
    }

    /// Returns the text of the last token, if that token is a name or a text.
    pub(super) fn text(&self, token: Token) -> Option<&str> {
        match (token, &self.source) {
            (Token::Name(number), _) => Some(self.lexer.name(number)),
            (Token::Text(span), Source::Whole(bytes)) => std::str::from_utf8(span.of(bytes)).ok(),
            (Token::Text(span), Source::Parts { window, .. }) => std::str::from_utf8(span.of(window)).ok(),
            _ => None,
        }
    }

    /// Passes the content of the last token to a visitor, as a text.
    pub(super) fn visit_text<V: Visitor<'de>>(&self, span: Span, visitor: V) -> Result<V::Value, Error> {
        match &self.source {
            Source::Whole(bytes) => visitor.visit_borrowed_str(utf8(span.of(bytes))?),
            Source::Parts { window, .. } => visitor.visit_str(utf8(span.of(window))?),
        }
    }

    /// Passes the content of the last token to a visitor, as bytes.
    pub(super) fn visit_bytes<V: Visitor<'de>>(&self, span: Span, visitor: V) -> Result<V::Value, Error> {
        match &self.source {
            Source::Whole(bytes) => visitor.visit_borrowed_bytes(span.of(bytes)),
            Source::Parts { window, .. } => visitor.visit_bytes(span.of(window)),
        }
    }
}

fn utf8(bytes: &[u8]) -> Result<&str, Error> {
    std::str::from_utf8(bytes).map_err(Error::custom)
}

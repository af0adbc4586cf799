//! Names the place of a token in a stored value, such as `.users[3].phone`. Only errors need it, so the reader keeps no path.

use std::fmt::Display;

use serde::de::Unexpected;

use super::input::Input;
use super::tokens::Token;

/// The most characters of a key or a value in a message.
const SHOWN_MAX: usize = 120;
/// The most fields that a message names as the possible cause of an error.
const SUSPECTS_MAX: usize = 3;

/// The path from a value to one of its parts.
pub(super) struct Place {
    path: String,
    /// The value of the token there.
    value: String,
    /// The number of containers around the token.
    depth: usize,
    /// Whether the token ends a container.
    is_end: bool,
}

/// A list, a map or a struct that has begun.
struct Container {
    is_list: bool,
    /// The number of its values that are complete. Keys count, too.
    complete: u64,
    /// The step to the current entry of a map or a struct.
    key: String,
}

impl Container {
    const fn expects_key(&self) -> bool {
        !self.is_list && self.complete.is_multiple_of(2)
    }

    fn step(&self) -> String {
        if self.is_list { format!("[{}]", self.complete) } else { self.key.clone() }
    }
}

/// Passes each of the first `count` tokens to `visit`, with the containers around it.
fn walk(stored: &[u8], count: u64, mut visit: impl FnMut(&Input<'_>, Token, &[Container])) {
    let mut input = Input::whole(stored);
    let mut open: Vec<Container> = vec![];

    while input.taken < count
        && let Ok(token) = input.take()
    {
        if token == Token::End {
            open.pop();
        } else if let Some(container) = open.last_mut().filter(|container| container.expects_key()) {
            container.key = match token {
                Token::Name(number) => format!(".{}", input.lexer.name(number).escape_debug()),
                _ => format!("[{}]", shown(&input, token)),
            };
        }
        visit(&input, token, &open);

        match token {
            Token::List | Token::Map | Token::Struct | Token::Flat => {
                open.push(Container { is_list: token == Token::List, complete: 0, key: String::new() });
            }
            Token::Some | Token::Default => {}
            _ => open.iter_mut().rev().take(1).for_each(|container| container.complete += 1),
        }
    }
}

fn path(open: &[Container]) -> String {
    open.iter().map(Container::step).collect()
}

/// Returns the message for an error that the reader has met after `count` tokens.
///
/// `serde` reads a tagged enum or a flattened struct into a buffer first, so its errors come only at the end of that value. They
/// quote the value that doesn't fit, such as "integer `300`", and this function finds the fields that have it.
pub(super) fn explain_error(stored: &[u8], count: u64, error: &str) -> String {
    let place = Place::of(stored, count);
    if !place.is_end {
        return place.explain(error);
    }

    let mut suspects = vec![];
    walk(stored, count, |input, token, open| {
        if open.len() <= place.depth && token != Token::End {
            suspects.clear();
        } else if suspects.len() < SUSPECTS_MAX
            && open.last().is_some_and(|container| !container.expects_key())
            && quotation(input, token).is_some_and(|quotation| error.contains(&quotation))
        {
            suspects.push(format!("`{}`", path(open)));
        }
    });
    suspects.dedup();
    if suspects.is_empty() { place.explain(error) } else { format!("in {}, {error}", suspects.join(" or ")) }
}

/// Returns the words with which `serde` says that this token doesn't fit.
fn quotation(input: &Input<'_>, token: Token) -> Option<String> {
    let unexpected = match token {
        Token::Bool(flag) => Unexpected::Bool(flag),
        Token::Char(letter) => Unexpected::Char(letter),
        Token::F32(number) => Unexpected::Float(number.into()),
        Token::F64(number) => Unexpected::Float(number),
        Token::U64(number) => Unexpected::Unsigned(number),
        Token::Text(_) | Token::Name(_) => Unexpected::Str(input.text(token)?),
        Token::None | Token::Some => Unexpected::Option,
        Token::List => Unexpected::Seq,
        Token::Map | Token::Struct | Token::Flat => Unexpected::Map,
        _ => Unexpected::Signed(token.integer()?.try_into().ok()?),
    };
    Some(format!(": {unexpected}, expected"))
}

impl Place {
    /// Returns the place of the last of the first `count` tokens.
    pub(super) fn of(stored: &[u8], count: u64) -> Self {
        let mut place = Self { path: String::new(), value: String::new(), depth: 0, is_end: false };
        walk(stored, count, |input, token, open| {
            if input.taken == count {
                let (depth, is_end) = (open.len(), token == Token::End);
                place = Self { path: path(open), value: shown(input, token), depth, is_end };
            }
        });
        place
    }

    /// Returns the value that `tokens` have on the same path, if there is exactly one such value, and it differs.
    pub(super) fn other_value_in(&self, tokens: &[u8]) -> Option<String> {
        let mut values = vec![];
        walk(tokens, u64::MAX, |input, token, open| {
            let is_key = open.last().is_some_and(Container::expects_key);
            let is_value = !is_key && !matches!(token, Token::End | Token::Some | Token::Default);
            if is_value && open.len() == self.depth && path(open) == self.path {
                values.push(shown(input, token));
            }
        });

        let [value] = <[String; 1]>::try_from(values).ok()?;
        (value != self.value).then_some(value)
    }

    /// Returns the path as the subject of a sentence.
    pub(super) fn subject(&self) -> String {
        if self.path.is_empty() { "the value".into() } else { format!("`{}`", self.path) }
    }

    /// Says that the value at this place is lost.
    pub(super) fn loss(&self) -> String {
        format!("{} loses its value `{}`", self.subject(), self.value)
    }

    /// Returns a message that begins with the path, if there is one.
    pub(super) fn explain(&self, why: impl Display) -> String {
        if self.path.is_empty() { why.to_string() } else { format!("in `{}`, {why}", self.path) }
    }
}

fn shown(input: &Input<'_>, token: Token) -> String {
    if let Some(text) = input.text(token) {
        let start: String = text.chars().take(SHOWN_MAX).collect();
        return format!("{start:?}{}", if start.len() < text.len() { "…" } else { "" });
    }
    match token {
        Token::Bool(flag) => flag.to_string(),
        Token::Char(letter) => format!("{letter:?}"),
        Token::F32(number) => number.to_string(),
        Token::F64(number) => number.to_string(),
        Token::U128(number) => number.to_string(),
        Token::None => "None".into(),
        Token::Some => "Some(None)".into(),
        _ => token.integer().map_or("…".into(), |number| number.to_string()),
    }
}

//! Compares stored tokens with those that the value writes after it is read.
//!
//! Equal bytes are the usual case. Other bytes prove no loss, because a hash map has another order in each process, and a later
//! type has more fields or wider numbers. So the comparison groups the tokens by their *path*, which has the names of fields and
//! variants, but no keys and no positions in lists. Sums for each path need little memory, and settle most cases. Only the paths
//! whose sums differ are compared value by value.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::ops::Range;

use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

use super::digest::fold;
use super::place::Place;
use super::tokens::{Lexer, Token};
use super::writer::{Dialect, Types, Writable, Writer};

/// The result of a comparison that has found no loss.
pub(super) enum Rewritten {
    /// The value writes the stored tokens again, possibly in another order. It has these types.
    Same(Types),
    /// The value has all that was stored, but more fields, other names or other widths.
    Changed,
}

/// What the reader knows about the stored tokens that a value need not write again.
#[derive(Default)]
pub(super) struct Exemptions {
    /// The tokens of fields with the type `IgnoredAny`, in their order.
    pub(super) dropped: Vec<Range<u64>>,
    /// The numbers of the names that `serde` has put into a buffer. The reader has checked all other variants itself, and they can
    /// come back under another name, because of an alias.
    pub(super) buffered_names: BTreeSet<usize>,
}

impl Exemptions {
    fn covers(&self, leaf: Leaf) -> bool {
        let nearest = self.dropped.partition_point(|range| range.end < leaf.token);
        let is_dropped = self.dropped.get(nearest).is_some_and(|range| range.start < leaf.token);
        let is_checked = leaf.variant.is_some_and(|number| !self.buffered_names.contains(&number));
        leaf.is_default || is_dropped || is_checked
    }
}

/// Fails with the first stored value that `value` has lost.
pub(super) fn compare(stored: &[u8], exemptions: &Exemptions, value: &dyn Writable) -> Result<Rewritten, String> {
    let mut rest = Expected(stored);
    if let Ok(types) = value.write_with(Writer::new(&mut rest, Dialect::Named))
        && rest.0.is_empty()
    {
        return Ok(Rewritten::Same(types));
    }

    let (before, after) = (Summary::of_tokens(stored)?, Summary::of(value)?);
    if before.paths == after.paths {
        return Ok(Rewritten::Same(after.types));
    }
    let keeps_values = |(path, sums): (&u64, &Sums)| sums.values == after.sums(*path).values;
    if before.paths.iter().all(keeps_values) {
        return Ok(Rewritten::Changed);
    }

    match first_loss(stored, exemptions, value, &before.differing_paths(&after))? {
        Some(place) => Err(format!("{} loses its value `{}`", place.subject(), place.value)),
        None => Ok(Rewritten::Changed),
    }
}

/// Describes a place at which `value` writes other tokens than were stored.
pub(super) fn first_change(stored: &[u8], value: &dyn Writable) -> Result<String, String> {
    let mut rewritten = vec![];
    value.write_with(Writer::new(&mut rewritten, Dialect::Named))?;
    let paths = Summary::of_tokens(stored)?.differing_paths(&Summary::of_tokens(&rewritten)?);

    // The path exists on at least one side.
    for tokens in [stored, &rewritten] {
        let mut first = None;
        walk_tokens(tokens, |leaf| first = first.or(paths.contains(&leaf.path).then_some(leaf.token)))?;
        if let Some(token) = first {
            return Ok(Place::of(tokens, token).subject());
        }
    }
    Ok("the value".into())
}

/// Returns the first stored value on one of these paths that `value` lacks.
fn first_loss(
    stored: &[u8],
    exemptions: &Exemptions,
    value: &dyn Writable,
    paths: &BTreeSet<u64>,
) -> Result<Option<Place>, String> {
    let needed = |leaf: Leaf| if paths.contains(&leaf.path) && !exemptions.covers(leaf) { leaf.value } else { None };

    // The number of stored copies of each value on each path, less those that are written again.
    let mut missing = BTreeMap::<(u64, u64), i64>::new();
    walk_tokens(stored, |leaf| {
        if let Some(value) = needed(leaf) {
            *missing.entry((leaf.path, value)).or_default() += 1;
        }
    })?;
    walk_value(value, |leaf| {
        if let (Some(value), true) = (leaf.value, paths.contains(&leaf.path)) {
            *missing.entry((leaf.path, value)).or_default() -= 1;
        }
    })?;

    // A value that appears on another path has moved, as it does with `#[serde(alias)]`.
    let mut missing_everywhere = BTreeMap::<u64, i64>::new();
    for ((_, value), count) in missing.iter().filter(|(_, count)| **count != 0) {
        *missing_everywhere.entry(*value).or_default() += count;
    }

    let mut first = None;
    walk_tokens(stored, |leaf| {
        let is_lost = |value| missing[&(leaf.path, value)] > 0 && missing_everywhere[&value] > 0;
        if first.is_none() && needed(leaf).is_some_and(is_lost) {
            first = Some(leaf.token);
        }
    })?;
    Ok(first.map(|token| Place::of(stored, token)))
}

/// Accepts only these bytes.
struct Expected<'a>(&'a [u8]);

impl Write for Expected<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 = self.0.strip_prefix(bytes).ok_or(io::ErrorKind::InvalidData)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The sums for each path of a value.
pub(crate) struct Summary {
    paths: BTreeMap<u64, Sums>,
    types: Types,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Sums {
    tokens: u64,
    values: u64,
}

impl Summary {
    pub(crate) fn of(value: &dyn Writable) -> Result<Self, String> {
        let mut paths = BTreeMap::new();
        let types = walk_value(value, |leaf| Self::add(&mut paths, leaf))?;
        Ok(Self { paths, types })
    }

    fn of_tokens(tokens: &[u8]) -> Result<Self, String> {
        let mut paths = BTreeMap::new();
        walk_tokens(tokens, |leaf| Self::add(&mut paths, leaf))?;
        Ok(Self { paths, types: Types::default() })
    }

    fn add(paths: &mut BTreeMap<u64, Sums>, leaf: Leaf) {
        let sums = paths.entry(leaf.path).or_default();
        sums.tokens = sums.tokens.wrapping_add(leaf.hash);
        sums.values = sums.values.wrapping_add(leaf.value.unwrap_or(0));
    }

    fn sums(&self, path: u64) -> Sums {
        self.paths.get(&path).copied().unwrap_or_default()
    }

    fn differing_paths(&self, other: &Self) -> BTreeSet<u64> {
        let all = self.paths.keys().chain(other.paths.keys()).copied();
        all.filter(|path| self.sums(*path) != other.sums(*path)).collect()
    }

    /// Whether two values have the same tokens and the same types.
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.paths == other.paths && self.types.difference(&other.types).is_none()
    }
}

/// A token that begins a value.
#[derive(Clone, Copy)]
struct Leaf {
    /// The number of tokens up to this one.
    token: u64,
    path: u64,
    /// The hash of the token.
    hash: u64,
    /// The hash of its value, which is the same for all widths of a number. `None` if losing the token loses no value: for
    /// `None`, and for the start of a list or a map.
    value: Option<u64>,
    /// The number of its name, if it is a unit variant.
    variant: Option<usize>,
    /// Whether it belongs to a field that is marked as having its default.
    is_default: bool,
}

fn walk_tokens(tokens: &[u8], visit: impl FnMut(Leaf)) -> Result<(), String> {
    Walk::new(visit).write_all(tokens).map_err(|error| error.to_string())
}

fn walk_value(value: &dyn Writable, visit: impl FnMut(Leaf)) -> Result<Types, String> {
    value.write_with(Writer::new(&mut Walk::new(visit), Dialect::Named))
}

/// Finds the leaves in the bytes that are written to it. Each write must end with a whole token.
struct Walk<F> {
    visit: F,
    lexer: Lexer,
    count: u64,
    current: Container,
    outer: Vec<Container>,
}

#[derive(Clone, Copy, Default)]
struct Container {
    path: u64,
    has_keys: bool,
    /// The path of the value that follows, after a key.
    value_path: Option<u64>,
    is_default: bool,
    /// Whether the current field is marked as having its default.
    has_default_field: bool,
}

/// The steps in a path that are no names.
const TO_ELEMENT: u64 = 1;
const TO_KEY: u64 = 2;
const TO_VALUE: u64 = 3;

impl Container {
    const fn expects_key(&self) -> bool {
        self.has_keys && self.value_path.is_none()
    }

    fn path_with(&self, step: u64) -> u64 {
        fold(self.path.rotate_left(17) ^ step)
    }

    fn next_path(&self) -> u64 {
        self.value_path.unwrap_or_else(|| self.path_with(if self.has_keys { TO_KEY } else { TO_ELEMENT }))
    }

    /// Notes the end of a key, a value or an element. `step` leads from a key to its value.
    fn advance(&mut self, step: u64) {
        if self.expects_key() {
            self.value_path = Some(self.path_with(step));
        } else {
            (self.value_path, self.has_default_field) = (None, false);
        }
    }
}

impl<F: FnMut(Leaf)> Walk<F> {
    fn new(visit: F) -> Self {
        Self { visit, lexer: Lexer::default(), count: 0, current: Container::default(), outer: vec![] }
    }

    fn step(&mut self, token: Token, bytes: &[u8]) {
        self.count += 1;
        match token {
            Token::Default => self.current.has_default_field = true,
            Token::End => {
                self.current = self.outer.pop().unwrap_or_default();
                self.current.advance(TO_VALUE);
            }
            Token::Name(number) if self.current.expects_key() => {
                self.current.advance(xxh3_64(self.lexer.name(number).as_bytes()));
            }
            _ => self.begin_value(token, bytes),
        }
    }

    fn begin_value(&mut self, token: Token, bytes: &[u8]) {
        let (path, is_default) = (self.current.next_path(), self.current.is_default || self.current.has_default_field);
        let (value, variant) = match token {
            Token::Name(number) => (Some(xxh3_64(self.lexer.name(number).as_bytes())), Some(number)),
            _ => (value_hash(token, bytes), None),
        };
        let hash = fold(value.unwrap_or(0) ^ fold(u64::from(token.tag()) + 1));
        (self.visit)(Leaf { token: self.count, path, hash, value, variant, is_default });

        match token {
            Token::Some => {}
            Token::List | Token::Map | Token::Struct | Token::Flat => {
                let inner = Container { path, has_keys: token != Token::List, is_default, ..Container::default() };
                self.outer.push(std::mem::replace(&mut self.current, inner));
            }
            _ => self.current.advance(TO_VALUE),
        }
    }
}

impl<F: FnMut(Leaf)> Write for Walk<F> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut offset = 0;
        while offset < bytes.len() {
            let token = self.lexer.next(bytes, &mut offset).map_err(io::Error::other)?;
            self.step(token, bytes);
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn value_hash(token: Token, bytes: &[u8]) -> Option<u64> {
    let of_integer = |number: i128| xxh3_64_with_seed(&number.to_le_bytes(), 1);
    let of_float = |number: f64| {
        let is_integer = (number as i128 as f64).to_bits() == number.to_bits();
        // Processors differ in the bits of a NaN.
        let bits = if number.is_nan() { u64::MAX } else { number.to_bits() };
        if is_integer { of_integer(number as i128) } else { xxh3_64_with_seed(&bits.to_le_bytes(), 2) }
    };

    Some(match token {
        Token::Text(span) | Token::Bytes(span) => xxh3_64(span.of(bytes)),
        Token::Char(letter) => xxh3_64(letter.encode_utf8(&mut [0; 4]).as_bytes()),
        Token::F32(number) => of_float(number.into()),
        Token::F64(number) => of_float(number),
        Token::U128(number) => of_integer(number.cast_signed()),
        Token::Bool(flag) => xxh3_64_with_seed(&[flag.into()], 3),
        // It is written only where it tells `Some(None)` from `None`.
        Token::Some => xxh3_64_with_seed(&[], 4),
        _ => of_integer(token.integer()?),
    })
}

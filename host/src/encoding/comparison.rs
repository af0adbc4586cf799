//! Finds a stored value that a changed type has lost, by comparing the stored tokens with those that the type writes again.
//!
//! Equal bytes are the usual case. Other bytes prove no loss, because a hash map has another order in each process, and a later
//! type has more fields or wider numbers. So the comparison groups the values by their *path*, which has the names of fields and
//! variants, but no keys and no positions in lists. Each stored value must come back on its own path. Sums for each path need
//! little memory, and settle most cases. Only the paths whose sums differ are compared value by value.
//!
//! A type can declare a name that it never writes: an alias, or a field that it drops on purpose. It is trusted with that field.

use std::collections::BTreeMap;
use std::io::{self, Write};

use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

use super::digest::{fold, unordered_hash};
use super::place::Place;
use super::tokens::{Lexer, NameSet, Splitter, Token};
use super::writer::{Dialect, Writable, Writer};

/// The sum of the hashes of the values on each path.
type Sums = BTreeMap<u64, u64>;

/// Fails with the first stored value that `value` has lost. `undeclared` has the numbers of the stored names that were read
/// without a type that declares them.
pub(super) fn compare(stored: &[u8], undeclared: &NameSet, value: &dyn Writable) -> Result<(), String> {
    if is_written_as(stored, value) {
        return Ok(());
    }

    let (mut before, after) = sums(stored, value)?;
    before.retain(|path, sum| *sum != after.get(path).copied().unwrap_or(0));
    if before.is_empty() {
        return Ok(());
    }

    let reading = Reading { undeclared, written: &after };
    match first_loss(stored, reading, value, &before)? {
        Some(leaf) if leaf.is_flat_name => Err(format!("{} loses its value", Place::of(stored, leaf.token).subject())),
        Some(leaf) => Err(describe_loss(&Place::of(stored, leaf.token), value)),
        None => Ok(()),
    }
}

/// Returns the number of paths on which `value` writes other values than `stored` has.
pub(super) fn distance(stored: &[u8], value: &dyn Writable) -> Result<usize, String> {
    if is_written_as(stored, value) {
        return Ok(0);
    }

    let (mut differences, after) = sums(stored, value)?;
    after.into_iter().for_each(|(path, sum)| *differences.entry(path).or_default() ^= sum);
    Ok(differences.values().filter(|difference| **difference != 0).count())
}

pub(super) fn is_written_as(stored: &[u8], value: &dyn Writable) -> bool {
    let mut rest = Expected(stored);
    value.write_with(Writer::new(&mut rest, Dialect::Named)).is_ok() && rest.0.is_empty()
}

fn sums(stored: &[u8], value: &dyn Writable) -> Result<(Sums, Sums), String> {
    let (mut before, mut after) = (Sums::new(), Sums::new());
    walk_tokens(stored, None, |leaf| leaf.add_to(&mut before))?;
    walk_value(value, |leaf| leaf.add_to(&mut after))?;
    Ok((before, after))
}

/// Names a lost value, and what `value` has in its place. For example, a local time comes back in the zone of this machine.
fn describe_loss(lost: &Place, value: &dyn Writable) -> String {
    let loss = lost.loss();

    // If the writing fails, the tokens before the failure can still have the place.
    let mut written = vec![];
    _ = value.write_with(Writer::new(&mut written, Dialect::Named));
    match lost.other_value_in(&written) {
        Some(other) => format!("{loss}, and has `{other}` instead"),
        None => loss,
    }
}

/// Returns the first stored value on one of the `differing` paths that `value` lacks.
fn first_loss(
    stored: &[u8],
    reading: Reading<'_>,
    value: &dyn Writable,
    differing: &Sums,
) -> Result<Option<Leaf>, String> {
    let needed = |leaf: Leaf| if differing.contains_key(&leaf.path) && !leaf.is_exempt { leaf.value } else { None };

    // The number of stored copies of each value on each path, less those that are written again.
    let mut missing = BTreeMap::<(u64, u64), u64>::new();
    walk_tokens(stored, Some(reading), |leaf| {
        if let Some(value) = needed(leaf) {
            *missing.entry((leaf.path, value)).or_default() += 1;
        }
    })?;
    walk_value(value, |leaf| {
        if let Some(count) = leaf.value.and_then(|value| missing.get_mut(&(leaf.path, value))) {
            *count = count.saturating_sub(1);
        }
    })?;

    // All values of a flattened struct share one path, so only a lost name tells which of its fields is lost.
    let mut first: Option<Leaf> = None;
    walk_tokens(stored, Some(reading), |leaf| {
        let tells_more = first.is_none_or(|first| leaf.is_flat_name && !first.is_flat_name);
        if tells_more && needed(leaf).is_some_and(|value| missing[&(leaf.path, value)] > 0) {
            first = Some(leaf);
        }
    })?;
    Ok(first)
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

/// What the type has made of the stored names.
#[derive(Clone, Copy)]
struct Reading<'a> {
    undeclared: &'a NameSet,
    /// The paths that the value writes again.
    written: &'a Sums,
}

/// A token that begins a value.
#[derive(Clone, Copy)]
struct Leaf {
    /// The number of tokens up to this one.
    token: u64,
    path: u64,
    /// The hash of its value, which is the same for all widths of a number. `None` if losing the token loses no value: for
    /// `None`, and for the start of a list or a map.
    value: Option<u64>,
    /// Whether the value need not come back on its path.
    is_exempt: bool,
    /// Whether the token names a field of a flattened struct. `serde` writes such a struct as a map, so its names are values.
    is_flat_name: bool,
}

impl Leaf {
    fn add_to(self, sums: &mut Sums) {
        let sum = sums.entry(self.path).or_default();
        *sum = sum.wrapping_add(self.value.unwrap_or(0));
    }
}

fn walk_tokens(tokens: &[u8], reading: Option<Reading<'_>>, visit: impl FnMut(Leaf)) -> Result<(), String> {
    Walk::sink(reading, visit).write_all(tokens).map_err(|error| error.to_string())
}

fn walk_value(value: &dyn Writable, visit: impl FnMut(Leaf)) -> Result<(), String> {
    value.write_with(Writer::new(&mut Walk::sink(None, visit), Dialect::Named))
}

/// Finds the leaves in a sequence of tokens.
struct Walk<'a, F> {
    visit: F,
    reading: Option<Reading<'a>>,
    count: u64,
    current: Container,
    outer: Vec<Container>,
}

#[derive(Clone, Copy, Default)]
struct Container {
    path: u64,
    has_keys: bool,
    is_flat: bool,
    /// The path of the value that follows, after a key.
    value_path: Option<u64>,
    /// The exemption of the whole container, and the exemption of its current field or element.
    whole: Exemption,
    part: Exemption,
}

#[derive(Clone, Copy, Default)]
struct Exemption {
    /// Whether the value belongs to a field that is marked as having its default.
    is_default: bool,
    /// Whether the value belongs to a field or a variant that the type declares, but doesn't write under this name.
    is_trusted: bool,
}

/// The steps in a path that are no names.
pub(super) const TO_ELEMENT: u64 = 1;
pub(super) const TO_KEY: u64 = 2;
pub(super) const TO_VALUE: u64 = 3;

pub(super) fn extend_path(path: u64, step: u64) -> u64 {
    fold(path.rotate_left(17) ^ step)
}

impl Container {
    const fn expects_key(&self) -> bool {
        self.has_keys && self.value_path.is_none()
    }

    fn path_with(&self, step: u64) -> u64 {
        extend_path(self.path, step)
    }

    fn next_path(&self) -> u64 {
        self.value_path.unwrap_or_else(|| self.path_with(if self.has_keys { TO_KEY } else { TO_ELEMENT }))
    }

    /// Notes the end of a key, a value or an element.
    fn advance(&mut self) {
        if self.expects_key() {
            self.value_path = Some(self.path_with(TO_VALUE));
        } else {
            (self.value_path, self.part) = (None, self.whole);
        }
    }
}

impl<'a, F: FnMut(Leaf)> Walk<'a, F> {
    fn sink(reading: Option<Reading<'a>>, visit: F) -> impl Write {
        let mut walk = Self { visit, reading, count: 0, current: Container::default(), outer: vec![] };
        Splitter::new(move |token, lexer: &Lexer, bytes: &[u8]| walk.step(token, lexer, bytes))
    }

    fn step(&mut self, token: Token, lexer: &Lexer, bytes: &[u8]) {
        self.count += 1;
        match token {
            Token::Default => self.current.part.is_default = true,
            Token::End => {
                self.current = self.outer.pop().unwrap_or_default();
                self.current.advance();
            }
            Token::Name(number) if self.current.expects_key() => self.begin_field(number, lexer),
            _ => self.begin_value(token, lexer, bytes),
        }
    }

    fn is_declared(&self, name: usize) -> bool {
        self.reading.is_some_and(|reading| !reading.undeclared.contains(name))
    }

    /// Enters the field or the variant whose name has this number.
    fn begin_field(&mut self, name: usize, lexer: &Lexer) {
        let path = self.current.path_with(xxh3_64(lexer.name(name).as_bytes()));
        self.current.value_path = Some(path);

        // Inside a field that is lost as a whole, every path is missing, and none of them is an alias.
        let is_written = |path| self.reading.is_some_and(|reading| reading.written.contains_key(&path));
        let is_alias = is_written(self.current.path) && !is_written(path);
        self.current.part.is_trusted = self.is_declared(name) && (is_alias || self.current.whole.is_trusted);
    }

    fn begin_value(&mut self, token: Token, lexer: &Lexer, bytes: &[u8]) {
        let (path, exemption) = (self.current.next_path(), self.current.part);
        let (value, is_trusted) = match token {
            Token::Name(variant) => (Some(unordered_hash(lexer.name(variant).as_bytes())), self.is_declared(variant)),
            _ => (value_hash(token, bytes), exemption.is_trusted),
        };
        let is_exempt = exemption.is_default || is_trusted;
        let is_flat_name = self.current.is_flat && self.current.expects_key();
        (self.visit)(Leaf { token: self.count, path, value, is_exempt, is_flat_name });

        match token {
            Token::Some => {}
            Token::List | Token::Map | Token::Struct | Token::Flat => {
                let (has_keys, is_flat) = (token != Token::List, token == Token::Flat);
                let inner = Container { path, has_keys, is_flat, value_path: None, whole: exemption, part: exemption };
                self.outer.push(std::mem::replace(&mut self.current, inner));
            }
            _ => self.current.advance(),
        }
    }
}

pub(super) fn value_hash(token: Token, bytes: &[u8]) -> Option<u64> {
    let of_integer = |number: i128| xxh3_64_with_seed(&number.to_le_bytes(), 1);
    let of_float = |number: f64| {
        let is_integer = (number as i128 as f64).to_bits() == number.to_bits();
        // Processors differ in the bits of a NaN.
        let bits = if number.is_nan() { u64::MAX } else { number.to_bits() };
        if is_integer { of_integer(number as i128) } else { xxh3_64_with_seed(&bits.to_le_bytes(), 2) }
    };

    Some(match token {
        Token::Text(span) | Token::Bytes(span) => unordered_hash(span.of(bytes)),
        Token::Char(letter) => unordered_hash(letter.encode_utf8(&mut [0; 4]).as_bytes()),
        Token::F32(number) => of_float(number.into()),
        Token::F64(number) => of_float(number),
        Token::U128(number) => of_integer(number.cast_signed()),
        Token::Bool(flag) => xxh3_64_with_seed(&[flag.into()], 3),
        // It is written only where it tells `Some(None)` from `None`.
        Token::Some => xxh3_64_with_seed(&[], 4),
        _ => of_integer(token.integer()?),
    })
}

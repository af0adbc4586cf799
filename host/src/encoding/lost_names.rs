//! Finds a stored field or variant that the types can't hold, in a value of the same version.
//!
//! The values themselves aren't compared. The same program can write a value in another form, such as a local time in another
//! zone, and must still read it. But it always writes the same names. So each name that the reader couldn't match with a
//! declaration must be written again, as often as it was stored on its *path*. A path has the names of fields and variants, but no
//! keys and no positions in lists.
//!
//! `serde` writes two kinds of names as texts: the fields of a flattened struct, and the tag of an enum. It passes them as a plain
//! `str`, which no field and no key of a collection can have as its type. The writer marks them, and the marks give the [`Layout`].
//!
//! A hand-written `Serialize` can pass a value as a plain `str`, too. So a text that has disappeared gets a *probe*: the value is read
//! again with a number in the place of that text. `serde` takes the number for an unknown name, so a lost name gives the same value
//! again. A type that holds the text fails, or gives another value. Each probe reads the whole value, but their number has no
//! limit, because a name without a probe could be lost unnoticed.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;

use xxhash_rust::xxh3::xxh3_64;

use super::comparison::{TO_ELEMENT, TO_KEY, TO_VALUE, distance, extend_path, is_written_as, value_hash};
use super::doubts::without_wrappers;
use super::place::Place;
use super::reader::Reader;
use super::tokens::{Lexer, NameSet, Span, Splitter, Token};
use super::writer::{Dialect, Part, Treatment, Writable, Writer};

/// Reads bytes with the type and the matching of the checked value, and writes the result. `None` if the type can't read them.
pub(super) type Rewrite<'a> = &'a dyn Fn(&[u8]) -> Option<Vec<u8>>;

/// Fails with the first name in `stored` that `value` has lost. `reader` has made the one from the other.
pub(super) fn check(
    stored: &[u8],
    reader: &Reader<'_>,
    value: &dyn Writable,
    rewrite: Rewrite<'_>,
) -> Result<(), String> {
    if is_written_as(stored, value) {
        return Ok(());
    }

    let (mut written, layout) = count_written(value, reader, &Layout::default())?;
    if !layout.fixed.is_empty() || !layout.tags.is_empty() {
        written = count_written(value, reader, &layout)?.0;
    }

    let mut walk = Walk::new(&layout, Some(&reader.undeclared));
    Splitter::new(|token, lexer: &Lexer, bytes: &[u8]| walk.step(token, lexer, bytes))
        .write_all(stored)
        .map_err(|error| error.to_string())?;

    // A name without a value may disappear, and a value may have the form `None` on this machine.
    let mut missing = vec![];
    for (name, uses) in &walk.uses {
        let written = written.get(name).copied().unwrap_or_default();
        if uses.all > written.all && uses.with_value > written.with_value {
            missing.extend(uses.first_in_doubt.map(|(token, form)| (token, form, written.all > 0)));
        }
    }
    missing.sort_unstable_by_key(|(token, ..)| *token);

    let probes = Probes { stored, value, rewrite };
    for (token, form, is_written) in missing {
        let is_lost = match form {
            Form::Name => true,
            // One variant can lose a field that another variant keeps, so a probe of its first use would prove nothing.
            Form::Key(key) => is_written || reader.has_ignored_anywhere(key.of(stored)) || probes.is_same_without(key),
            // An enum needs the key of its tag. That tells a tag from a text that a type writes but never reads.
            Form::Tag { key, text } => {
                !is_written && probes.is_same_without(text) && key.is_none_or(|key| !probes.is_same_without(key))
            }
        };
        if is_lost {
            return Err(Place::of(stored, token).loss());
        }
    }
    Ok(())
}

struct Probes<'a> {
    stored: &'a [u8],
    value: &'a dyn Writable,
    rewrite: Rewrite<'a>,
}

impl Probes<'_> {
    /// Whether the type takes this stored text for an unknown name.
    fn is_same_without(&self, text: Span) -> bool {
        let is_same = |written: Vec<u8>| distance(&written, self.value) == Ok(0);

        // A default such as the current time differs in each reading. Another value then doesn't show that the text was used.
        (self.rewrite)(&text.replaced_by_number(self.stored))
            .is_some_and(|written| is_same(written) || !(self.rewrite)(self.stored).is_some_and(is_same))
    }
}

fn count_written(value: &dyn Writable, reader: &Reader<'_>, known: &Layout) -> Result<(UsesByName, Layout), String> {
    let mut mark = |part: Part<'_>| match part {
        Part::Literal => Treatment::Mark,
        Part::Field(field) if reader.has_ignored(without_wrappers(field.owner), field.name) => Treatment::Mark,
        _ => Treatment::Write,
    };
    let mut walk = Walk::new(known, None);
    let mut sink = Splitter::new(|token, lexer: &Lexer, bytes: &[u8]| walk.step(token, lexer, bytes));
    value.write_with(Writer::new(&mut sink, Dialect::Named).observed_by(&mut mark))?;
    Ok((walk.uses, walk.found))
}

/// What the types write on each path.
#[derive(Default)]
struct Layout {
    /// The paths of structs, also flattened ones.
    structs: BTreeSet<u64>,
    /// The paths of maps, also flattened ones. Their keys are values, and may have another form.
    maps: BTreeSet<u64>,
    /// The paths of fields that a type writes but never reads, so that it holds only an equal value.
    fixed: BTreeSet<u64>,
    /// The fields that may be the tag of a unit variant, which `#[serde(other)]` puts in the place of any unknown variant.
    tags: BTreeSet<u64>,
}

/// The key is a hash of a name and its path. In a fixed field and in a tag, each value counts as a name.
type UsesByName = BTreeMap<u64, Uses>;

#[derive(Clone, Copy, Default)]
struct Uses {
    all: u64,
    with_value: u64,
    /// The number of tokens up to the first stored value of the name, and its form there, unless a type declares the name.
    first_in_doubt: Option<(u64, Form)>,
}

/// The way in which a name is stored.
#[derive(Clone, Copy)]
enum Form {
    Name,
    /// A text as a key in a flattened struct.
    Key(Span),
    /// A text as the value of a field. That field has a `key` if it is in a flattened struct.
    Tag {
        key: Option<Span>,
        text: Span,
    },
}

/// A list, a map or a struct that has begun.
struct Container {
    start: Token,
    /// The place of the container itself.
    slot: Slot,
    /// The place of the value that follows, after a key.
    entry: Option<Slot>,
    entries: u64,
    /// The last field whose value was a plain `str`.
    literal: Option<u64>,
    /// The number of tokens up to its first value.
    first_value: Option<u64>,
}

/// The place of a value.
#[derive(Clone, Copy, Default)]
struct Slot {
    path: u64,
    /// The name that the value belongs to, and whether that name is in doubt.
    name: Option<(u64, bool)>,
    /// The text of that name, if it is a key.
    key: Option<Span>,
    /// Whether it is inside a stored field that is marked as having its default.
    is_default: bool,
    /// Whether it is inside a fixed field whose name is in doubt.
    is_fixed: bool,
}

impl Slot {
    fn inner(self, step: u64) -> Self {
        Self { path: extend_path(self.path, step), name: None, key: None, ..self }
    }
}

/// Counts the names in a sequence of tokens.
struct Walk<'a> {
    known: &'a Layout,
    found: Layout,
    /// For stored tokens, the numbers of the names that were read without a declaration. `None` for written tokens.
    undeclared: Option<&'a NameSet>,
    uses: UsesByName,
    open: Vec<Container>,
    count: u64,
    /// The token before the current one.
    last: Token,
}

impl<'a> Walk<'a> {
    fn new(known: &'a Layout, undeclared: Option<&'a NameSet>) -> Self {
        Self {
            known,
            found: Layout::default(),
            undeclared,
            uses: BTreeMap::new(),
            open: vec![],
            count: 0,
            last: Token::End,
        }
    }

    fn step(&mut self, token: Token, lexer: &Lexer, bytes: &[u8]) {
        self.count += 1;
        let last = std::mem::replace(&mut self.last, token);
        let is_marked = last == Token::Default;
        let expects_key = self.open.last().is_some_and(|open| open.start != Token::List && open.entry.is_none());

        match token {
            Token::Default | Token::Some => {}
            Token::End => self.end_container(),
            Token::Name(number) if expects_key => self.begin_field(number, lexer, is_marked),
            Token::Text(span) if expects_key => self.begin_entry(span, bytes, is_marked),
            Token::List | Token::Map | Token::Struct | Token::Flat => {
                let slot = self.next_slot();
                self.open.push(Container {
                    start: token,
                    slot,
                    entry: None,
                    entries: 0,
                    literal: None,
                    first_value: None,
                });
            }
            Token::Name(number) => {
                let slot = self.next_slot();
                let variant = extend_path(slot.path, xxh3_64(lexer.name(number).as_bytes()));
                self.add(slot, (variant, slot.is_fixed || self.is_in_doubt(number)), Form::Name, Some(self.count));
                self.end_value(Some(self.count));
            }
            _ => self.scalar(token, bytes, last),
        }
    }

    fn is_in_doubt(&self, name: usize) -> bool {
        self.undeclared.is_none_or(|undeclared| undeclared.contains(name))
    }

    fn next_slot(&self) -> Slot {
        let Some(open) = self.open.last() else { return Slot::default() };
        open.entry.unwrap_or_else(|| open.slot.inner(if open.start == Token::List { TO_ELEMENT } else { TO_KEY }))
    }

    fn add(&mut self, slot: Slot, (name, is_in_doubt): (u64, bool), form: Form, first_value: Option<u64>) {
        if !slot.is_default {
            let uses = self.uses.entry(name).or_default();
            uses.all += 1;
            uses.with_value += u64::from(first_value.is_some());
            uses.first_in_doubt = uses.first_in_doubt.or(first_value.zip(is_in_doubt.then_some(form)));
        }
    }

    /// Takes the name of a field, or of a variant with a content.
    fn begin_field(&mut self, number: usize, lexer: &Lexer, is_marked: bool) {
        let is_in_doubt = self.is_in_doubt(number);
        let Some(open) = self.open.last_mut() else { return };
        let mut slot = open.slot.inner(xxh3_64(lexer.name(number).as_bytes()));
        slot.name = Some((slot.path, is_in_doubt));
        slot.is_default |= is_marked && self.undeclared.is_some();
        slot.is_fixed |= is_in_doubt && self.known.fixed.contains(&slot.path);
        open.entry = Some(slot);
        if is_marked {
            self.found.fixed.insert(slot.path);
        }

        // A variant is a value, whatever its content is.
        if open.start == Token::Map {
            open.first_value.get_or_insert(self.count);
            open.entry = Some(Slot { name: None, ..slot });
            self.add(slot, (slot.path, is_in_doubt), Form::Name, Some(self.count));
        }
    }

    /// Takes a text that is the key of a map, or the name of a field in a flattened struct.
    fn begin_entry(&mut self, key: Span, bytes: &[u8], is_marked: bool) {
        let Some(open) = self.open.last_mut() else { return };
        let path = open.slot.path;
        let is_field = match self.undeclared {
            Some(_) => self.known.structs.contains(&path) && !self.known.maps.contains(&path),
            None => is_marked && open.start == Token::Flat,
        };
        let name = is_field.then(|| (extend_path(path, xxh3_64(key.of(bytes))), true));
        open.entry = Some(Slot { name, key: Some(key), ..open.slot.inner(TO_VALUE) });

        if !is_field {
            open.first_value.get_or_insert(self.count);
            self.found.maps.insert(path);
        }
    }

    fn scalar(&mut self, token: Token, bytes: &[u8], last: Token) {
        let slot = self.next_slot();
        if slot.is_fixed
            && let Some(value) = value_hash(token, bytes)
        {
            self.add(slot, (extend_path(slot.path, value), true), Form::Name, Some(self.count));
        }
        if let (Token::Text(text), Some((field, is_in_doubt))) = (token, slot.name) {
            if self.known.tags.contains(&field) {
                let variant = extend_path(field, xxh3_64(text.of(bytes)));
                self.add(slot, (variant, is_in_doubt), Form::Tag { key: slot.key, text }, Some(self.count));
            }

            // A flattened enum has its tag among the other fields.
            match self.open.last_mut().filter(|_| last == Token::Default) {
                Some(open) if open.start == Token::Flat => _ = self.found.tags.insert(field),
                Some(open) => open.literal = Some(field),
                None => {}
            }
        }

        match (last, token) {
            (Token::Some, _) => self.end_value(Some(self.count - 1)),
            (_, Token::None | Token::Unit) => self.end_value(None),
            _ => self.end_value(Some(self.count)),
        }
    }

    fn end_container(&mut self) {
        let Some(closed) = self.open.pop() else { return };
        if matches!(closed.start, Token::Struct | Token::Flat) {
            self.found.structs.insert(closed.slot.path);
        }
        if closed.start == Token::Struct && closed.entries == 1 {
            self.found.tags.extend(closed.literal);
        }
        self.end_value(closed.first_value);
    }

    /// Notes the end of an element, of the value of an entry, or of a key that is no name and no text.
    fn end_value(&mut self, first_value: Option<u64>) {
        let Some(open) = self.open.last_mut() else { return };
        open.first_value = open.first_value.or(first_value);

        if let Some(slot) = open.entry.take() {
            open.entries += 1;
            if let Some(name) = slot.name {
                self.add(slot, name, slot.key.map_or(Form::Name, Form::Key), first_value);
            }
        } else if open.start != Token::List {
            open.entry = Some(open.slot.inner(TO_VALUE));
        }
    }
}

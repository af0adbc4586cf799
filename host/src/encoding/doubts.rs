//! Decides whether a type has dropped a stored name, after the value is read.
//!
//! The evidence is the value that results. If it writes the name again, the name is kept, whatever the reader has seen. For
//! example, a struct with `#[serde(tag = "type")]` ignores its tag when it is read, but writes it again.
//!
//! A field whose value is `None` raises no doubt, because nothing is lost with it.
//!
//! `migrate` can also read into *stand-ins*: types that describe the old state and don't occur in the new one. They can't be
//! written, so they are trusted with each field that they declare.

use std::collections::{BTreeMap, BTreeSet};

use super::place::Place;
use super::writer::{Dialect, Field, Part, Treatment, Writable, Writer};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reason {
    /// The type doesn't declare the name.
    Unknown,
    /// The type has got the value under another name, or as an element of a tuple.
    ReadByPosition,
    /// `serde` has put the name into a buffer, as it does for tagged enums and flattened fields. The reader can't see what
    /// happens to it there.
    Buffered,
}

#[derive(Debug)]
struct Doubt {
    reason: Reason,
    /// The Rust type that has read the name. It is empty if the encoding doesn't tell.
    owner: &'static str,
    /// The number of tokens up to the name.
    token: u64,
    is_written: bool,
}

/// The stored names that may be lost.
#[derive(Debug, Default)]
pub(crate) struct Doubts {
    by_name: BTreeMap<String, Vec<Doubt>>,
    /// Whether buffered names count. A comparison of the values finds their losses better, if the type can be written.
    includes_buffered: bool,
}

impl Doubts {
    pub(super) fn with_buffered_names() -> Self {
        Self { includes_buffered: true, ..Self::default() }
    }

    pub(super) fn without_buffered_names(mut self) -> Self {
        self.by_name.retain(|_, doubts| {
            doubts.retain(|doubt| doubt.reason != Reason::Buffered);
            !doubts.is_empty()
        });
        self
    }

    /// Notes a doubt, unless it repeats an earlier one.
    pub(super) fn add(&mut self, reason: Reason, owner: &'static str, name: &str, token: u64) {
        let is_same = |doubt: &Doubt| doubt.reason == reason && doubt.owner == owner;
        if reason == Reason::Buffered && !self.includes_buffered
            || self.by_name.get(name).is_some_and(|doubts| doubts.iter().any(is_same))
        {
            return;
        }
        self.by_name.entry(name.into()).or_default().push(Doubt { reason, owner, token, is_written: false });
    }

    pub(super) fn is_empty(&self) -> bool {
        self.by_name.is_empty()
    }

    pub(super) fn has_unknown_names(&self) -> bool {
        self.by_name.values().flatten().any(|doubt| doubt.reason == Reason::Unknown)
    }

    /// Fails with the first stored name that `value` has lost. `stored` are the tokens from which it was read.
    pub(super) fn settle(mut self, value: &dyn Writable, stored: &[u8], types: ReadingTypes) -> Result<(), String> {
        if self.is_empty() {
            return Ok(());
        }

        let (mut written_types, mut open_types) = (BTreeSet::new(), vec![]);
        let mut observer = |part: Part<'_>| {
            match part {
                Part::Start(name) => {
                    written_types.insert(name);
                    open_types.push(name);
                }
                Part::End => _ = open_types.pop(),
                Part::Field(Field { owner, name, .. }) => self.note_written(name, owner, &open_types),
                Part::Name { owner, name } => self.note_written(name, owner, &open_types),
            }
            Treatment::Write
        };
        value.write_with(Writer::new(&mut std::io::sink(), Dialect::Named).observed_by(&mut observer))?;

        let written_types = BTreeSet::from_iter(written_types.into_iter().map(without_wrappers));
        let is_trusted = |doubt: &Doubt| {
            let is_stand_in = !written_types.contains(without_wrappers(doubt.owner));
            types == ReadingTypes::MayBeStandIns && is_stand_in && doubt.reason != Reason::Unknown
        };
        let all = self.by_name.iter().flat_map(|(name, doubts)| doubts.iter().map(move |doubt| (name, doubt)));
        let lost = all.filter(|(_, doubt)| !doubt.is_written && !is_trusted(doubt));

        match lost.min_by_key(|(_, doubt)| doubt.token) {
            None => Ok(()),
            Some((name, doubt)) => {
                let why = format!("the type has no field or variant `{}`", name.escape_debug());
                Err(Place::of(stored, doubt.token).explain(why))
            }
        }
    }

    /// Notes that the type `owner` writes a name, inside values of the types `open_types`.
    fn note_written(&mut self, name: &str, owner: &str, open_types: &[&str]) {
        for doubt in self.by_name.get_mut(name).into_iter().flatten().filter(|doubt| !doubt.is_written) {
            let is_owner = |name: &&str| without_wrappers(name) == without_wrappers(doubt.owner);
            doubt.is_written = match doubt.reason {
                // A buffer also holds the fields of the types inside its owner.
                Reason::Buffered => open_types.iter().any(is_owner),
                Reason::Unknown | Reason::ReadByPosition => doubt.owner.is_empty() || is_owner(&owner),
            };
        }
    }
}

/// The types into which the stored value was read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadingTypes {
    OfTheValue,
    MayBeStandIns,
}

/// Returns the name of a type without references and the standard library's wrappers: `&Option<Box<User>>` gives `User`.
fn without_wrappers(mut name: &str) -> &str {
    loop {
        name = name.trim_start_matches('&');
        let is_standard = ["core::", "alloc::", "std::"].iter().any(|library| name.starts_with(library));
        match name.strip_suffix('>').and_then(|open| open.split_once('<')) {
            Some((_, inner)) if is_standard => name = inner,
            _ => return name,
        }
    }
}

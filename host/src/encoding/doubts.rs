//! Decides whether a `migrate` has dropped a stored name.
//!
//! `migrate` can read into *stand-ins*: types that describe the old state and don't occur in the new one. They can't be written,
//! so no [comparison](super::comparison) is possible, and only the names can be checked:
//!
//! - A name that the type doesn't declare is lost.
//! - `serde` reads tagged enums and flattened fields into a buffer, and the reader can't see what happens to a name there. A
//!   stand-in is trusted with such a name. A type that the new state still uses must write the name as often as it was stored.
//!
//! A name whose value is `None` never counts, because nothing is lost with it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use super::Readable;
use super::place::Place;
use super::writer::{Dialect, Field, Part, Treatment, Writable, Writer};

/// The stored names that may be lost.
#[derive(Debug, Default)]
pub(crate) struct Doubts {
    /// The first name that no type declares.
    unknown: Option<Unknown>,
    /// The buffered names, by the Rust type that has read them. `None` if nobody will settle them.
    buffered: Option<ByOwner>,
}

type ByOwner = BTreeMap<&'static str, BTreeMap<String, Buffered>>;

#[derive(Debug)]
struct Unknown {
    name: String,
    /// The number of tokens up to the name. It is zero for CBOR.
    token: u64,
}

#[derive(Debug)]
struct Buffered {
    /// How often the name is stored, less how often it is written again.
    missing: i64,
    /// The number of tokens up to the first use of the name.
    token: u64,
}

impl Doubts {
    pub(super) fn with_buffered_names() -> Self {
        Self { unknown: None, buffered: Some(BTreeMap::new()) }
    }

    pub(super) fn add_unknown(&mut self, name: &str, token: u64) {
        self.unknown.get_or_insert_with(|| Unknown { name: name.into(), token });
    }

    /// Notes that the type `owner` has buffered a name.
    pub(super) fn add_buffered(&mut self, owner: &'static str, name: &str, token: u64) {
        if let Some(buffered) = &mut self.buffered {
            let names = buffered.entry(without_wrappers(owner)).or_default();
            names.entry(name.into()).or_insert(Buffered { missing: 0, token }).missing += 1;
        }
    }

    pub(super) const fn has_unknown_name(&self) -> bool {
        self.unknown.is_some()
    }

    /// Logs a warning if a type has ignored a name.
    pub(crate) fn warn(&self) {
        if let Some(Unknown { name, .. }) = &self.unknown {
            tracing::warn!("stored data has a field `{}`, which this program ignores", name.escape_debug());
        }
    }

    /// Fails with the first stored name that `state` has lost. `stored` are the bytes from which it was read.
    pub(crate) fn settle(self, state: &impl Serialize, stored: &[u8]) -> Result<(), String> {
        if let Some(Unknown { name, token }) = self.unknown {
            let why = format!("the type has no field or variant `{}`", name.escape_debug());
            return Err(Place::of(stored, token).explain(why));
        }
        settle_buffered(self.buffered.unwrap_or_default(), &Readable(state), stored)
    }
}

/// Adds `change` to the missing uses of a name in each of these owners.
fn count(buffered: &mut ByOwner, owners: &[&str], name: &str, change: i64) {
    let names = buffered.iter_mut().filter(|(owner, _)| owners.contains(owner));
    names.filter_map(|(_, names)| names.get_mut(name)).for_each(|doubt| doubt.missing += change);
}

fn settle_buffered(mut buffered: ByOwner, state: &dyn Writable, stored: &[u8]) -> Result<(), String> {
    if buffered.is_empty() {
        return Ok(());
    }

    let (mut written_types, mut open_types) = (BTreeSet::new(), vec![]);
    let (mut last_name, mut last_owners) = (String::new(), vec![]);
    let mut observer = |part: Part<'_>| {
        match part {
            Part::Start(name) => {
                written_types.insert(name);
                open_types.push(without_wrappers(name));
            }
            Part::End => _ = open_types.pop(),
            // A buffer also holds the names of the types inside its owner.
            Part::Field(Field { name, .. }) | Part::Name(name) => {
                count(&mut buffered, &open_types, name, -1);
                name.clone_into(&mut last_name);
                last_owners.clone_from(&open_types);
            }
            Part::Literal => {}
            Part::NoValue => count(&mut buffered, &last_owners, &last_name, 1),
        }
        Treatment::Write
    };
    state.write_with(Writer::new(&mut std::io::sink(), Dialect::Named).observed_by(&mut observer))?;

    let kept_types = written_types.into_iter().filter_map(|name| buffered.get(without_wrappers(name)));
    let lost = kept_types.flatten().filter(|(_, doubt)| doubt.missing > 0);
    let Some((token, name)) = lost.map(|(name, doubt)| (doubt.token, name)).min() else { return Ok(()) };
    Err(Place::of(stored, token).explain(format_args!(
        "the new state lacks a stored `{}`. If `migrate` drops it on purpose, read it into a type that the new state doesn't use",
        name.escape_debug()
    )))
}

/// Returns the name of a type without references and the standard library's wrappers: `&Option<Box<User>>` gives `User`.
pub(super) fn without_wrappers(mut name: &str) -> &str {
    loop {
        name = name.trim_start_matches('&');
        let is_standard = ["core::", "alloc::", "std::"].iter().any(|library| name.starts_with(library));
        match name.strip_suffix('>').and_then(|open| open.split_once('<')) {
            Some((_, inner)) if is_standard => name = inner,
            _ => return name,
        }
    }
}

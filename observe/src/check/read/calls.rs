//! The values of a call, under the names of Figure 2.

use std::fmt;
use std::sync::Arc;

use serde::de::value::SeqAccessDeserializer;
use serde::de::{Error as _, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::Read;
use super::fields::{Fields, has, plain};
use super::layout::{Layout, Place, ReplyLayout, RequestLayout};
use super::values::{Name, Number, reason};

/// A request, a reply, or both. Indexes are as the program counts them.
#[derive(Debug)]
pub(super) struct Call<'a> {
    pub(super) layout: Arc<Layout>,
    pub(super) request: Option<Request<'a>>,
    pub(super) reply: Option<Reply<'a>>,
}

#[derive(Debug, Default)]
pub(super) struct Request<'a> {
    pub(super) term: Number,
    pub(super) sender: Option<Name<'a>>,
    /// The last entry of a candidate or a snapshot, or the entry before the new ones.
    pub(super) index: Number,
    pub(super) index_term: Number,
    pub(super) entries: Vec<LogEntry<'a>>,
    pub(super) commit: Number,
}

#[derive(Debug)]
pub(super) struct Reply<'a> {
    pub(super) term: Option<Number>,
    pub(super) says: Says<'a>,
    pub(super) matched: Option<Number>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum Says<'a> {
    Flag(bool),
    /// One of several values, such as an error code.
    Code(&'a RawValue),
    Nothing,
}

#[derive(Debug, Default)]
pub(super) struct LogEntry<'a> {
    pub(super) term: Number,
    pub(super) command: Option<&'a RawValue>,
    pub(super) has_voters: bool,
    /// The index that the entry itself names.
    pub(super) index: Option<i64>,
    /// The values of an entry without names. [`Request::name_pairs`] finds its term.
    pair: Option<[&'a RawValue; 2]>,
}

impl<'de: 'a, 'a> Deserialize<'de> for LogEntry<'a> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Entry;
        impl<'de> Visitor<'de> for Entry {
            type Value = LogEntry<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an entry with a term")
            }

            fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
                let pair = Deserialize::deserialize(SeqAccessDeserializer::new(list))?;
                Ok(LogEntry { pair: Some(pair), ..LogEntry::default() })
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let (mut entry, mut term) = (LogEntry::default(), None);
                while let Some(name) = map.next_key::<&str>()? {
                    match name {
                        "Term" | "term" => term = Some(map.next_value()?),
                        "Index" | "index" | "LogIndex" | "Idx" | "LogIdx" | "CommandIndex" => {
                            entry.index = map.next_value::<&RawValue>()?.get().parse().ok();
                        }
                        _ if entry.command.is_none() && is_command(name) => {
                            entry.command = map.next_value()?;
                        }
                        _ if term.is_none() && (name.contains("Term") || name.contains("term")) => {
                            term = Some(map.next_value()?);
                        }
                        _ => {
                            let value: Option<&RawValue> = map.next_value()?;
                            entry.has_voters |= value.is_some() && name.eq_ignore_ascii_case("voters");
                        }
                    }
                }
                Ok(LogEntry { term: term.ok_or_else(|| A::Error::missing_field("Term"))?, ..entry })
            }
        }
        from.deserialize_any(Entry)
    }
}

fn is_command(name: &str) -> bool {
    let is_like = |name: &str| {
        (name == "op" || has(name, "command|cmd|data|value|payload|msg|content|body|operation|entry"))
            && !has(name, "index|idx|term|valid|type")
    };
    // Each entry asks this, so the usual names come first.
    match name {
        "Command" | "command" | "Cmd" | "cmd" | "Data" | "data" => true,
        _ => !name.ends_with("ndex") && !name.ends_with("Idx") && is_like(&plain(name)),
    }
}

impl<'a> Call<'a> {
    /// Reads the values at the places that `layout` names.
    pub(super) fn of(layout: Arc<Layout>, [args, reply]: [Option<&Fields<'a>>; 2]) -> Read<Self> {
        let request = layout.request.as_ref().zip(args).map(|(places, args)| Request::of(places, args));
        let request = request.transpose().map_err(|error| format!("`args`: {}", reason(&error)))?;
        let reply = layout.reply.as_ref().zip(reply).map(|(places, reply)| Reply::of(places, reply));
        let reply = reply.transpose().map_err(|error| format!("`reply`: {}", reason(&error)))?;
        Ok(Self { layout, request, reply })
    }
}

fn value<'a, T: Deserialize<'a>>(fields: &Fields<'a>, place: Place) -> serde_json::Result<Option<T>> {
    place.map(|place| serde_json::from_str(fields.0[place].value.get())).transpose()
}

impl<'a> Request<'a> {
    fn of(places: &RequestLayout, args: &Fields<'a>) -> serde_json::Result<Self> {
        let number = |place| value(args, place).map(Option::unwrap_or_default);
        Self {
            term: number(places.term)?,
            sender: value(args, places.sender)?,
            entries: value::<Option<_>>(args, places.entries)?.flatten().unwrap_or_default(),
            commit: number(places.commit)?,
            index: number(places.index)?,
            index_term: number(places.index_term)?,
        }
        .name_pairs()
    }

    /// Reads entries such as `[command, term]`. A term lies between that of the previous entry and that of the request.
    fn name_pairs(mut self) -> serde_json::Result<Self> {
        if self.entries.iter().all(|entry| entry.pair.is_none()) {
            return Ok(self);
        }
        let terms = |place: usize| {
            let terms = self.entries.iter().map(|entry| entry.pair?[place].get().parse().ok());
            let terms: Vec<i64> = terms.collect::<Option<_>>()?;
            let all = [self.index_term.0.max(1)].into_iter().chain(terms.iter().copied()).chain([self.term.0]);
            all.is_sorted().then_some(terms)
        };
        let (terms, command) = match (terms(0), terms(1)) {
            (Some(terms), other) if other.as_ref().is_none_or(|other| *other == terms) => (terms, 1),
            (None, Some(terms)) => (terms, 0),
            _ => {
                return Err(serde_json::Error::custom(
                    "the entries are pairs, and it is unclear which value is the term",
                ));
            }
        };
        for (entry, term) in self.entries.iter_mut().zip(terms) {
            (entry.term, entry.command) = (Number(term), entry.pair.map(|pair| pair[command]));
        }
        Ok(self)
    }
}

impl<'a> Reply<'a> {
    fn of(places: &ReplyLayout, reply: &Fields<'a>) -> serde_json::Result<Self> {
        let says = match (places.says.map(|place| &reply.0[place]), &places.yes) {
            (Some(field), Some(yes)) => Says::Flag(field.value.get().trim_matches('"') == yes),
            (Some(field), None) => field.flag().map_or(Says::Code(field.value), Says::Flag),
            (None, _) => Says::Nothing,
        };
        Ok(Self { term: value(reply, places.term)?, says, matched: value(reply, places.matched)? })
    }
}

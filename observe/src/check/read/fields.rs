//! The fields of a JSON object, and the names under which programs write those of Figure 2.

use std::borrow::Cow;
use std::fmt;

use serde::de::{IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

/// The names that [`Names::add`] accepts for our side.
pub(super) const OURS: [&str; 20] = [
    "Term",
    "CandidateId",
    "LastLogIndex",
    "LastLogTerm",
    "VoteGranted",
    "LeaderId",
    "PrevLogIndex",
    "PrevLogTerm",
    "Entries",
    "EntryIndex",
    "LeaderCommit",
    "Success",
    "MatchIndex",
    "LastIncludedIndex",
    "LastIncludedTerm",
    "RequestVote",
    "AppendEntries",
    "InstallSnapshot",
    "TimeoutNow",
    IGNORED,
];

/// Stands for a field or a call that has nothing to do with Raft.
pub(super) const IGNORED: &str = "-";

/// The depth up to which the fields of inner objects count.
const DEPTH: usize = 2;

/// The meanings of the fields and calls of a program, where a guess is wrong or impossible.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(Vec<Meaning>);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Meaning {
    theirs: String,
    pub(super) ours: &'static str,
    /// The value that stands for yes.
    pub(super) yes: Option<String>,
    is_seen: bool,
}

/// The reason why a text gives no meaning to a name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct BadName(String);

impl Names {
    /// Adds a meaning, such as `Before=PrevLogIndex`. `Code:2=Success` also names the value that stands for yes, and
    /// `Ping=-` leaves out a field or a call.
    ///
    /// # Errors
    ///
    /// If the text has another form, or Figure 2 has no such name.
    pub fn add(&mut self, text: &str) -> Result<(), BadName> {
        let pair = text.split_once('=').map(|(theirs, ours)| (theirs.trim(), ours.trim()));
        let pair = pair.filter(|(theirs, _)| !theirs.is_empty());
        let (theirs, ours) = pair.ok_or_else(|| BadName("must be THEIRS=OURS, such as Before=PrevLogIndex".into()))?;
        let known = OURS.into_iter().find(|known| known.eq_ignore_ascii_case(ours));
        let ours = known.ok_or_else(|| BadName(format!("must end with one of {}", OURS.join(", "))))?;
        let (theirs, yes) = theirs.split_once(':').map_or((theirs, None), |(name, yes)| (name, Some(yes.to_owned())));
        if yes.is_some() && !["Success", "VoteGranted"].contains(&ours) {
            return Err(BadName("can name a value only for Success or VoteGranted".into()));
        }
        self.0.push(Meaning { theirs: theirs.to_owned(), ours, yes, is_seen: false });
        Ok(())
    }

    /// Notes the names that `text` has.
    pub(super) fn look_into(&mut self, text: &str) {
        for meaning in self.0.iter_mut().filter(|meaning| !meaning.is_seen) {
            let last = meaning.theirs.rsplit('.').next().unwrap_or_default();
            meaning.is_seen = ["\"", "."].iter().any(|before| text.contains(&[before, last, "\""].concat()));
        }
    }

    /// Returns the names that no text has had. Variables have several spellings, and don't count.
    pub(super) fn unseen(&self) -> impl Iterator<Item = &str> {
        let names = self.0.iter().filter(|meaning| !meaning.is_seen).map(|meaning| &*meaning.theirs);
        names.filter(|name| !["currentTerm", "votedFor", "commitIndex", "lastApplied"].contains(name))
    }

    /// Whether receivers place each entry by its own index.
    pub(super) fn places_entries(&self) -> bool {
        self.0.iter().any(|meaning| meaning.ours == "EntryIndex")
    }

    pub(super) fn ignores(&self, theirs: &str) -> bool {
        self.of(theirs).any(|meaning| meaning.ours == IGNORED)
    }

    pub(super) fn of<'s>(&'s self, theirs: &str) -> impl Iterator<Item = &'s Meaning> {
        self.0.iter().filter(move |meaning| meaning.theirs == theirs)
    }
}

/// A field. Those of inner objects have names such as `Snapshot.Index`.
#[derive(Debug)]
pub(super) struct Field<'a> {
    pub(super) name: Cow<'a, str>,
    pub(super) value: &'a RawValue,
}

impl Field<'_> {
    /// Returns the name in small letters, without separators.
    pub(super) fn plain(&self) -> String {
        plain(&self.name)
    }

    pub(super) fn sort(&self) -> Sort {
        match self.value.get().as_bytes() {
            [b'-' | b'0'..=b'9', ..] => Sort::Number,
            [b't', ..] => Sort::Flag(true),
            [b'f', ..] => Sort::Flag(false),
            [b'[' | b'n', ..] => Sort::List,
            [b'"', _, _, ..] => Sort::Text,
            _ => Sort::Other,
        }
    }

    pub(super) fn is_number(&self) -> bool {
        self.sort() == Sort::Number
    }

    pub(super) fn flag(&self) -> Option<bool> {
        if let Sort::Flag(flag) = self.sort() { Some(flag) } else { None }
    }

    pub(super) fn is_list(&self) -> bool {
        self.sort() == Sort::List
    }
}

/// All that a guess may know about a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sort {
    Number,
    Flag(bool),
    /// Go writes an empty list as `null`.
    List,
    /// A text that is not empty.
    Text,
    Other,
}

pub(super) fn plain(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Whether `name` contains one of the parts, which have `|` between them.
pub(super) fn has(name: &str, parts: &str) -> bool {
    parts.split('|').any(|part| name.contains(part))
}

/// The fields of an object, in their order.
#[derive(Debug, Default)]
pub(super) struct Fields<'a>(pub(super) Vec<Field<'a>>);

impl<'a> Fields<'a> {
    /// Replaces inner objects by their fields, and removes the fields that the user has left out.
    pub(super) fn flatten(&mut self, names: &Names) {
        for _ in 0..DEPTH {
            let is_object = |field: &mut Field<'_>| field.value.get().starts_with('{');
            for outer in self.0.extract_if(.., is_object).collect::<Vec<_>>() {
                let Self(inner) = serde_json::from_str(outer.value.get()).unwrap_or_default();
                let within =
                    |field: Field<'a>| Field { name: format!("{}.{}", outer.name, field.name).into(), ..field };
                self.0.extend(inner.into_iter().map(within));
            }
        }
        self.0.retain(|field| !names.ignores(&field.name));
        self.0.truncate(u64::BITS as usize);
    }

    /// Returns the names, for a message.
    pub(super) fn list(&self) -> String {
        let names: Vec<_> = self.0.iter().take(20).map(|field| format!("{:.40}", field.name)).collect();
        if names.is_empty() { "none".to_owned() } else { names.join(", ") }
    }
}

impl<'de: 'a, 'a> Deserialize<'de> for Fields<'a> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Object;
        impl<'de> Visitor<'de> for Object {
            type Value = Fields<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            // Other values have no fields. A service can have such calls.
            fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
                IgnoredAny.visit_seq(list).map(|_| Fields::default())
            }

            fn visit_str<E>(self, _: &str) -> Result<Self::Value, E> {
                Ok(Fields::default())
            }

            fn visit_bool<E>(self, _: bool) -> Result<Self::Value, E> {
                Ok(Fields::default())
            }

            fn visit_i64<E>(self, _: i64) -> Result<Self::Value, E> {
                Ok(Fields::default())
            }

            fn visit_u64<E>(self, _: u64) -> Result<Self::Value, E> {
                Ok(Fields::default())
            }

            fn visit_f64<E>(self, _: f64) -> Result<Self::Value, E> {
                Ok(Fields::default())
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let mut all = Vec::with_capacity(8);
                while let Some((name, value)) = map.next_entry::<&str, _>()? {
                    all.push(Field { name: name.into(), value });
                }
                Ok(Fields(all))
            }
        }
        from.deserialize_any(Object)
    }
}

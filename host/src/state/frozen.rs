//! Saves a state in two steps. Commands wait only for the first one, which copies or encodes the state. The second one runs on
//! another thread, and reads the bytes back, because a snapshot replaces the log.

use std::borrow::Cow;
use std::io::Write;
use std::path::{Path, PathBuf};

use super::spool::{Spool, join};
use super::stored::Head;
use super::{KeptAnswers, State};
use crate::encoding::earlier::{self, Oldest, take_postcard};
use crate::encoding::{Encoding, Readable, Summary, Types, named};
use crate::machine::StateMachine;

/// Each list and map may use this part of the limit on memory while it is read back. A state can have several long lists, and
/// values need more memory than their bytes.
const LISTS_PER_LIMIT: usize = 32;

/// The state at one moment. The original can change in the meantime.
pub(crate) enum Frozen<M: StateMachine> {
    /// A cheap copy, and the folder in which its bytes may wait.
    Copy(State<M>, PathBuf),
    Encoded(Encoded),
}

/// A state in the named encoding, which nobody has read back yet.
pub(crate) struct Encoded {
    spool: Spool,
    /// A copy of the bytes before the state machine.
    start: Vec<u8>,
    session_types: Types,
    machine_types: Types,
    /// Whether the cluster has switched to the named encoding.
    uses_names: bool,
}

impl<M: StateMachine> State<M> {
    /// Returns a copy, if copies are cheap, and otherwise the encoded state. Its bytes may wait in `folder`.
    pub(crate) fn freeze(&self, folder: &Path) -> Result<Frozen<M>, String> {
        match self.copy() {
            Some(copy) => Ok(Frozen::Copy(copy, folder.into())),
            None => self.spool(folder).map(Frozen::Encoded),
        }
    }

    fn spool(&self, folder: &Path) -> Result<Encoded, String> {
        let mut start = self.head(Encoding::Named)?;
        let session_types = named::write(&self.sessions, &mut start)?;

        let mut spool = Spool::new(folder, M::SNAPSHOT_MEMORY);
        spool.write_all(&start).map_err(|error| error.to_string())?;
        let machine_types = named::write(&Readable(&self.machine), &mut spool)?;
        self.write_time(&mut spool)?;
        Ok(Encoded { spool, start, session_types, machine_types, uses_names: self.uses_names })
    }

    /// Encodes the state for a cluster that still has servers of an earlier release.
    fn for_earlier_release(self, oldest: Oldest) -> Result<Vec<u8>, String> {
        let summary = |state: &Self| Summary::of(&(&state.sessions, Readable(&state.machine)));
        let read = |bytes: &[u8]| summary(&Self::decode(bytes)?);
        earlier::first_that_fits(oldest, &summary(&self)?, |encoding| self.encode(encoding), read)
    }
}

impl<M: StateMachine> Frozen<M> {
    /// Returns the encoded state, after it has read back the same one. Until the cluster has switched to the named encoding, the
    /// release `oldest` can read it.
    pub(crate) fn checked(self, oldest: Oldest) -> Result<Spool, String> {
        let encoded = match self {
            Self::Copy(state, folder) => state.spool(&folder)?,
            Self::Encoded(encoded) => encoded,
        };

        if !encoded.uses_names {
            let state = encoded.read_back::<M>()?;
            drop(encoded);
            return state.for_earlier_release(oldest).map(Spool::from);
        }
        if encoded.spool.in_memory().is_some() || !encoded.is_readable_in_parts::<M>() {
            encoded.read_back::<M>()?;
        }
        Ok(encoded.spool)
    }
}

impl Encoded {
    fn read_back<M: StateMachine>(&self) -> Result<State<M>, String> {
        let bytes = match self.spool.in_memory() {
            Some(bytes) => Cow::Borrowed(bytes),
            None => Cow::Owned(join(self.spool.parts()).map_err(|error| error.to_string())?),
        };

        let mut rest = &bytes[..];
        let head = Head::take(&mut rest)?;
        let sessions = named::read_back(&mut rest, &self.session_types)
            .map_err(|why| format!("a session keeps an answer: {why}"))?;
        let Readable(machine) = named::read_back(&mut rest, &self.machine_types)?;
        Ok(State::from_parts(head, sessions, machine, take_postcard(&mut rest)?))
    }

    /// Reads the state back in little memory, without comparing the values of the state machine. False means that only the whole
    /// state can tell.
    fn is_readable_in_parts<M: StateMachine>(&self) -> bool {
        let mut start = &self.start[..];
        if Head::take(&mut start).is_err()
            || named::read_back::<KeptAnswers<M>>(&mut start, &self.session_types).is_err()
        {
            return false;
        }

        let mut skipped = self.start.len();
        let mut machine = self.spool.parts().map(|part| {
            let mut part = part?;
            skipped -= part.drain(..skipped.min(part.len())).len();
            Ok(part)
        });
        named::skim::<Readable<M>>(&mut machine, M::SNAPSHOT_MEMORY.unwrap_or(usize::MAX) / LISTS_PER_LIMIT)
    }
}

/// Returns the message for a state that can't be saved.
pub(crate) fn unreadable(why: &str) -> String {
    format!("the state can't be stored and read back: {why}")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde::de::DeserializeOwned;
    use serde::{Deserialize, Serialize};

    use super::*;
    use crate::machine::At;

    #[derive(Default, Serialize, Deserialize)]
    struct Lean<T>(T);

    impl<T: Default + Serialize + DeserializeOwned + Send + 'static> StateMachine for Lean<T> {
        type Command = ();
        type Answer = ();

        const SNAPSHOT_MEMORY: Option<usize> = Some(64);

        fn apply(&mut self, (): (), _: At) {}
    }

    #[derive(Debug, PartialEq)]
    enum Verdict {
        ReadInParts,
        ReadWhole,
        Refused,
    }

    /// Saves a state that is larger than its limit. If that succeeds, a server must be able to start from the bytes.
    fn save<T: Default + Serialize + DeserializeOwned + Send + 'static>(value: T) -> Verdict {
        let folder = raftarium_kit::Folder::new("lean");
        let state = State { uses_names: true, ..State::with(Lean(value)) };
        let encoded = state.spool(&folder).expect("an encoding");
        assert!(encoded.spool.in_memory().is_none());

        let is_readable_in_parts = encoded.is_readable_in_parts::<Lean<T>>();
        let Ok(spool) = Frozen::<Lean<T>>::Encoded(encoded).checked(Oldest::WithExact) else { return Verdict::Refused };
        State::<Lean<T>>::decode(&join(spool.parts()).expect("a good disk")).expect("it starts");
        if is_readable_in_parts { Verdict::ReadInParts } else { Verdict::ReadWhole }
    }

    #[test]
    fn a_limit_on_memory_hides_no_unreadable_element() {
        #[derive(Clone, Serialize, Deserialize)]
        struct Strict {
            #[serde(skip_serializing_if = "Vec::is_empty")]
            items: Vec<u8>,
        }
        #[derive(Clone, Serialize, Deserialize)]
        #[serde(tag = "kind")]
        enum Tagged {
            Paid { sum: u64 },
        }
        #[derive(Default, Serialize, Deserialize)]
        #[serde(try_from = "Vec<u8>")]
        struct Long(Vec<u8>);
        impl TryFrom<Vec<u8>> for Long {
            type Error = &'static str;

            fn try_from(bytes: Vec<u8>) -> Result<Self, Self::Error> {
                if bytes.len() < 500 { Err("too short") } else { Ok(Self(bytes)) }
            }
        }

        let mut list = vec![Strict { items: vec![1] }; 100_000];
        assert_eq!(save(list.clone()), Verdict::ReadInParts);
        list[90_000].items.clear();
        assert_eq!(save(list), Verdict::Refused, "a dropped element lacks a field");
        assert_eq!(save(BTreeMap::from_iter((0..500).map(|sum| (sum, Tagged::Paid { sum })))), Verdict::ReadInParts);
        assert_eq!(save(Long(vec![7; 500])), Verdict::ReadWhole, "it needs all its elements");
        assert_eq!(save(Long(vec![7; 499])), Verdict::Refused);
    }

    #[test]
    fn a_value_that_was_not_compared_does_not_prevent_a_start() {
        #[derive(Clone, Serialize, Deserialize)]
        #[serde(from = "String")]
        struct Lowercase(String);
        impl From<String> for Lowercase {
            fn from(text: String) -> Self {
                Self(text.to_lowercase())
            }
        }

        assert_eq!(save(vec![Lowercase("A".into()); 500]), Verdict::ReadInParts);
    }

    #[test]
    fn a_cluster_with_an_earlier_release_gets_only_its_encodings() {
        let folder = raftarium_kit::Folder::new("earlier");
        let saved = |value: Option<serde_json::Value>, oldest| {
            let spool = State::with(Lean(value)).freeze(&folder)?.checked(oldest)?;
            let state = State::<Lean<Option<serde_json::Value>>>::decode(spool.in_memory().expect("it is short"))?;
            assert!(!state.uses_names);
            Ok::<_, String>(state.machine.0)
        };

        assert_eq!(saved(None, Oldest::WithoutExact), Ok(None));
        assert_eq!(saved(Some(true.into()), Oldest::WithoutExact), Ok(Some(true.into())));
        assert_eq!(saved(Some(().into()), Oldest::WithExact), Ok(Some(().into())));
        assert!(saved(Some(().into()), Oldest::WithoutExact).is_err_and(|why| why.contains("earlier release")));
    }
}

//! Saves a state in two steps. Commands wait only for the first one, which copies or encodes the state. The second one runs on
//! another thread, and reads the bytes back, because a snapshot replaces the log.

use std::borrow::Cow;
use std::path::{Path, PathBuf};

use serde::Serialize;

use super::spool::{Spool, join};
use super::stored::Head;
use super::{KeptAnswers, State};
use crate::encoding::digest::Digest;
use crate::encoding::field_sums::{FieldSums, comes_back_changed};
use crate::encoding::{Encoding, Fingerprint, Readable, Source, named};
use crate::error::catch_panic;
use crate::machine::StateMachine;

/// A state beyond its limit on memory is read back in this many shares. More shares need less memory, but each of them takes a
/// pass over all bytes.
const SHARES: usize = 8;

/// What is kept of the original state, to compare it with the state that is read back.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    /// Its hash, which shows whether a value has changed.
    Hash,
    /// Also a sum for each field, which shows where. This takes one further pass, which is slow.
    Fields,
}

/// The state at one moment. The original can change in the meantime.
pub(crate) enum Frozen<M: StateMachine> {
    /// A cheap copy, which is still to be encoded. Its bytes may wait in `folder`.
    Copy {
        state: State<M>,
        encoding: Encoding,
        detail: Detail,
        folder: PathBuf,
    },
    Encoded(Box<Encoded>),
}

/// A state that nobody has read back yet.
pub(crate) struct Encoded {
    spool: Spool,
    encoding: Encoding,
    /// The number of bytes before the state machine.
    start: usize,
    sessions: Original,
    machine: Original,
}

/// The facts about a part of the state before it was encoded. The part itself has changed by the time that it is read back.
struct Original {
    fingerprint: Fingerprint,
    fields: Option<FieldSums>,
}

impl Original {
    fn of(value: &impl Serialize, encoding: Encoding, detail: Detail) -> Result<Self, String> {
        let fields = (detail == Detail::Fields).then(|| FieldSums::of(value));
        Ok(Self { fingerprint: encoding.fingerprint(value)?, fields })
    }

    /// Says that `read` differs from the original, with the field if it is known.
    fn describe_change(&self, read: &impl Serialize) -> String {
        match &self.fields {
            Some(fields) => comes_back_changed(fields.first_difference(&FieldSums::of(read))),
            None => comes_back_changed(None),
        }
    }
}

impl<M: StateMachine> State<M> {
    /// Returns a copy, if copies are cheap, and otherwise the encoded state. Its bytes may wait in `folder`.
    pub(crate) fn freeze(&self, encoding: Encoding, detail: Detail, folder: &Path) -> Result<Frozen<M>, String> {
        match self.copy() {
            Some(state) => Ok(Frozen::Copy { state, encoding, detail, folder: folder.into() }),
            None => self.spool(encoding, detail, folder).map(|encoded| Frozen::Encoded(encoded.into())),
        }
    }

    fn spool(&self, encoding: Encoding, detail: Detail, folder: &Path) -> Result<Encoded, String> {
        let mut spool = Spool::new(folder, M::SNAPSHOT_MEMORY);
        let start = self.write(encoding, &mut spool)?;
        let sessions = Original::of(&self.sessions, encoding, detail)?;
        let machine = Original::of(&self.machine, encoding, detail)?;
        Ok(Encoded { spool, encoding, start, sessions, machine })
    }
}

impl<M: StateMachine> Frozen<M> {
    /// Returns the encoded state, after it has read back an equal state.
    pub(crate) fn checked(self) -> Result<Spool, String> {
        let encoded = match self {
            Self::Copy { state, encoding, detail, folder } => state.spool(encoding, detail, &folder)?,
            Self::Encoded(encoded) => *encoded,
        };

        encoded
            .read_sessions_back::<M>()
            .map_err(|why| format!("a session keeps an answer until its next commands or until it expires: {why}"))?;
        if !encoded.comes_back_in_shares::<M>() {
            encoded.read_machine_back::<M>()?;
        }
        Ok(encoded.spool)
    }
}

impl Encoded {
    fn read_sessions_back<M: StateMachine>(&self) -> Result<(), String> {
        let mut bytes = vec![];
        let mut parts = self.spool.parts();
        while bytes.len() < self.start
            && let Some(part) = parts.next()
        {
            bytes.extend(part.map_err(|error| error.to_string())?);
        }

        let mut rest = &bytes[..self.start];
        Head::take(&mut rest)?;
        let stored = rest;
        let sessions: KeptAnswers<M> = self.encoding.take(&mut rest, Source::SameVersion)?;
        if self.sessions.fingerprint.matches(&sessions) && rest.is_empty() {
            return Ok(());
        }
        Err(self.changed_token(stored, &sessions).unwrap_or_else(|| self.sessions.describe_change(&sessions)))
    }

    fn read_machine_back<M: StateMachine>(&self) -> Result<(), String> {
        let bytes = match self.spool.in_memory() {
            Some(bytes) => Cow::Borrowed(bytes),
            None => Cow::Owned(join(self.spool.parts()).map_err(|error| error.to_string())?),
        };

        let mut rest = &bytes[self.start..];
        let machine = State::<M>::take_own_machine(self.encoding, &mut rest)?;
        let ends_at_time = matches!(postcard::take_from_bytes::<u64>(rest), Ok((_, [])));
        if self.machine.fingerprint.matches(&machine) && ends_at_time {
            return Ok(());
        }

        let stored = &bytes[self.start..bytes.len() - rest.len()];
        Err(self.changed_token(stored, &Readable(&machine)).unwrap_or_else(|| self.machine.describe_change(&machine)))
    }

    /// Names a stored value that has come back changed. Only the named encoding can show it.
    fn changed_token(&self, stored: &[u8], read: &impl Serialize) -> Option<String> {
        if self.encoding == Encoding::Named { named::first_change(stored, read) } else { None }
    }

    /// Compares a state machine whose bytes wait on the disk, with only a share of its elements in memory at a time. False means
    /// that only the whole state machine can tell.
    fn comes_back_in_shares<M: StateMachine>(&self) -> bool {
        if self.encoding != Encoding::Named || self.spool.in_memory().is_some() {
            return false;
        }

        // No element has the remainder `SHARES`, so this share has only the values outside of lists, which each share repeats.
        let Some(outside) = self.sum_of_share::<M>(SHARES) else { return false };
        let add = |sum: u64, nth| Some(sum.wrapping_add(self.sum_of_share::<M>(nth)?).wrapping_sub(outside));
        (0..SHARES).try_fold(outside, add) == Some(self.machine.fingerprint.digest.sum)
    }

    fn sum_of_share<M: StateMachine>(&self, nth: usize) -> Option<u64> {
        let mut skipped = self.start;
        let mut bytes = self.spool.parts().map(|part| {
            let mut part = part?;
            skipped -= part.drain(..skipped.min(part.len())).len();
            Ok(part)
        });

        // A type may rely on having all its elements.
        let digest = catch_panic(|| {
            let Readable::<M>(share) = named::take_share(&mut bytes, nth, SHARES)?;
            Digest::of(&share).ok()
        });
        Some(digest.ok()??.sum)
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
        ReadInShares,
        ReadWhole,
        Refused,
    }

    /// Saves a state that is larger than its limit. If that succeeds, a server must be able to start from the bytes.
    fn save<T: Default + Serialize + DeserializeOwned + Send + 'static>(value: T) -> Verdict {
        let folder = raftarium_kit::Folder::new("lean");
        let state = State { uses_names: true, ..State::with(Lean(value)) };
        let encoded = state.spool(Encoding::Named, Detail::Hash, &folder).expect("an encoding");
        assert!(encoded.spool.in_memory().is_none());

        let is_read_in_shares = encoded.comes_back_in_shares::<Lean<T>>();
        let Ok(spool) = Frozen::<Lean<T>>::Encoded(encoded.into()).checked() else { return Verdict::Refused };
        State::<Lean<T>>::decode(&join(spool.parts()).expect("a good disk")).expect("it starts");
        if is_read_in_shares { Verdict::ReadInShares } else { Verdict::ReadWhole }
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
        assert_eq!(save(list.clone()), Verdict::ReadInShares);
        list[90_000].items.clear();
        assert_eq!(save(list), Verdict::Refused, "one element lacks a field");
        assert_eq!(save(BTreeMap::from_iter((0..500).map(|sum| (sum, Tagged::Paid { sum })))), Verdict::ReadInShares);
        assert_eq!(save(Long(vec![7; 500])), Verdict::ReadWhole, "it needs all its elements");
        assert_eq!(save(Long(vec![7; 499])), Verdict::Refused);
    }

    #[derive(Clone, Serialize, Deserialize)]
    #[serde(from = "String")]
    struct Lowercase(String);

    impl From<String> for Lowercase {
        fn from(text: String) -> Self {
            Self(text.to_lowercase())
        }
    }

    #[test]
    fn a_limit_on_memory_hides_no_changed_value() {
        let names = |changed: &str| {
            let mut lists = vec![vec![Lowercase("a".into()); 20]; 30];
            lists[13][17].0 = changed.into();
            (Lowercase("outside".into()), lists)
        };

        #[derive(Default, Serialize, Deserialize)]
        struct Nested(Option<(Lowercase, Vec<Vec<Lowercase>>)>);
        assert_eq!(save(Nested(Some(names("b")))), Verdict::ReadInShares);
        assert_eq!(save(Nested(Some(names("B")))), Verdict::Refused);

        let state = State::with(Lean(Nested(Some(names("B")))));
        let refusal = state
            .freeze(Encoding::Named, Detail::Hash, &raftarium_kit::Folder::new("lean"))
            .and_then(Frozen::checked)
            .err();
        assert!(refusal.as_ref().is_some_and(|why| why.contains("[13][17]")), "{refusal:?}");
    }

    #[test]
    fn a_value_that_an_earlier_release_has_not_compared_does_not_prevent_a_start() {
        let bytes = State::with(Lean(vec![Lowercase("A".into())])).encode(Encoding::Named).expect("a text");
        assert!(State::<Lean<Vec<Lowercase>>>::decode(&bytes).is_ok());
    }

    #[test]
    fn a_limit_on_memory_hides_no_renamed_field_at_a_start() {
        #[derive(Serialize, Deserialize)]
        struct Before {
            price: Option<u8>,
        }
        #[derive(Serialize, Deserialize)]
        struct After {
            cost: Option<u8>,
        }
        #[derive(Serialize, Deserialize)]
        #[serde(tag = "op")]
        enum Tagged<T> {
            Ship(T),
        }
        #[derive(Serialize, Deserialize)]
        struct Flat<T> {
            id: u8,
            #[serde(flatten)]
            inner: T,
        }
        fn refusal<
            T: Serialize + DeserializeOwned + Send + 'static,
            R: Serialize + DeserializeOwned + Send + 'static,
        >(
            stored: T,
        ) -> String {
            let bytes = State::with(Lean(vec![stored])).encode(Encoding::Named).expect("a number");
            State::<Lean<Vec<R>>>::decode(&bytes).err().expect("the price would be lost")
        }

        let price = || Before { price: Some(7) };
        for (why, field) in [
            (refusal::<_, After>(price()), "`[0].price`"),
            (refusal::<_, Tagged<After>>(Tagged::Ship(price())), "`[0].price`"),
            (refusal::<_, Flat<After>>(Flat { id: 7, inner: price() }), "`[0][\"price\"]`"),
        ] {
            assert!(why.starts_with(field), "{why}");
        }
    }

    #[test]
    fn a_state_in_cbor_remembers_the_switch() {
        for uses_names in [false, true] {
            let bytes = State { uses_names, ..State::with(Lean(7_u8)) }.encode(Encoding::Cbor).expect("a number");
            assert_eq!(State::<Lean<u8>>::decode(&bytes).map(|state| state.uses_names), Ok(uses_names));
        }
    }
}

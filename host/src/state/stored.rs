//! The state as bytes, for snapshots and backups.
//!
//! ```text
//! version 1:              the sessions | the state machine | the time
//! version 2:  0 | a head | the sessions | the state machine | the time
//! ```
//!
//! Version 1 is written whenever the head has only default values, so that servers of earlier releases can read it. Its first
//! byte is never 0. The snapshots of 0.1.0 end before the time.

use std::borrow::Cow;
use std::io::Write;
use std::path::{Path, PathBuf};

use raftarium_core::Instant;
use raftarium_core::sessions::{SessionLimits, Sessions};
use serde::{Deserialize, Serialize};

use super::skim::Skim;
use super::{Era, State};
use crate::encoding::digest::Digest;
use crate::encoding::{Encoding, Readable};
use crate::machine::{Migration, StateMachine};
use crate::state::spool::{Spool, join};

/// A clock that is set shows a time from 2001 to 2286, in microseconds.
const PLAUSIBLE: std::ops::Range<u64> = 1_000_000_000_000_000..10_000_000_000_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Head {
    /// The version of the program that wrote the state machine.
    program: u32,
    encoding: Encoding,
    era: Era,
}

impl Head {
    fn bytes(self) -> Result<Vec<u8>, String> {
        if self == Self::default() { Ok(vec![]) } else { Encoding::Postcard.put(&self, vec![0]) }
    }

    fn take(bytes: &mut &[u8]) -> Result<Self, String> {
        let Some(rest) = bytes.strip_prefix(&[0]) else { return Ok(Self::default()) };
        *bytes = rest;
        Encoding::Postcard.take(bytes)
    }
}

/// The state at one moment. The original can change in the meantime.
pub(crate) enum Frozen<M: StateMachine> {
    Copy(State<M>, Encoding, PathBuf),
    /// The encoded state, and the digest that it must have when it is read back.
    Bytes(Spool, Digest),
}

impl<M: StateMachine> State<M> {
    /// Returns a copy, if copies are cheap, and otherwise the encoded state. Its bytes may wait in `folder`.
    pub(crate) fn freeze(&self, encoding: Encoding, folder: &Path) -> Result<Frozen<M>, String> {
        Ok(match self.copy() {
            Some(copy) => Frozen::Copy(copy, encoding, folder.into()),
            None => Frozen::Bytes(self.spool(encoding, folder)?, self.digest()?),
        })
    }

    /// Returns a copy, if copies are cheap.
    pub(crate) fn copy(&self) -> Option<Self> {
        self.machine.copy().map(|machine| Self { sessions: self.sessions.clone(), machine, ..*self })
    }

    pub(crate) fn digest(&self) -> Result<Digest, String> {
        // The times in the sessions have two forms. In a common digest, they would double the work for the state machine.
        Ok(Digest::of(&self.sessions)?.and(Digest::of(&self.machine)?))
    }

    #[cfg(test)]
    pub(crate) fn encode(&self, encoding: Encoding) -> Result<Vec<u8>, String> {
        self.write(encoding, vec![])
    }

    fn spool(&self, encoding: Encoding, folder: &Path) -> Result<Spool, String> {
        self.write(encoding, Spool::new(folder, M::SNAPSHOT_MEMORY))
    }

    fn write<W: Write>(&self, encoding: Encoding, mut bytes: W) -> Result<W, String> {
        let head = Head { program: M::VERSION, encoding, era: self.era }.bytes()?;
        bytes.write_all(&head).map_err(|error| error.to_string())?;
        let bytes = encoding.put(&Readable(&self.machine), encoding.put(&self.sessions, bytes)?)?;
        Encoding::Postcard.put(&self.time.as_micros(), bytes)
    }

    pub(crate) fn decode(all: &[u8]) -> Result<Self, String> {
        let mut body = all;
        let Head { program, encoding, era } = Head::take(&mut body)?;
        if program > M::VERSION {
            return Err(format!(
                "it needs version {program} of the service, and this program has version {}",
                M::VERSION
            ));
        }
        let mut stored = Migration::new(program, encoding, body);
        let sessions = stored.take()?;
        let machine = if program < M::VERSION {
            M::migrate(&mut stored).map_err(|error| format!("its migration from version {program} fails: {error}"))?
        } else {
            stored.take::<Readable<M>>()?.0
        };
        let mut rest = stored.rest();
        let time = if rest.is_empty() { None } else { Encoding::Postcard.take(&mut rest).ok() };
        if !rest.is_empty() || !is_time(time, all) {
            return Err(
                "it has other fields than this program reads. A change of the state needs a new version, and a \
                        migration"
                    .into(),
            );
        }
        Ok(Self { sessions, machine, time: Instant::from_micros(time.unwrap_or(0)), era })
    }
}

/// Whether the state machine has ended where the time begins. A new field would take some bytes of the time, or all of them.
fn is_time(time: Option<u64>, all: &[u8]) -> bool {
    if all.starts_with(&[0]) {
        return time.is_some();
    }
    // The sessions begin with their limits, their last index, their own time, and the last clock that they have seen.
    let clock =
        postcard::from_bytes::<(SessionLimits, u64, Instant, Instant)>(all).map_or(0, |start| start.3.as_micros());
    let last = all.last_chunk::<8>().and_then(|end| postcard::from_bytes::<u64>(end).ok());
    let written = last.filter(|last| PLAUSIBLE.contains(last) && (clock == 0 || last.abs_diff(clock) < 10_u64.pow(14)));
    written.is_none() || time.is_some_and(|time| time == 0 && clock == 0 || Some(time) == written)
}

impl<M: StateMachine> Frozen<M> {
    /// Returns the encoded state, after it has read back an equal one.
    pub(crate) fn checked(self) -> Result<Spool, String> {
        let (spool, digest) = match self {
            Self::Copy(state, encoding, folder) => (state.spool(encoding, &folder)?, state.digest()?),
            Self::Bytes(spool, digest) => (spool, digest),
        };

        let bytes = match spool.in_memory() {
            Some(bytes) => Cow::Borrowed(bytes),
            None if Self::skim(&spool) == Some(digest.variants) => return Ok(spool),
            None => Cow::Owned(join(spool.parts()).map_err(|error| error.to_string())?),
        };
        if !digest.is_kept_in(State::<M>::decode(&bytes)?.digest()?) {
            return Err("a field has another value afterwards".into());
        }
        Ok(spool)
    }

    /// Reads the state back in little memory. Returns the sum of the variants that it has read, as in a [`Digest`]. `None` means
    /// that only the whole state can tell.
    fn skim(spool: &Spool) -> Option<u64> {
        let mut parts = spool.parts();
        let mut skim = Skim::new(&mut parts);
        if skim.ahead(1).ok()?.starts_with(&[0]) {
            <(u8, Head)>::deserialize(&mut skim).ok().filter(|(_, head)| head.encoding == Encoding::Postcard)?;
        }
        let head = skim.kept;
        skim.variants = 0;
        let sessions = Sessions::<M::Answer>::deserialize(&mut skim).ok()?;
        // A state can have several long lists, and values need more memory than their bytes.
        skim.keep = M::SNAPSHOT_MEMORY? as u64 / 32;
        let (machine, time) = <(M, u64)>::deserialize(&mut skim).ok()?;
        let length = postcard::experimental::serialized_size(&(sessions, machine, time)).ok()?;
        (skim.ahead(1).ok()?.is_empty() && PLAUSIBLE.contains(&time) && head + length as u64 == skim.kept)
            .then_some(skim.variants)
    }
}

/// Returns the message for a state that no encoding can carry.
pub(crate) fn unreadable(why: &str) -> String {
    format!(
        "the state can't be read back: {why}. The log still has all commands. Correct the `serde` attributes of the state or \
         the answers"
    )
}

/// Changes an encoded state, so that its next entry begins a new history.
pub(crate) fn with_new_history(mut state: &[u8]) -> Result<Vec<u8>, String> {
    let head = Head::take(&mut state)?;
    Ok([&Head { era: Era { is_over: true, ..head.era }, ..head }.bytes()?, state].concat())
}

#[cfg(test)]
mod tests {
    use serde::de::DeserializeOwned;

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

    /// Returns whether little memory is enough, and whether the state is read back at all.
    fn check<T: Default + Serialize + DeserializeOwned + Send + 'static>(value: T, encoding: Encoding) -> (bool, bool) {
        let folder = raftarium_kit::Folder::new("lean");
        let state = State { time: Instant::from_micros(PLAUSIBLE.start), ..State::with(Lean(value)) };
        let freeze = || state.freeze(encoding, &folder).expect("an encoding");
        let (spool, bytes) =
            (state.spool(encoding, &folder).expect("bytes"), state.encode(encoding).expect("an encoding"));
        assert!(spool.in_memory().is_none());
        let checked = freeze().checked().map(|spool| assert_eq!(join(spool.parts()).expect("a good disk"), bytes));
        (Frozen::<Lean<T>>::skim(&spool) == state.digest().ok().map(|digest| digest.variants), checked.is_ok())
    }

    #[test]
    fn a_limit_on_memory_changes_no_verdict() {
        #[derive(Clone, Serialize, Deserialize)]
        struct Optional(#[serde(skip_serializing_if = "Option::is_none")] Option<u8>, u8);
        #[derive(Clone, Serialize, Deserialize)]
        enum Phase {
            #[serde(skip)]
            #[expect(dead_code, reason = "it only shifts the numbers of the other variants")]
            Draft,
            Open,
            Paid,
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
        let mut list = vec![Optional(Some(1), 1); 500];
        assert_eq!(check(list.clone(), Encoding::Postcard), (true, true));
        list[400].0 = None;
        assert_eq!(check(list, Encoding::Postcard), (false, false), "a dropped element lacks a field");
        assert_eq!(check(vec![Phase::Open; 500], Encoding::Postcard), (false, false), "it is read as `Paid`");
        assert_eq!(check(vec![Ok::<u8, u8>(7); 500], Encoding::Postcard), (true, true));
        assert_eq!(check(vec![7; 500], Encoding::Cbor), (false, true));
        assert_eq!(check(Long(vec![7; 500]), Encoding::Postcard), (false, true), "it needs all its elements");
        assert_eq!(check(Long(vec![7; 499]), Encoding::Postcard), (false, false));
    }
}

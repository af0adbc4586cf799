//! The state as bytes, for snapshots and backups.
//!
//! ```text
//! version 1:              the sessions | the state machine | the time
//! version 2:  0 | a head | the sessions | the state machine | the time
//! ```
//!
//! Version 1 is written whenever the head has only default values, so that servers of earlier releases can read it. Its first
//! byte is never 0. The snapshots of 0.1.0 end before the time.

use raftarium_core::Instant;
use raftarium_core::sessions::{SessionLimits, Sessions};
use serde::{Deserialize, Serialize};

use super::digest::Digest;
use super::{Era, State};
use crate::encoding::Encoding;
use crate::machine::{Migration, StateMachine};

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
    Copy(State<M>, Encoding),
    Bytes(Vec<u8>),
}

impl<M: StateMachine> State<M> {
    /// Returns a copy, if copies are cheap, and otherwise the encoded state.
    pub(crate) fn freeze(&self, encoding: Encoding) -> Result<Frozen<M>, String> {
        Ok(match self.copy() {
            Some(copy) => Frozen::Copy(copy, encoding),
            None => Frozen::Bytes(self.encode(encoding)?),
        })
    }

    /// Returns a copy, if copies are cheap.
    pub(crate) fn copy(&self) -> Option<Self> {
        self.machine.copy().map(|machine| Self { sessions: self.sessions.clone(), machine, ..*self })
    }

    /// Returns the hash for the regular comparisons.
    pub(crate) fn digest(&self) -> Option<Digest> {
        Digest::of(&(&self.sessions, &self.machine))
    }

    /// Encodes the state. It uses CBOR also if `postcard` refuses to write it.
    pub(crate) fn encode(&self, encoding: Encoding) -> Result<Vec<u8>, String> {
        let write = |encoding: Encoding| {
            let head = Head { program: M::VERSION, encoding, era: self.era }.bytes()?;
            let bytes = encoding.put(&self.machine, encoding.put(&self.sessions, head)?)?;
            Encoding::Postcard.put(&self.time.as_micros(), bytes)
        };
        write(encoding).or_else(|_| write(Encoding::Cbor))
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
        let sessions: Sessions<M::Answer> = stored.take()?;
        let machine = if program < M::VERSION {
            M::migrate(&mut stored).map_err(|error| format!("its migration from version {program} fails: {error}"))?
        } else {
            stored.take()?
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
    fn into_bytes(self) -> Result<Vec<u8>, String> {
        match self {
            Self::Copy(state, encoding) => state.encode(encoding),
            Self::Bytes(bytes) => Ok(bytes),
        }
    }

    /// Returns the encoded state, after it has read it back.
    pub(crate) fn checked(self) -> Result<Vec<u8>, String> {
        let bytes = self.into_bytes()?;
        let read = State::<M>::decode(&bytes)?;
        let mut body = &bytes[..];
        if Head::take(&mut body)?.encoding == Encoding::Postcard {
            // After a missing field, `postcard` can read the rest as other fields.
            let length =
                postcard::experimental::serialized_size(&(&read.sessions, &read.machine, read.time.as_micros()));
            if length != Ok(body.len()) {
                return Err("it is read as another state".into());
            }
        }
        Ok(bytes)
    }

    /// Returns a hash of the state. Equal states have equal hashes if the state machine encodes them equally.
    pub(crate) fn hash(self) -> Result<u64, String> {
        self.into_bytes().map(|bytes| xxhash_rust::xxh3::xxh3_64(&bytes))
    }
}

/// Changes an encoded state, so that its next entry begins a new history.
pub(crate) fn with_new_history(mut state: &[u8]) -> Result<Vec<u8>, String> {
    let head = Head::take(&mut state)?;
    Ok([&Head { era: Era { is_over: true, ..head.era }, ..head }.bytes()?, state].concat())
}

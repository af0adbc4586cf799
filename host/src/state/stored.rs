//! The state as bytes, for snapshots and backups.
//!
//! ```text
//! version 1:                    the sessions | the state machine | the time
//! later versions:  0 | a head | the sessions | the state machine | the time
//! ```
//!
//! The head names the encoding of the sessions and the state machine. The head and the time are in `postcard`. Version 1 is
//! written if the head has only default values, so that servers of the first releases can read it. Its first byte is never 0. The
//! snapshots of 0.1.0 end before the time.

use std::io::Write;

use raftarium_core::Instant;
use raftarium_core::sessions::SessionLimits;
use serde::{Deserialize, Serialize};

use super::{Era, State};
use crate::encoding::compact::take_postcard;
use crate::encoding::{Encoding, Readable, Source};
use crate::machine::{Migration, StateMachine};
use crate::phrases::OWN_VERSION;

/// A clock that is set shows a time from 2001 to 2286, in microseconds.
const PLAUSIBLE: std::ops::Range<u64> = 1_000_000_000_000_000..10_000_000_000_000_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Head {
    /// The version of the program that wrote the state machine.
    program: u32,
    layout: Layout,
    era: Era,
}

/// The encoding of a state, and whether its cluster has switched to the named encoding. Snapshots store this type, so new
/// variants come last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
enum Layout {
    #[default]
    Postcard,
    Cbor,
    Exact,
    Named,
    /// Only the releases 0.1.5 to 0.1.7 write this layout.
    PostcardAfterSwitch,
    CborAfterSwitch,
}

impl Layout {
    const fn encoding(self) -> Encoding {
        match self {
            Self::Postcard | Self::PostcardAfterSwitch => Encoding::Postcard,
            Self::Cbor | Self::CborAfterSwitch => Encoding::Cbor,
            Self::Exact => Encoding::Exact,
            Self::Named => Encoding::Named,
        }
    }

    const fn is_after_switch(self) -> bool {
        matches!(self, Self::Named | Self::PostcardAfterSwitch | Self::CborAfterSwitch)
    }
}

impl Head {
    fn bytes(self) -> Result<Vec<u8>, String> {
        if self == Self::default() {
            return Ok(vec![]);
        }
        let mut bytes = vec![0];
        postcard::to_extend(&self, &mut bytes).map_err(|error| error.to_string())?;
        Ok(bytes)
    }

    pub(super) fn take(bytes: &mut &[u8]) -> Result<Self, String> {
        let Some(rest) = bytes.strip_prefix(&[0]) else { return Ok(Self::default()) };
        *bytes = rest;
        take_postcard(bytes).map_err(|_| "it is damaged, or comes from a later release of Raftarium".into())
    }
}

impl<M: StateMachine> State<M> {
    /// Returns a copy, if copies are cheap.
    pub(crate) fn copy(&self) -> Option<Self> {
        self.machine.copy().map(|machine| Self { sessions: self.sessions.clone(), machine, ..*self })
    }

    /// Appends the state, without reading it back. Returns the number of bytes before the state machine.
    pub(super) fn write(&self, encoding: Encoding, sink: &mut dyn Write) -> Result<usize, String> {
        let layout = match encoding {
            Encoding::Cbor if self.uses_names => Layout::CborAfterSwitch,
            Encoding::Postcard => Layout::Postcard,
            Encoding::Cbor => Layout::Cbor,
            Encoding::Exact => Layout::Exact,
            Encoding::Named => Layout::Named,
        };
        let mut start = Head { program: M::VERSION, layout, era: self.era }.bytes()?;
        encoding.put(&self.sessions, &mut start)?;
        sink.write_all(&start).map_err(|error| error.to_string())?;

        encoding.put(&Readable(&self.machine), sink)?;
        Encoding::Postcard.put(&self.time.as_micros(), sink)?;
        Ok(start.len())
    }

    /// Encodes the state in memory, without reading it back.
    #[cfg(test)]
    pub(crate) fn encode(&self, encoding: Encoding) -> Result<Vec<u8>, String> {
        let mut bytes = vec![];
        self.write(encoding, &mut bytes)?;
        Ok(bytes)
    }

    pub(crate) fn decode(all: &[u8]) -> Result<Self, String> {
        let mut rest = all;
        let head = Head::take(&mut rest)?;
        if head.program > M::VERSION {
            let (needed, own) = (head.program, M::VERSION);
            return Err(format!("it needs version {needed} of the service, and {OWN_VERSION} {own}"));
        }

        let source = if head.program < M::VERSION { Source::OtherVersion } else { Source::SameVersion };
        let sessions = head.layout.encoding().take(&mut rest, source).map_err(|why| {
            format!(
                "a session keeps an answer of version {0}: {why}. Use version {0}, or a program whose type of answers can still \
                 read it. {1}",
                head.program,
                source.advice()
            )
        })?;
        let machine = Self::take_machine(head, &mut rest)?;

        let time = if rest.is_empty() { None } else { take_postcard(&mut rest).ok() };
        if !rest.is_empty() || !is_time(time, all) {
            return Err(format!("it has other fields than this program reads. {}", source.advice()));
        }

        let (time, uses_names) = (Instant::from_micros(time.unwrap_or(0)), head.layout.is_after_switch());
        Ok(Self { sessions, machine, time, era: head.era, uses_names, has_history: true })
    }

    fn take_machine(head: Head, bytes: &mut &[u8]) -> Result<M, String> {
        if head.program < M::VERSION {
            let failed = |why| {
                format!(
                    "its migration from version {0} fails: {why}. Use version {0}, or a program whose `migrate` can read that \
                     state. {1}",
                    head.program,
                    Source::OtherVersion.advice()
                )
            };
            let stored = *bytes;
            let (machine, doubts) = Migration::run(head.program, head.layout.encoding(), bytes).map_err(failed)?;

            if head.layout.is_after_switch() {
                doubts.settle(&machine, stored).map_err(failed)?;
            } else {
                // Earlier releases allowed a program to ignore a field, and such programs must still open their data.
                doubts.warn();
            }
            return Ok(machine);
        }

        Self::take_own_machine(head.layout.encoding(), bytes)
            .map_err(|why| format!("{why}. {}", Source::SameVersion.advice()))
    }

    /// Takes a state machine that has the version of this program.
    pub(super) fn take_own_machine(encoding: Encoding, bytes: &mut &[u8]) -> Result<M, String> {
        encoding.take(bytes, Source::SameVersion).map(|Readable(machine)| machine)
    }
}

/// Whether the state machine has ended where the time begins. In version 1, the time can be missing, and a new field would take
/// some of its bytes, or all of them.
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
    struct Wider<T>(u64, T);

    impl<T: Default + Serialize + DeserializeOwned + Send + 'static> StateMachine for Wider<T> {
        type Command = ();
        type Answer = ();

        fn apply(&mut self, (): (), _: At) {}
    }

    #[test]
    fn a_new_field_does_not_take_the_time_of_a_state_that_is_stored_by_position() {
        let state = State { time: Instant::from_micros(PLAUSIBLE.start), ..State::with(Wider(1, ())) };
        let bytes = state.encode(Encoding::Postcard).expect("a number");

        // These fields would take all bytes of the time, or one of them.
        for error in [State::<Wider<u64>>::decode(&bytes).err(), State::<Wider<u8>>::decode(&bytes).err()] {
            assert!(error.is_some_and(|why| why.contains(Source::SameVersion.advice())));
        }
        assert!(State::<Wider<()>>::decode(&bytes).is_ok());
    }
}

//! The state without the type of its state machine, so that the server is compiled once for all services.
//!
//! The server passes the state machine and its answers on as [`Any`]. They get their types back in `Raft<M>`, and where an
//! answer is encoded. These downcasts can't fail, because `Options<M>` creates the server and its `Raft<M>` from the same `M`.

use std::any::Any;
use std::path::Path;

use raftarium_core::sessions::SessionLimits;
use raftarium_core::{Entry, Instant, LogIndex};

use super::frozen::Detail;
use super::spool::Spool;
use super::{Skip, State, Step};
use crate::encoding::Encoding;
use crate::encoding::digest::Digest;
use crate::encoding::order::Ordered;
use crate::machine::{At, StateMachine};

/// A [`StateMachine::Answer`].
pub(crate) type AnyAnswer = Box<dyn Any + Send>;

/// Decodes the state in a snapshot or a backup.
pub(crate) type DecodeState<S = Box<dyn AnyState>> = fn(&[u8]) -> Result<S, String>;

/// Finishes saving a frozen state, as [`Frozen::checked`](super::frozen::Frozen::checked) describes.
type FinishSave = Box<dyn FnOnce() -> Result<Spool, String> + Send>;

/// A [`State`] with any state machine.
pub(crate) trait AnyState: Send {
    fn machine(&self) -> &dyn Any;
    fn time(&self) -> Instant;
    fn version(&self) -> u32;
    fn uses_names(&self) -> bool;
    /// Whether the state comes from a snapshot, or has had a command.
    fn has_history(&self) -> bool;
    fn limits(&self) -> &SessionLimits;
    /// Returns the position after the last applied entry.
    fn at(&self, index: LogIndex) -> At;
    fn next_expiry(&self, at: At) -> Option<u64>;
    fn apply(&mut self, entry: &Entry, skip: Option<Skip>) -> Step;
    fn copy(&self) -> Option<Box<dyn AnyState>>;
    fn digest(&self) -> Result<Digest, String>;
    fn ordered_digest(&self) -> Result<Ordered, String>;
    fn freeze(&self, encoding: Encoding, detail: Detail, folder: &Path) -> Result<FinishSave, String>;
}

impl<M: StateMachine> AnyState for State<M> {
    fn machine(&self) -> &dyn Any {
        &self.machine
    }

    fn time(&self) -> Instant {
        self.time
    }

    fn version(&self) -> u32 {
        self.era.version
    }

    fn uses_names(&self) -> bool {
        self.uses_names
    }

    fn has_history(&self) -> bool {
        self.has_history
    }

    fn limits(&self) -> &SessionLimits {
        self.sessions.limits()
    }

    fn at(&self, index: LogIndex) -> At {
        At::new(index.0.saturating_add(self.era.offset), self.time.as_micros() / 1_000).with_version(self.era.version)
    }

    fn next_expiry(&self, at: At) -> Option<u64> {
        self.machine.next_expiry(at)
    }

    fn apply(&mut self, entry: &Entry, skip: Option<Skip>) -> Step {
        State::apply(self, entry, skip)
    }

    fn copy(&self) -> Option<Box<dyn AnyState>> {
        Some(Box::new(State::copy(self)?))
    }

    fn digest(&self) -> Result<Digest, String> {
        State::digest(self)
    }

    fn ordered_digest(&self) -> Result<Ordered, String> {
        State::ordered_digest(self)
    }

    fn freeze(&self, encoding: Encoding, detail: Detail, folder: &Path) -> Result<FinishSave, String> {
        let frozen = State::freeze(self, encoding, detail, folder)?;
        Ok(Box::new(|| frozen.checked()))
    }
}

pub(crate) fn downcast_machine<M: StateMachine>(machine: &dyn Any) -> &M {
    machine.downcast_ref().expect("a server has one type of state machine")
}

pub(crate) fn downcast_answer<A: 'static>(answer: AnyAnswer) -> A {
    *answer.downcast().expect("a server has one type of answers")
}

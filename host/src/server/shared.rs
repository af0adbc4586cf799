//! The data of a server that its threads share.

use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raftarium_core::{Instant, LogIndex};

use crate::clock::SteadyClock;
use crate::delay::Delays;
use crate::machine::StateMachine;
use crate::state::State;
use crate::sys::Locked;

#[derive(Debug, Default)]
pub(crate) struct Shared {
    /// The time of the cluster, in microseconds.
    time: AtomicU64,
    /// The time after which a read needs a new entry, in milliseconds.
    expiry: AtomicU64,
    version: AtomicU32,
    answers_max: AtomicU32,
    /// Why the state machine applies no more entries.
    pub(crate) halted: Mutex<Option<String>>,
    /// The hash of the state at the last mark.
    pub(crate) marked: Mutex<Option<(LogIndex, u64)>>,
    /// The current step of a change of the members, or why it has to wait.
    pub(crate) step: Mutex<String>,
    pub(crate) wall: Mutex<SteadyClock>,
    pub(crate) delays: Arc<Delays>,
    /// The time between two hashes of a small state. `None` if they are off.
    pub(super) compare_every: Option<Duration>,
    /// The number of values in the state at its last hash.
    pub(super) values: AtomicU64,
}

impl Shared {
    pub(crate) fn new(compare_every: Option<Duration>) -> Self {
        Self { compare_every, ..Self::default() }
    }

    /// Publishes the values of the state after the entry `last`.
    pub(super) fn note<M: StateMachine>(&self, state: &State<M>, last: LogIndex) {
        self.expiry.store(state.machine().next_expiry(state.at(last)).unwrap_or(u64::MAX), Ordering::Relaxed);
        self.time.store(state.time().as_micros(), Ordering::Relaxed);
        self.version.store(state.version(), Ordering::Relaxed);
        self.answers_max.store(state.limits().answers_max.get(), Ordering::Relaxed);
    }

    pub(super) fn time(&self) -> Instant {
        Instant::from_micros(self.time.load(Ordering::Relaxed))
    }

    /// Whether the state would look different at this time.
    pub(super) fn has_expired(&self, wall: Instant) -> bool {
        wall.as_micros() / 1_000 >= self.expiry.load(Ordering::Relaxed)
    }

    /// Returns the version that is in force.
    pub(super) fn version(&self) -> u32 {
        self.version.load(Ordering::Relaxed)
    }

    /// Returns the number of answers that a session keeps.
    pub(super) fn answers_max(&self) -> u64 {
        self.answers_max.load(Ordering::Relaxed).into()
    }

    pub(crate) fn halted(&self) -> Option<String> {
        self.halted.locked().clone()
    }
}

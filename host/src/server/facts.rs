//! The facts about a server that its threads share.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, AtomicU64, Ordering};

use raftarium_core::{Instant, LogIndex};

use crate::clock::SteadyClock;
use crate::machine::StateMachine;
use crate::state::State;
use crate::sys::Locked;

#[derive(Debug, Default)]
pub(crate) struct Facts {
    /// The time of the cluster, in microseconds.
    time: AtomicU64,
    version: AtomicU32,
    answers_max: AtomicU32,
    /// Why the state machine applies no more entries.
    pub(crate) halted: Mutex<Option<String>>,
    /// The hash of the state at the last mark.
    pub(crate) marked: Mutex<Option<(LogIndex, u64)>>,
    /// The current step of a change of the members, or why it has to wait.
    pub(crate) step: Mutex<String>,
    pub(crate) wall: Mutex<SteadyClock>,
}

impl Facts {
    pub(super) fn note<M: StateMachine>(&self, state: &State<M>) {
        self.time.store(state.time().as_micros(), Ordering::Relaxed);
        self.version.store(state.version(), Ordering::Relaxed);
        self.answers_max.store(state.limits().answers_max.get(), Ordering::Relaxed);
    }

    pub(super) fn time(&self) -> Instant {
        Instant::from_micros(self.time.load(Ordering::Relaxed))
    }

    /// Returns the version that is in force.
    pub(super) fn version(&self) -> u32 {
        self.version.load(Ordering::Relaxed)
    }

    /// Returns the number of answers that a session keeps.
    pub(super) fn answers_max(&self) -> u64 {
        self.answers_max.load(Ordering::Relaxed).into()
    }

    pub(super) fn halted(&self) -> Option<String> {
        self.halted.locked().clone()
    }
}

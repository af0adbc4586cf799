//! The dare of a first visit: the client writes x=1 by itself, and the visitor tries to lose it.
//!
//! The write is an ordinary command, and the simulator derives the sentences from the run. So the page only remembers
//! that this run has a dare. That belongs to the [`Lab`](crate::state::Lab) of the run: a link or a new run has none, and
//! Back, Undo and a reload return to it.

use std::rc::Rc;

use raftarium_sim::TraceHash;
use raftarium_sim::stage::dare::Dare;
use serde::{Deserialize, Serialize};

/// The page's part in the dare.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Phase {
    /// The run has no dare.
    #[default]
    Off,
    /// The client will write when a leader stands, unless the visitor acts first.
    Waiting,
    /// The client has written.
    Written,
    /// The visitor has ended the dare after the write.
    Ended,
}

impl Phase {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    pub(super) fn is_off(&self) -> bool {
        *self == Self::Off
    }
}

/// The dare of a run.
#[derive(Clone, Default)]
pub(crate) struct Daring {
    pub(super) phase: Phase,
    /// The dare at the displayed moment, once the write is saved.
    pub(super) shown: Option<Rc<Dare>>,
    /// The trace from which `shown` was derived.
    pub(super) trace: TraceHash,
}

impl Daring {
    pub(super) fn at(phase: Phase) -> Self {
        Self { phase, ..Self::default() }
    }
}

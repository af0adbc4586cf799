//! Notices when the work on the log makes no progress.

use std::time::Duration;

use raftarium_core::{Instant, LogIndex};

/// The longest time for which entries may wait without any progress. A shorter time would let each large snapshot cause a
/// handover.
const STALL_MAX: Duration = Duration::from_secs(5);

/// Follows one kind of work on the entries, such as storing them or applying them.
#[derive(Default)]
pub(super) struct Stall {
    /// The last finished entry.
    done: LogIndex,
    /// The time since which later entries have waited.
    since: Option<Instant>,
}

impl Stall {
    /// Notes that the work has reached the entry `done`, and must reach the entry `wanted`.
    pub(super) fn review(&mut self, done: LogIndex, wanted: LogIndex, now: Instant) {
        if done >= wanted {
            self.since = None;
        } else if done != self.done || self.since.is_none() {
            self.since = Some(now);
        }
        self.done = done;
    }

    /// Returns the time without progress, if it is longer than [`STALL_MAX`].
    pub(super) fn overdue(&self, now: Instant) -> Option<Duration> {
        self.since.map(|since| now.since(since)).filter(|time| *time > STALL_MAX)
    }
}

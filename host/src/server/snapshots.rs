//! Decides when the server takes a snapshot. Only a state that was read back replaces the log.

use std::time::Duration;

use raftarium_core::{DurableState, EntryId, Instant, LogIndex, Membership};

use super::applier::Job;
use super::condition::Condition;
use super::{Input, Server};
use crate::encoding::Encoding;
use crate::machine::StateMachine;
use crate::state::control::Control;
use crate::state::spool::Spool;
use crate::state::stored::unreadable;
use crate::storage::disk::Task;

/// During a dispute, the log may grow to this many times its usual length.
const POSTPONED: u64 = 10;
/// The pause after a state that no encoding can carry.
const PAUSE: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(super) struct Snapshots {
    /// Whether the state is being encoded. That goes on even if a leader's snapshot arrives.
    is_saving: bool,
    is_writing: bool,
    /// Whether the node waits for one. It repeats its request only after longer and longer times.
    pub(super) is_wanted: bool,
    /// Whether the newest one is damaged, so that followers need another one.
    pub(super) is_damaged: bool,
    encoding: Encoding,
    not_before: Instant,
    /// The reason for which the last attempt has failed, until a snapshot is written.
    pub(super) failure: Option<String>,
    /// The time at which the newest one began.
    pub(super) began: Instant,
}

impl Snapshots {
    /// Returns the reason if snapshots pause after a failure.
    pub(super) fn failure(&self, now: Instant) -> Option<&str> {
        if now < self.not_before { self.failure.as_deref() } else { None }
    }

    /// Notes that a new snapshot is on the disk.
    pub(super) fn written(&mut self) {
        (self.is_writing, self.is_wanted, self.is_damaged) = (false, false, false);
        (self.failure, self.not_before) = (None, Instant::ZERO);
    }
}

impl<M: StateMachine> Server<M> {
    /// Begins the snapshot that the node waits for, unless an upgrade or a dispute postpones it.
    pub(super) fn offer_snapshot(&mut self) {
        if !self.snapshots.is_wanted {
            return;
        }
        let (log, settings) = (self.node.log(), self.node.config().settings());
        let is_long = |length: u64, usual: Option<std::num::NonZeroU64>| {
            usual.is_some_and(|usual| length / POSTPONED >= usual.get())
        };
        let is_long = is_long(log.after_snapshot().len() as u64, settings.snapshot_after_entries)
            || is_long(log.bytes(), settings.snapshot_after_bytes);
        // If this state is the wrong one, the log still leads to the right one.
        if self.shared.condition() == Condition::Serving || is_long {
            self.begin_snapshot();
        }
    }

    /// Replaces a damaged snapshot by the state in memory.
    pub(super) fn replace_damaged_snapshot(&mut self) {
        if !self.snapshots.is_damaged {
            return;
        }
        if self.node.applied_index() > self.node.log().snapshot().index {
            self.begin_snapshot();
        } else {
            // The new file needs a new entry for its name.
            self.propose_control(Control::Nothing);
        }
    }

    fn begin_snapshot(&mut self) {
        let is_under_way = self.snapshots.is_saving || self.snapshots.is_writing;
        let may_save = matches!(self.shared.condition(), Condition::Serving | Condition::Disputed(_));
        if is_under_way || !may_save || self.clock.now() < self.snapshots.not_before {
            return;
        }
        assert_eq!(self.shared.version(), M::VERSION, "the program of the version in force can read each snapshot");

        (self.snapshots.is_saving, self.snapshots.began) = (true, self.clock.now());
        let inputs = self.own_inputs.clone();
        // An error means that the server has ended.
        self.apply(Job::Save(self.snapshots.encoding, Box::new(move |saved| _ = inputs.send(Input::Saved(saved)))));
    }

    /// Starts a new log after the entry for which this state is the snapshot.
    pub(super) fn compact(&mut self, saved: Result<(LogIndex, Spool), String>) {
        self.snapshots.is_saving = false;
        let (last, state) = match saved {
            Ok(saved) => saved,
            Err(_) if self.shared.failure().is_some() => return,
            Err(why) => {
                let next = self.snapshots.encoding.next();
                self.snapshots.encoding = next.unwrap_or_default();
                if next.is_some() {
                    return self.begin_snapshot();
                }
                self.snapshots.not_before = self.clock.now() + PAUSE;
                let failure = self.snapshots.failure.insert(unreadable(&why));
                return tracing::error!("{}: the log keeps growing, because {failure}", self.node.id());
            }
        };
        // In the meantime, a leader's snapshot may have replaced the log up to a later entry.
        let term = self.node.log().term_at(last).filter(|_| last > self.node.log().snapshot().index);
        if let Some((term, membership)) = term.zip(self.node.membership_at(last).cloned()) {
            self.snapshots.is_writing = true;
            self.send_to_disk(Task::Compact(self.log_after(EntryId::new(last, term), membership), state));
        }
    }

    /// Returns the state for a new log that starts after `base`.
    pub(super) fn log_after(&self, base: EntryId, membership: Membership) -> DurableState {
        let entries = self.node.log().between(base.index, self.node.log().last().index).to_vec();
        DurableState { hard_state: self.node.hard_state(), base, membership, entries, applied: base.index }
    }
}

//! Snapshots on request (§5.3 of the dissertation).
//!
//! **The problem.** A leader sends a snapshot only if a follower's log is too short. But a follower with a complete log
//! may have a lost or corrupt state machine.
//!
//! So a follower can ask for a snapshot.
//!
//! The follower votes and accepts entries as before. Only its state machine waits. The follower repeats the request
//! with every heartbeat, to the current leader, until the snapshot arrives. No other server has to store the request,
//! and a leader forgets it when the follower stops asking.

use crate::error::SnapshotError;
use crate::event::Event;
use crate::message::Body;
use crate::node::Node;
use crate::node::role::State;
use crate::replica::progress::Mode;
use crate::replica::requested_snapshot::AskedSnapshot;
use crate::time::Instant;
use crate::types::{EntryId, LogIndex, NodeId, Term};

/// The follower's side.
impl Node {
    /// Requests a snapshot from the leader, even if the log is complete. The snapshot arrives like any other. The node
    /// installs it if it covers all entries that were handed out to the host, and keeps the log after it.
    ///
    /// Until then, the node hands out no entries to apply and answers no reads. If the state machine advanced, no
    /// snapshot could catch up with it. This server still votes and accepts entries, and repeats the request with every
    /// heartbeat. If the leader's newest snapshot is too old, the leader asks its own host for [a new
    /// one](crate::Output::TakeSnapshot).
    ///
    /// A crash discards the request. After a [start](Self::start), request the snapshot again before the first poll. If
    /// this server becomes the leader, it applies no entries and waits until it is a follower again. Its host should
    /// then [transfer the leadership](Self::transfer_leadership) or [withdraw the
    /// request](Self::withdraw_snapshot_request). A server that [was removed](Self::removed_at) never gets a snapshot,
    /// so its host should also withdraw the request.
    ///
    /// # Errors
    ///
    /// If this server is the leader, or if no other server can become the leader. The node is unchanged then.
    pub fn request_snapshot(&mut self, now: Instant) -> Result<(), SnapshotError> {
        self.check_snapshot_request()?;
        self.advance_time(now);

        if !core::mem::replace(&mut self.snapshot_requested, true)
            && let Some(leader) = self.leader()
        {
            self.send(leader, Body::SnapshotRequest { least: self.applying });
        }
        Ok(())
    }

    /// Returns the error that [`Self::request_snapshot`] would return.
    #[doc(hidden)]
    pub fn check_snapshot_request(&self) -> Result<(), SnapshotError> {
        if self.is_leader() {
            return Err(SnapshotError::Leads { term: self.current_term() });
        }
        let membership = self.membership();
        let mut voters = membership.voters().iter().chain(membership.outgoing());
        if membership.is_voter(self.id) && voters.all(|&voter| voter == self.id) {
            return Err(SnapshotError::OnlyVoter);
        }
        Ok(())
    }

    /// Withdraws the request for a snapshot. The node continues with the current state machine, which must be complete
    /// and correct.
    pub fn withdraw_snapshot_request(&mut self, now: Instant) {
        self.advance_time(now);
        self.snapshot_requested = false;
    }

    /// Whether this server [waits](Self::request_snapshot) for a snapshot from the leader.
    #[must_use]
    pub const fn waits_for_snapshot(&self) -> bool {
        self.snapshot_requested
    }

    /// Asks for the requested snapshot again, once in each `round` of heartbeats.
    #[inline]
    pub(crate) fn repeat_snapshot_request(&mut self, leader: NodeId, round: u64) {
        if self.snapshot_requested && matches!(&self.state, State::Follower(follower) if round > follower.heard.0) {
            self.send(leader, Body::SnapshotRequest { least: self.applying });
        }
    }

    /// Whether the snapshot up to `last` meets this server's request. A state machine never goes back.
    pub(crate) fn has_requested_snapshot(&self, last: EntryId) -> bool {
        self.snapshot_requested && last.index >= self.applying
    }
}

/// The leader's side.
impl Node {
    pub(crate) fn on_snapshot_request(&mut self, from: NodeId, term: Term, least: LogIndex) {
        if term != self.current_term() {
            return self.report_stale(from, term);
        }
        let Some(follower) = self.state.progress_mut(from) else { return self.report_stale(from, term) };

        // The leader is already sending a snapshot. If it does not satisfy the request, the follower asks again.
        if matches!(follower.mode, Mode::Snapshot(_)) {
            return;
        }

        let before = follower.asked.replace(AskedSnapshot::requested(follower.asked, least, follower.round));
        self.schedule_replication();
        if before.is_none() {
            self.report(|| Event::SnapshotRequested { by: from, least });
        }
    }

    /// Whether a follower has requested a newer snapshot than the last one, and the host could take it now.
    pub(crate) fn owes_snapshot(&self) -> bool {
        let newest = self.log().snapshot().index;
        let mut asked = self.followers().iter().filter_map(|follower| follower.asked.as_ref());
        asked.any(|asked| !asked.is_met_by(newest) && asked.is_met_by(self.last_applied))
    }
}

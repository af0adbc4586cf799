//! Reads that need no entry in the log (§8; §6.4 of the dissertation).
//!
//! **The problem.** A read through the log costs a write on each disk. But a leader can't simply answer from its state
//! machine, because it may have been deposed without knowing it, and its successor may have committed newer writes.
//!
//! So the leader first sends a *round* of heartbeats, which carry the number of that round. When a majority has
//! answered, no other leader existed when the read arrived. The read then waits until the state machine has reached
//! commitIndex (ReadIndex). A lease saves even that round (`lease.rs`).

use alloc::vec::Vec;

use crate::error::ReadError;
use crate::message::Body;
use crate::node::Node;
use crate::node::role::State;
use crate::output::{ReadFailure, ReadId, ReadMode};
use crate::replica::progress::Progress;
use crate::replica::reads::WaitingRead;
use crate::time::{Instant, Wait};
use crate::types::{LogIndex, NodeId, Term};

/// The round of a reply that confirms no read, such as the reply to a request of an earlier term. Its receiver may lead
/// again by now, and must not take an old round for a round of its new term.
pub(crate) const NO_ROUND: u64 = 0;

/// Reads.
impl Node {
    /// Requests a read of the state machine. [`Output::Read`](crate::Output::Read) tells the host when to read it. The
    /// state then includes everything that was committed at the time of this call. The read fails if the leadership
    /// cannot be confirmed.
    ///
    /// A follower forwards the read to the leader, which always asks a majority. `mode` only matters on the leader.
    ///
    /// # Errors
    ///
    /// If this server is not the leader and knows of none, or if `mode` is
    /// [`Lease`](ReadMode::Lease) and [`leases`](crate::Settings::leases) are off. The node is unchanged then.
    pub fn read(&mut self, now: Instant, mode: ReadMode) -> Result<ReadId, ReadError> {
        if mode == ReadMode::Lease && !self.config.settings().leases {
            return Err(ReadError::NoLeases);
        }
        let leader = self.leader().ok_or(ReadError::NoLeader)?;
        self.advance_time(now);

        let id = self.reads.new_id(self.boot());
        if !self.is_leader() {
            // A follower asks the leader for its commitIndex, and then reads its own state machine.
            self.reads.forward(id, Wait::new(self.now, self.config.settings().election_timeout_min));
            self.send(leader, Body::ReadRequest(id));
        } else if mode == ReadMode::Quorum {
            self.wait_for_round(id, None);
        } else {
            self.wait_for_lease(id);
        }
        Ok(id)
    }

    /// Begins a round for a read of this leader, or of the follower `by`.
    pub(super) fn wait_for_round(&mut self, id: ReadId, by: Option<NodeId>) {
        debug_assert!(self.is_leader(), "only a leader confirms reads");
        self.schedule_heartbeats();
        let State::Leader(leader) = &mut self.state else { return };
        let round = leader.rounds.current;
        leader.rounds.waiting.push_back(WaitingRead { id, by, round });

        // The only voter of a cluster is its own majority.
        self.confirm_rounds();
    }

    /// Renews the lease, and answers the reads of all rounds that a majority has confirmed.
    #[inline]
    pub(crate) fn confirm_rounds(&mut self) {
        let State::Leader(leader) = &self.state else { return };
        let has_waiting_reads = !leader.rounds.waiting.is_empty();
        if self.config.settings().leases && !leader.rounds.begun.is_empty() {
            self.renew_lease();
        }
        if has_waiting_reads {
            self.answer_confirmed_reads();
        }
    }

    fn answer_confirmed_reads(&mut self) {
        if !self.knows_commit_index() {
            return;
        }
        let confirmed = self.majority_round(|follower| follower.round);

        let State::Leader(leader) = &mut self.state else { return };
        let count = leader.rounds.waiting.iter().take_while(|read| read.round <= confirmed).count();
        let mut forwarded = Vec::new();
        for read in leader.rounds.waiting.drain(..count) {
            match read.by {
                None => self.reads.confirm(read.id, self.commit_index),
                Some(follower) => forwarded.push((follower, read.id)),
            }
        }

        for (follower, id) in forwarded {
            self.send(follower, Body::ReadReply { id, index: self.commit_index });
        }
    }

    /// Returns the latest round that a majority has answered. `answered` returns a follower's latest round.
    pub(super) fn majority_round(&mut self, answered: fn(&Progress) -> u64) -> u64 {
        let rules = self.rules();
        let State::Leader(leader) = &mut self.state else { return NO_ROUND };

        // Rounds are counted like the copies of entries. A follower that has lost data doesn't count, because it may
        // have forgotten its vote for a newer leader.
        let reached = |voter| {
            let follower = leader.followers.iter().find(|follower| follower.id == voter && !follower.lost_data);
            LogIndex(if voter == self.id { u64::MAX } else { follower.map_or(NO_ROUND, answered) })
        };
        let round = rules.quorum_index(self.persistent.membership(), reached, &mut leader.scratch).0;
        round.min(leader.rounds.current)
    }

    /// Whether this leader has committed an entry of its own term. Until then, its commitIndex may be lower than its
    /// predecessor's, and a read could miss a confirmed write.
    pub(super) fn knows_commit_index(&self) -> bool {
        self.rules().may_serve_reads(self.log().term_at(self.commit_index), self.current_term())
    }

    pub(crate) fn on_read_request(&mut self, follower: NodeId, term: Term, id: ReadId) {
        if term != self.current_term() || !self.is_leader() {
            return self.report_stale(follower, term);
        }
        self.wait_for_round(id, Some(follower));
    }

    pub(crate) fn on_read_reply(&mut self, leader: NodeId, term: Term, id: ReadId, index: LogIndex) {
        if term != self.current_term() || !self.reads.answered(id) {
            return self.report_stale(leader, term);
        }
        self.reads.confirm(id, index);
    }

    /// Returns the next read that the host can answer now, or that has failed.
    #[inline]
    pub(crate) fn next_finished_read(&mut self) -> Option<(ReadId, Result<(), ReadFailure>)> {
        if !self.awaits_new_state_machine()
            && let Some(id) = self.reads.pop_ready(self.last_applied)
        {
            return Some((id, Ok(())));
        }
        self.reads.pop_failed().map(|(id, failure)| (id, Err(failure)))
    }

    /// Fails this leader's own unconfirmed reads, because it is stepping down. A follower's reads fail by their
    /// timeout.
    pub(crate) fn fail_waiting_reads(&mut self) {
        let State::Leader(leader) = &mut self.state else { return };
        for read in leader.rounds.waiting.drain(..).filter(|read| read.by.is_none()) {
            self.reads.fail(read.id, ReadFailure::LeaderLost);
        }
        for (id, _) in leader.rounds.leased.drain(..) {
            self.reads.fail(id, ReadFailure::LeaderLost);
        }
    }
}

//! CheckQuorum (§6.2 of the dissertation).
//!
//! **The problem.** A leader that is cut off never sees the higher term of its successor, so its clients wait for ever.
//! And if only the replies get lost, its heartbeats prevent the election of a successor.
//!
//! So once per election timeout, a leader checks that a majority has answered, and steps down otherwise.

use crate::event::StepDownReason;
use crate::node::Node;
use crate::node::role::State;
use crate::quorum::VoteResult;
use crate::time::{Instant, Wait};
use crate::types::NodeId;

impl Node {
    /// Handles the timer of CheckQuorum.
    pub(crate) fn check_quorum(&mut self) {
        debug_assert!(self.is_leader(), "only a leader has this timer");
        let has_quorum = self.is_majority(|voter| voter == self.id || self.has_answered(voter));
        let others_have_quorum = self.is_majority(|voter| self.has_answered(voter));

        // Begin the next period.
        let State::Leader(leader) = &mut self.state else { return };
        leader.quorum = Some(Wait::new(self.now, self.config.settings().election_timeout_min));
        for follower in &mut leader.followers {
            follower.active = false;
        }

        // A leader whose disk has been busy with the same write for a whole period can apply nothing. If the others can
        // do without it, it must stop its heartbeats, so that they elect a better leader.
        let oldest_write = self.persistent.durability().oldest_write();
        let is_stalled = oldest_write.is_some() && oldest_write == leader.oldest_write;
        leader.oldest_write = oldest_write.or(leader.oldest_write);

        if !has_quorum && self.rules().needs_quorum_to_lead() {
            self.step_down(None, StepDownReason::QuorumLost);
        } else if is_stalled && others_have_quorum && self.rules().needs_disk_to_lead() {
            self.step_down(None, StepDownReason::DiskStalled);
        }
    }

    /// Whether the follower `id` has answered in this period.
    fn has_answered(&self, id: NodeId) -> bool {
        self.followers().iter().any(|follower| follower.id == id && follower.active)
    }

    fn is_majority(&self, counts: impl Fn(NodeId) -> bool) -> bool {
        self.membership().vote_result(|voter| Some(counts(voter))) == VoteResult::Won
    }

    /// Extends the period if the host has woken the leader late. The previous input had the time `before`.
    ///
    /// After its heartbeat was due, the leader neither asked nor listened, so that time says nothing about the
    /// followers.
    pub(crate) fn excuse_oversleeping(&mut self, before: Instant) {
        if let State::Leader(leader) = &mut self.state
            && let Some(period) = &mut leader.quorum
        {
            period.at = period.at + self.now.since(before.max(leader.heartbeat.at));
        }
    }
}

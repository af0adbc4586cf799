//! A leader that can't do its work hands over to one that can.

use std::time::Duration;

use raftarium_core::{Instant, LogIndex};

use super::Server;
use super::condition::Condition;
use crate::machine::StateMachine;

/// The longest time for which committed entries may wait at the leader, if a follower has applied them. A shorter time would let
/// each large snapshot cause a handover.
const STALL_MAX: Duration = Duration::from_secs(5);

/// The last applied entry, and since when later ones wait.
pub(super) struct Stall {
    applied: LogIndex,
    since: Instant,
}

impl<M: StateMachine> Server<M> {
    pub(super) fn review_fitness(&mut self, now: Instant) {
        let (applied, condition) = (self.node.applied_index(), self.shared.condition());
        if !self.node.is_leader() {
            return self.stall = None;
        }

        self.stall.take_if(|stall| stall.applied != applied);
        if applied < self.node.hard_state().commit {
            self.stall.get_or_insert(Stall { applied, since: now });
        }
        let is_stalled = self.stall.as_ref().is_some_and(|stall| now.since(stall.since) > STALL_MAX);

        let about = |server: &Self, id| server.links.about(id, server.silence_max());
        if !condition.applies() {
            // If all others wait for a skip, one of them must propose it.
            let may_propose = |server: &Self, id| {
                condition.needs_snapshot() && about(server, id).is_some_and(|about| about.skip_request > LogIndex::ZERO)
            };
            self.hand_over(now, |server, id| !server.has_halted(id) || may_propose(server, id));
        } else if is_stalled {
            self.hand_over(now, |server, id| {
                about(server, id).is_some_and(|about| !about.is_halted && about.applied > applied)
            });
        } else if condition != Condition::Serving
            && self.node.membership().all().into_iter().any(|id| self.has_halted(id))
        {
            // The halted member may need a snapshot.
            self.hand_over(now, |server, id| about(server, id).is_some_and(|about| about.is_healthy));
        }
    }
}

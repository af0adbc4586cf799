//! A leader that can't do its work hands over to one that can.

use raftarium_core::{Instant, LogIndex};

use super::Server;
use super::condition::Condition;
use super::stall::Stall;

impl Server {
    pub(super) fn review_fitness(&mut self, now: Instant) {
        let (applied, condition) = (self.node.applied_index(), self.shared.condition());
        if !self.node.is_leader() {
            return self.stall = Stall::default();
        }

        self.stall.review(applied, self.node.hard_state().commit, now);
        let is_stalled = self.stall.overdue(now).is_some();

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

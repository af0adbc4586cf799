//! The end of a server: it hands over its leadership, and waits for the calls under way.

use std::time::Duration;

use raftarium_core::Instant;

use super::Server;
use super::proposals::FRESH;
use crate::error::Error;
use crate::machine::StateMachine;
use crate::storage::disk::Task;

/// The time between two looks at a stop.
const PAUSE: Duration = Duration::from_millis(10);

/// A stop that has begun.
pub(super) struct Stop {
    /// The server ends at this time, even if nobody has taken over.
    until: Instant,
}

impl<M: StateMachine> Server<M> {
    pub(super) fn begin_stop(&mut self) {
        let longest = self.node.config().settings().election_timeout_max * 2;
        let until = self.clock.now() + longest;
        self.stop.get_or_insert(Stop { until });
    }

    pub(super) fn next_stop(&self) -> Option<Instant> {
        self.stop.is_some().then(|| self.clock.now() + PAUSE)
    }

    /// Goes on with a stop. Returns whether the server can end.
    pub(super) fn has_stopped(&mut self) -> bool {
        let (now, Some(stop)) = (self.clock.now(), &self.stop) else { return false };
        if now >= stop.until {
            return true;
        }
        if !self.node.is_leader() {
            // The new leader answers the calls of this program.
            return self.waiting() == 0;
        }
        !self.hand_over(now, false)
    }

    /// Lets the voter take over that can do so soonest. Returns false if there is none. A server that applies no entries can't
    /// answer, so it is the last choice, or none if `must_apply`.
    pub(super) fn hand_over(&mut self, now: Instant, must_apply: bool) -> bool {
        let timeout = self.node.config().settings().election_timeout_min;
        let applies = |id| self.links.about(id, FRESH).is_none_or(|about| !about.is_halted);
        let can_lead = self.node.followers().iter().filter(|follower| {
            self.node.membership().is_voter(follower.id())
                && follower.last_contact().is_some_and(|at| now.since(at) < timeout)
                && (!must_apply || applies(follower.id()))
        });
        let best = can_lead.max_by_key(|follower| (applies(follower.id()), follower.matched()));
        let Some(successor) = best.map(|follower| follower.id()) else { return false };
        if self.node.transferring_to().is_none() {
            // An error means that the successor is no voter any more. The next look finds another one.
            let _ = self.node.transfer_leadership(now, successor);
        }
        true
    }

    /// Ends all threads and calls. When this returns, another server can use the files.
    pub(crate) fn end(mut self, why: &Error) {
        self.end_asks(why);
        self.end_handed(None, why);
        let Self { applier, disk, later, threads, inputs, .. } = self;
        // Other threads may wait, because the queue of inputs is full.
        drop((applier, inputs));
        later.stop();
        // An error means that the thread has already ended.
        let _ = disk.send(Task::Stop);
        for thread in threads {
            thread.join();
        }
    }
}

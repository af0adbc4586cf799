//! The end of a server: it hands over its leadership, and waits for the calls under way.

use std::time::Duration;

use raftarium_core::{Instant, NodeId};

use super::Server;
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
            return self.asks.len() == 0;
        }
        let Some(successor) = self.successor(now) else { return true };
        if self.node.transferring_to().is_none() {
            // An error means that the successor is no voter any more. The next look finds another one.
            let _ = self.node.transfer_leadership(now, successor);
        }
        false
    }

    /// Returns the voter that can take over soonest.
    fn successor(&self, now: Instant) -> Option<NodeId> {
        let timeout = self.node.config().settings().election_timeout_min;
        let followers = self.node.followers().iter();
        let can_lead = followers.filter(|follower| {
            self.node.membership().is_voter(follower.id())
                && follower.last_contact().is_some_and(|at| now.since(at) < timeout)
        });
        can_lead.max_by_key(|follower| follower.matched()).map(|follower| follower.id())
    }

    /// Ends all threads and calls. When this returns, another server can use the files.
    pub(crate) fn end(mut self, why: &Error) {
        self.end_asks(why);
        self.later.stop();
        // Errors mean that the threads have already ended.
        let _ = self.disk.send(Task::Stop);
        let Self { applier, threads, inputs, .. } = self;
        drop(applier);
        drop(inputs);
        for thread in threads {
            thread.join();
        }
    }
}

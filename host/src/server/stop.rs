//! The end of a server: it hands over its leadership, and waits for the calls under way.

use std::time::Duration;

use raftarium_core::{Instant, NodeId};

use super::Server;
use crate::error::Error;
use crate::storage::disk::Task;

/// The time between two looks at a stop.
const PAUSE: Duration = Duration::from_millis(10);
/// The longest wait for a successor, even with a long election timeout.
const HANDOVER_MAX: Duration = Duration::from_secs(10);

/// A stop that has begun.
#[derive(Clone, Copy)]
pub(super) enum Stop {
    /// The program can finish its own work until this time, and the server its snapshot after a switch.
    Delayed(Instant),
    /// The server ends at this time, even if nobody has taken over.
    Ending(Instant),
}

impl Server {
    pub(super) fn begin_stop(&mut self) {
        self.stop.get_or_insert(Stop::Delayed(self.clock.now() + self.stop_timeout));
        self.shared.delays.ask();
    }

    pub(super) fn next_stop(&self) -> Option<Instant> {
        self.stop.is_some().then(|| self.clock.now() + PAUSE)
    }

    /// Goes on with a stop. Returns whether the server can end.
    pub(super) fn has_stopped(&mut self) -> bool {
        let (now, Some(stop)) = (self.clock.now(), self.stop) else { return false };
        match stop {
            Stop::Delayed(until) if now < until && (self.shared.delays.exist() || self.is_saving_switch()) => {
                return false;
            }
            Stop::Delayed(_) => {
                let elections = self.node.config().settings().election_timeout_max * 2;
                self.stop = Some(Stop::Ending(now + elections.min(HANDOVER_MAX)));
            }
            Stop::Ending(until) if now >= until => return true,
            Stop::Ending(_) => {}
        }
        if !self.node.is_leader() {
            // The new leader answers the calls of this program.
            return self.waiting() == 0;
        }
        !self.hand_over(now, |_, _| true)
    }

    /// Lets the fit voter take over that can do so soonest. Returns false if there is none. A server that applies no entries can't
    /// answer, so it is the last choice.
    pub(super) fn hand_over(&mut self, now: Instant, is_fit: impl Fn(&Self, NodeId) -> bool) -> bool {
        let timeout = self.node.config().settings().election_timeout_min;
        let can_lead = self.node.followers().iter().filter(|follower| {
            self.node.membership().is_voter(follower.id())
                && follower.last_contact().is_some_and(|at| now.since(at) < timeout)
                && !self.links.is_broken(follower.id())
                && is_fit(self, follower.id())
        });
        let best = can_lead.max_by_key(|follower| (!self.has_halted(follower.id()), follower.matched()));
        let Some(successor) = best.map(|follower| follower.id()) else { return false };
        if self.node.transferring_to().is_none_or(|chosen| self.links.is_broken(chosen)) {
            // An error means that the successor is no voter any more. The next attempt finds another one.
            let _ = self.node.transfer_leadership(now, successor);
        }
        true
    }

    /// Ends all threads and calls. When this returns, another server can use the files.
    pub(crate) fn end(mut self, why: &Error) {
        self.end_calls(why);
        self.end_awaiting_apply(None, why);
        self.shared.delays.ask();
        let Self { applier, disk, background, threads, watchers, .. } = self;
        drop(applier);
        background.stop();
        // An error means that the thread has already ended.
        let _ = disk.send(Task::Stop);
        for thread in threads {
            thread.join();
        }
        watchers.end_all(why);
    }
}

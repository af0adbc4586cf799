//! Tells the program about the leader and the members, and the followers about commits.

use std::time::Duration;

use raftarium_core::{Instant, LogIndex, NodeId, ReadMode};

use super::Server;
use crate::watch::Feed;

/// A leader waits this long before it announces a commit. The message of a new entry would carry the commit index anyway.
const COMMIT_WAITS: Duration = Duration::from_millis(1);

/// The leader and the members, as one server knows them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Notice {
    /// The leader. `None` during an election, and on a server that is cut off.
    pub leader: Option<u64>,
    /// Whether this server leads. A paused leader can miss its successor for a while, so pass the `term` with each piece of work
    /// that only one server may do, and let the receiver refuse earlier terms.
    pub leads: bool,
    /// The term. No two servers lead in the same one.
    pub term: u64,
    /// The voters.
    pub voters: Vec<u64>,
    /// The members without a vote.
    pub learners: Vec<u64>,
}

#[derive(Default)]
pub(super) struct Notices {
    feeds: Vec<Feed<Notice>>,
    /// The newest commit index, and the time at which the followers must hear of it.
    commit: (LogIndex, Option<Instant>),
}

impl Notices {
    pub(super) fn add(&mut self, feed: Feed<Notice>) {
        self.feeds.push(feed);
    }

    pub(super) const fn next_commit(&self) -> Option<Instant> {
        self.commit.1
    }
}

impl Server {
    pub(super) fn give_notices(&mut self) {
        self.notices.feeds.retain(Feed::is_wanted);
        let (node, numbers) = (&self.node, |ids: &[NodeId]| ids.iter().map(|id| id.0).collect());
        for feed in &mut self.notices.feeds {
            feed.put(Notice {
                leader: node.leader().map(|leader| leader.0),
                leads: node.is_leader(),
                term: node.hard_state().term.0,
                voters: numbers(node.membership().voters()),
                learners: numbers(node.membership().learners()),
            });
        }
    }

    /// Lets the followers hear of a commit before the next heartbeat.
    pub(super) fn announce_commit(&mut self) {
        let (now, commit) = (self.clock.now(), self.node.hard_state().commit);
        let (known, due) = &mut self.notices.commit;
        if std::mem::replace(known, commit) != commit {
            self.timings.committed(commit, now);
            *due = (self.node.is_leader() && !self.node.followers().is_empty()).then(|| now + COMMIT_WAITS);
        } else if due.take_if(|due| *due <= now).is_some() && self.node.log().last().index == commit {
            // This read only starts a round of heartbeats, so the server ignores its result.
            _ = self.node.read(now, ReadMode::Quorum);
        }
    }
}

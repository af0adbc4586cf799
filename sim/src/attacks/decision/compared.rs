//! The values by which a server has acted against a rule.

use alloc::string::String;

use raftarium_core::quorum::majority;
use raftarium_core::sessions::Sequence;
use raftarium_core::{EntryId, NodeId, Skipped, Term};

use crate::model::reason::{Reason, Share, Tally, because};

/// The values that a rule compares, as the deciding server has reported them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compared {
    /// A server votes, leads or commits, although the compared values forbid it. With the rule, it refuses or waits.
    Forbidden {
        /// The term of the election, or of the leader that commits.
        term: Term,
        /// The values: [`Reason::Logs`], [`Reason::Votes`] or [`Reason::Copies`].
        reason: Reason,
    },
    /// A node leaves out a check that would have failed.
    Skipped(Skipped),
    /// A request's number was applied before. Without the rule, the server applies the request again. With the rule, it
    /// only repeats the answer (§8).
    Request {
        /// The entry with the repeated request.
        entry: EntryId,
        /// The earlier entry with the same request.
        first: EntryId,
        /// The number of the request.
        number: Sequence,
        /// The highest number of this client that the server has applied.
        last: Sequence,
        /// The value that the request changes, such as `x=3`. It stays with the rule.
        once: String,
        /// The value after the request is applied again.
        twice: String,
    },
}

impl Compared {
    /// Returns the comparison of `server` as a sentence. `None` if it is about a [single entry](Self::entry), which the
    /// page calls by its write.
    #[must_use]
    pub fn sentence(&self, server: NodeId) -> Option<String> {
        let reason = match self {
            Self::Forbidden { reason: Reason::Votes { votes }, .. }
            | Self::Skipped(Skipped::Members { logged: votes, .. }) => Reason::Votes { votes: simple_majority(votes) },
            Self::Forbidden { reason: Reason::Copies { .. }, .. }
            | Self::Skipped(Skipped::Disk { .. })
            | Self::Request { .. } => return None,
            Self::Forbidden { reason, .. } => reason.clone(),
            Self::Skipped(Skipped::Previous { theirs, own, .. }) => {
                Reason::EntryTerms { index: own.index, leader: theirs.term, own: own.term }
            }
            Self::Skipped(Skipped::Term { theirs, own, .. }) => Reason::StaleTerm { request: *theirs, own: *own },
        };
        Some(because(server, &reason) + ".")
    }

    /// Returns the entry that the decision is about, if it is about a single one.
    #[must_use]
    pub const fn entry(&self) -> Option<EntryId> {
        match *self {
            Self::Forbidden { reason: Reason::Copies { entry, .. }, .. }
            | Self::Skipped(Skipped::Disk { memory: entry, .. })
            | Self::Request { entry, .. } => Some(entry),
            Self::Forbidden { .. } | Self::Skipped(_) => None,
        }
    }
}

/// Returns a count as an attack explains it: against a majority of one group. The old voters of a joint membership
/// are left out.
#[must_use]
pub fn simple_majority(share: &Share) -> Share {
    let electorate = share.electorate.clone();
    let mut servers = electorate.clone();
    servers.retain(|voter| share.servers.contains(voter));

    let voters = Tally { counted: servers.len(), all: electorate.len(), needed: majority(electorate.len()) };
    Share { servers, electorate, voters, outgoing: None }
}

//! The values that each rule compares.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::quorum::majority;
use raftarium_core::sessions::Sequence;
use raftarium_core::{EntryId, LogIndex, NodeId, Term};

use crate::model::reason::{Reason, Share, Tally, because};

/// The values that a rule compares, as the deciding server knows them. `ours` is its own value, and `theirs` comes with
/// a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Compared {
    /// Too few servers have an entry. Without the rule, the leader commits it. With the rule, it waits (§5.3).
    Copies {
        /// The entry.
        entry: EntryId,
        /// The servers of which the leader knows that they have it.
        copies: Count,
    },
    /// A candidate has too few votes. Without the rule, it leads. With the rule, it waits (§5.2).
    Votes {
        /// The term of the election.
        term: Term,
        /// The votes, including its own.
        votes: Count,
    },
    /// The entry before the new ones differs. Without the rule, the follower accepts. With the rule, it refuses (§5.3).
    Previous {
        /// The sender.
        leader: NodeId,
        /// The leader's entry before the new ones.
        theirs: EntryId,
        /// The follower's entry at the same index.
        ours: EntryId,
        /// The new entries.
        entries: Vec<EntryId>,
    },
    /// A candidate's log is older. Without the rule, the server votes for it. With the rule, it refuses (§5.4.1).
    Logs {
        /// The sender.
        candidate: NodeId,
        /// The term of the election.
        term: Term,
        /// The last entry of the candidate.
        theirs: EntryId,
        /// The last entry of the voter.
        ours: EntryId,
    },
    /// A leader has an earlier term. Without the rule, the server obeys it. With the rule, it refuses (§5.1).
    Terms {
        /// The sender.
        leader: NodeId,
        /// The term of the message.
        theirs: Term,
        /// The term of the receiver.
        ours: Term,
        /// The entries in the message.
        entries: Vec<EntryId>,
        /// The first index at which they replace the receiver's entries, if they do.
        replaces: Option<LogIndex>,
    },
    /// An entry has an earlier term than its leader. Without the rule, the leader commits it. With the rule, it waits
    /// for an entry of its own term (§5.4.2).
    EntryTerm {
        /// The entry.
        entry: EntryId,
        /// The term of the leader.
        term: Term,
        /// The servers of which the leader knows that they have the entry.
        copies: Count,
    },
    /// An entry is only in memory. Without the rule, it counts as a copy. With the rule, it waits for the disk (Figure
    /// 2).
    Disk {
        /// The leader that gets the reply. `None` if the server leads, and counts its own copy.
        leader: Option<NodeId>,
        /// The entry.
        memory: EntryId,
        /// The last index on the disk.
        disk: LogIndex,
    },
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
    /// The log has a newer list of members. Without the rule, a candidate wins by the old list. With the rule, it has
    /// too few votes (§6).
    Members {
        /// The term of the election.
        term: Term,
        /// The votes by the list that the candidate has applied.
        old: Count,
        /// The votes by the last list in its log.
        new: Count,
    },
}

impl Compared {
    /// Returns the comparison of `server` as a sentence. `None` if it is about a [single entry](Self::entry), which the
    /// page calls by its write.
    #[doc(hidden)]
    #[must_use]
    pub fn sentence(&self, server: NodeId) -> Option<String> {
        let reason = match *self {
            Self::Votes { ref votes, .. } | Self::Members { new: ref votes, .. } => {
                Reason::Votes { votes: votes.share() }
            }
            Self::Previous { theirs, ours, .. } => {
                Reason::EntryTerms { index: ours.index, leader: theirs.term, own: ours.term }
            }
            Self::Logs { candidate, theirs, ours, .. } => Reason::Logs { candidate, theirs, own: ours },
            Self::Terms { theirs, ours, .. } => Reason::StaleTerm { request: theirs, own: ours },
            Self::Copies { .. } | Self::EntryTerm { .. } | Self::Disk { .. } | Self::Request { .. } => return None,
        };
        Some(because(server, &reason) + ".")
    }

    /// Returns the entry that the decision is about, if it is about a single one.
    #[must_use]
    pub const fn entry(&self) -> Option<EntryId> {
        match *self {
            Self::Copies { entry, .. }
            | Self::EntryTerm { entry, .. }
            | Self::Disk { memory: entry, .. }
            | Self::Request { entry, .. } => Some(entry),
            Self::Votes { .. }
            | Self::Previous { .. }
            | Self::Logs { .. }
            | Self::Terms { .. }
            | Self::Members { .. } => None,
        }
    }
}

/// The voters that count for a decision, among all voters.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Count {
    /// The voters that have the entry, or have given their vote.
    pub counted: Vec<NodeId>,
    /// All voters.
    pub voters: Vec<NodeId>,
}

impl Count {
    pub(super) fn of(share: &Share) -> Self {
        let mut counted = share.electorate.clone();
        counted.retain(|voter| share.servers.contains(voter));
        Self { counted, voters: share.electorate.clone() }
    }

    fn share(&self) -> Share {
        let voters = Tally { counted: self.counted.len(), all: self.voters.len(), needed: majority(self.voters.len()) };
        Share { servers: self.counted.clone(), electorate: self.voters.clone(), voters, outgoing: None }
    }

    /// Returns the size of a majority.
    #[must_use]
    pub const fn needed(&self) -> usize {
        majority(self.voters.len())
    }

    /// Whether the counted voters are a majority.
    #[must_use]
    pub const fn is_majority(&self) -> bool {
        self.counted.len() >= self.needed()
    }
}

//! A part of the voters, in words.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{Membership, NodeId};

use crate::model::text::list;

/// More names than these don't fit into a line.
const NAMES_MAX: usize = 5;

/// The voters that have voted, or that have an entry. It is displayed as `3 of 5`.
#[derive(Clone, Debug)]
pub(super) struct Share {
    pub(super) voters: Vec<NodeId>,
    membership: Membership,
}

impl Share {
    pub(super) fn of(membership: &Membership, counts: impl Fn(NodeId) -> bool) -> Self {
        let voters = membership.all().into_iter().filter(|id| membership.is_voter(*id) && counts(*id)).collect();
        Self { voters, membership: membership.clone() }
    }

    pub(super) fn is_majority(&self) -> bool {
        !self.voters.is_empty() && self.membership.vote_result(|id| Some(self.voters.contains(&id))) == VoteResult::Won
    }

    /// Describes the rest of the way to a majority: `one more`.
    pub(super) fn missing(&self) -> String {
        if self.membership.is_joint() {
            return "a majority of both".into();
        }
        match (self.membership.voters().len() / 2 + 1).saturating_sub(self.voters.len()) {
            1 => "one more".into(),
            missing => format!("{missing} more"),
        }
    }

    fn among(&self, voters: &[NodeId]) -> String {
        format!("{} of {}", voters.iter().filter(|id| self.voters.contains(id)).count(), voters.len())
    }
}

impl fmt::Display for Share {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let new = self.among(self.membership.voters());
        if self.membership.is_joint() {
            write!(f, "{} old and {new} new", self.among(self.membership.outgoing()))
        } else {
            f.write_str(&new)
        }
    }
}

/// Names a few servers, or counts many.
pub(super) fn names(servers: &[NodeId]) -> String {
    if servers.len() > NAMES_MAX { format!("{} servers", servers.len()) } else { list(servers) }
}

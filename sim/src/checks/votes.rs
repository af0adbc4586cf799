//! One Vote Per Term (§5.2).

use alloc::vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Ballot, Body, Message, NodeId, Term, VoteReply, VoteRequest};

use super::Finding;
use super::breach::{Breach, Misstep};
use crate::model::rule::Rule;

/// Each server's vote in each term, according to the messages that it sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Votes {
    /// Ordered by term, so that new votes go to the end.
    given: Sorted<(Term, NodeId), NodeId>,
}

impl Votes {
    pub(super) fn copy_bytes(&self) -> usize {
        self.given.len() * 2 * size_of::<(NodeId, Term, NodeId)>()
    }

    /// Checks a message as it leaves its sender.
    pub(super) fn check(&mut self, message: &Message) -> Option<Finding> {
        let (voter, term) = (message.from, message.term);
        let candidate = match &message.body {
            Body::VoteReply(VoteReply { pre_vote: false, granted: true, .. }) => message.to,
            // A candidate votes for itself.
            Body::VoteRequest(VoteRequest { ballot: Ballot::Vote | Ballot::Transfer, .. }) => voter,
            _ => return None,
        };
        let first = *self.given.entry((term, voter)).or_insert(candidate);
        (first != candidate).then(|| Finding {
            rule: Rule::OneVotePerTerm,
            servers: vec![voter],
            breach: Breach::Server(voter, Misstep::VotedTwice { first, second: candidate, term }),
        })
    }
}

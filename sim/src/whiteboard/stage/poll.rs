//! Asks copies of the servers for their votes, so that an election knows its voters before it begins.

use alloc::vec::Vec;

use raftarium_core::{Ballot, Body, EntryId, Event, Header, Message, NodeId, Output, Term, VoteRequest};

use super::ManualWorld;
use super::effects::Decided;

/// The answers that a candidate would get.
pub(crate) struct Poll {
    pub(crate) candidate: NodeId,
    pub(crate) term: Term,
    /// The members that the candidate knows.
    pub(crate) members: Vec<NodeId>,
    /// The servers that the step names, or else all members.
    pub(crate) asked: Vec<NodeId>,
    /// All other servers, also those that are not asked.
    pub(crate) responses: Vec<(NodeId, Response)>,
}

/// What a server does with a vote request.
pub(crate) enum Response {
    Crashed,
    Unreachable,
    NoMember,
    Decides(Decided),
}

impl ManualWorld {
    /// Returns the answers for a step `wins`. `None` if the server can't even start that election.
    pub(crate) fn poll(&self, candidate: NodeId, term: Option<Term>, named: Option<&[NodeId]>) -> Option<Poll> {
        if !self.exists(candidate) {
            return None;
        }
        let (term, members) = (term.unwrap_or(self.last_term().next()), self.members(candidate));
        if !self.is_up(candidate) || term <= self.term(candidate) || members.is_empty() {
            return None;
        }

        let others = self.ids().filter(|voter| *voter != candidate);
        let responses = others.filter_map(|voter| Some((voter, self.response(candidate, term, voter)?))).collect();
        Some(Poll { candidate, term, asked: named.unwrap_or(&members).to_vec(), members, responses })
    }

    /// Asks a copy of a voter for its vote.
    pub(super) fn response(&self, candidate: NodeId, term: Term, voter: NodeId) -> Option<Response> {
        let Some(mut node) = self.world.node(voter).cloned() else { return Some(Response::Crashed) };
        if !self.reaches(candidate, voter) {
            return Some(Response::Unreachable);
        }
        if !self.members(candidate).contains(&voter) {
            return Some(Response::NoMember);
        }

        let last = self.world.node(candidate)?.log().last();
        let request = VoteRequest { ballot: Ballot::Vote, last, commit: EntryId::ZERO, priority: 0, round: 0 };
        let body = Body::VoteRequest(request);
        node.receive(self.world.now(), Message { header: Header::default(), from: candidate, to: voter, term, body })
            .ok()?;

        while let Some(output) = node.poll() {
            if let Output::Event(event @ (Event::VoteGranted { .. } | Event::VoteRefused { .. })) = output {
                return Some(Response::Decides(Decided { server: voter, event, reason: node.take_reason()? }));
            }
        }
        None
    }
}

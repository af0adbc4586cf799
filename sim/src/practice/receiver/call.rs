//! Gives a request to the core, and to servers with a misconception.

use alloc::vec::Vec;
use core::ops::Range;

use raftarium_core::{
    AppendReply, AppendRequest, Ballot, Body, Boot, Config, DurableState, Entry, EntryId, HardState, Header, Instant,
    LogIndex, Membership, Message, Node, NodeId, Output, Payload, Settings, Term, VoteRequest,
};

use super::{Form, SERVERS};
use crate::explanations::figure::{self, Figure};
use crate::model::naming::Naming;
use crate::outlook::log::Log;
use crate::practice::Misconception;
use crate::practice::logs::length;
use crate::whiteboard::id_of;

/// A RequestVote or an AppendEntries.
pub(super) struct Call {
    pub(super) form: Form,
    pub(super) from: NodeId,
    pub(super) term: Term,
    /// The candidate's last entry, or the entry before the new ones.
    pub(super) anchor: EntryId,
    pub(super) entries: Vec<EntryId>,
    pub(super) commit: LogIndex,
}

#[derive(Clone)]
pub(super) struct Receiver {
    pub(super) id: NodeId,
    pub(super) log: Log,
    pub(super) state: HardState,
}

/// The effect of a call.
pub(super) struct Reaction {
    pub(super) is_yes: bool,
    /// The indexes of the deleted entries.
    pub(super) deleted: Range<u64>,
    pub(super) after: Receiver,
}

fn entry(id: EntryId) -> Entry {
    Entry { id, payload: Payload::NoOp }
}

impl Receiver {
    fn node(&self) -> Option<Node> {
        let empty = DurableState::new(Membership::new((0..SERVERS).map(id_of)).ok()?);
        let disk = DurableState { hard_state: self.state, entries: self.log.entries().map(entry).collect(), ..empty };
        let mut node = Node::start(self.id, Config::new(Settings::plain()).ok()?, disk, Boot(1), Instant::ZERO).ok()?;

        node.observe();
        while node.poll().is_some() {}
        Some(node)
    }
}

impl Call {
    fn message(&self, to: NodeId) -> Message {
        let body = if self.form == Form::Vote {
            let (ballot, last) = (Ballot::Vote, self.anchor);
            Body::VoteRequest(VoteRequest { ballot, last, commit: EntryId::ZERO, priority: 0, round: 0 })
        } else {
            let entries = self.entries.iter().copied().map(entry).collect();
            Body::AppendRequest(AppendRequest { prev: self.anchor, entries, commit: self.commit, round: 0 })
        };
        Message { header: Header::default(), from: self.from, to, term: self.term, body }
    }

    /// Returns the fields of the call, and the receiver's rules with their answers.
    pub(super) fn figure(&self, receiver: &Receiver) -> Option<Figure> {
        Some(figure::judge(&receiver.node()?, Instant::ZERO, &self.message(receiver.id), Naming::IDS)?.0)
    }

    /// Lets the core handle the call. `None` if no correct server can get into this situation.
    pub(super) fn reaction(&self, receiver: &Receiver) -> Option<Reaction> {
        let mut node = receiver.node()?;
        node.receive(Instant::ZERO, self.message(receiver.id)).ok()?;

        let mut is_yes = false;
        while let Some(output) = node.poll() {
            let Output::Send { message, .. } = output else { continue };
            is_yes = match message.body {
                Body::VoteReply(reply) => reply.granted,
                body => matches!(body, Body::AppendReply(AppendReply::Accepted { .. })),
            };
        }

        let log = Log::from_iter(node.log().entries().iter().map(|entry| entry.id.term));
        let deleted = log.agreement(&receiver.log).0 + 1..length(&receiver.log) + 1;
        Some(Reaction { is_yes, deleted, after: Receiver { id: receiver.id, log, state: node.hard_state() } })
    }

    /// Returns the reaction that somebody with a misconception expects: the core handles the call without the fact
    /// that they overlook, and their own rule then changes the result.
    pub(super) fn believed(&self, belief: Misconception, receiver: &Receiver) -> Option<Reaction> {
        use Misconception as M;
        let (own, last) = (receiver.state, receiver.log.last());

        let mut seen = receiver.clone();
        match belief {
            M::IgnoresTerm if own.term > self.term => (seen.state.term, seen.state.vote) = (self.term, None),
            M::VotesTwice => seen.state.vote = None,
            M::VoteOutlastsTerm => seen.state.term = own.term.max(self.term),
            M::LongestLog | M::OnlyLastTerm => seen.log = Log::default(),
            _ => {}
        }
        let mut it = self.reaction(&seen)?;

        let end = self.entries.last().copied().unwrap_or(self.anchor);
        let is_current = own.term <= self.term;
        match belief {
            M::LongestLog => it.is_yes &= last.index <= end.index,
            M::OnlyLastTerm => it.is_yes &= last.term <= end.term,
            M::RefusesRepetition if self.form == Form::Vote => it.is_yes &= it.after.state != own,
            M::RefusesRepetition => it.is_yes &= !receiver.log.contains(end),
            M::OnlyIndexMatches => it.is_yes = is_current && last.index >= self.anchor.index,
            M::RefusesConflict => it.is_yes &= it.deleted.is_empty(),
            M::RefusesNewerTerm => it.is_yes &= own.term == self.term,
            M::AlwaysTruncates if it.is_yes => it.deleted.start = it.deleted.start.min(end.index.0 + 1),
            M::OnlyOverwrites => it.deleted.end = end.index.0 + 1,
            M::DeletesOnRefusal if is_current && !it.is_yes => it.deleted.start = self.anchor.index.0,
            M::CommitsToLeaderCommit if it.is_yes => it.after.state.commit = self.commit,
            M::CommitsOnRefusal if is_current => it.after.state.commit = self.commit.min(end.index),
            M::CommitsAllMatching if it.is_yes => it.after.state.commit = end.index,
            _ => {}
        }
        Some(it)
    }
}

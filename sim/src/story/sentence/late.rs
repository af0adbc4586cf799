//! Sentences about late and repeated messages.
//!
//! A node reports all ignored messages with the same event. The records before that event tell the reason.

use alloc::format;
use alloc::string::String;

use raftarium_core::{Event, NodeId, Role, Term};

use crate::model::address::Address;
use crate::model::packet::{Glimpse, PacketKind};
use crate::model::reason::{Reason, because};
use crate::model::trace::{Record, TraceEvent};
use crate::story::packet;

/// Why a message has no effect on its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ignored {
    /// The receiver is in this later term.
    OldTerm(Term),
    /// The candidate has counted an earlier reply of the same voter.
    AlreadyCounted,
    /// The candidate has won without this reply.
    AlreadyWon,
    /// The receiver is no longer a candidate.
    ElectionOver,
    /// The receiver no longer asks for pre-votes.
    PreVoteOver,
    /// The reply does not belong to the current pre-vote.
    OtherPreVote,
    /// The reply belongs to an earlier request.
    EarlierRequest,
    /// The reply is for a leader.
    NotLeader,
    /// The sender of a vote is no voter.
    NoVoter,
    /// The sender is no member.
    NoMember,
    /// The leader already sends a snapshot to this follower.
    SendsSnapshot,
    /// The follower already receives a newer snapshot.
    NewerSnapshot,
}

/// Returns why the message in `record` has no effect. `None` if it has one, or if the records don't tell.
#[must_use]
pub fn ignored(record: &Record, records: &[Record]) -> Option<Ignored> {
    let TraceEvent::Node { server, event } = &record.what else { return None };
    let past = Past::of(*server, record, records);
    match *event {
        Event::StaleIgnored { from, term } => past.ignored(from, term),
        Event::VoteCounted { from, .. } | Event::PreVoteCounted { from, .. } => {
            past.has_counted(from).then_some(Ignored::AlreadyCounted)
        }
        _ => None,
    }
}

/// Returns the sentence about a message that is [`ignored`].
pub(super) fn sentence(record: &Record, records: &[Record]) -> Option<String> {
    let ignored = ignored(record, records)?;
    let TraceEvent::Node { server, ref event } = record.what else { return None };
    if let Event::VoteCounted { from, votes, needed, .. } | Event::PreVoteCounted { from, votes, needed, .. } = event {
        return Some(format!(
            "{server} has already counted the reply of {from}, and stays at {votes} of the {needed} that it needs."
        ));
    }

    let Event::StaleIgnored { from, term } = *event else { return None };
    let what = Past::of(server, record, records).arrived(from, term)?;
    let reason: &str = match ignored {
        Ignored::OldTerm(own) => &because(server, &Reason::StaleTerm { request: term, own }),
        Ignored::AlreadyWon if what.kind == (PacketKind::VoteReply { granted: true }) => {
            return Some(format!("{server} has already won term {term}, and no longer needs the vote of {from}."));
        }
        Ignored::AlreadyWon => "the election is already won",
        Ignored::AlreadyCounted => "it is already counted",
        Ignored::ElectionOver => "the election is over",
        Ignored::OtherPreVote => "it doesn't belong to the current pre-vote",
        Ignored::PreVoteOver => "the pre-vote is over",
        Ignored::EarlierRequest => "it answers an earlier request",
        Ignored::NotLeader => "only a leader needs it",
        Ignored::NoVoter => "the sender is no voter",
        Ignored::NoMember => "the sender is no member",
        Ignored::SendsSnapshot => "a snapshot is on its way",
        Ignored::NewerSnapshot => "a newer snapshot is arriving",
    };
    Some(format!("{server} ignores {} from {from}: {reason}.", packet::with_article(what)))
}

/// The records before an event of a server.
struct Past<'a> {
    server: NodeId,
    record: &'a Record,
    before: &'a [Record],
}

impl<'a> Past<'a> {
    fn of(server: NodeId, record: &'a Record, records: &'a [Record]) -> Self {
        Self { server, record, before: &records[..records.partition_point(|earlier| earlier.id < record.id)] }
    }

    /// Explains why the server ignores a message of `term`. `None` if the records don't tell.
    fn ignored(&self, from: NodeId, term: Term) -> Option<Ignored> {
        let what = self.arrived(from, term)?;
        let (role, own) = (self.role(), self.term()?);
        Some(match what.kind {
            // The term of a pre-vote belongs to no election.
            PacketKind::PreVoteReply { .. } if role == Role::PreCandidate => Ignored::OtherPreVote,
            PacketKind::PreVoteReply { .. } => Ignored::PreVoteOver,
            _ if term < own => Ignored::OldTerm(own),
            PacketKind::VoteReply { .. } if role == Role::Leader => Ignored::AlreadyWon,
            PacketKind::VoteReply { .. } if role == Role::Candidate => Ignored::NoVoter,
            PacketKind::VoteReply { .. } => Ignored::ElectionOver,
            PacketKind::AppendReply { .. } | PacketKind::SnapshotReply if role != Role::Leader => Ignored::NotLeader,
            PacketKind::AppendReply { accepted: false } if self.sends_snapshot(from) => Ignored::SendsSnapshot,
            PacketKind::AppendReply { accepted: false } if !self.has_removed(from) => Ignored::EarlierRequest,
            PacketKind::AppendReply { .. } | PacketKind::SnapshotReply => Ignored::NoMember,
            PacketKind::Snapshot { .. } => Ignored::NewerSnapshot,
            _ => return None,
        })
    }

    /// Whether the server has already counted a reply of `voter` in its current election or pre-vote.
    fn has_counted(&self, voter: NodeId) -> bool {
        let counted = self.events().find_map(|event| match event {
            Event::VoteCounted { from, .. } | Event::PreVoteCounted { from, .. } if *from == voter => Some(true),
            Event::ElectionStarted { .. } | Event::PreVoteStarted { .. } => Some(false),
            _ => None,
        });
        counted == Some(true)
    }

    /// Returns the message that caused the event. A host that collects inputs names only the last one.
    fn arrived(&self, sender: NodeId, term: Term) -> Option<Glimpse> {
        let cause = |record: &Record| {
            self.before.get(usize::try_from(record.cause?.0.checked_sub(self.before.first()?.id.0)?).ok()?)
        };
        let arrival = cause(self.record).filter(|arrival| arrival.at == self.record.at)?;
        match (&arrival.what, &cause(arrival)?.what) {
            (TraceEvent::Delivered { .. }, &TraceEvent::Sent { from, what, .. }) => {
                (from == Address::Server(sender) && what.term == Some(term)).then_some(what)
            }
            _ => None,
        }
    }

    /// Returns the records of the server, the latest first.
    fn own(&self) -> impl Iterator<Item = &'a TraceEvent> {
        self.before.iter().rev().map(|record| &record.what).filter(|what| what.server() == Some(self.server))
    }

    fn events(&self) -> impl Iterator<Item = &'a Event> {
        self.own().filter_map(|what| if let TraceEvent::Node { event, .. } = what { Some(event) } else { None })
    }

    fn term(&self) -> Option<Term> {
        self.own().find_map(|what| match what {
            TraceEvent::Started { hard_state, .. } => Some(hard_state.term),
            TraceEvent::Node { event: Event::TermAdvanced { to: term, .. }, .. }
            | TraceEvent::Node { event: Event::ElectionStarted { term, .. }, .. } => Some(*term),
            _ => None,
        })
    }

    fn role(&self) -> Role {
        let role = self.own().find_map(|what| match what {
            TraceEvent::Started { .. } | TraceEvent::Node { event: Event::SteppedDown { .. }, .. } => {
                Some(Role::Follower)
            }
            TraceEvent::Node { event: Event::PreVoteStarted { .. }, .. } => Some(Role::PreCandidate),
            TraceEvent::Node { event: Event::ElectionStarted { .. }, .. } => Some(Role::Candidate),
            TraceEvent::Node { event: Event::BecameLeader { .. }, .. } => Some(Role::Leader),
            _ => None,
        });
        role.unwrap_or(Role::Follower)
    }

    /// Whether the leader has sent a part of a snapshot since the last progress of the follower.
    fn sends_snapshot(&self, follower: NodeId) -> bool {
        let sends = self.own().find_map(|what| match what {
            TraceEvent::Sent { to, what: Glimpse { kind: PacketKind::Snapshot { .. }, .. }, .. } => {
                (*to == Address::Server(follower)).then_some(true)
            }
            TraceEvent::Node { event: Event::Matched { peer, .. }, .. } if *peer == follower => Some(false),
            TraceEvent::Node { event: Event::BecameLeader { .. }, .. } => Some(false),
            _ => None,
        });
        sends == Some(true)
    }

    fn has_removed(&self, peer: NodeId) -> bool {
        let removed = self.events().find_map(|event| match event {
            Event::MembershipChanged { membership } => Some(!membership.has(peer)),
            _ => None,
        });
        removed == Some(true)
    }
}

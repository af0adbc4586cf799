//! Sentences about late and repeated messages.
//!
//! A node reports all ignored messages with the same event. The records before that event tell the reason.

use alloc::format;
use alloc::string::String;

use raftarium_core::{Event, NodeId, Role, Term};

use crate::model::address::Address;
use crate::model::packet::{Glimpse, PacketKind};
use crate::model::trace::{Record, TraceEvent};
use crate::words::story::packet;

/// The records before an event of a server.
pub(super) struct Past<'a> {
    server: NodeId,
    record: &'a Record,
    before: &'a [Record],
}

impl<'a> Past<'a> {
    pub(super) fn of(server: NodeId, record: &'a Record, records: &'a [Record]) -> Self {
        Self { server, record, before: &records[..records.partition_point(|earlier| earlier.id < record.id)] }
    }

    /// Explains why the server ignores a message of `term`. `None` if the records don't tell.
    pub(super) fn ignored(&self, from: NodeId, term: Term) -> Option<String> {
        let (server, what) = (self.server, self.arrived(from, term)?);
        let (role, own) = (self.role(), self.term()?);
        let reason = match what.kind {
            // The term of a pre-vote belongs to no election.
            PacketKind::PreVoteReply { .. } if role == Role::PreCandidate => {
                "it doesn't belong to the current pre-vote"
            }
            PacketKind::PreVoteReply { .. } => "the pre-vote is over",
            _ if term < own => {
                return Some(format!(
                    "{server} ignores an old message from {from}: term {term} is older than term {own}."
                ));
            }
            PacketKind::VoteReply { granted: true } if role == Role::Leader => {
                return Some(format!("{server} has already won term {term}, and no longer needs the vote of {from}."));
            }
            PacketKind::VoteReply { .. } if role == Role::Leader => "the election is already won",
            PacketKind::VoteReply { .. } if role == Role::Candidate => "the sender is no voter",
            PacketKind::VoteReply { .. } => "the election is over",
            PacketKind::AppendReply { .. } | PacketKind::SnapshotReply if role != Role::Leader => {
                "only a leader needs it"
            }
            PacketKind::AppendReply { accepted: false } if self.sends_snapshot(from) => "a snapshot is on its way",
            PacketKind::AppendReply { accepted: false } if !self.has_removed(from) => "it answers an earlier request",
            PacketKind::AppendReply { .. } | PacketKind::SnapshotReply => "the sender is no member",
            PacketKind::Snapshot { .. } => "a newer snapshot is arriving",
            _ => "it no longer applies",
        };
        Some(format!("{server} ignores {} from {from}: {reason}.", packet::with_article(what)))
    }

    /// Whether the server has already counted a reply of `voter` in its current election or pre-vote.
    pub(super) fn has_counted(&self, voter: NodeId) -> bool {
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

//! One candidate's attempt to win a term: who was asked, who voted, and who refused for which reason.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::discriminant;

use raftarium_core::{ElectionReason, Event, Instant, Membership, NodeId, Role, Term};

use super::meter::{Counts, Meter};
use super::servers::Servers;
use super::words::{Decided, Words, names};
use crate::model::packet::{Glimpse, PacketKind};
use crate::model::reason::{Decision, Reason, Share};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;

#[derive(Clone, Debug)]
pub(super) struct Campaign {
    pub(super) began: RecordId,
    pub(super) at: Instant,
    pub(super) candidate: NodeId,
    /// [`Role::Candidate`], or [`Role::PreCandidate`] for a pre-vote.
    pub(super) role: Role,
    pub(super) term: Term,
    /// Whether a rival has won the term in the meantime.
    pub(super) is_beaten: bool,
    pub(super) reason: ElectionReason,
    /// `None` if the kept part of the trace doesn't tell the voters.
    membership: Option<Membership>,
    /// The number of votes that replaces the majority under a changed rule.
    quorum: Option<usize>,
    /// The voters that have received the request.
    asked: Vec<NodeId>,
    /// The voters that have granted their vote, even if it never arrives.
    granted: Vec<NodeId>,
    /// The votes that the candidate has counted.
    counted: Vec<NodeId>,
    refusals: Vec<Decided>,
}

impl Campaign {
    /// Returns the campaign that starts in `record`, if one does.
    pub(super) fn start(record: &Record, servers: &Servers) -> Option<Self> {
        let TraceEvent::Node { server: candidate, ref event } = record.what else { return None };
        let (role, term, reason) = match *event {
            Event::PreVoteStarted { term, reason } => (Role::PreCandidate, term, reason),
            Event::ElectionStarted { term, reason, .. } => (Role::Candidate, term, reason),
            _ => return None,
        };
        Some(Self {
            began: record.id,
            at: record.at,
            candidate,
            role,
            term,
            is_beaten: false,
            reason,
            membership: servers.membership(candidate).cloned(),
            quorum: servers.mistakes(candidate).votes_to_win(),
            asked: Vec::new(),
            granted: Vec::from([candidate]),
            counted: Vec::from([candidate]),
            refusals: Vec::new(),
        })
    }

    pub(super) fn read(&mut self, record: &Record, timeline: &Timeline) {
        let (server, event) = match &record.what {
            TraceEvent::Node { server, event } => (*server, event),
            TraceEvent::Delivered { to, .. } if self.is_request(record, timeline) => {
                return self.asked.extend(to.server());
            }
            _ => return,
        };

        match *event {
            Event::VoteCounted { from, granted: true, .. } | Event::PreVoteCounted { from, granted: true, .. }
                if server == self.candidate && !self.counted.contains(&from) =>
            {
                self.counted.push(from);
            }
            Event::VoteGranted { to, term } if to == self.candidate && term == self.term => self.granted.push(server),
            // A refusal names no term, and may answer a late request of an earlier campaign.
            Event::VoteRefused { to, .. } | Event::VoteIgnored { from: to, .. }
                if to == self.candidate && self.asked.contains(&server) && !self.has_decided(server) =>
            {
                self.refusals.extend(Decided::of(record, timeline));
            }
            _ => {}
        }
    }

    /// Whether the message in `arrival` is the request of this campaign.
    fn is_request(&self, arrival: &Record, timeline: &Timeline) -> bool {
        let sending = arrival.cause.and_then(|cause| timeline.record(cause));
        let Some(Record { what: TraceEvent::Sent { from, what, .. }, .. }) = sending else { return false };
        let kind = if self.role == Role::Candidate { PacketKind::VoteRequest } else { PacketKind::PreVoteRequest };
        from.server() == Some(self.candidate) && *what == Glimpse { kind, term: Some(self.term) }
    }

    fn has_decided(&self, voter: NodeId) -> bool {
        self.granted.contains(&voter) || self.counted.contains(&voter) || self.refusal_of(voter).is_some()
    }

    fn refusal_of(&self, voter: NodeId) -> Option<&Reason> {
        self.refusals().find(|refusal| refusal.server == voter).map(|refusal| &refusal.reason)
    }

    fn refusals(&self) -> impl DoubleEndedIterator<Item = &Decision> {
        self.refusals.iter().map(|refusal| &refusal.decision)
    }

    fn share(&self, counts: &dyn Fn(NodeId) -> bool) -> Option<Share> {
        Some(Share::of(self.membership.as_ref()?, counts).needing(self.quorum))
    }

    fn is_enough(&self, counts: &dyn Fn(NodeId) -> bool) -> bool {
        self.share(counts).is_some_and(|share| share.is_enough())
    }

    /// Whether this is a real election for `term`, and no pre-vote.
    pub(super) fn runs_for(&self, term: Term) -> bool {
        self.role == Role::Candidate && self.term == term
    }

    pub(super) fn votes(&self) -> Option<Share> {
        self.share(&|voter| self.counted.contains(&voter))
    }

    /// Returns the number of votes that have arrived.
    pub(super) const fn counted(&self) -> usize {
        self.counted.len()
    }

    pub(super) fn meter(&self) -> Option<Meter> {
        let counts = if self.role == Role::PreCandidate { Counts::PreVotes } else { Counts::Votes };
        Some(Meter::new(counts, self.candidate, self.term, self.membership.as_ref()?, &self.counted, self.quorum))
    }

    /// Returns the number of granted votes, including the ones that have not arrived.
    pub(super) fn support(&self) -> usize {
        self.share(&|voter| self.granted.contains(&voter)).map_or(0, |share| share.servers.len())
    }

    /// Whether a majority has granted its votes, even if they have not arrived.
    pub(super) fn is_chosen(&self) -> bool {
        self.is_enough(&|voter| self.granted.contains(&voter))
    }

    /// Returns the voters that have not refused, but whose votes have not arrived.
    pub(super) fn silent_voters(&self) -> Vec<NodeId> {
        let silent = self.share(&|voter| !self.counted.contains(&voter) && self.refusal_of(voter).is_none());
        silent.map(|silent| silent.servers).unwrap_or_default()
    }

    /// Returns the first refusal of the most frequent kind, if refusals have cost the candidate its majority.
    pub(super) fn deciding_refusal(&self) -> Option<&Decision> {
        if self.is_chosen()
            || !self.is_enough(&|voter| self.counted.contains(&voter) || self.refusal_of(voter).is_some())
        {
            return None;
        }
        self.refusals().rev().max_by_key(|refusal| {
            self.refusals().filter(|other| discriminant(&other.reason) == discriminant(&refusal.reason)).count()
        })
    }

    /// Whether the votes that went to rivals would have completed a majority.
    fn lacks_votes_of_rivals(&self) -> bool {
        self.is_enough(&|voter| {
            self.granted.contains(&voter) || matches!(self.refusal_of(voter), Some(Reason::AlreadyVoted { .. }))
        })
    }

    /// Tells why the campaign began.
    pub(super) fn cause(&self) -> String {
        let candidate = self.candidate;
        match self.reason {
            ElectionReason::Timeout => format!("{candidate} heard from no leader before its timer ran out."),
            ElectionReason::Requested => format!("{candidate} was told to start an election."),
            ElectionReason::Transfer => format!("The leader asked {candidate} to take over."),
        }
    }

    /// States the first refusal of each kind, and names the other voters that refuse by the same rule.
    pub(super) fn explain_refusals(&self, words: &mut Words) {
        for refusal in &self.refusals {
            let kind = discriminant(&refusal.decision.reason);
            let alike = self.refusals().filter(|other| discriminant(&other.reason) == kind);
            let mut voters: Vec<NodeId> = alike.map(|other| other.server).collect();
            if voters.remove(0) != refusal.decision.server {
                continue;
            }

            words.add_decision(refusal);
            if !voters.is_empty() {
                voters.sort_unstable();
                words.add_reason(format!("The same rule stops {}.", names(&voters)));
            }
        }
    }
}

/// Whether the candidates of one term have split the vote: a majority has voted, but not for the same candidate.
///
/// Two candidates in a minority don't split the vote, because neither could have won alone.
pub(super) fn is_split_vote(campaigns: &[&Campaign]) -> bool {
    campaigns.len() > 1
        && campaigns.iter().any(|campaign| campaign.lacks_votes_of_rivals())
        && !campaigns.iter().any(|campaign| campaign.is_chosen())
}

/// Returns the votes of the candidate `best`, together with the votes of its strongest rival among `campaigns`.
pub(super) fn meter_of_contest(best: &Campaign, campaigns: &[&Campaign]) -> Option<Meter> {
    let mut meter = best.meter()?.with_candidate();

    // A joint membership already fills both rows.
    let rivals = campaigns.iter().rev().filter(|it| it.candidate != best.candidate);
    let rival = rivals.max_by_key(|it| it.counted()).and_then(|it| it.meter());
    if let Some(rival) = rival.filter(|rival| rival.groups.len() == 1 && meter.groups.len() == 1) {
        meter.rival = Some(Box::new(rival.with_candidate()));
    }
    Some(meter)
}

/// Names the candidates in ascending order.
pub(super) fn candidates(campaigns: &[&Campaign]) -> String {
    let mut candidates: Vec<NodeId> = campaigns.iter().map(|campaign| campaign.candidate).collect();
    candidates.sort_unstable();
    names(&candidates)
}

//! Explains which votes a candidate lacks in its current round, and why (§5.2, §6).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Deadline, Event, NodeId, Role, Term, Timer};

use super::look::Look;
use super::{Cause, Thing, quorum, server};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::naming::Naming;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::reason::{Reason, Share, counted, quorum_name, section};
use crate::model::text::subject;
use crate::model::trace::{LossReason, Record, RecordId, TraceEvent};
use crate::story::{list, seconds};
use crate::world::view::ServerView;

/// The reason why a candidate has no reply from a voter.
#[derive(Clone, Copy, PartialEq)]
enum Silence {
    Down,
    Paused,
    /// The candidate has not sent the request yet.
    NotAsked,
    /// The link to the voter is cut.
    CutThere,
    /// The link back to the candidate is cut.
    CutBack,
    RequestLost,
    ReplyLost,
    RequestHeld,
    ReplyHeld,
    RequestUnderWay,
    ReplyUnderWay,
    /// The voter has received the request, and has not replied.
    Deciding,
    Unknown,
}

/// Counts the votes of a candidate, and explains the missing ones.
pub(super) fn missing(look: &Look<'_>, server: &ServerView) -> Vec<Cause> {
    let id = server.id;
    let pre = server.role == Some(Role::PreCandidate);
    let term = if pre { server.term.next() } else { server.term };
    let stood = look.last_event(id, &|event| match event {
        Event::ElectionStarted { term: of, .. } => !pre && *of == term,
        Event::PreVoteStarted { term: of, .. } => pre && *of == term,
        _ => false,
    });
    let vote = |voter| server.votes.iter().find(|vote| vote.from == voter).map(|vote| vote.granted);
    let votes = quorum::votes(look, server, &|voter| vote(voter) == Some(true));
    let mut causes = Vec::from([tally(server, term, votes.clone()).when(stood.as_ref())]);
    causes.extend(server::paused(look, server));
    let Some(stood) = stood else { return causes };
    let membership = &server.membership;
    if votes.is_enough() {
        let words = format!("{id} has enough votes, and will lead once its own vote is on its disk (§5.2).");
        causes.push(Cause::new(words, Thing::Server(id)));
        return causes;
    }
    let mut silent: Vec<(Silence, Option<Record>, Vec<NodeId>)> = Vec::new();
    let mut voters = [membership.voters(), membership.outgoing()].concat();
    voters.sort_unstable();
    voters.dedup();
    for voter in voters.into_iter().filter(|voter| *voter != id && vote(*voter) != Some(true)) {
        let asked = VoteExchange::of(look, &stood, term, id, voter);
        if let Some(refused) = &asked.refused {
            causes.push(look.told(refused));
            continue;
        }
        if vote(voter) == Some(false) {
            causes.push(Cause::new(format!("{voter} has refused."), Thing::Server(voter)));
            continue;
        }
        let (silence, record) = asked.silence(look, id, voter);
        // Voters with the same reason share one cause, which has the latest of their records.
        match silent.iter_mut().find(|(other, ..)| *other == silence) {
            Some((_, of, ids)) => {
                ids.push(voter);
                if record.as_ref().map(|record| record.id) > of.as_ref().map(|of| of.id) {
                    *of = record;
                }
            }
            None => silent.push((silence, record, [voter].to_vec())),
        }
    }
    for (silence, record, ids) in silent {
        let about = match (silence, &ids[..]) {
            (Silence::CutThere, [to]) => Thing::Link { from: id, to: *to },
            (Silence::CutBack, [from]) => Thing::Link { from: *from, to: id },
            (Silence::NotAsked, _) => Thing::Server(id),
            (_, ids) => ids.first().map_or(Thing::Cluster, |first| Thing::Server(*first)),
        };
        causes.push(Cause::new(words(silence, id, &ids), about).when(record.as_ref()));
    }
    let timer = |deadline: &Deadline| deadline.timer == Timer::Election && !server.paused;
    if let Some(deadline) = server.deadline.filter(timer) {
        let then = if pre { "asks again" } else { "starts a new election" };
        let words = format!("Without a {} by {}, {id} {then} (§5.2).", quorum_name(&votes), seconds(deadline.at));
        causes.push(Cause::new(words, Thing::Server(id)).at(deadline.at));
    }
    causes
}

/// Returns the first refusal in the round that began in `stood`.
pub(super) fn first_refusal(look: &Look<'_>, server: &ServerView, stood: &Record, term: Term) -> Option<Record> {
    let voters = server.membership.all().into_iter();
    voters
        .filter_map(|voter| VoteExchange::of(look, stood, term, server.id, voter).refused)
        .min_by_key(|record| record.id)
}

/// Counts the votes or pre-votes that a server has for `term`.
fn tally(server: &ServerView, term: Term, votes: Share) -> Cause {
    let count =
        counted(&votes, if server.role == Some(Role::PreCandidate) { "pre-votes" } else { "votes" }, Some(Naming::IDS));
    let words = format!("For term {term}, {} has {count} ({}).", server.id, section(&Reason::Votes { votes }));
    Cause::new(words, Thing::Server(server.id))
}

/// The way of a vote request and its reply in the current round.
#[derive(Default)]
struct VoteExchange {
    request: Option<(PacketId, RecordId)>,
    request_lost: Option<(Record, LossReason)>,
    arrived: Option<RecordId>,
    refused: Option<Record>,
    reply: Option<PacketId>,
    reply_lost: Option<(Record, LossReason)>,
    replied: bool,
}

impl VoteExchange {
    /// Follows the request of the round that began in `stood`. A slow host may send requests of earlier terms later.
    fn of(look: &Look<'_>, stood: &Record, term: Term, id: NodeId, voter: NodeId) -> Self {
        let mut way = Self::default();
        let ends = (Address::Server(id), Address::Server(voter));
        look.each(stood.id, RecordId(look.view.records), &mut |record| match &record.what {
            // An attacker may repeat a message, so the first one counts.
            TraceEvent::Sent { packet, from, to, what } if (*from, *to) == ends && way.request.is_none() => {
                let asks = matches!(what.kind, PacketKind::VoteRequest | PacketKind::PreVoteRequest);
                if asks && what.term == Some(term) {
                    way.request = Some((*packet, record.id));
                }
            }
            TraceEvent::Sent { packet, from, to, what }
                if (*to, *from) == ends && way.arrived.is_some() && way.reply.is_none() =>
            {
                if matches!(what.kind, PacketKind::VoteReply { .. } | PacketKind::PreVoteReply { .. }) {
                    way.reply = Some(*packet);
                }
            }
            TraceEvent::Lost { packet, reason } => {
                if way.request.is_some_and(|(request, _)| request == *packet) {
                    way.request_lost = Some((record.clone(), *reason));
                } else if way.reply == Some(*packet) {
                    way.reply_lost = Some((record.clone(), *reason));
                }
            }
            TraceEvent::Delivered { packet, .. } => {
                if record.cause.is_some() && record.cause == way.request.map(|(_, sent)| sent) {
                    way.arrived = way.arrived.or(Some(record.id));
                }
                way.replied |= way.reply == Some(*packet);
            }
            TraceEvent::Node { server, event: Event::VoteRefused { .. } | Event::VoteIgnored { .. } }
                if *server == voter && record.cause.is_some() && record.cause == way.arrived =>
            {
                way.refused = Some(record.clone());
            }
            _ => {}
        });
        way
    }

    fn silence(self, look: &Look<'_>, id: NodeId, voter: NodeId) -> (Silence, Option<Record>) {
        if look.find(voter).is_none_or(|server| server.role.is_none()) {
            let crashed =
                |record: &Record| matches!(&record.what, TraceEvent::Crashed { server, .. } if *server == voter);
            return (Silence::Down, look.landmark(&crashed));
        }
        if look.find(voter).is_some_and(|server| server.paused) {
            let paused = look.done(&|command| matches!(command, Command::Pause { server } if *server == voter));
            return (Silence::Paused, paused);
        }
        let Some((request, _)) = self.request else {
            // The voter may also have joined after the request.
            let saves = look.find(id).is_some_and(|server| server.writes > 0);
            return (if saves { Silence::NotAsked } else { Silence::Unknown }, None);
        };
        let held = |id| look.view.packets.iter().any(|packet| packet.id == id && packet.held.is_some());
        let cut = |lost: &Record, from, to| look.cut_before(lost.id, from, to);
        let Some(reply) = self.reply else {
            return match self.request_lost {
                _ if self.arrived.is_some() => (Silence::Deciding, None),
                Some((lost, LossReason::Cut)) => (Silence::CutThere, cut(&lost, id, voter)),
                Some((lost, _)) => (Silence::RequestLost, Some(lost)),
                None if held(request) => (Silence::RequestHeld, None),
                None => (Silence::RequestUnderWay, None),
            };
        };
        match self.reply_lost {
            _ if self.replied => (Silence::Unknown, None),
            Some((lost, LossReason::Cut)) => (Silence::CutBack, cut(&lost, voter, id)),
            Some((lost, _)) => (Silence::ReplyLost, Some(lost)),
            None if held(reply) => (Silence::ReplyHeld, None),
            None => (Silence::ReplyUnderWay, None),
        }
    }
}

fn words(silence: Silence, candidate: NodeId, ids: &[NodeId]) -> String {
    let who = list(ids);
    match silence {
        Silence::Down => format!("{} crashed.", subject(ids, "has", "have")),
        Silence::Paused => format!("{} paused and cannot process messages.", subject(ids, "is", "are")),
        Silence::NotAsked => {
            format!("{candidate} has not asked {who} yet. It first saves its term and its vote on disk (Figure 2).")
        }
        Silence::CutThere => format!("The vote request to {who} was lost, because the network was cut."),
        Silence::CutBack => format!("The reply from {who} was lost, because the network was cut."),
        Silence::RequestLost => format!("The vote request to {who} was lost."),
        Silence::ReplyLost => format!("The reply from {who} was lost."),
        Silence::RequestHeld => format!("The vote request to {who} is held."),
        Silence::ReplyHeld => format!("The reply from {who} is held."),
        Silence::RequestUnderWay => format!("The vote request to {who} is on its way."),
        Silence::ReplyUnderWay => format!("The reply from {who} is on its way."),
        Silence::Deciding => format!("{} received the vote request and not replied yet.", subject(ids, "has", "have")),
        Silence::Unknown => format!("{candidate} has no vote of {who}."),
    }
}

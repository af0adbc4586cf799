//! Explains why a client has no answer, or a refusal.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, NodeId};

use super::look::Look;
use super::{Cause, NotSo, Thing, committed, effects, otherwise, server};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::op::Op;
use crate::model::packet::PacketKind;
use crate::model::request::{Answer, Request, RequestId, RequestStatus};
use crate::model::text::subject;
use crate::model::trace::{Record, TraceEvent};
use crate::story::seconds;
use crate::world::World;
use crate::world::packet::PacketContent;
use crate::world::server::RequestPhase;
use crate::world::view::EntryView;

pub(super) fn unanswered(look: &Look<'_>, request: &Request) -> Result<Vec<Cause>, NotSo> {
    let about = Thing::Request(request.id);
    let mut causes = Vec::new();
    match &request.status {
        RequestStatus::Answered { .. } => {
            return otherwise(format!("{} has an answer to this request.", request.client));
        }
        RequestStatus::Waiting => {}
        RequestStatus::Unknown { .. } => {
            let id = request.id;
            let ended =
                look.last(&|record| matches!(&record.what, TraceEvent::TimedOut { request, .. } if *request == id));
            let words = format!(
                "{} has stopped waiting. The servers may have applied the request, or may still apply it (§8).",
                request.client
            );
            causes.push(Cause::new(words, about).when(ended.as_ref()));
        }
    }
    causes.extend(whereabouts(look, request));
    Ok(causes)
}

/// Whether a request or its answer is in flight, or a server works on it. Otherwise, only a retry can bring an answer.
pub(crate) fn is_under_way(world: &World, request: &Request) -> bool {
    let mut packets = world.environment.network.packets();
    let is_in_flight = packets.any(|packet| carries(&packet.content, request.id));
    let waits_for_session = request.sequence.is_some() && request.session.is_none();

    // A slow host keeps the inputs of its server in a queue, where they have no stage yet.
    let may_be_queued = !world.setup().hosts.is_empty() && world.node(request.server).is_some();
    let has_stage = world.servers().iter().any(|server| server.stage_of(request.id).is_some());
    is_in_flight || has_stage || waits_for_session || may_be_queued
}

/// Whether a retry or the network has made another copy of a request, which may have taken effect.
pub(crate) fn has_other_copies(world: &World, id: RequestId) -> bool {
    let request = usize::try_from(id.0).ok().and_then(|place| world.requests().get(place));
    request.is_some_and(|request| request.in_doubt) || world.environment.network.was_doubled(id)
}

fn carries(content: &PacketContent, id: RequestId) -> bool {
    matches!(content, PacketContent::Request { request, .. } | PacketContent::Answer { request, .. } if *request == id)
}

/// Explains where a request or its answer is.
fn whereabouts(look: &Look<'_>, request: &Request) -> Vec<Cause> {
    let (client, id, asked) = (request.client, request.id, request.server);
    let mut packets = look.timeline.world().environment.network.packets();
    if let Some(packet) = packets.find(|packet| carries(&packet.content, id) && packet.lost.is_none()) {
        let what = match packet.content {
            PacketContent::Answer { .. } => "The answer",
            _ => "The request",
        };
        let words = match (packet.held, look.find(asked).filter(|server| server.paused)) {
            (None, _) => format!("{what} is on its way to {}, and arrives at {}.", packet.to, seconds(packet.arrives)),
            (Some(_), Some(server)) => format!("{what} waits at {}, which is paused.", server.id),
            (Some(_), None) => format!("{what} is on its way to {}, but is held.", packet.to),
        };
        let cause = Cause::new(words, Thing::Packet(packet.id));
        let at = packet.held.unwrap_or(packet.arrives);
        return [cause.at(at)].to_vec();
    }
    let stage = look.machine(asked).and_then(|machine| machine.stage_of(id));
    let sending = sent(look, request);
    let arrival = sending.as_ref().and_then(|(_, arrival)| arrival.as_ref());
    let mut causes = match &sending {
        Some((sent, _)) => [look.told(sent)].to_vec(),
        None => {
            [Cause::new(format!("{client} has sent the request to {asked}."), Thing::Request(id)).at(request.asked)]
                .to_vec()
        }
    };
    let paused = look.find(asked).and_then(|server| server::paused(look, server));
    match stage {
        Some(RequestPhase::Appended(entry)) => causes.extend(of_entry(look, asked, entry)),
        Some(RequestPhase::Forwarded) => {
            let passed = look.last_log_event(asked, &|event| matches!(event, Event::ProposalForwarded { .. }));
            let words = format!("{asked} is not the leader. It has forwarded the request, and waits for the reply.");
            causes.push(Cause::new(words, Thing::Server(asked)).when(passed.as_ref()));
            causes.extend(paused);
        }
        Some(RequestPhase::Reading) => {
            let words = format!(
                "This read uses no entry. {asked} answers it when it knows that its data is current, for which a majority \
                 must have confirmed the leader (§6.4 of the dissertation)."
            );
            causes.push(Cause::new(words, Thing::Server(asked)).when(arrival));
            causes.extend(look.leaders().find(|leader| leader.id == asked).map(|leader| effects::reach(look, leader)));
            causes.extend(paused);
        }
        None => causes.extend(forgotten(look, request, arrival, paused)),
    }
    causes
}

/// Explains why no server is working on the last attempt of a request.
fn forgotten(look: &Look<'_>, request: &Request, arrival: Option<&Record>, paused: Option<Cause>) -> Vec<Cause> {
    let asked = request.server;
    let about = Thing::Server(asked);
    let Some(arrival) = arrival else {
        let down = look.find(asked).filter(|server| server.role.is_none());
        let mut causes: Vec<Cause> = down.into_iter().flat_map(|server| server::stopped(look, server)).collect();
        if causes.is_empty() {
            let words = format!("{} has received no answer from {asked}.", request.client);
            causes.push(Cause::new(words, Thing::Request(request.id)));
        }
        return causes;
    };
    let client = Address::Client(request.client);
    let answered = look.last(&|record| {
        record.cause == Some(arrival.id)
            && matches!(&record.what, TraceEvent::Sent { to, what, .. }
                if *to == client && matches!(what.kind, PacketKind::Answer { .. }))
    });
    if let Some(answered) = answered {
        let again = if request.status == RequestStatus::Waiting {
            format!(", and {} will ask again", request.client)
        } else {
            String::new()
        };
        let words = format!("{asked} has refused the request{again}.");
        return [Cause::new(words, about).when(Some(&answered))].to_vec();
    }
    let entry = entry_of(look, arrival, asked, &request.op);
    let crashed = look.landmark(&|record| {
        record.id > arrival.id && matches!(&record.what, TraceEvent::Crashed { server, .. } if *server == asked)
    });
    let mut causes = Vec::new();
    if let Some(crashed) = crashed {
        let words = format!(
            "{asked} received the request, but crashed before it could answer. The crash erased who had asked, so \
             {asked} will never answer."
        );
        causes.push(Cause::new(words, about).when(Some(&crashed)));
    } else if let Some(entry) = entry {
        let words = format!(
            "{asked} appended {} as entry {}, but can no longer tell its outcome, so it sends no answer.",
            noun(look, entry),
            entry.index
        );
        causes.push(Cause::new(words, about).when(Some(arrival)));
    } else {
        let words = format!("{asked} has received the request, and has not answered it.");
        causes.push(Cause::new(words, about).when(Some(arrival)));
    }
    causes.extend(entry.map(|entry| fate(look, asked, entry)));
    causes.extend(paused);
    causes
}

/// Names the content of an entry. A client that retries in a session first asks for the session.
fn noun(look: &Look<'_>, entry: EntryId) -> &'static str {
    let opens =
        look.view.servers.iter().find_map(|server| look.copy_of(server, entry)).is_some_and(|own| own.op.is_none());
    if opens { "the request for a session" } else { "the request" }
}

/// Tells whether the entry of a request is committed, although nobody answers the client.
fn fate(look: &Look<'_>, asked: NodeId, entry: EntryId) -> Cause {
    let holders = look.view.servers.iter().filter(|server| look.has(server, entry));
    let committed = holders.clone().any(|server| look.copy_of(server, entry).is_some_and(|own| own.committed));
    let ids: Vec<NodeId> = holders.map(|server| server.id).collect();
    let index = entry.index;
    let words = if committed {
        format!("Entry {index}, with {}, is committed all the same.", noun(look, entry))
    } else if ids.is_empty() {
        format!("No log contains entry {index} of term {} any more.", entry.term)
    } else {
        format!(
            "{} {} in the log, as entry {index}. It is not committed.",
            subject(&ids, "has", "have"),
            noun(look, entry)
        )
    };
    let place = ids.iter().copied().find(|id| *id == asked).or(ids.first().copied()).unwrap_or(asked);
    Cause::new(words, Thing::Entry { server: place, index })
}

/// Returns the last sending of a request, and its arrival.
fn sent(look: &Look<'_>, request: &Request) -> Option<(Record, Option<Record>)> {
    let (client, to) = (Address::Client(request.client), Address::Server(request.server));
    let sent = look.last(&|record| {
        record.at >= request.asked
            && matches!(&record.what, TraceEvent::Sent { from, to: whom, what, .. }
                if *from == client && *whom == to && what.kind == PacketKind::Request)
            && is_about(look, record, request)
    })?;
    let arrival =
        look.last(&|record| record.cause == Some(sent.id) && matches!(record.what, TraceEvent::Delivered { .. }));
    Some((sent, arrival))
}

/// Whether a client sends this request, and not another one, in `sending`. The chain of causes leads to the event that
/// names the request.
fn is_about(look: &Look<'_>, sending: &Record, request: &Request) -> bool {
    let mut record = look.cause_of(sending);
    while let Some(cause) = record {
        match &cause.what {
            TraceEvent::Asked { request: id, .. } | TraceEvent::Retried { request: id, .. } => {
                return *id == request.id;
            }
            TraceEvent::Commanded(Command::Request { client, op, .. }) => {
                return cause.at == request.asked && *client == request.client && *op == request.op;
            }
            // A new session lets the client send all its waiting requests at once.
            TraceEvent::SessionOpened { .. } | TraceEvent::Answered { .. } => return false,
            _ => record = look.cause_of(&cause),
        }
    }
    false
}

/// Returns the log entry that a server created for an arrived request. A host may have proposed other requests at the same
/// moment, so the operation decides. `None` if no log has such an entry.
fn entry_of(look: &Look<'_>, arrival: &Record, server: NodeId, op: &Op) -> Option<EntryId> {
    let appended = look.last(&|record| {
        record.cause == Some(arrival.id)
            && matches!(&record.what, TraceEvent::Node { server: of, event: Event::Appended { .. } } if *of == server)
    })?;
    let TraceEvent::Node { event: Event::Appended { last, .. }, .. } = appended.what else { return None };
    let mut all = look.view.servers.iter().filter_map(|server| look.copy_of(server, last));
    let is_it = |own: &EntryView| own.op.as_ref().is_none_or(|own| own == op);
    all.find(is_it).map(|own| own.id)
}

/// Explains why the entry of a request has not led to an answer.
fn of_entry(look: &Look<'_>, id: NodeId, entry: EntryId) -> Vec<Cause> {
    let Some(server) = look.find(id) else { return Vec::new() };
    let place = Thing::Entry { server: id, index: entry.index };
    match &look.copy_of(server, entry) {
        Some(own) if !server.knows_committed(own.id.index) => {
            let words = format!(
                "{id} appended {} as entry {}, and answers when it is committed and applied (§5.3, §8).",
                noun(look, entry),
                entry.index
            );
            let mut causes = [Cause::new(words, place)].to_vec();
            causes.extend(committed::is_not(look, server, own).unwrap_or_default());
            causes
        }
        Some(own) if !own.applied => super::entry::not_applied(look, server, own).unwrap_or_default(),
        Some(_) => {
            let words = format!("{id} knows that entry {}, with {}, is committed.", entry.index, noun(look, entry));
            [Cause::new(words, place)].to_vec()
        }
        None => {
            let words = format!(
                "{id} appended {} as entry {}, but its log no longer has that entry.",
                noun(look, entry),
                entry.index
            );
            let mut causes = [Cause::new(words, place)].to_vec();
            causes.extend(super::entry::gone(look, server, entry.index).unwrap_or_default());
            causes
        }
    }
}

pub(super) fn refused(look: &Look<'_>, request: &Request) -> Result<Vec<Cause>, NotSo> {
    let RequestStatus::Answered { answer, .. } = &request.status else {
        return otherwise(format!("{} has no answer to this request.", request.client));
    };
    let mut causes = Vec::from_iter(sent(look, request).map(|(sent, _)| look.told(&sent)));
    let id = request.id;
    let told = look.last(&|record| matches!(&record.what, TraceEvent::Answered { request, .. } if *request == id));
    causes.extend(told.map(|told| look.told(&told)));
    match answer {
        Answer::Committed { .. } | Answer::Read { .. } | Answer::Opened { .. } => {
            return otherwise("The request succeeded.");
        }
        Answer::NotLeader { server, leader: Some(to) } if was_transferring(look, request, *to) => {
            let words = format!(
                "{server} was handing its leadership over to {to}. It takes no writes meanwhile, so that {to} can catch up \
                 with its log (§3.10 of the dissertation)."
            );
            causes.push(Cause::new(words, Thing::Server(*server)));
        }
        Answer::NotLeader { leader, .. } => {
            let known = leader
                .and_then(|leader| look.find(leader))
                .filter(|leader| leader.role == Some(raftarium_core::Role::Leader));
            causes.extend(known.map(|known| super::leader::elected(look, known)));
            let words = "Only the leader accepts requests from clients (§5.1, §8).";
            causes.push(Cause::new(words, Thing::Request(id)));
        }
        Answer::Down { server } => {
            let down = look.find(*server).filter(|server| server.role.is_none());
            causes.extend(down.into_iter().flat_map(|down| server::stopped(look, down)));
        }
        Answer::Superseded { entry, .. } => causes.extend(superseded(look, request.server, entry.index)),
        Answer::Busy { .. } | Answer::NoLeases { .. } | Answer::ReadFailed { .. } | Answer::SessionEnded { .. } => {}
    }
    if causes.is_empty() {
        causes.push(Cause::new("The request was refused.", Thing::Request(id)).at(request.asked));
    }
    Ok(causes)
}

/// Whether the server was handing its leadership over to `to` when the request arrived.
fn was_transferring(look: &Look<'_>, request: &Request, to: NodeId) -> bool {
    let Some((_, Some(arrival))) = sent(look, request) else { return false };
    let changes_role = |event: &Event| {
        matches!(
            event,
            Event::TransferStarted { .. }
                | Event::TransferEnded { .. }
                | Event::SteppedDown { .. }
                | Event::LeaderFound { .. }
        )
    };
    let last = look.event_before(arrival.id, request.server, &changes_role);
    last.is_some_and(|last| {
        last.what == TraceEvent::Node { server: request.server, event: Event::TransferStarted { to } }
    })
}

fn superseded(look: &Look<'_>, server: NodeId, index: LogIndex) -> Vec<Cause> {
    let erased = look.last_event(
        server,
        &|event| matches!(event, Event::Truncated { first, last, .. } if (*first..=last.index).contains(&index)),
    );
    erased.map(|erased| look.told(&erased)).into_iter().collect()
}

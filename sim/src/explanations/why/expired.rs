//! Explains why an election timer expired: the server had heard from no leader (§5.2).

use alloc::format;
use alloc::vec::Vec;

use raftarium_core::{Event, NodeId, Role, Term};

use super::look::Look;
use super::{Cause, Thing};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::packet::{PacketId, PacketKind};
use crate::model::trace::{LossReason, Record, RecordId, TraceEvent};
use crate::story::count;

/// Explains why the timer had expired that started the election in `stood`.
pub(super) fn expired(look: &Look<'_>, stood: &Record, id: NodeId) -> Vec<Cause> {
    let stood = &with_pre_vote(look, stood, id);
    let Some(restarted) = look.last_before(stood.id, &|record| restarts(look, record, id)) else { return Vec::new() };
    let mut causes = Vec::new();
    match &restarted.what {
        TraceEvent::Node { event: Event::ElectionStarted { term, .. }, .. } => {
            let words = format!("{id} had already started an election for term {term}, and did not win it in time.");
            causes.push(Cause::new(words, Thing::Server(id)).when(Some(&restarted)));
        }
        TraceEvent::Node { event: Event::PreVoteStarted { term, .. }, .. } => {
            let words = format!(
                "{id} had already asked whether it could win term {term}, and a majority had not agreed in time."
            );
            causes.push(Cause::new(words, Thing::Server(id)).when(Some(&restarted)));
        }
        TraceEvent::Delivered { .. } => {}
        _ => causes.push(look.told(&restarted)),
    }
    causes.extend(silence(look, stood, id));
    causes
}

/// Returns the start of the pre-vote that led to an election, or else the start of the election itself. The timer
/// expired at that moment.
fn with_pre_vote(look: &Look<'_>, stood: &Record, id: NodeId) -> Record {
    let step = |event: &Event| {
        matches!(event, Event::PreVoteStarted { .. } | Event::ElectionStarted { .. } | Event::SteppedDown { .. })
    };
    let before = look.event_before(stood.id, id, &step).filter(|before| {
        matches!(stood.what, TraceEvent::Node { event: Event::ElectionStarted { .. }, .. })
            && matches!(before.what, TraceEvent::Node { event: Event::PreVoteStarted { .. }, .. })
    });
    before.unwrap_or_else(|| stood.clone())
}

/// Whether `record` restarts the election timer of a server.
fn restarts(look: &Look<'_>, record: &Record, id: NodeId) -> bool {
    follows(look, record, id)
        || matches!(&record.what,
            TraceEvent::Node { server, event: Event::ElectionStarted { .. } | Event::PreVoteStarted { .. } }
                if *server == id)
}

/// Whether `record` restarts the election timer of a follower.
pub(super) fn follows(look: &Look<'_>, record: &Record, id: NodeId) -> bool {
    match &record.what {
        TraceEvent::Delivered { .. } => accepted_from(look, record, id).is_some(),
        TraceEvent::Started { server, .. }
        | TraceEvent::Node {
            server,
            event: Event::VoteGranted { .. } | Event::SteppedDown { was: Role::Leader, .. },
        } => *server == id,
        _ => false,
    }
}

/// Returns the leader whose message `id` accepts in `record`. `None` if the record is another event, or if `id` ignores
/// the message.
fn accepted_from(look: &Look<'_>, record: &Record, id: NodeId) -> Option<NodeId> {
    let TraceEvent::Delivered { to: Address::Server(to), .. } = record.what else { return None };
    if to != id {
        return None;
    }
    let TraceEvent::Sent { from: Address::Server(from), what, .. } = look.sending_of(record)?.what else { return None };
    (is_of_leader(what.kind) && !look.is_ignored(record)).then_some(from)
}

const fn is_of_leader(kind: PacketKind) -> bool {
    matches!(kind, PacketKind::Append { .. } | PacketKind::Heartbeat | PacketKind::Snapshot { .. })
}

/// The reason why no further message of a leader had an effect.
enum Gap {
    Crashed(Record),
    SteppedDown,
    Paused(Record),
    Cut(Record),
    /// The first loss, and the number of losses.
    Lost(Record, u64),
    /// The leader removed the server from the membership.
    Removed(Record),
    /// The first message that the server ignored, because it was in a higher term.
    Ignored(Record),
    UnderWay(Record),
    NotSent,
}

/// Explains why a server had not heard from the latest leader before `stood`.
fn silence(look: &Look<'_>, stood: &Record, id: NodeId) -> Vec<Cause> {
    let is_elected =
        |record: &Record| matches!(&record.what, TraceEvent::Node { event: Event::BecameLeader { .. }, .. });
    let Some(elected) = look.landmark_before(stood.id, &is_elected) else {
        return [Cause::new("No server had been elected leader by then.", Thing::Cluster)].to_vec();
    };
    let heard = look.last_before(stood.id, &|record| accepted_from(look, record, id).is_some());
    let sender = heard.as_ref().and_then(|heard| accepted_from(look, heard, id));
    // An old leader may have sent the last message, while the server never heard from the latest one.
    let heard = heard.filter(|heard| heard.id > elected.id);
    let TraceEvent::Node { server: latest, event: Event::BecameLeader { term } } = &elected.what else {
        return Vec::new();
    };
    let (latest, term) = (*latest, *term);
    let leader = if heard.is_some() { sender.unwrap_or(latest) } else { latest };
    if leader == id {
        return Vec::new();
    }
    let since = heard.as_ref().and_then(|heard| look.sending_of(heard)).map_or(elected.id, |sent| sent.id);
    let (gap, end) = gap(look, leader, id, (since, stood.id), heard.as_ref());
    let mut causes = [tell((leader, term), id, heard.as_ref(), gap)].to_vec();
    causes.extend(end.map(|end| look.told(&end)));
    causes
}

/// Finds out why no message that `leader` sent to `id` after `since` was accepted before `until`. Also returns the end of
/// the leadership if the first reason does not tell it.
fn gap(
    look: &Look<'_>,
    leader: NodeId,
    id: NodeId,
    (since, until): (RecordId, RecordId),
    heard: Option<&Record>,
) -> (Gap, Option<Record>) {
    let mut sent: Vec<(PacketId, Record)> = Vec::new();
    let (mut ended, mut removed, mut ignored, mut paused) = (None, None, None, None);
    let mut lost: Vec<(Record, LossReason)> = Vec::new();
    let arrived = heard.and_then(|heard| heard.cause);
    look.each(since, until, &mut |record| match &record.what {
        TraceEvent::Sent { packet, from: Address::Server(from), to: Address::Server(to), what }
            if (*from, *to) == (leader, id) && is_of_leader(what.kind) && Some(record.id) != arrived =>
        {
            sent.push((*packet, record.clone()));
            removed = None;
        }
        TraceEvent::Lost { packet, reason } if sent.iter().any(|(own, _)| own == packet) => {
            sent.retain(|(own, _)| own != packet);
            lost.push((record.clone(), *reason));
        }
        TraceEvent::Delivered { packet, .. } if sent.iter().any(|(own, _)| own == packet) => {
            sent.retain(|(own, _)| own != packet);
            if ignored.is_none() && look.is_ignored(record) {
                ignored = Some(record.clone());
            }
        }
        TraceEvent::Crashed { server, .. }
        | TraceEvent::Node { server, event: Event::SteppedDown { was: Role::Leader, .. } }
            if *server == leader && ended.is_none() =>
        {
            ended = Some(record.clone());
        }
        TraceEvent::Node { server, event: Event::MembershipChanged { membership } }
            if *server == leader && ended.is_none() =>
        {
            removed = (!membership.has(id)).then(|| record.clone());
        }
        TraceEvent::Commanded(Command::Pause { server }) if *server == leader => paused = Some(record.clone()),
        TraceEvent::Commanded(Command::Resume { server }) if *server == leader => paused = None,
        _ => {}
    });
    // One lost message does not matter if the leader ended before it could send others.
    let several = lost.len() > 1;
    if let Some((first, _)) = lost.first().filter(|_| several || ended.is_none()) {
        let cut = lost.iter().find(|(_, reason)| *reason == LossReason::Cut);
        let cut = cut.and_then(|(lost, _)| look.cut_before(lost.id, leader, id));
        let gap = cut.map_or_else(|| Gap::Lost(first.clone(), lost.len() as u64), Gap::Cut);
        return (gap, ended);
    }
    if let Some(ended) = ended {
        return if let TraceEvent::Crashed { .. } = ended.what {
            (Gap::Crashed(ended), None)
        } else {
            (Gap::SteppedDown, Some(ended))
        };
    }
    let gap = if let Some(paused) = paused {
        Gap::Paused(paused)
    } else if let Some(removed) = removed {
        Gap::Removed(removed)
    } else if let Some(ignored) = ignored {
        Gap::Ignored(ignored)
    } else {
        sent.into_iter().next().map_or(Gap::NotSent, |(_, sent)| Gap::UnderWay(sent))
    };
    (gap, None)
}

fn tell((leader, term): (NodeId, Term), id: NodeId, heard: Option<&Record>, gap: Gap) -> Cause {
    // A new sentence follows on a message, and a colon on its absence.
    let (begin, then) = if heard.is_some() {
        (format!("{id} last heard from {leader}"), ". After that,")
    } else {
        (format!("{id} had heard nothing from {leader}, the leader of term {term}"), ":")
    };
    let of_leader = Thing::Server(leader);
    let way = Thing::Link { from: leader, to: id };
    let (words, about, record) = match gap {
        Gap::Crashed(record) => (format!("{begin}, which then crashed."), of_leader, Some(record)),
        Gap::SteppedDown => (format!("{begin}, which then stepped down."), of_leader, heard.cloned()),
        Gap::Paused(record) => (format!("{begin}, which was then paused."), of_leader, Some(record)),
        Gap::Cut(record) => (format!("{begin}{then} the network was cut."), way, Some(record)),
        Gap::Lost(record, number) => {
            let messages = count(number, "message", "messages");
            (format!("{begin}{then} {messages} from {leader} did not arrive."), way, Some(record))
        }
        Gap::Removed(record) => {
            let words = format!(
                "{leader} stopped sending messages to {id}, because {id} was removed from the cluster (§4.2.3 of the \
                 dissertation)."
            );
            (words, Thing::Server(id), Some(record))
        }
        Gap::Ignored(record) => {
            let words =
                format!("{id} ignored the messages from {leader}, because they were from an earlier term (§5.1).");
            (words, Thing::Server(id), Some(record))
        }
        Gap::UnderWay(record) => {
            (format!("{begin}{then} the next message from {leader} was still on its way."), way, Some(record))
        }
        Gap::NotSent => (format!("{begin}, which then sent it no message in time."), of_leader, heard.cloned()),
    };
    Cause::new(words, about).when(record.as_ref())
}

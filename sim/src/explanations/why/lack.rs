//! Explains why a server has not received or not acknowledged an entry of its leader.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{Body, EntryId, Event, Instant, NodeId, ProgressState, Term};

use super::look::Look;
use super::{Cause, Thing, link};
use crate::model::address::Address;
use crate::model::command::Command;
use crate::model::packet::{PacketClass, PacketId, PacketKind};
use crate::model::text::subject;
use crate::model::trace::{Record, TraceEvent};
use crate::story::{list, seconds};
use crate::world::packet::PacketContent;
use crate::world::view::{PacketView, ServerView};

/// The reason why a server has not acknowledged an entry.
#[derive(Clone, Debug, PartialEq)]
enum Lack {
    Down,
    Paused,
    /// The link from the leader is cut.
    CutThere,
    /// The link from the leader is clogged.
    StoppedThere,
    FilteredThere,
    /// The server has the entry, but the link back to the leader is cut.
    CutBack,
    StoppedBack,
    /// The server is in a later term, and rejects the leader's messages.
    Later(Term),
    /// The server's disk has lost entries that the server had acknowledged.
    LostData,
    Writing,
    StalledDisk,
    /// The server's answer is in flight.
    Answering(Instant),
    /// The server has the entry on its disk, but the leader does not know.
    Unheard,
    UnderWay(Instant),
    Held,
    Snapshot,
    Searching,
    /// The entry was sent, but has not arrived and is not in flight.
    NotArrived,
    NotSent,
}

/// Explains why `servers` have not acknowledged `entry` to `leader`. Servers with the same reason share one cause.
pub(super) fn lacks(look: &Look<'_>, leader: &ServerView, servers: &[NodeId], entry: EntryId) -> Vec<Cause> {
    let mut found: Vec<(Lack, Option<Record>, Vec<NodeId>, Thing)> = Vec::new();
    for id in servers {
        let Some((lack, record, about)) = lack(look, leader, *id, entry) else { continue };
        let same = |(other, of, ..): &&mut (Lack, Option<Record>, Vec<NodeId>, Thing)| {
            *other == lack && of.as_ref().map(|of| of.id) == record.as_ref().map(|record| record.id)
        };
        match found.iter_mut().find(same) {
            Some((_, _, ids, _)) => ids.push(*id),
            None => found.push((lack, record, [*id].to_vec(), about)),
        }
    }
    let tell = |(lack, record, ids, about): (Lack, Option<Record>, Vec<NodeId>, Thing)| {
        let cause = Cause::new(words(&lack, leader.id, &ids), about);
        if record.is_some() {
            return cause.when(record.as_ref());
        }
        if let Lack::Answering(at) | Lack::UnderWay(at) = lack { cause.at(at) } else { cause }
    };
    found.into_iter().map(tell).collect()
}

fn lack(look: &Look<'_>, leader: &ServerView, id: NodeId, entry: EntryId) -> Option<(Lack, Option<Record>, Thing)> {
    let (there, back) = ((leader.id, id), (id, leader.id));
    if id == leader.id {
        return Some(on_disk(look, leader));
    }
    let server = look.find(id)?;
    let itself = Thing::Server(id);
    if server.role.is_none() {
        let crashed =
            look.landmark(&|record| matches!(&record.what, TraceEvent::Crashed { server, .. } if *server == id));
        return Some((Lack::Down, crashed, itself));
    }
    if server.paused {
        let paused = look.done(&|command| matches!(command, Command::Pause { server } if *server == id));
        return Some((Lack::Paused, paused, itself));
    }
    let has = server.base.index >= entry.index || look.has(server, entry);
    let durable = server.base.index >= entry.index || look.copy_of(server, entry).is_some_and(|own| own.durable);
    let way = |(from, to)| Thing::Link { from, to };
    if !has && look.is_cut(there.0, there.1) {
        return Some((Lack::CutThere, look.cut_by(there.0, there.1), way(there)));
    }
    if server.term > leader.term {
        let later = look.last_event(id, &|event| is_later(event, server.term));
        return Some((Lack::Later(server.term), later, itself));
    }
    let known = look.node(leader.id).and_then(|node| node.followers().iter().find(|follower| follower.id() == id));
    if known.is_some_and(raftarium_core::Progress::has_lost_data) {
        let lost =
            look.last_event(leader.id, &|event| matches!(event, Event::PeerLostData { peer, .. } if *peer == id));
        return Some((Lack::LostData, lost, itself));
    }
    if has && !durable {
        return Some(on_disk(look, server));
    }
    if has {
        return Some(unheard(look, back));
    }
    if link::is_clogged(look.view, there.0, there.1) {
        return Some((Lack::StoppedThere, clogging(look, there), way(there)));
    }
    if link::filters(look.view, there.0, there.1, PacketClass::Append) {
        return Some((Lack::FilteredThere, filtering(look, there), way(there)));
    }
    if let Some((packet, arrives, held)) = carrier(look, there, entry) {
        let sent = look.last(&|record| matches!(&record.what, TraceEvent::Sent { packet: of, .. } if *of == packet));
        let lack = if held { Lack::Held } else { Lack::UnderWay(arrives) };
        return Some((lack, sent, Thing::Packet(packet)));
    }
    let follower = leader.followers.iter().find(|follower| follower.id == id)?;
    Some(match follower.state {
        ProgressState::Snapshot { .. } => (Lack::Snapshot, None, itself),
        ProgressState::Probe { .. } => (Lack::Searching, look.election_of(leader.id, leader.term), itself),
        ProgressState::Replicate if follower.next > entry.index => (Lack::NotArrived, lost(look, there), itself),
        ProgressState::Replicate => (Lack::NotSent, None, itself),
    })
}

/// Finds out why the leader does not know that the server has the entry on its disk.
fn unheard(look: &Look<'_>, (from, to): (NodeId, NodeId)) -> (Lack, Option<Record>, Thing) {
    let way = Thing::Link { from, to };
    if look.is_cut(from, to) {
        return (Lack::CutBack, look.cut_by(from, to), way);
    }
    if link::is_clogged(look.view, from, to) {
        return (Lack::StoppedBack, clogging(look, (from, to)), way);
    }
    let is_answer = |packet: &&PacketView| {
        (packet.from, packet.to) == (Address::Server(from), Address::Server(to))
            && packet.lost.is_none()
            && packet.held.is_none()
            && matches!(packet.what.kind, PacketKind::AppendReply { accepted: true })
    };
    match look.view.packets.iter().rfind(is_answer) {
        Some(packet) => (Lack::Answering(packet.arrives), None, Thing::Packet(packet.id)),
        None => (Lack::Unheard, lost(look, (from, to)), Thing::Server(from)),
    }
}

fn on_disk(look: &Look<'_>, server: &ServerView) -> (Lack, Option<Record>, Thing) {
    let id = server.id;
    if server.disk.stalled {
        let stalled = look.done(
            &|command| matches!(command, Command::SetDisk { server, settings } if *server == id && settings.stalled),
        );
        return (Lack::StalledDisk, stalled, Thing::Server(id));
    }
    let began = look.last(&|record| {
        matches!(&record.what, TraceEvent::WriteBegan { server, entries, .. } if *server == id && *entries > 0)
    });
    (Lack::Writing, began, Thing::Server(id))
}

/// Returns the command that clogged a link.
pub(super) fn clogging(look: &Look<'_>, (a, b): (NodeId, NodeId)) -> Option<Record> {
    look.done(&|command| {
        matches!(command, Command::Clog { from, to, both } if (*from, *to) == (a, b) || *both && (*to, *from) == (a, b))
    })
}

/// Returns the command that set the filter of a link.
pub(super) fn filtering(look: &Look<'_>, (a, b): (NodeId, NodeId)) -> Option<Record> {
    look.done(&|command| {
        matches!(command, Command::Filter { from, to, both, .. } if (*from, *to) == (a, b) || *both && (*to, *from) == (a, b))
    })
}

/// Returns the last loss of a packet on a link.
fn lost(look: &Look<'_>, (a, b): (NodeId, NodeId)) -> Option<Record> {
    let kept = look.timeline.records();
    let is_it = |record: &Record| {
        let TraceEvent::Lost { .. } = record.what else { return false };
        let sent = look.sending_of(record);
        sent.is_some_and(|sent| {
            matches!(sent.what, TraceEvent::Sent { from, to, .. } if (from, to) == (Address::Server(a), Address::Server(b)))
        })
    };
    kept.iter().rev().take(NEAR).find(|record| is_it(record)).cloned()
}

/// The number of latest records in which to look for a lost packet.
const NEAR: usize = 4_000;

/// Finds a packet that contains `entry`. Returns its ID, its time of arrival, and whether it is held.
fn carrier(look: &Look<'_>, (from, to): (NodeId, NodeId), entry: EntryId) -> Option<(PacketId, Instant, bool)> {
    let brings = |content: &PacketContent| match content {
        PacketContent::Raft(message) => {
            matches!(&message.body, Body::AppendRequest(request) if request.entries.iter().any(|carried| carried.id == entry))
        }
        _ => false,
    };
    let ends = (Address::Server(from), Address::Server(to));
    let mut packets = look.timeline.world().environment.network.packets();
    let found =
        packets.find(|packet| (packet.from, packet.to) == ends && packet.lost.is_none() && brings(&packet.content))?;
    Some((found.id, found.arrives, found.held.is_some()))
}

fn is_later(event: &Event, now: Term) -> bool {
    matches!(event, Event::TermAdvanced { to: term, .. } | Event::ElectionStarted { term, .. } if term.0 == now.0)
}

fn words(lack: &Lack, leader: NodeId, ids: &[NodeId]) -> String {
    let who = list(ids);
    let s = |one: &str, many: &str| subject(ids, one, many);
    match lack {
        Lack::Down => format!("{} crashed.", s("has", "have")),
        Lack::Paused => format!("{} paused and cannot process messages.", s("is", "are")),
        Lack::CutThere => format!("Messages from {leader} do not reach {who}: the network is cut there."),
        Lack::StoppedThere => format!("The network holds all messages from {leader} to {who}."),
        Lack::FilteredThere => format!("The network blocks entries from {leader} to {who}."),
        Lack::CutBack => {
            format!("{} it on disk, but cannot tell {leader}: the network is cut in that direction.", s("has", "have"))
        }
        Lack::StoppedBack => {
            format!("{} it on disk, but the network holds all messages to {leader}.", s("has", "have"))
        }
        Lack::Later(term) => {
            format!("{} in the higher term {term}, so messages from {leader} are rejected (§5.1).", s("is", "are"))
        }
        Lack::LostData => {
            format!("{} acknowledged entries, so the copies there do not count.", s("has lost", "have lost"))
        }
        Lack::Writing => format!("{} it in memory, but not on disk yet.", s("has", "have")),
        Lack::StalledDisk => format!("{} it in memory, but the disk is stalled.", s("has", "have")),
        Lack::Answering(at) => {
            format!("{} it on disk, and the reply arrives at {leader} at {}.", s("has", "have"), seconds(*at))
        }
        Lack::Unheard => {
            format!("{} it on disk, but {leader} does not know it until the next reply.", s("has", "have"))
        }
        Lack::UnderWay(at) => format!("It is on its way to {who}, and arrives at {}.", seconds(*at)),
        Lack::Held => format!("The message with this entry for {who} is held."),
        Lack::Snapshot => {
            format!("{} so far behind that the leader must first send a snapshot (§7).", s("is", "are"))
        }
        Lack::Searching => {
            format!("{leader} does not know yet where its log matches the log of {who} (§5.3).")
        }
        Lack::NotArrived => {
            format!("{leader} has sent it to {who}, but it has not arrived. {leader} will send it again (§5.3).")
        }
        Lack::NotSent => format!("{leader} has not sent it to {who} yet."),
    }
}

//! The contents of the messages under way, which a view lacks.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{AppendReply, Body, EntryId};

use super::command;
use crate::model::packet::PacketId;
use crate::pictures::stage::traffic::{is_quiet, is_refused_connection, server_at};
use crate::timeline::Timeline;
use crate::world::view::{PacketView, View, entry_at};

/// The contents of the messages of one view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cargo {
    /// The last entry of each message with entries, in a few letters.
    pub entries: Vec<(PacketId, String)>,
    /// The heartbeats, and the replies that accept a heartbeat or confirm nothing new.
    pub routine: Vec<PacketId>,
    /// The refused connections. They aren't drawn, because they would look like messages from a crashed server.
    pub refused: Vec<PacketId>,
}

impl Cargo {
    /// Looks into the messages of `view`, which is the current moment of `timeline`.
    #[must_use]
    pub fn of(timeline: &Timeline, view: &View) -> Self {
        let (records, mut cargo) = (timeline.all_records(), Self::default());
        // The links of the earlier replies, each with the index that it confirms.
        let mut confirmed = Vec::new();

        for packet in &view.packets {
            match timeline.world().message(packet.id).map(|message| &message.body) {
                _ if is_quiet(records, packet) => cargo.routine.push(packet.id),
                _ if is_refused_connection(records, packet) => cargo.refused.push(packet.id),
                Some(Body::AppendRequest(request)) => {
                    let more = if request.entries.len() > 1 { "… " } else { "" };
                    let last = request.entries.last().and_then(|last| entry_in_short(view, packet, last.id));
                    cargo.entries.extend(last.map(|last| (packet.id, format!("{more}{last}"))));
                }
                Some(&Body::AppendReply(AppendReply::Accepted { matched, .. })) => {
                    let link = (packet.from, packet.to);
                    let followers = server_at(view, packet.to).map_or(&[][..], |leader| &leader.followers);
                    let is_known =
                        followers.iter().any(|it| Some(it.id) == packet.from.server() && it.matched >= matched);

                    if is_known || confirmed.iter().any(|&(other, index)| other == link && index >= matched) {
                        cargo.routine.push(packet.id);
                    } else if packet.lost.is_none() {
                        confirmed.push((link, matched));
                    }
                }
                _ => {}
            }
        }
        cargo
    }
}

/// Returns the words for an entry that a message carries.
fn entry_in_short(view: &View, packet: &PacketView, id: EntryId) -> Option<String> {
    // With a broken rule, two logs can hold different writes under one ID, so the sender comes first.
    let servers = server_at(view, packet.from).into_iter().chain(&view.servers);
    let entry = servers.filter_map(|server| entry_at(server, id.index)).find(|entry| entry.id == id)?;

    Some(match &entry.op {
        Some(op) if entry.command.is_none() && !entry.is_bare() => command(op),
        None if entry.membership.is_some() => "members".into(),
        None if entry.command.is_none() => "no-op".into(),
        _ => format!("entry {}", id.index),
    })
}

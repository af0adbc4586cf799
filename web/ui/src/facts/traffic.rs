//! Tells the routine messages of an idle cluster from those that carry news. The ring draws routine messages faintly,
//! and the default speed doesn't slow down for them.

use raftarium_sim::{Address, PacketKind, PacketView, ServerView, View};

/// Returns the server at one end of a message. `None` for a client.
pub(crate) fn server_at(view: &View, end: Address) -> Option<&ServerView> {
    view.servers.iter().find(|server| Address::Server(server.id) == end)
}

/// Whether a message is a heartbeat, or a reply that tells the leader of no new copy.
pub(crate) fn is_quiet(view: &View, packet: &PacketView) -> bool {
    match packet.what.kind {
        PacketKind::Heartbeat => true,
        PacketKind::AppendReply { accepted: true } => reports_copy(view, packet) != Some(true),
        _ => false,
    }
}

/// Whether the sender of a reply stores more than the leader knows. `None` if the receiver no longer leads it.
fn reports_copy(view: &View, reply: &PacketView) -> Option<bool> {
    let follower = server_at(view, reply.from)?;
    let known = server_at(view, reply.to)?.followers.iter().find(|known| known.id == follower.id)?;
    Some(follower.log.iter().rfind(|entry| entry.durable)?.id.index > known.matched)
}

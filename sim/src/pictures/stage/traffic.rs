//! Tells the routine messages of an idle cluster from those that carry news. The ring draws routine messages faintly,
//! and the default speed doesn't slow down for them.
//!
//! A reply doesn't say what it answers, so the causes in the trace decide.

use crate::model::address::Address;
use crate::model::packet::PacketKind;
use crate::model::trace::{Record, TraceEvent};
use crate::world::view::{PacketView, ServerView, View};

/// Returns the server at one end of a message. `None` for a client.
#[must_use]
pub fn server_at(view: &View, end: Address) -> Option<&ServerView> {
    view.servers.iter().find(|server| Address::Server(server.id) == end)
}

/// Whether a message is a heartbeat, or accepts one. `records` is the trace.
pub(super) fn is_quiet(records: &[Record], packet: &PacketView) -> bool {
    match packet.what.kind {
        PacketKind::Heartbeat => true,
        PacketKind::AppendReply { accepted: true } => {
            request_of(records, packet).is_none_or(|request| request == PacketKind::Heartbeat)
        }
        _ => false,
    }
}

/// Whether a packet only tells a client that its connection was refused. It comes from the host of a crashed server.
pub(super) fn is_refused_connection(records: &[Record], packet: &PacketView) -> bool {
    packet.what.kind == PacketKind::Answer { done: false }
        && sending_of(records, packet)
            .and_then(|sending| cause_of(records, sending))
            .is_some_and(|cause| matches!(cause.what, TraceEvent::Lost { .. }))
}

/// Returns the kind of the message that a reply answers.
fn request_of(records: &[Record], reply: &PacketView) -> Option<PacketKind> {
    let mut record = sending_of(records, reply)?;
    loop {
        record = cause_of(records, record)?;
        if let TraceEvent::Sent { what, .. } = record.what {
            return Some(what.kind);
        }
    }
}

/// Returns the record with which a packet was sent. `None` for a copy that the network has made.
fn sending_of<'a>(records: &'a [Record], wanted: &PacketView) -> Option<&'a Record> {
    // The time of a packet moves on while it is held, so its record can be earlier.
    let earlier = &records[..records.partition_point(|record| record.at <= wanted.sent)];
    for record in earlier.iter().rev() {
        if let TraceEvent::Sent { packet, .. } = record.what
            && packet <= wanted.id
        {
            return (packet == wanted.id).then_some(record);
        }
    }
    None
}

fn cause_of<'a>(records: &'a [Record], record: &Record) -> Option<&'a Record> {
    let position = record.cause?.0.checked_sub(records.first()?.id.0)?;
    records.get(usize::try_from(position).ok()?)
}

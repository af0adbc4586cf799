//! Finds the message behind a record.

use raftarium_core::{NodeId, Term};

use crate::model::packet::{PacketId, PacketKind};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::timeline::Timeline;

/// A message between two servers.
#[derive(Clone, Copy)]
pub(super) struct Sending {
    pub(super) record: RecordId,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) kind: PacketKind,
    pub(super) term: Term,
}

impl Sending {
    pub(super) fn of(record: &Record) -> Option<Self> {
        let TraceEvent::Sent { from, to, what, .. } = record.what else { return None };
        Some(Self { record: record.id, from: from.server()?, to: to.server()?, kind: what.kind, term: what.term? })
    }

    /// Returns the message in a lost packet. The cause of the `loss` can be a command, such as a cut, so the trace is searched.
    pub(super) fn lost(packet: PacketId, loss: RecordId, timeline: &Timeline) -> Option<Self> {
        // Packets are numbered in the order of their sending, so the search ends at the first older one.
        let earlier =
            timeline.records().get(..usize::try_from(loss.0.checked_sub(timeline.first_record().0)?).ok()?)?;
        for record in earlier.iter().rev() {
            match record.what {
                TraceEvent::Sent { packet: sent, .. } if sent == packet => return Self::of(record),
                TraceEvent::Sent { packet: sent, .. } if sent < packet => break,
                _ => {}
            }
        }
        None
    }

    /// Returns the message whose arrival is `record`.
    pub(super) fn before(record: &Record, timeline: &Timeline) -> Option<Self> {
        Self::of(timeline.record(record.cause?)?)
    }

    /// Returns the message whose arrival has caused `event`.
    pub(super) fn behind(event: &Record, timeline: &Timeline) -> Option<Self> {
        Self::before(timeline.record(event.cause?)?, timeline)
    }

    pub(super) const fn is_request(self) -> bool {
        matches!(self.kind, PacketKind::Append { .. } | PacketKind::Heartbeat | PacketKind::Snapshot { .. })
    }
}

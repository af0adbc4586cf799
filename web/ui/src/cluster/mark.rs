//! The positions of messages, and the message under the pointer.

use raftarium_sim::core::Instant;
use raftarium_sim::{Address, PacketView, View};

use crate::cluster::flight::{Flight, flight};
use crate::cluster::ring::{CLIENT_HALF, Ring};
use crate::widgets::geometry::Point;

/// A visible message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mark<'a> {
    pub(crate) packet: &'a PacketView,
    pub(crate) flight: Flight,
}

/// Returns all visible messages at `now`: those in flight, and lost ones that still fade.
pub(crate) fn marks<'a>(view: &'a View, ring: &'a Ring, now: Instant) -> impl Iterator<Item = Mark<'a>> {
    view.packets.iter().filter_map(move |packet| {
        let flight = flight(packet, now, end(ring, packet.from)?, end(ring, packet.to)?, ring.still)?;
        Some(Mark { packet, flight })
    })
}

/// Returns the message nearest to `point`. `None` if no message is within `reach`.
pub(crate) fn nearest<'a>(marks: impl Iterator<Item = Mark<'a>>, point: Point, reach: f64) -> Option<&'a PacketView> {
    let near = marks.map(|mark| (mark.flight.place.distance(point), mark.packet)).filter(|(far, _)| *far <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, packet)| packet)
}

/// Returns the server or client at an end of a message: its centre and its radius.
fn end(ring: &Ring, address: Address) -> Option<(Point, f64)> {
    match address {
        Address::Server(id) => Some((*ring.servers.get(ring.numbering.place(id))?, ring.radius + ring.arc() - 1.0)),
        Address::Client(id) => Some((*ring.clients.get((id.0 as usize).checked_sub(1)?)?, CLIENT_HALF.1 + 4.0)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::widgets::geometry::Size;

    #[test]
    fn the_pointer_finds_the_nearest_message_within_reach() {
        let mut timeline = fixture::settled(51);
        while timeline.view().packets.is_empty() {
            assert!(timeline.step_forward());
        }
        let (view, ring) = (timeline.view(), Ring::new(Size { width: 545.0, height: 600.0 }, 51, 3));
        let all: Vec<Mark<'_>> = marks(&view, &ring, view.now).collect();
        assert!(!all.is_empty());
        for mark in &all {
            let found = nearest(all.iter().copied(), mark.flight.place, 10.0).expect("there is a message");
            let at = all.iter().find(|other| other.packet.id == found.id).expect("a visible message");
            assert_eq!(at.flight.place, mark.flight.place);
        }
        assert_eq!(nearest(all.iter().copied(), Point::new(-500.0, -500.0), 10.0), None);
    }
}

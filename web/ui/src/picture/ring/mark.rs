//! The positions of messages, and the message under the pointer.

use raftarium_sim::core::Instant;
use raftarium_sim::{Address, ClientId, PacketView, View};

use crate::picture::ring::flight::{Flight, Lane, flight};
use crate::picture::ring::layout::Ring;
use crate::widgets::geometry::Point;

/// A visible message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mark<'a> {
    pub(crate) packet: &'a PacketView,
    pub(crate) flight: Flight,
}

/// Returns all visible messages at `now`: those in flight, and lost ones that still fade.
pub(crate) fn marks<'a>(view: &'a View, ring: &'a Ring, now: Instant) -> impl Iterator<Item = Mark<'a>> {
    view.packets.iter().filter_map(move |packet| mark(packet, ring, now))
}

/// Returns a message at `now`. `None` if it is not visible.
pub(crate) fn mark<'a>(packet: &'a PacketView, ring: &Ring, now: Instant) -> Option<Mark<'a>> {
    Some(Mark { packet, flight: flight(packet, now, lane(ring, packet)?)? })
}

/// Returns the message nearest to `point`. `None` if no message is within `reach`.
pub(crate) fn nearest<'a>(marks: impl Iterator<Item = Mark<'a>>, point: Point, reach: f64) -> Option<&'a PacketView> {
    let near = marks.map(|mark| (mark.flight.place.distance(point), mark.packet)).filter(|(far, _)| *far <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, packet)| packet)
}

/// Returns the way of a message. `None` if the picture lacks one of its ends.
fn lane<'a>(ring: &'a Ring, packet: &PacketView) -> Option<Lane<'a>> {
    let server = |id| Some(ring.plan.numbering.place(id)).filter(|at| *at < ring.servers.len());
    let client = |id: ClientId| (id.0 as usize).checked_sub(1).filter(|at| *at < ring.clients.len());
    let (route, is_back) = match (packet.from, packet.to) {
        (Address::Server(from), Address::Server(to)) => (ring.link(server(from)?, server(to)?), from > to),
        (Address::Client(from), Address::Server(to)) => (ring.way(client(from)?, server(to)?), false),
        (Address::Server(from), Address::Client(to)) => (ring.way(client(to)?, server(from)?), true),
        (Address::Client(_), Address::Client(_)) => return None,
    };
    Some(Lane { route, is_back, aside: if ring.many { 1.5 } else { 5.0 }, is_still: ring.plan.ease.still })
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
        let (view, ring) = (timeline.view(), Ring::sample(Size { width: 545.0, height: 600.0 }, 51));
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

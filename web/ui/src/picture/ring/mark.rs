//! The positions of messages, and the message under the pointer.

use raftarium_sim::core::Instant;
use raftarium_sim::{Address, ClientId, PacketView};

use crate::picture::ring::brush::TYPE;
use crate::picture::ring::flight::{Flight, Lane, flight};
use crate::picture::ring::layout::Ring;
use crate::picture::ring::obstacles::Area;
use crate::picture::ring::speech::{Look, ShownMessage};
use crate::picture::words::width_in_ems;
use crate::widgets::geometry::Point;

/// A visible message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mark<'a> {
    pub(crate) packet: &'a PacketView,
    pub(crate) look: &'a Look,
    pub(crate) flight: Flight,
    /// Half the size of its word, or zero without a word.
    pub(crate) half: Point,
}

/// Returns the size of the words, relative to the type of the brush.
pub(crate) fn word_scale(ring: &Ring) -> f64 {
    (0.92 * ring.plan.font() / TYPE).max(1.0)
}

/// Returns half the size of the plate around a word, in the type of the brush.
pub(crate) fn plate_for(word: &str) -> Point {
    Point::new(TYPE * width_in_ems(word) / 2.0 + 7.0, 9.5)
}

/// Returns all visible messages at `now`: those in flight, and lost ones that still fade.
pub(crate) fn marks<'a>(messages: &'a [ShownMessage], ring: &'a Ring, now: Instant) -> impl Iterator<Item = Mark<'a>> {
    messages.iter().filter_map(move |message| {
        let half = half_of(message, ring);
        let flight = flight(&message.packet, now, lane(ring, message, half)?)?;
        Some(Mark { packet: &message.packet, look: &message.look, flight, half })
    })
}

/// Whether the way of a message is so much shorter than its word that the word would hide the name of a server.
pub(super) fn hides_name(message: &ShownMessage, ring: &Ring) -> bool {
    let lane = lane(ring, message, half_of(message, ring));
    lane.is_some_and(|lane| lane.inset - lane.route.length / 2.0 > ring.radius / 2.0)
}

/// Returns half the size of a message's word, or zero without a word.
fn half_of(message: &ShownMessage, ring: &Ring) -> Point {
    let Look::Word(word) = &message.look else { return Point::default() };
    let half = plate_for(word);
    Point::new(half.x * word_scale(ring), half.y * word_scale(ring))
}

/// Returns the message nearest to `point`. `None` if the point is neither on a word nor within `reach` of a message.
pub(crate) fn nearest<'a>(marks: impl Iterator<Item = Mark<'a>>, point: Point, reach: f64) -> Option<&'a PacketView> {
    let distance = |mark: &Mark<'_>| mark.flight.place.distance(point);
    let is_on_word = |mark: &Mark<'_>| Area::frame(mark.flight.place, mark.half).gap(&Area::disc(point, 0.0)) <= 0.0;
    let near = marks.filter(|mark| distance(mark) <= reach || is_on_word(mark));
    near.min_by(|one, other| distance(one).total_cmp(&distance(other))).map(|mark| mark.packet)
}

/// Returns the way of a message whose word has the size `half`. `None` if the picture lacks one of its ends.
fn lane<'a>(ring: &'a Ring, ShownMessage { packet, wall, .. }: &ShownMessage, half: Point) -> Option<Lane<'a>> {
    let server = |id| Some(ring.plan.numbering.place(id)).filter(|at| *at < ring.servers.len());
    let client = |id: ClientId| (id.0 as usize).checked_sub(1).filter(|at| *at < ring.clients.len());
    let (route, is_back) = match (packet.from, packet.to) {
        (Address::Server(from), Address::Server(to)) => (ring.link(server(from)?, server(to)?), from > to),
        (Address::Client(from), Address::Server(to)) => (ring.way(client(from)?, server(to)?), false),
        (Address::Server(from), Address::Client(to)) => (ring.way(client(to)?, server(from)?), true),
        (Address::Client(_), Address::Client(_)) => return None,
    };

    // A word is wide, so it needs more distance on a level link than on a steep one.
    let heading = route.points[0].direction(route.end());
    let inset = half.x * heading.x.abs() + half.y * heading.y.abs();
    let aside = if ring.many { 1.5 } else { 4.0 };
    Some(Lane { route, is_back, aside, inset, wall: *wall, is_still: ring.plan.accessibility.still })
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
        let shape = |packet: &PacketView| ShownMessage { packet: *packet, look: Look::Shape, wall: 1.0 };
        let messages = Vec::from_iter(view.packets.iter().map(shape));
        let all: Vec<Mark<'_>> = marks(&messages, &ring, view.now).collect();
        assert!(!all.is_empty());
        for mark in &all {
            let found = nearest(all.iter().copied(), mark.flight.place, 10.0).expect("there is a message");
            let at = all.iter().find(|other| other.packet.id == found.id).expect("a visible message");
            assert_eq!(at.flight.place, mark.flight.place);
        }
        assert_eq!(nearest(all.iter().copied(), Point::new(-500.0, -500.0), 10.0), None);
    }
}

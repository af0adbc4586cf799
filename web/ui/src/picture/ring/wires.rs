//! The links in use, in the colour of their term.
//!
//! Roles decide, so a link stays between two heartbeats: a leader uses the links to its followers, and a candidate
//! those to the voters. Any other link is in use while it carries a message that an idle cluster wouldn't send.

use std::rc::Rc;

use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::{Address, View};
use yew::prelude::*;

use crate::facts::names::LinkState;
use crate::facts::reach::Reach;
use crate::picture::ring::layout::Ring;
use crate::picture::ring::packet::is_routine;
use crate::widgets::term;

/// A working link that is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Wire {
    /// The places of its servers in the ring, the earlier one first.
    pub(crate) ends: [usize; 2],
    term: Term,
    /// Whether a candidate still lacks the vote of the other end.
    is_asking: bool,
}

/// Returns the links in use, followed by the `bridges` of a partition.
pub(crate) fn in_use(ring: &Ring, view: &View, reach: &Reach, bridges: &[[usize; 2]]) -> Vec<Wire> {
    let numbering = ring.plan.numbering;
    let mut wires: Vec<Wire> = Vec::new();
    let mut add = |a: NodeId, b: NodeId, term: Term, is_asking: bool| {
        let ends = [a.min(b), a.max(b)].map(|id| numbering.place(id));
        let works = a != b && ends[1] < ring.servers.len() && LinkState::in_reach(reach, a, b) == LinkState::Connected;
        if works && !wires.iter().any(|wire| wire.ends == ends) {
            wires.push(Wire { ends, term, is_asking });
        }
    };

    for role in [Role::Leader, Role::Candidate, Role::PreCandidate] {
        for server in view.servers.iter().filter(|server| server.role == Some(role)) {
            // A server in a later term has left this one behind.
            for other in view.servers.iter().filter(|other| other.role.is_some() && other.term <= server.term) {
                let has_voted = server.votes.iter().any(|vote| vote.from == other.id && vote.granted);
                if has_voted || role == Role::Leader && server.membership.has(other.id) {
                    add(server.id, other.id, server.term, false);
                } else if !ring.many && server.membership.is_voter(other.id) {
                    add(server.id, other.id, server.term, true);
                }
            }
        }
    }

    // The requests of a few candidates among many servers would fill the picture.
    for packet in view.packets.iter().filter(|packet| !ring.many && !is_routine(packet.what.kind)) {
        if let (Address::Server(from), Address::Server(to)) = (packet.from, packet.to) {
            add(from, to, packet.what.term.unwrap_or(Term(0)), false);
        }
    }
    for &[a, b] in bridges {
        add(numbering.id(a), numbering.id(b), Term(0), false);
    }
    wires
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) ring: Rc<Ring>,
    pub(crate) wires: Rc<[Wire]>,
}

/// Draws the links in use. Their buttons are in [`Links`](crate::picture::ring::link::Links).
#[component]
pub(crate) fn Wires(props: &Props) -> Html {
    let wires = props.wires.iter().map(|&Wire { ends: [a, b], term, is_asking }| {
        let class = classes!("wire", term::class(term), is_asking.then_some("asking"));
        html! { <path {class} d={props.ring.link(a, b).path.clone()} /> }
    });
    html! { <g aria-hidden="true">{ for wires }</g> }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::{Command, Timeline};

    use super::*;
    use crate::fixture;
    use crate::widgets::geometry::Size;

    fn drawn(timeline: &Timeline) -> Vec<Wire> {
        let (view, ring) = (timeline.view(), Ring::sample(Size { width: 470.0, height: 520.0 }, 5));
        in_use(&ring, &view, &Reach::of(&view), &[])
    }

    #[test]
    fn the_links_of_the_leader_stay_between_heartbeats() {
        assert_eq!(drawn(&fixture::timeline(5)), []);

        let mut timeline = fixture::settled(5);
        let (first, leader) = (drawn(&timeline), timeline.world().leader().expect("a leader after a second"));
        assert_eq!(first.len(), 4);
        assert!(first.iter().all(|wire| wire.ends.contains(&(leader.0 as usize - 1)) && !wire.is_asking));

        for _ in 0..40 {
            timeline.advance(Duration::from_millis(3));
            assert_eq!(drawn(&timeline), first);
        }
    }

    #[test]
    fn each_side_of_a_partition_has_the_links_of_its_term() {
        let mut timeline = fixture::settled(5);
        let leader = timeline.world().leader().expect("a leader after a second");
        let groups = vec![vec![leader, NodeId(leader.0 % 5 + 1)]];
        timeline.dispatch(Command::Partition { groups }).expect("both servers exist");
        timeline.advance(Duration::from_secs(1));

        let mut terms: Vec<Term> = drawn(&timeline).iter().map(|wire| wire.term).collect();
        terms.sort();
        assert!(matches!(terms[..], [old, new, same] if old < new && new == same), "{terms:?}");
    }
}

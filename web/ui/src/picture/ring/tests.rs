//! The geometry of the picture: everything fits, and no line crosses a client or another server.
//!
//! These checks walk along each line in small steps, and don't use the calculations of the layout.

use std::cell::RefCell;
use std::collections::BTreeSet;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{LogIndex, NodeId};

use crate::facts::reach::Reach;
use crate::facts::selection::{LogCell, Selection};
use crate::picture::ring::divide::Divide;
use crate::picture::ring::layout::{LayoutInput, Ring};
use crate::picture::ring::obstacles::Area;
use crate::picture::ring::partition::is_between;
use crate::picture::ring::route::Route;
use crate::picture::ring::{Cuts, RingInput, Setting, hand, links_of};
use crate::widgets::geometry::{Point, Size};

/// The stages of windows with 390×664, 390×844, 844×390, 1024×690, 1280×720 and 1920×1080 pixels.
const STAGES: [Size; 6] = [
    Size { width: 390.0, height: 230.0 },
    Size { width: 390.0, height: 344.0 },
    Size { width: 296.0, height: 286.0 },
    Size { width: 500.0, height: 420.0 },
    Size { width: 620.0, height: 430.0 },
    Size { width: 930.0, height: 750.0 },
];

fn rings() -> impl Iterator<Item = Ring> {
    STAGES.into_iter().flat_map(|size| [3, 5, 7, 51].map(|servers| Ring::sample(size, servers)))
}

/// Returns the boxes of all clients.
fn boxes(ring: &Ring) -> Vec<Area> {
    ring.clients.iter().map(|seat| seat.frame).collect()
}

/// Returns the distance from a point to a box.
fn distance(area: &Area, point: Point) -> f64 {
    let outside = |by: f64, half: f64| (by.abs() - half).max(0.0);
    outside(point.x - area.centre.x, area.half.x).hypot(outside(point.y - area.centre.y, area.half.y))
}

fn overlap(one: &Area, other: &Area) -> bool {
    (one.centre.x - other.centre.x).abs() < one.half.x + other.half.x
        && (one.centre.y - other.centre.y).abs() < one.half.y + other.half.y
}

/// Returns the first object that a line touches. It may end at the rims of the servers `ends`.
fn crossed(ring: &Ring, boxes: &[Area], route: &Route, ends: &[usize]) -> Option<String> {
    let steps = (route.length / 3.0) as u32 + 1;
    (0..=steps).map(|step| route.at(f64::from(step) / f64::from(steps)).place).find_map(|point| {
        let least = |at: usize| ring.radius + if ends.contains(&at) { -0.5 } else { 1.0 };
        let server = (0..ring.servers.len()).find(|at| ring.servers[*at].distance(point) < least(*at));
        let text = boxes.iter().find(|area| distance(area, point) == 0.0);
        server.map(|at| format!("S{}", at + 1)).or(text.map(|area| format!("the text at {:?}", area.centre)))
    })
}

/// Fails with the first problem of each ring.
fn check(rings: impl Iterator<Item = Ring>, problem: impl Fn(&Ring) -> Option<String>) {
    let describe = |ring: Ring| {
        let LayoutInput { size, servers, clients, .. } = ring.plan;
        Some(format!("{}×{}, {servers} servers, {clients} clients: {}", size.width, size.height, problem(&ring)?))
    };
    let problems: Vec<String> = rings.filter_map(describe).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn misplaced(ring: &Ring) -> Option<String> {
    let (boxes, size) = (boxes(ring), ring.plan.size);
    let fits = |centre: Point, half: Point| {
        centre.x >= half.x && centre.y >= half.y && centre.x + half.x <= size.width && centre.y + half.y <= size.height
    };

    let reach = ring.radius + ring.arc();
    for (at, &place) in ring.servers.iter().enumerate() {
        let touches = ring.servers[..at].iter().any(|other| other.distance(place) < 2.0 * reach);
        let is_covered = boxes.iter().any(|area| distance(area, place) < ring.radius + 1.0);
        if touches || is_covered || !fits(place, Point::new(reach, reach)) {
            return Some(format!("S{} has no room", at + 1));
        }
    }
    let is_bad = |at: &usize| {
        !fits(boxes[*at].centre, boxes[*at].half) || boxes[..*at].iter().any(|other| overlap(other, &boxes[*at]))
    };
    (0..boxes.len()).find(is_bad).map(|at| format!("the text at {:?} has no room", boxes[at].centre))
}

#[test]
fn servers_and_clients_fit_and_do_not_overlap() {
    check((1..=51).flat_map(|servers| STAGES.map(|size| Ring::sample(size, servers))), misplaced);

    let plan = Ring::sample(STAGES[3], 5).plan;
    check((1..=9).map(|clients| Ring::new(LayoutInput { clients, ..plan })), misplaced);
}

#[test]
fn the_discs_of_five_servers_have_room_for_their_role_and_their_term() {
    let rings = STAGES.into_iter().map(|size| Ring::sample(size, 5));
    check(rings, |ring| (ring.radius < 30.0).then(|| format!("the radius is {}", ring.radius)));
}

#[test]
fn a_lost_message_stops_before_the_middle_if_the_line_does() {
    let ring = Ring::sample(STAGES[4], 5);
    let divide = Divide::new(&ring, &[vec![0], vec![1, 2, 3, 4]]);
    assert!(divide.wall(&ring, [0, 2]) < 0.4 && divide.wall(&ring, [2, 0]) > 0.6);
    assert!(divide.wall(&ring, [1, 2]) >= 1.0);
}

#[test]
fn the_words_of_the_hand_cover_no_client() {
    let rings = [170.0, 200.0, 240.0, 400.0].map(|height| Ring::sample(Size { width: 355.0, height }, 5));
    check(rings.into_iter(), |ring| match hand::room_for("Draw a line to cut", ring.servers[0], ring) {
        Some(words) => boxes(ring).iter().find(|area| overlap(area, &words)).map(|area| format!("they cover {area:?}")),
        // The lowest ring shows the hand alone.
        None => (ring.plan.size.height >= 200.0).then(|| "they have no room".to_owned()),
    });
}

#[test]
fn the_tour_has_large_discs_and_room_for_all_its_words() {
    let sizes = [(250.0, 290.0), (265.0, 390.0), (363.0, 290.0), (378.0, 390.0), (780.0, 450.0), (1170.0, 700.0)];
    let mut rings = Vec::new();
    for (width, height) in sizes {
        for (servers, clients) in [(1, 1), (3, 1), (5, 2)] {
            let plan = Ring::sample(Size { width, height }, servers).plan;
            rings.push(Ring::new(LayoutInput { clients, setting: Setting::Tour, ..plan }));
        }
    }

    check(rings.into_iter(), |ring| {
        let least = if ring.servers.len() > 3 { 22.0 } else { 32.0 };
        misplaced(ring).or_else(|| (ring.radius < least).then(|| format!("the radius is {}", ring.radius)))
    });
}

#[test]
fn the_line_of_a_client_does_not_overshoot_the_nearest_server() {
    let sizes = (0..8).map(|step| Size { width: 570.0, height: 440.0 + 10.0 * f64::from(step) });
    check(sizes.map(|size| Ring::sample(size, 3)), |ring| {
        let detour = ring.way(0, 0).length / ring.clients[0].frame.centre.distance(ring.servers[0]);
        (detour > 1.2).then(|| format!("the line is {detour} times as long as the distance"))
    });
}

#[test]
fn no_link_crosses_a_client_or_another_server() {
    check(rings(), |ring| {
        let (count, boxes) = (ring.servers.len(), boxes(ring));
        // Among many servers, every seventh has all its links checked.
        let firsts = (0..count).step_by(if ring.many { 7 } else { 1 });
        let mut pairs = firsts.flat_map(|a| (0..count).filter(move |b| a != *b).map(move |b| [a, b]));
        pairs.find_map(|[a, b]| {
            Some(format!("S{}–S{} crosses {}", a + 1, b + 1, crossed(ring, &boxes, ring.link(a, b), &[a, b])?))
        })
    });
}

#[test]
fn no_line_of_a_client_crosses_another_client_or_another_server() {
    check(rings(), |ring| {
        let boxes = boxes(ring);
        let mut pairs = (0..3).flat_map(|client| (0..ring.servers.len()).map(move |server| [client, server]));
        pairs.find_map(|[client, server]| {
            let object = crossed(ring, &boxes, ring.way(client, server), &[server])?;
            Some(format!("C{}–S{} crosses {object}", client + 1, server + 1))
        })
    });
}

/// Returns every split of few servers into two groups, and some of many servers. The last one isolates every server.
fn partitions(count: usize) -> Vec<Vec<Vec<usize>>> {
    let masks: Vec<u64> = match count {
        ..=7 => (1..1 << (count - 1)).collect(),
        _ => (0..26).flat_map(|first| [1 << first, 0x1ff_ffff << first]).chain([0x5a5a_1234_9876]).collect(),
    };
    let split = |mask: u64| {
        let (one, other) = (0..count).partition(|at| mask >> at & 1 == 1);
        vec![one, other]
    };
    masks.into_iter().map(split).chain([(0..count).map(|at| vec![at]).collect()]).collect()
}

#[test]
fn no_partition_crosses_a_client_or_a_server() {
    check(rings(), |ring| {
        let boxes = boxes(ring);
        partitions(ring.servers.len()).into_iter().find_map(|groups| {
            let divide = Divide::new(ring, &groups);
            let object = divide.lines.iter().find_map(|line| crossed(ring, &boxes, line, &[]))?;
            Some(format!("the line around {:?} crosses {object}", groups[0]))
        })
    });
}

#[derive(Clone, Copy, PartialEq)]
enum Wires {
    /// Only a server that is cut off from both neighbours, on the two smallest stages, may have no room for a box.
    Required,
    /// Any side may be too small for a box.
    MayLack,
}

/// Returns the first flaw of the clients that have asked a server. It looks at the lines as they are drawn.
fn misplaced_client(ring: &Ring, divide: &Divide, asked: &[Option<usize>], wires: Wires) -> Option<String> {
    let drawn = Vec::from_iter(boxes(ring).into_iter().zip(asked).filter_map(|(area, asked)| asked.map(|_| area)));
    for (client, server) in asked.iter().enumerate() {
        let Some(server) = *server else { continue };
        let (frame, wire) = (ring.clients[client].frame, ring.way(client, server));

        let pieces = || divide.lines.iter().flat_map(|line| line.points.windows(2));
        let crosses = wire.points.windows(2).any(|own| pieces().any(|piece| is_between(piece, own[0], own[1])));
        let flaw = if !ring.has_wire(client, server) {
            let count = ring.servers.len();
            let is_alone = [1, count - 1].into_iter().all(|by| divide.separates(server, (server + by) % count));
            let is_tiny = ring.plan.size.width.min(ring.plan.size.height) < 300.0;
            if wires == Wires::MayLack || is_alone && is_tiny {
                continue;
            }
            "has no wire"
        } else if crosses {
            "has a wire that crosses the line"
        } else if divide.lines.iter().any(|line| crossed(ring, &[frame], line, &[]).is_some()) {
            "stands on the line"
        } else if ring.servers.iter().any(|place| distance(&frame, *place) < ring.radius) {
            "covers a server"
        } else if drawn.iter().filter(|other| overlap(other, &frame)).count() > 1 {
            "covers another client"
        } else {
            continue;
        };
        return Some(format!("C{} of S{} {flaw}", client + 1, server + 1));
    }
    None
}

/// Returns the flaws of the clients of a scene, on all stages.
pub(crate) fn misplaced_clients(scene: &RingInput) -> Vec<String> {
    thread_local! {
        /// Most frames have the same layout as an earlier one.
        static CHECKED: RefCell<BTreeSet<String>> = const { RefCell::new(BTreeSet::new()) };
    }
    let (reach, plan) = (Reach::of(&scene.view), scene.plan(STAGES[0]));
    let groups = reach.groups();
    let servers = Vec::from_iter(scene.view.requests.iter().map(|request| (request.client, request.server)));
    if groups.len() < 2 || !CHECKED.with_borrow_mut(|seen| seen.insert(format!("{plan:?} {groups:?} {servers:?}"))) {
        return Vec::new();
    }

    let flaw_on = |size: Size| {
        let usual = Ring::new(LayoutInput { size, ..plan });
        let cuts = Cuts::new(Reach::of(&scene.view), &usual);
        let asked = cuts.asked(&scene.view, &usual);
        let flaw = misplaced_client(&usual.divided(&cuts.divide, &asked), &cuts.divide, &asked, Wires::Required)?;
        Some(format!("at {}×{}, {flaw}", size.width, size.height))
    };
    STAGES.into_iter().filter_map(flaw_on).collect()
}

fn no_wire_of_a_client_crosses_a_partition(part: Part) {
    // Every seventh ring gives each number of servers once.
    check(part.sample(rings(), 7), |ring| {
        let count = ring.servers.len();
        let mut cases = partitions(count).into_iter().enumerate().flat_map(|(number, groups)| {
            // The first client asks each of few servers, and the second one varies with the partition.
            let firsts = (number % count..count + number % count).step_by(if ring.many { 26 } else { 1 });
            firsts.map(move |first| (groups.clone(), [Some(first % count), Some((2 * first + number) % count), None]))
        });
        cases.find_map(|(groups, asked)| {
            let wires = if count <= 5 && groups.len() == 2 { Wires::Required } else { Wires::MayLack };
            let divide = Divide::new(ring, &groups);
            let flaw = misplaced_client(&ring.divided(&divide, &asked), &divide, &asked, wires)?;
            Some(format!("with the line around {:?} and requests to {asked:?}, {flaw}", groups[0]))
        })
    });
}
test_in_two_parts!(no_wire_of_a_client_crosses_a_partition);

#[test]
fn a_client_moves_only_if_its_server_is_on_another_side() {
    let ring = Ring::sample(STAGES[4], 5);
    let divide = Divide::new(&ring, &[vec![2, 3], vec![0, 1, 4]]);
    let seats = |server: usize| ring.divided(&divide, &[Some(server), Some(1), None]).clients;

    for server in [0, 1, 4] {
        assert_eq!(seats(server), ring.clients, "S{}", server + 1);
    }
    assert_ne!(seats(2)[0], ring.clients[0]);
    assert_eq!(seats(2), seats(3));
    assert_eq!(seats(2)[1], ring.clients[1]);
}

#[test]
fn a_scattered_group_is_joined_by_a_bridge() {
    let ring = Ring::sample(STAGES[3], 5);
    assert!(Divide::new(&ring, &[vec![0, 4], vec![1, 2, 3]]).bridges.is_empty());
    assert_eq!(Divide::new(&ring, &[vec![0, 2], vec![1, 3, 4]]).bridges, [[2, 0]]);
    assert!(Divide::new(&ring, &[vec![0, 1, 2, 3, 4]]).lines.is_empty());
}

#[test]
fn the_first_server_is_on_top() {
    check(rings(), |ring| {
        let first = ring.servers[0];
        let is_on_top = ring.servers[1..].iter().all(|other| other.y > first.y);
        (!is_on_top || (first.x - ring.plan.size.width / 2.0).abs() > 0.01).then(|| format!("S1 is at {first:?}"))
    });
}

#[test]
fn discs_of_many_servers_are_large_enough() {
    for (width, height, least) in
        [(545.0, 600.0, 14.0), (349.0, 372.0, 8.0), (760.0, 740.0, 18.0), (900.0, 420.0, 11.0)]
    {
        let ring = Ring::sample(Size { width, height }, 51);
        assert!(ring.radius >= least, "{width}×{height}: {}", ring.radius);
    }
}

#[test]
fn a_tiny_window_has_a_ring_too() {
    for (width, height) in [(1.0, 1.0), (60.0, 800.0), (800.0, 10.0)] {
        for servers in [1, 2, 5, 51] {
            let ring = Ring::sample(Size { width, height }, servers);
            let alone: Vec<Vec<usize>> = (0..servers).map(|at| vec![at]).collect();
            let mut ends = vec![ring.way(0, 0).end()];
            ends.extend(Divide::new(&ring, &alone).lines.iter().map(|line| line.end()));
            assert!(ring.servers.iter().chain(&ends).all(|place| place.x.is_finite() && place.y.is_finite()));
        }
    }
}

#[test]
fn selecting_a_link_keeps_the_buttons_of_its_server() {
    let (leader, mut before) = (Some(NodeId(9)), NodeId(1));
    let entry = Selection::Entry(LogCell { server: NodeId(3), index: LogIndex(1) });
    let cases = [
        (Selection::Nothing, 9),
        (Selection::Server(NodeId(30)), 30),
        (Selection::link(NodeId(30), NodeId(2)), 30),
        (Selection::link(NodeId(4), NodeId(7)), 4),
        (entry, 9),
    ];
    for (selection, expected) in cases {
        assert_eq!(links_of(selection, leader, &mut before), NodeId(expected), "{selection:?}");
    }
    assert_eq!(links_of(Selection::Nothing, None, &mut before), NodeId(9));
}

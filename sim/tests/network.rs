//! Effects of the network on packets.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU64;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{
    Address, Answer, ClientId, Command, LinkSettings, LossReason, Op, PacketAct, PacketClass, PacketId, PacketKind,
    PacketView, Setup, Spread, Timeline, TraceEvent,
};

use crate::fixture::{after, count, leader, ms};

fn with_link(choose: impl FnOnce(&mut LinkSettings)) -> Setup {
    let mut setup = Setup::default();
    choose(&mut setup.link);
    setup
}

fn sent(what: &TraceEvent) -> bool {
    matches!(what, TraceEvent::Sent { .. })
}

/// Returns the packets that arrived on each link, in the order of arrival, with their travel times.
fn journeys(timeline: &Timeline) -> BTreeMap<(Address, Address), Vec<(PacketId, Duration)>> {
    let (mut way, mut found) = (BTreeMap::new(), BTreeMap::<_, Vec<_>>::new());
    for record in timeline.records() {
        if let TraceEvent::Sent { packet, from, to, .. } = &record.what {
            way.insert(*packet, (record.at, (*from, *to)));
        } else if let TraceEvent::Doubled { packet, copy } = &record.what {
            way.insert(*copy, way[packet]);
        } else if let TraceEvent::Delivered { packet, .. } = &record.what {
            let (at, ends) = way[packet];
            found.entry(ends).or_default().push((*packet, record.at.since(at)));
        }
    }
    found
}

/// Advances until a packet of this kind is on its way, and returns it.
fn catch(timeline: &mut Timeline, kind: PacketKind) -> PacketView {
    for _ in 0..10_000 {
        let view = timeline.view();
        if let Some(packet) = view.packets.iter().find(|packet| packet.what.kind == kind && packet.lost.is_none()) {
            return *packet;
        }
        timeline.step_forward();
    }
    panic!("no {kind:?}");
}

fn act(timeline: &mut Timeline, packet: PacketId, act: PacketAct) {
    timeline.dispatch(Command::Packet { packet, act }).expect("the packet is under way");
}

/// Returns the time at which the packet arrived.
fn arrival(timeline: &Timeline, wanted: PacketId) -> Option<Instant> {
    let is = |what: &TraceEvent| matches!(what, TraceEvent::Delivered { packet, .. } if *packet == wanted);
    timeline.records().iter().find(|record| is(&record.what)).map(|record| record.at)
}

#[test]
fn a_long_tail_delays_only_a_few_packets() {
    // Every packet may overtake, so none waits for an earlier one.
    let tail = |link: &mut LinkSettings| {
        (link.latency_max, link.spread, link.overtaking_ppm) = (ms(808), Spread::LongTail, 1_000_000);
    };
    let timeline = after(with_link(tail), 60_000);
    let mut took: Vec<_> = journeys(&timeline).into_values().flatten().map(|(_, took)| took).collect();
    took.sort();
    assert!(took.len() > 1_000);
    assert!(took[0] >= ms(8) && *took.last().expect("many") <= ms(808), "within what the link says");
    assert!(took[took.len() * 45 / 100] < ms(58), "half of them in the first sixteenth: {:?}", took[took.len() / 2]);
    assert!(*took.last().expect("many") > ms(500), "some are slow");
}

#[test]
fn duplicates_occur_at_the_configured_rate() {
    let timeline = after(with_link(|link| link.duplicate_ppm = 250_000), 30_000);
    let doubled = count(&timeline, |what| matches!(what, TraceEvent::Doubled { .. }));
    let share = doubled * 100 / count(&timeline, sent);
    assert!((20..=30).contains(&share), "{share} %");
    assert_eq!(timeline.view().violations, []);
    assert_eq!(count(&after(Setup::default(), 5_000), |what| matches!(what, TraceEvent::Doubled { .. })), 0);
}

#[test]
fn packets_overtake_only_if_the_link_allows_overtaking() {
    for (overtaking_ppm, expected) in [(0, false), (300_000, true)] {
        let wide = |link: &mut LinkSettings| (link.latency_max, link.overtaking_ppm) = (ms(120), overtaking_ppm);
        let timeline = after(with_link(wide), 30_000);
        let in_order = |arrived: &Vec<(PacketId, Duration)>| arrived.is_sorted_by_key(|(packet, _)| *packet);
        assert_eq!(!journeys(&timeline).values().all(in_order), expected, "{overtaking_ppm}");
        assert_eq!(timeline.view().violations, []);
    }
}

#[test]
fn a_slow_link_queues_packets_and_drops_the_excess() {
    let narrow = |link: &mut LinkSettings| link.bytes_per_second = NonZeroU64::new(2_000);
    let timeline = after(with_link(narrow), 10_000);
    let took = journeys(&timeline).into_values().flatten().map(|(_, took)| took);
    assert!(took.max().expect("some") > ms(30), "a packet of 40 bytes and more takes 20 ms to leave");
    assert_eq!(count(&timeline, |what| matches!(what, TraceEvent::Lost { .. })), 0);

    let full = |link: &mut LinkSettings| {
        (link.bytes_per_second, link.queue_bytes_max) = (NonZeroU64::new(900), NonZeroU64::new(80));
    };
    let timeline = after(with_link(full), 10_000);
    assert!(count(&timeline, |what| matches!(what, TraceEvent::Lost { reason: LossReason::QueueFull, .. })) > 10);
}

#[test]
fn a_clogged_link_holds_all_packets_and_loses_none() {
    let mut timeline = after(Setup::default(), 2_000);
    let from = leader(&timeline);
    let to = NodeId(from.0 % 5 + 1);
    timeline.dispatch(Command::Clog { from, to, both: false }).expect("a link");
    timeline.advance(ms(140));
    let view = timeline.view();
    let on_it = |packet: &&PacketView| (packet.from, packet.to) == (from.into(), to.into());
    let waiting: Vec<_> = view.packets.iter().filter(on_it).map(|packet| packet.id).collect();
    assert!(waiting.len() >= 2 && view.packets.iter().filter(on_it).all(|packet| packet.held.is_some()));
    assert!(view.links.iter().any(|link| (link.from, link.to, link.clogged) == (from, to, true)));
    assert!(waiting.iter().all(|&packet| arrival(&timeline, packet).is_none()));

    timeline.dispatch(Command::Unclog { from, to, both: false }).expect("a link");
    timeline.advance(ms(40));
    let arrivals: Vec<_> = waiting.iter().map(|&packet| arrival(&timeline, packet)).collect();
    assert!(arrivals.iter().all(Option::is_some) && arrivals.is_sorted(), "all arrive, in order: {arrivals:?}");
    assert_eq!(timeline.view().links, []);
}

#[test]
fn a_filter_drops_only_the_selected_packet_classes() {
    let mut timeline = after(Setup::default(), 2_000);
    let from = leader(&timeline);
    let to = NodeId(from.0 % 5 + 1);
    let classes = vec![PacketClass::Heartbeat];
    timeline.dispatch(Command::Filter { from, to, both: true, classes: classes.clone() }).expect("a link");
    let began = timeline.records().len();
    timeline.advance(ms(100));
    assert_eq!(timeline.view().links[0].filtered, classes);
    let lost: Vec<_> = timeline.records()[began..]
        .iter()
        .filter_map(|record| {
            let TraceEvent::Lost { packet, reason: LossReason::Filtered } = record.what else { return None };
            Some(packet)
        })
        .collect();
    assert!(!lost.is_empty());
    for record in timeline.records() {
        if let TraceEvent::Sent { packet, from: sender, to: receiver, what } = &record.what
            && lost.contains(packet)
        {
            assert_eq!((*sender, *receiver, what.kind), (from.into(), to.into(), PacketKind::Heartbeat));
        }
    }
    timeline.dispatch(Command::Filter { from, to, both: true, classes: vec![] }).expect("a link");
    assert_eq!(timeline.view().links, []);
}

#[test]
fn a_user_can_drop_copy_hold_delay_or_deliver_a_packet() {
    let mut timeline = after(Setup::default(), 2_000);
    let packet = catch(&mut timeline, PacketKind::Heartbeat);
    let start = timeline.clone();

    act(&mut timeline, packet.id, PacketAct::Drop);
    let refused = timeline.dispatch(Command::Packet { packet: packet.id, act: PacketAct::Deliver });
    assert!(refused.is_err(), "it is lost");
    timeline.advance(ms(100));
    assert_eq!(arrival(&timeline, packet.id), None);

    let mut timeline = start.clone();
    act(&mut timeline, packet.id, PacketAct::Double);
    timeline.advance(ms(100));
    let copies = count(&timeline, |what| matches!(what, TraceEvent::Doubled { packet: of, .. } if *of == packet.id));
    assert_eq!((copies, arrival(&timeline, packet.id)), (1, Some(packet.arrives)));

    let mut timeline = start.clone();
    act(&mut timeline, packet.id, PacketAct::Delay(ms(30)));
    timeline.advance(ms(100));
    assert_eq!(arrival(&timeline, packet.id), Some(packet.arrives + ms(30)));

    let mut timeline = start.clone();
    act(&mut timeline, packet.id, PacketAct::Deliver);
    let at = timeline.now();
    timeline.advance(ms(100));
    assert_eq!(arrival(&timeline, packet.id), Some(at));

    let mut timeline = start;
    act(&mut timeline, packet.id, PacketAct::Hold);
    let (held, since) = (timeline.clone(), timeline.now());
    timeline.advance(ms(500));
    assert_eq!(arrival(&timeline, packet.id), None);
    act(&mut timeline, packet.id, PacketAct::Release);
    let stood = timeline.now().since(since);
    timeline.advance(ms(100));
    let arrived = arrival(&timeline, packet.id).expect("it moves on");
    assert!(arrived >= packet.arrives + stood, "{arrived}");

    let mut timeline = held;
    act(&mut timeline, packet.id, PacketAct::Double);
    act(&mut timeline, packet.id, PacketAct::Deliver);
    timeline.advance(ms(500));
    assert_eq!(timeline.view().packets.iter().filter(|other| other.held.is_some()).count(), 1, "the copy stands still");
}

#[test]
fn a_server_in_two_groups_connects_to_both() {
    let mut timeline = after(Setup::default(), 2_000);
    let group = |names: &[u64]| names.iter().copied().map(NodeId).collect::<Vec<_>>();
    timeline.dispatch(Command::Partition { groups: vec![group(&[1, 2, 3]), group(&[3, 4, 5])] }).expect("two groups");
    let cuts: Vec<_> = timeline.view().cuts.iter().map(|cut| (cut.from.0, cut.to.0)).collect();
    assert_eq!(cuts, [(1, 4), (1, 5), (2, 4), (2, 5), (4, 1), (4, 2), (5, 1), (5, 2)]);
    timeline.dispatch(Command::HealAll).expect("always");
    timeline.dispatch(Command::Isolate { server: NodeId(2) }).expect("a server");
    assert_eq!(timeline.view().cuts.len(), 8);
}

/// If each copy of a redirect made the client ask again, the number of packets would grow with every round trip.
#[test]
fn a_client_ignores_duplicated_answers() {
    let mut setup = with_link(|link| link.duplicate_ppm = 1_000_000);
    setup.servers = 1;
    (setup.raft.election_timeout_min, setup.raft.election_timeout_max) = (ms(5_000), ms(5_000));
    let mut timeline = after(setup, 10);
    let op = Op::Put { key: "x".into(), value: "1".into() };
    timeline.dispatch(Command::Request { client: ClientId(1), server: None, op }).expect("the client is free");
    timeline.advance(ms(2_000));
    let asked = count(&timeline, |what| matches!(what, TraceEvent::Sent { from: Address::Client(_), .. }));
    // A round takes at least 16 ms.
    assert!((10..=125).contains(&asked), "{asked}");
    timeline.advance(ms(5_000));
    let answered = |what: &TraceEvent| matches!(what, TraceEvent::Answered { answer: Answer::Committed { .. }, .. });
    assert!(count(&timeline, answered) > 0, "it is answered as soon as somebody leads");
}

/// If late copies crossed a cut, an isolated server could depose every leader.
#[test]
fn a_message_that_was_sent_into_a_cut_never_arrives() {
    let mut timeline = after(Setup { late_copies_ppm: 1_000_000, ..Setup::default() }, 2_000);
    timeline.dispatch(Command::Isolate { server: NodeId(2) }).expect("S2 exists");
    timeline.advance(ms(5_000));
    let (mut cut, mut copied) = (BTreeSet::new(), 0);
    for record in timeline.records() {
        if let TraceEvent::Lost { packet, reason: LossReason::Cut } = &record.what {
            cut.insert(*packet);
        } else if let TraceEvent::Doubled { packet, .. } = &record.what {
            assert!(!cut.contains(packet), "{packet:?} was lost, and is copied");
            copied += 1;
        }
    }
    assert!(!cut.is_empty() && copied > 0);
}

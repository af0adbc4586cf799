//! Log compaction, and the snapshots that the host is asked for (§7, and §5.1 of the dissertation).

use core::num::NonZeroU64;

use crate::harness::{Cluster, append, at, chunk, disk_with, entries_after, id, rejected, vote_reply};
use raftarium_core::{
    Body, Boot, Change, ChunkRequest, CompactError, Event, Instant, LogIndex, Message, Node, Outcome, Output, Payload,
    Resolution, Settings, Term, Transition,
};

#[derive(Default)]
struct Asked {
    snapshots: Vec<u64>,
    chunks: Vec<ChunkRequest>,
}

/// Returns the requests of a node to its host. The host writes and applies at once, but never finishes a snapshot.
fn asked(node: &mut Node) -> Asked {
    let mut asked = Asked::default();
    while let Some(output) = node.poll() {
        match output {
            Output::Persist { id, .. } => node.persisted(Instant::ZERO, id).expect("it is under way"),
            Output::Apply { through, .. } => node.applied(Instant::ZERO, through).expect("it was handed out"),
            Output::TakeSnapshot(index) => asked.snapshots.push(index.0),
            Output::ReadSnapshot(request) => asked.chunks.push(request),
            _ => {}
        }
    }
    asked
}

#[test]
fn a_new_server_cannot_compact_before_its_first_membership() {
    let mut cluster = Cluster::with_joiners(1, 1, |_, settings| settings.max_append_entries = 1);
    cluster.elect(1);
    (0..3).for_each(|_| _ = cluster.propose(1, "x").expect("the leader"));
    cluster.change(1, &[Change::AddLearner(id(2))], Transition::Auto).expect("the leader");
    cluster.pass(200);
    assert_eq!(cluster.server(2).applied_up_to(), LogIndex(5));
    let before = cluster.node(2).clone();
    assert_eq!(cluster.compact(2, 4), Err(CompactError::NoMembership { through: LogIndex(4) }));
    assert_eq!(cluster.node(2), &before);
    cluster.compact(2, 5).expect("it knows who belongs to the cluster from here on");
    cluster.crash(2);
    cluster.restart(2);
}

#[test]
fn a_new_server_resumes_with_kept_entries_from_before_its_first_membership() {
    let mut cluster = Cluster::with_joiners(1, 1, |_, settings| settings.keep_compacted_entries = 2);
    cluster.elect(1);
    (0..3).for_each(|_| _ = cluster.propose(1, "x").expect("the leader"));
    cluster.change(1, &[Change::AddLearner(id(2))], Transition::Auto).expect("the leader");
    cluster.pass(200);
    cluster.compact(2, 5).expect("it knows the membership");
    let node = cluster.node(2);
    assert_eq!(node.membership_at(node.log().base().index), None);
    let resume = |entries| node.checkpoint().expect("it is polled").resume(node.config().clone(), entries);
    assert_eq!(resume(node.log().entries().to_vec()).expect("its own checkpoint").status(), node.status());
    assert!(resume(entries_after(3, &[1, 1])).is_err(), "a snapshot needs a membership");
}

#[test]
fn only_applied_entries_can_be_compacted() {
    let mut cluster = Cluster::with(3, |_| {});
    cluster.elect(1);
    (0..3).for_each(|_| _ = cluster.propose(1, "x").expect("the leader"));
    cluster.deliver_all();
    cluster.compact(1, 2).expect("it is applied");
    for through in [0, 1, 2, 5, u64::MAX] {
        let before = cluster.node(1).clone();
        let (base, applied) = (LogIndex(2), LogIndex(4));
        let expected = CompactError::OutsideApplied { through: LogIndex(through), base, applied };
        assert_eq!(cluster.compact(1, through), Err(expected));
        assert_eq!(cluster.node(1), &before);
    }
}

#[test]
fn the_host_is_asked_for_a_snapshot_when_the_log_is_long_or_large_5_1_3() {
    for (entries, bytes, expected) in [(Some(4), None, 4), (None, Some(8), 3), (None, None, 0)] {
        let mut cluster = Cluster::with(3, |settings| {
            settings.snapshot_after_entries = entries.and_then(NonZeroU64::new);
            settings.snapshot_after_bytes = bytes.and_then(NonZeroU64::new);
        });
        cluster.elect(1);
        for _ in 0..9 {
            cluster.propose(1, "four").expect("the leader");
            cluster.deliver_all();
        }
        let compacted = |event: &&Event| matches!(event, Event::Compacted { .. });
        let Some(first) = cluster.server(1).events.iter().find(compacted) else {
            assert_eq!(expected, 0);
            continue;
        };
        assert_eq!(first, &Event::Compacted { through: at(expected, 1) }, "{entries:?} {bytes:?}");
        assert!(cluster.node(1).log().entries().len() < 5, "and again");
    }
}

#[test]
fn a_snapshot_from_the_leader_cancels_the_request_to_the_host() {
    let mut node = {
        let config = crate::harness::config(|settings| settings.snapshot_after_entries = NonZeroU64::new(2));
        Node::start(id(1), config, disk_with(3, 5, &[1, 1]), Boot(1), Instant::ZERO).expect("a disk")
    };
    node.receive(Instant::ZERO, append(2, 1, 5, at(2, 1), &[], 2)).expect("the leader");
    assert_eq!(asked(&mut node).snapshots, [2]);
    node.receive(Instant::ZERO, chunk(2, 1, 5, at(9, 4), 0, b"", true)).expect("the leader");
    assert!(asked(&mut node).snapshots.is_empty());
    node.receive(Instant::ZERO, append(2, 1, 5, at(9, 4), &[5, 5], 11)).expect("the leader");
    assert_eq!(asked(&mut node).snapshots, [11], "the first was never done, and is not waited for");
}

#[test]
fn proposals_are_resolved_even_if_the_host_compacts_at_once() {
    let mut cluster = Cluster::with(1, |settings| settings.snapshot_after_entries = NonZeroU64::new(1));
    cluster.time_out(1);
    let proposed = cluster.propose(1, "x").expect("the leader");
    let told = Resolution { term: Term(1), first: proposed.index, last: proposed.index, outcome: Outcome::Committed };
    assert_eq!((cluster.node(1).log().base(), &*cluster.server(1).resolved), (proposed, &[told][..]));
}

#[test]
fn a_follower_that_needs_compacted_entries_gets_the_snapshot_7() {
    let mut disk = disk_with(3, 5, &[]);
    (disk.base, disk.applied, disk.entries) = (at(10, 4), LogIndex(10), entries_after(10, &[5]));
    let config = crate::harness::config(|settings| settings.no_op_on_election = false);
    let mut node = Node::start(id(1), config, disk, Boot(1), Instant::ZERO).expect("a disk");
    node.campaign(Instant::ZERO).expect("a voter");
    asked(&mut node);
    node.receive(Instant::ZERO, vote_reply(2, 1, 6, true)).expect("a vote");
    node.receive(Instant::ZERO, rejected(3, 1, 6, 11, at(2, 1))).expect("it is far behind");
    node.receive(Instant::ZERO, rejected(3, 1, 6, 10, at(2, 1))).expect("as it says again");
    assert_eq!(asked(&mut node).chunks, [ChunkRequest { to: id(3), last: at(10, 4), offset: 0 }]);
    assert!(node.log().entries().iter().all(|entry| matches!(entry.payload, Payload::Command(_))));
}

/// Returns a cluster that S1 leads. The servers take a snapshot after `after` entries and keep `keep_compacted_entries`
/// of the covered entries.
fn compacting(after: u64, keep_compacted_entries: u32) -> Cluster {
    let mut cluster = Cluster::with(3, |settings| {
        let snapshot_after_entries = NonZeroU64::new(after);
        *settings = Settings { snapshot_after_entries, keep_compacted_entries, ..Settings::default() };
    });
    cluster.elect(1);
    cluster
}

fn begins_snapshot(message: &Message) -> bool {
    matches!(&message.body, Body::SnapshotChunk(chunk) if chunk.offset == 0 && !chunk.data.is_empty())
}

/// S3 is cut off for a moment several times, and each time misses a few entries.
#[test]
fn a_follower_that_lacks_a_few_entries_gets_those_and_not_a_snapshot_7() {
    let mut cluster = compacting(100, 50);
    for moment in 0..20 {
        cluster.partition(&[&[1, 2]]);
        for _ in 0..30 {
            cluster.propose(1, "x").expect("the leader");
            cluster.deliver_all();
        }
        cluster.heal();
        for _ in 0..60 {
            if cluster.wire.is_empty() {
                cluster.time_out(1);
            }
            assert!(!cluster.wire.iter().any(begins_snapshot), "moment {moment}");
            cluster.deliver_all();
        }
        assert_eq!(cluster.commit(3), cluster.commit(1));
    }
    assert!(cluster.node(1).log().snapshot().index > LogIndex(500), "there are snapshots");
}

#[test]
fn compaction_keeps_the_configured_number_of_entries_in_memory() {
    for (keep, bytes, base) in [(0, 100, 8), (3, 100, 5), (3, 2, 6), (3, 0, 8), (100, 100, 0)] {
        let mut cluster = Cluster::with(1, |settings| {
            (settings.keep_compacted_entries, settings.max_in_flight_bytes) = (keep, bytes);
        });
        cluster.time_out(1);
        (0..9).for_each(|_| _ = cluster.propose(1, "x").expect("the leader"));
        cluster.compact(1, 4).expect("it is applied");
        cluster.compact(1, 8).expect("it is applied");
        let log = cluster.node(1).log();
        assert_eq!((log.base().index, log.snapshot()), (LogIndex(base), at(8, 1)), "keep {keep}, {bytes} bytes");
        assert_eq!(
            (log.after_snapshot().len(), log.bytes()),
            (2, 2),
            "the limits of the next snapshot count from here"
        );
        let again = CompactError::OutsideApplied { through: LogIndex(7), base: LogIndex(8), applied: LogIndex(10) };
        assert_eq!(cluster.compact(1, 7), Err(again));
        cluster.crash(1);
        cluster.restart(1);
        assert_eq!(cluster.node(1).log().base(), at(8, 1), "keep {keep}, {bytes} bytes");
    }
}

/// S3 gets a snapshot of 400 chunks. During the round trip of each chunk, clients write another entry.
#[test]
#[ignore = "slow"]
fn a_follower_installs_a_large_snapshot_while_clients_write_7() {
    let mut cluster = compacting(20, 10);
    cluster.partition(&[&[1, 2]]);
    for _ in 0..400 {
        cluster.propose(1, "x").expect("the leader");
        cluster.deliver_all();
    }
    cluster.heal();
    let mut begun = 0;
    for round_trip in 0..1_000 {
        cluster.propose(1, "more").expect("the leader");
        for _ in 0..2 {
            // All messages on the wire arrive. Their answers travel in the next half of the round trip.
            for message in std::mem::take(&mut cluster.wire) {
                begun += usize::from(begins_snapshot(&message));
                cluster.receive(message).expect("a correct peer");
            }
        }
        if round_trip % 10 == 0 {
            cluster.time_out(1);
        }
    }
    assert!(cluster.commit(1) - cluster.commit(3) < 5, "S3 is up to date");
    assert_eq!(begun, 1, "the first snapshot was enough");
    assert!(cluster.node(1).log().entries().len() < 600, "and compaction goes on");
}

/// Clients write every 20 ms. S3 answers all the time, but its disk needs long to install the snapshot.
#[test]
fn a_follower_catches_up_after_a_slow_installation() {
    for (installation, round_trips) in [(10, 1), (200, 1), (200, 10), (280, 30)] {
        let mut cluster = Cluster::with(3, |settings| {
            *settings = Settings { snapshot_after_entries: NonZeroU64::new(20), ..Settings::default() };
            (settings.keep_compacted_entries, settings.max_in_flight_appends) = (0, 1);
            settings.max_append_entries = installation / round_trips + 1;
        });
        cluster.elect(1);
        cluster.partition(&[&[1, 2]]);
        (0..25).for_each(|_| _ = (cluster.propose(1, "x"), cluster.deliver_all()));
        cluster.heal();
        cluster.hold_disk(3);
        for write in 0..installation + 50 {
            if write == installation {
                cluster.release_disk(3);
            }
            cluster.propose(1, "more").expect("the leader");
            cluster.pass(20);
        }
        let installed = cluster.count_events(3, |event| matches!(event, Event::SnapshotInstalled { .. }));
        assert_eq!(installed, 1, "{installation} writes during the installation, {round_trips} round trips after it");
        assert!(cluster.commit(1) - cluster.commit(3) < 5, "S3 is up to date");
    }
}

/// S3 gets a part of a snapshot. Then it answers heartbeats but no more chunks. In the second case, it answers nothing.
#[test]
fn a_stalled_snapshot_transfer_delays_compaction_for_a_limited_time() {
    for silent in [false, true] {
        let mut cluster = compacting(20, 10);
        cluster.partition(&[&[1, 2]]);
        for _ in 0..400 {
            cluster.propose(1, "x").expect("the leader");
            cluster.deliver_all();
        }
        cluster.heal();
        for _ in 0..20 {
            if cluster.wire.is_empty() {
                cluster.time_out(1);
            }
            cluster.deliver_nth(0);
        }
        let sent = cluster.node(1).followers()[1].pending_snapshot().expect("it gets one");
        let mut written = 0;
        while cluster.node(1).log().snapshot() == sent {
            cluster.propose(1, "more").expect("the leader");
            cluster.time_out(1);
            while !cluster.wire.is_empty() {
                let part = matches!(cluster.wire[0].body, Body::SnapshotChunk(_));
                if part || (silent && cluster.wire[0].to == id(3)) {
                    cluster.wire.remove(0);
                } else {
                    cluster.deliver_nth(0);
                }
            }
            written += 1;
            assert!(written < 1_000, "the log grows for ever");
        }
        assert!(written > 20, "S3 was waited for");
    }
}

/// The host of S1 cannot write a snapshot for a while.
#[test]
fn a_snapshot_that_does_not_come_is_requested_again_less_and_less_often() {
    let config = crate::harness::config(|settings| settings.snapshot_after_entries = NonZeroU64::new(2));
    let mut node = Node::start(id(1), config, disk_with(3, 5, &[1, 1]), Boot(1), Instant::ZERO).expect("a disk");
    let mut requests = vec![];
    for second in 0..60 {
        let now = Instant::from_millis(second * 1_000);
        node.receive(now, append(2, 1, 5, at(2, 1), &[], 2)).expect("the leader");
        if !asked(&mut node).snapshots.is_empty() {
            requests.push(second);
        }
    }
    assert_eq!(requests, [0, 3, 9, 21, 45]);
    node.compact(Instant::from_millis(60_000), LogIndex(2)).expect("it is applied");
    assert!(asked(&mut node).snapshots.is_empty());
    node.receive(Instant::from_millis(60_000), append(2, 1, 5, at(2, 1), &[5, 5], 4)).expect("the leader");
    assert_eq!(asked(&mut node).snapshots, [4], "the next one is requested at once");
}

/// S3 receives a snapshot, one chunk per round trip. Clients write 1 KiB in the same time.
#[test]
#[ignore = "slow"]
fn a_follower_that_is_too_slow_does_not_let_the_log_grow_without_limit() {
    let mut cluster = compacting(10, 0);
    cluster.partition(&[&[1, 2]]);
    cluster.pass(5_000);
    for _ in 0..1_500 {
        cluster.propose(1, "x").expect("the leader");
        cluster.deliver_all();
    }
    cluster.heal();
    cluster.time_out(1);
    let (command, first) = ("y".repeat(1_024), cluster.node(1).log().snapshot());
    let mut longest = 0;
    while cluster.node(1).log().snapshot() == first {
        longest = cluster.node(1).log().after_snapshot().len();
        cluster.propose(1, &command).expect("the leader");
        for _ in 0..2 {
            for message in std::mem::take(&mut cluster.wire) {
                cluster.receive(message).expect("a correct peer");
            }
        }
        if longest.is_multiple_of(10) {
            cluster.time_out(1);
        }
    }
    assert!((960..970).contains(&longest), "1 MiB of memory has room for 964 of these entries, not {longest}");
    assert!(cluster.commit(3) < first.index.0, "S3 has to start again");
}

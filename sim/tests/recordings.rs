//! Replays of recorded clusters.

use std::collections::BTreeMap;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{Event, Instant, NodeId, Role};
use raftarium_sim::flight::Commands;
use raftarium_sim::{Command, CommandError, Replay, Timeline, TraceEvent};

#[path = "../../flight/tests/cluster/mod.rs"]
mod cluster;

use cluster::{Cluster, Recorded};

fn open(servers: &[Recorded]) -> Replay {
    let files = servers.iter().enumerate().flat_map(|(server, recorded)| {
        let name = move |file| format!("S{}-{file}.flight", server + 1);
        recorded.files.iter().enumerate().map(move |(file, bytes)| (name(file), bytes.clone().into()))
    });
    Timeline::of_recordings(files).expect("recordings of one cluster")
}

fn at_the_end(servers: &[Recorded]) -> Timeline {
    let Replay { mut timeline, end, notes, .. } = open(servers);
    assert_eq!(notes, [""; 0]);
    timeline.set_budget(usize::MAX);
    timeline.seek(end);
    timeline
}

fn a_replay_reports_the_events_of_the_real_servers(part: Part) {
    let (mut elections, mut lost, mut delivered) = (0, 0, 0);
    for seed in part.seeds(0..10, 1) {
        let mut cluster = Cluster::new(seed, Commands::Hidden);
        cluster.run(2_000);
        let roles: Vec<Option<Role>> = cluster.servers().map(|(node, _)| Some(node.role())).collect();
        let servers = cluster.finish();
        let timeline = at_the_end(&servers);

        let mut told: BTreeMap<NodeId, Vec<Event>> = BTreeMap::new();
        for record in timeline.all_records() {
            match &record.what {
                TraceEvent::Node { server, event } => told.entry(*server).or_default().push(event.clone()),
                TraceEvent::Lost { .. } => lost += 1,
                TraceEvent::Delivered { .. } => delivered += 1,
                TraceEvent::Noted { what, .. } => assert!(!what.contains("no longer matches"), "seed {seed}: {what}"),
                _ => {}
            }
            assert!(record.cause.is_none_or(|cause| cause < record.id), "causes come first");
        }
        for (id, real) in (1..).map(NodeId).zip(&servers) {
            let told = told.remove(&id).unwrap_or_default();
            let first = told.iter().zip(&real.events).position(|(told, real)| told != real);
            assert_eq!(first.map(|first| (&told[first], &real.events[first])), None, "seed {seed}, {id}, {first:?}");
            assert_eq!(told.len(), real.events.len(), "seed {seed}, {id}");
            elections += real.events.iter().filter(|event| matches!(event, Event::BecameLeader { .. })).count();
        }
        let view = timeline.view();
        assert_eq!(view.servers.iter().map(|server| server.role).collect::<Vec<_>>(), roles);
        assert_eq!(view.violations, [], "seed {seed}");
    }
    if part == Part::Rest {
        assert!(elections > 20 && lost > 100 && delivered > 5_000, "{elections} {lost} {delivered}");
    }
}
test_in_two_parts!(a_replay_reports_the_events_of_the_real_servers);

#[test]
fn every_message_arrives_after_it_was_sent() {
    let mut cluster = Cluster::new(5, Commands::Shown);
    cluster.run(2_000);
    let timeline = at_the_end(&cluster.finish());
    let mut sent = BTreeMap::new();
    let mut strangers = 0;
    for record in timeline.all_records() {
        match record.what {
            TraceEvent::Sent { packet, .. } => _ = sent.insert(packet, record.at),
            TraceEvent::Delivered { packet, .. } => {
                let at = sent.remove(&packet).expect("it was sent");
                // The servers' wall clocks differ by more than a second.
                assert!(record.at <= at + std::time::Duration::from_millis(200), "{} {at}", record.at);
                strangers += u32::from(record.at == at);
            }
            _ => {}
        }
    }
    assert_eq!(strangers, 0, "each message has a known sender");
}

#[test]
fn a_replay_goes_back_and_takes_no_commands() {
    let mut cluster = Cluster::new(2, Commands::Shown);
    cluster.run(2_000);
    let mut timeline = at_the_end(&cluster.finish());
    let (end, view) = (timeline.now(), timeline.view());
    timeline.seek(Instant::from_millis(1_500));
    let middle = timeline.view();
    timeline.seek(Instant::ZERO);
    timeline.seek(Instant::from_millis(1_500));
    assert_eq!(timeline.view(), middle);
    timeline.seek(end);
    assert_eq!(timeline.view(), view);
    assert_eq!(timeline.dispatch(Command::Crash { server: NodeId(1) }), Err(CommandError::Recorded));
    let later = end + std::time::Duration::from_secs(1);
    assert_eq!(timeline.schedule(later, Command::HealAll), Err(CommandError::Recorded));
    assert_eq!(timeline.branches().len(), 1);
}

#[test]
fn one_recording_is_enough() {
    let mut cluster = Cluster::new(4, Commands::Shown);
    cluster.run(2_000);
    let servers = cluster.finish();
    for only in &servers {
        let timeline = at_the_end(std::slice::from_ref(only));
        let events = timeline.all_records().iter().filter(|record| matches!(record.what, TraceEvent::Node { .. }));
        assert_eq!(events.count(), only.events.len());
        let view = timeline.view();
        assert_eq!(view.violations, []);
        assert_eq!(view.servers.iter().filter(|server| server.role.is_some()).count(), 1);
    }
}

//! A run with a violation shrinks to a small one with the same violation.

use std::time::Duration;

use raftarium_sim::core::{Event, Instant, NodeId};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::{Answer, Broken, Command, Missing, Record, Setup, Timed, TraceEvent, Trial, shrink, shrink_by};

const TRIES: u32 = 3_000;

fn chaos(seed: u64) -> Trial {
    swarm::trial(seed, Profile::Chaos, Duration::from_secs(10))
}

/// Returns a function that finds the first `wanted` record of a trial.
fn first(wanted: fn(&Record) -> bool) -> impl FnMut(&Trial) -> Option<(&'static str, Instant)> {
    move |trial| {
        let mut found = None;
        trial.judge_observed(|record| found = found.or(wanted(record).then_some(("found", record.at)))).ok()?;
        found
    }
}

fn second_leads_term_5(record: &Record) -> bool {
    let TraceEvent::Node { server: NodeId(2), event: Event::BecameLeader { term } } = &record.what else {
        return false;
    };
    term.0 >= 5
}

fn superseded(record: &Record) -> bool {
    matches!(&record.what, TraceEvent::Answered { answer: Answer::Superseded { .. }, .. })
}

/// Returns the trial of the first seed that has a `wanted` record.
fn seed_with(wanted: fn(&Record) -> bool) -> Trial {
    (0..2_000).map(chaos).find(|trial| first(wanted)(trial).is_some()).expect("some seed has it")
}

#[test]
#[ignore = "slow"]
fn a_run_with_a_late_leader_shrinks_to_few_commands() {
    let large = seed_with(second_leads_term_5);
    let small = shrink_by(&large, TRIES, first(second_leads_term_5), |_| true).expect("it is there");
    assert!(small.tries <= TRIES);
    assert!(first(second_leads_term_5)(&small.trial).is_some());
    let Trial { run, until, ending } = &small.trial;
    let asks = |timed: &Timed| if let Command::Request { client, .. } = timed.command { Some(client.0) } else { None };
    let needed = run.commands.iter().filter_map(asks).max().unwrap_or(1);
    assert_eq!((ending, run.setup.clients), (&None, needed), "no client is left that asks nothing: {run:?}");
    assert!(run.setup.servers <= large.run.setup.servers && run.commands.len() < 12, "{run:?}");
    assert_eq!(*until, small.at, "nothing comes after it");
    assert!(run.commands.iter().all(|timed| timed.at <= *until));
}

#[test]
#[ignore = "slow"]
fn a_shrunk_run_keeps_only_necessary_commands() {
    let small = shrink_by(&seed_with(superseded), TRIES, first(superseded), |_| true).expect("it is there");
    let Trial { run, .. } = &small.trial;
    let requests = run.commands.iter().filter(|timed| matches!(timed.command, Command::Request { .. })).count();
    assert!((1..=3).contains(&requests) && run.commands.len() <= 15, "{run:?}");
    // Every remaining command is necessary.
    for position in 0..run.commands.len() {
        let mut without = small.trial.clone();
        without.run.commands.remove(position);
        assert_eq!(first(superseded)(&without), None, "command {position} is not needed: {run:?}");
    }
    // A seed never draws the default timeout.
    let plain = Setup::default();
    assert_eq!((run.setup.request_timeout, &run.setup.hosts), (plain.request_timeout, &plain.hosts), "{:?}", run.setup);
}

#[test]
#[ignore = "slow"]
fn a_shrunk_cluster_still_fails_to_recover() {
    let mut large = swarm::trial(1, Profile::Crashes, Duration::from_secs(5));
    let mut seed = 1;
    while large.run.setup.servers < 5 {
        seed += 1;
        large = swarm::trial(seed, Profile::Crashes, Duration::from_secs(5));
    }
    // Writes take longer than any election timeout, so no vote is ever durable in time.
    large.run.setup.raft.backoff_doublings_max = 0;
    (large.run.setup.disk.write_min, large.run.setup.disk.write_max) = (Duration::from_secs(1), Duration::from_secs(1));
    large = Trial::ending_with(large.run, large.ending.expect("a swarm ends its faults"));
    let before = large.judge().expect("valid").finding.expect("it cannot recover");
    assert_eq!(before.broken, Broken::Liveness(Missing::Leader));
    let small = shrink(&large, TRIES, |_| true).expect("it does not recover");
    assert_eq!(small.broken, before.broken);
    assert_eq!(small.trial.judge().expect("valid").finding.map(|finding| finding.broken), Some(before.broken));
    assert_eq!(small.trial.run.setup.servers, 1, "one server is enough for a slow disk");
    let ending = small.trial.ending.expect("without an ending, nothing has to recover");
    assert_eq!((ending.core, ending.at), (vec![NodeId(1)], Instant::from_millis(1)));
    assert!(small.trial.run.commands.iter().all(|timed| timed.at >= ending.at), "no trouble is needed");
}

#[test]
#[ignore = "slow"]
fn shrinking_is_deterministic_and_stops_on_request() {
    let large = seed_with(superseded);
    let small = |tries| shrink_by(&large, tries, first(superseded), |_| true).expect("it is there");
    assert_eq!(small(200), small(200));
    assert!(small(1).tries == 1 && small(7).tries == 7);
    let mut asked = 0;
    let stopped = shrink_by(&large, TRIES, first(superseded), |best| {
        asked += 1;
        best.tries < 50
    });
    assert_eq!((stopped.expect("it is there").tries, asked), (50, 50));
}

#[test]
fn a_correct_run_cannot_be_shrunk() {
    assert_eq!(shrink(&chaos(1), TRIES, |_| true), None);
}

#[test]
fn an_invalid_run_cannot_be_shrunk() {
    let bad = Timed { at: Instant::ZERO, command: Command::Crash { server: NodeId(77) } };
    let mut trial = chaos(1);
    trial.run.commands.insert(0, bad);
    assert_eq!(shrink(&trial, TRIES, |_| true), None);
}

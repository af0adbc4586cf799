//! A timeline runs forwards and backwards.

use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::swarm::{self, Profile};
use raftarium_sim::{Command, CommandError, Driver, RUN_END, Setup, Timeline, TraceEvent};

use crate::fixture::put;

fn ms(millis: u64) -> Instant {
    Instant::from_millis(millis)
}

/// Returns a run with requests and faults.
fn eventful() -> Timeline {
    let mut timeline = Timeline::new(Setup { seed: 7, ..Setup::default() }).unwrap();
    let script = [
        (900, put(1, "1")),
        (1_500, Command::Partition { groups: vec![vec![NodeId(1), NodeId(2)]] }),
        (2_000, put(2, "2")),
        (2_500, Command::Crash { server: NodeId(3) }),
        (4_000, Command::HealAll),
        (4_500, Command::Restart { server: NodeId(3) }),
        (5_000, put(3, "3")),
    ];
    for (at, command) in script {
        timeline.schedule(ms(at), command).unwrap();
    }
    timeline
}

#[test]
fn every_seek_to_a_moment_shows_the_same_state() {
    let mut timeline = eventful();
    let moments: Vec<_> = (0..=60).map(|tenth| ms(tenth * 100)).collect();
    let mut first = Vec::new();
    for &moment in &moments {
        timeline.seek(moment);
        first.push((timeline.view(), timeline.hash(), timeline.records().len()));
    }
    // First backwards, then in jumps back and forth.
    let leaps = (0..moments.len()).map(|step| step * 37 % moments.len());
    for position in (0..moments.len()).rev().chain(leaps) {
        timeline.seek(moments[position]);
        let (view, hash, records) = &first[position];
        assert_eq!(timeline.hash(), *hash, "at {}", moments[position]);
        assert_eq!(timeline.records().len(), *records);
        assert_eq!(&timeline.view(), view, "at {}", moments[position]);
    }
    assert_eq!(timeline.end(), ms(6_000), "the future that was seen stays known");
}

/// Checkpoints omit the applied entries of each log, and faults give the logs many different shapes.
#[test]
fn a_checkpoint_restores_the_whole_world_after_random_faults() {
    let mut checkpoints = 0;
    for seed in 0..12 {
        let run = swarm::trial(seed, Profile::Chaos, Duration::from_secs(4)).run;
        let (mut driver, mut timeline) = (Driver::new(run.clone()).unwrap(), Timeline::replay(run).unwrap());

        for moment in (1..=20).map(|fifth| ms(200 * fifth)) {
            driver.run_until(moment, |_| {});
            timeline.seek(ms(4_100));
            timeline.seek(moment);
            assert!(timeline.world() == driver.world(), "seed {seed}, at {moment}");
        }
        checkpoints += timeline.memory().copies;
    }
    assert!(checkpoints > 50, "{checkpoints} checkpoints");
}

#[test]
fn a_step_back_restores_the_previous_state() {
    let mut timeline = eventful();
    timeline.seek(ms(2_000));
    let mut passed = Vec::new();
    for _ in 0..40 {
        passed.push((timeline.world().steps(), timeline.hash()));
        assert!(timeline.step_forward());
    }
    for (steps, hash) in passed.into_iter().rev() {
        assert!(timeline.step_back());
        assert_eq!((timeline.world().steps(), timeline.hash()), (steps, hash));
    }
}

#[test]
fn a_step_back_is_impossible_at_the_beginning() {
    let mut timeline = eventful();
    assert!(!timeline.step_back());
    timeline.step_forward();
    assert!(timeline.step_back());
    assert!(!timeline.step_back());
    assert_eq!((timeline.now(), timeline.world().steps()), (Instant::ZERO, 0));
}

#[test]
fn a_command_comes_before_everything_else_at_its_moment() {
    let mut timeline = Timeline::new(Setup::default()).unwrap();
    let first_event = timeline.world().next_event_at().unwrap();
    timeline.schedule(first_event, Command::HealAll).unwrap();
    assert!(timeline.step_forward());
    assert_eq!(timeline.now(), first_event);
    assert_eq!(timeline.records().last().unwrap().what, TraceEvent::Commanded(Command::HealAll));
}

#[test]
fn a_command_cannot_be_scheduled_in_the_past() {
    let mut timeline = Timeline::new(Setup::default()).unwrap();
    assert_eq!(timeline.schedule(Instant::ZERO, Command::HealAll), Ok(()), "nothing has happened yet");
    timeline.seek(ms(10));
    let (before, earliest) = (timeline.run(), Instant::from_micros(10_001));
    for given in [Instant::ZERO, ms(9), ms(10)] {
        let refused = timeline.schedule(given, Command::HealAll);
        assert_eq!(refused, Err(CommandError::InThePast { given, earliest }));
    }
    let given = RUN_END + Duration::from_micros(1);
    assert_eq!(timeline.schedule(given, Command::HealAll), Err(CommandError::TooFar { given, latest: RUN_END }));
    assert_eq!(timeline.run(), before);
    assert_eq!(timeline.dispatch(Command::HealAll), Ok(earliest));
}

#[test]
fn a_refused_scheduled_command_leaves_only_a_record() {
    let mut timeline = Timeline::new(Setup::default()).unwrap();
    timeline.schedule(ms(100), Command::Restart { server: NodeId(1) }).unwrap();
    timeline.seek(ms(100));
    let expected = CommandError::Up { server: NodeId(1) };
    let refused = |what: &TraceEvent| matches!(what, TraceEvent::CommandRefused { error, .. } if *error == expected);
    assert_eq!(timeline.records().iter().filter(|record| refused(&record.what)).count(), 1);
    assert_eq!(timeline.view().servers[0].boots, 1);
}

#[test]
fn the_causes_of_every_record_lead_back_to_a_first_cause() {
    let mut timeline = eventful();
    timeline.seek(ms(6_000));
    for record in timeline.records() {
        assert!(record.cause.is_none_or(|cause| cause < record.id), "{record:?}");
        let causes = timeline.causes(record.id);
        assert_eq!(causes[0], record);
        let first = &causes.last().unwrap().what;
        let beginning = matches!(
            first,
            TraceEvent::Commanded(_)
                | TraceEvent::CommandRefused { .. }
                | TraceEvent::Started { .. }
                | TraceEvent::TimedOut { .. }
        );
        assert!(beginning, "{first:?}");
    }
}

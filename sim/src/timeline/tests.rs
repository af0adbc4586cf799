//! Tests that need private access.

use alloc::string::ToString;
use alloc::vec;
use core::num::NonZeroU64;

use raftarium_core::{Mistake, Mistakes, NodeId};
use raftarium_kit::{Part, test_in_two_parts};

use super::*;
use crate::model::address::ClientId;
use crate::model::op::Op;
use crate::world::stream::{Concern, Stream};

const LASTS: Duration = Duration::from_secs(8);

/// Clusters of all sizes with requests and random faults, on timelines whose budget allows only few checkpoints.
fn worlds(seeds: impl Iterator<Item = u64>) -> impl Iterator<Item = (u64, Timeline)> {
    seeds.map(|seed| {
        let servers = 1 + seed % 9;
        let setup = Setup { seed, servers: u32::try_from(servers).expect("few"), ..Setup::default() };
        let mut timeline = Timeline::new(setup).expect("the setup is valid");
        timeline.set_budget(BUDGET_MIN);
        let mut dice = Stream::new(seed, Concern::Chaos, [0, 0]);
        while timeline.now() < Instant::ZERO + LASTS {
            timeline.advance(dice.duration(Duration::from_millis(1), Duration::from_millis(100)));
            let server = NodeId(1 + dice.below(servers));
            let op = Op::Put { key: "x".into(), value: server.to_string() };
            let command = match dice.below(12) {
                0 => Command::Crash { server },
                1 => Command::Pause { server },
                2 => Command::Isolate { server },
                3 => Command::Restart { server },
                4 => Command::Resume { server },
                5 => Command::HealAll,
                _ => Command::Request { client: ClientId(1), server: None, op },
            };
            // Some of them are impossible at that moment, such as the restart of a running server.
            let _ = timeline.dispatch(command);
        }
        (seed, timeline)
    })
}

fn every_checkpoint_continues_to_the_same_trace(part: Part) {
    let mut copies = 0;
    for (seed, timeline) in worlds(part.seeds(0..24, 4)) {
        let (hash, steps) = (timeline.hash(), timeline.world.steps());
        for kept in timeline.checkpoints.all() {
            let (mut world, mut carried_out) = (kept.world.unpack(), kept.carried_out);
            while world.steps() < steps && world.step_with(&timeline.commands, &mut carried_out, RUN_END) {
                world.fresh_records().clear();
            }
            assert_eq!((world.hash(), world.steps()), (hash, steps), "seed {seed}");
            copies += 1;
        }
    }
    if part == Part::Rest {
        assert!(copies > 50, "{copies} copies");
    }
}
test_in_two_parts!(every_checkpoint_continues_to_the_same_trace);

#[test]
fn checkpoints_stay_within_the_maximum_gap_and_the_budget() {
    for (seed, timeline) in worlds(0..24) {
        let memory = timeline.memory();
        let one = timeline.world.copy_bytes();
        assert!(memory.copies_bytes <= (BUDGET_MIN / 2).max(one), "seed {seed}: {memory:?}");
        assert!(memory.records_bytes <= BUDGET_MIN / 2, "seed {seed}: {memory:?}");
        let mut at: Vec<u64> = timeline.checkpoints.all().map(|kept| kept.world.steps()).collect();
        at.push(timeline.world.steps());
        let (copies, steps) = (at.len() as u64 - 1, timeline.world.steps());
        for pair in at.windows(2) {
            let (gap, away) = (pair[1] - pair[0], steps - pair[1]);
            let interval = 256.max((one / 512) as u64) + 64;
            let allowed = interval.max(5 * steps / copies).min(interval.max(40 * (away + interval) / copies));
            assert!(
                gap <= allowed,
                "seed {seed}: {gap} steps, {away} away, {copies} copies of {one} bytes, {steps} steps"
            );
        }
    }
}

fn a_timeline_seeks_and_reads_even_discarded_records(part: Part) {
    for (seed, mut timeline) in worlds(part.seeds(0..8, 3)) {
        let known = timeline.known_records();
        let mut all = Vec::new();
        let mut world = World::new(timeline.setup().clone()).expect("valid");
        let mut carried_out = 0;
        all.append(world.fresh_records());
        while (all.len() as u64) < known && world.step_with(&timeline.commands, &mut carried_out, RUN_END) {
            all.append(world.fresh_records());
        }
        all.truncate(usize::try_from(known).expect("few"));
        assert_eq!(timeline.recall(0..u64::MAX), all, "seed {seed}");
        assert!(timeline.first_record() > RecordId(0) || known < 2_500, "seed {seed}: some are not kept");
        for place in 0..40 {
            let id = RecordId(place * 7_919 % known);
            let record = &all[usize::try_from(id.0).expect("few")];
            timeline.seek_record(id).expect("it is known");
            assert_eq!(timeline.records().last().map(|last| last.id >= id), Some(true), "seed {seed}, {id:?}");
            assert_eq!(timeline.record(id), Some(record), "around the moment that is looked at, records are kept");
            assert_eq!((timeline.now(), timeline.known_records()), (record.at, known), "seed {seed}");
            let chain = timeline.all_causes(id);
            assert_eq!(chain.first(), Some(record));
            assert!(chain.windows(2).all(|pair| pair[0].cause == Some(pair[1].id)));
            assert_eq!(chain.last().and_then(|first| first.cause), None, "back to the first cause");
            if place % 4 == 0 && timeline.step_back() {
                assert!(timeline.world.record_count() <= id.0, "seed {seed}: {id:?} has not happened yet");
            }
        }
        let unknown = UnknownRecord { given: RecordId(known), known };
        assert_eq!(timeline.seek_record(RecordId(known)), Err(unknown));
    }
}
test_in_two_parts!(a_timeline_seeks_and_reads_even_discarded_records);

#[test]
fn a_jump_forward_reaches_the_same_world_as_its_steps() {
    for (seed, mut timeline) in worlds(0..6) {
        let end = timeline.end();
        for (from, to) in [(0, 10), (1, 7), (8, 9), (3, 10)] {
            let [from, to] = [from, to].map(|tenths| Instant::from_micros(end.as_micros() / 10 * tenths));
            timeline.seek(from);
            let mut stepped = timeline.clone();
            while stepped.step_until(to) {}
            stepped.seek(to);

            timeline.seek(to);
            assert!(timeline.world == stepped.world, "seed {seed}, from {from} to {to}");
            let last = |timeline: &Timeline| timeline.records().iter().rev().take(100).cloned().collect::<Vec<_>>();
            assert_eq!(last(&timeline), last(&stepped), "seed {seed}, from {from} to {to}");
        }
    }
}

/// Returns the world of a timeline's current step, played from the start without any checkpoint.
fn played_straight(timeline: &Timeline) -> World {
    let (mut world, mut carried_out) = (World::new(timeline.setup().clone()).expect("valid"), 0);
    while world.steps() < timeline.world.steps() && world.step_with(&timeline.commands, &mut carried_out, RUN_END) {}
    world.fresh_records().clear();
    world.rest_until(timeline.now());
    world
}

/// Plays 300 rounds in which each client writes. Servers fail on the way, and lose their disks.
fn write_through_faults(timeline: &mut Timeline, dice: &mut Stream) {
    for _ in 0..300 {
        let server = NodeId(1 + dice.below(3));
        let faults = match dice.below(60) {
            0 => vec![Command::Crash { server }, Command::Restart { server }],
            1 => vec![Command::Crash { server }, Command::Wipe { server }, Command::Restart { server }],
            2 => vec![Command::Isolate { server }],
            3..9 => vec![Command::HealAll],
            _ => Vec::new(),
        };
        let writes = (1..=timeline.setup().clients).map(|client| {
            let key = dice.below(40).to_string();
            let op = if dice.below(5) == 0 { Op::Delete { key } } else { Op::Increment { key, by: 1 } };
            Command::Request { client: ClientId(client), server: None, op }
        });
        for command in Vec::from_iter(faults.into_iter().chain(writes)) {
            let _ = timeline.dispatch(command);
        }
        timeline.advance(Duration::from_millis(40));
    }
}

/// A jump takes over the logs of the world that it leaves. In another branch, these logs have other entries with the same
/// indexes and terms.
fn jumps_between_branches_of_faulty_runs_reach_the_worlds_of_a_replay(part: Part) {
    let (mut longest, mut broken) = (0, 0);
    for seed in part.seeds(0..16, 4) {
        let mut setup = Setup { seed, servers: 3, clients_follow_leader: true, ..Setup::default() };
        setup.raft.snapshot_after_entries = NonZeroU64::new(200).filter(|_| seed % 2 == 1);
        if seed % 4 >= 2 {
            setup.raft.mistakes = Mistakes::from(Mistake::CommitWithoutMajority).with(Mistake::SkipPreviousEntry);
        }
        let mut timeline = Timeline::new(setup).expect("the setup is valid");
        let mut dice = Stream::new(seed, Concern::Chaos, [0, 0]);
        for fork in [0, 7, 4] {
            timeline.seek(Instant::from_millis(1_000 * fork));
            write_through_faults(&mut timeline, &mut dice);
            longest = timeline.world.servers().iter().map(|server| server.entries().len()).fold(longest, Ord::max);
            broken += timeline.world.violations().len();
        }

        let branches = timeline.branches();
        for round in 0..9 {
            timeline.switch(branches[round % 3].id).expect("it exists");
            assert!(timeline.world == played_straight(&timeline), "seed {seed}, switch {round}");
            timeline.seek(Instant::from_micros(timeline.end().as_micros() / 10 * (5 + dice.below(6))));
            assert!(timeline.world == played_straight(&timeline), "seed {seed}, jump {round}");
        }
    }
    assert!(longest > 256 && broken > 0, "{longest} entries, {broken} violations");
}
test_in_two_parts!(jumps_between_branches_of_faulty_runs_reach_the_worlds_of_a_replay);

#[test]
fn the_landmarks_of_each_branch_are_those_of_its_trace_until_they_are_dropped() {
    let (mut complete, mut dropped) = (0, 0);
    for (seed, played) in worlds(0..4) {
        let mut timeline = Timeline::replay(played.run()).expect("it was played");
        timeline.set_budget(if seed % 2 == 0 { BUDGET } else { BUDGET_MIN });
        timeline.seek(played.end());
        for second in [6, 3, 4] {
            timeline.seek(Instant::from_millis(1_000 * second));
            timeline.dispatch(Command::HealAll).expect("it is always possible");
            timeline.advance(Duration::from_secs(2));
        }
        assert!(timeline.tree.landmark_bytes() <= timeline.budget.landmarks());

        for branch in timeline.branches() {
            timeline.switch(branch.id).expect("it exists");
            let trace = timeline.recall(0..u64::MAX);
            let mut expected = trace.iter().rev().filter(|record| Landmark::of(record, &[]).is_some());
            let mut end = RecordId(u64::MAX);
            loop {
                let Ok(found) = timeline.last_landmark(end, &|_| true) else { break dropped += 1 };
                assert_eq!(found, expected.next(), "seed {seed}, {}", branch.id);
                let Some(found) = found else { break complete += 1 };
                end = found.id;
            }
        }
    }
    assert!(complete > 0 && dropped > 0, "{complete} complete, {dropped} dropped");
}

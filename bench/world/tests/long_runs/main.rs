//! Calls don't get more expensive as a run grows, even beyond its limits.

mod work;

use std::num::NonZeroU32;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::stage::Narrator;
use raftarium_sim::why::{Asks, Question, Thing, why};
use raftarium_sim::{
    BUDGET, BUDGET_MIN, ClientId, Command, Op, RecordId, RequestStatus, Retries, Setup, StateDiffs, Timeline,
};

use work::work;

/// The number of writes at the start of a run, with which all later ones are compared.
const FIRST: usize = 125;

/// A run in which one client writes.
struct Writer {
    timeline: Timeline,
    /// The number of different keys.
    keys: usize,
    writes: usize,
}

impl Writer {
    fn new(setup: Setup, budget: usize, keys: usize) -> Self {
        let mut timeline = Timeline::new(setup).expect("a valid setup");
        timeline.set_budget(budget);
        timeline.advance(Duration::from_secs(2));
        Self { timeline, keys, writes: 0 }
    }

    fn request(&self) -> Command {
        let op = Op::Put { key: format!("{:064}", self.writes % self.keys), value: format!("{:064}", self.writes) };
        Command::Request { client: ClientId(1), server: None, op }
    }

    fn write(&mut self) {
        self.timeline.dispatch(self.request()).expect("the client is free");
        while self.timeline.world().requests().last().is_some_and(|last| last.status == RequestStatus::Waiting) {
            assert!(self.timeline.step_forward());
        }
        self.writes += 1;
    }

    fn write_until(&mut self, writes: usize) {
        while self.writes < writes {
            self.write();
        }
    }

    /// Writes on, and fails as soon as the writes take more than twice the work of the first ones.
    fn write_at_flat_cost_until(&mut self, writes: usize) {
        let usual = work(|| self.write_until(FIRST)) / FIRST as u64;

        // The larger a checkpoint or a list is, the rarer is its copy. So the stretches that are added up grow with the run.
        while self.writes < writes {
            let (begin, mut spent) = (self.writes, 0);
            let allowed = 2 * usual * begin as u64;
            for _ in 0..begin {
                spent += work(|| self.write());
                assert!(spent <= allowed, "writes {begin} to {}: {spent} bytes, {allowed} allowed", self.writes);
            }
        }

        assert_eq!(self.timeline.world().violations(), []);
        assert!(self.timeline.first_record() > RecordId(0), "the trace has exceeded its budget");
    }

    /// Returns the work of the most expensive step back through the last events.
    fn step_back_cost(&mut self) -> u64 {
        let (end, hash) = (self.timeline.now(), self.timeline.hash());
        let cost = (0..4).map(|_| work(|| self.timeline.step_back())).max();
        self.timeline.seek(end);
        assert_eq!(self.timeline.hash(), hash);
        cost.expect("there were steps")
    }

    /// Writes until there is a new checkpoint, and a little further. Steps back then replay equally few events in all runs.
    fn write_past_a_checkpoint(&mut self) {
        let (before, limit) = (self.timeline.memory().copies_bytes, self.writes + 500);
        while self.timeline.memory().copies_bytes == before {
            assert!(self.writes < limit, "no checkpoint fits");
            self.write();
        }
        self.write();
    }

    fn leader_and_follower(&self) -> (NodeId, NodeId) {
        let leader = self.timeline.world().leader().expect("a leader");
        (leader, NodeId(leader.0 % u64::from(self.timeline.setup().servers) + 1))
    }
}

fn servers(servers: u32) -> Setup {
    Setup { servers, ..Setup::default() }
}

/// The run also exceeds the 256 watched keys, and the 1,024 entries and requests that answers are compared with.
#[test]
fn writes_cost_the_same_after_a_checkpoint_has_outgrown_the_budget() {
    let budget = BUDGET_MIN;
    let mut writer = Writer::new(servers(5), budget, usize::MAX);
    writer.write_at_flat_cost_until(2_000);

    let copy = work(|| writer.timeline.world().clone());
    assert!(copy > budget as u64, "a copy has {copy} bytes");
    assert!(writer.timeline.memory().copies_bytes <= budget / 2);
}

/// The run exceeds the 8,192 remembered commands of sessions, and the 1,024 remembered values of a key.
#[test]
#[ignore = "slow"]
fn writes_in_a_session_to_one_key_cost_the_same() {
    let setup = Setup { retries: Retries::Session, sessions_max: NonZeroU32::MIN, ..servers(3) };
    Writer::new(setup, BUDGET_MIN, 1).write_at_flat_cost_until(16_000);
}

#[test]
#[ignore = "slow"]
fn writes_on_5_servers_cost_the_same_with_the_default_budget() {
    Writer::new(servers(5), BUDGET, 50).write_at_flat_cost_until(128_000);
}

#[test]
#[ignore = "slow"]
fn writes_on_51_servers_cost_the_same_with_the_default_budget() {
    Writer::new(servers(51), BUDGET, usize::MAX).write_at_flat_cost_until(8_000);
}

#[test]
fn views_and_refused_commands_cost_the_same_in_a_long_run() {
    let mut writer = Writer::new(servers(3), BUDGET_MIN, 5);
    let mut costs = |writes| {
        writer.write_until(writes);
        let (leader, follower) = writer.leader_and_follower();
        let refused = [
            Command::Restart { server: leader },
            Command::LeaveJoint { server: leader },
            Command::Transfer { server: follower, to: leader },
            Command::RequestSnapshot { server: leader },
        ];
        let timeline = &mut writer.timeline;
        let refusals = refused.map(|command| work(|| timeline.dispatch(command).expect_err("it is impossible")));
        (work(|| timeline.world().view_without_data(6)), refusals)
    };

    let ((short_view, short_refusals), (long_view, long_refusals)) = (costs(20), costs(1_000));
    assert!(long_view <= 2 * short_view, "{long_view} bytes after {short_view}");
    assert_eq!(long_refusals, short_refusals);
}

/// Writes on until `long`, and compares a step back with a step back at `short`, where the windows of the checks are full.
fn steps_back_cost_the_same(mut writer: Writer, short: usize, long: usize) {
    let [early, late] = [short, long].map(|writes| {
        writer.write_until(writes);
        writer.write_past_a_checkpoint();
        writer.step_back_cost()
    });
    assert!(late <= early + early / 2, "{late} bytes after {early}");
}

#[test]
fn a_step_back_costs_the_same_with_long_logs() {
    steps_back_cost_the_same(Writer::new(servers(3), BUDGET, 1), 1_100, 4_400);
}

/// The budget has no room for a separate copy of all keys for each server.
#[test]
fn a_step_back_costs_the_same_with_many_keys() {
    steps_back_cost_the_same(Writer::new(servers(7), 6 * BUDGET_MIN, usize::MAX), 1_100, 3_300);
}

/// The npm package makes `view({ last })` of a view without data and the diffs, and `story()` with a narrator.
#[test]
fn views_and_stories_cost_the_same_with_many_keys() {
    let mut writer = Writer::new(servers(3), BUDGET, usize::MAX);
    let (mut diffs, mut narrator) = (StateDiffs::default(), Narrator::new(&writer.timeline));
    let mut look = |timeline: &Timeline| {
        let view = work(|| (timeline.world().view_without_data(6), diffs.follow(timeline.world())));
        [view, work(|| narrator.follow(timeline).1.step)]
    };

    let [early, late] = [300, 1_200].map(|writes| {
        writer.write_until(writes);
        look(&writer.timeline);
        writer.write();
        look(&writer.timeline)
    });
    assert!(late.iter().zip(early).all(|(late, early)| *late <= early + early / 2), "{late:?} bytes after {early:?}");
}

#[test]
fn a_jump_to_the_known_end_replays_only_the_last_part_of_the_run() {
    let mut writer = Writer::new(servers(3), 4 * BUDGET_MIN, 5);
    let whole_run = work(|| writer.write_until(3_000));
    let mut timeline = writer.timeline;
    let end = timeline.end();
    timeline.seek(end);
    let world = timeline.world().clone();

    timeline.seek(Instant::ZERO);
    let jump = work(|| timeline.seek(end));

    assert!(jump < whole_run / 8, "{jump} bytes, and {whole_run} for the run");
    assert_eq!(timeline.world().view(), world.view());

    // These jumps make new checkpoints, for which others must go.
    (1..6).rev().for_each(|tenth| timeline.seek(Instant::from_micros(end.as_micros() / 10 * tenth)));
    let later_jump = work(|| timeline.seek(end));
    assert!(later_jump <= 2 * jump, "{later_jump} bytes after {jump}");
    assert_eq!(timeline.records().last().map(|last| last.id.0 + 1), Some(world.record_count()));
}

#[test]
fn why_gives_the_same_answers_at_the_same_cost_after_the_election_has_left_the_trace() {
    let mut writer = Writer::new(servers(3), 4 * BUDGET_MIN, 5);
    let mut answers = |writes| {
        writer.write_until(writes);
        let (leader, follower) = writer.leader_and_follower();
        let ask = |asks, server| why(&writer.timeline, Question { asks, about: Thing::Server(server) });
        let cost = work(|| {
            [Asks::NotLeader, Asks::NotCandidate, Asks::SteppedDown, Asks::VotedNo, Asks::Lags]
                .map(|asks| [ask(asks, leader), ask(asks, follower), ask(Asks::Leads, leader)])
        });
        assert!(writer.timeline.first_record() > RecordId(0));
        (ask(Asks::Leads, leader).expect("it leads").causes, cost)
    };

    let ((early, early_cost), (late, late_cost)) = (answers(500), answers(3_000));
    assert!(late_cost <= early_cost + early_cost / 4, "{late_cost} bytes after {early_cost}");
    assert!(late[0].record.is_some(), "{late:?}");
    assert_eq!(late, early);
}

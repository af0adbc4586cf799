//! Calls don't get more expensive as a run grows, even beyond its limits.

mod work;

use std::num::NonZeroU32;
use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::why::{Asks, Question, Thing, why};
use raftarium_sim::{BUDGET, BUDGET_MIN, ClientId, Command, Op, RecordId, RequestStatus, Retries, Setup, Timeline};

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
    let budget = 3 * BUDGET_MIN;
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
        (work(|| timeline.world().view_of_last(6)), refusals)
    };

    let ((short_view, short_refusals), (long_view, long_refusals)) = (costs(20), costs(1_000));
    assert!(long_view <= 2 * short_view, "{long_view} bytes after {short_view}");
    assert_eq!(long_refusals, short_refusals);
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

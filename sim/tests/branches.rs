//! An action in the past starts a new branch, and the old branch stays.

use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{
    BRANCH_NAME_MAX, BranchError, BranchId, BranchInfo, Command, CommandError, Setup, Timed, Timeline, TraceHash,
};

use crate::fixture::put;

fn ms(millis: u64) -> Instant {
    Instant::from_millis(millis)
}

fn crash(server: u64) -> Command {
    Command::Crash { server: NodeId(server) }
}

fn begun() -> Timeline {
    Timeline::new(Setup { seed: 7, ..Setup::default() }).expect("the setup is valid")
}

/// Returns a timeline with three branches. S1 crashes after 1 s in the first one, S2 after 0.5 s in the second one, and
/// S2 after 0.5 s and S3 after 0.75 s in the third one.
fn three() -> Timeline {
    let mut timeline = begun();
    timeline.seek(ms(1_000));
    timeline.dispatch(crash(1)).expect("S1 is up");
    timeline.seek(ms(2_000));
    timeline.seek(ms(500));
    timeline.dispatch(crash(2)).expect("S2 is up");
    timeline.seek(ms(3_000));
    timeline.seek(ms(750));
    timeline.dispatch(crash(3)).expect("S3 is up");
    timeline.seek(ms(1_500));
    timeline
}

fn ids(timeline: &Timeline) -> Vec<u32> {
    timeline.branches().into_iter().map(|branch| branch.id.0).collect()
}

/// Plays a branch from its beginning in a separate timeline, and returns the hash at its end.
fn alone(timeline: &Timeline, branch: &BranchInfo) -> TraceHash {
    let mut alone = Timeline::replay(timeline.run_of(branch.id).expect("it exists")).expect("it was valid");
    alone.seek(branch.end);
    assert_eq!(alone.branches().len(), 1);
    alone.hash()
}

#[test]
fn a_future_can_be_left_without_a_new_command() {
    let mut timeline = begun();
    timeline.seek(ms(1_000));
    timeline.dispatch(crash(1)).expect("S1 is up");
    timeline.schedule(ms(5_000), crash(2)).expect("the time is in the future");
    timeline.seek(ms(2_000));
    timeline.leave_future();
    assert_eq!(timeline.branches().len(), 1, "no future is known at the end");
    timeline.seek(ms(500));
    timeline.leave_future();
    let kept: Vec<Instant> = timeline.commands().iter().map(|timed| timed.at).collect();
    assert_eq!((timeline.branches().len(), timeline.end(), kept), (2, ms(500), vec![ms(5_000)]));
    timeline.seek(ms(2_000));
    assert!(timeline.view().servers[0].role.is_some());
    timeline.switch(BranchId(0)).expect("it is still there");
    timeline.seek(ms(2_000));
    assert!(timeline.view().servers[0].role.is_none());
}

#[test]
fn a_command_in_the_past_creates_a_branch() {
    let timeline = three();
    let from = |micros| Instant::from_micros(micros);
    let branch = |id, parent: Option<u32>, from, end, commands| BranchInfo {
        id: BranchId(id),
        name: None,
        parent: parent.map(BranchId),
        from,
        end,
        commands,
        active: id == 2,
    };
    let expected = [
        branch(0, None, Instant::ZERO, ms(2_000), 1),
        branch(1, Some(0), from(500_001), ms(3_000), 1),
        branch(2, Some(1), from(750_001), ms(1_500), 2),
    ];
    assert_eq!(timeline.branches(), expected);
    assert_eq!(timeline.branch(), BranchId(2));
    let done: Vec<_> = timeline.commands().iter().map(|timed| timed.command.clone()).collect();
    assert_eq!(done, [crash(2), crash(3)]);
}

#[test]
fn every_branch_replays_like_a_separate_run() {
    let mut timeline = three();
    let branches = timeline.branches();
    let expected: Vec<_> = branches.iter().map(|branch| alone(&timeline, branch)).collect();
    for step in 0..20 {
        let place = step * 7 % branches.len();
        timeline.switch(branches[place].id).expect("it exists");
        timeline.seek(branches[place].end);
        assert_eq!(timeline.hash(), expected[place], "{}", branches[place].id);
        assert_eq!(timeline.records().len() as u64, timeline.world().record_count(), "its whole trace is there");
        assert!(timeline.records().windows(2).all(|pair| pair[0].id.0 + 1 == pair[1].id.0));
        let mut replayed = Timeline::replay(timeline.run()).expect("valid");
        replayed.seek(timeline.now());
        assert_eq!(timeline.records(), replayed.records());
        assert_eq!(timeline.view(), replayed.view());
        // The switch must work from any moment.
        timeline.seek(ms(step as u64 * 411 % 3_000).min(timeline.end()));
    }
    let active = timeline.branch();
    let same = |branch: &BranchInfo| BranchInfo { active: false, ..branch.clone() };
    assert!(timeline.branches().iter().map(same).eq(branches.iter().map(same)), "to look changes nothing");
    assert!(timeline.branches().iter().all(|branch| branch.active == (branch.id == active)));
}

#[test]
fn a_switch_between_branches_keeps_the_time() {
    let mut timeline = three();
    for (to, expected) in [(1, ms(1_500)), (0, ms(1_500)), (2, ms(1_500))] {
        timeline.switch(BranchId(to)).expect("it exists");
        assert_eq!(timeline.now(), expected);
    }
    timeline.switch(BranchId(1)).expect("it exists");
    timeline.seek(ms(3_000));
    timeline.switch(BranchId(0)).expect("it exists");
    assert_eq!(timeline.now(), ms(2_000), "no more is known");
    assert!(timeline.view().servers[0].role.is_none() && timeline.view().servers[1].role.is_some());
    timeline.seek(ms(400));
    let shared = timeline.view();
    timeline.switch(BranchId(2)).expect("it exists");
    assert_eq!(timeline.view(), shared, "before they part, they are the same");
}

#[test]
fn a_step_back_undoes_a_command_and_a_switch_restores_the_command() {
    let mut timeline = begun();
    timeline.seek(ms(1_000));
    timeline.dispatch(crash(1)).expect("S1 is up");
    let done = timeline.hash();
    assert!(timeline.step_back());
    assert_eq!(timeline.branches().len(), 1, "to go back is not to act");
    timeline.dispatch(crash(2)).expect("S2 is up");
    assert_eq!(ids(&timeline), [0, 1]);
    timeline.switch(BranchId(0)).expect("it exists");
    timeline.seek(timeline.end());
    assert_eq!(timeline.hash(), done);
}

#[test]
fn a_command_at_the_end_of_a_branch_creates_no_branch() {
    let mut timeline = begun();
    timeline.schedule(Instant::ZERO, put(1, "0")).expect("nothing has happened yet");
    for round in 1..20 {
        timeline.dispatch(crash(round % 5 + 1)).ok();
        timeline.schedule(ms(round * 100 + 50), put(1, "1")).expect("it is to come");
        timeline.seek(ms(round * 100));
    }
    assert_eq!(ids(&timeline), [0]);
}

#[test]
fn a_command_scheduled_in_the_known_future_creates_a_branch() {
    let mut timeline = begun();
    timeline.schedule(ms(1_200), put(2, "later")).expect("it is to come");
    timeline.schedule(ms(5_000), put(3, "much later")).expect("it is to come");
    timeline.seek(ms(2_000));
    timeline.seek(ms(300));
    let view = timeline.view();
    timeline.schedule(ms(1_000), crash(1)).expect("it is to come");
    assert_eq!(timeline.view(), view, "nothing has happened now");
    let [old, new] = &timeline.branches()[..] else { panic!("two branches") };
    assert_eq!((old.end, old.commands), (ms(2_000), 2));
    assert_eq!((new.from, new.end, new.commands), (ms(1_000), Instant::from_micros(999_999), 3));
    let known = timeline.all_records().last().expect("many").at;
    assert!(known > ms(900) && known < ms(1_000), "{known}");
    timeline.seek(ms(2_000));
    assert_eq!(timeline.hash(), alone(&timeline, &timeline.branches()[1]));
}

#[test]
fn a_new_branch_drops_the_known_future_and_keeps_later_commands() {
    let mut timeline = begun();
    for (at, command) in [(400, put(1, "a")), (900, put(1, "b")), (1_500, put(1, "c"))] {
        timeline.schedule(ms(at), command).expect("it is to come");
    }
    timeline.seek(ms(1_000));
    timeline.seek(ms(600));
    let at = timeline.dispatch(crash(4)).expect("S4 is up");
    let commands = |values: &[(Instant, Command)]| -> Vec<Timed> {
        values.iter().map(|(at, command)| Timed { at: *at, command: command.clone() }).collect()
    };
    assert_eq!(timeline.commands(), commands(&[(ms(400), put(1, "a")), (at, crash(4)), (ms(1_500), put(1, "c"))]));
    let old = timeline.run_of(BranchId(0)).expect("it exists").commands;
    let all = [(ms(400), put(1, "a")), (ms(900), put(1, "b")), (ms(1_500), put(1, "c"))];
    assert_eq!(old, commands(&all));
    timeline.switch(BranchId(0)).expect("it exists");
    assert_eq!(timeline.commands(), commands(&all));
}

#[test]
fn a_command_before_the_branch_point_branches_off_an_ancestor() {
    let mut timeline = three();
    timeline.seek(ms(200));
    timeline.dispatch(crash(5)).expect("S5 is up");
    let newest = timeline.branches().pop().expect("four");
    assert_eq!((newest.id, newest.parent, newest.commands), (BranchId(3), Some(BranchId(0)), 1));
    timeline.seek(ms(600));
    let there = timeline.hash();
    timeline.switch(BranchId(2)).expect("it exists");
    timeline.seek(ms(1_500));
    assert_eq!(timeline.commands().len(), 2);
    assert_eq!(timeline.hash(), alone(&timeline, &timeline.branches()[2]));
    timeline.switch(BranchId(3)).expect("it exists");
    assert_eq!((timeline.now(), timeline.hash()), (ms(600), there));
}

#[test]
fn a_refused_command_creates_no_branch() {
    let mut timeline = three();
    timeline.seek(ms(600));
    let before = (timeline.branches(), timeline.view());
    assert_eq!(timeline.dispatch(crash(2)), Err(CommandError::Down { server: NodeId(2) }));
    assert!(timeline.schedule(ms(700), crash(9)).is_err());
    assert!(timeline.schedule(ms(600), crash(1)).is_err());
    assert_eq!((timeline.branches(), timeline.view()), before);
}

#[test]
fn a_user_can_name_a_branch() {
    let mut timeline = three();
    let name = |timeline: &Timeline, id: usize| timeline.branches()[id].name.clone();
    timeline.rename(BranchId(1), Some("S2 crashes")).expect("a good name");
    assert_eq!(name(&timeline, 1).as_deref(), Some("S2 crashes"));
    for bad in ["", &"n".repeat(BRANCH_NAME_MAX + 1)] {
        let given = bad.len() as u64;
        let refused = timeline.rename(BranchId(1), Some(bad));
        assert_eq!(refused, Err(BranchError::NameLength { given, min: 1, max: BRANCH_NAME_MAX as u64 }));
    }
    assert_eq!(name(&timeline, 1).as_deref(), Some("S2 crashes"));
    timeline.rename(BranchId(1), None).expect("it exists");
    assert_eq!(name(&timeline, 1), None);
    let unknown = timeline.rename(BranchId(9), Some("x")).expect_err("there are three");
    assert_eq!(unknown.to_string(), "there is no branch 9; the branches are 0, 1, 2");
}

#[test]
fn deleting_a_branch_keeps_its_children() {
    let mut timeline = three();
    let expected = alone(&timeline, &timeline.branches()[2]);
    timeline.delete(BranchId(1)).expect("nobody looks at it");
    assert_eq!(ids(&timeline), [0, 2]);
    let left = &timeline.branches()[1];
    assert_eq!((left.parent, left.from), (Some(BranchId(0)), Instant::from_micros(500_001)));
    assert_eq!((timeline.now(), timeline.hash()), (ms(1_500), expected));
    timeline.seek(ms(600));
    timeline.seek(ms(1_500));
    assert_eq!(timeline.hash(), expected);
    assert_eq!(alone(&timeline, &timeline.branches()[1]), expected);
    timeline.switch(BranchId(0)).expect("it exists");
    let gone = BranchError::Unknown { given: BranchId(1), known: vec![BranchId(0), BranchId(2)] };
    assert_eq!(timeline.switch(BranchId(1)), Err(gone.clone()));
    assert_eq!(timeline.run_of(BranchId(1)), Err(gone.clone()));
    assert_eq!(timeline.delete(BranchId(1)), Err(gone));
    assert_eq!(timeline.delete(BranchId(0)), Err(BranchError::Active { given: BranchId(0) }));
    timeline.delete(BranchId(2)).expect("nobody looks at it");
    assert_eq!(ids(&timeline), [0]);
    timeline.seek(ms(100));
    timeline.dispatch(crash(1)).expect("S1 is up");
    assert_eq!(ids(&timeline), [0, 3], "a number is not given again");
}

#[test]
fn the_first_branch_can_be_deleted() {
    let mut timeline = three();
    timeline.delete(BranchId(0)).expect("nobody looks at it");
    timeline.delete(BranchId(1)).expect("nobody looks at it");
    let [only] = &timeline.branches()[..] else { panic!("one branch") };
    assert_eq!((only.parent, only.from), (None, Instant::ZERO));
    let expected = alone(&timeline, only);
    timeline.seek(Instant::ZERO);
    timeline.seek(only.end);
    assert_eq!(timeline.hash(), expected);
}

/// A user who plays, acts, switches and deletes at random.
#[test]
fn random_branch_operations_keep_every_branch_intact() {
    let mut timeline = begun();
    timeline.set_budget(raftarium_sim::BUDGET_MIN);
    let mut random = raftarium_kit::Random::linear(1);
    let mut draw = |below| random.below(below);
    for round in 0..400 {
        let branches = timeline.branches();
        let any = branches[usize::try_from(draw(branches.len() as u64)).expect("small")].id;
        match draw(20) {
            0..8 => timeline.seek(Instant::from_micros(draw(4_000_000))),
            8..12 => drop(timeline.dispatch(if round % 2 == 0 { crash(draw(5) + 1) } else { put(1, "x") })),
            12..14 => drop(timeline.schedule(timeline.now() + Duration::from_micros(draw(900_000)), put(2, "y"))),
            14..19 => timeline.switch(any).expect("it exists"),
            _ => drop(timeline.delete(any)),
        }
        if round % 20 == 0 {
            let mut replayed = Timeline::replay(timeline.run()).expect("valid");
            replayed.seek(timeline.now());
            // None of these actions stops in the middle of a moment, so the replay stops at the same event.
            assert_eq!(timeline.hash(), replayed.hash(), "round {round}");
            let now = timeline.world().record_count();
            assert_eq!(timeline.recall(0..now), replayed.records());
        }
    }
    assert!(timeline.branches().len() > 10);
    for branch in timeline.branches() {
        timeline.switch(branch.id).expect("it exists");
        timeline.seek(branch.end);
        assert_eq!(timeline.hash(), alone(&timeline, &branch), "{}", branch.id);
    }
}

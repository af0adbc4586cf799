//! Presses "Cause a split vote" in many clusters.

use std::rc::Rc;
use std::time::Duration;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{Instant, NodeId, Role, Settings, Term};
use raftarium_sim::{Command, Setup};

use super::{SplitTerm, split_votes};
use crate::facts::names::leader;
use crate::fixture::{after, at, crash};
use crate::lab::actions::first;
use crate::lab::actions::verbs::named;
use crate::lab::actions::verbs::scene::action_of;
use crate::state::address::Address;
use crate::state::{PlaybackAction, RunAction, State, Subject};

fn page(setup: Setup, millis: u64) -> Rc<State> {
    after(Rc::new(State::new(setup, true)), [at(millis)])
}

fn setup(servers: u32) -> Setup {
    Address { servers, ..Address::FIRST_VISIT }.setup()
}

fn press(state: Rc<State>) -> Rc<State> {
    let action = action_of(&state, named("Cause a split vote"), Subject::Cluster);
    after(state, [action])
}

fn wait(state: Rc<State>, millis: u64) -> Rc<State> {
    let until = state.playback.now + Duration::from_millis(millis);
    after(state, [PlaybackAction::Seek(until).into()])
}

fn commands(state: &State) -> Vec<Command> {
    state.run.shared(None).run.commands.into_iter().map(|timed| timed.command).collect()
}

/// Returns the split votes since a moment.
fn splits_since(state: &State, since: Instant) -> Vec<SplitTerm> {
    let before = state.run.all_records().partition_point(|record| record.at <= since);
    let [earlier, all] = [&state.run.all_records()[..before], &state.run.all_records()[..]]
        .map(|records| split_votes(records, state.run.view.servers.len()));
    all.into_iter().filter(|split| earlier.iter().all(|old| old.term != split.term)).collect()
}

/// Presses the action, and returns the votes of the candidates that it has timed out.
fn votes_after_press(state: Rc<State>, case: &str) -> Vec<usize> {
    let pressed_at = state.playback.now;
    let state = press(state);
    assert!(state.notice.is_none(), "{case}: {:?}", state.notice.as_ref().map(|notice| &notice.text));

    let state = wait(state, 120);
    let split = splits_since(&state, pressed_at).into_iter().next().unwrap_or_else(|| panic!("{case}: no split vote"));
    let mends = state.run.with_world(raftarium_sim::World::mends);
    assert!(mends.iter().all(|mend| matches!(mend, Command::Restart { .. })), "{case}: {mends:?}");
    split.votes
}

/// The moments cover all phases of the heartbeat.
fn the_vote_splits_in_clusters_of_all_kinds(part: Part) {
    for seed in part.seeds(0..720, 36) {
        let servers = [3, 4, 5, 7, 9, 51][seed as usize % 6];
        let (pre_vote, leader_stickiness) = [(false, false), (true, false), (true, true)][seed as usize / 6 % 3];
        let raft = Settings { pre_vote, leader_stickiness, ..Settings::plain() };
        let mut state = page(Setup { seed, raft, ..setup(servers) }, 400 + seed * 7 % 50);
        if seed / 18 % 2 == 1 {
            let follower = state.run.view.servers.iter().find(|server| server.role != Some(Role::Leader));
            let follower = follower.expect("not all servers lead").id;
            state = after(state, [crash(follower.0)]);
        }

        votes_after_press(state, &format!("seed {seed}"));
    }
}
test_in_two_parts!(the_vote_splits_in_clusters_of_all_kinds);

#[test]
fn a_first_visit_gets_a_tie_of_two_and_then_a_leader() {
    for millis in (300..350).step_by(5) {
        assert_eq!(votes_after_press(page(setup(5), millis), &format!("{millis} ms")), [2, 2]);
    }

    let state = wait(press(page(setup(5), 300)), 1_500);
    assert!(leader(&state.run.view).is_some_and(|leader| leader.term > Term(2)));
}

#[test]
fn the_sentence_tells_the_crash_that_begins_the_split_vote() {
    let state = press(page(setup(5), 300));

    assert!(
        state.run.headline.line.lead().starts_with("The leader S1 crashes, and S"),
        "{:?}",
        state.run.headline.line
    );
}

#[test]
fn the_sentence_tells_the_restart_of_a_leader_that_the_split_vote_needs() {
    let state = press(page(setup(2), 1_000));

    let lead = state.run.headline.line.lead();
    assert!(lead.contains(" crashes and restarts, and S"), "{lead}");
}

#[test]
fn the_vote_splits_without_a_leader_and_during_an_election() {
    for millis in [0, 100, 160, 175, 185] {
        votes_after_press(page(setup(5), millis), &format!("{millis} ms"));
    }
    votes_after_press(after(page(setup(5), 300), [crash(1)]), "after a crash of the leader");
    votes_after_press(wait(press(page(setup(5), 300)), 50), "after a split vote");
    votes_after_press(page(setup(2), 700), "two servers");
}

#[test]
fn the_vote_splits_on_the_larger_side_of_a_partition() {
    for millis in [0, 500] {
        let state = page(setup(5), 300);
        let split = first::split(&state.run.view);
        let state = wait(after(state, [split]), millis);
        let pressed_at = state.playback.now;

        assert_eq!(splits_since(&wait(press(state), 120), pressed_at).len(), 1, "{millis} ms");
    }
}

#[test]
fn a_paused_run_stays_paused_and_one_undo_takes_all_commands_back() {
    let before = after(page(setup(5), 300), [PlaybackAction::PlayOrPause.into()]);
    let servers = before.run.view.servers.clone();

    let state = press(before);
    let candidates = state.run.view.servers.iter().filter(|server| server.role == Some(Role::Candidate));
    assert_eq!((candidates.count(), state.playback.playing), (2, false));

    let state = after(state, [RunAction::Undo.into()]);
    assert_eq!(state.run.view.servers, servers);
}

#[test]
fn a_press_in_the_past_leaves_the_later_commands_behind() {
    let state = after(page(setup(5), 310), [crash(3), at(600), at(300)]);

    let state = wait(press(state), 120);

    assert!(!commands(&state).contains(&Command::Crash { server: NodeId(3) }));
    assert_eq!(splits_since(&state, Instant::from_millis(300)).len(), 1);
}

#[test]
fn the_vote_splits_in_both_clusters_of_a_comparison() {
    for millis in (400..450).step_by(10) {
        let state = page(setup(5), millis);
        let compare = action_of(&state, named("Compare with PreVote"), Subject::Cluster);

        let state = press(after(state, [compare]));
        assert!(state.notice.is_none(), "{millis} ms");

        let state = wait(state, 120);
        for cluster in [&*state, &state.run.other.as_ref().expect("a comparison").state] {
            assert_eq!(splits_since(cluster, Instant::from_millis(millis)).len(), 1, "{millis} ms");
        }
    }
}

#[test]
fn an_impossible_split_vote_says_why_and_changes_nothing() {
    let leases = Settings { leases: true, leader_stickiness: true, check_quorum: true, ..Settings::plain() };
    let cases = [
        (page(setup(1), 400), "two voters"),
        (after(page(setup(5), 400), [crash(2), crash(3), crash(4)]), "a majority"),
        (page(Setup { raft: leases, ..setup(5) }, 700), "a lease"),
    ];
    for (state, reason) in cases {
        let before = (commands(&state), state.playback.now);

        let state = press(state);

        let notice = &state.notice.as_ref().expect(reason).text;
        assert!(notice.contains(reason), "{notice}");
        assert_eq!((commands(&state), state.playback.now), before);
    }
}

//! Presses the four buttons of a first visit in every order, with a fixed frame clock. `--nocapture` prints the durations.

use std::rc::Rc;
use std::time::Duration;

use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::{ClientId, Command, Op, RequestStatus, Timeline};

use super::split_votes;
use crate::facts::names::leader;
use crate::fixture::{after, request};
use crate::lab::actions::first::{crash_leader, heal, split, write};
use crate::state::address::Address;
use crate::state::{Action, PlaybackAction, State};

const FRAME_MS: u64 = 100;

/// The real milliseconds before the first click, and between two clicks. The first election takes about seven seconds.
/// The quick test plays the first three speeds.
const SPEEDS: [(u64, u64); 12] = [
    (8_000, 8_000),
    (8_000, 1_000),
    (2_000, 3_000),
    (0, 300),
    (500, 8_000),
    (4_000, 500),
    (5_000, 5_000),
    (10_000, 300),
    (10_000, 2_000),
    (12_000, 4_000),
    (15_000, 12_000),
    (25_000, 20_000),
];

/// Simulated time that is enough for an election, even if the first candidate has an old log.
const ELECTION: Duration = Duration::from_millis(700);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Button {
    Write,
    CrashLeader,
    Split,
    Heal,
}

impl Button {
    fn action(self, state: &State) -> Action {
        match self {
            Self::Write => write(state),
            Self::CrashLeader => crash_leader(),
            Self::Split => split(&state.run.view),
            Self::Heal => heal(state),
        }
    }
}

/// Returns one of the 24 orders.
fn order(mut number: usize) -> Vec<Button> {
    let mut left = vec![Button::Write, Button::CrashLeader, Button::Split, Button::Heal];
    let mut order = Vec::new();
    while !left.is_empty() {
        let choices = left.len();
        order.push(left.remove(number % choices));
        number /= choices;
    }
    order
}

fn first_visit() -> Rc<State> {
    Rc::new(State::new(Address::FIRST_VISIT.setup(), true))
}

fn watch(state: Rc<State>, real_ms: u64) -> Rc<State> {
    after(state, (0..real_ms / FRAME_MS).map(|_| PlaybackAction::Frame(FRAME_MS * 1_000).into()))
}

/// Returns a copy of the run, in which the visitor waits instead of clicking on.
fn after_waiting(state: &State) -> Timeline {
    let mut copy = Timeline::replay(state.run.shared(None).run).expect("the page has played this run");
    copy.seek(state.playback.now + ELECTION);
    copy
}

/// Returns the servers that the last press of Split has cut off.
fn smaller_side(state: &State) -> Vec<NodeId> {
    let commands = state.commands_so_far();
    let Some(Command::Partition { groups }) = commands.last().map(|timed| &timed.command) else { panic!("no split") };
    groups.concat()
}

fn assert_other_side_elects(state: &State, side: &[NodeId], case: &str) {
    let others = state.run.view.servers.iter().filter(|server| !side.contains(&server.id));
    assert_eq!(others.filter(|server| server.role.is_some()).count(), 3, "{case}");

    let later = after_waiting(state).view();
    assert!(leader(&later).is_some_and(|new| !side.contains(&new.id)), "{case}");
    if let Some(old) = leader(&state.run.view) {
        let still_leads = later.servers.iter().any(|it| it.id == old.id && it.role == Some(Role::Leader));
        assert!(side.contains(&old.id) && still_leads, "{case}");
    }
}

fn assert_write_commits(state: &State, case: &str) {
    let mut copy = after_waiting(state);
    copy.dispatch(request(ClientId(3), Op::Put { key: "y".into(), value: "1".into() })).expect("the client is free");
    copy.advance(Duration::from_millis(300));

    let status = copy.view().requests.pop().expect("just sent").status;
    assert!(matches!(status, RequestStatus::Answered { .. }), "{case}: {status:?}");
}

fn every_order_of_the_four_buttons_tells_the_story(part: Part) {
    for number in part.seeds(0..24 * SPEEDS.len() as u64, 24 * 3) {
        let (order, (first, between)) = (order(number as usize % 24), SPEEDS[number as usize / 24 % SPEEDS.len()]);
        let case = format!("seed {number}: {order:?} after {first} ms, every {between} ms");
        let mut state = first_visit();

        for (&button, pause) in order.iter().zip([first, between, between, between]) {
            state = watch(state, pause);
            let action = button.action(&state);
            state = after(state, [action]);
            match button {
                Button::Split => assert_other_side_elects(&state, &smaller_side(&state), &case),
                Button::Heal => assert_write_commits(&state, &case),
                Button::Write | Button::CrashLeader => {}
            }
        }

        assert_eq!(split_votes(after_waiting(&state).all_records(), 5), [], "{case}");
    }
}
test_in_two_parts!(every_order_of_the_four_buttons_tells_the_story);

#[test]
fn the_first_election_after_a_split_makes_the_second_leader() {
    let leaders = |state: &State| state.run.view.servers.iter().filter(|it| it.role == Some(Role::Leader)).count();

    for moment in (7_000..25_000).step_by(2_300) {
        let state = watch(first_visit(), moment);
        assert_eq!(leader(&state.run.view).map(|leader| leader.id), Some(NodeId(1)), "after {moment} ms");
        let action = Button::Split.action(&state);
        let (mut state, mut real_ms) = (after(state, [action]), 0);

        println!("Split after {moment} ms:");
        let mut told = String::new();
        while leaders(&state) < 2 {
            assert!(real_ms < 60_000, "no second leader for a split after {moment} ms");
            state = watch(state, FRAME_MS);
            real_ms += FRAME_MS;
            if told != state.run.headline.line.text {
                told.clone_from(&state.run.headline.line.text);
                println!("{real_ms:6} ms: {told}");
            }
        }

        assert_eq!(leader(&state.run.view).map(|leader| leader.term), Some(Term(2)), "after {moment} ms");
    }
}

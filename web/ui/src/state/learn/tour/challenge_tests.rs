//! Plays the challenges of the tour: as their hints say, and at random.

use std::rc::Rc;

use raftarium_kit::{Part, Random, test_in_two_parts};
use raftarium_sim::core::NodeId;
use raftarium_sim::{ClientId, Command, Op};

use crate::facts::names::leader;
use crate::fixture::{self, after};
use crate::state::learn::lesson::Turn;
use crate::state::{Action, PanelAction, PlaceAction, PlaybackAction, RunAction, Selection, State};
use crate::tasks::Task;

const SCREENS: [&str; 4] = ["your-leader", "your-crashes", "your-candidate", "your-faults"];

fn open(screen: &str) -> Rc<State> {
    fixture::tour(&format!("#tour&screen={screen}"))
}

fn click(server: u64) -> Action {
    PanelAction::Select(Selection::Server(NodeId(server))).into()
}

fn write(client: u32) -> Action {
    let op = Op::Put { key: "x".into(), value: "9".into() };
    RunAction::Ask { client: ClientId(client), server: None, op, retries: None }.into()
}

/// Acts, and then watches for some tenths of a second.
fn play(state: Rc<State>, action: Action, tenths: u64) -> Rc<State> {
    let frames = (0..tenths).map(|_| Action::from(PlaybackAction::Frame(100_000)));
    after(state, std::iter::once(action).chain(frames))
}

fn is_done(state: &State) -> bool {
    state.place.task().is_some_and(Task::is_done)
}

fn screen_of(state: &State) -> &str {
    &state.place.tour().expect("the page shows the tour").screen().name
}

#[test]
fn the_hint_of_each_challenge_solves_it_and_again_resets_it() {
    let solutions = [
        ("your-crashes", vec![click(5), write(1), click(4), write(1), click(3), write(1)]),
        ("your-candidate", vec![click(4)]),
        // S2 wins, and S4 has caught up before it runs.
        ("your-candidate", vec![click(2), click(4)]),
        ("your-faults", vec![click(1)]),
    ];
    for (screen, moves) in solutions {
        let mut state = open(screen);
        for action in moves {
            assert!(!is_done(&state), "{screen}");
            state = play(state, action, 120);
        }
        assert!(is_done(&state), "{screen}");

        let again = after(state, [PlaceAction::Learn(Turn::Again).into()]);
        assert!(!is_done(&again) && again.run.view == open(screen).run.view, "{screen}");
    }
}

#[test]
fn crashing_each_leader_makes_s3_the_leader_in_the_end() {
    let mut state = open("your-leader");
    for _ in 0..8 {
        let old = leader(&state.run.view).expect("an election is over after twelve seconds").id.0;
        assert_eq!(is_done(&state), old == 3);
        if old == 3 {
            return;
        }
        state = play(play(state, click(old), 120), click(old), 20);
    }
    panic!("S3 never wins");
}

fn random_action(random: &mut Random, state: &State) -> Action {
    let server = 1 + random.below(state.run.view.servers.len() as u64);
    match random.below(8) {
        0..=2 => click(server),
        3 | 4 => write(1 + random.below(2) as u32),
        5 => RunAction::Do(Command::Partition { groups: vec![(1..=server).map(NodeId).collect()] }).into(),
        6 => RunAction::Do(Command::HealAll).into(),
        _ => PlaybackAction::PlayOrPause.into(),
    }
}

/// The claims of the captions are checked in the runs of the tour's file. They therefore hold after a challenge if the
/// next screen shows exactly that run.
fn random_play_never_blocks_the_tour_or_changes_a_later_screen(part: Part) {
    for seed in part.seeds(0..400, 24) {
        let mut random = Random::new(seed);
        let screen = SCREENS[seed as usize % SCREENS.len()];
        let mut state = open(screen);

        for _ in 0..12 {
            let action = random_action(&mut random, &state);
            state = play(state, action, random.below(40));
            let view = &state.run.view;
            assert!(screen_of(&state) == screen && view.violations.is_empty(), "seed {seed}");
        }

        let turn = random.choose(&[Turn::Next, Turn::Back]);
        let [played, untouched] = [state, open(screen)].map(|state| after(state, [PlaceAction::Learn(turn).into()]));
        assert_ne!(screen_of(&played), screen, "seed {seed}");
        assert_eq!(played.place.learning(), untouched.place.learning(), "seed {seed}");
        assert_eq!(played.run.shared(None), untouched.run.shared(None), "seed {seed}");
        assert_eq!(played.run.view, untouched.run.view, "seed {seed}");
    }
}
test_in_two_parts!(random_play_never_blocks_the_tour_or_changes_a_later_screen);

#[test]
fn a_click_on_the_crashed_voter_says_why_it_marks_nothing() {
    let refused = play(play(open("pick"), click(2), 50), click(1), 0);
    assert_eq!(refused.notice.as_ref().map(|notice| &*notice.text), Some("A crashed server can’t vote."));
    assert!(play(refused, click(4), 0).notice.is_none());
}

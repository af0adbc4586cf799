use std::time::Duration;

use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::gallery::Lesson;
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::{BranchId, Command};

use super::saved::Unsaved;
use super::*;
use crate::facts::aims::Aim;
use crate::fixture::{after, at, crash, released, start};
use crate::progress::path::Station;
use crate::state::address::Address;
use crate::state::lab::tools::{Order, Progress};
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::lesson::Turn;
use crate::state::{
    About, Action, BoardAction, Extras, OpenAction, Opened, Operating, Page, PanelAction, PlaceAction, PlaybackAction,
    RunAction, Selection, Shelf, Side, Speed, address,
};

const LESSON: &str = include_str!("../../../../../static/lessons/04-the-leader-crashes.json");

fn new_run(seed: u64) -> Action {
    OpenAction::Begin(Address { seed, servers: 3 }).into()
}

fn lesson() -> Action {
    let lesson = Lesson::read(LESSON).expect("a valid lesson");
    let place = Some((Shelf::Lessons, "04-the-leader-crashes".to_owned()));
    OpenAction::OpenLesson(Box::new(Opened { place, beat: 1, ..Opened::new(lesson) })).into()
}

fn learn(turn: Turn) -> Action {
    PlaceAction::Learn(turn).into()
}

fn typed(link: &str) -> Action {
    OpenAction::Arrive(None, link.to_owned()).into()
}

/// Returns the action of Back or Forward to the entry of `state`. Its address is out of date.
fn back_to(state: &State) -> Action {
    OpenAction::Arrive(Some(state.history.here), "#seed=999".to_owned()).into()
}

/// Returns a run with two branches and a selected server, at a moment before its end.
fn worked() -> Rc<State> {
    let select = PanelAction::Select(Selection::Server(NodeId(4))).into();
    after(start(), [at(500), crash(1), at(900), RunAction::Undo.into(), crash(2), at(1_000), at(700), select])
}

fn address(state: &State) -> String {
    state.link(state.time_of_link()).expect("a short run")
}

/// Describes all work in a state.
fn work(state: &State) -> String {
    let timeline = state.run.timeline.borrow();
    let branch = |branch: raftarium_sim::BranchInfo| (branch.id, branch.name, branch.end, timeline.run_of(branch.id));
    let branches = Vec::from_iter(timeline.branches().into_iter().map(branch));
    format!("{} {:?} {} {branches:?}", address(state), state.run.view.hash, timeline.branch())
}

fn reloaded(state: &State) -> Option<State> {
    saved::read(state.history.here, &saved::write(state, &address(state)).expect("a small run"))
}

#[test]
fn a_reload_keeps_the_own_commands_of_a_second_cluster_in_each_branch() {
    let aimed = |aim| Action::from(RunAction::Aim(aim, Vec::new()));
    let compare = RunAction::Compare("pre_vote:true,leader_stickiness:true".parse().expect("a difference"));
    let deposed = RunAction::Do(Command::TimeOut { server: NodeId(4) });
    let first = [compare.into(), at(500), deposed.into(), at(1_000), aimed(Aim::CrashLeader), at(1_500)];
    let state = after(start(), first.into_iter().chain([RunAction::Undo.into(), aimed(Aim::Split), at(1_500)]));
    let again = Rc::new(reloaded(&state).expect("just written"));

    let runs =
        |state: &State| Vec::from_iter(state.run.clusters().map(|run| (run.shared(None).run.commands, run.view.hash)));
    assert_eq!(runs(&again), runs(&state));
    let [state, again] = [state, again].map(|it| after(it, [RunAction::SwitchBranch(BranchId(0)).into(), at(1_500)]));
    assert_eq!(runs(&again), runs(&state));
    assert_ne!(runs(&again)[0].0, runs(&again)[1].0);
}

#[test]
fn a_plan_goes_on_after_a_reload_at_any_moment() {
    let members = Membership::new([1, 2, 3, 4, 6].map(NodeId)).expect("voters");
    for goal in [Goal::Restarts(vec![NodeId(2), NodeId(1)]), Goal::Members(members)] {
        let orders = [Order::Choose(Some(goal)), Order::AllSteps].map(|order| RunAction::Operate(order).into());
        let ready =
            [PlaybackAction::SetSpeed(Speed::OneIn(1)).into(), at(1_000), RunAction::Do(Command::AddServer).into()];
        let mut state = State::clone(&after(after(start(), ready), orders));

        let mut ends = Vec::new();
        while Operating::of(&state.run).progress.is_running() {
            let mut again = reloaded(&state).expect("just written");
            assert_eq!(Operating::of(&again.run).taken, Operating::of(&state.run).taken);
            again.playback.speed = state.playback.speed;
            again.go_on(Instant::from_millis(4_000).since(again.playback.now));
            ends.push((again.run.view.hash, Operating::of(&again.run).progress.clone()));
            state.go_on(Duration::from_millis(70));
        }

        state.go_on(Instant::from_millis(4_000).since(state.playback.now));
        let end = (state.run.view.hash, Operating::of(&state.run).progress.clone());
        assert!(matches!(end.1, Progress::Done(_)) && ends.len() > 1);
        assert!(ends.iter().all(|other| *other == end), "{ends:?}");
        assert_eq!(Operating::of(&reloaded(&state).expect("just written").run).progress, end.1);
    }
}

#[test]
fn back_and_forward_return_to_each_stop_as_it_was_left() {
    let file = || OpenAction::Open(Box::new(start().run.stored(None)), Extras::default()).into();
    let compare = || RunAction::Compare("pre_vote:true".parse().expect("a difference")).into();
    let board = || BoardAction::TakeMoment(None).into();
    let ways: [(Vec<Action>, Action); 12] = [
        (vec![], new_run(7)),
        (vec![], file()),
        (vec![], typed("#seed=7")),
        (vec![], lesson()),
        (vec![], board()),
        (vec![], PlaceAction::ShowPage(Some(Page::yours())).into()),
        (vec![compare()], RunAction::Keep(Side::B).into()),
        (vec![board()], BoardAction::LetItRun.into()),
        (vec![board()], typed("#whiteboard=figure-7")),
        (vec![lesson()], learn(Turn::Lab)),
        (vec![lesson()], PlaceAction::GoTo(Station::Task(4)).into()),
        (vec![lesson()], typed("#whiteboard")),
    ];
    for (before, way) in ways {
        let left = after(worked(), before);
        let left_work = work(&left);
        let next = after(Rc::clone(&left), [way.clone(), PlaybackAction::Frame(50_000).into()]);
        let next_address = address(&next);
        assert_ne!(next.history.here, left.history.here, "{way:?}");

        let back = after(Rc::clone(&next), [back_to(&left)]);
        assert_eq!((back.history.here, work(&back)), (left.history.here, left_work), "{way:?}");
        assert_eq!(address(&after(back, [back_to(&next)])), next_address, "{way:?}");
    }
}

#[test]
fn work_within_a_run_or_a_lesson_begins_no_stop() {
    assert_eq!(worked().history.here, start().history.here);

    let opened = after(start(), [lesson()]);
    let turns = [Turn::Next, Turn::Answer(0), Turn::Back, Turn::Again].map(learn);
    assert_eq!(after(Rc::clone(&opened), turns).history.here, opened.history.here);
}

#[test]
fn the_stop_of_a_run_continues_after_the_whiteboard() {
    let run = worked();
    let board = after(Rc::clone(&run), [BoardAction::TakeMoment(None).into()]);
    let other = after(Rc::clone(&board), [BoardAction::LetItRun.into()]);

    let closed = after(other, [back_to(&board), BoardAction::Close.into()]);
    assert_eq!((closed.history.here, closed.run.branches.lanes.len()), (run.history.here, 1));
}

#[test]
fn undo_takes_back_the_actions_and_then_the_new_run() {
    let (undo, redo) = (|| RunAction::Undo.into(), || RunAction::Redo.into());
    let old = worked();
    let old_work = work(&old);
    let new = after(old, [new_run(7)]);
    assert!(new.notice.as_ref().is_some_and(|notice| notice.text.contains("Undo (z)")));

    let once = after(new, [at(300), crash(3), undo()]);
    assert_eq!(once.run.setup.seed, 7);
    let twice = after(once, [undo()]);
    assert_eq!(work(&twice), old_work);

    let redone = after(twice, [undo(), redo()]);
    assert_eq!(redone.run.setup.seed, 42, "the crash in the old run comes first");
    let redone = after(redone, [redo(), redo()]);
    assert_eq!((redone.run.setup.seed, redone.run.view.servers[2].role), (7, None));
}

#[test]
fn an_unreadable_address_stays_until_the_user_works() {
    let select = PanelAction::Select(Selection::Server(NodeId(1))).into();
    let playing = after(worked(), [PlaybackAction::PlayOrPause.into(), typed("#run=1.abc")]);
    assert!(playing.notice.as_ref().is_some_and(|notice| notice.text.ends_with("still in the address bar.")));

    let watched = after(playing, [PlaybackAction::Frame(50_000).into(), select]);
    assert!(watched.history.holds_address);
    assert!(!after(watched, [crash(3)]).history.holds_address);

    let missing = [typed("#lesson=nope"), OpenAction::CannotFetch("There is no such lesson.".to_owned()).into()];
    assert!(after(start(), missing).history.holds_address);
}

#[test]
fn an_old_stop_leaves_the_memory_and_opens_from_its_address() {
    let first = worked();
    let last = after(Rc::clone(&first), (0..=LEFT_MAX as u64).map(new_run));
    assert_eq!(last.history.left.len(), LEFT_MAX);
    assert_eq!(after(last, [back_to(&first)]).run.setup.seed, 999);
}

#[test]
fn a_reload_keeps_any_tree_of_branches() {
    for seed in 0..40_u64 {
        let mut random = seed;
        let mut below = |limit: u64| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (random >> 33) % limit
        };
        // A run from a link has commands after its known part.
        let linked = after(start(), [at(200), crash(5), at(390), crash(4)]).link(None).expect("a short run");
        let mut state = after(start(), [typed(&linked)]);
        for _ in 0..30 {
            let (server, branch) = (NodeId(below(5) + 1), BranchId(below(6) as u32));
            let action = match below(11) {
                0 | 1 => at(below(5) * below(100)),
                2 | 3 => crash(server.0),
                4 => RunAction::DoAll(vec![Command::Isolate { server }, Command::HealAll]).into(),
                5 => RunAction::Undo.into(),
                6 => PlaybackAction::StepForward.into(),
                7 => PlaybackAction::StepBack.into(),
                8 => RunAction::SwitchBranch(branch).into(),
                9 => RunAction::DeleteBranch(branch).into(),
                _ => RunAction::RenameBranch(branch, "“名”\n".repeat(2)).into(),
            };
            state = after(state, [action]);
        }

        let again = reloaded(&state).unwrap_or_else(|| panic!("seed {seed} is unreadable"));
        assert_eq!((work(&again), &again.run.together), (work(&state), &state.run.together), "seed {seed}");
    }
}

#[test]
fn a_reload_keeps_the_marks_of_branches_and_a_comparison() {
    let state = after(worked(), [RunAction::Compare("pre_vote:true".parse().expect("a difference")).into()]);
    let again = reloaded(&state).expect("just saved");
    assert_eq!((work(&again), &again.run.branches), (work(&state), &state.run.branches));
}

#[test]
fn a_reload_keeps_the_task_and_the_way_back() {
    let task = after(start(), [lesson(), PlaceAction::GoTo(Station::Task(4)).into()]);
    let again = reloaded(&task).expect("just saved");
    assert_eq!(again.place.task(), task.place.task());

    let wanted = after(Rc::new(again), [learn(Turn::Back)]).opening.wanted.clone().expect("the lesson loads");
    assert_eq!((wanted.name.as_str(), wanted.beat), ("04-the-leader-crashes", 1));
}

#[test]
fn a_reload_keeps_the_versions_of_the_whiteboard() {
    let open = |text| BoardAction::Open(Draft::of(text)).into();
    let board = after(start(), [open("S1: 1"), open("S1: 2"), open("S1: 3"), BoardAction::Undo.into()]);
    for (action, logs) in [(BoardAction::Undo, "S1: 1"), (BoardAction::Redo, "S1: 3")] {
        let again = after(Rc::new(reloaded(&board).expect("just saved")), [action.into()]);
        assert_eq!(again.whiteboard().expect("a whiteboard").draft.logs, logs);
    }
}

#[test]
fn a_released_stop_continues_its_task_at_the_same_step() {
    let sample: serde_json::Value =
        serde_json::from_str(&released("data/saved-tabs/0.1.5-tasks.json")).expect("a sample");
    for entry in sample["entries"].as_array().expect("a list") {
        let text = sample["storage"][format!("raftarium-stop:{}", entry["state"])].as_str().expect("a stop");
        let state = after(Rc::new(saved::read(StopId(1), text).expect("a run")), [PlaybackAction::Frame(0).into()]);

        let task = state.place.task().expect("a task");
        let (step, steps) = task.position();
        assert!(entry["done"] == step - 1 && entry["steps"] == steps && task.setback().is_none(), "{task:?}");
    }
}

#[test]
fn a_damaged_or_later_stop_is_refused() {
    let state = worked();
    let text = saved::write(&state, &address(&state)).expect("a small run");
    let changes = [
        ("\"version\":1", "\"version\":2"),
        ("\"branch\":1", "\"branch\":7"),
        ("\"id\":1", "\"id\":4000000000"),
        ("\"parent\":0", "\"parent\":9"),
        ("\"end\":900", "\"end\":86400000"),
        ("\"at\":700", "\"at\":86400000"),
        ("S1", "S99"),
        ("S2", "S3"),
        ("}", ""),
    ];
    for (old, new) in changes {
        assert!(saved::read(StopId(1), &text.replace(old, new)).is_none(), "{new} in {text}");
    }
}

#[test]
fn a_reload_after_an_hour_returns_to_its_moment_with_its_story() {
    // The servers crash when the timeline has dropped its first records. The rest of the hour then costs nothing.
    let busy = after(start(), [at(1_000), at(300_000)]);
    assert!(busy.run.timeline.borrow().first_record().0 > 0);
    let state = after(busy, (1..=5).map(crash).chain([at(3_600_000)]));

    let again = reloaded(&state).expect("just saved");

    assert_eq!((again.playback.now, work(&again)), (state.playback.now, work(&state)));
    assert!(!again.run.warns && again.notice.is_none());
    assert!(
        again.run.story().finished().any(|line| line.at < Instant::from_millis(1_000)),
        "the first election is told"
    );
}

#[test]
fn a_run_that_takes_too_long_to_play_is_not_saved() {
    let quiet = after(start(), (1..=5).map(crash));
    let long = after(quiet, [at(4_000_000), at(1_000), RunAction::Do(Command::HealAll).into(), at(4_000_000)]);
    assert_eq!(saved::write(&long, &address(&long)), Err(Unsaved::TooLarge));
}

#[test]
fn each_kind_of_link_survives_a_chat() {
    let text = raftarium_sim::share::text::to_link(LESSON).expect("a short text");
    let links = [
        address(&worked()),
        "#seed=7&servers=3&at=5&note=Why%3F+A+%26+B".to_owned(),
        "#lesson=04-the-leader-crashes&step=2".to_owned(),
        "#attack=04-who-may-win&moves=100-cut-4-5_600-heal".to_owned(),
        format!("#own={text}&beat=2"),
        format!("#result={text}"),
        "#whiteboard=figure-8&step=11&answer=entry".to_owned(),
        "#your-cluster".to_owned(),
    ];
    for link in links {
        let changed = format!("{}&utm_source=x).", link.replace('&', "&amp;").replace('-', "\\-%E2%80%8B"));
        assert_eq!(address::parse(&changed), Ok(address::parse(&link).expect("a valid link")), "{changed}");
    }
}

#[test]
fn the_address_of_the_lab_returns_to_the_run() {
    for place in ["#lab", "#learn", "#whiteboard"] {
        let state = after(worked(), [typed(place), typed("#lab")]);
        assert_eq!(work(&state), work(&worked()), "{place}");
        assert!(state.notice.as_ref().is_none_or(|notice| notice.about != About::Address), "{place}");
        assert!(!state.history.holds_address, "{place}");
    }
    assert!(after(start(), [lesson(), typed("#learn"), typed("#lab")]).place.told().is_some());
}

//! Follows learners along the whole path, and through restarts of the browser.

use raftarium_sim::Command;

use super::*;
use crate::fixture::{self, after, fetched, files, start};
use crate::progress::{LESSONS, Progress, TOUR};
use crate::state::learn::attack::AttackAction;
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::{Action, OpenAction, PlaceAction, RunAction};

/// No station needs more presses of the main button.
const PRESSES_MAX: u32 = 200;

/// Returns the page after an action, when the files that it needs have arrived.
fn act(state: Rc<State>, action: impl Into<Action>) -> Rc<State> {
    fetched(after(state, [action.into()]))
}

/// Returns the page of a new visit without an address.
fn visit(stored: &str) -> Rc<State> {
    let mut state = State::clone(&start());
    state.visitor.progress = Rc::new(Progress::read(stored));
    state.visitor.accessibility.still = true;
    state.continue_course();
    fetched(Rc::new(state))
}

fn restarted(state: &State) -> Rc<State> {
    visit(&state.visitor.progress.to_text())
}

/// Presses the main button. In the exam, where that button waits for an answer, gives the first answer.
fn press(state: Rc<State>) -> Rc<State> {
    let action = match state.place.lesson() {
        Some(lesson) if lesson.is_test() => PlaceAction::Learn(Turn::Answer(0)),
        _ if state.place.attack().is_some() => PlaceAction::Attack(AttackAction::Next),
        _ => PlaceAction::Learn(Turn::Next),
    };
    act(state, action)
}

/// Presses the main button until the page shows something else than its station, or the end of the last exercise.
fn pass_station(mut state: Rc<State>) -> Rc<State> {
    let station = state.place.station();
    let ends_exam = |state: &State| {
        station == Some(Station::Exam)
            && Station::Exam.is_done(&state.visitor.progress)
            && state.place.lesson().is_some_and(LessonState::ends)
    };
    for _ in 0..PRESSES_MAX {
        if state.place.station() != station || ends_exam(&state) {
            return state;
        }
        state = press(state);
    }
    panic!("{station:?} has no end");
}

/// Returns the stored progress of a learner who has won every attack that can be won, and has finished everything else.
fn everything_won() -> String {
    let attacks = files(Shelf::Attacks).into_iter().take(LESSONS as usize - 1).map(|(name, _)| format!("{name}=1"));
    let lessons = files(Shelf::Lessons).into_iter().flat_map(|(name, _)| [format!("{name}+"), name]);
    let tasks = (1..=LESSONS).map(|number| format!("task-{number}"));
    Vec::from_iter(attacks.chain(lessons).chain(tasks).chain([TOUR.to_owned()])).join(" ")
}

#[test]
fn the_main_button_alone_finishes_the_course_and_the_map_and_a_restart_agree_on_the_way() {
    let mut state = act(visit(""), PlaceAction::GoTo(Station::Tour));
    for station in [Station::Tour].into_iter().chain(Station::after_tour()) {
        assert_eq!(state.place.station(), Some(station));
        assert_eq!(Station::next(&state.visitor.progress), station);
        assert_eq!(restarted(&state).place.station(), Some(station));
        state = pass_station(state);
    }

    assert_eq!(Station::next(&state.visitor.progress), Station::End);
    assert!(Station::after_tour().all(|station| station.is_done(&state.visitor.progress)));
}

#[test]
fn a_learner_who_has_won_everything_has_finished_and_returns_to_the_map_from_any_station() {
    let finished = visit(&everything_won());
    assert_eq!(Station::next(&finished.visitor.progress), Station::End);

    for station in [Station::Attack(LESSONS), Station::Task(3), Station::Task(LESSONS)] {
        let state = pass_station(act(Rc::clone(&finished), PlaceAction::GoTo(station)));
        assert!(state.place.page() == Some(&Page::Map), "{station:?}");
        assert_eq!(Station::next(&state.visitor.progress), Station::End, "{station:?}");
    }
}

#[test]
fn a_finished_course_stays_finished_while_a_skipped_task_is_open() {
    let state = act(visit(&everything_won().replace("task-3", "")), PlaceAction::GoTo(Station::Task(3)));
    assert_eq!(state.place.station(), Some(Station::Task(3)));
    assert_eq!(Station::next(&state.visitor.progress), Station::End);
    assert_eq!(Station::next(&press(state).visitor.progress), Station::End);
}

#[test]
fn a_restart_returns_to_a_task_that_the_back_button_of_the_browser_has_opened_again() {
    let task = act(visit(">task-3 03-copying-the-log"), RunAction::Do(Command::HealAll));
    let back = act(press(Rc::clone(&task)), OpenAction::Arrive(Some(task.history.here()), String::new()));
    assert_eq!(restarted(&back).place.station(), Some(Station::Task(3)));
}

#[test]
fn a_restart_returns_to_the_screen_of_the_tour_in_its_language() {
    for link in ["#tour&screen=replication&lang=zh-Hans", "#tour&screen=follower-down", "#tour&lang=en"] {
        assert_eq!(restarted(&fixture::tour(link)).link(None).as_deref(), Ok(link));
    }
}

#[test]
fn the_tour_is_finished_with_all_of_its_chapters_in_any_order() {
    let mut state = pass_station(visit("@tour/screen=partitions"));
    for chapter in ["crashes", "welcome", "replication", "election"] {
        assert!(!state.visitor.progress.has(TOUR), "before {chapter}");

        state = act(restarted(&state), OpenAction::Want(Wanted::tour_at(chapter, "en")));
        let chapters = state.place.tour().expect("the tour").chapters();
        let end = chapters.iter().find(|other| other.name == chapter).expect("a chapter").beats.end;
        while state.place.lesson().is_some_and(|lesson| lesson.beat < end) {
            state = press(state);
        }
    }
    assert_eq!(state.visitor.progress.to_text(), "@tour/screen=replication&lang=en tour");
}

#[test]
fn a_reader_with_a_released_place_in_the_tour_finishes_it_without_going_back() {
    for stored in ["@tour/s50", "@tour/t40", "@tour/u40"] {
        assert!(pass_station(restarted(&visit(stored))).visitor.progress.has(TOUR), "{stored}");
    }
}

#[test]
fn back_stays_in_the_first_exercise_of_the_exam() {
    let state = act(visit(">exam"), PlaceAction::Learn(Turn::Back));
    assert_eq!(state.place.lesson().map(LessonState::number), Some(EXAM));
}

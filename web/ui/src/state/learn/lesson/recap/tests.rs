use std::rc::Rc;

use raftarium_kit::{Part, test_in_two_parts};

use super::*;
use crate::fixture::{after, files, start};
use crate::progress::LESSONS;
use crate::progress::path::LESSON_MINUTES_AFTER_TOUR;
use crate::state::address::{AddressContent, parse};
use crate::state::learn::lesson::Turn;
use crate::state::learn::lesson::scenes::minutes_for;
use crate::state::{OpenAction, Opened, PlaceAction, State};

/// A lesson of the course.
struct File {
    number: u32,
    name: String,
    text: String,
}

impl File {
    fn all() -> impl Iterator<Item = Self> {
        (1..=LESSONS).zip(files(Shelf::Lessons)).map(|(number, (name, text))| Self { number, name, text })
    }

    /// The quick part has the lessons 1, 4, 7 and 10. The first two have a recap.
    fn of(part: Part) -> impl Iterator<Item = Self> {
        part.sample(Self::all(), 3)
    }

    fn open(&self, wanted: &Wanted) -> Rc<State> {
        let opened = Opened::of_file(wanted, &self.name, &self.text).expect("a lesson");
        after(start(), [OpenAction::OpenLesson(Box::new(opened)).into()])
    }

    fn open_after_tour(&self) -> Rc<State> {
        self.open(&Wanted::lesson_on_path(self.number, &Progress::read(TOUR)))
    }
}

fn lesson(state: &State) -> &LessonState {
    state.place.lesson().expect("a lesson")
}

fn turn(state: Rc<State>, turn: Turn) -> Rc<State> {
    after(state, [PlaceAction::Learn(turn).into()])
}

/// Goes on to the end of the lesson, and returns the state at which each beat was entered.
fn walk(mut state: Rc<State>) -> Vec<Rc<State>> {
    let mut entered = vec![Rc::clone(&state)];
    while !lesson(&state).ends() {
        let next = turn(Rc::clone(&state), lesson(&state).presented());
        assert!(lesson(&next) != lesson(&state), "stuck at beat {}", lesson(&state).beat);
        if lesson(&next).beat != lesson(&state).beat {
            entered.push(Rc::clone(&next));
        }
        state = next;
    }
    entered
}

fn beats(states: &[Rc<State>]) -> Vec<usize> {
    states.iter().map(|state| lesson(state).beat).collect()
}

#[test]
fn after_the_tour_next_shows_each_new_beat_once_and_no_recap() {
    let mut first_steps = Vec::new();
    for file in File::all() {
        let (recap, entered) = (Recap::of_file(&file.text), walk(file.open_after_tour()));
        let new = (0..lesson(&entered[0]).required_len()).filter(|beat| !recap.contains(*beat));
        assert_eq!(beats(&entered), Vec::from_iter(new), "{}", file.name);
        assert!(entered.last().is_some_and(|end| end.visitor.progress.has_lesson(file.number)), "{}", file.name);

        let remarks = entered.iter().filter(|state| lesson(state).follows_first_recap()).count();
        assert_eq!(remarks, usize::from(recap != Recap::default()), "{}", file.name);
        first_steps.push(lesson(&entered[0]).beat + 1);
    }
    assert_eq!(first_steps, [2, 5, 5, 11, 12, 1, 1, 1, 1, 1]);
}

fn the_position_counts_the_steps_that_the_learner_sees(part: Part) {
    for file in File::of(part) {
        let whole = file.open(&Wanted::lesson_on_path(file.number, &Progress::default()));
        for entered in [walk(file.open_after_tour()), walk(whole)] {
            for (step, state) in (1..).zip(&entered) {
                let expected = StepCount { step, in_answer: None, count: entered.len() };
                assert_eq!(lesson(state).step_count(), Some(expected), "{}", file.name);
            }
        }
    }
}
test_in_two_parts!(the_position_counts_the_steps_that_the_learner_sees);

#[test]
fn a_skipped_step_has_no_position_and_an_answer_counts_its_screens() {
    let after_tour = |number| File::all().find(|file| file.number == number).expect("a lesson").open_after_tour();
    assert_eq!(lesson(&turn(after_tour(1), Turn::Back)).step_count(), None);

    let question = walk(after_tour(6)).into_iter().find(|state| lesson(state).has_choice()).expect("a question");
    let first = turn(Rc::clone(&question), Turn::Answer(0));
    let second = turn(Rc::clone(&first), Turn::Next);

    let positions = [question, first, second].map(|state| lesson(&state).step_count().expect("a position"));
    assert_eq!(positions.map(|it| (it.step, it.in_answer)), [(10, None), (10, Some(1)), (10, Some(2))]);
}

#[test]
fn the_motion_of_a_skipped_recap_is_not_played() {
    for file in File::all() {
        for state in walk(file.open_after_tour()) {
            let lesson = lesson(&state);
            if lesson.beat > 0 && lesson.recap.contains(lesson.beat - 1) {
                assert_eq!(Some(state.playback.now), lesson.shown().map(|beat| beat.from), "{}", file.name);
            }
        }
    }
}

fn back_reaches_every_beat_and_next_continues_a_recap_step_by_step(part: Part) {
    for file in File::of(part) {
        let mut state = walk(file.open_after_tour()).pop().expect("an end");
        for beat in (0..lesson(&state).beat).rev() {
            state = turn(state, Turn::Back);
            assert_eq!(lesson(&state).beat, beat, "{}", file.name);

            if lesson(&state).recap.contains(beat) && lesson(&state).question().is_none() {
                assert_eq!(lesson(&turn(Rc::clone(&state), Turn::Next)).beat, beat + 1, "{}", file.name);
            }
        }
    }
}
test_in_two_parts!(back_reaches_every_beat_and_next_continues_a_recap_step_by_step);

fn links_and_a_learner_without_the_tour_get_the_whole_lesson(part: Part) {
    let linked = |link: String| match parse(&link) {
        Ok(AddressContent::Lesson(wanted)) => wanted,
        _ => panic!("{link}"),
    };

    for file in File::of(part) {
        let saved = Progress::read(&format!("@{}/s1", file.name));
        let requests = [
            (Wanted::lesson_on_path(file.number, &Progress::default()), 0),
            (linked(format!("#lesson={}", file.number)), 0),
            (linked(format!("#lesson={}&step=3", file.name)), 2),
            (Wanted::saved_place(&saved).expect("a place"), 1),
        ];
        for (wanted, first) in requests {
            let entered = walk(file.open(&wanted));
            assert_eq!(beats(&entered), Vec::from_iter(first..lesson(&entered[0]).required_len()), "{wanted:?}");
        }
    }
}
test_in_two_parts!(links_and_a_learner_without_the_tour_get_the_whole_lesson);

fn a_saved_place_after_the_tour_continues_without_the_recap(part: Part) {
    for file in File::of(part) {
        let short_way = beats(&walk(file.open_after_tour()));
        let saved = Progress::read(&format!("@{}/s{} {TOUR}", file.name, short_way[1]));
        assert_eq!(beats(&walk(file.open(&Wanted::saved_place(&saved).expect("a place")))), short_way[1..]);
    }
}
test_in_two_parts!(a_saved_place_after_the_tour_continues_without_the_recap);

#[test]
fn the_map_has_the_minutes_of_each_lesson_without_its_recap() {
    let computed = File::all().map(|file| {
        let entered = walk(file.open_after_tour());
        minutes_for(entered.iter().filter_map(|state| lesson(state).shown()))
    });
    assert_eq!(Vec::from_iter(computed), LESSON_MINUTES_AFTER_TOUR);
}

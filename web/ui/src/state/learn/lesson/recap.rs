//! The recap of a lesson: its beats that only repeat the tour.
//!
//! In a lesson's file, such a beat has the word `recap` in the name of its step. A learner who has finished the tour and
//! follows the path takes the lesson without these beats. They keep their numbers, so Back and links still reach them.
//!
//! The address of a beat is the same on both ways, because whoever opens a link gets the whole lesson. So that a reload
//! doesn't change the way, the tab remembers the beat that it shows on the short way.

#[cfg(test)]
mod tests;

use raftarium_sim::scenario::Scenario;

use crate::browser::storage;
use crate::progress::{Progress, TOUR};
use crate::state::learn::lesson::LessonState;
use crate::state::{Shelf, Wanted};

/// The key of the lesson and the beat that this tab shows on the short way.
const SHORT_WAY: &str = "raftarium-recap";

/// The numbers of the beats that a learner skips, in their order. A whole lesson has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Recap(Vec<usize>);

impl Recap {
    /// Returns the recap that the file of a lesson marks.
    pub(super) fn of_file(file: &str) -> Self {
        let Ok(lesson) = Scenario::from_json(file) else { return Self::default() };
        let steps = lesson.steps_of_beats().into_iter().enumerate();
        Self(steps.filter(|(_, step)| step.is_recap()).map(|(beat, _)| beat).collect())
    }

    pub(super) fn contains(&self, beat: usize) -> bool {
        self.0.contains(&beat)
    }

    /// Returns the first beat from `beat` on that is no part of the recap.
    pub(in crate::state) fn first_new_from(&self, mut beat: usize) -> usize {
        while self.contains(beat) {
            beat += 1;
        }
        beat
    }
}

/// The position among the beats that a learner sees. All numbers count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StepCount {
    pub(crate) step: usize,
    /// The beat of the answer that is playing.
    pub(crate) in_answer: Option<usize>,
    pub(crate) count: usize,
}

impl Wanted {
    /// Returns the request with which the path opens a lesson.
    pub(crate) fn lesson_on_path(number: u32, progress: &Progress) -> Self {
        Self { skips_recap: progress.has(TOUR), ..Self::new(Shelf::Lessons, number.to_string()) }
    }

    /// Returns the beats that this request skips in the fetched `file`, whose full name is `name`.
    pub(in crate::state) fn recap_in(&self, name: &str, file: &str) -> Recap {
        let is_reload = self.errand.is_none() && storage::of_tab(SHORT_WAY) == Some(place_text(name, self.beat));
        if self.skips_recap || is_reload { Recap::of_file(file) } else { Recap::default() }
    }
}

impl LessonState {
    /// Returns the number of the beat that follows the current beat. A learner who has gone back into the recap wants to
    /// see it, so nothing is skipped from there.
    pub(super) fn following_beat(&self) -> usize {
        if self.recap.contains(self.beat) { self.beat + 1 } else { self.recap.first_new_from(self.beat + 1) }
    }

    /// Returns the position without the skipped beats. `None` on a skipped beat.
    pub(crate) fn step_count(&self) -> Option<StepCount> {
        if self.recap.contains(self.beat) {
            return None;
        }
        let new_before = |end: usize| (0..end).filter(|beat| !self.recap.contains(*beat)).count();

        // The positions of a slider are alternatives within one step.
        let in_answer = if self.slider().is_some() { None } else { self.answer.map(|(_, beat)| beat + 1) };
        Some(StepCount { step: new_before(self.beat) + 1, in_answer, count: new_before(self.visible_len()) })
    }

    /// Whether this is the first beat before which the learner has skipped something.
    pub(crate) fn follows_first_recap(&self) -> bool {
        self.answer.is_none()
            && self.recap.0.first().is_some_and(|first| self.recap.first_new_from(*first) == self.beat)
    }

    /// Keeps for a reload whether the learner skips the recap.
    pub(super) fn keep_way(&self) {
        match self.course() {
            Some(name) if !self.recap.0.is_empty() => _ = storage::set_for_tab(SHORT_WAY, &place_text(name, self.beat)),
            _ => storage::remove_from_tab(SHORT_WAY),
        }
    }
}

fn place_text(name: &str, beat: usize) -> String {
    format!("{name}/{beat}")
}

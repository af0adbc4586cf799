//! The path through the course, and the place of the learner on it.
//!
//! The path begins with the tour, leads through ten parts with an attack, a lesson and a task each, and ends with the exam.
//! The main button of every station, the map and its ticks all follow [`Station::is_done`], so they can't disagree.

use crate::progress::saved_place::SavedPlace;
use crate::progress::{LESSONS, Progress, TOUR};

/// The minutes that the tour's title promises.
const TOUR_MINUTES: u32 = 10;
/// The minutes of each lesson, without "Go deeper". A test in `state/learn/lesson/tests.rs` computes them.
pub(crate) const LESSON_MINUTES: [u32; LESSONS as usize] = [3, 5, 4, 3, 3, 4, 3, 3, 3, 3];
/// The same without the recap of the tour. A test in `state/learn/lesson/recap/tests.rs` computes them.
pub(crate) const LESSON_MINUTES_AFTER_TOUR: [u32; LESSONS as usize] = [1, 2, 2, 1, 1, 4, 2, 3, 3, 3];
/// An estimate: a minute for the learner's own tries, and about 80 seconds to read and watch the solution, the damage and the
/// decision.
pub(crate) const ATTACK_MINUTES: u32 = 2;
/// An estimate for the task after a lesson.
const TASK_MINUTES: u32 = 2;
/// An estimate for one exercise of the exam, or one generated question.
pub(crate) const QUESTION_MINUTES: u32 = 1;

/// A stretch of the path. The numbers are those of the parts, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Station {
    Tour,
    Attack(u32),
    Lesson(u32),
    Task(u32),
    Exam,
    /// The map of a learner who has finished the course.
    End,
}

impl Station {
    /// Returns the stations of one part, in their order.
    pub(crate) const fn of_part(number: u32) -> [Self; 3] {
        [Self::Attack(number), Self::Lesson(number), Self::Task(number)]
    }

    /// Returns the stations between the tour and the exam, in their order.
    pub(crate) fn of_parts() -> impl Iterator<Item = Self> {
        (1..=LESSONS).flat_map(Self::of_part)
    }

    /// Returns the stations that a learner needs to finish the course, in their order. The tour is optional.
    pub(crate) fn after_tour() -> impl Iterator<Item = Self> {
        Self::of_parts().chain([Self::Exam])
    }

    /// Returns the station to which the main button leads from the end of this station.
    pub(crate) fn following(self, progress: &Progress) -> Self {
        // A task follows whenever its lesson has just ended.
        if let Self::Lesson(number) = self {
            return Self::Task(number);
        }
        self.unfinished_from(progress).find(|station| *station != self).unwrap_or(Self::End)
    }

    /// Returns the station at which a learner continues: the one that was begun last, or else the next unfinished one.
    pub(crate) fn next(progress: &Progress) -> Self {
        if Self::begins_with_tour(progress) {
            return Self::Tour;
        }
        Self::begun_last(progress).unfinished_from(progress).next().unwrap_or(Self::End)
    }

    /// Returns the unfinished stations from this station to the exam, and then the unfinished stations from the first part on.
    fn unfinished_from(self, progress: &Progress) -> impl Iterator<Item = Self> {
        let ahead = Self::after_tour().skip_while(move |station| *station != self);
        ahead.chain(Self::after_tour()).filter(|station| !station.is_done(progress))
    }

    /// Whether the learner should take or finish the tour. Nobody is sent back to it who has gone beyond the first attack.
    fn begins_with_tour(progress: &Progress) -> bool {
        let is_interrupted = progress.station() == Some(Self::Tour);
        let is_at_start =
            matches!(progress.place, None | Some(SavedPlace::Start(Self::Attack(1 | 2) | Self::Lesson(1))));
        let has_finished_more = Self::of_parts().skip(1).any(|station| station.is_done(progress));
        !progress.has(TOUR) && (is_interrupted || is_at_start && !has_finished_more)
    }

    fn begun_last(progress: &Progress) -> Self {
        match progress.station() {
            // Until 0.1.6, a won attack saved the next attack as the place, although its own lesson comes first.
            Some(Self::Attack(number @ 2..)) if progress.has_attack(number - 1) => Self::Lesson(number - 1),
            station => station.unwrap_or(Self::Tour),
        }
    }

    /// Whether the learner has finished the station. Nobody has to win: an attack is also finished with its lesson, and a
    /// task when the learner has gone on from it and from its finished lesson.
    pub(crate) fn is_done(self, progress: &Progress) -> bool {
        match self {
            Self::Tour => progress.has(TOUR),
            Self::Attack(number) => progress.has_attack(number) || progress.has_lesson(number),
            Self::Lesson(number) => progress.has_lesson(number),
            Self::Task(number) => {
                let is_open = [Some(Self::Lesson(number)), Some(self)].contains(&progress.station());
                // A second look at a skipped task doesn't undo a finished course.
                let is_open =
                    is_open && !(Self::Exam.is_done(progress) && (1..=LESSONS).all(|it| progress.has_lesson(it)));
                progress.has_task(number) || progress.has_lesson(number) && !is_open
            }
            Self::Exam => progress.open_exercises().next().is_none(),
            Self::End => Self::after_tour().all(|station| station.is_done(progress)),
        }
    }

    /// Whether the station has a goal that the learner hasn't reached. The last attack can't be won, so it has none.
    pub(crate) fn has_open_goal(self, progress: &Progress) -> bool {
        match self {
            Self::Attack(number) => number < LESSONS && !progress.has_attack(number),
            Self::Task(number) => !progress.has_task(number),
            Self::Tour | Self::Lesson(_) | Self::Exam | Self::End => false,
        }
    }

    /// Returns the name of the station within a sentence, such as "attack 3".
    pub(crate) fn name(self) -> String {
        match self {
            Self::Tour => "the tour".to_owned(),
            Self::Attack(number) => format!("attack {number}"),
            Self::Lesson(number) => format!("lesson {number}"),
            Self::Task(number) => format!("task {number}"),
            Self::Exam => "the exam".to_owned(),
            Self::End => "the map".to_owned(),
        }
    }

    /// Returns the label of the main button that leads to this station.
    pub(crate) fn label(self) -> String {
        format!("Next: {}", self.name())
    }

    pub(crate) fn minutes(self, progress: &Progress) -> u32 {
        match self {
            Self::Tour => TOUR_MINUTES,
            Self::Attack(_) => ATTACK_MINUTES,
            Self::Lesson(number) if progress.has(TOUR) => LESSON_MINUTES_AFTER_TOUR[number as usize - 1],
            Self::Lesson(number) => LESSON_MINUTES[number as usize - 1],
            Self::Task(_) => TASK_MINUTES,
            Self::Exam => progress.open_exercises().count() as u32 * QUESTION_MINUTES,
            Self::End => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Station::{Attack, End, Exam, Lesson, Task, Tour};
    use super::*;

    #[test]
    fn a_learner_continues_at_the_first_unfinished_station_from_the_last_one() {
        let cases = [
            ("", Tour),
            (">1", Tour),
            (">2 01-a=1", Tour),
            ("@tour/7 05-b", Tour),
            ("tour", Attack(1)),
            ("@tour/50 tour", Attack(1)),
            (">2 01-a=1 tour", Lesson(1)),
            (">2 01-a=1 01-b", Attack(2)),
            (">5", Attack(5)),
            ("02-a=1", Attack(1)),
            ("@05-b/3", Lesson(5)),
            ("@05-b/9 05-b", Task(5)),
            (">task-5 05-b", Task(5)),
            (">6 05-b", Attack(6)),
            (">5 05-b", Attack(6)),
            ("@13-an-exercise/0", Exam),
        ];
        for (stored, expected) in cases {
            assert_eq!(Station::next(&Progress::read(stored)), expected, "{stored}");
        }

        let parts: String = (1..=LESSONS).map(|number| format!("{number}-a=1 {number}-b ")).collect();
        assert_eq!(Station::next(&Progress::read(&parts)), Exam);
        let exam: String = Progress::default().open_exercises().map(|number| format!("{number}-c+ ")).collect();
        for place in ["", ">task-4 "] {
            assert_eq!(Station::next(&Progress::read(&format!("{place}{parts}{exam}"))), End);
        }
    }

    #[test]
    fn the_main_button_passes_over_what_the_learner_has_finished() {
        let cases = [
            (Tour, "tour", Attack(1)),
            (Tour, "tour 01-a=1", Lesson(1)),
            (Attack(1), "", Lesson(1)),
            (Attack(1), "01-b", Attack(2)),
            (Lesson(1), "01-b", Task(1)),
            (Task(1), "01-b 02-a=1 02-b", Attack(3)),
            (Task(10), "", Exam),
        ];
        for (station, stored, expected) in cases {
            assert_eq!(station.following(&Progress::read(stored)), expected, "{station:?} with {stored}");
        }
    }
}

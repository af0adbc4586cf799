//! The path through the course, and the place of the learner on it.
//!
//! The path begins with the tour, leads through ten parts with an attack, a lesson and a task each, and ends with the exam.
//! The main button of every station and the map both follow it.

use crate::facts::progress::{EXAM, LESSONS, Progress, TOUR, number_of};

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

    fn all() -> impl Iterator<Item = Self> {
        [Self::Tour].into_iter().chain(Self::of_parts()).chain([Self::Exam])
    }

    /// Returns the station to which the main button leads from the end of this station: the next one that is new to the learner.
    pub(crate) fn following(self, progress: &Progress) -> Self {
        // A task follows whenever its lesson has just ended.
        if let Self::Lesson(number) = self {
            return Self::Task(number);
        }

        let mut ahead = Self::all().skip_while(|station| *station != self).skip(1);
        ahead.find(|station| !station.is_done(progress)).unwrap_or(Self::Exam)
    }

    /// Returns the station at which a learner continues: the one that was begun last, or else the next unfinished one.
    /// `None` if all are finished.
    pub(crate) fn next(progress: &Progress) -> Option<Self> {
        if Self::begins_with_tour(progress) {
            return Some(Self::Tour);
        }

        let last = Self::begun_last(progress);
        let ahead = Self::all().skip_while(|station| Some(*station) != last);
        ahead.chain(Self::of_parts()).chain([Self::Exam]).find(|station| !station.is_done(progress))
    }

    /// Whether the learner should take or finish the tour. Nobody is sent back to it who has gone beyond the first attack.
    fn begins_with_tour(progress: &Progress) -> bool {
        let is_interrupted = progress.place.as_ref().is_some_and(|(name, _)| name == TOUR);
        let has_begun_more = progress.place.is_some() || progress.attack.is_some_and(|number| number > 2);
        let has_finished_more = Self::of_parts().skip(1).any(|station| station.is_done(progress));
        !progress.has(TOUR) && (is_interrupted || !has_begun_more && !has_finished_more)
    }

    fn begun_last(progress: &Progress) -> Option<Self> {
        match (progress.place.as_ref().and_then(|(name, _)| number_of(name)), progress.attack) {
            (Some(EXAM..), _) => Some(Self::Exam),
            (Some(number), _) => Some(Self::Lesson(number)),
            // A won attack leaves the next attack as the place of the next visit, but its own lesson comes first.
            (None, Some(number @ 2..)) if progress.has_attack(number - 1) => Some(Self::Lesson(number - 1)),
            (None, attack) => attack.map(Self::Attack),
        }
    }

    /// Whether the station has nothing new for the learner. A skipped task is behind a learner who has gone on from its lesson.
    pub(crate) fn is_done(self, progress: &Progress) -> bool {
        match self {
            Self::Tour => progress.has(TOUR),
            Self::Attack(number) => progress.has_attack(number),
            Self::Lesson(number) => progress.has_lesson(number),
            Self::Task(number) => {
                let is_in_lesson = progress.place.as_ref().is_some_and(|(name, _)| number_of(name) == Some(number));
                progress.has_task(number) || progress.has_lesson(number) && !is_in_lesson
            }
            Self::Exam => progress.open_exercises().next().is_none(),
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
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Station::{Attack, Exam, Lesson, Task, Tour};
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
            (">6 05-b", Attack(6)),
            ("@13-an-exercise/0", Exam),
        ];
        for (stored, expected) in cases {
            assert_eq!(Station::next(&Progress::read(stored)), Some(expected), "{stored}");
        }

        let parts: String = (1..=LESSONS).map(|number| format!("{number}-a=1 {number}-b ")).collect();
        assert_eq!(Station::next(&Progress::read(&parts)), Some(Exam));
        let exam: String = Progress::default().open_exercises().map(|number| format!("{number}-c+ ")).collect();
        assert_eq!(Station::next(&Progress::read(&(parts + &exam))), None);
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

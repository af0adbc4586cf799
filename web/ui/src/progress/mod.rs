//! The progress of a student. The browser stores it as text, whose words `web/store/kinds/course.js` merges.

pub(crate) mod path;
pub(crate) mod saved_place;

use crate::progress::path::Station;
use crate::progress::saved_place::{Edition, SavedPlace};

/// The lessons that a student has finished, the answers in the exam, and the place to continue.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Progress {
    pub(crate) place: Option<SavedPlace>,
    done: Vec<String>,
    /// The first answer to each exercise, and whether it was right.
    answers: Vec<(String, bool)>,
    /// The text of each such answer.
    texts: Vec<(String, String)>,
}

/// The number of the first exercise. The lessons of the course have lower numbers.
pub(crate) const EXAM: u32 = 11;
/// The number of lessons in the course. Each has an attack.
pub(crate) const LESSONS: u32 = EXAM - 1;
/// The number of exercises in the exam.
pub(crate) const EXERCISES: u32 = 12;

/// The name of the tour's route and of its folder. The saved progress knows the tour as a lesson of this name.
pub(crate) const TOUR: &str = "tour";

/// Returns the number with which the name of a lesson or an attack begins.
pub(crate) fn number_of(name: &str) -> Option<u32> {
    name.split('-').next()?.parse().ok()
}

/// Whether a file is an exercise of the exam.
pub(crate) fn is_exercise(name: &str) -> bool {
    number_of(name).is_some_and(|number| number >= EXAM)
}

fn name_of_task(lesson: u32) -> String {
    format!("task-{lesson}")
}

fn name_of_chapter(chapter: &str) -> String {
    format!("{TOUR}-{chapter}")
}

impl Progress {
    /// Reads the stored text. Ignores unknown words, which may come from another version.
    pub(crate) fn read(text: &str) -> Self {
        let mut progress = Self::default();
        for word in text.split(' ').filter(|word| !word.is_empty()) {
            if word.starts_with(SavedPlace::SIGNS) {
                progress.place = SavedPlace::read(word);
            } else if let Some((name, text)) = word.strip_prefix(':').and_then(|word| word.split_once(':')) {
                progress.texts.push((name.to_owned(), text.trim_end_matches(':').replace('_', " ")));
            } else if let Some(name) = word.strip_suffix('+') {
                progress.answers.push((name.to_owned(), true));
            } else if let Some(name) = word.strip_suffix('!') {
                progress.answers.push((name.to_owned(), false));
            } else {
                progress.done.push(word.to_owned());
            }
        }
        progress
    }

    /// Returns the text to store.
    pub(crate) fn to_text(&self) -> String {
        let place = self.place.iter().map(SavedPlace::to_string);
        let answers = self.answers.iter().map(|(name, right)| format!("{name}{}", if *right { '+' } else { '!' }));
        let texts = self.texts.iter().map(|(name, text)| format!(":{name}:{}:", text.replace(' ', "_")));
        place.chain(self.done.iter().cloned()).chain(answers).chain(texts).collect::<Vec<_>>().join(" ")
    }

    /// Records that the student has reached a beat. The last beat finishes the lesson.
    pub(crate) fn reached(&mut self, name: &str, beat: usize, ends: bool) {
        self.place = Some(SavedPlace::Beat { file: name.to_owned(), beat, edition: Edition::of(name, beat) });
        if ends && !self.has(name) {
            self.done.push(name.to_owned());
        }
    }

    /// Records a place in the tour, or its end. Only one place is saved, and the place in an unfinished lesson has priority.
    pub(crate) fn toured(&mut self, place: Option<SavedPlace>) {
        let is_in_lesson =
            matches!(&self.place, Some(SavedPlace::Beat { file, .. }) if file != TOUR && !self.has(file));
        if !is_in_lesson {
            self.place = place;
        }
    }

    /// Records that the reader has finished the chapter of the tour with this name.
    pub(crate) fn finished_chapter(&mut self, chapter: &str) {
        if !self.has_chapter(chapter) {
            self.done.push(name_of_chapter(chapter));
        }
    }

    pub(crate) fn has_chapter(&self, chapter: &str) -> bool {
        self.has(TOUR) || self.has(&name_of_chapter(chapter))
    }

    /// Records that the reader has finished the whole tour, which replaces the words of its chapters.
    pub(crate) fn finished_tour(&mut self) {
        self.done.retain(|name| !name.starts_with(&name_of_chapter("")));
        if !self.has(TOUR) {
            self.done.push(TOUR.to_owned());
        }
    }

    /// Records an answer. In the exam, only the first answer to each question counts.
    pub(crate) fn answered(&mut self, name: &str, right: bool, text: &str) {
        if is_exercise(name) && self.answer(name).is_none() {
            self.answers.push((name.to_owned(), right));
            self.texts.push((name.to_owned(), text.to_owned()));
        }
    }

    /// Records a successful attack, and its number of moves if nobody needed fewer on this device.
    pub(crate) fn torn(&mut self, name: &str, moves: usize) {
        if self.fewest(name).is_none_or(|fewest| moves < fewest) {
            self.done.retain(|done| done.split_once('=').is_none_or(|(other, _)| other != name));
            self.done.push(format!("{name}={moves}"));
        }
    }

    /// Records that the student has solved the task of this lesson.
    pub(crate) fn solved_task(&mut self, lesson: u32) {
        if !self.has_task(lesson) {
            self.done.push(name_of_task(lesson));
        }
    }

    pub(crate) fn has_task(&self, lesson: u32) -> bool {
        self.has(&name_of_task(lesson))
    }

    /// Returns the smallest number of moves of a successful attack on this level.
    pub(crate) fn fewest(&self, name: &str) -> Option<usize> {
        self.done.iter().find_map(|done| done.split_once('=').filter(|(other, _)| *other == name)?.1.parse().ok())
    }

    /// Records that the student has left the course.
    pub(crate) fn left(&mut self) {
        self.place = None;
    }

    /// Records that the next visit continues at the beginning of this station, if it lies between the tour and the end.
    pub(crate) fn continues_with(&mut self, station: Station) {
        self.place = Station::after_tour().find(|other| *other == station).map(SavedPlace::Start);
    }

    /// Returns the station that has the saved place.
    pub(crate) fn station(&self) -> Option<Station> {
        self.place.as_ref()?.station()
    }

    /// Deletes all answers in the exam.
    pub(crate) fn forget_exam(&mut self) {
        self.answers.clear();
        self.texts.clear();
        self.done.retain(|name| !is_exercise(name));
    }

    /// Whether the student has finished this lesson.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.done.iter().any(|done| done == name) || self.fewest(name).is_some()
    }

    /// Whether the student has finished the lesson with this number.
    pub(crate) fn has_lesson(&self, number: u32) -> bool {
        let is_it = |name: &String| name.split_once('-').is_some_and(|(own, _)| own.parse() == Ok(number));
        self.done.iter().any(|name| !name.contains('=') && is_it(name))
    }

    /// Whether the student has solved the attack with this number.
    pub(crate) fn has_attack(&self, number: u32) -> bool {
        self.moves_in(number).is_some()
    }

    /// Like [`fewest`](Self::fewest), for the attack with this number.
    pub(crate) fn moves_in(&self, number: u32) -> Option<usize> {
        let mut solved = self.done.iter().filter_map(|done| done.split_once('='));
        solved.find(|(name, _)| number_of(name) == Some(number))?.1.parse().ok()
    }

    /// Returns the numbers of the exercises without an answer.
    pub(crate) fn open_exercises(&self) -> impl Iterator<Item = u32> {
        let has_answer = |number: u32| self.answers.iter().any(|(name, _)| number_of(name) == Some(number));
        (EXAM..EXAM + EXERCISES).filter(move |number| !has_answer(*number))
    }

    /// Returns the text of the first answer to this exercise. Earlier versions did not store it.
    pub(crate) fn text_of(&self, name: &str) -> &str {
        self.texts.iter().find(|(other, _)| other == name).map_or("", |(_, text)| text)
    }

    /// Whether the first answer to this exercise was right. `None` if there is no answer.
    pub(crate) fn answer(&self, name: &str) -> Option<bool> {
        self.answers.iter().find(|(other, _)| other == name).map(|&(_, right)| right)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_survives_storage() {
        let mut progress = Progress::default();
        progress.reached("01-one", 3, false);
        progress.reached("02-two", 8, true);
        for (name, right) in [("02-two", true), ("11-logs", false), ("11-logs", true), ("12-safe", true)] {
            progress.answered(name, right, "x=1 stays!");
        }
        assert_eq!(progress.to_text(), "@02-two/s8 02-two 11-logs! 12-safe+ :11-logs:x=1_stays!: :12-safe:x=1_stays!:");
        assert_eq!(Progress::read(&progress.to_text()), progress);
        assert_eq!((progress.has("01-one"), progress.has("02-two")), (false, true));
        assert_eq!(progress.answer("11-logs"), Some(false), "only the first answer counts");
        progress.torn("02-who", 4);
        progress.torn("02-who", 5);
        assert_eq!(Progress::read(&progress.to_text()).fewest("02-who"), Some(4));
        assert!(progress.has("02-who") && progress.has_lesson(2) && !progress.has_lesson(1));
        progress.forget_exam();
        assert_eq!((progress.answer("12-safe"), progress.has("02-two")), (None, true));
    }
}

//! The place at which a learner continues, and its word in the stored progress.
//! `docs/contributing/stored-data.md` lists the forms.
//!
//! A saved place identifies its screen as a link does: by a name in the tour, and by a number in a lesson. Whatever keeps
//! the links working after a change therefore also keeps the saved places working.

use std::fmt;

use crate::progress::path::Station;
use crate::progress::{EXAM, LESSONS, TOUR, is_exercise, number_of};

/// The place at which the next visit continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SavedPlace {
    /// The beginning of a station, such as `>3` for an attack, or `>task-3`.
    Start(Station),
    /// A screen of the tour and the chosen language, such as `@tour/screen=log&lang=zh-Hans`.
    Screen { name: String, language: Option<String> },
    /// A beat of a lesson or an exercise, from 0, such as `@08-clients/s2`. Until 0.1.6, the tour's places had this form too.
    Beat { file: String, beat: usize, edition: Edition },
}

/// A numbering of the beats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Edition {
    /// Written as `beat=3` in a link.
    First,
    /// Written as `step=3` in a link.
    Second,
    /// The tour of 0.1.5.
    Third,
    /// The tour of 0.1.6.
    Fourth,
}

impl Edition {
    const ALL: [Self; 4] = [Self::First, Self::Second, Self::Third, Self::Fourth];

    /// Returns the oldest edition in which a beat of a lesson or an exercise has today's number.
    pub(crate) fn of(name: &str, beat: usize) -> Self {
        if beat == 0 || is_exercise(name) { Self::First } else { Self::Second }
    }

    /// Returns the name of the beat's number in a link.
    pub(crate) const fn parameter(self) -> &'static str {
        match self {
            Self::First => "beat",
            Self::Second | Self::Third | Self::Fourth => "step",
        }
    }

    /// Returns the letter before the beat's number in a saved place.
    const fn letter(self) -> &'static str {
        match self {
            Self::First => "",
            Self::Second => "s",
            Self::Third => "t",
            Self::Fourth => "u",
        }
    }
}

impl SavedPlace {
    /// The first letters of a place. No other word of the progress begins with them.
    pub(super) const SIGNS: [char; 2] = ['@', '>'];

    /// Reads the word of a place. `None` if it is damaged, or from a later version.
    pub(super) fn read(word: &str) -> Option<Self> {
        if word.starts_with('>') {
            return Station::after_tour().map(Self::Start).find(|start| start.to_string() == word);
        }

        let (file, within) = word.strip_prefix('@')?.split_once('/')?;
        if let (TOUR, Some(screen)) = (file, within.strip_prefix("screen=")) {
            let mut parts = screen.split("&lang=").map(str::to_owned);
            return Some(Self::Screen { name: parts.next()?, language: parts.next() });
        }

        Edition::ALL.into_iter().find_map(|edition| {
            let beat = within.strip_prefix(edition.letter())?.parse().ok()?;
            Some(Self::Beat { file: file.to_owned(), beat, edition })
        })
    }

    /// Returns the station that has this place. `None` for a file that isn't on the path.
    pub(crate) fn station(&self) -> Option<Station> {
        match self {
            Self::Start(station) => Some(*station),
            Self::Screen { .. } => Some(Station::Tour),
            Self::Beat { file, .. } => match number_of(file) {
                Some(number @ 1..=LESSONS) => Some(Station::Lesson(number)),
                Some(EXAM..) => Some(Station::Exam),
                Some(0) | None => (file == TOUR).then_some(Station::Tour),
            },
        }
    }
}

impl fmt::Display for SavedPlace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Start(Station::Attack(number)) => write!(f, ">{number}"),
            Self::Start(Station::Lesson(number)) => write!(f, ">lesson-{number}"),
            Self::Start(Station::Task(number)) => write!(f, ">task-{number}"),
            Self::Start(Station::Exam) => f.write_str(">exam"),
            Self::Start(Station::Tour | Station::End) => Ok(()),
            Self::Screen { name, language: None } => write!(f, "@{TOUR}/screen={name}"),
            Self::Screen { name, language: Some(tag) } => write!(f, "@{TOUR}/screen={name}&lang={tag}"),
            Self::Beat { file, beat, edition } => write!(f, "@{file}/{}{beat}", edition.letter()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_form_is_written_as_it_was_read() {
        let words = ">3 >lesson-3 >task-10 >exam @tour/screen=log @tour/screen=step-down&lang=zh-Hans \
            @08-clients/2 @08-clients/s2 @tour/t7 @tour/u7";
        for word in words.split(' ') {
            assert_eq!(SavedPlace::read(word).map(|place| place.to_string()).as_deref(), Some(word));
        }
    }

    #[test]
    fn a_damaged_place_is_no_place() {
        for word in [">", ">0", ">task-11", ">task", "@", "@tour", "@tour/v7", "@08-clients/screen=log"] {
            assert_eq!(SavedPlace::read(word), None, "{word}");
        }
    }
}

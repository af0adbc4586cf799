//! Opens the stations of the course, for its main button, for the map and for the next visit.

#[cfg(test)]
mod tests;

use std::rc::Rc;

use crate::progress::EXAM;
use crate::progress::path::Station;
use crate::progress::saved_place::SavedPlace;
use crate::state::{Page, Shelf, State, Wanted};

impl State {
    /// Opens a station at its beginning. The exam continues with the first exercise that has no answer.
    pub(in crate::state) fn go_to_station(&mut self, station: Station) {
        let wanted = match station {
            Station::Task(number) => return self.begin_task(number),
            Station::End => {
                Rc::make_mut(&mut self.visitor.progress).left();
                return self.show_page(Some(Page::Map));
            }
            Station::Tour => Wanted::tour(),
            Station::Attack(number) => Wanted::new(Shelf::Attacks, number.to_string()),
            Station::Lesson(number) => Wanted::lesson_on_path(number, &self.visitor.progress),
            Station::Exam => {
                let number = self.visitor.progress.open_exercises().next().unwrap_or(EXAM);
                Wanted::new(Shelf::Lessons, number.to_string())
            }
        };
        self.opening.wanted = Some(Rc::new(wanted));
    }

    /// Opens the saved place, if there is one.
    pub(crate) fn continue_course(&mut self) {
        match self.visitor.progress.place {
            Some(SavedPlace::Start(station)) => self.go_to_station(station),
            _ => self.opening.wanted = Wanted::saved_place(&self.visitor.progress).map(Rc::new),
        }
    }

    /// Saves the displayed lesson, attack or task as the place of the next visit.
    pub(in crate::state) fn note_place(&mut self) {
        if let Some(lesson) = self.place.lesson() {
            lesson.note_in(&mut self.visitor.progress);
        } else if let Some(station) = self.place.station() {
            Rc::make_mut(&mut self.visitor.progress).continues_with(station);
        }
    }

    /// Lets the next visit continue where the main button leads, because the learner has reached the goal of this station.
    pub(super) fn note_success(&mut self, station: Station) {
        let following = station.following(&self.visitor.progress);
        Rc::make_mut(&mut self.visitor.progress).continues_with(following);
    }
}

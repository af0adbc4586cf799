//! Opens the stations of the course, for its main button and for the map.

use std::rc::Rc;

use crate::facts::path::Station;
use crate::facts::progress::EXAM;
use crate::state::{Shelf, State, Wanted};

impl State {
    /// Opens a station at its beginning. The exam continues with the first exercise that has no answer.
    pub(in crate::state) fn go_to_station(&mut self, station: Station) {
        let wanted = match station {
            Station::Task(number) => return self.begin_task(number),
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
}

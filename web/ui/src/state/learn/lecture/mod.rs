//! A lecture: lessons, attacks, whiteboards and questions in order.
//!
//! The parts know nothing of lectures. Each one opens by its own address, and the lecture only watches the actions: it
//! keeps the answers, and turns the step that would leave a part into the step to the next one. Each spot of a lecture
//! is a stop in the history, and any other new stop leaves the lecture.

mod answers;
pub(crate) mod editor;
mod file;
mod own;
pub(crate) mod position;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use self::answers::Answers;
pub(crate) use self::editor::{DraftEditor, Edit, Field};
pub(crate) use self::file::{Content, Flaw, Lecture, MINUTES_MAX, Part, TITLE_MAX, is_lecture};
pub(crate) use self::own::{ANSWERS, FIRST_LOGS, Own, Text, is_text_only};
pub(crate) use self::position::{Bookmark, FOLDER, INCLUDED, LecturePosition, NAMED, Published, Spot};
use crate::addresses::Route;
use crate::state::Action;

/// The displayed lecture, and the data that outlasts it.
#[derive(Clone, Default)]
pub(crate) struct Lectures {
    /// Each arrival has its own `Rc`, even at the same spot.
    pub(crate) seat: Option<Rc<LecturePosition>>,
    /// The way back from a detour.
    pub(crate) left: Option<Left>,
    pub(crate) answers: Answers,
    pub(crate) desk: Rc<DraftEditor>,
}

/// The place at which a detour has begun.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Left {
    Lecture(Bookmark),
    Editor,
}

/// The reason why a lecture fetches a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum FetchPurpose {
    /// The file is the part at this seat.
    Part(Rc<LecturePosition>),
    /// The file is the lecture with this address.
    Lecture(Box<Route>),
}

/// A step in a lecture.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LectureAction {
    Go(Bookmark),
    /// Goes to the start of the next part.
    Next,
    /// Goes to the end of the previous part.
    Back,
    /// Opens the part of the draft with this index alone.
    Try(usize),
    /// Forgets the way back from a detour.
    Stay,
    ForgetAnswers,
    Edit(Edit),
}

impl From<Edit> for Action {
    fn from(edit: Edit) -> Self {
        LectureAction::Edit(edit).into()
    }
}

impl From<LecturePosition> for Action {
    fn from(seat: LecturePosition) -> Self {
        LectureAction::Go(seat.into()).into()
    }
}

impl Lectures {
    /// Whether nobody has gone to another spot since `before`.
    pub(in crate::state) fn has_seat_of(&self, before: &Self) -> bool {
        self.seat.as_ref().map(Rc::as_ptr) == before.seat.as_ref().map(Rc::as_ptr)
    }

    /// Returns the name of the button that leaves a finished part. `None` outside of lectures.
    pub(crate) fn next_in_lecture(&self) -> Option<String> {
        let next = self.seat.as_ref()?.next()?;
        Some(next.part().map_or_else(|| "To your result".to_owned(), |part| format!("Next: {}", part.heading())))
    }

    /// Returns the displayed lecture, or else the draft.
    pub(crate) fn published(&self) -> Result<Rc<Published>, Flaw> {
        match &self.seat {
            Some(seat) => Ok(Rc::clone(&seat.published)),
            None => Published::new(self.desk.draft.clone()).map(Rc::new),
        }
    }
}

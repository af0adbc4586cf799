//! Finds the words for the stage. The tour has them in its language files, and a lesson is in English or has its own.

use crate::picture::words::Words;
use crate::state::State;
use crate::state::learn::tour::Tour;

/// The tour, which knows its language. `None` in a lesson.
#[derive(Clone, Copy)]
pub(super) struct Wording<'a>(Option<Tour<'a>>);

impl<'a> Wording<'a> {
    pub(super) fn of(state: &'a State) -> Self {
        Self(state.place.tour())
    }

    pub(super) const fn tour(self) -> Option<Tour<'a>> {
        self.0
    }

    /// Whether the reader may not understand the simulator's English sentences.
    pub(super) fn is_translated(self) -> bool {
        self.0.is_some_and(|tour| !tour.language().suits("en"))
    }

    /// Returns a caption, a question or an answer. The tour's file has a key where a lesson has the text itself.
    pub(super) fn text(self, written: &'a str) -> &'a str {
        self.0.map_or(written, |tour| tour.language().text(written))
    }

    /// Returns a button or a label: the tour's text for `key`, and `in_lesson` otherwise.
    pub(super) fn page(self, key: &'a str, in_lesson: &'a str) -> &'a str {
        self.0.map_or(in_lesson, |tour| tour.language().page(key))
    }

    pub(super) fn picture(self) -> Words {
        self.0.map(|tour| tour.language().picture.clone()).unwrap_or_default()
    }
}

//! The pages that need no run. They cover the run, which continues when they close.

use std::rc::Rc;

use raftarium_sim::ShareError;
use web_sys::File;

use crate::addresses::Route;
use crate::state::address::AddressError;
use crate::state::learn::lecture::LecturePosition;
use crate::state::learn::practice::Practice;
use crate::state::learn::questions::{self, AnswerPage};

/// The addresses of the pages without data.
pub(crate) const YOURS: &str = "#your-cluster";
pub(crate) const MAP: &str = "#learn";
const SHEET: &str = "#rules";
const TEACH: &str = "#teach";

/// A page that covers the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Page {
    /// "Your cluster", with the files that somebody has dropped on it.
    Yours(Rc<Vec<File>>),
    /// The path through the course.
    Map,
    /// The rules that the attacks have shown.
    Sheet,
    Practice(Rc<Practice>),
    /// An answer of the library.
    Answer(Rc<AnswerPage>),
    /// The editor of a lecture.
    Teach,
    /// The first or the last slide of a lecture, or one of its sheets for printing.
    Slide(Rc<LecturePosition>),
}

impl Page {
    /// Returns "Your cluster" without files.
    pub(crate) fn yours() -> Self {
        Self::Yours(Rc::default())
    }

    /// Reads an address. `None` if it is not the address of a page.
    pub(crate) fn from_route(route: &Route) -> Option<Result<Self, AddressError>> {
        match route.start().as_str() {
            YOURS => Some(Ok(Self::yours())),
            MAP => Some(Ok(Self::Map)),
            SHEET => Some(Ok(Self::Sheet)),
            TEACH => Some(Ok(Self::Teach)),
            _ => Practice::from_route(route)
                .map(|practice| practice.map(Rc::new).map(Self::Practice).map_err(AddressError::Practice)),
        }
    }

    pub(crate) fn to_link(&self) -> Result<String, ShareError> {
        match self {
            Self::Yours(_) => Ok(YOURS.to_owned()),
            Self::Map => Ok(MAP.to_owned()),
            Self::Sheet => Ok(SHEET.to_owned()),
            Self::Practice(practice) => practice.to_link(),
            Self::Answer(answer) => Ok(questions::link_to(&answer.entry)),
            Self::Teach => Ok(TEACH.to_owned()),
            Self::Slide(seat) => Ok(seat.to_link()),
        }
    }

    /// Returns the page as Back and Forward show it. "Your cluster" doesn't read its files again.
    pub(super) fn revisited(&self) -> Self {
        if let Self::Yours(_) = self { Self::yours() } else { self.clone() }
    }
}

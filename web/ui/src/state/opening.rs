//! The actions that replace the run, and the runs that wait to be opened.

use std::rc::Rc;

use raftarium_readers::recording::Checked;
use raftarium_sim::Stored;
use web_sys::File;

use crate::state::address::Address;
use crate::state::foreign::Request;
use crate::state::history::StopId;
use crate::state::learn::attack::OpenedLevel;
use crate::state::learn::lesson::LessonState;
use crate::state::learn::questions::{AnswerPage, Answered, Loaded};
use crate::state::{Extras, Offer, Opened, Shelf, Wanted};

/// The runs that may replace the displayed one. A new run cancels all of them.
#[derive(Clone, Default)]
pub(crate) struct Opening {
    /// The lesson that is being fetched.
    pub(crate) wanted: Option<Rc<Wanted>>,
    /// The recording that a worker is reading.
    pub(crate) reading: Option<Request>,
    /// The whiteboard, the lecture or the story of the last visit.
    pub(crate) offer: Option<Rc<Offer>>,
}

/// A step towards another run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum OpenAction {
    /// Starts a new run.
    Begin(Address),
    /// Opens a shared run at the time in its link. Its repeated faults continue.
    Open(Box<Stored>, Extras),
    /// Shows the entry of the browser's history that has this stop and this link.
    Arrive(Option<StopId>, String),
    /// Opens the recordings of real servers: the names and the contents of the files.
    OpenRecordings(Vec<(String, Vec<u8>)>),
    /// Starts to read the recording of another Raft, or cancels that.
    ReadRecording(Option<Request>),
    /// Opens a test of such a recording.
    OpenForeign {
        name: String,
        file: Rc<File>,
        checked: Box<Checked>,
    },
    /// Fetches a lesson that comes with the page, and opens it.
    Want(Wanted),
    /// Does the same for a result on this tab of the library.
    TakeResult(Shelf, Wanted),
    /// The lesson could not be fetched, for this reason.
    CannotFetch(String),
    /// Opens a lesson.
    OpenLesson(Box<Opened>),
    /// Shows a screen of the tour.
    OpenTour(Box<LessonState>),
    OpenLevel(Box<OpenedLevel>),
    /// Opens a run below the answer of its entry.
    OpenQuestion(Rc<Answered>, Loaded),
    /// Shows an answer of the library as a page.
    OpenAnswer(Rc<AnswerPage>),
    /// Opens what the header offers from the last visit.
    TakeOffer,
}

impl Opening {
    /// Whether the displayed run only waits for the one from "Build".
    pub(crate) fn awaits_build(&self) -> bool {
        self.reading.as_ref().is_some_and(|request| request.link.is_some())
    }
}

//! The actions that replace the run, and the runs that wait to be opened.

use std::rc::Rc;

use raftarium_readers::recording::Checked;
use raftarium_sim::Stored;
use web_sys::File;

use crate::state::address::Address;
use crate::state::foreign::Request;
use crate::state::history::StopId;
use crate::state::learn::attack::OpenedLevel;
use crate::state::learn::lesson::Learning;
use crate::state::{About, Extras, Lab, NoticeAction, Offer, Opened, Place, State, Wanted};

/// The runs that may replace the displayed one. A new run cancels all of them.
#[derive(Clone, Default)]
pub(crate) struct Opening {
    /// The lesson that is being fetched.
    pub(crate) wanted: Option<Rc<Wanted>>,
    /// The recording that a worker is reading.
    pub(crate) reading: Option<Request>,
    /// The run of the last visit.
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
    /// The lesson could not be fetched, for this reason.
    CannotFetch(String),
    /// Opens a lesson.
    OpenLesson(Box<Opened>),
    OpenLevel(Box<OpenedLevel>),
    /// Continues the run of the last visit.
    TakeOffer,
}

impl State {
    pub(super) fn reduce_opening(&mut self, action: OpenAction) {
        match action {
            OpenAction::Begin(address) => self.begin(address),
            OpenAction::Open(stored, extras) => {
                // A story that still loads must not replace the newer choice.
                self.opening.wanted = None;
                self.open_run(*stored, extras, self.playback.playing);
            }
            OpenAction::Arrive(stop, link) => self.arrive(stop, &link),
            OpenAction::OpenRecordings(files) => self.open_recordings(files),
            OpenAction::ReadRecording(request) => self.opening.reading = request,
            OpenAction::OpenForeign { name, file, checked } => self.open_foreign(&name, file, *checked),
            OpenAction::Want(wanted) => self.opening.wanted = Some(Rc::new(wanted)),
            OpenAction::CannotFetch(why) => self.give_up_fetching(why),
            OpenAction::OpenLesson(opened) => self.open_lesson(*opened),
            OpenAction::OpenLevel(opened) => self.open_level(*opened),
            OpenAction::TakeOffer => self.take_offer(),
        }
    }

    /// Starts a new run in the lab. A comparison continues with it.
    fn begin(&mut self, address: Address) {
        let compared = self.run.other.as_ref().map(|other| other.difference().clone());
        self.open_in_lab(Self::new(address.setup(), self.playback.playing));
        self.place = Place::Lab(Lab { replaced: Some(self.history.of_run()), ..Lab::default() });
        if let Some(difference) = compared {
            self.begin_comparing(difference);
        }

        if self.notice.is_none() {
            self.reduce_notice(NoticeAction::Tell(
                "This is a new run. Undo (z) returns to the previous one.".to_owned(),
            ));
        }
    }

    fn give_up_fetching(&mut self, why: String) {
        self.stop_loading();
        self.complain(About::Address, why);
    }

    /// Forgets the file that is being fetched, and the screen that waits for it.
    pub(super) fn stop_loading(&mut self) {
        let place = self.place.of_run_mut();
        if place.learning().is_some_and(|learning| **learning == Learning::Loading) {
            *place = Place::default();
        }
        self.opening.wanted = None;
    }

    /// Goes to the lab, and shows the run of `fresh` there.
    pub(super) fn open_in_lab(&mut self, fresh: Self) {
        self.place = Place::default();
        self.replace_by(fresh);
    }

    /// Replaces the run, and keeps the settings of the page. A lesson or an attack continues with the new run.
    pub(super) fn replace_by(&mut self, fresh: Self) {
        let Self { mut run, playback, panels, place, opening, notice, .. } = fresh;
        run.version = self.run.version + 1;

        self.playback = self.playback.carried_to(playback);
        self.panels = self.panels.for_new_run(run.setup.servers, panels.table);
        (self.run, self.opening, self.notice) = (run, opening, notice);
        self.panel_version = self.version;
        if !self.place.is_learn() {
            self.place = place;
        }
    }
}

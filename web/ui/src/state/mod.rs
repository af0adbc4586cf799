//! Everything on the screen. Every change is an [`Action`].
//!
//! [`State`] only composes its parts. Each part has its own type and methods, and receives the run as an argument. The
//! steps that concern several parts are in `reduce`. `screen` and `link` read several parts for the views.
//!
//! | module | type | contents |
//! |---|---|---|
//! | `run` | `LiveRun` | the timeline, its view, its branches, and running faults |
//! | `playback` | `Playback` | the displayed moment, the speed, and whether the visitor has paused |
//! | `panels` | `Panels` | the selection, and the open tab, answer, form, menu and dialog |
//! | `place` | `Place` | the lab, a lesson or an attack. A `Page`, such as the map, can cover it |
//! | `opening` | `Opening` | the runs that may replace this run |
//! | `history` | `History` | earlier runs and places, for Back, Undo and a reload |
//! | `learn::lecture` | `Lectures` | the teacher's draft, and the position in a lecture |
//! | `lab::whiteboard` | `Editor` | the whiteboard's text, step, selection and earlier versions |
//! | `visitor` | `Visitor` | the progress and the accessibility settings |
//! | `notice` | `Notice`, `News` | the visible notice, and announcements for screen readers |
//!
//! When another run opens, `replace_by` in `reduce/opening.rs` decides which data stays. The second
//! cluster of a comparison has its own `State`.

pub(crate) mod action;
pub(crate) mod address;
pub(crate) mod branches;
mod dare;
pub(crate) mod foreign;
pub(crate) mod from_build;
pub(crate) mod history;
pub(crate) mod hooks;
pub(crate) mod kept;
pub(crate) mod lab;
pub(crate) mod last_run;
pub(crate) mod learn;
mod link;
pub(crate) mod lit;
pub(crate) mod news;
pub(crate) mod notice;
pub(crate) mod opening;
#[cfg(test)]
mod pace_tests;
pub(crate) mod page;
pub(crate) mod panels;
pub(crate) mod place;
pub(crate) mod playback;
pub(crate) mod recorded;
mod recorded_story;
pub(crate) mod reduce;
pub(crate) mod reopened;
pub(crate) mod run;
mod screen;
pub(crate) mod speed;
pub(crate) mod table;
mod told;
pub(crate) mod viewpoint;
pub(crate) mod visitor;

use std::rc::Rc;
use std::time::Duration;

pub(crate) use action::Action;
pub(crate) use address::Extras;
pub(crate) use hooks::{Dispatch, latest, on, set_latest, use_dispatch};
pub(crate) use kept::{Offer, Settings};
pub(crate) use lab::comparison::Other;
pub(crate) use lab::schedule::Scheduled;
pub(crate) use lab::tools::Operating;
pub(crate) use lab::whiteboard::BoardAction;
pub(crate) use lab::why::Explained;
pub(crate) use learn::lecture::LectureAction;
pub(crate) use learn::library::{Opened, Shelf, Wanted};
pub(crate) use learn::practice::PracticeAction;
pub(crate) use notice::{About, News, Notice, NoticeAction};
pub(crate) use opening::{OpenAction, Opening};
pub(crate) use page::Page;
pub(crate) use panels::{Dialog, Menu, Panel, PanelAction, Panels};
pub(crate) use place::{Activity, Lab, Place, PlaceAction};
pub(crate) use playback::{Playback, PlaybackAction};
use raftarium_sim::{RunError, Setup, Shared, Timeline};
pub(crate) use run::{LiveRun, RunAction};
pub(crate) use speed::Speed;
pub(crate) use table::Table;
pub(crate) use told::Told;
pub(crate) use viewpoint::Viewpoint;
pub(crate) use visitor::{Visitor, VisitorAction};

use crate::facts::aims::Aimed;
pub(crate) use crate::facts::pointed::Pointed;
pub(crate) use crate::facts::selection::{LogCell, Selection};
pub(crate) use crate::facts::side::Side;
pub(crate) use crate::facts::subject::Subject;
pub(crate) use crate::picture::use_side;
pub(crate) use crate::widgets::accessibility::Accessibility;

/// Everything on the screen. Cheap to clone and to compare.
#[derive(Clone)]
pub(crate) struct State {
    pub(crate) run: LiveRun,
    pub(crate) playback: Playback,
    pub(crate) panels: Panels,
    pub(crate) place: Place,
    pub(crate) opening: Opening,
    pub(crate) history: history::History,
    pub(crate) visitor: Visitor,
    pub(crate) lectures: learn::lecture::Lectures,
    /// `None` until the whiteboard is first opened.
    editor: Option<Rc<lab::whiteboard::Editor>>,
    /// The entry of the library that has opened this run.
    answered: Option<Rc<learn::questions::Answered>>,
    pub(crate) notice: Option<Rc<Notice>>,
    pub(crate) news: Rc<News>,
    /// Increases with every action.
    version: u64,
    /// The version that the ring and the time bar show. Only the canvas and the clock follow each frame.
    pub(crate) page_version: u64,
    /// The version that the panels show.
    pub(crate) panel_version: u64,
    /// The real time for which the run has played since the panels last followed it.
    panels_age: Duration,
    /// Whether their last update came before its time.
    panels_hurried: bool,
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.version == other.version
    }
}

impl State {
    /// Starts a run with `setup`.
    ///
    /// # Panics
    ///
    /// If `setup` is invalid. Addresses are checked earlier.
    pub(crate) fn new(setup: Setup, playing: bool) -> Self {
        Self::of(Timeline::new(setup).expect("an address is checked before it becomes a setup"), playing)
    }

    /// Opens a shared run. If it contains a time, the page goes there and pauses. The limit is `address::AHEAD_MAX`.
    ///
    /// # Errors
    ///
    /// If a command of the run is invalid.
    pub(crate) fn open(shared: Shared, playing: bool) -> Result<Self, RunError> {
        Self::open_with_aims(shared, Vec::new(), playing)
    }

    /// Like [`open`](Self::open), for a stored comparison with aimed actions.
    fn open_with_aims(shared: Shared, aims: Vec<Aimed>, playing: bool) -> Result<Self, RunError> {
        let with = shared.with;
        let mut timeline = Timeline::replay(shared.run)?;
        if let Some(at) = shared.at {
            last_run::begin(timeline.run());
            timeline.seek(at.min(address::AHEAD_MAX));
        }
        let mut state = Self::of(timeline, playing && shared.at.is_none());
        state.run.aims = Rc::new(aims);
        if let Some(Err(error)) = with.map(|with| state.compare(with)) {
            state.show_notice(About::Address, format!("The other run cannot be shown: {error}."));
        }
        Ok(state)
    }

    fn of(timeline: Timeline, playing: bool) -> Self {
        let run = timeline.run();
        let table = Table::of(&run);
        last_run::begin(run);

        Self {
            playback: Playback::of(&timeline, playing),
            run: LiveRun::of(timeline),
            panels: Panels::with(table),
            place: Place::default(),
            opening: Opening::default(),
            history: history::History::default(),
            visitor: Visitor::default(),
            lectures: learn::lecture::Lectures::default(),
            editor: None,
            answered: None,
            notice: None,
            news: Rc::default(),
            version: 0,
            page_version: 0,
            panel_version: 0,
            panels_age: Duration::ZERO,
            panels_hurried: false,
        }
    }
}

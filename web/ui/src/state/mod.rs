//! Everything on the screen. Every change is an [`Action`].
//!
//! [`State`] consists of parts. The file of each part has its data, its actions and the function that applies them. An
//! action may also change other parts: a command, for example, moves the time. The other files each add one feature.

pub(crate) mod action;
pub(crate) mod address;
pub(crate) mod branches;
mod checkpoint;
pub(crate) mod foreign;
pub(crate) mod from_build;
pub(crate) mod history;
pub(crate) mod hooks;
pub(crate) mod kept;
pub(crate) mod lab;
pub(crate) mod last_run;
pub(crate) mod learn;
pub(crate) mod lit;
pub(crate) mod news;
pub(crate) mod notice;
pub(crate) mod opening;
mod pace;
pub(crate) mod page;
pub(crate) mod panels;
pub(crate) mod place;
pub(crate) mod playback;
pub(crate) mod recorded;
pub(crate) mod reduce;
pub(crate) mod reopened;
pub(crate) mod run;
pub(crate) mod speed;
pub(crate) mod table;
pub(crate) mod viewpoint;
pub(crate) mod visitor;

use std::cell::Ref;
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Body, EntryId, Instant, NodeId};
use raftarium_sim::levels::entry_at;
use raftarium_sim::outlook::{self, Prospect};
use raftarium_sim::share::trace;
use raftarium_sim::{PacketView, Record, RequestId, RunError, Setup, Shared, Timeline, World};

use crate::facts::diagram::first_wrong;
use crate::facts::overwritten::{Overwritten, overwritten};
use crate::picture::ring::Cargo;

pub(crate) use crate::facts::ease::Ease;
pub(crate) use crate::facts::pointed::Pointed;
pub(crate) use crate::facts::selection::{Entry, Selection};
pub(crate) use crate::facts::side::Side;
pub(crate) use crate::facts::subject::Subject;
pub(crate) use crate::picture::use_side;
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
pub(crate) use place::{Lab, Place, PlaceAction};
pub(crate) use playback::{Playback, PlaybackAction};
pub(crate) use run::{LiveRun, RunAction};
pub(crate) use speed::Speed;
pub(crate) use table::Table;
pub(crate) use viewpoint::Viewpoint;
pub(crate) use visitor::{Visitor, VisitorAction};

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
        let with = shared.with;
        let mut timeline = Timeline::replay(shared.run)?;
        if let Some(at) = shared.at {
            last_run::begin(timeline.run());
            timeline.seek(at.min(address::AHEAD_MAX));
        }
        let mut state = Self::of(timeline, playing && shared.at.is_none());
        if let Some(Err(error)) = with.map(|with| state.compare(with)) {
            state.complain(About::Address, format!("The other run cannot be shown: {error}."));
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
            notice: None,
            news: Rc::default(),
            version: 0,
            page_version: 0,
            panel_version: 0,
            panels_age: Duration::ZERO,
            panels_hurried: false,
        }
    }

    /// Returns the run with the time `at`, but without its check.
    pub(crate) fn shared(&self, at: Option<Instant>) -> Shared {
        let with = self.run.other.as_ref().map(|other| other.difference().clone());
        Shared { at, with, ..self.run.timeline.borrow().run().into() }
    }

    /// Writes the trace up to now, piece by piece.
    pub(crate) fn write_trace(&self, take: impl FnMut(&str)) -> Result<(), RunError> {
        let run = self.run.timeline.borrow().run();
        trace::write(&run, self.playback.now, take)
    }

    /// Returns the stored part of the trace. The position of a record in it may differ from its id.
    pub(crate) fn all_records(&self) -> Ref<'_, [Record]> {
        Ref::map(self.run.timeline.borrow(), Timeline::all_records)
    }

    /// Returns the entries that were erased shortly before now. In a later beat, they would hide their successors.
    pub(crate) fn overwritten(&self) -> Vec<Overwritten> {
        let beat = self.place.lesson().and_then(|taught| taught.shown());
        let begins = beat.map(|beat| beat.from).filter(|from| *from < self.playback.now);
        let timeline = self.run.timeline.borrow();
        let earlier = timeline.records().partition_point(|record| Some(record.at) < begins);
        overwritten(&timeline.records()[earlier..], self.playback.now)
    }

    /// Returns the servers that break a rule on purpose.
    pub(crate) fn mistaken(&self) -> Vec<NodeId> {
        let timeline = self.run.timeline.borrow();
        let errs = |id: &NodeId| timeline.world().settings(*id).is_some_and(|settings| !settings.mistakes.is_empty());
        self.run.view.servers.iter().map(|server| server.id).filter(errs).collect()
    }

    /// Returns the last write in each message with entries, if it is short enough for a label.
    pub(crate) fn cargo(&self) -> Cargo {
        let timeline = self.run.timeline.borrow();
        let label = |packet: &PacketView| {
            let Body::AppendRequest(request) = &timeline.world().message(packet.id)?.body else { return None };
            let last = request.entries.last()?.id;
            let mut stored = self.run.view.servers.iter().filter_map(|server| entry_at(server, last.index));
            let write = stored.find(|entry| entry.id == last)?.op.as_ref()?.to_string();
            let more = if request.entries.len() > 1 { "… " } else { "" };
            (write.len() <= 6).then(|| (packet.id, format!("{more}{write}")))
        };
        self.run.view.packets.iter().filter_map(label).collect()
    }

    /// Returns the first request with an answer that is not linearizable.
    pub(crate) fn first_wrong(&self) -> Option<RequestId> {
        first_wrong(&self.run.view, &self.all_records())
    }

    /// Returns the ids of the elements to highlight. A comparison highlights the same servers and entries in both
    /// clusters. A message belongs to one cluster, so the other one highlights only its servers and entries.
    pub(crate) fn lit(&self) -> Vec<String> {
        let of =
            |state: &Self, pointed| lit::lit(pointed, &state.run.view, &state.all_records(), state.run.longest_flight);
        if self.panels.pointed == Pointed::Nothing {
            return self.focused();
        }
        let Some(other) = &self.run.other else { return of(self, self.panels.pointed) };
        let other = &other.state;
        let about = |ids: &[String]| ids.iter().filter(|id| !id.starts_with("packet")).cloned().collect();
        let (a, b): (Vec<String>, Vec<String>) = match self.panels.pointed {
            Pointed::Packet(_) => {
                let a = of(self, self.panels.pointed);
                let b = about(&a);
                (a, b)
            }
            Pointed::OtherPacket(packet) => {
                let b = of(other, Pointed::Packet(packet));
                (about(&b), b)
            }
            pointed @ (Pointed::Nothing | Pointed::Server(_) | Pointed::Entry(_)) => {
                (of(self, pointed), of(other, pointed))
            }
        };
        a.into_iter().chain(b.iter().map(|id| Side::B.id(id))).collect()
    }

    /// Returns the future of an entry at the displayed moment.
    pub(crate) fn prospect(&self, entry: EntryId) -> Prospect {
        outlook::entry(&self.run.timeline.borrow(), entry)
    }

    /// Returns the number of records up to now.
    pub(crate) fn record_count(&self) -> usize {
        usize::try_from(self.run.timeline.borrow().world().record_count()).unwrap_or(usize::MAX)
    }

    /// Calls `look` with the simulated world.
    pub(crate) fn with_world<T>(&self, look: impl FnOnce(&World) -> T) -> T {
        look(self.run.timeline.borrow().world())
    }

    /// Whether the link is short, so that the address bar can change at once.
    pub(crate) fn begins(&self) -> bool {
        self.place.of_run().is_learn() || self.run.timeline.borrow().commands().is_empty()
    }
}

//! The displayed run, the current moment and the selection. Every change is an [`Action`].

pub(crate) mod action;
pub(crate) mod address;
pub(crate) mod aftermath;
pub(crate) mod attack;
pub(crate) mod branches;
pub(crate) mod compare;
pub(crate) mod doing;
pub(crate) mod foreign;
pub(crate) mod hooks;
pub(crate) mod kept;
pub(crate) mod last_run;
pub(crate) mod learning;
pub(crate) mod lesson;
pub(crate) mod lit;
pub(crate) mod news;
pub(crate) mod open;
pub(crate) mod operating;
pub(crate) mod pointed;
pub(crate) mod recorded;
pub(crate) mod reduce;
pub(crate) mod reopened;
pub(crate) mod schedule;
pub(crate) mod selection;
pub(crate) mod side;
pub(crate) mod speed;
pub(crate) mod subject;
pub(crate) mod table;
pub(crate) mod task;
pub(crate) mod teaching;
pub(crate) mod why;

use std::cell::{Ref, RefCell};
use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::{Body, Instant, NodeId};
use raftarium_sim::levels::entry_at;
use raftarium_sim::share::trace;
use raftarium_sim::swarm::Chaos;
use raftarium_sim::{
    ClientId, PacketId, PacketView, Record, RequestId, RunError, Setup, Shared, Timeline, View, World,
};
use web_sys::File;
use yew::AttrValue;

pub(crate) use self::open::{Dialog, Panel};
use crate::facts::branches::Branches;
use crate::facts::diagram::first_wrong;
use crate::facts::digest::Digest;
use crate::facts::forms::Sheet;
use crate::facts::jump::Jump;
use crate::facts::overwritten::{Overwritten, overwritten};
use crate::facts::progress::Progress;
use crate::facts::tasks::Task;
use crate::state::learning::{Learning, Taught};
use crate::state::news::{Sentence, Voice};

pub(crate) use action::Action;
pub(crate) use compare::Other;
pub(crate) use hooks::{Dispatch, latest, on, set_latest, use_dispatch, use_side};
pub(crate) use kept::{Offer, Settings};
pub(crate) use lesson::{Opened, Shelf, Wanted};
pub(crate) use operating::Operating;
pub(crate) use pointed::Pointed;
pub(crate) use schedule::Scheduled;
pub(crate) use selection::{Entry, Selection};
pub(crate) use side::Side;
pub(crate) use speed::Speed;
pub(crate) use subject::Subject;
pub(crate) use table::Table;
pub(crate) use why::Explained;

/// Everything on the screen. Cheap to clone and to compare.
#[derive(Clone)]
pub(crate) struct State {
    /// All states share one timeline. Only the latest state uses it.
    timeline: Rc<RefCell<Timeline>>,
    pub(crate) setup: Rc<Setup>,
    /// The world at the current moment. Its own `now` may be earlier, because the view changes only with the world.
    pub(crate) view: Rc<View>,
    pub(crate) digest: Rc<Digest>,
    /// The branches, as the page shows them.
    pub(crate) branches: Rc<Branches>,
    /// Data of the inactive branches.
    kept: Rc<Vec<branches::Kept>>,
    /// The number of records that the digest has read.
    read: usize,
    pub(crate) now: Instant,
    pub(crate) end: Instant,
    pub(crate) playing: bool,
    /// The real time for which the run has played since the panels last followed it.
    panels_age: Duration,
    pub(crate) speed: Speed,
    pub(crate) selection: Selection,
    /// The object under the pointer or with the focus.
    pub(crate) pointed: Pointed,
    /// The longest time that any message was in flight, in microseconds. The space-time diagram starts its search for
    /// messages this long before its left edge.
    pub(crate) longest_flight: u64,
    pub(crate) notice: Option<Rc<Notice>>,
    pub(crate) news: Rc<News>,
    /// Which events a screen reader announces.
    pub(crate) voice: Voice,
    pub(crate) ease: Ease,
    /// The place "Your cluster", with the files that somebody has dropped on the page. `None` if it is closed.
    pub(crate) yours: Option<Rc<Vec<File>>>,
    /// The findings, if the run is the recording of another Raft.
    pub(crate) foreign: Option<Rc<foreign::Foreign>>,
    /// The recording that a worker is reading.
    pub(crate) reading: Option<foreign::Request>,
    /// The link or the file from which the run was opened, if it has saved results.
    pub(crate) reopened: Option<Rc<reopened::Reopened>>,
    /// Whether the page warns that this version plays the run differently.
    pub(crate) warns: bool,
    /// The lesson. `None` in the lab.
    pub(crate) learning: Option<Rc<Learning>>,
    /// The simulated time per second, while a beat shows the rest of the previous one.
    pub(crate) hurry: Duration,
    /// The task of a cluster that has come from a lesson.
    pub(crate) task: Option<Task>,
    pub(crate) progress: Rc<Progress>,
    /// The results of a class, as the teacher has pasted them.
    pub(crate) results: AttrValue,
    /// The server to preselect in the client form, and a counter that increases with each such choice.
    pub(crate) propose_to: (Option<NodeId>, u32),
    /// The client to preselect in the client form.
    pub(crate) ask_as: Option<ClientId>,
    pub(crate) panel: Option<Panel>,
    pub(crate) dialog: Option<Dialog>,
    pub(crate) operating: Rc<Operating>,
    pub(crate) space_time_open: bool,
    pub(crate) table: Table,
    /// The kind of marks to jump to.
    pub(crate) jump: Jump,
    /// The run of the last visit.
    pub(crate) offer: Option<Rc<Offer>>,
    /// The lesson that is being fetched.
    pub(crate) wanted: Option<Rc<Wanted>>,
    /// The lesson that was left for the lab.
    pub(crate) told: Option<Rc<Taught>>,
    pub(crate) menu: Option<Menu>,
    /// The open form.
    pub(crate) sheet: Option<Rc<Sheet>>,
    /// The last question, with its answer.
    pub(crate) why: Option<Rc<Explained>>,
    /// The first and the last time of each action with several commands. Undo treats such an action as one.
    together: Rc<Vec<(Instant, Instant)>>,
    /// The times of the commands that repeated faults have sent. Undo ignores them.
    turns: Rc<Vec<Instant>>,
    /// Whether the last action was undone, and time has not moved since.
    undone: bool,
    /// The random faults, if they are on.
    pub(crate) chaos: Option<Chaos>,
    /// The faults that come back.
    pub(crate) schedule: Rc<Vec<Scheduled>>,
    /// The second cluster of a comparison.
    pub(crate) other: Option<Rc<Other>>,
    /// The cluster in the inspector.
    pub(crate) side: Side,
    /// Increases with every action.
    version: u64,
    /// The version that the panels show. Only the cluster and the time bar follow each frame.
    pub(crate) panel_version: u64,
    /// Increases with every change of the run, and therefore of its link.
    pub(crate) run_version: u64,
}

/// The labels of messages.
pub(crate) type Cargo = Rc<[(PacketId, String)]>;

/// An error message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Notice {
    pub(crate) about: About,
    pub(crate) text: String,
    /// Distinguishes this notice from an earlier one with the same text.
    pub(crate) number: u64,
}

/// An open menu, with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Menu {
    pub(crate) subject: Subject,
    /// The distance from the left and the top of the window, in pixels.
    pub(crate) at: (i32, i32),
}

/// The subject of a notice. The notice appears next to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum About {
    Seed,
    Servers,
    Address,
    Command,
    /// Confirms an action.
    Success,
}

/// Accessibility settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) struct Ease {
    /// Whether to reduce motion. Messages then do not travel.
    pub(crate) still: bool,
    /// Whether to use large type.
    pub(crate) large: bool,
}

/// The latest events, for screen readers.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct News {
    pub(crate) number: u64,
    pub(crate) told: Vec<Sentence>,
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
        let setup = timeline.setup().clone();
        let (view, end) = (Rc::new(timeline.view()), timeline.end());
        let mut digest = Digest::of(&setup);
        digest.read(timeline.all_records());
        Self {
            now: timeline.now(),
            read: timeline.all_records().len(),
            timeline: Rc::new(RefCell::new(timeline)),
            setup: Rc::new(setup),
            view,
            digest: Rc::new(digest),
            branches: Rc::default(),
            kept: Rc::default(),
            end,
            playing,
            panels_age: Duration::ZERO,
            speed: Speed::default(),
            selection: Selection::Nothing,
            pointed: Pointed::Nothing,
            longest_flight: 0,
            notice: None,
            news: Rc::new(News::default()),
            voice: Voice::default(),
            ease: Ease::default(),
            learning: None,
            hurry: Duration::ZERO,
            task: None,
            progress: Rc::default(),
            results: AttrValue::default(),
            propose_to: (None, 0),
            ask_as: None,
            panel: None,
            dialog: None,
            operating: Rc::default(),
            space_time_open: false,
            table,
            jump: Jump::Any,
            offer: None,
            wanted: None,
            told: None,
            menu: None,
            sheet: None,
            why: None,
            together: Rc::default(),
            turns: Rc::default(),
            undone: false,
            yours: None,
            foreign: None,
            reading: None,
            reopened: None,
            warns: false,
            chaos: None,
            schedule: Rc::default(),
            other: None,
            side: Side::Only,
            version: 0,
            panel_version: 0,
            run_version: 0,
        }
    }

    /// Returns the run with the time `at`, but without its check.
    pub(crate) fn shared(&self, at: Option<Instant>) -> Shared {
        let with = self.other.as_ref().map(|other| other.difference().clone());
        Shared { at, with, ..self.timeline.borrow().run().into() }
    }

    /// Writes the trace up to now, piece by piece.
    pub(crate) fn write_trace(&self, take: impl FnMut(&str)) -> Result<(), RunError> {
        let run = self.timeline.borrow().run();
        trace::write(&run, self.now, take)
    }

    /// Returns the stored part of the trace. The position of a record in it may differ from its id.
    pub(crate) fn all_records(&self) -> Ref<'_, [Record]> {
        Ref::map(self.timeline.borrow(), Timeline::all_records)
    }

    /// Returns the entries that were erased shortly before now. In a later beat, they would hide their successors.
    pub(crate) fn overwritten(&self) -> Vec<Overwritten> {
        let begins = match self.learning.as_deref() {
            Some(Learning::Lesson(taught)) => taught.shown().map(|beat| beat.from).filter(|from| *from < self.now),
            _ => None,
        };
        let timeline = self.timeline.borrow();
        let earlier = timeline.records().partition_point(|record| Some(record.at) < begins);
        overwritten(&timeline.records()[earlier..], self.now)
    }

    /// Returns the servers that break a rule on purpose.
    pub(crate) fn mistaken(&self) -> Vec<NodeId> {
        let timeline = self.timeline.borrow();
        let errs = |id: &NodeId| timeline.world().settings(*id).is_some_and(|settings| !settings.mistakes.is_empty());
        self.view.servers.iter().map(|server| server.id).filter(errs).collect()
    }

    /// Returns the last write in each message with entries, if it is short enough for a label.
    pub(crate) fn cargo(&self) -> Cargo {
        let timeline = self.timeline.borrow();
        let label = |packet: &PacketView| {
            let Body::AppendRequest(request) = &timeline.world().message(packet.id)?.body else { return None };
            let last = request.entries.last()?.id;
            let mut stored = self.view.servers.iter().filter_map(|server| entry_at(server, last.index));
            let write = stored.find(|entry| entry.id == last)?.op.as_ref()?.to_string();
            let more = if request.entries.len() > 1 { "… " } else { "" };
            (write.len() <= 6).then(|| (packet.id, format!("{more}{write}")))
        };
        self.view.packets.iter().filter_map(label).collect()
    }

    /// Returns the first request with an answer that is not linearizable.
    pub(crate) fn first_wrong(&self) -> Option<RequestId> {
        first_wrong(&self.view, &self.all_records())
    }

    /// Returns the ids of the elements to highlight. A comparison highlights the same servers and entries in both
    /// clusters. A message belongs to one cluster, so the other one highlights only its servers and entries.
    pub(crate) fn lit(&self) -> Vec<String> {
        let of = |state: &Self, pointed| lit::lit(pointed, &state.view, &state.all_records(), state.longest_flight);
        if self.pointed == Pointed::Nothing {
            return self.focused();
        }
        let Some(other) = &self.other else { return of(self, self.pointed) };
        let other = &other.state;
        let about = |ids: &[String]| ids.iter().filter(|id| !id.starts_with("packet")).cloned().collect();
        let (a, b): (Vec<String>, Vec<String>) = match self.pointed {
            Pointed::Packet(_) => {
                let a = of(self, self.pointed);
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

    /// Returns the number of records up to now.
    pub(crate) fn record_count(&self) -> usize {
        usize::try_from(self.timeline.borrow().world().record_count()).unwrap_or(usize::MAX)
    }

    /// Calls `look` with the simulated world.
    pub(crate) fn with_world<T>(&self, look: impl FnOnce(&World) -> T) -> T {
        look(self.timeline.borrow().world())
    }

    /// Whether the link is short, so that the address bar can change at once.
    pub(crate) fn begins(&self) -> bool {
        self.learning.is_some() || self.timeline.borrow().commands().is_empty()
    }

    /// Whether the inspector has something to show.
    pub(crate) fn inspects(&self) -> bool {
        self.selection != Selection::Nothing || self.sheet.is_some() || self.why.is_some()
    }
}

//! The stops in the storage of the tab, which survives a reload. `docs/formats.md` describes the format.
//!
//! A saved stop is its link, and the parts that a link lacks. Lessons, attacks and lectures need only their address.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::BranchId;
use raftarium_sim::core::Instant;
use raftarium_sim::swarm::Chaos;
use serde::{Deserialize, Serialize};

use super::rebuild::SavedBranch;
use super::{History, StopId};
use crate::browser::storage;
use crate::facts::tasks::Task;
use crate::state::address::{self, AHEAD_MAX, Address, Asked};
use crate::state::lab::whiteboard::Versions;
use crate::state::place::Told;
use crate::state::viewpoint::Moment;
use crate::state::{Extras, Lab, Place, State};

const VERSION: u32 = 1;
/// The key of the IDs of all saved stops, oldest first.
const STOPS: &str = "raftarium-stops";
/// The most saved stops. Browsers keep 50 to 100 entries in the history of a tab.
const STOPS_MAX: usize = 100;
/// The longest text of a stop, in bytes. That is about 12,000 commands, and a fifth of the storage.
const TEXT_MAX: usize = 1_000_000;

/// The reason why a stop can't be loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unread {
    Missing,
    /// The text is damaged, or from a later version.
    Damaged,
}

/// The reason why a stop can't be saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unsaved {
    TooLarge,
    /// The storage is full or blocked.
    Refused,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Saved {
    version: u32,
    link: String,
    /// The stop of the run that the whiteboard or "Your cluster" covers.
    covers: Option<StopId>,
    versions: Versions,
    at: Instant,
    /// The number of events at the time `at` that have happened. `None` if all of them have.
    event: Option<u64>,
    playing: bool,
    chaos: Option<String>,
    /// The displayed branch.
    branch: u32,
    branches: Vec<SavedBranch>,
    task: Option<String>,
    told: Option<Told>,
    replaced: Option<StopId>,
}

fn key(id: StopId) -> String {
    format!("raftarium-stop:{}", id.0)
}

/// Returns the state of a saved stop.
pub(super) fn load(id: StopId) -> Result<State, Unread> {
    let text = storage::of_tab(&key(id)).ok_or(Unread::Missing)?;
    State::of_saved(id, &text).ok_or(Unread::Damaged)
}

/// Returns the run of the lab that was saved last.
pub(super) fn load_last_run() -> Option<State> {
    saved_ids().into_iter().rev().filter_map(|id| load(id).ok()).find(|stop| stop.cover().is_none())
}

/// Returns the IDs of the saved stops, oldest first.
fn saved_ids() -> Vec<StopId> {
    let listed = storage::of_tab(STOPS).unwrap_or_default();
    listed.split(' ').filter_map(|id| id.parse().ok().map(StopId)).collect()
}

/// Saves the stop of `state`, whose address is `link`. In a full storage, deletes the oldest stops.
///
/// # Errors
///
/// If the stop doesn't fit. Its earlier text is gone then, because the address is newer.
pub(crate) fn save(state: &State, link: &str) -> Result<(), Unsaved> {
    let is_recording = !state.is_simulated() && state.cover().is_none();
    if link.is_empty() || is_recording || state.place.is_learn() || state.lectures.seat.is_some() {
        return Ok(());
    }
    let own = key(state.history.here);
    storage::remove_from_tab(&own);
    let text = state.to_saved(link)?;

    let ids = saved_ids().into_iter();
    let mut ids = Vec::from_iter(ids.filter(|id| *id != state.history.here).chain([state.history.here]));
    loop {
        let list = Vec::from_iter(ids.iter().map(|id| id.0.to_string())).join(" ");
        if ids.len() <= STOPS_MAX && storage::set_for_tab(STOPS, &list) && storage::set_for_tab(&own, &text) {
            return Ok(());
        }
        if ids.len() == 1 {
            return Err(Unsaved::Refused);
        }
        storage::remove_from_tab(&key(ids.remove(0)));
    }
}

/// Whether a reload can play these branches soon enough. The limit is that of a link.
fn are_short(branches: &[SavedBranch]) -> bool {
    branches.iter().map(SavedBranch::length).sum::<Duration>() <= AHEAD_MAX.since(Instant::ZERO)
}

impl Unsaved {
    /// Returns the warning for the user. `None` if the address has all the work in `state`.
    pub(crate) fn warning(self, state: &State) -> Option<&'static str> {
        let has_more = !state.run.branches.lanes.is_empty() || state.place.told().is_some();
        match self {
            Self::TooLarge => Some(
                "This run is too large for a reload, which keeps 5 simulated minutes and 1 MB of actions. \
                 Save each branch that you need as a file.",
            ),
            Self::Refused => (has_more && state.cover().is_none())
                .then_some("The browser's storage is full or blocked. A reload keeps only this branch, and no lesson."),
        }
    }
}

impl State {
    pub(super) fn to_saved(&self, link: &str) -> Result<String, Unsaved> {
        let start = Saved { version: VERSION, link: link.to_owned(), ..Saved::default() };
        let saved = match self.place.lab().filter(|_| self.cover().is_none()) {
            Some(lab) => Saved {
                at: self.playback.now,
                event: self.run.timeline.borrow().events_of_moment(),
                playing: self.playback.playing,
                chaos: self.run.chaos.map(|chaos| chaos.name().to_owned()),
                branch: self.run.timeline.borrow().branch().0,
                branches: self.saved_branches(),
                task: lab.task.map(Task::to_text),
                told: lab.told.as_deref().cloned(),
                replaced: lab.replaced,
                ..start
            },
            None => Saved {
                covers: Some(self.history.of_run),
                versions: self.whiteboard().map(|editor| editor.versions()).unwrap_or_default(),
                ..start
            },
        };

        let text = serde_json::to_string(&saved).ok();
        text.filter(|text| text.len() <= TEXT_MAX && are_short(&saved.branches)).ok_or(Unsaved::TooLarge)
    }

    /// Reads a saved stop. `None` if the text is invalid.
    pub(super) fn of_saved(id: StopId, text: &str) -> Option<Self> {
        let saved = serde_json::from_str::<Saved>(text).ok().filter(|saved| saved.version == VERSION)?;
        let mut history = History::starting_at(id);

        let mut state = match saved.covers {
            Some(of_run) => {
                history.of_run = of_run;
                Self::of_saved_cover(saved)?
            }
            None => Self::of_saved_run(saved)?,
        };
        state.history = history;
        Some(state)
    }

    fn of_saved_cover(saved: Saved) -> Option<Self> {
        let mut state = Self::new(Address::default().setup(), false);
        match address::parse(&saved.link).ok()? {
            Asked::Whiteboard(draft) => state.open_whiteboard_with(draft, saved.versions),
            Asked::Page(page) => state.show_page(Some(page)),
            Asked::Run(..)
            | Asked::Lesson(_)
            | Asked::Result(_)
            | Asked::Lecture(_)
            | Asked::FromBuild(_)
            | Asked::Lab => {
                return None;
            }
        }
        Some(state)
    }

    fn of_saved_run(saved: Saved) -> Option<Self> {
        let Ok(Asked::Run(stored, Extras { schedule, viewpoint })) = address::parse(&saved.link) else { return None };
        if !are_short(&saved.branches) {
            return None;
        }

        let mut state = Self::of_branches(&stored.shared.run.setup, &saved.branches, BranchId(saved.branch))?;
        // The link has a checksum, so this finds most changes of the commands.
        if state.run.timeline.borrow().commands() != stored.shared.run.commands || saved.at > state.playback.end {
            return None;
        }
        state.go_to_moment(Moment { at: saved.at, event: saved.event }).ok()?;

        if let Some(difference) = stored.shared.with.clone() {
            state.compare(difference).ok()?;
        }
        state.compare_with_saved(*stored).ok()?;
        state.run.schedule = Rc::new(schedule);
        state.run.chaos = Chaos::ALL.into_iter().find(|chaos| saved.chaos.as_deref() == Some(chaos.name()));
        state.playback.playing = saved.playing;

        let (task, told) = (saved.task.as_deref().and_then(Task::read), saved.told.map(Rc::new));
        state.place = Place::Lab(Lab { task, told, replaced: saved.replaced, ..Lab::default() });
        state.take_viewpoint(viewpoint);
        Some(state)
    }
}

//! The stops in the storage of the tab, which survives a reload.
//! `docs/contributing/stored-data.md` describes the format.
//!
//! A saved stop is its link, and the parts that a link lacks. Lessons, attacks, lectures and the unchanged runs of
//! questions need only their address.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::BranchId;
use raftarium_sim::core::Instant;
use raftarium_sim::swarm::Chaos;
use serde::{Deserialize, Serialize};

use super::rebuild::SavedBranch;
use super::{History, StopId};
use crate::browser::storage;
use crate::state::address::{self, AHEAD_MAX, Address, AddressContent};
use crate::state::dare::{Daring, Phase};
use crate::state::lab::whiteboard::Versions;
use crate::state::learn::questions::Answered;
use crate::state::page::Page;
use crate::state::place::ReturnToLesson;
use crate::state::reopened::Reopened;
use crate::state::viewpoint::RunPosition;
use crate::state::{Extras, Lab, LiveRun, Place, State};
use crate::tasks::Task;

const VERSION: u32 = 1;
/// The key of the IDs of all saved stops, oldest first.
const STOPS: &str = "raftarium-stops";
/// The most saved stops. Browsers keep 50 to 100 entries in the history of a tab.
const STOPS_MAX: usize = 100;
/// The longest text of a stop, in bytes. That is about 12,000 commands, and a fifth of the storage.
const TEXT_MAX: usize = 1_000_000;
/// The longest simulated time of all branches together. It bounds the work for a damaged text.
const LENGTH_MAX: Duration = Duration::from_secs(2 * 60 * 60);
/// The most records that a reload computes for a long run. The page is frozen meanwhile. Five idle servers stay just
/// below this number in [`LENGTH_MAX`].
const RECORDS_MAX: u64 = 3_000_000;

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
    told: Option<ReturnToLesson>,
    replaced: Option<StopId>,
    #[serde(skip_serializing_if = "Phase::is_off")]
    dare: Phase,
}

fn key(id: StopId) -> String {
    format!("raftarium-stop:{}", id.0)
}

/// Returns the state of a saved stop.
pub(super) fn load(id: StopId) -> Result<State, Unread> {
    let text = storage::of_tab(&key(id)).ok_or(Unread::Missing)?;
    read(id, &text).ok_or(Unread::Damaged)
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
    let is_recording = !state.run.is_simulated() && state.cover().is_none();
    let needs_only_address = state.cover().is_none() && state.place.to_stored().is_none();
    if link.is_empty() || is_recording || needs_only_address || state.lectures.seat.is_some() {
        return Ok(());
    }
    let own = key(state.history.here);
    storage::remove_from_tab(&own);
    if Answered::link_in(state).is_some() || matches!(state.place.page(), Some(Page::Answer(_))) {
        return Ok(());
    }
    let text = write(state, link)?;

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

fn total_length(branches: &[SavedBranch]) -> Duration {
    branches.iter().map(SavedBranch::length).sum()
}

/// Whether a reload can play the branches of `run` soon enough. It always plays as much as a link does.
fn replays_soon(branches: &[SavedBranch], run: &LiveRun) -> bool {
    let length = total_length(branches);
    if length <= AHEAD_MAX.since(Instant::ZERO) {
        return true;
    }

    // The displayed branch tells how busy this cluster is.
    let seconds_shown = run.timeline.borrow().end().since(Instant::ZERO).as_secs().max(1);
    let records = run.read as u64 * length.as_secs() / seconds_shown;
    length <= LENGTH_MAX && records <= RECORDS_MAX
}

impl Unsaved {
    /// Returns the warning for the user. `None` if the address has all the work in `state`.
    pub(crate) fn warning(self, state: &State) -> Option<&'static str> {
        let has_more = !state.run.branches.lanes.is_empty() || state.place.told().is_some();
        match self {
            Self::TooLarge => Some(
                "This run has become too long for a reload, which would return to the first 5 simulated minutes of this \
                 branch. Save each branch that you need as a file.",
            ),
            Self::Refused => (has_more && state.cover().is_none())
                .then_some("The browser's storage is full or blocked. A reload keeps only this branch, and no lesson."),
        }
    }
}

/// Returns the text of the stop of `state`, whose address is `link`.
pub(in crate::state) fn write(state: &State, link: &str) -> Result<String, Unsaved> {
    let start = Saved { version: VERSION, link: link.to_owned(), ..Saved::default() };
    let saved = match state.place.to_stored().filter(|_| state.cover().is_none()) {
        Some(lab) => Saved {
            at: state.playback.now,
            event: state.run.timeline.borrow().events_of_moment(),
            playing: state.playback.playing,
            chaos: state.run.chaos.map(|chaos| chaos.name().to_owned()),
            branch: state.run.timeline.borrow().branch().0,
            branches: SavedBranch::all_of(&state.run),
            task: lab.task.map(Task::to_text),
            told: lab.told.as_deref().cloned(),
            replaced: lab.replaced,
            dare: lab.daring.phase,
            ..start
        },
        None => Saved {
            covers: Some(state.history.of_run),
            versions: state.whiteboard().map(|editor| editor.versions()).unwrap_or_default(),
            ..start
        },
    };

    let text = serde_json::to_string(&saved).ok();
    text.filter(|text| text.len() <= TEXT_MAX && replays_soon(&saved.branches, &state.run)).ok_or(Unsaved::TooLarge)
}

/// Reads a saved stop. `None` if the text is invalid.
pub(in crate::state) fn read(id: StopId, text: &str) -> Option<State> {
    let saved = serde_json::from_str::<Saved>(text).ok().filter(|saved| saved.version == VERSION)?;
    let mut history = History::starting_at(id);

    let mut state = match saved.covers {
        Some(of_run) => {
            history.of_run = of_run;
            read_cover(saved)?
        }
        None => read_run(saved)?,
    };
    state.history = history;
    Some(state)
}

fn read_cover(saved: Saved) -> Option<State> {
    let mut state = State::new(Address::default().setup(), false);
    match address::parse(&saved.link).ok()? {
        AddressContent::Whiteboard(draft) => state.open_whiteboard_with(draft, saved.versions),
        AddressContent::Page(page) => state.show_page(Some(page)),
        AddressContent::Run(..)
        | AddressContent::Lesson(_)
        | AddressContent::Result(_)
        | AddressContent::Lecture(_)
        | AddressContent::FromBuild(_)
        | AddressContent::Lab
        | AddressContent::Questions => {
            return None;
        }
    }
    Some(state)
}

fn read_run(saved: Saved) -> Option<State> {
    let Ok(AddressContent::Run(stored, Extras { schedule, viewpoint })) = address::parse(&saved.link) else {
        return None;
    };
    if total_length(&saved.branches) > LENGTH_MAX {
        return None;
    }

    let mut state = State::of_branches(&stored.shared.run.setup, &saved.branches, BranchId(saved.branch))?;
    // The link has a checksum, so this finds most changes of the commands.
    if state.run.timeline.borrow().commands() != stored.shared.run.commands || saved.at > state.playback.end {
        return None;
    }
    state.go_to_moment(RunPosition { at: saved.at, event: saved.event }).ok()?;

    if let Some(difference) = stored.shared.with.clone() {
        state.compare(difference).ok()?;
    }
    Reopened::compare(*stored, &mut state.run).ok()?;
    state.run.schedule = Rc::new(schedule);
    state.run.chaos = Chaos::ALL.into_iter().find(|chaos| saved.chaos.as_deref() == Some(chaos.name()));
    state.playback.playing = saved.playing;

    let (task, told) = (saved.task.as_deref().and_then(Task::read), saved.told.map(Rc::new));
    let lab = Lab { task, told, replaced: saved.replaced, daring: Daring::at(saved.dare), ..Lab::default() };
    state.place = if state.run.other.is_some() { Place::Lab(lab) } else { Place::of_stored(lab) };
    state.take_viewpoint(viewpoint);
    Some(state)
}

//! The stops of a visit: each run, lesson and attack, each spot of a lecture, and each stay on the whiteboard or on
//! another page.
//!
//! No action announces a new stop. [`State::notice_move`] compares the states before and after each action, so it
//! finds every way to replace the run. The page keeps the stop that it has left, and gives the new one an ID.
//!
//! Each entry in the browser's history has the ID of its stop (`app/address_bar.rs`). Back, Forward, a reload, "Back to
//! the lesson" and the Undo of a new run all return to an ID. The stop comes from the first source that has it: the
//! memory, the storage of the tab ([`saved`]), or the address.
//!
//! The whiteboard and the pages only cover a run. When they close, the stop of that run continues.

mod rebuild;
mod reduce;
pub(crate) mod saved;
#[cfg(test)]
mod tests;

use std::mem::Discriminant;
use std::rc::Rc;

use raftarium_sim::BUDGET;
use raftarium_sim::core::Instant;
use serde::{Deserialize, Serialize};

use crate::state::{Page, Shelf, State};

/// The most stops in memory. A return to an older one plays its run again.
const LEFT_MAX: usize = 20;
/// The number of stops that stay in memory, however large they are: a run, and the whiteboard that covers it.
const LEFT_MIN: usize = 2;

/// Identifies a stop within a tab.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StopId(pub(crate) u32);

/// The current stop, and the earlier ones.
#[derive(Clone, Default)]
pub(crate) struct History {
    here: StopId,
    /// The stop of the run. It differs from `here` while the run is covered.
    of_run: StopId,
    newest: StopId,
    /// The stops as they were left, oldest first. None of them has further stops.
    left: Rc<Vec<State>>,
    /// Whether the address bar has a link that the page doesn't show, because it still loads or is unreadable.
    pub(crate) holds_address: bool,
    /// The stop at which the visitor has last taken a result of the library, and its tab. Back shows these results again.
    searched: Option<(StopId, Shelf)>,
}

/// A new run that was undone.
#[derive(Clone, Copy)]
pub(crate) struct Undone {
    stop: StopId,
    /// The moment to which Undo has returned.
    at: Instant,
}

/// A place that hides the run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cover {
    Whiteboard,
    Page(Discriminant<Page>),
}

impl History {
    /// Returns a history whose IDs count up from `first`. Each load of the page needs other IDs.
    pub(crate) fn starting_at(first: StopId) -> Self {
        Self { here: first, of_run: first, newest: first, ..Self::default() }
    }

    pub(crate) const fn here(&self) -> StopId {
        self.here
    }

    pub(super) const fn of_run(&self) -> StopId {
        self.of_run
    }

    /// Returns a stop as it was left, if it is in memory.
    pub(crate) fn left(&self, id: StopId) -> Option<&State> {
        self.left.iter().find(|stop| stop.history.here == id)
    }

    const fn new_id(&mut self) -> StopId {
        self.newest = StopId(self.newest.0.wrapping_add(1));
        self.newest
    }

    /// Keeps the stop that was just left, and drops the oldest ones if they need too much memory.
    fn keep(&mut self, mut stop: State) {
        stop.history.left = Rc::default();
        let left = Rc::make_mut(&mut self.left);
        left.retain(|other| ![self.here, stop.history.here].contains(&other.history.here));
        left.push(stop);

        let bytes = |stop: &State| {
            let memory = stop.run.timeline.borrow().memory();
            memory.copies_bytes + memory.records_bytes
        };
        while left.len() > LEFT_MAX || left.len() > LEFT_MIN && left.iter().map(bytes).sum::<usize>() > BUDGET {
            left.remove(0);
        }
    }
}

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
pub(crate) mod saved;
#[cfg(test)]
mod tests;

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use raftarium_sim::BUDGET;
use raftarium_sim::core::Instant;
use serde::{Deserialize, Serialize};

use self::saved::Unread;
use crate::state::address::{self, Address, Asked};
use crate::state::learn::lesson::Learning;
use crate::state::{About, NoticeAction, Opening, Page, Place, State, last_run};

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

impl State {
    /// Begins a new stop if the last action has led from `before` to another run or place.
    pub(crate) fn notice_move(&mut self, before: &Self) {
        let has_moved =
            !self.has_run_of(before) || self.cover() != before.cover() || !self.lectures.has_seat_of(&before.lectures);
        if has_moved && self.history.here == before.history.here {
            self.begin_stop(before);
        }
    }

    fn begin_stop(&mut self, before: &Self) {
        if self.lectures.has_seat_of(&before.lectures) {
            self.leave_lecture(before);
        }
        if !self.has_run_of(before) {
            self.history.of_run = self.history.new_id();
        }
        self.history.here = if self.cover().is_some() { self.history.new_id() } else { self.history.of_run };

        self.history.holds_address = false;
        self.history.keep(before.clone());
    }

    /// Whether both states show the same run, lesson or attack. The last two consist of several runs.
    fn has_run_of(&self, other: &Self) -> bool {
        let learning = [self, other].map(|state| state.place.of_run().learning().map(Rc::as_ref));
        match learning {
            [Some(Learning::Lesson(own)), Some(Learning::Lesson(other))] => Rc::ptr_eq(&own.lesson, &other.lesson),
            [Some(Learning::Attack(own)), Some(Learning::Attack(other))] => Rc::ptr_eq(&own.level, &other.level),
            _ => Rc::ptr_eq(&self.run.timeline, &other.run.timeline),
        }
    }

    fn cover(&self) -> Option<Cover> {
        let page = self.place.page().map(|page| Cover::Page(discriminant(page)));
        page.or_else(|| self.whiteboard().map(|_| Cover::Whiteboard))
    }

    /// Lets the address follow the page again, if the user has changed the run or its moment since `before`.
    pub(super) fn release_address(&mut self, before: &Self) {
        let work = |state: &Self| (state.run.version, state.playback.now, state.playback.playing);
        self.history.holds_address &= work(self) == work(before);
    }

    /// Shows an entry of the browser's history. It has no stop if somebody has typed or followed its link.
    pub(crate) fn arrive(&mut self, stop: Option<StopId>, link: &str) {
        self.opening.wanted = None;
        self.opening.reading.take_if(|request| request.link.is_some());
        if std::mem::take(&mut self.history.holds_address) {
            self.notice = None;
        }
        if stop == Some(self.history.here) {
            return self.run.version += 1;
        }

        let Err(unread) = stop.map_or(Err(Unread::Missing), |stop| self.return_to(stop)) else { return };
        self.open_address(link);
        if unread == Unread::Damaged && self.notice.is_none() {
            let text =
                "The work that this tab had saved is damaged, or from a later version. The page shows its address.";
            self.complain(About::Address, text.to_owned());
        }
    }

    /// Opens the content of an address. An unreadable one leaves the run as it is.
    pub(super) fn open_address(&mut self, link: &str) {
        let before = self.clone();
        self.history.holds_address = true;

        match address::parse(link) {
            Ok(Asked::Run(stored, extras)) => self.open_run(*stored, extras, self.playback.playing),
            Ok(Asked::Lesson(wanted)) => self.opening.wanted = Some(Rc::new(wanted)),
            Ok(Asked::Lecture(bookmark)) => self.enter_lecture(bookmark),
            Ok(Asked::FromBuild(id)) => self.open_from_build(&id),
            Ok(Asked::Lab) => self.open_lab(),
            Ok(Asked::Result(link)) => {
                self.add_results(&link);
                self.history.holds_address = false;
                self.run.version += 1;
            }
            Ok(Asked::Page(page)) => {
                self.show_page(Some(page));
                self.begin_stop(&before);
            }
            Ok(Asked::Whiteboard(draft)) => {
                self.open_whiteboard(draft);
                // Back must lead to the previous text, even from one whiteboard to another.
                self.begin_stop(&before);
            }
            Err(error) => self.complain(error.about(), format!("{error} The link is still in the address bar.")),
        }
    }

    /// Does what the button "Lab" does, and replaces `#lab` by the address of the run.
    fn open_lab(&mut self) {
        for step in self.steps_to_lab() {
            let before = self.clone();
            self.apply(step);
            self.notice_move(&before);
        }
        self.history.holds_address = false;
        self.run.version += 1;
    }

    /// Continues the last run that this tab had in the lab before the page was loaded, if there is one.
    pub(crate) fn resume_last_run(&mut self) {
        // The run gets a new ID. Back can revive the earlier page, which would save its older state over this one.
        if let Some(run) = saved::load_last_run() {
            self.take_run(Self { history: History::starting_at(self.history.of_run), ..run });
        }
    }

    /// Shows a stop as it was left.
    ///
    /// # Errors
    ///
    /// If neither the memory nor the storage has it. Then nothing has changed.
    pub(super) fn return_to(&mut self, id: StopId) -> Result<(), Unread> {
        let (stop, before) = (self.recall(id)?, self.clone());
        (self.lectures.seat, self.lectures.left) = (stop.lectures.seat.clone(), stop.lectures.left.clone());
        match stop.cover() {
            None => self.take_run(stop),
            Some(cover) => {
                self.return_behind_cover(stop.history.of_run);
                match stop.editor.filter(|_| cover == Cover::Whiteboard) {
                    Some(editor) => self.resume_whiteboard(editor),
                    None => self.show_page(stop.place.page().map(Page::revisited)),
                }
            }
        }

        self.history.here = id;
        self.history.holds_address = false;
        self.history.keep(before);
        Ok(())
    }

    fn recall(&self, id: StopId) -> Result<Self, Unread> {
        self.history.left(id).cloned().map_or_else(|| saved::load(id), Ok)
    }

    /// Takes the run of a stop. If that is gone, a new run takes its place.
    fn return_behind_cover(&mut self, id: StopId) {
        if id == self.history.of_run {
            return;
        }
        let run = self.recall(id).unwrap_or_else(|_| Self {
            history: History::starting_at(self.history.new_id()),
            ..Self::new(Address::default().setup(), false)
        });
        self.take_run(run);
    }

    /// Takes the run, the place and the open card of a stop. The settings of the page stay.
    fn take_run(&mut self, stop: Self) {
        let panels = stop.panels.clone();
        self.history.of_run = stop.history.of_run;
        self.open_in_lab(Self { opening: Opening::default(), notice: None, ..stop });
        (self.panels.selection, self.panels.side, self.panels.why) = (panels.selection, panels.side, panels.why);
        last_run::begin(self.run.timeline.borrow().run());

        if let Some(taught) = self.place.lesson() {
            taught.note_in(&mut self.visitor.progress);
        }
    }

    /// Returns from the lab to its lesson or attack.
    pub(super) fn return_to_lesson(&mut self) {
        let Some(told) = self.place.told().cloned() else { return };
        if self.return_to(told.stop).is_err() {
            self.open_address(&told.link);
        }
    }

    /// Undoes the last action. Before the first one, undoes "New run".
    pub(super) fn undo_action_or_run(&mut self) {
        let is_action = |at: &Instant| *at <= self.playback.now && !self.run.turns.contains(at);
        let has_action = self.run.timeline.borrow().commands().iter().any(|timed| is_action(&timed.at));
        let replaced = self.place.lab().and_then(|lab| lab.replaced).filter(|_| !has_action);

        let stop = self.history.here;
        if replaced.is_none_or(|replaced| self.return_to(replaced).is_err()) {
            return self.undo();
        }
        self.playback.playing = false;
        self.reduce_notice(NoticeAction::Tell("Undone: New run. This is the previous run.".to_owned()));
        if let Place::Lab(lab) = &mut self.place {
            lab.undone = Some(Undone { stop, at: self.playback.now });
        }
    }

    /// Redoes the next action. After the actions that preceded an undone "New run", returns to that run.
    pub(super) fn redo_action_or_run(&mut self) {
        let is_next = |undone: &Undone| {
            let between = |at: Instant| self.playback.now < at && at <= undone.at;
            !self.run.timeline.borrow().commands().iter().any(|timed| between(timed.at))
        };
        let undone = self.place.lab().and_then(|lab| lab.undone).filter(is_next);
        if undone.is_none_or(|undone| self.return_to(undone.stop).is_err()) {
            self.redo();
        }
    }
}

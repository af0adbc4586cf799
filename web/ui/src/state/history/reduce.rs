//! Notes each move to another run or place, and returns there for Back, Undo and a reload.

use std::mem::discriminant;
use std::rc::Rc;

use raftarium_sim::core::Instant;
use raftarium_sim::{BranchId, Setup, Timed, Timeline};

use crate::state::address::{Address, AddressContent};
use crate::state::history::rebuild::SavedBranch;
use crate::state::history::saved::Unread;
use crate::state::history::{Cover, History, StopId, Undone, saved};
use crate::state::learn::lesson::Learning;
use crate::state::{About, Dialog, NoticeAction, Opening, Page, Place, Shelf, State, Wanted, address, last_run};

/// The highest number of a branch. It bounds the work for a damaged text.
const NUMBER_MAX: u32 = 10_000;

impl State {
    /// Begins a new stop if the last action has led from `before` to another run or place.
    pub(crate) fn notice_move(&mut self, before: &Self) {
        let has_moved =
            !self.has_run_of(before) || self.cover() != before.cover() || !self.lectures.has_seat_of(&before.lectures);
        if has_moved && self.history.here == before.history.here {
            self.begin_stop(before);
        }
    }

    pub(in crate::state) fn begin_stop(&mut self, before: &Self) {
        self.answered = None;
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
            [Some(Learning::Lesson(own)), Some(Learning::Lesson(other))] => Rc::ptr_eq(&own.file, &other.file),
            [Some(Learning::Attack(own)), Some(Learning::Attack(other))] => Rc::ptr_eq(&own.level, &other.level),
            _ => Rc::ptr_eq(&self.run.timeline, &other.run.timeline),
        }
    }

    pub(super) fn cover(&self) -> Option<Cover> {
        let page = self.place.page().map(|page| Cover::Page(discriminant(page)));
        page.or_else(|| self.whiteboard().map(|_| Cover::Whiteboard))
    }

    /// Lets the address follow the page again, if the user has changed the run or its moment since `before`.
    pub(in crate::state) fn release_address(&mut self, before: &Self) {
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

        let searched = self.history.searched.take_if(|(searched, _)| Some(*searched) == stop);
        let Err(unread) = stop.map_or(Err(Unread::Missing), |stop| self.return_to(stop)) else {
            searched.inspect(|(_, shelf)| self.panels.show_dialog(Dialog::Library(*shelf), true));
            return;
        };
        self.open_address(link);
        if let (Some(_), Some(wanted)) = (stop, &mut self.opening.wanted) {
            Rc::make_mut(wanted).resume_tour();
        }
        if unread == Unread::Damaged && self.notice.is_none() {
            let text =
                "The work that this tab had saved is damaged, or from a later version. The page shows its address.";
            self.show_notice(About::Address, text.to_owned());
        }
    }

    /// Opens a result that the library has shown on this tab.
    pub(in crate::state) fn take_result(&mut self, shelf: Shelf, wanted: Wanted) {
        self.history.searched = Some((self.history.here, shelf));
        self.opening.wanted = Some(Rc::new(wanted));
    }

    /// Opens the content of an address. An unreadable one leaves the run as it is.
    pub(in crate::state) fn open_address(&mut self, link: &str) {
        let before = self.clone();
        self.history.holds_address = true;

        match address::parse(link) {
            Ok(AddressContent::Run(stored, extras)) => self.open_run(*stored, extras, self.playback.playing),
            Ok(AddressContent::Lesson(wanted)) => self.opening.wanted = Some(Rc::new(wanted)),
            Ok(AddressContent::Lecture(bookmark)) => self.enter_lecture(bookmark),
            Ok(AddressContent::FromBuild(id)) => self.open_from_build(&id),
            Ok(AddressContent::Questions) => self.panels.show_dialog(Dialog::Library(Shelf::Questions), true),
            Ok(AddressContent::Lab) => self.open_lab(),
            Ok(AddressContent::Result(link)) => {
                self.add_results(&link);
                self.history.holds_address = false;
                self.run.version += 1;
            }
            Ok(AddressContent::Page(page)) => {
                self.show_page(Some(page));
                self.begin_stop(&before);
            }
            Ok(AddressContent::Whiteboard(draft)) => {
                self.open_whiteboard(draft);
                // Back must lead to the previous text, even from one whiteboard to another.
                self.begin_stop(&before);
            }
            Err(error) => self.show_notice(error.about(), format!("{error} The link is still in the address bar.")),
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
    pub(in crate::state) fn return_to(&mut self, id: StopId) -> Result<(), Unread> {
        let (stop, before) = (self.recall(id)?, self.clone());
        (self.lectures.seat, self.lectures.left) = (stop.lectures.seat.clone(), stop.lectures.left.clone());
        self.answered.clone_from(&stop.answered);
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
        self.note_place();
    }

    /// Returns from the lab to its lesson or attack.
    pub(in crate::state) fn return_to_lesson(&mut self) {
        let Some(told) = self.place.told() else { return };
        if self.return_to(told.stop).is_err() {
            self.open_address(&told.link);
        }
    }

    /// Undoes the last action. Before the first one, undoes "New run".
    pub(in crate::state) fn undo_action_or_run(&mut self) {
        let is_action = |at: &Instant| *at <= self.playback.now && !self.run.turns.contains(at);
        let has_action = self.run.action_times().iter().any(is_action);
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
    pub(in crate::state) fn redo_action_or_run(&mut self) {
        let is_next = |undone: &Undone| {
            let between = |at: Instant| self.playback.now < at && at <= undone.at;
            !self.run.timeline.borrow().commands().iter().any(|timed| between(timed.at))
        };
        let undone = self.place.lab().and_then(|lab| lab.undone).filter(is_next);
        if undone.is_none_or(|undone| self.return_to(undone.stop).is_err()) {
            self.redo();
        }
    }

    /// Plays all branches, and shows the one called `shown`. `None` if they don't fit together.
    pub(super) fn of_branches(setup: &Setup, branches: &[SavedBranch], shown: BranchId) -> Option<Self> {
        let mut state = Self::of(Timeline::new(setup.clone()).ok()?, false);
        let last = branches.last().map(|branch| branch.id).filter(|last| *last <= NUMBER_MAX)?;
        let find = |id| branches.iter().find(|branch| branch.id == id);

        for id in 0..=last {
            state.grow(BranchId(id), find(id).unwrap_or(&SavedBranch::default()))?;
        }
        // A branch inherits the commands after the end of its parent, so these come last.
        for branch in branches.iter().filter(|branch| branch.commands.last().is_some_and(|last| last.at > branch.end)) {
            state.switch_branch(BranchId(branch.id));
            state.schedule_all(branch.commands.iter().filter(|timed| timed.at > branch.end))?;
        }

        state.switch_branch(shown);
        for id in (0..=last).filter(|id| find(*id).is_none()) {
            state.run.timeline.borrow_mut().delete(BranchId(id)).ok()?;
        }
        Rc::make_mut(&mut state.run.kept).retain(|kept| find(kept.id.0).is_some());
        state.run.look_at_branches();
        state.notice = None;
        (state.run.branches.id == Some(shown)).then_some(state)
    }

    /// Adds the next branch, and plays it to its end.
    fn grow(&mut self, id: BranchId, branch: &SavedBranch) -> Option<()> {
        if id != BranchId(0) {
            self.switch_branch(BranchId(branch.parent));
            if self.run.timeline.borrow().branch().0 != branch.parent || branch.from > self.playback.end {
                return None;
            }
            self.go_before(branch.from);
            self.run.undone = true;
            self.leave_undone();
        }
        if self.run.timeline.borrow().branch() != id {
            return None;
        }

        self.schedule_all(branch.commands.iter().filter(|timed| timed.at <= branch.end))?;
        self.replay_until(branch.end);
        self.repeat_work(branch)?;
        self.run.aims = Rc::new(branch.aims.clone());
        (self.run.together, self.run.turns) = (Rc::new(branch.together.clone()), Rc::new(branch.turns.clone()));
        self.run.timeline.borrow_mut().rename(id, branch.name.as_deref()).ok()
    }

    /// Lets the operator see its moments of a played branch again, so that it has its results and can go on with its plan.
    fn repeat_work(&mut self, branch: &SavedBranch) -> Option<()> {
        self.run.journal = Rc::default();
        if branch.operator.is_empty() {
            return Some(());
        }
        if !branch.operator.iter().map(|occasion| occasion.at).chain([branch.end]).is_sorted() {
            return None;
        }

        // The story and the time bar have already read the branch, so only a copy moves.
        let mut copy = self.run.timeline.borrow().clone();
        for occasion in &branch.operator {
            copy.seek(occasion.at);
            Rc::make_mut(&mut self.run.journal).repeat(occasion, &copy);
        }
        Some(())
    }

    /// Goes to the last position before the events of the time `at`.
    fn go_before(&mut self, at: Instant) {
        self.go(|timeline| match at.as_micros().checked_sub(1) {
            Some(before) => timeline.seek(Instant::from_micros(before)),
            None => _ = timeline.seek_event(at, 0),
        });
    }

    fn schedule_all<'a>(&self, mut commands: impl Iterator<Item = &'a Timed>) -> Option<()> {
        let mut timeline = self.run.timeline.borrow_mut();
        commands.try_for_each(|timed| timeline.schedule(timed.at, timed.command.clone())).ok()
    }
}

//! Turns the branches of a run into data, and plays them again.
//!
//! The branches grow in the order of their numbers, with the actions that a user has. So they get the same numbers and
//! the same marks. An empty branch stands in for each deleted one until the end.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::{BranchId, BranchInfo, Setup, Timed, Timeline};
use serde::{Deserialize, Serialize};

use crate::state::{LiveRun, State};

/// The highest number of a branch. It bounds the work for a damaged text.
const NUMBER_MAX: u32 = 10_000;

/// A branch, without the part that it shares with its parent.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SavedBranch {
    id: u32,
    name: Option<String>,
    /// The first branch for those without a parent.
    parent: u32,
    from: Instant,
    end: Instant,
    /// The commands from the time `from` on.
    commands: Vec<Timed>,
    together: Vec<(Instant, Instant)>,
    turns: Vec<Instant>,
}

impl SavedBranch {
    pub(super) fn all_of(run: &LiveRun) -> Vec<Self> {
        let all = run.timeline.borrow().branches();
        all.iter().map(|branch| Self::of(run, &all, branch)).collect()
    }

    fn of(run: &LiveRun, all: &[BranchInfo], branch: &BranchInfo) -> Self {
        let timeline = run.timeline.borrow();
        let from = parting(&timeline, all, branch);
        let mut commands = commands_of(&timeline, branch.id);
        commands.retain(|timed| timed.at >= from);

        // The run itself has the data of the displayed branch.
        let kept = run.kept.iter().find(|kept| kept.id == branch.id);
        Self {
            id: branch.id.0,
            name: branch.name.clone(),
            parent: branch.parent.map_or(0, |parent| parent.0),
            from,
            end: branch.end,
            commands,
            together: kept.map_or(&run.together, |kept| &kept.together).to_vec(),
            turns: kept.map_or(&run.turns, |kept| &kept.turns).to_vec(),
        }
    }

    /// Returns the time that a reload must simulate.
    pub(super) fn length(&self) -> Duration {
        self.end.since(self.from.min(self.end))
    }
}

fn commands_of(timeline: &Timeline, id: BranchId) -> Vec<Timed> {
    timeline.run_of(id).map(|run| run.commands).unwrap_or_default()
}

/// Returns the time before which `branch` has the commands of its parent. That can be before its start: a branch that
/// starts between two commands of one moment lacks the second one.
fn parting(timeline: &Timeline, all: &[BranchInfo], branch: &BranchInfo) -> Instant {
    let Some(parent) = all.iter().find(|other| Some(other.id) == branch.parent) else { return Instant::ZERO };
    let (own, other) = (commands_of(timeline, branch.id), commands_of(timeline, parent.id));

    let shared = own.iter().zip(&other).take_while(|(own, other)| own == other).count();
    let differing = own.get(shared).into_iter().chain(other.get(shared));
    differing.map(|timed| timed.at).fold(branch.from.min(parent.end), Instant::min)
}

impl State {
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
            schedule_all(&state.run, branch.commands.iter().filter(|timed| timed.at > branch.end))?;
        }

        state.switch_branch(shown);
        for id in (0..=last).filter(|id| find(*id).is_none()) {
            state.run.timeline.borrow_mut().delete(BranchId(id)).ok()?;
        }
        Rc::make_mut(&mut state.run.kept).retain(|kept| find(kept.id.0).is_some());
        state.look_at_branches();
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

        schedule_all(&self.run, branch.commands.iter().filter(|timed| timed.at <= branch.end))?;
        self.replay_until(branch.end);
        (self.run.together, self.run.turns) = (Rc::new(branch.together.clone()), Rc::new(branch.turns.clone()));
        self.run.timeline.borrow_mut().rename(id, branch.name.as_deref()).ok()
    }

    /// Goes to the last position before the events of the time `at`.
    fn go_before(&mut self, at: Instant) {
        self.go(|timeline| match at.as_micros().checked_sub(1) {
            Some(before) => timeline.seek(Instant::from_micros(before)),
            None => _ = timeline.seek_event(at, 0),
        });
    }
}

fn schedule_all<'a>(run: &LiveRun, mut commands: impl Iterator<Item = &'a Timed>) -> Option<()> {
    let mut timeline = run.timeline.borrow_mut();
    commands.try_for_each(|timed| timeline.schedule(timed.at, timed.command.clone())).ok()
}

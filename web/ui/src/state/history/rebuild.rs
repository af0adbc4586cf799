//! Turns the branches of a run into data, from which `reduce` plays them again.
//!
//! The branches grow in the order of their numbers, with the actions that a user has. So they get the same numbers and
//! the same marks. An empty branch stands in for each deleted one until the end.

use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::{BranchId, BranchInfo, Timed, Timeline};
use serde::{Deserialize, Serialize};

use crate::facts::aims::Aimed;
use crate::state::LiveRun;
use crate::state::lab::tools::journal::Occasion;

/// A branch, without the part that it shares with its parent.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct SavedBranch {
    pub(super) id: u32,
    pub(super) name: Option<String>,
    /// The first branch for those without a parent.
    pub(super) parent: u32,
    pub(super) from: Instant,
    pub(super) end: Instant,
    /// The commands from the time `from` on.
    pub(super) commands: Vec<Timed>,
    pub(super) together: Vec<(Instant, Instant)>,
    pub(super) turns: Vec<Instant>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) aims: Vec<Aimed>,
    /// The orders and the steps of the operator.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) operator: Vec<Occasion>,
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
            aims: kept.map_or(&run.aims, |kept| &kept.aims).to_vec(),
            operator: kept.map_or(&run.journal, |kept| &kept.journal).occasions(),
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

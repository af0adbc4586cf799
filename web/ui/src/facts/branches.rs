//! The branches of a run, as shown below the time bar.

use raftarium_sim::core::Instant;
use raftarium_sim::story::command_clause;
use raftarium_sim::{BranchId, BranchInfo, Timeline};

use crate::facts::digest::Mark;
use crate::facts::forks::{Node, lanes};
use crate::widgets::seconds;

/// A branch that is not selected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Lane {
    pub(crate) id: BranchId,
    pub(crate) name: String,
    /// Whether the user has named it.
    pub(crate) named: bool,
    /// The first action that differs from the branch where it starts.
    pub(crate) what: String,
    /// The row of the branch where it starts. The time bar is row 0.
    pub(crate) leaves: usize,
    pub(crate) from: Instant,
    pub(crate) end: Instant,
    /// The marks since its start, oldest first.
    pub(crate) marks: Vec<Mark>,
}

/// All branches.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct Branches {
    pub(crate) id: Option<BranchId>,
    /// The name of the selected branch.
    pub(crate) name: String,
    pub(crate) named: bool,
    /// The other branches, from top to bottom.
    pub(crate) lanes: Vec<Lane>,
}

impl Branches {
    /// Returns the branches of `timeline`. `marks` returns the marks of a branch.
    pub(crate) fn of<'a>(timeline: &Timeline, marks: impl Fn(BranchId) -> &'a [Mark]) -> Self {
        let all = timeline.branches();
        let Some(active) = all.iter().position(|branch| branch.active) else { return Self::default() };
        let place = |id: BranchId| all.iter().position(|branch| branch.id == id);
        let node = |branch: &BranchInfo| Node { parent: branch.parent.and_then(place), from: branch.from.as_micros() };
        let nodes: Vec<Node> = all.iter().map(node).collect();
        let placed = lanes(&nodes, active);
        let lane = |lane: &crate::facts::forks::Lane| {
            let branch = &all[lane.node];
            let from = Instant::from_micros(lane.from);
            let marks = marks(branch.id);
            let left = lane.leaves.checked_sub(1).map_or(active, |row| placed[row].node);
            Lane {
                id: branch.id,
                name: name(branch),
                named: branch.name.is_some(),
                what: what(timeline, branch.id, all[left].id, from),
                leaves: lane.leaves,
                from,
                end: branch.end,
                marks: marks[marks.partition_point(|mark| mark.at < from)..].to_vec(),
            }
        };
        let here = &all[active];
        Self {
            id: Some(here.id),
            name: name(here),
            named: here.name.is_some(),
            lanes: placed.iter().map(lane).collect(),
        }
    }

    /// Returns the latest end of any branch. The selected branch ends at `end`.
    pub(crate) fn end(&self, end: Instant) -> Instant {
        self.lanes.iter().map(|lane| lane.end).fold(end, Instant::max)
    }
}

impl Lane {
    /// Returns the start and the end of the branch, in words.
    pub(crate) fn times(&self) -> String {
        format!("{} to {}", seconds(self.from), seconds(self.end))
    }
}

fn name(branch: &BranchInfo) -> String {
    branch.name.clone().unwrap_or_else(|| match branch.id {
        BranchId(0) => "Original".to_owned(),
        BranchId(number) => format!("Branch {number}"),
    })
}

/// Describes the first action of a branch since it left the branch `left` at `from`. If there is none, names the first
/// action of `left` that is missing here.
fn what(timeline: &Timeline, id: BranchId, left: BranchId, from: Instant) -> String {
    let first = |id: BranchId| {
        let commands = timeline.run_of(id).map(|run| run.commands).unwrap_or_default();
        commands.iter().find(|timed| timed.at >= from).map(|timed| command_clause(&timed.command))
    };
    let without = || first(left).map(|other| format!("Without “{other}”"));
    first(id).map(|own| own + ".").or_else(without).unwrap_or_else(|| "No actions.".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use raftarium_sim::Command;
    use raftarium_sim::core::NodeId;

    #[test]
    fn a_lane_has_the_first_different_action_and_its_time() {
        let mut timeline = fixture::settled(3);
        assert_eq!(Branches::of(&timeline, |_| &[]).lanes, []);
        let parted = Instant::from_millis(400);
        timeline.seek(parted);
        timeline.dispatch(Command::Crash { server: NodeId(1) }).expect("the server is running");
        let branches = Branches::of(&timeline, |_| &[]);
        assert_eq!(branches.name, "Branch 1");
        let [lane] = &branches.lanes[..] else { panic!("expected one other branch: {branches:?}") };
        assert_eq!((lane.name.as_str(), lane.what.as_str()), ("Original", "Without “S1 loses power”"));
        assert!(lane.from.since(parted).as_micros() <= 1, "{lane:?}");
        assert_eq!(branches.end(timeline.end()), lane.end);

        timeline.rename(BranchId(0), Some("quiet")).expect("the branch exists");
        timeline.switch(BranchId(0)).expect("the branch exists");
        let branches = Branches::of(&timeline, |_| &[]);
        assert_eq!((branches.name.as_str(), branches.named), ("quiet", true));
        assert_eq!(branches.lanes[0].what, "S1 loses power.");
    }
}

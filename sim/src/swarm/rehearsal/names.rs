//! The numbers of the servers in a rehearsal. The simulator needs the numbers from 1 on without gaps. So S4 and S40 get
//! the same number, the same random numbers, and the same risk.

use alloc::vec::Vec;

use raftarium_core::{Membership, NodeId};
use raftarium_ops::Step;

use super::Rehearsal;
use crate::swarm::operator::Goal;

/// The servers of a rehearsal in ascending order. Their positions are their numbers in the simulation.
pub(super) struct Names(Vec<NodeId>);

impl Names {
    pub(super) fn of(rehearsal: &Rehearsal) -> Self {
        let mut all = rehearsal.members.all();
        match &rehearsal.goal {
            Goal::Members(wanted) => all.extend(wanted.all()),
            Goal::Restarts(servers) => all.extend(servers),
        }
        all.sort_unstable();
        all.dedup();
        Self(all)
    }

    pub(super) fn count(&self) -> usize {
        self.0.len()
    }

    pub(super) fn inside(&self, id: NodeId) -> NodeId {
        NodeId(self.0.partition_point(|known| *known < id) as u64 + 1)
    }

    fn outside(&self, id: NodeId) -> NodeId {
        let place = usize::try_from(id.0).unwrap_or(0).checked_sub(1);
        place.and_then(|place| self.0.get(place)).copied().unwrap_or(id)
    }

    fn members(&self, members: &Membership) -> Membership {
        let all = |ids: &[NodeId]| ids.iter().map(|&id| self.inside(id)).collect::<Vec<_>>();
        Membership::with_learners(all(members.voters()), all(members.learners())).unwrap_or_default()
    }

    /// Returns the same rehearsal with the numbers of the simulation.
    pub(super) fn rename(&self, rehearsal: &Rehearsal) -> Rehearsal {
        let all = |ids: &[NodeId]| ids.iter().filter(|id| self.0.contains(id)).map(|&id| self.inside(id)).collect();
        let goal = match &rehearsal.goal {
            Goal::Members(wanted) => Goal::Members(self.members(wanted)),
            Goal::Restarts(servers) => Goal::Restarts(all(servers)),
        };
        let (members, down) = (self.members(&rehearsal.members), all(&rehearsal.down));
        Rehearsal { members, goal, down, crashes: rehearsal.crashes }
    }

    /// Returns a step with the original names.
    pub(super) fn step(&self, step: Step) -> Step {
        match step {
            Step::AddLearner(id) => Step::AddLearner(self.outside(id)),
            Step::CatchUp(id) => Step::CatchUp(self.outside(id)),
            Step::Promote(id) => Step::Promote(self.outside(id)),
            Step::Demote(id) => Step::Demote(self.outside(id)),
            Step::Remove(id) => Step::Remove(self.outside(id)),
            Step::Restart(id) => Step::Restart(self.outside(id)),
            Step::HandOver { to } => Step::HandOver { to: self.outside(to) },
        }
    }
}

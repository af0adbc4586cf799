//! An operator who works towards a goal. Before each step, it looks at the cluster and plans again.

use alloc::vec;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, Membership, NodeId, Transition};
use raftarium_ops::{ClusterStatus, Plan, PlanError, Step};

use crate::model::command::Command;
use crate::outlook::writes::{self, Weakness};
use crate::world::World;

/// The time for which a server is down when it restarts.
const DOWN: Duration = Duration::from_millis(500);
/// A step that had no effect is repeated after this time.
const REPEAT: Duration = Duration::from_millis(200);

/// The goal of an operator.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Goal {
    /// The cluster has these members.
    Members(Membership),
    /// All of these servers have restarted.
    Restarts(Vec<NodeId>),
}

impl Goal {
    /// Returns all steps from the current state to the goal.
    ///
    /// # Errors
    ///
    /// If they would stop writes, or cannot begin now.
    pub fn plan(&self, status: &ClusterStatus) -> Result<Plan, PlanError> {
        match self {
            Self::Members(wanted) => status.plan(wanted),
            Self::Restarts(servers) => status.restarts(servers),
        }
    }

    /// Returns the fault because of which the plan could wait forever for the log of a restarted server.
    #[must_use]
    pub fn obstacle(&self, world: &World) -> Option<Weakness> {
        let Self::Restarts(servers) = self else { return None };
        let status = writes::status(world);
        let is_stuck = |id: &NodeId| servers.contains(id) && !status.reaches(*id);
        writes::weaknesses(world).into_iter().find(|it| it.blocks() && it.servers.iter().any(is_stuck))
    }
}

/// Carries out the steps towards a [`Goal`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operator {
    goal: Goal,
    /// The last step, and its time.
    last: Option<(Step, Instant)>,
    /// A server that is down because it restarts.
    down: Option<NodeId>,
    /// The last status, and the first step of its plan. A plan is a search, and the status seldom changes.
    planned: Option<(ClusterStatus, Result<Option<Step>, PlanError>)>,
}

/// The next thing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Turn {
    /// The goal is reached.
    Done,
    /// The cluster has no leader, or the last step is not finished.
    Wait,
    /// The next step would stop writes. That can change.
    Refused(PlanError),
    /// A step, with its commands. It has none if the operator only waits for a server's log.
    Take(Step, Vec<Command>),
}

impl Operator {
    /// Returns an operator with this goal.
    #[must_use]
    pub const fn new(goal: Goal) -> Self {
        Self { goal, last: None, down: None, planned: None }
    }

    /// Returns the rest of the goal.
    #[must_use]
    pub const fn goal(&self) -> &Goal {
        &self.goal
    }

    /// Looks at the cluster, and returns the next step if it is safe now.
    pub fn next(&mut self, now: Instant, status: &ClusterStatus) -> Turn {
        let since = |at: Instant| now.since(at);
        if let (Some(server), Some((step, at))) = (self.down, self.last) {
            if since(at) < DOWN {
                return Turn::Wait;
            }
            self.down = None;
            return Turn::Take(step, vec![Command::Restart { server }]);
        }
        let Some(leader) = status.leader else { return self.revive(now, status) };
        let step = match self.first_step(status) {
            Ok(step) => step,
            Err(PlanError::Changing) => return Turn::Wait,
            Err(error) => return Turn::Refused(error),
        };
        let Some(step) = step else { return Turn::Done };
        if self.last.is_some_and(|(last, at)| last == step && since(at) < REPEAT) {
            return Turn::Wait;
        }
        self.take(now, step, leader)
    }

    fn first_step(&mut self, status: &ClusterStatus) -> Result<Option<Step>, PlanError> {
        self.planned.take_if(|(known, _)| known != status);
        let plan = || (status.clone(), self.goal.plan(status).map(|plan| plan.steps.first().copied()));
        self.planned.get_or_insert_with(plan).1
    }

    /// Starts the next dead server of the goal. Without a leader, no other step is possible.
    fn revive(&mut self, now: Instant, status: &ClusterStatus) -> Turn {
        match self.first_step(status).ok().flatten() {
            Some(Step::Restart(id)) if !status.reaches(id) => self.take(now, Step::Restart(id), id),
            Some(_) | None => Turn::Wait,
        }
    }

    fn take(&mut self, now: Instant, step: Step, leader: NodeId) -> Turn {
        if let (Step::Restart(id), Goal::Restarts(servers)) = (step, &mut self.goal) {
            servers.retain(|server| *server != id);
            (self.down, self.planned) = (Some(id), None);
        }
        if !matches!(step, Step::CatchUp(_)) {
            self.last = Some((step, now));
        }
        Turn::Take(step, commands(step, leader))
    }

    /// Whether a server is down, and the operator will start it soon.
    #[must_use]
    pub const fn is_restarting(&self) -> bool {
        self.down.is_some()
    }
}

/// Returns the commands that begin a step. `leader` is the current leader.
#[must_use]
pub fn commands(step: Step, leader: NodeId) -> Vec<Command> {
    let server = leader;
    match step {
        Step::CatchUp(_) => Vec::new(),
        Step::HandOver { to } => vec![Command::Transfer { server, to }],
        Step::Restart(server) => vec![Command::Kill { server }],
        Step::AddLearner(_) | Step::Promote(_) | Step::Demote(_) | Step::Remove(_) => {
            let changes = step.change().into_iter().collect();
            vec![Command::ChangeMembership { server, changes, how: Transition::Auto }]
        }
    }
}

//! Rehearses the plan that the quorum manager shows.
//!
//! A rehearsal begins with the cluster as it was before the first step, also if the plan is under way or finished. Its
//! table has one row for each displayed step. A crash or a long log can force the operator to prepare a step, for
//! example by waiting for a learner. That time counts towards the prepared step.

use std::time::Duration;

use raftarium_sim::chart::Unit;
use raftarium_sim::core::{Membership, NodeId};
use raftarium_sim::ops::Step;
use raftarium_sim::swarm::bench::percentile;
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::swarm::rehearsal::{Rehearsal, Rehearsed};
use serde::{Deserialize, Serialize};

use crate::lab::tools::operate::task::CalculationResult;
use crate::state::lab::tools::cluster_status;
use crate::state::{LiveRun, Operating};

/// A plan with its starting point, in a form that can be sent to a worker.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct ShownPlan {
    members: Membership,
    leader: Option<NodeId>,
    unreachable: Vec<NodeId>,
    /// The members after the plan. `None` if the plan restarts servers.
    wanted: Option<Membership>,
    restarts: Vec<NodeId>,
    steps: Vec<ShownStep>,
}

/// A displayed step.
#[derive(PartialEq, Serialize, Deserialize)]
struct ShownStep(#[serde(with = "StepFormat")] Step);

/// The form in which a [`Step`] travels to the worker. The compiler checks that no variant is missing.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Step")]
enum StepFormat {
    AddLearner(NodeId),
    CatchUp(NodeId),
    Promote(NodeId),
    Demote(NodeId),
    Remove(NodeId),
    Restart(NodeId),
    HandOver { to: NodeId },
}

/// The cost of a displayed step in one rehearsal.
#[derive(Clone, Copy, Default)]
struct Cost {
    took: Duration,
    without_leader: Duration,
}

impl ShownPlan {
    pub(super) fn of(run: &LiveRun) -> Self {
        let operating = Operating::of(run);
        let now = cluster_status(run);
        let start = operating.before.as_ref().unwrap_or(&now);

        let mut plan = Self {
            members: start.membership.clone(),
            leader: start.leader,
            unreachable: start.servers.iter().filter(|server| !server.reachable).map(|server| server.id).collect(),
            steps: operating.steps(&now).into_iter().map(ShownStep).collect(),
            ..Self::default()
        };
        match operating.goal.clone() {
            Some(Goal::Members(wanted)) => plan.wanted = Some(wanted),
            Some(Goal::Restarts(servers)) => plan.restarts = servers,
            None => {}
        }
        plan
    }

    /// Carries out the plan `count` times, each time with one random crash.
    pub(super) fn rehearse(&self, count: u32, progress: impl Fn(u32, u32)) -> CalculationResult {
        let goal = self.wanted.clone().map_or_else(|| Goal::Restarts(self.restarts.clone()), Goal::Members);
        let rehearsal = Rehearsal { members: self.members.clone(), goal, down: self.unreachable.clone(), crashes: 1 };

        let mut all = Vec::new();
        for seed in 0..count {
            progress(seed, count);
            all.extend(rehearsal.run_with_leader(self.leader, seed.into()).ok());
        }

        let mut table = vec![["step", "usual time", "longest time without a leader"].map(str::to_owned).to_vec()];
        table.extend(self.steps.iter().map(|ShownStep(step)| self.row(*step, &all)));
        CalculationResult { says: summary(&all), table, ..CalculationResult::default() }
    }

    fn row(&self, step: Step, all: &[Rehearsed]) -> Vec<String> {
        let costs = Vec::from_iter(all.iter().filter_map(|rehearsed| self.cost(step, rehearsed)));
        let Some(longest) = costs.iter().map(|cost| cost.without_leader).max() else {
            return vec![step.to_string(), "skipped".to_owned(), "–".to_owned()];
        };

        let mut took_us = Vec::from_iter(costs.iter().map(|cost| cost.took.as_micros() as u64));
        took_us.sort_unstable();
        vec![step.to_string(), Unit::Time.text(percentile(&took_us, 50)), Unit::Time.text(longest.as_micros() as u64)]
    }

    /// Returns the cost of a displayed step with its preparations. `None` if the rehearsal didn't take the step.
    fn cost(&self, step: Step, rehearsed: &Rehearsed) -> Option<Cost> {
        let mut cost: Option<Cost> = None;

        // Preparations precede their step, so walk backwards.
        let mut belongs_to_step = false;
        for taken in rehearsed.steps.iter().rev() {
            if self.steps.contains(&ShownStep(taken.step)) {
                belongs_to_step = taken.step == step;
            }
            if belongs_to_step {
                let cost = cost.get_or_insert_default();
                cost.took += taken.took;
                cost.without_leader += taken.without_leader;
            }
        }
        cost
    }
}

fn summary(all: &[Rehearsed]) -> String {
    let reached = all.iter().filter(|rehearsed| rehearsed.done).count();
    let majority = match all.iter().filter(|rehearsed| !rehearsed.without_majority.is_zero()).count() {
        0 => "The cluster always kept its majority.".to_owned(),
        lost => format!("The cluster lost its majority in {lost} of them."),
    };
    format!(
        "The plan reached its goal in {reached} of {} rehearsals, each with a random crash and a log of 500\u{a0}MB. {majority}",
        all.len()
    )
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use raftarium_sim::Command;

    use super::*;
    use crate::fixture::{after, at, crash};
    use crate::lab::tools::task::testing::cluster;
    use crate::state::lab::tools::Order;
    use crate::state::{RunAction, State};

    fn members(voters: [u64; 3]) -> Goal {
        Goal::Members(Membership::new(voters.map(NodeId)).expect("voters"))
    }

    /// Returns three servers and a spare server, with a plan for `goal`.
    fn planned(goal: Goal) -> Rc<State> {
        let choose = RunAction::Operate(Order::Choose(Some(goal)));
        after(cluster(3), [at(1_000), RunAction::Do(Command::AddServer).into(), choose.into()])
    }

    /// Sends the plan through JSON, as the page does.
    fn rehearsed(state: &State) -> CalculationResult {
        let text = crate::browser::worker::encode(&ShownPlan::of(&state.run));
        crate::browser::worker::decode::<ShownPlan>(&text).expect("just written").rehearse(4, |_, _| ())
    }

    #[test]
    fn a_rehearsal_takes_the_displayed_steps_before_during_and_after_the_plan() {
        // The second plan replaces the leader, which first hands over.
        for goal in [members([1, 2, 4]), members([2, 3, 4]), Goal::Restarts(vec![NodeId(2)])] {
            for order in [Order::Pause, Order::NextStep, Order::AllSteps] {
                let mut state = after(planned(goal.clone()), [RunAction::Operate(order.clone()).into()]);
                Rc::make_mut(&mut state).go_on(Duration::from_secs(2));
                let steps = Operating::of(&state.run).steps(&cluster_status(&state.run));

                let rows = rehearsed(&state).table.split_off(1);

                assert!(!steps.is_empty() && rows.len() == steps.len(), "{order:?}: {rows:?}");
                for (row, step) in rows.iter().zip(steps) {
                    assert_eq!(row[0], step.to_string());
                    // A restarted server has missed nothing, unless a leader was elected meanwhile.
                    let may_be_skipped = step == Step::CatchUp(NodeId(2));
                    assert!(may_be_skipped || row[1].starts_with(char::is_numeric), "{order:?}: {rows:?}");
                }
            }
        }
    }

    #[test]
    fn a_rehearsal_begins_without_the_crashed_server() {
        let state = after(planned(members([1, 2, 4])), [crash(3)]);

        let answer = rehearsed(&state);

        assert_eq!(answer.table[1][0], "remove S3");
        assert!(answer.says.contains("lost its majority"), "two of two servers are left: {}", answer.says);
    }
}

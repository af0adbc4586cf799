//! Plans and the autopilot. They act like a person who clicks, so a link to the run contains their commands.
//!
//! [`Operating`] only reads the run, and returns the commands that it wants. `State` carries them out, because a command
//! also moves the time and may start a branch.

pub(crate) mod consistency;
pub(crate) mod journal;

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::core::Instant;
use raftarium_sim::ops::{Autopilot, ClusterStatus, Plan, PlanError, Step};
use raftarium_sim::outlook::writes;
use raftarium_sim::swarm::operator::{Goal, Operator, Turn, commands};
use raftarium_sim::{Command, Timeline, World};
use serde::{Deserialize, Serialize};

use self::consistency::Consistency;
use crate::state::LiveRun;

/// The operator looks at the cluster this often.
const LOOK: u64 = 20_000;
/// In a simulation, nobody wants to wait for the usual 10 seconds.
pub(crate) const PATIENCE: Duration = Duration::from_secs(2);

/// The state of the operator's work.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Operating {
    /// The goal of the plan that the panel shows.
    pub(crate) goal: Option<Goal>,
    /// The steps that were taken, with their times.
    pub(crate) taken: Vec<(Instant, Step)>,
    /// The cluster before the first step, when it passed the health check.
    pub(crate) before: Option<ClusterStatus>,
    pub(crate) progress: Progress,
    pub(crate) autopilot: Option<Autopilot>,
    operator: Option<Operator>,
}

/// How far the operator may go on.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Progress {
    /// The operator waits for a person.
    #[default]
    Idle,
    /// The operator takes one step.
    OneStep,
    /// The operator takes all steps.
    AllSteps,
    /// The next step would stop writes.
    Refused(PlanError),
    /// The goal is reached. The operator has compared the logs and the data of all members.
    Done(Consistency),
}

/// An order to the operator.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Order {
    /// Shows the plan for a goal. `None` closes the plan.
    Choose(Option<Goal>),
    NextStep,
    AllSteps,
    Pause,
    /// Skips to a moment with a leader, if there is none and a majority can elect one.
    AwaitLeader,
    /// Turns the autopilot on, with the smallest number of voters that it leaves, or off.
    Autopilot(Option<usize>),
}

/// Returns the status of the cluster for a plan. A server that can't get or store entries doesn't count.
pub(crate) fn cluster_status(run: &LiveRun) -> ClusterStatus {
    run.with_world(status_of)
}

fn status_of(world: &World) -> ClusterStatus {
    let mut status = writes::status(world);

    // A forged message can raise a commit index beyond the leader's log. A plan must not wait for such an entry.
    let last_entry = |id| world.node(id).map(|node| node.log().last());
    if let Some(newest) = status.leader.and_then(last_entry) {
        for server in &mut status.servers {
            server.up_to_date |= last_entry(server.id) == Some(newest);
        }
    }
    status
}

impl Operating {
    /// Returns the operator's work at the displayed moment of `run`.
    pub(crate) fn of(run: &LiveRun) -> Rc<Self> {
        run.journal.at(run.timeline.borrow().now())
    }

    /// Returns the part of the goal that is not reached yet. `None` without a plan.
    pub(crate) fn rest(&self) -> Option<&Goal> {
        self.operator.as_ref().map(Operator::goal)
    }

    /// Plans the rest of the goal. `None` without a goal, and after its end.
    pub(crate) fn plan(&self, status: &ClusterStatus) -> Option<Result<Plan, PlanError>> {
        if matches!(self.progress, Progress::Done(_)) {
            return None;
        }

        // The last step may not be committed yet. The operator waits for it, so the plan can already go on.
        Some(self.rest()?.plan(&ClusterStatus { changes: false, ..status.clone() }))
    }

    /// Returns the steps that were taken, followed by the steps that are still ahead.
    pub(crate) fn steps(&self, status: &ClusterStatus) -> Vec<Step> {
        let mut steps = Vec::from_iter(self.taken.iter().map(|(_, step)| *step));
        if let Some(Ok(plan)) = self.plan(status) {
            steps.extend(plan.steps);
        }

        // A step that is under way, such as the wait for a log, is in both lists.
        steps.dedup();
        steps
    }

    /// Returns the time of the operator's next look after `at`. `None` if there is no work.
    pub(crate) fn next_look(&self, at: Instant) -> Option<Instant> {
        let has_work = self.autopilot.is_some() || self.progress.is_running();
        has_work.then(|| Instant::from_micros((at.as_micros() / LOOK + 1) * LOOK))
    }

    fn obey(&mut self, order: Order, timeline: &Timeline) {
        match order {
            Order::Choose(goal) => self.choose(goal),
            Order::Autopilot(voters_min) => self.set_autopilot(voters_min),
            Order::NextStep => self.proceed(Progress::OneStep, timeline),
            Order::AllSteps => self.proceed(Progress::AllSteps, timeline),
            Order::Pause => self.pause(timeline),
            // This order only moves the time.
            Order::AwaitLeader => {}
        }
    }

    fn choose(&mut self, goal: Option<Goal>) {
        let operator = goal.clone().map(Operator::new);
        *self = Self { operator, goal, autopilot: self.autopilot.take(), ..Self::default() };
    }

    fn set_autopilot(&mut self, voters_min: Option<usize>) {
        self.autopilot = voters_min.map(Autopilot::new);
        if let Some(autopilot) = &mut self.autopilot {
            autopilot.dead_after = PATIENCE;
            autopilot.stable_after = PATIENCE;
        }
    }

    /// Lets the operator go on as far as `progress` says, unless the cluster fails the health check.
    fn proceed(&mut self, progress: Progress, timeline: &Timeline) {
        // Without a leader, the operator would wait instead of refusing.
        let refusal = self.rest().and_then(|goal| goal.plan(&status_of(timeline.world())).err());
        self.progress = match refusal {
            Some(error) if self.taken.is_empty() && error != PlanError::Changing => Progress::Refused(error),
            Some(_) | None => progress,
        };
    }

    fn pause(&mut self, timeline: &Timeline) {
        // A server in the middle of its restart must still be started.
        let is_restarting = self.operator.as_ref().is_some_and(Operator::is_restarting);
        self.proceed(if is_restarting { Progress::OneStep } else { Progress::Idle }, timeline);
    }

    /// Looks at the cluster, and returns the commands of the next step. The autopilot rests while a plan runs.
    pub(in crate::state) fn look(&mut self, timeline: &Timeline) -> Vec<Command> {
        let (now, status) = (timeline.now(), status_of(timeline.world()));
        if self.progress.is_running() {
            return self.follow_plan(now, status, timeline);
        }

        let (Some(autopilot), Some(leader)) = (&mut self.autopilot, status.leader) else { return Vec::new() };
        autopilot.look(now, &status).map_or_else(Vec::new, |step| commands(step, leader))
    }

    fn follow_plan(&mut self, now: Instant, status: ClusterStatus, timeline: &Timeline) -> Vec<Command> {
        let Some(operator) = &mut self.operator else { return Vec::new() };
        match operator.next(now, &status) {
            Turn::Wait => {}
            Turn::Refused(error) => self.progress = Progress::Refused(error),
            Turn::Done => {
                let consistency = Consistency::of(&timeline.view());
                let last_step = self.taken.last().map_or(now, |(at, _)| *at);
                if !consistency.is_open() || now.since(last_step) > PATIENCE {
                    self.progress = Progress::Done(consistency);
                }
            }
            Turn::Take(step, commands) => {
                self.before.get_or_insert(status);
                if self.taken.last().is_none_or(|(_, last)| *last != step) {
                    self.taken.push((now, step));
                }

                // A restart has two parts, and the wait for a log ends by itself.
                if self.progress == Progress::OneStep && !commands.is_empty() && !operator.is_restarting() {
                    self.progress = Progress::Idle;
                }
                return commands;
            }
        }
        Vec::new()
    }
}

impl Progress {
    /// Whether the operator is at work.
    pub(crate) const fn is_running(&self) -> bool {
        matches!(self, Self::OneStep | Self::AllSteps)
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::core::{Membership, NodeId};
    use raftarium_sim::ops::Agreement;

    use super::*;
    use crate::fixture::{after, crash};
    use crate::state::address::Address;
    use crate::state::{PlaybackAction, RunAction, Speed, State};

    fn settled() -> Rc<State> {
        let mut setup = Address::default().setup();
        setup.servers = 5;
        after(
            Rc::new(State::new(setup, false)),
            [
                PlaybackAction::SetSpeed(Speed::OneIn(20)).into(),
                PlaybackAction::Seek(Instant::from_millis(1_000)).into(),
            ],
        )
    }

    /// Plays for some seconds.
    fn play(state: Rc<State>, seconds: u64) -> Rc<State> {
        let until = state.playback.now + Duration::from_secs(seconds);
        let mut state = after(state, [PlaybackAction::SetSpeed(Speed::of(1).expect("a speed")).into()]);
        while state.playback.now < until && state.playback.playing {
            state = after(state, [PlaybackAction::Frame(100_000).into()]);
        }
        state
    }

    #[test]
    fn a_plan_replaces_a_dead_server_step_by_step() {
        let members = Membership::new([1, 2, 3, 4, 6].map(NodeId)).expect("voters");
        let start = after(settled(), [crash(5), RunAction::Do(Command::AddServer).into()]);
        let chosen = after(start, [RunAction::Operate(Order::Choose(Some(Goal::Members(members.clone())))).into()]);
        let one = play(after(Rc::clone(&chosen), [RunAction::Operate(Order::NextStep).into()]), 1);
        assert_eq!(Operating::of(&one.run).taken.len(), 1, "{:?}", Operating::of(&one.run));
        assert!(!Operating::of(&one.run).progress.is_running());
        let all = play(after(one, [RunAction::Operate(Order::AllSteps).into()]), 5);
        assert_eq!(
            (&Operating::of(&all.run).progress, all.run.view.status().membership),
            (&Progress::Done(Consistency { conflict: None, data: Agreement::Same }), members)
        );
    }

    #[test]
    fn a_plan_that_is_stopped_during_a_restart_still_starts_the_server() {
        let orders = [Order::Choose(Some(Goal::Restarts(vec![NodeId(2), NodeId(3)]))), Order::AllSteps];
        let begun = after(settled(), orders.map(|order| RunAction::Operate(order).into()));
        let down = after(begun, [PlaybackAction::Frame(2_000_000).into()]);
        assert_eq!(down.run.view.servers[1].role, None);

        let stopped = play(after(down, [RunAction::Operate(Order::Pause).into()]), 2);
        assert!(stopped.run.view.servers.iter().all(|server| server.role.is_some()));
        assert_eq!(
            (&Operating::of(&stopped.run).progress, Operating::of(&stopped.run).taken.len()),
            (&Progress::Idle, 1)
        );
    }

    #[test]
    fn the_autopilot_removes_a_dead_server_but_leaves_enough() {
        let voters = |state: &State| state.run.view.status().membership.voters().len();
        for (voters_min, left) in [(5, 5), (4, 4), (3, 4)] {
            let state = after(settled(), [RunAction::Operate(Order::Autopilot(Some(voters_min))).into(), crash(5)]);
            assert_eq!(voters(&play(state, 6)), left, "at least {voters_min}");
        }
    }
}

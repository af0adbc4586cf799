//! Plans and the autopilot. They act like a person who clicks, so a link to the run contains their commands.

use std::rc::Rc;
use std::time::Duration;

use raftarium_sim::Timed;
use raftarium_sim::core::Instant;
use raftarium_sim::ops::{Agreement, Autopilot, ClusterStatus, PlanError, Step};
use raftarium_sim::outlook::writes;
use raftarium_sim::swarm::operator::{Goal, Operator, Turn, commands};

use crate::state::State;

/// The operator looks at the cluster this often.
const LOOK: u64 = 20_000;
/// In a simulation, nobody wants to wait for the usual 10 seconds.
pub(crate) const PATIENCE: Duration = Duration::from_secs(2);
/// The steps in which the run skips to its first leader, and their largest number. Consul's elections take up to 10 s.
const SKIP: Duration = Duration::from_millis(100);
const SKIPS_MAX: u32 = 110;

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
    /// The latest command of the run when the operator last acted. The plan belongs to the branches that have it.
    basis: Option<Timed>,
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
    /// The goal is reached. The operator has compared the data of all members.
    Done(Agreement),
}

/// An order to the operator.
#[derive(Clone, Debug, PartialEq)]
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

impl Operating {
    /// Returns the part of the goal that is not reached yet. `None` without a plan.
    pub(crate) fn rest(&self) -> Option<&Goal> {
        self.operator.as_ref().map(Operator::goal)
    }

    /// Whether the operator or the autopilot may act.
    const fn acts(&self) -> bool {
        self.autopilot.is_some() || self.progress.is_running()
    }
}

impl Progress {
    /// Whether the operator is at work.
    pub(crate) const fn is_running(&self) -> bool {
        matches!(self, Self::OneStep | Self::AllSteps)
    }
}

impl State {
    /// Returns the status of the cluster for a plan. A server that can't get or store entries doesn't count.
    pub(crate) fn status(&self) -> ClusterStatus {
        self.with_world(writes::status)
    }

    /// Returns the operator's work. It has no plan if Undo or another branch has taken the plan's steps away.
    pub(crate) fn operating(&self) -> Rc<Operating> {
        let (operating, timeline) = (&self.run.operating, self.run.timeline.borrow());
        if operating.basis.as_ref().is_none_or(|basis| timeline.commands().iter().rev().any(|timed| timed == basis)) {
            return Rc::clone(operating);
        }
        Rc::new(Operating { autopilot: operating.autopilot.clone(), ..Operating::default() })
    }

    pub(crate) fn order(&mut self, order: Order) {
        self.run.operating = self.operating();
        let status = self.status();
        let operating = Rc::make_mut(&mut self.run.operating);
        let progress = match order {
            Order::Choose(goal) => {
                let autopilot = operating.autopilot.take();
                *operating =
                    Operating { operator: goal.clone().map(Operator::new), goal, autopilot, ..Operating::default() };
                return;
            }
            Order::Autopilot(voters_min) => {
                operating.autopilot = voters_min.map(|voters_min| {
                    let mut autopilot = Autopilot::new(voters_min);
                    (autopilot.dead_after, autopilot.stable_after) = (PATIENCE, PATIENCE);
                    autopilot
                });
                return;
            }
            Order::AwaitLeader => return self.await_leader(),
            Order::NextStep => Progress::OneStep,
            Order::AllSteps => Progress::AllSteps,
            // A server that restarts must not stay down.
            Order::Pause if operating.operator.as_ref().is_some_and(Operator::is_restarting) => Progress::OneStep,
            Order::Pause => Progress::Idle,
        };

        // Without a leader, the operator would wait instead of refusing.
        let refusal = operating.rest().and_then(|goal| goal.plan(&status).err());
        operating.progress = match refusal {
            Some(error) if operating.taken.is_empty() && error != PlanError::Changing => Progress::Refused(error),
            Some(_) | None => progress,
        };
        self.playback.playing |= self.run.operating.progress.is_running();
        self.note_basis();
    }

    fn note_basis(&mut self) {
        let last = self.commands_so_far().last().cloned();
        Rc::make_mut(&mut self.run.operating).basis = last;
    }

    fn await_leader(&mut self) {
        for _ in 0..SKIPS_MAX {
            let status = self.run.view.status();
            if status.leader.is_some() || !status.works_without(|_| false) {
                return;
            }
            self.go_on(SKIP);

            // The first entry of a new leader needs time to commit.
            if self.run.view.status().leader.is_some() {
                self.go_on(SKIP);
            }
        }
    }

    /// Returns the time of the operator's next look after `at`. `None` if there is no work.
    pub(crate) fn next_look(&self, at: Instant) -> Option<Instant> {
        self.run.operating.acts().then(|| Instant::from_micros((at.as_micros() / LOOK + 1) * LOOK))
    }

    /// Lets the operator and the autopilot look at the cluster, and take the next step.
    pub(crate) fn operate(&mut self) {
        let (now, status) = (self.playback.now, self.status());
        let mut operating = (*self.run.operating).clone();
        let mut orders = Vec::new();
        if let Some(operator) = operating.operator.as_mut().filter(|_| operating.progress.is_running()) {
            match operator.next(now, &status) {
                Turn::Wait => {}
                Turn::Done => {
                    let agreement = self.run.view.agreement();
                    let last = operating.taken.last().map_or(now, |(at, _)| *at);
                    // Soon, all members have applied the same entries.
                    if !matches!(agreement, Agreement::CannotTell(_)) || now.since(last) > PATIENCE {
                        operating.progress = Progress::Done(agreement);
                    }
                }
                Turn::Refused(error) => operating.progress = Progress::Refused(error),
                Turn::Take(step, commands) => {
                    operating.before.get_or_insert_with(|| status.clone());
                    if operating.taken.last().is_none_or(|(_, last)| *last != step) {
                        operating.taken.push((now, step));
                    }
                    // A restart has two parts, and the wait for a log ends by itself.
                    if operating.progress == Progress::OneStep && !commands.is_empty() && !operator.is_restarting() {
                        operating.progress = Progress::Idle;
                    }
                    orders = commands;
                }
            }
        } else if let (Some(autopilot), Some(leader)) = (&mut operating.autopilot, status.leader) {
            orders = autopilot.look(now, &status).map_or_else(Vec::new, |step| commands(step, leader));
        }
        if operating != *self.run.operating {
            self.run.operating = Rc::new(operating);
        }
        let is_of_plan = !orders.is_empty() && self.run.operating.before.is_some();
        for command in orders {
            // The cluster can change between the look and the command. The operator then looks again.
            let _ = self.try_dispatch(command);
        }
        if is_of_plan {
            self.note_basis();
        }
    }
}

#[cfg(test)]
mod tests {
    use raftarium_sim::Command;
    use raftarium_sim::core::{Membership, NodeId};

    use super::*;
    use crate::fixture::after;
    use crate::state::address::Address;
    use crate::state::{Action, PlaybackAction, RunAction};

    fn settled() -> Rc<State> {
        let mut setup = Address::default().setup();
        setup.servers = 5;
        after(Rc::new(State::new(setup, false)), [PlaybackAction::Seek(Instant::from_millis(1_000)).into()])
    }

    /// Plays for some seconds.
    fn play(state: Rc<State>, seconds: u64) -> Rc<State> {
        let until = state.playback.now + Duration::from_secs(seconds);
        let mut state = after(state, [PlaybackAction::SetSpeed(crate::state::Speed::of(1).expect("a speed")).into()]);
        while state.playback.now < until && state.playback.playing {
            state = after(state, [PlaybackAction::Frame(100_000).into()]);
        }
        state
    }

    #[test]
    fn a_plan_replaces_a_dead_server_step_by_step() {
        let members = Membership::new([1, 2, 3, 4, 6].map(NodeId)).expect("voters");
        let start = after(
            settled(),
            [RunAction::Do(Command::Crash { server: NodeId(5) }).into(), RunAction::Do(Command::AddServer).into()],
        );
        let chosen = after(start, [RunAction::Operate(Order::Choose(Some(Goal::Members(members.clone())))).into()]);
        let one = play(after(Rc::clone(&chosen), [RunAction::Operate(Order::NextStep).into()]), 1);
        assert_eq!(one.run.operating.taken.len(), 1, "{:?}", one.run.operating);
        assert!(!one.run.operating.progress.is_running());
        let all = play(after(one, [RunAction::Operate(Order::AllSteps).into()]), 5);
        assert_eq!(
            (&all.run.operating.progress, all.run.view.status().membership),
            (&Progress::Done(Agreement::Same), members)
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
        assert_eq!((&stopped.run.operating.progress, stopped.run.operating.taken.len()), (&Progress::Idle, 1));
    }

    #[test]
    fn the_autopilot_removes_a_dead_server_but_leaves_enough() {
        let crash = |number| Action::from(RunAction::Do(Command::Crash { server: NodeId(number) }));
        let voters = |state: &State| state.run.view.status().membership.voters().len();
        for (voters_min, left) in [(5, 5), (4, 4), (3, 4)] {
            let state = after(
                settled(),
                [
                    RunAction::Operate(Order::Autopilot(Some(voters_min))).into(),
                    crash(5),
                    PlaybackAction::PlayOrPause.into(),
                ],
            );
            assert_eq!(voters(&play(state, 6)), left, "at least {voters_min}");
        }
    }
}

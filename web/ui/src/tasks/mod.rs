//! Free play with a goal: the short tasks that follow the lessons, and the challenges of the tour.
//!
//! A task states only its goal, and only [`goals`] decides whether it is done, from the [`past`] of the run. The steps of a
//! task are the usual way there. They follow the [`states`] of the cluster, and each has a hint with the clicks. When an
//! attempt has failed, the task says why and what to do, and no attempt spoils the next one.
//!
//! Each task also lists the controls that it needs, and the page shows no others. [`plans`] has the tasks.

mod goals;
mod past;
mod plans;
mod states;

use raftarium_sim::core::{NodeId, Term};
use raftarium_sim::{Command, View};

pub(crate) use self::past::Past;
use self::plans::{CHALLENGES, Plan, TASKS};
pub(crate) use self::states::{is_refused_for_its_log, reached_by};
use crate::facts::names::leader;
use crate::progress::{Progress, TOUR};

/// A button of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Control {
    Write,
    Read,
    /// Restarts a crashed server, and lets its election timeout run out before the leader can repair its log.
    RestartAsCandidate,
    RemoveFollower,
    CrashLeader,
    Split,
    Heal,
}

/// The effect of a click on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Click {
    CrashOrRestart,
    CutOff,
    /// The election timeout of the server ends now.
    TimeOut,
}

impl Click {
    pub(crate) fn command(self, server: NodeId, view: &View) -> Command {
        let is_crashed = view.servers.iter().any(|other| other.id == server && other.role.is_none());
        match self {
            _ if is_crashed => Command::Restart { server },
            Self::CrashOrRestart => Command::Crash { server },
            Self::CutOff => Command::Isolate { server },
            Self::TimeOut => Command::TimeOut { server },
        }
    }
}

/// A task, and the progress in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Task {
    /// The position of its plan.
    number: u32,
    step: usize,
    /// The highest term of a leader, and the number of requests, when the step began.
    term: Term,
    requests: usize,
    complaint: Option<Complaint>,
}

/// The text of the last setback. It stays until the learner's next move, even if the cluster has changed by then.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Complaint {
    says: &'static str,
    /// The number of commands so far.
    commands: usize,
}

impl Task {
    fn new(number: u32, view: &View) -> Self {
        Self { number, step: 0, term: Term(0), requests: 0, complaint: None }.begun(view)
    }

    /// Begins the task that fits every cluster.
    pub(crate) fn in_lab(view: &View) -> Self {
        Self::new(0, view)
    }

    /// Begins the task after a lesson. A learner who has finished the tour doesn't get one of its challenges again.
    pub(crate) fn of_lesson(lesson: u32, progress: &Progress, view: &View) -> Self {
        let mut plans = (0..).zip(&TASKS).filter(|(_, plan)| plan.lesson == lesson);
        let plan = if progress.has(TOUR) { plans.last() } else { plans.next() };
        Self::new(plan.map_or(0, |(number, _)| number), view)
    }

    /// Begins the challenge on a screen of the tour. `None` if that screen has no challenge.
    pub(crate) fn challenge(screen: &str, view: &View) -> Option<Self> {
        let position = CHALLENGES.iter().position(|challenge| challenge.screen == screen)?;
        Some(Self::new((TASKS.len() + position) as u32, view))
    }

    /// Returns the text to store.
    pub(crate) fn to_text(self) -> String {
        format!("{} {} {} {}", self.number, self.step, self.term.0, self.requests)
    }

    /// Reads the stored text.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let mut next = || words.next()?.parse::<u32>().ok();
        let number = next().filter(|number| (*number as usize) < TASKS.len())?;
        Some(Self {
            number,
            step: next()? as usize,
            term: Term(next()?.into()),
            requests: next()? as usize,
            complaint: None,
        })
    }

    fn begun(self, view: &View) -> Self {
        Self { term: leader(view).map_or(self.term, |leader| leader.term), requests: view.requests.len(), ..self }
    }

    fn plan(self) -> &'static Plan {
        let mut plans = TASKS.iter().chain(CHALLENGES.iter().map(|challenge| &challenge.plan));
        plans.nth(self.number as usize).unwrap_or(&TASKS[0])
    }

    /// Returns the number of the lesson that the task follows.
    pub(crate) fn lesson(self) -> Option<u32> {
        Some(self.plan().lesson).filter(|lesson| *lesson > 0)
    }

    pub(crate) fn click(self) -> Option<Click> {
        self.plan().click
    }

    pub(crate) fn controls(self) -> &'static [Control] {
        self.plan().controls
    }

    pub(crate) fn is_done(self) -> bool {
        self.step >= self.plan().steps.len()
    }

    /// Returns the number of the current step, from 1, and the number of all steps.
    pub(crate) fn position(self) -> (usize, usize) {
        (self.step + 1, self.plan().steps.len())
    }

    /// Returns a value that differs for each step of each task.
    pub(crate) const fn step_id(self) -> (u32, usize) {
        (self.number, self.step)
    }

    /// Returns the goal, or the last sentence.
    pub(crate) fn says(self) -> &'static str {
        if self.is_done() { self.plan().moral } else { self.plan().asks }
    }

    /// Returns the clicks for the current step. `None` after the last one.
    pub(crate) fn hint(self) -> Option<&'static str> {
        self.plan().steps.get(self.step).map(|step| step.hint)
    }

    /// Returns why the last attempt has not met the goal, and what to do. For a challenge, this is the key of a text.
    pub(crate) fn setback(self) -> Option<&'static str> {
        self.complaint.map(|complaint| complaint.says)
    }

    /// Returns the task after all that has happened so far.
    pub(crate) fn after(mut self, past: &Past<'_>) -> Self {
        let (plan, view, commands) = (self.plan(), past.view, past.commands.len());
        let Some(step) = plan.steps.get(self.step) else { return self };

        // After a step back in time, the next request has an old number.
        self.requests = self.requests.min(view.requests.len());
        self.complaint = self.complaint.filter(|complaint| complaint.commands == commands);

        if plan.goal.is_met(self, past) {
            return Self { step: plan.steps.len(), complaint: None, ..self };
        }
        if step.until.is_some_and(|until| until.holds(self, past)) {
            return Self { step: self.step + 1, complaint: None, ..self }.begun(view).after(past);
        }

        let Some(setback) = step.setbacks.iter().find(|setback| setback.when.holds(self, past)) else { return self };
        let complaint = Some(Complaint { says: setback.says, commands });
        Self { step: if setback.starts_over { 0 } else { self.step }, complaint, ..self }
    }
}

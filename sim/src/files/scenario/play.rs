//! Runs scenarios.

use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use core::time::Duration;

use raftarium_core::Instant;

use super::condition::Condition;
use super::judge::Witness;
use super::past::Past;
use super::{Act, LENGTH_MAX, Scenario, Step, WITHIN};
use crate::model::command::Command;
use crate::model::command_error::CommandError;
use crate::model::rule::{Rule, Violation};
use crate::model::run::RunError;
use crate::model::setup::SetupError;
use crate::model::trace::{RecordId, TraceEvent};
use crate::timeline::Timeline;
use crate::trial::ending::Ending;
use crate::trial::{Broken, Finding, Missing, Trial};

/// The result of a scenario that succeeded.
#[derive(Clone, Debug)]
pub struct Played {
    /// The run, at the end of the scenario.
    pub timeline: Timeline,
    /// The steps that were reached.
    pub reached: Vec<Reached>,
}

impl Played {
    /// Returns the time at which the direct effects of the step at this position are over.
    #[doc(hidden)]
    #[must_use]
    pub fn end_of_effects(&self, position: usize) -> Instant {
        /// A client gets its answer within this time.
        const EFFECTS: Duration = Duration::from_millis(60);

        let step = &self.reached[position];
        match self.reached.get(position + 1) {
            _ if step.commands.is_empty() => step.at,
            Some(next) => next.at.min(step.at + EFFECTS),
            None => self.timeline.now(),
        }
    }
}

/// A step that was reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reached {
    /// The time.
    pub at: Instant,
    /// The commands that were executed in this step.
    pub commands: Vec<Command>,
}

/// A part of a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// The world.
    World,
    /// The step with this number, from 1.
    Step(usize),
    /// The conditions of the end.
    End,
}

/// The result of a scenario that failed.
#[derive(Clone, Debug, thiserror::Error)]
#[error("{place}, at {at}: {problem}")]
pub struct Failure {
    /// The part that failed.
    pub place: Place,
    /// The time of the failure.
    pub at: Instant,
    /// The reason.
    pub problem: Problem,
    /// The run until the failure. `None` if it did not begin.
    pub timeline: Option<Box<Timeline>>,
    /// The steps that were reached, including the failed one if its time came.
    pub reached: Vec<Reached>,
}

/// The reason for a failure.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Problem {
    /// The world is invalid.
    Setup(SetupError),
    /// A step has more than one of `at`, `after` and `when`.
    TwoMoments,
    /// A step has `first`, but neither `at` nor `after`.
    FirstOfNothing,
    /// A step has a question as well as acts.
    ActsAfterQuestion,
    /// A question asks for more marks than there are servers, for none, or for marks as well as an answer.
    WrongMark,
    /// A question with a candidate lacks `mark` or its two answers, or doesn't fit its world.
    WrongCandidate,
    /// A condition counts from a step that does not exist or comes later.
    UnknownStep(String),
    /// The time of a step has already passed.
    Past {
        /// The time of the step.
        at: Instant,
    },
    /// The scenario takes longer than [`LENGTH_MAX`].
    TooLong,
    /// The condition that a step waits for did not become true in time.
    NeverCame {
        /// The condition.
        condition: Box<Condition>,
        /// The deadline.
        until: Instant,
    },
    /// A condition that must never hold became true.
    Happened(Box<Condition>),
    /// These expected conditions do not hold.
    NotSo(Vec<Condition>),
    /// The set of broken rules at the end is not the expected one.
    Rules {
        /// The exact set of expected rules.
        expected: Vec<Rule>,
        /// The violations found.
        found: Vec<Violation>,
    },
    /// The faults cannot end in this way.
    Ending(Box<RunError>),
    /// The cluster does not recover from the faults as expected.
    Recovery {
        /// The part of the recovery that should fail.
        expected: Option<Missing>,
        /// The violation found.
        found: Option<Box<Finding>>,
    },
    /// No matching packet is in flight.
    NoPacket(Box<Act>),
    /// An act was refused.
    Refused {
        /// The act.
        act: Box<Act>,
        /// The reason.
        error: CommandError,
    },
}

impl Scenario {
    /// Runs the scenario. The result is the same every time.
    ///
    /// # Errors
    ///
    /// At the first step that is impossible or does not meet its expectations.
    pub fn play(&self) -> Result<Played, Failure> {
        let mut player = self.play_steps()?;
        let end = player.expect(&self.end).and_then(|()| player.rules(&self.broken));
        let end = end.and_then(|()| self.ending.as_ref().map_or(Ok(()), |ending| player.recover(ending, self.missing)));
        match end {
            Ok(()) => Ok(Played { timeline: player.timeline, reached: player.reached }),
            Err(problem) => Err(player.failure(Place::End, problem)),
        }
    }

    fn play_steps(&self) -> Result<Player, Failure> {
        self.check()?;
        let broken = |place, at, problem| Failure { place, at, problem, timeline: None, reached: Vec::new() };
        let setup = self.world.setup();
        let setup = setup.map_err(|error| broken(Place::World, Instant::ZERO, Problem::Setup(error)))?;
        let timeline = Timeline::new(setup);
        let timeline = timeline.map_err(|error| broken(Place::World, Instant::ZERO, Problem::Setup(error)))?;
        let mut player = Player { timeline, past: Past::default(), began: Instant::ZERO, reached: Vec::new() };
        for (number, step) in (1..).zip(&self.steps) {
            player.step(step).map_err(|problem| player.failure(Place::Step(number), problem))?;
        }
        Ok(player)
    }

    /// Runs only the steps, without the checks of the end.
    pub(crate) fn begin(&self) -> Result<Played, Failure> {
        self.play_steps().map(|Player { timeline, reached, .. }| Played { timeline, reached })
    }

    /// Returns the run of the steps, with the [end](Self::ending) of its faults. If a step fails, the run ends there.
    ///
    /// # Errors
    ///
    /// If the run cannot begin.
    pub fn trial(&self) -> Result<Trial, Failure> {
        match self.play_steps() {
            Ok(player) => Ok(trial(&player.timeline, self.ending.as_ref())),
            Err(Failure { timeline: Some(timeline), .. }) => Ok(trial(&timeline, None)),
            Err(failure) => Err(failure),
        }
    }

    /// Checks the scenario before it runs.
    fn check(&self) -> Result<(), Failure> {
        self.checked().map_err(|(place, problem)| {
            let (at, reached) = (Instant::ZERO, Vec::new());
            Failure { place, at, problem, timeline: None, reached }
        })
    }

    pub(super) fn checked(&self) -> Result<(), (Place, Problem)> {
        self.world.setup().map_err(|error| (Place::World, Problem::Setup(error)))?;
        self.check_marks()?;
        let names = check_steps(&self.steps, Vec::new())?;
        self.end.iter().try_for_each(|condition| check_names(Place::End, &names, condition))
    }
}

/// Checks steps that may refer to the earlier steps `names`. Returns all names.
pub(super) fn check_steps<'a>(
    steps: &'a [Step],
    mut names: Vec<&'a String>,
) -> Result<Vec<&'a String>, (Place, Problem)> {
    for (number, step) in (1..).zip(steps) {
        let place = Place::Step(number);
        let moments = [step.at.is_some(), step.after.is_some(), step.when.is_some()];
        if moments.into_iter().filter(|&given| given).count() > 1 {
            return Err((place, Problem::TwoMoments));
        }
        if step.first && step.at.is_none() && step.after.is_none() {
            return Err((place, Problem::FirstOfNothing));
        }
        let mut conditions = step.when.iter().chain(&step.never).chain(&step.expect);
        conditions.try_for_each(|condition| check_names(place, &names, condition))?;
        names.extend(&step.name);
        step.check_question(place, &names)?;
    }
    Ok(names)
}

fn check_names(place: Place, names: &[&String], condition: &Condition) -> Result<(), (Place, Problem)> {
    match condition.unknown_step(names) {
        Some(name) => Err((place, Problem::UnknownStep(name.into()))),
        None => Ok(()),
    }
}

pub(crate) fn trial(timeline: &Timeline, ending: Option<&Ending>) -> Trial {
    match ending {
        Some(ending) => Trial::ending_with(timeline.run(), ending.clone()),
        None => Trial { run: timeline.run(), until: timeline.now(), ending: None },
    }
}

/// A scenario while it runs.
struct Player {
    timeline: Timeline,
    past: Past,
    /// The time of the last step.
    began: Instant,
    reached: Vec<Reached>,
}

impl Player {
    fn failure(&self, place: Place, problem: Problem) -> Failure {
        let timeline = Box::new(self.timeline.clone());
        Failure { place, at: timeline.now(), problem, timeline: Some(timeline), reached: self.reached.clone() }
    }

    fn holds(&mut self, condition: &Condition) -> bool {
        self.past.catch_up(&self.timeline);
        Witness { timeline: &self.timeline, past: &self.past }.holds(condition)
    }

    fn step(&mut self, step: &Step) -> Result<(), Problem> {
        self.began = self.wait(step)?;
        self.reached.push(Reached { at: self.began, commands: Vec::new() });
        if let Some(name) = &step.name {
            self.past.catch_up(&self.timeline);
            self.past.mark(name);
        }
        self.expect(&step.expect)?;
        if step.first {
            return self.act_first(&step.acts);
        }
        step.acts.iter().try_for_each(|act| self.act(act))
    }

    /// Waits for the time of a step and returns it. If the step has `first`, the world stops just before that time.
    fn wait(&mut self, step: &Step) -> Result<Instant, Problem> {
        let now = self.timeline.now();
        if let Some(condition) = &step.when {
            let until = self.began + step.within.map_or(WITHIN, |within| within.0);
            self.bounded(until)?;
            self.never(step)?;
            while !self.holds(condition) {
                let next = self.timeline.world().next_event_at();
                if next.is_none_or(|next| next > until) {
                    return Err(Problem::NeverCame { condition: Box::new(condition.clone()), until });
                }
                self.timeline.step_forward();
                self.never(step)?;
            }
            return Ok(self.timeline.now());
        }
        let at = match (step.at, step.after) {
            (Some(at), _) => Instant::ZERO + at.0,
            (None, Some(after)) => self.began + after.0,
            (None, None) => now,
        };
        let earliest = if step.first { self.timeline.world().earliest_command() } else { now };
        if at < earliest {
            return Err(Problem::Past { at });
        }
        self.bounded(at)?;
        self.never(step)?;
        // There is no time before 0.
        let last = if step.first { at.as_micros().checked_sub(1).map(Instant::from_micros) } else { Some(at) };
        if let Some(last) = last {
            while self.timeline.world().next_event_at().is_some_and(|next| next <= last) {
                self.timeline.step_forward();
                self.never(step)?;
            }
            self.timeline.seek(last);
        }
        Ok(at)
    }

    fn bounded(&self, at: Instant) -> Result<(), Problem> {
        if at > Instant::ZERO + LENGTH_MAX { Err(Problem::TooLong) } else { Ok(()) }
    }

    fn never(&mut self, step: &Step) -> Result<(), Problem> {
        // A long wait drops old records, which a later condition may count.
        self.past.catch_up(&self.timeline);
        match step.never.iter().find(|condition| self.holds(condition)) {
            Some(condition) => Err(Problem::Happened(Box::new(condition.clone()))),
            None => Ok(()),
        }
    }

    fn expect(&mut self, conditions: &[Condition]) -> Result<(), Problem> {
        let not_so: Vec<_> = conditions.iter().filter(|condition| !self.holds(condition)).cloned().collect();
        if not_so.is_empty() { Ok(()) } else { Err(Problem::NotSo(not_so)) }
    }

    /// Checks that exactly these rules are broken.
    fn rules(&mut self, expected: &[Rule]) -> Result<(), Problem> {
        if self.holds(&Condition::Broken(expected.to_vec())) {
            return Ok(());
        }
        Err(Problem::Rules { expected: expected.to_vec(), found: self.timeline.world().violations().to_vec() })
    }

    /// Ends the faults, and checks that the cluster recovers, except for the `missing` part.
    fn recover(&mut self, ending: &Ending, missing: Option<Missing>) -> Result<(), Problem> {
        let trial = trial(&self.timeline, Some(ending));
        let invalid = |error| Problem::Ending(Box::new(error));
        let verdict = trial.judge().map_err(invalid)?;
        self.timeline = Timeline::replay(trial.run).map_err(invalid)?;
        self.timeline.seek(verdict.until);
        if verdict.finding.as_ref().map(|finding| finding.broken) == missing.map(Broken::Liveness) {
            return Ok(());
        }
        Err(Problem::Recovery { expected: missing, found: verdict.finding.map(Box::new) })
    }

    fn act(&mut self, act: &Act) -> Result<(), Problem> {
        if let Act::Try(_) = act {
            let at = self.timeline.world().earliest_command();
            let command = self.give(act, at)?;
            let place = RecordId(self.timeline.world().record_count());
            self.timeline.seek(at);
            return self.carried_out(act, command, place);
        }
        let command = self.command(act)?;
        let done = self.timeline.dispatch(command.clone());
        done.map_err(|error| Problem::Refused { act: Box::new(act.clone()), error })?;
        self.did(command);
        Ok(())
    }

    /// Executes the acts before all other events of the step's time. Then lets this time pass.
    fn act_first(&mut self, acts: &[Act]) -> Result<(), Problem> {
        let at = self.began;
        let commands = acts.iter().map(|act| self.give(act, at)).collect::<Result<Vec<_>, _>>()?;
        for (act, command) in acts.iter().zip(commands) {
            let place = RecordId(self.timeline.world().record_count());
            self.timeline.step_forward();
            self.carried_out(act, command, place)?;
        }
        if !acts.is_empty() {
            self.timeline.seek(at);
        }
        Ok(())
    }

    fn command(&self, act: &Act) -> Result<Command, Problem> {
        act.command(self.timeline.world()).ok_or_else(|| Problem::NoPacket(Box::new(act.clone())))
    }

    /// Schedules the command of `act` for `at`.
    fn give(&mut self, act: &Act, at: Instant) -> Result<Command, Problem> {
        let command = self.command(act)?;
        let given = self.timeline.schedule(at, command.clone());
        given.map_err(|error| Problem::Refused { act: Box::new(act.clone()), error })?;
        Ok(command)
    }

    /// Checks the outcome of a scheduled command in the records from `place` on.
    fn carried_out(&mut self, act: &Act, command: Command, place: RecordId) -> Result<(), Problem> {
        let refused = self.timeline.records_from(place).iter().find_map(|record| {
            let TraceEvent::CommandRefused { command: refused, error } = &record.what else { return None };
            (*refused == command).then(|| error.clone())
        });
        match (act, refused) {
            (Act::Try(_), Some(_)) => {}
            (_, Some(error)) => return Err(Problem::Refused { act: Box::new(act.clone()), error }),
            (_, None) => self.did(command),
        }
        Ok(())
    }

    fn did(&mut self, command: Command) {
        if let Some(step) = self.reached.last_mut() {
            step.commands.push(command);
        }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::World => write!(f, "the setup"),
            Self::Step(number) => write!(f, "step {number}"),
            Self::End => write!(f, "the end"),
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Setup(error) => write!(f, "{error}"),
            Self::TwoMoments => write!(f, "a step can have only one of `at`, `after` and `when`"),
            Self::FirstOfNothing => write!(f, "a step with `first` also needs `at` or `after`"),
            Self::WrongMark => f.write_str("`mark` needs at least one server, at most all of them, and no `answers`"),
            Self::WrongCandidate => f.write_str(
                "`candidate` must be one of at most 9 servers. It needs `mark`, from 2 to the number of servers, and two \
                 `answers` without a `world` or `mistakes`: the first for a win, and the second for a defeat",
            ),
            Self::ActsAfterQuestion => {
                write!(f, "a step with `ask` cannot have `do`; act in the steps of the answers, or in the next step")
            }
            Self::UnknownStep(name) => write!(f, "no earlier step is named {name:?}"),
            Self::Past { at } => write!(f, "{at} is already in the past"),
            Self::TooLong => write!(f, "the steps together take more than {} s, the limit", LENGTH_MAX.as_secs()),
            Self::NeverCame { condition, until } => write!(f, "this did not happen by {until}: {condition}"),
            Self::Happened(condition) => write!(f, "this must never happen, but did: {condition}"),
            Self::NotSo(conditions) => {
                f.write_str("this must be true, but is not: ")?;
                conditions.iter().enumerate().try_for_each(|(place, condition)| {
                    let between = if place == 0 { "" } else { "; " };
                    write!(f, "{between}{condition}")
                })
            }
            Self::Rules { expected, found } => {
                let names: Vec<&str> = expected.iter().map(|rule| rule.name()).collect();
                let names = if names.is_empty() { "none".into() } else { names.join(", ") };
                write!(f, "expected broken rules: {names}, found: ")?;
                if found.is_empty() {
                    return f.write_str("none");
                }
                found.iter().enumerate().try_for_each(|(place, Violation { rule, at, story, .. })| {
                    let between = if place == 0 { "" } else { "; " };
                    write!(f, "{between}{} at {at}: {story}", rule.name())
                })
            }
            Self::Ending(error) => write!(f, "the faults cannot end like this: {error}"),
            Self::Recovery { expected, found } => {
                let expected = expected.map_or("nothing", |missing| Broken::Liveness(missing).name());
                write!(f, "after the faults, {expected} should be missing, but ")?;
                match found {
                    Some(finding) => write!(f, "{} at {}: {}", finding.broken.name(), finding.at, finding.story),
                    None => f.write_str("nothing is missing"),
                }
            }
            Self::NoPacket(act) => write!(f, "no such message is in flight: {act}"),
            Self::Refused { act, error } => write!(f, "{act} failed: {error}"),
        }
    }
}

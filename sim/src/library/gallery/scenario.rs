//! Plays a scenario, and tells its steps and its outcome.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Instant;

use super::{Lesson, LessonError, LessonKind, LessonStep, Outcome, Path};
use crate::files::scenario::{Condition, Failure, Group, Place, Played, Problem, Scenario, Step};
use crate::story::{commanded, seconds};

impl Lesson {
    pub(super) fn of_scenario(scenario: &Scenario) -> Result<Self, LessonError> {
        let told = Told::new(scenario.play())?;
        let outcome = told.outcome();
        let mut path = Path::new(scenario, 0, &told.played)?;
        if !outcome.expected {
            path.add(outcome.at, outcome.words.clone());
        }
        let is_course = matches!(scenario.group, Group::Course | Group::Exam);
        Ok(Self {
            kind: if is_course { LessonKind::Course } else { LessonKind::Scenario },
            title: if is_course { scenario.title.clone() } else { scenario.heading() },
            source: scenario.chapter.clone(),
            look: scenario.look.clone(),
            at: Instant::ZERO,
            run: path.run.clone(),
            steps: told.steps(scenario).chain([told.end(scenario)]).collect(),
            outcome: Some(outcome),
            kept: None,
            path: Some(path),
        })
    }
}

/// The results of a scenario's steps.
pub(super) struct Told {
    pub(super) played: Played,
    pub(super) failure: Option<(Place, Instant, Problem)>,
}

impl Told {
    pub(super) fn new(result: Result<Played, Failure>) -> Result<Self, LessonError> {
        match result {
            Ok(played) => Ok(Self { played, failure: None }),
            Err(Failure { place, at, problem, timeline: Some(timeline), reached }) => {
                Ok(Self { played: Played { timeline: *timeline, reached }, failure: Some((place, at, problem)) })
            }
            Err(failure) => Err(LessonError::Scenario { reason: failure.to_string() }),
        }
    }

    /// Returns the steps, without those that only let time pass.
    pub(super) fn steps(&self, scenario: &Scenario) -> impl Iterator<Item = LessonStep> {
        let steps = scenario.steps.iter().zip(1..).map(|(step, number)| self.step(step, number));
        steps.filter(|step| step.at.is_none() || *step != LessonStep { at: step.at, ..LessonStep::default() })
    }

    fn step(&self, step: &Step, number: usize) -> LessonStep {
        let reached = number.checked_sub(1).and_then(|place| self.played.reached.get(place));
        let never = step.never.iter().map(|condition| {
            let happened = self.is_wrong(Place::Step(number), condition);
            let holds = if happened { Some(false) } else { reached.map(|_| true) };
            (format!("this has never happened: {}", condition.words()), holds)
        });
        let expected = step.expect.iter().map(|condition| {
            let holds = reached.map(|_| !self.is_wrong(Place::Step(number), condition));
            (condition.words(), holds)
        });
        LessonStep {
            at: reached.map(|reached| reached.at),
            says: step.say.clone().unwrap_or_default(),
            waited: step.when.as_ref().map(Condition::words).unwrap_or_default(),
            did: reached.map_or_else(Vec::new, |reached| reached.commands.iter().map(commanded).collect()),
            expected: never.chain(expected).collect(),
        }
    }

    fn end(&self, scenario: &Scenario) -> LessonStep {
        let came = self.failure.as_ref().is_none_or(|(place, ..)| *place == Place::End);
        let rules = Condition::Broken(scenario.broken.clone());
        let wrong_rules = self.failure.as_ref().is_some_and(|(_, _, problem)| matches!(problem, Problem::Rules { .. }));
        // The rules are checked last.
        let looked_at_rules = wrong_rules || self.failure.is_none();
        let rules = (rules.words(), looked_at_rules.then_some(!wrong_rules));
        let expected = scenario.end.iter().map(|condition| {
            let holds = came.then(|| !self.is_wrong(Place::End, condition));
            (condition.words(), holds)
        });
        LessonStep {
            at: came.then(|| self.played.timeline.now()),
            says: scenario.steps.last().and_then(|step| step.say.clone()).unwrap_or_else(|| "At the end.".to_owned()),
            waited: String::new(),
            did: Vec::new(),
            expected: expected.chain([rules]).collect(),
        }
    }

    /// Whether `condition` failed at `place`.
    fn is_wrong(&self, place: Place, condition: &Condition) -> bool {
        let Some((found, _, problem)) = &self.failure else { return false };
        *found == place
            && match problem {
                Problem::NotSo(all) => all.contains(condition),
                Problem::Happened(happened) => **happened == *condition,
                _ => false,
            }
    }

    fn outcome(&self) -> Outcome {
        match &self.failure {
            None => Outcome {
                expected: true,
                at: self.played.timeline.now(),
                words: "Everything happened as described.".to_owned(),
            },
            Some((place, at, problem)) => {
                let words = format!("The scenario failed at {place}: {}.", in_words(problem));
                Outcome { expected: false, at: *at, words }
            }
        }
    }
}

/// Describes a problem, with conditions in words instead of JSON.
fn in_words(problem: &Problem) -> String {
    let all = |conditions: &[Condition]| conditions.iter().map(Condition::words).collect::<Vec<_>>().join("; ");
    match problem {
        Problem::NeverCame { condition, until } => {
            format!("this did not happen by {}: {}", seconds(*until), condition.words())
        }
        Problem::Happened(condition) => format!("this must never happen, but did: {}", condition.words()),
        Problem::NotSo(conditions) => format!("this must be true, but is not: {}", all(conditions)),
        _ => problem.to_string(),
    }
}

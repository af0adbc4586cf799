//! Converts the scenario of a mistake to a lesson.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::Instant;

use super::scenario::Told;
use super::{Choice, Lesson, LessonError, LessonKind, LessonStep, Outcome, Path, Question};
use crate::files::scenario::{Scenario, trial};
use crate::trial::{Broken, Finding, Trial};

/// The time between the first view and the finding: about one message and its answer.
const BEFORE: Duration = Duration::from_millis(25);

impl Lesson {
    pub(super) fn of_mistake(shown: &Scenario) -> Result<Self, LessonError> {
        let told = Told::new(shown.begin())?;
        let trial = trial(&told.played.timeline, shown.ending.as_ref().filter(|_| told.failure.is_none()));
        let finding = trial.judge().map_err(LessonError::Run)?.finding;
        let correct = trial.without_mistakes();
        let kept = correct.judge().map_err(LessonError::Run)?;
        let until = kept.until;
        let kept = kept.finding.map_or_else(
            || Outcome {
                expected: true,
                at: until,
                words: "Without the mistake, no rule is broken in this run.".into(),
            },
            |finding| Outcome { expected: false, at: finding.at, words: found(&finding) },
        );
        let outcome = match &finding {
            Some(finding) => {
                Outcome { expected: shown.violates() == Some(finding.broken), at: finding.at, words: found(finding) }
            }
            None => Outcome { expected: false, at: trial.until, words: "No rule is broken in this run.".into() },
        };
        let mut path = Path::new(shown, 0, &told.played)?;
        let mut steps: Vec<LessonStep> = told.steps(shown).collect();
        if let Some(ending) = &trial.ending {
            let says = String::from("The faults end. From now on, clients keep sending requests.");
            path.last_until(ending.at);
            path.add(outcome.at, says.clone());
            steps.push(LessonStep { at: Some(ending.at), says, ..LessonStep::default() });
        }
        path.beats.retain(|beat| beat.from <= outcome.at);
        path.last_until(outcome.at);
        steps.retain(|step| step.at.is_some_and(|at| at <= outcome.at));
        let expected = shown.violates().map(|broken| (String::from(broken.statement()), Some(false)));
        let expected = expected.into_iter().collect();
        steps.push(LessonStep { at: Some(outcome.at), says: outcome.words.clone(), expected, ..LessonStep::default() });
        // The last part plays again, with correct servers.
        let from = path.beats.iter().rev().map(|beat| beat.from).find(|from| *from < outcome.at);
        let mut again = Path { run: correct.run, beats: Vec::new() };
        again.add(outcome.at, kept.words.clone()).from = from.unwrap_or(Instant::ZERO);
        let choice = Choice { text: "Follow the rule".into(), server: None, right: true, path: again };
        let question =
            Question { text: "What if the servers follow the rule?".into(), choices: [choice].into(), mark: None };
        let says = match finding.map(|finding| finding.broken).filter(|_| outcome.expected && !shown.look.is_empty()) {
            Some(Broken::Rule(rule)) => format!("{} is broken. {}", rule.name(), shown.look),
            Some(Broken::Liveness(_)) => shown.look.clone(),
            None => outcome.words.clone(),
        };
        path.add(outcome.at, says).question = Some(question);
        path.run = trial.run.clone();
        Ok(Self {
            kind: LessonKind::Mistake,
            title: shown.title.clone(),
            source: shown.chapter.clone(),
            look: shown.look.clone(),
            at: first_look(&trial, outcome.at),
            steps,
            run: trial.run,
            outcome: Some(outcome),
            kept: Some(kept),
            path: Some(path),
        })
    }
}

/// Returns the time to show first. If the cluster fails to recover, that is the end of the faults. Otherwise it is
/// shortly before the finding.
fn first_look(trial: &Trial, found: Instant) -> Instant {
    match &trial.ending {
        Some(ending) => ending.at,
        None => Instant::from_micros(found.as_micros().saturating_sub(BEFORE.as_micros() as u64)),
    }
}

/// Returns a finding as a sentence. The story of a broken rule is a clause, and any other story is a whole sentence.
fn found(finding: &Finding) -> String {
    let Finding { broken, story, .. } = finding;
    match broken {
        Broken::Rule(rule) => format!("{} is broken: {story}.", rule.name()),
        Broken::Liveness(_) => story.clone(),
    }
}

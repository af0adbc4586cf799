//! Plays scenarios from files, and reports failed expectations.

use raftarium_sim::gallery::markup;
use raftarium_sim::scenario::{Failure, Place, Played, Scenario};
use raftarium_sim::{Timeline, story};
use serde::Serialize;

use crate::error::Exit;
use crate::io::load::Loaded;
use crate::io::say::{self, Format};
use crate::text;

/// The outcome of a scenario in the JSON output.
#[derive(Serialize)]
struct Report<'a> {
    r#type: &'static str,
    number: u32,
    title: &'a str,
    came_out: bool,
    failure: Option<FailureReport>,
    /// The answers of a lesson that failed.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    failed_answers: Vec<AnswerReport>,
    /// The broken rules, including those that the scenario breaks on purpose.
    broken: Vec<&'static str>,
    hash: Option<String>,
    until_us: u64,
    events: u64,
}

#[derive(Serialize)]
struct FailureReport {
    place: String,
    line: usize,
    at_us: u64,
    reason: String,
}

#[derive(Serialize)]
struct AnswerReport {
    answer: String,
    at_us: u64,
    reason: String,
}

/// Plays a scenario, and prints its outcome. Also plays the answers of a lesson, and prints those that fail.
pub(crate) fn run(loaded: &Loaded, name: &str, format: Format) -> Exit {
    let played = loaded.scenario.play();
    let failed = |(answer, scenario): (_, Scenario)| {
        let failure = scenario.play().err()?;
        Some(AnswerReport { answer, at_us: failure.at.as_micros(), reason: failure.to_string() })
    };
    let answers: Vec<_> =
        loaded.scenario.all_positions().into_iter().map(|it| (it.name(), it.scenario)).filter_map(failed).collect();
    let fails = played.is_err() || !answers.is_empty();
    if format == Format::Json {
        say::json(&report(loaded, &played, answers));
    } else {
        tell(loaded, name, &played);
        tell_answers(&loaded.scenario, &answers);
    }
    if fails { Exit::Found } else { Exit::Fine }
}

/// Prints the outcome of each further scene of a lesson, and the answers that have failed.
fn tell_answers(lesson: &Scenario, failed: &[AnswerReport]) {
    let titles: Vec<&str> = lesson.further_scenes().map(|scene| scene.text.as_str()).collect();
    for title in &titles {
        if failed.iter().all(|report| report.answer != *title) {
            say::line(format_args!("The scene “{}” succeeded.", text::part(title)));
        }
    }

    for AnswerReport { answer, reason, .. } in failed {
        let kind = if titles.contains(&answer.as_str()) { "scene" } else { "answer" };
        say::line(format_args!("The {kind} “{}” failed: {reason}", text::part(answer)));
    }
}

fn timeline(played: &Result<Played, Failure>) -> Option<&Timeline> {
    match played {
        Ok(played) => Some(&played.timeline),
        Err(failure) => failure.timeline.as_deref(),
    }
}

fn report<'a>(loaded: &'a Loaded, played: &Result<Played, Failure>, failed_answers: Vec<AnswerReport>) -> Report<'a> {
    let failure = played.as_ref().err().map(|failure| FailureReport {
        place: failure.place.to_string(),
        line: Scenario::line(&loaded.text, failure.place),
        at_us: failure.at.as_micros(),
        reason: failure.problem.to_string(),
    });
    let timeline = timeline(played);
    let violations = timeline.map(|timeline| timeline.world().violations()).unwrap_or_default();
    let mut broken: Vec<_> = violations.iter().map(|violation| violation.rule).collect();
    broken.sort_unstable();
    broken.dedup();
    Report {
        r#type: "scenario",
        number: loaded.scenario.number,
        title: &loaded.scenario.title,
        came_out: failure.is_none() && failed_answers.is_empty(),
        failure,
        failed_answers,
        broken: broken.into_iter().map(raftarium_sim::Rule::name).collect(),
        hash: timeline.map(|timeline| timeline.hash().to_string()),
        until_us: timeline.map_or(0, |timeline| timeline.now().as_micros()),
        events: timeline.map_or(0, |timeline| timeline.world().steps()),
    }
}

fn tell(loaded: &Loaded, name: &str, played: &Result<Played, Failure>) {
    let Scenario { chapter, look, steps, .. } = &*loaded.scenario;

    // An author's file needs neither a chapter nor an introduction.
    let chapter = if chapter.is_empty() { String::new() } else { format!(" ({})", text::part(chapter)) };
    say::line(format_args!("{}{chapter}", text::part(&loaded.scenario.heading())));
    if !look.is_empty() {
        say::line(text::part(look));
    }

    let Some(timeline) = timeline(played) else { return fails(loaded, name, played) };
    say::line("");
    for record in timeline.records().iter().filter(|record| story::is_command(record)) {
        say::line(format_args!(
            "  {}  {}",
            story::seconds(record.at),
            text::part(&story::sentence(record, timeline.records()))
        ));
    }
    for violation in timeline.world().violations() {
        let (at, rule) = (story::seconds(violation.at), violation.rule.name());
        say::line(format_args!("  {at}  {rule} is broken: {}", text::part(&violation.story)));
    }
    say::line("");
    match played {
        Ok(_) => say::line(format_args!(
            "The scenario succeeded: {} steps, {}, trace {}.",
            steps.len(),
            story::seconds(timeline.now()),
            timeline.hash()
        )),
        Err(_) => fails(loaded, name, played),
    }
}

fn fails(loaded: &Loaded, name: &str, played: &Result<Played, Failure>) {
    let Err(failure) = played else { return };
    let line = Scenario::line(&loaded.text, failure.place);
    say::line(format_args!("The scenario failed. {name}, line {line}: {failure}"));
    if let Place::Step(number) = failure.place
        && let Some(said) = number.checked_sub(1).and_then(|place| loaded.scenario.steps[place].say.as_ref())
    {
        say::line(format_args!("The text of this step: {}", text::part(&markup::plain(said))));
    }
}

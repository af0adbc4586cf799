//! `ask`: answers questions about logs that people write down.

use std::fmt::Display;
use std::path::PathBuf;
use std::time::{Duration, Instant};

use clap::builder::PossibleValuesParser;
use raftarium_sim::core::{EntryId, LogIndex, Term};
use raftarium_sim::outlook::Fate;
use raftarium_sim::whiteboard::{
    self, Answer, EXAMPLES, Form, Harm, Outcome, StepAnswer, Subject, TEXT_MAX, Whiteboard,
};

use crate::error::{Error, Exit};
use crate::io::{input, say};
use crate::{help, values};

const DETAILS: &str = "\
Also tells whether the logs can arise, and what goes wrong when a rule is changed. The text has one line for each server, with the terms of its entries: \
`S1: 1 1 2`. Steps such as `S1 wins with S2`, `partition S1` and `heal` can follow. \
docs/reference/whiteboard.md describes the text. Exits with 1 if the \
logs can't arise, a step is impossible or the search finds harm. Exits with 4 if a line was not understood or an \
answer is \"can't tell\".";

/// The default of `--budget`.
const BUDGET: Duration = Duration::from_secs(30);

const CALLS: &[(&str, &str)] = &[
    ("Ask about three logs", "printf 'S1: 1 2\\nS2: 1\\nS3: 1 3\\n' | raftarium ask -"),
    ("See how entry 2 of term 2 is lost", "raftarium ask --example figure-8 --step 11 --topic 2:2"),
    ("Find out why voters compare terms", "echo 'voters compare: length' | raftarium ask - --topic harm"),
    ("Write an answer for a forum", "raftarium ask logs.txt --format markdown"),
    ("Draw the steps", "raftarium ask --example figure-8 --format svg > figure-8.svg"),
];

/// Tell who can win with some logs, and which entries can be lost
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = after_help())]
pub(crate) struct Options {
    /// A file with logs and steps, or - for the standard input
    #[arg(value_name = "FILE", required_unless_present = "example", value_parser = values::path())]
    file: Option<PathBuf>,
    /// Use one of the whiteboards below instead of a file
    #[arg(long, value_name = "NAME", hide_possible_values = true)]
    #[arg(value_parser = PossibleValuesParser::new(EXAMPLES.iter().map(|example| example.name)))]
    example: Option<String>,
    /// Answer for the moment after N steps and notes. 0 is the start [default: after the last possible step]
    #[arg(long, value_name = "N", value_parser = values::number::<usize>("0 or more"))]
    step: Option<usize>,
    /// The answer to print: elections, origin, an entry as INDEX:TERM, or all. The topic harm searches for the shortest
    /// run in which the changed rules do harm [default: what the text asks]
    #[arg(long, value_name = "TOPIC", value_parser = topic)]
    topic: Option<Topic>,
    /// Stop the search for harm after this time [default: 30s]
    #[arg(long, value_name = "T", value_parser = values::time)]
    budget: Option<Duration>,
    /// Stop the search for harm when it needs this many megabytes [default: 128]
    #[arg(long, value_name = "MB", value_parser = values::within(1..=4_000))]
    memory: Option<u32>,
    /// The form of the answer. Mermaid shows the messages, SVG shows the logs, and `raftarium run` plays the scenario
    /// [default: text]
    #[arg(long, value_name = "FORMAT")]
    format: Option<Format>,
    /// Print one JSON object, also for a refused text
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, Default, clap::ValueEnum)]
enum Format {
    #[default]
    Text,
    Markdown,
    Mermaid,
    Svg,
    Scenario,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Topic {
    About(Subject),
    Harm,
}

/// The output of `--json`.
#[derive(serde::Serialize)]
struct Json<'a> {
    #[serde(flatten)]
    answer: &'a Answer,
    #[serde(skip_serializing_if = "Option::is_none")]
    harm: Option<&'a Harm>,
}

/// The reason why there is no whiteboard.
struct Refusal {
    error: Error,
    line: Option<usize>,
}

fn after_help() -> String {
    let whiteboards = help::table("Whiteboards", EXAMPLES.iter().map(|example| (example.name, example.title)));
    format!("{whiteboards}\n{}", help::examples(CALLS))
}

fn topic(text: &str) -> Result<Topic, &'static str> {
    let entry = || {
        let (index, term) = text.split_once(':')?;
        Some(EntryId::new(LogIndex(index.parse().ok()?), Term(term.parse().ok()?)))
    };
    let subject = match text {
        "harm" => return Ok(Topic::Harm),
        "all" => Subject::All,
        "elections" => Subject::Elections,
        "origin" => Subject::Origin,
        _ => Subject::Entry(
            entry().ok_or("must be elections, origin, harm, all, or an entry as INDEX:TERM, such as 4:2")?,
        ),
    };
    Ok(Topic::About(subject))
}

/// Prints the answers.
///
/// # Errors
///
/// If the options contradict each other, the text is no whiteboard, or the wanted entry or run does not exist.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    options.check()?;
    let whiteboard = options.whiteboard().map_err(|Refusal { error, line }| {
        if options.json {
            let code = if matches!(error, Error::File { .. }) { "unreadable" } else { "malformed" };
            say::json(&serde_json::json!({ "error": { "code": code, "message": error.to_string(), "line": line } }));
        }
        error
    })?;

    let mut answer = whiteboard.answer();
    if !options.has_words() {
        note_unplayed_lines(&options.name(), &answer);
    }

    let harm = options.wants_harm().then(|| options.find_harm(&whiteboard));
    if let Some(harm) = &harm {
        answer.verdict.clone_from(&harm.verdict);
    }

    if options.json {
        say::json(&Json { answer: &answer, harm: harm.as_ref() });
    } else {
        say::text(&options.written(&whiteboard, &answer, harm.as_ref())?);
    }
    Ok(exit(&answer, harm.as_ref()))
}

/// Names the lines that a picture or a scenario leaves out.
fn note_unplayed_lines(file: &str, answer: &Answer) {
    for unread in &answer.unread {
        say::note(format_args!("{file}: line {} was not understood. {}", unread.line, unread.reason));
    }
    if let Some(step) = impossible_step(answer) {
        say::note(format_args!("{file}: line {} is impossible. {}", step.line, step.sentences.join(" ")));
    }
}

impl Options {
    fn check(&self) -> Result<(), Error> {
        let problem = if self.file.is_some() && self.example.is_some() {
            "--example replaces the file, so give only one of them"
        } else if self.json && self.format.is_some() {
            "--json is a format, too, so give only one of --json and --format"
        } else if self.topic.is_some() && (self.json && !self.wants_harm() || !self.has_words()) {
            "--topic is only for the formats text and markdown. With --json, the only topic is harm"
        } else if (self.budget.is_some() || self.memory.is_some()) && !self.wants_harm() {
            "--budget and --memory limit the search for harm, so they need --topic harm"
        } else {
            return Ok(());
        };
        Err(Error::Usage(problem.into()))
    }

    fn wants_harm(&self) -> bool {
        self.topic == Some(Topic::Harm)
    }

    /// Whether the format has the answers and their reasons as sentences.
    fn has_words(&self) -> bool {
        matches!(self.format.unwrap_or_default(), Format::Text | Format::Markdown)
    }

    /// Returns the name of the file or the example, for messages.
    fn name(&self) -> String {
        self.file.as_deref().map(input::name).or_else(|| self.example.clone()).unwrap_or_default()
    }

    /// Returns the error for a problem with the text. The error adds its own full stop.
    fn malformed(&self, sentences: impl Display) -> Error {
        Error::Malformed { given: self.name(), reason: sentences.to_string().trim_end_matches('.').into() }
    }

    fn whiteboard(&self) -> Result<Whiteboard, Refusal> {
        let example = EXAMPLES.iter().find(|example| Some(example.name) == self.example.as_deref());
        let text = match &self.file {
            Some(file) => input::short_text(file, TEXT_MAX).map_err(|error| Refusal { error, line: None })?,
            None => example.expect("clap demands a file or an example").text.into(),
        };

        let board = whiteboard::read(&text).map_err(|error| {
            let place = error.line.map(|line| format!("line {line}: ")).unwrap_or_default();
            Refusal { error: self.malformed(place + &error.problem), line: error.line }
        })?;
        Ok(Whiteboard::at(board, self.step.unwrap_or(usize::MAX)))
    }

    /// Searches until there is a result, or the budget is used up.
    fn find_harm(&self, whiteboard: &Whiteboard) -> Harm {
        let mut search = whiteboard.search_harm();
        if let Some(megabytes) = self.memory {
            search = search.with_memory(megabytes as usize * 1024 * 1024);
        }

        let start = Instant::now();
        while start.elapsed() < self.budget.unwrap_or(BUDGET) {
            if let Some(harm) = search.advance() {
                return harm;
            }
        }
        search.give_up()
    }

    /// Returns the answer in the wanted format.
    fn written(&self, whiteboard: &Whiteboard, answer: &Answer, harm: Option<&Harm>) -> Result<String, Error> {
        let subject = if let Some(Topic::About(subject)) = self.topic { subject } else { Subject::Asked };
        if let Subject::Entry(EntryId { index, term }) = subject
            && !answer.entries.iter().any(|entry| (entry.index, entry.term) == (index, term))
        {
            return Err(Error::Usage(format!("--topic names entry {index} of term {term}, but no log shows it")));
        }

        let write = |form| match harm {
            Some(harm) => whiteboard.write_harm(harm, form),
            None => whiteboard.write(subject, form),
        };
        Ok(match self.format.unwrap_or_default() {
            Format::Text => write(Form::Plain),
            Format::Markdown => write(Form::Markdown { link: None }),
            Format::Mermaid => whiteboard.to_mermaid(),
            Format::Svg => whiteboard.to_svg(),
            Format::Scenario => whiteboard.to_scenario().map_err(|reason| self.malformed(reason))?.to_json(),
        })
    }
}

/// Returns the line after the current step, if that line is impossible.
fn impossible_step(answer: &Answer) -> Option<&StepAnswer> {
    answer.steps.get(answer.step).filter(|step| step.outcome == Outcome::Impossible)
}

fn exit(answer: &Answer, harm: Option<&Harm>) -> Exit {
    // An unread line can change every answer, and can be the reason why a later step is impossible.
    if !answer.unread.is_empty() {
        return Exit::Unknown;
    }
    if answer.possible == Some(false) || impossible_step(answer).is_some() {
        return Exit::Found;
    }
    if let Some(harm) = harm {
        return match harm.found {
            Some(true) => Exit::Found,
            Some(false) => Exit::Fine,
            None => Exit::Unknown,
        };
    }

    let is_incomplete = answer.possible.is_none()
        || answer.servers.iter().any(|server| server.can_win.is_none())
        || answer.entries.iter().any(|entry| entry.fate == Fate::Unknown);
    if is_incomplete { Exit::Unknown } else { Exit::Fine }
}

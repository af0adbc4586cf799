//! `check`: finds the first impossible step in recorded runs.

use std::fs::OpenOptions;
use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use clap::ValueHint;
use raftarium_observe::check::{Doubt, Excuse, Finding, Recording, Test};
use raftarium_sim::story::{count, seconds};
use raftarium_sim::{Rule, Timeline};
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::io::save::check_folder;
use crate::io::{input, recordings, say};
use crate::text::part;
use crate::{help, values};

/// The number of doubts in the text for each file.
const DOUBTS: usize = 3;

const DETAILS: &str = "\
Reads traces of etcd's library, messages with the fields of the paper's Figure 2, and flight recordings. Exits \
with 0 if nothing is found, with 1 if a rule is broken, and with 3 if a file is unreadable.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Check one run", "raftarium check run.jsonl"),
    (
        "Check the runs of a course, and keep the failing tests",
        "raftarium check */run.jsonl --json --out moments > results.jsonl",
    ),
];

/// Find the first impossible step in a recorded run of any Raft
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A recording, or - for the standard input
    #[arg(value_name = "FILE", required = true, value_parser = values::path())]
    files: Vec<PathBuf>,
    /// Save each failing test in this folder, as a file for the page
    #[arg(long, value_name = "FOLDER", value_parser = values::path(), value_hint = ValueHint::DirPath)]
    out: Option<PathBuf>,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// The result for one file.
#[derive(Default, Serialize)]
struct Report {
    r#type: &'static str,
    file: String,
    /// `clean`, `broken` or `unreadable`.
    verdict: &'static str,
    error: Option<String>,
    messages: usize,
    tests: usize,
    servers: usize,
    broken: Vec<Broken>,
    doubts: Vec<Doubt>,
    notes: Vec<String>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Broken {
    Line {
        test: usize,
        server: String,
        #[serde(flatten)]
        finding: Finding,
        saved: Option<String>,
    },
    /// A flight recording has no lines.
    Moment { rule: Rule, at: String, story: String },
}

/// Checks each file. An unreadable one does not stop the others.
///
/// # Errors
///
/// The error of the last unreadable file.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    options.out.iter().try_for_each(|folder| check_folder(folder))?;
    let is_flight = |path: &PathBuf| path.extension().is_some_and(|ending| ending == "flight");
    // The flight recordings of a cluster belong together.
    let groups: Vec<_> = options.files.chunk_by(|one, other| is_flight(one) && is_flight(other)).collect();
    let (mut exit, mut failure) = (Exit::Fine, None);
    for paths in &groups {
        let path = &paths[0];
        let checked =
            if path.is_dir() || is_flight(path) { check_flight(paths) } else { check(path, options.out.as_deref()) };
        let report = match checked {
            Ok(report) if report.broken.is_empty() => Report { verdict: "clean", ..report },
            Ok(report) => {
                exit = Exit::Found;
                Report { verdict: "broken", ..report }
            }
            Err(error) => {
                let text = error.to_string();
                failure.replace(error).iter().for_each(say::error);
                Report { verdict: "unreadable", error: Some(text), ..Report::default() }
            }
        };
        let report = Report { r#type: "check", file: input::name(path), ..report };
        if options.json {
            say::json(&report);
        } else if report.error.is_none() {
            if groups.len() > 1 {
                say::text(&format!("{}: ", part(&report.file)));
            }
            print(&report);
        }
    }
    if exit == Exit::Found && !options.json {
        say::note("To see the moment, drop the file on the lab of the page.");
    }
    failure.map_or(Ok(exit), Err)
}

fn check(path: &Path, out: Option<&Path>) -> Result<Report, Error> {
    let text = input::text(path)?;
    let read = Recording::read(&text)
        .map_err(|error| Error::Malformed { given: input::name(path), reason: error.to_string() });
    let Recording { tests, notes, .. } = read?;
    let mut report = Report { tests: tests.len(), notes, ..Report::default() };
    for (test, number) in tests.iter().zip(1..) {
        report.messages += test.messages();
        report.servers = report.servers.max(test.names.len());
        let verdict = test.check();
        report.doubts.extend(verdict.doubts);
        if let Some(finding) = verdict.broken {
            let name = format!("{}-test-{number}", path.file_stem().unwrap_or_default().display());
            let saved = out.map(|folder| save(folder, name.trim_start_matches('-'), &text, test)).transpose()?;
            let server = test.names[usize::from(finding.server.0)].clone();
            report.broken.push(Broken::Line { test: number, server, finding, saved });
        }
    }
    Ok(report)
}

/// Saves the lines of one test in a new file, and returns its path. Empty lines keep the numbers of the others.
fn save(folder: &Path, name: &str, text: &str, test: &Test) -> Result<String, Error> {
    let lines = test.lines();
    let own = text.split_inclusive('\n').zip(1..=*lines.end());
    let own: String = own.map(|(line, number)| if lines.contains(&number) { line } else { "\n" }).collect();
    let (mut path, mut copies) = (folder.join(format!("{name}.jsonl")), 1);
    loop {
        let file =
            std::fs::create_dir_all(folder).and_then(|()| OpenOptions::new().write(true).create_new(true).open(&path));
        match file.and_then(|mut file| file.write_all(own.as_bytes())) {
            Ok(()) => return Ok(path.display().to_string()),
            // The recordings of many students have the same name.
            Err(error) if error.kind() == ErrorKind::AlreadyExists && folder.is_dir() => copies += 1,
            Err(source) => return Err(Error::File { doing: "writing", path, source }),
        }
        path = folder.join(format!("{name}-{copies}.jsonl"));
    }
}

fn check_flight(paths: &[PathBuf]) -> Result<Report, Error> {
    let malformed = |reason: String| Error::Malformed { given: input::name(&paths[0]), reason };
    let files = recordings::files(&paths[0], &paths[1..])?;
    let files = files.ok_or_else(|| malformed("this is no recording of a server".to_owned()))?;
    let replay = Timeline::of_recordings(files).map_err(|error| malformed(error.to_string()))?;
    let (mut driver, mut messages) = (replay.driver(), 0);
    driver.run_until(replay.end, |record| {
        messages += usize::from(matches!(record.what, raftarium_sim::TraceEvent::Sent { .. }))
    });
    let first = driver.world().violations().iter().take(1);
    let broken =
        first.map(|it| Broken::Moment { rule: it.rule, at: seconds(it.at), story: it.story.clone() }).collect();
    let servers = driver.world().setup().servers as usize;
    Ok(Report { messages, tests: 1, servers, broken, notes: replay.notes, ..Report::default() })
}

fn print(report: &Report) {
    let sizes = [
        (report.messages, "message", "messages"),
        (report.tests, "test", "tests"),
        (report.servers, "server", "servers"),
    ];
    say::line(sizes.map(|(number, one, many)| count(number as u64, one, many)).join(", "));
    for broken in &report.broken {
        match broken {
            Broken::Line { test, finding: Finding { line, rule, story, harm, contradicts, .. }, saved, .. } => {
                say::line(format_args!("Test {test}, line {line}: {} is broken.\n  {story}\n  {harm}", rule.name()));
                contradicts.iter().for_each(|line| say::line(format_args!("  Compare line {line}.")));
                saved.iter().for_each(|path| say::line(format_args!("  Saved as {}", part(path))));
            }
            Broken::Moment { rule, at, story } => {
                say::line(format_args!("At {at}: {} is broken.\n  {story}", rule.name()))
            }
        }
    }
    if report.broken.is_empty() {
        say::line("Nothing found.");
    }
    for Doubt { line, story, excuse } in report.doubts.iter().take(DOUBTS) {
        let excuse = match excuse {
            Excuse::Order => "the order of the lines",
            Excuse::Restart => "a restart",
        };
        say::line(format_args!("Line {line} looks wrong, but {excuse} can explain it.\n  {story}"));
    }
    if report.doubts.len() > DOUBTS {
        say::line(format_args!("--json lists all {} such lines.", report.doubts.len()));
    }
    report.notes.iter().for_each(say::line);
}

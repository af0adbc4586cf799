//! Finds the messages that nobody has understood, and that can be the real cause.
//!
//! Any fault can make a server seem stopped, stalled or cut off. So an unknown error of such a server weighs more than
//! the symptom. Lines that can't concern Raft have a meaning, and never count here.

use super::candidate::{Candidate, Proof, mark};
use super::case::Case;
use super::certainty::certainty;
use super::warnings::Warning;
use crate::explain::model::answer::Code;
use crate::explain::model::fact::Failure;
use crate::explain::model::fault::Depth;
use crate::explain::model::incident::Diagnosis;
use crate::explain::model::server::ServerId;
use crate::explain::model::words::{list, with_capitals};
use crate::explain::read::line::Level;
use crate::moment::{Duration, Span};

/// A request ends with one of these errors if a program has stopped.
const ENDED: [&str; 4] = ["context canceled", "session shutdown", "transport is closing", "<nil>"];
/// A message that began this long before a trouble didn't cause it.
const OLD: Duration = Duration::seconds(60);
/// A fault can first show this long after a restart.
const LATE: Duration = Duration::seconds(5);

/// Returns an unknown message that leaves a cause unproved.
pub(super) fn beside<'w>(case: &Case<'_>, cause: &Candidate<'_>, warnings: &'w [Warning]) -> Option<&'w Warning> {
    let counts = |warning: &&Warning| {
        let is_own = !blamed_writers(case, cause, warning).is_empty();
        match cause.depth() {
            // A named fault makes its server panic in many ways, and other servers pass its error on.
            Depth::Named | Depth::Root if warning.level == Level::Fatal => !is_own,
            Depth::Named | Depth::Root => {
                (is_own || warning.level == Level::Error)
                    && !cause.lines.iter().any(|line| line.text.contains(error(warning)))
            }
            _ => is_own || warning.level >= Level::Error,
        }
    };
    suspects(case, warnings).find(counts)
}

/// Returns the answer "can't tell" if a server with a mere symptom panics, or repeats an unknown error.
pub(super) fn instead_of(case: &Case<'_>, symptom: &Candidate<'_>, warnings: &[Warning]) -> Option<Diagnosis> {
    let is_own = |warning: &&Warning| !blamed_writers(case, symptom, warning).is_empty();
    let is_recent = |warning: &&Warning| warning.last.is_none_or(|last| last >= case.core.start - LATE);
    let own = Vec::from_iter(suspects(case, warnings).filter(is_own).filter(is_recent));

    let warning = own.first().filter(|_| symptom.depth() == Depth::Symptom)?;
    if warning.level < Level::Fatal && own.iter().map(|warning| warning.count).sum::<u64>() < 2 {
        return None;
    }

    let servers = blamed_writers(case, symptom, warning);
    let names = list(servers.iter().map(|server| case.label(*server)));
    let span = Span { start: warning.example.at, end: warning.last.unwrap_or(warning.example.at) };
    Some(Diagnosis {
        code: Code::NotInLog,
        text: with_capitals(&format!(
            "{names} wrote a message that Raftarium doesn't know, and that can be the cause: “{}”",
            warning.text
        )),
        certainty: certainty(Code::NotInLog, Proof::Hinted, &[]),
        servers: servers.iter().map(|server| server.index()).collect(),
        measured: None,
        lines: vec![warning.example.clone()],
        against: Vec::new(),
        steps: Vec::new(),
        marks: servers.iter().map(|server| mark(*server, span, "unknown message")).collect(),
        collect_next: vec![format!("this message in the manual and the bug reports of {}", case.cluster.system)],
    })
}

/// Returns the unknown messages that began with this trouble, the gravest first.
fn suspects<'w>(case: &Case<'_>, warnings: &'w [Warning]) -> impl Iterator<Item = &'w Warning> {
    let new = Span { start: case.span.start - OLD, end: case.span.end + LATE };
    warnings.iter().filter(move |warning| is_strange(warning) && warning.first.is_none_or(|first| new.contains(first)))
}

/// Whether the catalogue lacks a message, and it doesn't just report a missing server.
pub(super) fn is_strange(warning: &Warning) -> bool {
    let error = error(warning);
    let misses_server = ENDED.iter().any(|end| error.contains(end)) || Failure::of(error) != Failure::Other;

    match warning.level {
        _ if warning.meaning.is_some() => false,
        // A signal comes from outside.
        Level::Fatal => !warning.text.starts_with("SIG"),
        level => level >= Level::Warning && !warning.explained && !misses_server,
    }
}

/// Returns the innermost error of a message.
fn error(warning: &Warning) -> &str {
    warning.text.rsplit(": ").next().unwrap_or_default()
}

fn blamed_writers(case: &Case<'_>, cause: &Candidate<'_>, warning: &Warning) -> Vec<ServerId> {
    cause.servers.iter().copied().filter(|server| warning.servers.contains(&case.server(*server).label)).collect()
}

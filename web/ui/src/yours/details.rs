//! The lines for and against each cause, the remedy, and the other warnings.
//!
//! Each part shows its start, and folds the rest.

use raftarium_observe::{Certainty, Code, Incident, Level, Quote, Step, Warning};
use raftarium_readers::logs::Report;
use yew::prelude::*;

use crate::state::Dispatch;
use crate::widgets::count;
use crate::yours::answer::copy;

/// More lines of a cause than this are folded away.
const LINES: usize = 3;
/// A remedy with more steps than this shows only its first one.
const STEPS: usize = 3;
/// The number of unexplained warnings that stand beside the lines of a cause.
const SUSPECTS: usize = 2;

/// Returns content that opens with a click on its summary.
pub(super) fn fold(summary: &str, content: Html) -> Html {
    html! { <details><summary>{ summary }</summary>{ content }</details> }
}

/// Returns the heading of a part. With two causes, it names the cause.
fn heading(words: &str, place: usize, causes: usize) -> Html {
    let which = match (causes, place) {
        (..=1, _) => "",
        (_, 0) => " (first cause)",
        _ => " (second cause)",
    };
    html! { <h3>{ words }{ which }</h3> }
}

/// Returns the steps against each cause.
pub(super) fn remedy(dispatch: &Dispatch, incident: Option<&Incident>) -> Html {
    let causes = incident.map_or(&[][..], |incident| &incident.causes);
    let with_steps = causes.iter().enumerate().filter(|(_, cause)| !cause.steps.is_empty());

    with_steps.map(|(place, cause)| plan(dispatch, &cause.steps, place, causes.len())).collect()
}

/// Returns the steps against the cause at `place` among so many `causes`. A long plan shows only its first step.
pub(super) fn plan(dispatch: &Dispatch, all: &[Step], place: usize, causes: usize) -> Html {
    let (first, more) = all.split_at(if all.len() > STEPS { 1 } else { all.len() });
    let summary = format!("{} more steps. Read them before you begin", more.len());

    html! {
        <section class="part">
            { heading(if more.is_empty() { "What to do" } else { "What to do first" }, place, causes) }
            if all.iter().any(|step| step.untried) {
                <p class="aside doubt">{ Step::UNTRIED }</p>
            }
            { steps(dispatch, first, 1) }
            if !more.is_empty() {
                { fold(&summary, steps(dispatch, more, 2)) }
            }
        </section>
    }
}

fn steps(dispatch: &Dispatch, steps: &[Step], start: usize) -> Html {
    let items = steps.iter().zip(start..).map(|(it, number)| step(dispatch, it, number));
    html! { <ol class="steps" start={start.to_string()}>{ for items }</ol> }
}

fn step(dispatch: &Dispatch, step: &Step, number: usize) -> Html {
    let commands = step.commands.join("\n");
    let label = format!("Copy the commands of step {number}");
    let onclick = {
        let (dispatch, commands) = (dispatch.clone(), commands.clone());
        Callback::from(move |_: MouseEvent| copy(&dispatch, &commands, "The commands were copied."))
    };
    html! {
        <li>
            { &step.text }
            // People must read this before the command.
            if let Some(loses) = &step.loses {
                <p class="loses"><strong>{ "You lose " }</strong>{ loses }{ "." }</p>
            }
            if !commands.is_empty() {
                <div class="commands">
                    <pre>{ commands }</pre>
                    <button type="button" class="button small" aria-label={label} {onclick}>{ "Copy" }</button>
                </div>
            }
        </li>
    }
}

/// Returns the lines for and against each cause.
pub(super) fn proof(report: &Report, chosen: usize) -> Html {
    let of_incident = report.incidents.get(chosen).into_iter().flat_map(|incident| &incident.causes);
    let mut causes = Vec::from_iter(of_incident.map(|it| (it.certainty, &it.lines[..], &it.against[..])));

    // The report's own cause can quote more than its incident does, such as an unexplained error beside a handover.
    if chosen == report.main {
        let against = causes.first().map_or(&[][..], |(.., against)| against);
        causes.splice(..causes.len().min(1), [(report.cause.certainty, &report.lines[..], against)]);
    }

    let parts = causes.iter().enumerate().flat_map(|(place, &(certainty, lines, against))| {
        let words = match certainty {
            Certainty::Proved => "Proved by these lines",
            Certainty::Likely => "Likely, because of these lines",
            Certainty::Unknown => "Known from these lines",
        };
        [(place, words, lines), (place, "These lines speak against it", against)]
    });
    let parts = parts.filter(|(.., lines)| !lines.is_empty()).map(|(place, words, lines)| {
        let lines = Vec::from_iter(lines);
        let (first, more) = lines.split_at(LINES.min(lines.len()));
        html! {
            <section class="part">
                { heading(words, place, causes.len()) }
                { quotes(report, first) }
                if !more.is_empty() {
                    { fold(&count(more.len() as u64, "more line", "more lines"), quotes(report, more)) }
                }
            </section>
        }
    });
    parts.collect()
}

/// Returns log lines as a table, with names in place of ids. The tooltip has the line as it was written.
pub(super) fn quotes(report: &Report, lines: &[&Quote]) -> Html {
    let row = |line: &&Quote| {
        let event = report.events.iter().find(|event| event.line.line == line.line && event.line.file == line.file);
        let name = event.and_then(|event| report.servers.get(event.server)).map(|lane| lane.short_name.clone());
        html! {
            <tr title={line.text.clone()}>
                <td>{ name }</td>
                <td>{ format!("{}:{}", line.file, line.line) }</td>
                <td>{ line.at.clock() }</td>
                <td>{ report.short_form(&line.text) }</td>
            </tr>
        }
    };
    html! { <table class="log-lines">{ for lines.iter().map(row) }</table> }
}

/// Returns the unexplained lines that can matter more than the cause: panics, or all lines if it is unknown.
pub(super) fn suspects(report: &Report) -> Html {
    let is_unknown = report.cause.code == Code::NotInLog;
    let all = report.warnings.iter().filter(|it| !it.explained && (is_unknown || it.level == Level::Fatal));
    let first = Vec::from_iter(all.take(SUSPECTS));

    html! {
        if !first.is_empty() {
            <section class="part"><h3>{ "Not explained" }</h3>{ list(report, &first) }</section>
        }
    }
}

/// Returns a fold for the unexplained warnings, and one for the others.
pub(super) fn warnings(report: &Report) -> Html {
    let (explained, open): (Vec<&Warning>, Vec<&Warning>) = report.warnings.iter().partition(|it| it.explained);
    let groups = [("Unexplained warnings", open), ("Explained or harmless warnings", explained)];

    let folds = groups
        .iter()
        .filter(|(_, all)| !all.is_empty())
        .map(|(words, all)| fold(&format!("{words}: {}", count(all.len() as u64, "kind", "kinds")), list(report, all)));
    folds.collect()
}

fn list(report: &Report, warnings: &[&Warning]) -> Html {
    html! { <ul class="warnings">{ for warnings.iter().map(|it| warning(report, it)) }</ul> }
}

fn warning(report: &Report, warning: &Warning) -> Html {
    let Warning { example, message, first, last, .. } = warning;
    let (class, level) = match warning.level {
        Level::Fatal => ("level fatal", "Fatal"),
        Level::Error => ("level", "Error"),
        Level::Unknown => ("level", "Unknown"),
        _ => ("level", "Warning"),
    };
    let time = first.zip(*last).map(|(first, last)| match first {
        _ if first == last => first.clock(),
        _ if first.day() == last.day() => format!("{} to {}", first.clock(), last.clock()),
        _ => format!("{}, {} to {}, {}", first.day(), first.clock(), last.day(), last.clock()),
    });
    let facts = [count(warning.count, "line", "lines"), warning.servers.join(", "), time.unwrap_or_default()];
    let facts = facts.into_iter().chain([format!("{}:{}", example.file, example.line)]).filter(|fact| !fact.is_empty());
    html! {
        <li>
            <span {class}>{ level }</span>
            <code title={example.text.clone()}>{ report.short_form(message) }</code>
            <small>{ facts.collect::<Vec<_>>().join(" · ") }</small>
        </li>
    }
}

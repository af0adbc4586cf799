//! Describes the leaders, the committed entries and the answers of a link. The recorder and the test share this file.

use std::fmt::Write;

use raftarium_sim::core::{Event, LogIndex, NodeId};
use raftarium_sim::{Answer, Driver, EntryView, KeyOutput, Shared, TraceEvent};

/// Plays a link up to its moment. Returns its leaders, its committed entries and its answers, with times in microseconds.
pub(crate) fn outcome(link: &str) -> [String; 3] {
    let Shared { run, at, .. } = Shared::from_link(link).expect("a valid link");
    let mut driver = Driver::new(run).expect("a valid run");
    let [mut leaders, mut entries, mut answers] = [String::new(), String::new(), String::new()];
    let (mut committed, mut records) = (LogIndex(0), Vec::new());
    while driver.step(at.expect("a link to a moment"), |record| records.push(record.clone())) {
        for record in records.drain(..) {
            let at = record.at.as_micros();
            match record.what {
                TraceEvent::Node { server, event: Event::BecameLeader { term } } => {
                    _ = write!(leaders, "{server} {}@{at};", term.0);
                }
                TraceEvent::Node { server, event: Event::Committed { through } } if through.index > committed => {
                    let view = driver.world().view();
                    let log = &view.servers.iter().find(|one| one.id == server).expect("it has committed").log;
                    for entry in log.iter().filter(|one| one.id.index > committed && one.id.index <= through.index) {
                        _ = write!(entries, "{}.{}{}@{at};", entry.id.index.0, entry.id.term.0, content(entry));
                    }
                    committed = through.index;
                }
                TraceEvent::Answered { request, answer, .. } => {
                    _ = write!(answers, "{} {}@{at};", request.0, said(&answer));
                }
                TraceEvent::TimedOut { request, .. } => _ = write!(answers, "{} timeout@{at};", request.0),
                _ => {}
            }
        }
    }
    [leaders, entries, answers]
}

fn content(entry: &EntryView) -> String {
    let ids = |ids: &[NodeId]| ids.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(",");
    match (&entry.op, &entry.membership) {
        (Some(op), _) => format!(" {op}"),
        (_, Some(members)) => {
            format!(" {}/{}/{}", ids(members.voters()), ids(members.outgoing()), ids(members.learners()))
        }
        (None, None) => String::new(),
    }
}

fn said(answer: &Answer) -> String {
    let value = |result: &KeyOutput| match result {
        KeyOutput::Value(value) => format!("={}", value.as_deref().unwrap_or_default()),
        other => format!("{other:?}"),
    };
    match answer {
        Answer::Committed { entry, result } => format!("{}.{} {}", entry.index.0, entry.term.0, value(result)),
        Answer::Read { server, result, .. } => format!("{server} {}", value(result)),
        refusal => format!("{refusal:?}").split(' ').next().unwrap_or_default().to_owned(),
    }
}

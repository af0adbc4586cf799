//! The report for people and programs.

use serde::Serialize;

use crate::explain::answer::{Certainty, Code};
use crate::explain::causes::{self, length};
use crate::explain::clocks;
use crate::explain::fact::Fact;
use crate::explain::incident::{Incident, Settings};
use crate::explain::leadership::{Gap, Reign, Reigns, State};
use crate::explain::read::Log;
use crate::explain::read::Reading;
use crate::explain::record::Record;
use crate::explain::servers::Servers;
use crate::explain::systems::System;
use crate::explain::warnings::{self, Warning};
use crate::moment::Moment;

/// The answer to "Why did my cluster have no leader?".
///
/// As JSON, times have the form `2025-03-11T19:18:06.113000`, as in the logs and without a zone. Logs without a year are
/// in the year 2000.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Report {
    /// The program that wrote the logs: `etcd 3.4.23`.
    pub system: String,
    /// How long there was no leader: `No leader for 2.1 s`.
    pub headline: String,
    /// The times without a leader, in their order.
    pub gaps: Vec<Outage>,
    /// The cause of the longest gap.
    pub cause: Why,
    /// The lines that prove the cause: `a.log:5`.
    pub evidence: Vec<String>,
    /// The remedy. It can be empty.
    pub remedy: String,
    /// The next things to look at, if the logs can't show the cause.
    pub collect_next: Vec<String>,
    /// The same lines as `evidence`, with their texts.
    pub lines: Vec<Quote>,
    /// The servers, with what they did.
    pub servers: Vec<Lane>,
    /// The files that say nothing about Raft.
    pub unused: Vec<String>,
    /// Whether the logs have a year.
    pub has_year: bool,
    /// Each outage with its own cause, and other trouble, in order of time.
    pub incidents: Vec<Incident>,
    /// The cluster's size and timeouts, as far as the logs show them.
    pub settings: Settings,
    /// All warnings, errors and panics, grouped by their text. The unexplained ones come first, the gravest on top.
    pub warnings: Vec<Warning>,
    /// How well each file was understood.
    pub files: Vec<Reading>,
    /// The lines that say something about a server, in order of time. If there are very many, those near the longest gap.
    #[serde(skip)]
    pub events: Vec<Event>,
}

/// A cause.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Why {
    /// The kind of cause.
    pub code: Code,
    /// The cause in one or two sentences.
    pub text: String,
    /// How sure it is.
    pub certainty: Certainty,
}

/// A time without a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Outage {
    /// When the leader was lost. `None` if it was before these logs.
    pub from: Option<Moment>,
    /// When the next leader was elected. `None` if it isn't in these logs.
    pub to: Option<Moment>,
}

/// A line of a log.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Quote {
    /// The name of the file.
    pub file: String,
    /// The number of the line, from 1.
    pub line: u32,
    /// The time on the clock of the first server.
    pub at: Moment,
    /// The line, up to 400 characters.
    pub text: String,
}

/// A line about a server.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Event {
    /// The place of the server in [`Report::servers`].
    pub server: usize,
    /// The line.
    pub line: Quote,
}

/// The history of one server.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Lane {
    /// The name of the server.
    pub name: String,
    /// All its names and addresses.
    #[serde(skip)]
    pub(crate) names: Vec<String>,
    /// Whether one of the logs comes from it.
    pub has_log: bool,
    /// By how many microseconds its clock was behind the one of the first server.
    pub behind: i64,
    /// What it did, in order.
    pub stretches: Vec<Stretch>,
}

/// A time in which a server's role stays the same.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Stretch {
    /// The start.
    pub from: Moment,
    /// The end.
    pub to: Moment,
    /// The role.
    pub state: Doing,
    /// Raft's term, if the log has it.
    pub term: Option<u64>,
}

/// What a server does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Doing {
    /// The log doesn't say it.
    Unknown,
    /// It leads the cluster.
    Leads,
    /// It still believes that it leads, but the others have given it up.
    Replaced,
    /// It follows a leader.
    Follows,
    /// It has no leader, and may ask for votes.
    Alone,
    /// Its program doesn't run.
    Down,
}

/// None of the logs is of a known system.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("this is no log of etcd, Consul, Vault, Nomad or rqlite")]
pub struct UnknownLogs {
    /// The first lines that nobody understood.
    pub lines: Vec<String>,
}

impl Serialize for Moment {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Explains the logs of a cluster. They can be of one server or several, in any order.
///
/// # Errors
///
/// [`UnknownLogs`] if no line says anything about Raft.
pub fn explain(mut logs: Vec<Log>) -> Result<Report, UnknownLogs> {
    for log in &mut logs {
        log.finish();
    }
    if let Some(dated) = logs.iter().filter_map(|log| log.dated).max() {
        logs.iter_mut().for_each(|log| log.date(dated));
    }
    let Some(system) = logs.iter().filter_map(|log| log.system).max() else {
        return Err(UnknownLogs { lines: logs.into_iter().flat_map(|log| log.odd).take(3).collect() });
    };
    let names: Vec<String> = logs.iter().map(|log| log.name.clone()).collect();
    let exact = logs.iter().all(|log| log.digits > 0);
    let has_year = logs.iter().any(|log| log.has_year && log.span.is_some());
    let unused = logs.iter().filter(|log| log.system.is_none() && log.writers.is_empty()).map(|log| log.name.clone());
    let unused = unused.collect();
    let files = logs.iter().map(Log::reading).collect();
    let mut servers = Servers::new(logs);
    let shifts = clocks::align(&mut servers, exact);
    let reigns = Reigns::new(&servers);
    let cause = causes::explain(&servers, &reigns, system);
    let quote = |record: &Record| Quote {
        file: names[record.place.file as usize].clone(),
        line: record.place.line,
        at: record.at,
        text: record.text.to_string(),
    };
    let lines: Vec<Quote> = cause.evidence.iter().map(quote).collect();
    Ok(Report {
        system: named(system, &servers),
        headline: headline(&reigns.gaps, &servers),
        gaps: reigns.gaps.iter().map(|gap| Outage { from: gap.from, to: gap.to }).collect(),
        cause: Why { code: cause.code, text: cause.text, certainty: cause.certainty },
        evidence: lines.iter().map(|line| format!("{}:{}", line.file, line.line)).collect(),
        remedy: cause.remedy,
        collect_next: cause.next,
        lines,
        servers: lanes(&servers, &reigns, &shifts),
        unused,
        has_year,
        incidents: Vec::new(),
        settings: Settings::default(),
        warnings: warnings::list(&servers, &names, &[]),
        files,
        events: events(&servers, &reigns, quote),
    })
}

/// The number of lines for the page.
const EVENTS: usize = 5000;

fn events(servers: &Servers, reigns: &Reigns, quote: impl Fn(&Record) -> Quote) -> Vec<Event> {
    let all = servers.all.iter().enumerate();
    let mut lines: Vec<(usize, &Record)> =
        all.flat_map(|(server, of)| of.records.iter().map(move |record| (server, record))).collect();
    // The time of this fact is that of an older line.
    lines.retain(|(_, record)| record.fact != Fact::Ran);
    if lines.len() > EVENTS {
        let middle = reigns.gaps.iter().filter_map(|gap| gap.from.or(gap.to)).min();
        let distance = |at: Moment| middle.map_or(at.0, |middle| (at.0 - middle.0).abs());
        lines.sort_by_key(|(_, record)| distance(record.at));
        lines.truncate(EVENTS);
    }
    lines.sort_by_key(|(_, record)| (record.at, record.place));
    // A line can have several facts.
    lines.dedup_by_key(|(_, record)| record.place);
    lines.into_iter().map(|(server, record)| Event { server, line: quote(record) }).collect()
}

fn named(system: System, servers: &Servers) -> String {
    let versions = servers.records().find_map(|record| match &record.fact {
        Fact::Version(version) => Some(version),
        _ => None,
    });
    versions.map_or_else(|| system.to_string(), |version| format!("{system} {version}"))
}

fn headline(gaps: &[Gap], servers: &Servers) -> String {
    // Others may have had a leader.
    let mut logs = servers.all.iter().filter(|server| server.has_log);
    let alone = logs.next().filter(|_| logs.next().is_none());
    let none = alone.map_or_else(|| "No leader".to_owned(), |server| format!("{} saw no leader", server.label));
    let lengths = gaps.iter().filter_map(|gap| Some(gap.to?.0 - gap.from?.0));
    let (count, sum) = (gaps.len(), lengths.clone().sum::<i64>());
    let closed = lengths.count() == count;
    match (gaps.first(), count) {
        (None, _) => "These logs show no time without a leader".to_owned(),
        (Some(Gap { from: Some(from), to: None }), 1) => format!("{none} since {}", from.clock()),
        (Some(Gap { from: None, to: Some(to) }), 1) => format!("{none} until {}", to.clock()),
        (_, 1) if !closed => "No leader in all of this time".to_owned(),
        (_, 1) => format!("No leader for {}", length(sum)),
        _ if closed => format!("{count} times without a leader, {} together", length(sum)),
        _ => format!("{count} times without a leader"),
    }
}

fn lanes(servers: &Servers, reigns: &Reigns, shifts: &[i64]) -> Vec<Lane> {
    let doing = |state| match state {
        State::Unknown => Doing::Unknown,
        State::Leads => Doing::Leads,
        State::Follows(_) => Doing::Follows,
        State::Without => Doing::Alone,
        State::Down => Doing::Down,
    };
    let rows = servers.all.iter().zip(&reigns.spans).zip(shifts).enumerate();
    rows.map(|(index, ((server, spans), &behind))| {
        let mut stretches = Vec::new();
        for span in spans {
            let mut stretch = Stretch { from: span.from, to: span.to, state: doing(span.state), term: span.term };
            // The others may have given it up long before it notices.
            let of_span = |reign: &&Reign| reign.leader == index && reign.from <= span.from && span.from <= reign.to;
            let reign = reigns.reigns.iter().rev().find(of_span).filter(|_| span.state == State::Leads);
            if let Some(end) = reign.map(|reign| reign.to).filter(|end| *end < span.to) {
                stretches.push(Stretch { to: end, ..stretch.clone() });
                stretch = Stretch { from: end, state: Doing::Replaced, ..stretch };
            }
            stretches.push(stretch);
        }
        // A quiet server still works, unless the others miss it.
        if let Some(last) = stretches.last_mut().filter(|last| matches!(last.state, Doing::Leads | Doing::Follows)) {
            let is_missed = servers.records().any(|record| {
                let Fact::Unreachable { peer, .. } = &record.fact else { return false };
                record.until > last.to && servers.find(peer) == Some(index)
            });
            let reign = reigns.reigns.iter().rev().find(|reign| reign.from <= last.to);
            if let Some(reign) = reign.filter(|_| !is_missed) {
                last.to = last.to.max(reign.to);
            }
        }
        Lane {
            name: server.label.clone(),
            names: server.names.iter().map(ToString::to_string).collect(),
            has_log: server.has_log,
            behind,
            stretches,
        }
    })
    .collect()
}

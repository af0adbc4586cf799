//! The report for people and programs. [`explain`] runs all lower layers, and fills its fields.
//!
//! `screen` prints its most urgent part, and `text` prints all of it, with `steps`, `warnings` and `chart`. `hide` removes
//! its names and `hosts`, and `labels` shortens them. They read only the finished report, and decide nothing.

mod chart;
mod hide;
mod hosts;
mod labels;
mod screen;
pub(crate) mod steps;
mod text;
pub(crate) mod warnings;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::explain::diagnose::findings;
use crate::explain::diagnose::summary::Summary;
use crate::explain::diagnose::warnings::{Warning, mark_quoted};
use crate::explain::model::answer::{Certainty, Code, Ending, Outcome};
use crate::explain::model::fact::Fact;
use crate::explain::model::incident::{Effect, Incident, Settings};
use crate::explain::model::quote::Quote;
use crate::explain::model::server::ServerId;
use crate::explain::model::step::Step;
use crate::explain::model::system::System;
use crate::explain::read::{Log, Reading};
use crate::explain::remedy;
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::leadership::Leadership;
use crate::explain::timeline::servers::Servers;
use crate::explain::timeline::states::State;
use crate::explain::timeline::troubles;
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
    /// Whether a server of this program can run and be sealed, as in Vault.
    #[serde(skip)]
    has_seal: bool,
    /// The first sentence of the answer, without its full stop: `At the end of the logs, the cluster has no leader`.
    /// It always agrees with [`outcome`](Self::outcome).
    pub state: String,
    /// The harm of the main incident if it is an outage: `No leader for 2.1 s`. Otherwise, it equals `state`.
    pub headline: String,
    outcome: Outcome,
    /// Whether the logs end with a leader or in an outage.
    pub ending: Ending,
    /// The times without a leader, in their order.
    pub gaps: Vec<Outage>,
    /// The cause of the main incident.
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
    /// The place of the incident that still lasts, or else of the gravest one.
    #[serde(rename = "main_incident")]
    main: Option<usize>,
    /// The cluster's size and timeouts, as far as the logs show them.
    pub settings: Settings,
    /// All warnings, errors and panics, grouped by their text. The unexplained ones come first, the gravest on top.
    pub warnings: Vec<Warning>,
    /// How well each file was understood.
    pub files: Vec<Reading>,
    /// The lines that say something about a server, in order of time. If there are very many, those near the main incident.
    #[serde(skip)]
    pub events: Vec<Event>,
    /// The hosts, containers and folders that the lines came from. They are kept only to hide them.
    #[serde(skip)]
    sources: BTreeSet<String>,
    /// The way to a new cluster, if the logs end without a leader.
    #[serde(skip)]
    last_resort: Option<Step>,
    /// Whether the logs show a recovery. Even an answer without a fault needs its steps then.
    #[serde(skip)]
    was_recovered: bool,
    /// Whether each quoted line is already shortened to its message.
    #[serde(skip)]
    has_only_messages: bool,
}

/// A cause.
#[derive(Clone, Debug, Serialize, Deserialize)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Outage {
    /// When the leader was lost. `None` if it was before these logs.
    pub from: Option<Moment>,
    /// When the next leader was elected. `None` if it isn't in these logs.
    pub to: Option<Moment>,
}

/// A line about a server.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Event {
    /// The place of the server in [`Report::servers`].
    pub server: usize,
    /// The line.
    pub line: Quote,
}

/// The history of one server.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Lane {
    /// The name of the server.
    pub name: String,
    /// The name for a chart. A long one lacks the words that all servers share: `…master-1`.
    pub short_name: String,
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
#[derive(Clone, Debug, Serialize, Deserialize)]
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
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

impl UnknownLogs {
    /// Whether the text is a list of members or a status, such as `etcdctl` prints. `raftarium advise` reads those.
    #[must_use]
    pub fn is_status(&self) -> bool {
        self.lines.iter().any(|line| crate::explain::read::lists::is_list(line))
    }
}

/// Explains the logs of a cluster. They can be of one server or several, in any order.
///
/// # Errors
///
/// [`UnknownLogs`] if no line says anything about Raft.
pub fn explain(mut logs: Vec<Log>) -> Result<Report, UnknownLogs> {
    crate::explain::read::settle(&mut logs);
    crate::explain::read::keep_one_program(&mut logs);
    // A short file may show only the library.
    let Some(system) =
        logs.iter().filter_map(|log| log.system).max_by_key(|&system| (system != System::HashiCorp, system))
    else {
        return Err(UnknownLogs { lines: logs.into_iter().flat_map(|log| log.odd).take(3).collect() });
    };
    let names: Vec<String> = logs.iter().map(|log| log.name.clone()).collect();
    let has_year = logs.iter().any(|log| log.has_year && log.span.is_some());
    let unused = logs.iter().filter(|log| log.system.is_none() && log.writers.is_empty()).map(|log| log.name.clone());
    let unused = unused.collect();
    let files: Vec<Reading> = logs.iter().map(Log::reading).collect();
    let thinned = logs.iter().filter(|log| log.writers.iter().any(|writer| writer.records.thinned));
    let thinned = thinned.map(|log| format!("{} has so many events that only the later ones were kept.", log.name));
    let doubts: Vec<String> = files.iter().filter_map(Reading::doubt).chain(thinned).collect();
    let sources = logs.iter().flat_map(|log| &log.writers).filter_map(|writer| writer.source.as_deref());
    let sources = sources.flat_map(str::split_whitespace).map(str::to_owned).collect();
    let cluster = Cluster::new(Servers::new(logs), system);
    let findings::Findings { summary, incidents, mut warnings, answer, main, leaderless } =
        findings::find(&cluster, &names, &doubts, remedy::steps);
    let Summary { state, outcome, ending } = summary;
    let gaps = troubles::gaps(&cluster).map(|gap| Outage { from: gap.start.map(|start| start.best), to: gap.to });
    let outage = main.map(|main| &incidents[main]).filter(|main| main.effect != Effect::SomeServers);
    mark_quoted(&mut warnings, main.map(|main| &incidents[main]), &answer, &names);
    // The screen can cut the remedy short, and then shows this step beside it.
    let planned = answer.steps.iter().find(|step| step.is_last_resort).cloned();
    let last_resort = leaderless.map(|situation| planned.unwrap_or_else(|| remedy::last_resort(&situation)));
    Ok(Report {
        system: cluster.version().map_or_else(|| system.to_string(), |version| format!("{system} {version}")),
        has_seal: system == System::Vault,
        headline: outage.map_or(&state, |outage| &outage.headline).clone(),
        state,
        outcome,
        ending,
        gaps: gaps.collect(),
        cause: Why { code: answer.code, text: answer.text, certainty: answer.certainty },
        evidence: answer.lines.iter().map(|line| format!("{}:{}", line.file, line.line)).collect(),
        remedy: steps::paragraph(&answer.steps),
        collect_next: answer.collect_next,
        lines: answer.lines,
        servers: lanes(&cluster),
        unused,
        has_year,
        events: events(&cluster, main.and_then(|main| incidents[main].from.or(incidents[main].to)), &names),
        incidents,
        main,
        settings: cluster.settings(),
        warnings,
        files,
        sources,
        last_resort,
        was_recovered: cluster.members.recovery.is_some(),
        has_only_messages: false,
    })
}

impl Report {
    /// Returns whether the cluster worked. JSON has it in the field `outcome`.
    pub fn outcome(&self) -> Outcome {
        self.outcome
    }

    /// Returns the incident that still lasts, or else the gravest one. [`cause`](Self::cause) and [`remedy`](Self::remedy) are about it.
    pub fn main_incident(&self) -> Option<&Incident> {
        self.incidents.get(self.main?)
    }
}

/// The number of lines for the page.
const EVENTS: usize = 5000;

fn events(cluster: &Cluster, middle: Option<Moment>, files: &[String]) -> Vec<Event> {
    let mut lines = Vec::from_iter(cluster.servers.events());
    // The time of this fact is that of an older line.
    lines.retain(|event| event.record.fact != Fact::Ran);
    if lines.len() > EVENTS {
        let distance = |at: Moment| middle.map_or(at - Moment::ZERO, |middle| (at - middle).abs());
        lines.sort_by_key(|event| distance(event.record.at));
        lines.truncate(EVENTS);
    }
    lines.sort_by_key(|event| (event.record.at, event.record.place));
    // A line can have several facts.
    lines.dedup_by_key(|event| event.record.place);
    lines
        .into_iter()
        .map(|event| Event { server: event.server.index(), line: Quote::of(event.record, files) })
        .collect()
}

/// Returns until when a server stays down after its last line, if the others go on missing it.
fn missed_until(cluster: &Cluster, server: ServerId, last_line: Moment) -> Option<Moment> {
    let is_it = |name: &str| cluster.servers.find(name) == Some(server);
    let later = || cluster.servers.records().filter(|record| record.until > last_line);
    later().find(|record| matches!(&record.fact, Fact::Unreachable { peer, .. } if is_it(peer)))?;
    let back = later().filter(|record| matches!(&record.fact, Fact::Reachable(peer) if is_it(peer)));
    Some(back.map(|record| record.at.max(last_line)).min().unwrap_or(cluster.span.end))
}

fn lanes(cluster @ Cluster { servers, history, .. }: &Cluster) -> Vec<Lane> {
    let doing = |state| match state {
        State::Unknown => Doing::Unknown,
        State::Leads => Doing::Leads,
        State::Follows(_) => Doing::Follows,
        State::Without => Doing::Alone,
        State::Down => Doing::Down,
    };
    let peers = Vec::from_iter(servers.all.iter().filter(|server| server.has_log).map(|server| server.label.as_str()));
    let rows = servers.all.iter().zip(&history.phases).zip(servers.ids());
    rows.map(|((server, phases), index)| {
        let mut stretches = Vec::new();
        for phase in phases {
            let mut stretch = Stretch { from: phase.from, to: phase.to, state: doing(phase.state), term: phase.term };
            // The others may have given it up long before it notices.
            let of_phase = |led: &&Leadership| led.leader == index && led.from <= phase.from && phase.from <= led.to;
            let led = history.leaders.iter().rev().find(of_phase).filter(|_| phase.state == State::Leads);
            if let Some(end) = led.map(|led| led.to).filter(|end| *end < phase.to) {
                stretches.push(Stretch { to: end, ..stretch.clone() });
                stretch = Stretch { from: end, state: Doing::Replaced, ..stretch };
            }
            stretches.push(stretch);
        }
        // A quiet server still works, unless the others miss it or have removed it.
        if let Some(last) = stretches.last_mut().filter(|last| matches!(last.state, Doing::Leads | Doing::Follows)) {
            let is_missed = servers.records().any(|record| {
                let Fact::Unreachable { peer, .. } = &record.fact else { return false };
                record.until > last.to && servers.find(peer) == Some(index)
            });
            let led = history.leaders.iter().rev().find(|led| led.from <= last.to);
            if let Some(led) = led.filter(|_| !is_missed && cluster.members.has(index)) {
                last.to = last.to.max(led.to);
            }
        }
        if let Some(last) = stretches.last_mut().filter(|last| last.state == Doing::Down) {
            last.to = missed_until(cluster, index, last.to).unwrap_or(last.to);
        }
        Lane {
            name: server.label.clone(),
            short_name: labels::short_name(&server.label, &peers),
            names: server.names.iter().map(ToString::to_string).collect(),
            has_log: server.has_log,
            behind: cluster.clocks.correction(index).as_micros(),
            stretches,
        }
    })
    .collect()
}

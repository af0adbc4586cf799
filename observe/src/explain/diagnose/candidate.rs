//! A possible cause, as a rule proposes it.

use std::collections::BTreeSet;

use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Depth, Fault, Hits, Kind, Manner};
use crate::explain::model::incident::Mark;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::moment::{Duration, Span};

/// The number of lines that a candidate quotes for itself, and against itself.
const QUOTED: usize = 6;

/// How directly the lines show a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Proof {
    /// Other causes write the same lines. Such a candidate can only be a rival.
    Hinted,
    /// No other common cause writes these lines together.
    Implied,
    /// A line names the cause.
    Shown,
}

/// A possible cause.
#[derive(Clone, Debug)]
pub(crate) struct Candidate<'a> {
    pub(crate) fault: Fault,
    /// A detail for the remedy.
    pub(crate) manner: Option<Manner>,
    pub(crate) proof: Proof,
    pub(crate) text: String,
    /// The servers that it takes out of the cluster.
    pub(crate) servers: BTreeSet<ServerId>,
    /// Whether it harms the cluster, however few servers it hits.
    pub(crate) hits_all: bool,
    /// Whether it can have stopped the writes, although the timeline shows no outage.
    pub(crate) risks_writes: bool,
    /// Whether its lines show a leader that lacks committed entries.
    pub(crate) loses_writes: bool,
    pub(crate) lines: Vec<&'a Record>,
    pub(crate) against: Vec<&'a Record>,
    /// The time that its lines cover, also those that it doesn't quote.
    pub(crate) lasts: Option<Span>,
    /// The slowest write, the stall, the round trip, or the time away.
    pub(crate) measured: Option<Duration>,
    pub(crate) marks: Vec<Mark>,
    /// The logs or commands that would confirm it.
    pub(crate) checks: Vec<String>,
}

impl<'a> Candidate<'a> {
    /// Returns a candidate that quotes one line for each server and fact.
    pub(super) fn new(fault: Fault, proof: Proof, text: String, lines: impl IntoIterator<Item = &'a Record>) -> Self {
        let mut quoted: Vec<&Record> = Vec::new();
        let mut lasts: Option<Span> = None;
        for line in lines {
            lasts = Some(lasts.map_or(span_of(line), |lasts| lasts.union(span_of(line))));

            let repeats = |known: &&Record| {
                known.place == line.place || (known.server == line.server && known.fact.repeated_by(&line.fact))
            };
            if quoted.len() < QUOTED && !quoted.iter().any(repeats) {
                quoted.push(line);
            }
        }

        Self {
            hits_all: fault.kind().hits == Hits::Cluster,
            fault,
            manner: None,
            proof,
            text,
            servers: BTreeSet::new(),
            risks_writes: false,
            loses_writes: false,
            lines: quoted,
            against: Vec::new(),
            lasts,
            measured: None,
            marks: Vec::new(),
            checks: Vec::new(),
        }
    }

    /// Blames these servers, and marks the time of the lines on each.
    pub(super) fn on(mut self, servers: impl IntoIterator<Item = ServerId>) -> Self {
        self.servers = servers.into_iter().collect();

        let Kind { hits, label, .. } = self.fault.kind();
        let mark_on = |&server: &ServerId| {
            // A fault on a link begins with the first line of either end.
            let own = self.lines.iter().filter(|line| line.server == server && hits != Hits::Links);
            let lasts = self.lasts?;
            let start = own.map(|line| line.since().max(lasts.start)).min().unwrap_or(lasts.start);
            Some(mark(server, Span { start, ..lasts }, label))
        };
        self.marks = self.servers.iter().filter_map(mark_on).collect();
        self
    }

    /// Adds counter-evidence. It lowers the proof by one step.
    pub(super) fn against(mut self, lines: impl IntoIterator<Item = &'a Record>) -> Self {
        self.against = lines.into_iter().take(QUOTED).collect();
        if !self.against.is_empty() {
            self.proof = if self.proof == Proof::Shown { Proof::Implied } else { Proof::Hinted };
        }
        self
    }

    pub(super) fn labelled(mut self, label: &str) -> Self {
        self.marks.iter_mut().for_each(|mark| label.clone_into(&mut mark.label));
        self
    }

    pub(super) fn check(mut self, check: impl Into<String>) -> Self {
        self.checks.push(check.into());
        self
    }

    pub(super) fn depth(&self) -> Depth {
        self.fault.kind().depth
    }

    pub(super) fn hits(&self) -> Hits {
        self.fault.kind().hits
    }

    /// Whether somebody stopped all of its servers on purpose.
    pub(super) fn is_stop(&self) -> bool {
        let stops = self.lines.iter().filter(|line| line.fact == Fact::Stops).count();
        matches!(self.fault, Fault::Down | Fault::Planned | Fault::Unknown) && stops >= self.servers.len().max(1)
    }
}

/// Returns the time that a line and its repetitions report on.
pub(super) fn span_of(line: &Record) -> Span {
    Span { start: line.since(), end: line.until }
}

/// Returns the servers that wrote these lines.
pub(super) fn writers(lines: &[&Record]) -> BTreeSet<ServerId> {
    lines.iter().map(|line| line.server).collect()
}

pub(super) fn mark(server: ServerId, span: Span, label: &str) -> Mark {
    Mark { server: server.index(), from: span.start, to: span.end.max(span.start), label: label.to_owned() }
}

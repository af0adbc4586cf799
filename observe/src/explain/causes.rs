//! Finds the cause of a time without a leader. Each rule looks at facts of the logs, and names the lines that prove it.

mod addresses;
mod connections;
mod data;
mod leader;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::explain::answer::{Cause, Code};
use crate::explain::fact::{Fact, Failure};
use crate::explain::leadership::{Gap, Reign, Reigns, Span, State};
use crate::explain::record::Record;
use crate::explain::servers::{Server, Servers};
use crate::explain::systems::System;
use crate::moment::{Moment, SECOND};

/// The cause of a gap is at most this long before it.
const BEFORE: i64 = 60 * SECOND;
/// A server that is away may have been lost this long before.
const LONG_BEFORE: i64 = 600 * SECOND;
/// Frozen servers write their lines afterwards.
const AFTER: i64 = 15 * SECOND;

/// The number of gaps that are explained until one has a known cause.
const MOST: usize = 10;

/// A question about the logs: why was there no leader in this gap? Without a gap: is there any trouble?
pub(crate) struct Case<'a> {
    pub(crate) servers: &'a Servers,
    pub(crate) reigns: &'a Reigns,
    pub(crate) system: System,
    pub(crate) gap: Option<Gap>,
    /// The records in which the cause can be, with their servers.
    records: Rc<Vec<(usize, &'a Record)>>,
    /// Whether trouble with a few servers counts, which can't stop a cluster alone.
    pub(crate) minor: bool,
}

/// A rule that explains a case.
type Rule = fn(&Case<'_>) -> Option<Cause>;

/// The first rule that fits explains the case. Rules with direct proofs come first.
const RULES: [Rule; 22] = [
    data::disk_full,
    data::forgot,
    data::other_version,
    data::emptied,
    leader::deposed,
    addresses::outsider,
    addresses::wrong_address,
    connections::certificate,
    connections::name,
    leader::stopped,
    leader::slow_disk,
    leader::stalled,
    connections::killed,
    connections::no_majority,
    connections::network,
    connections::timeouts,
    leader::vanished,
    leader::excluded,
    leader::late,
    connections::cut_off,
    connections::one_server,
    leader::quiet,
];

/// Explains the most important gap.
pub(crate) fn explain(servers: &Servers, reigns: &Reigns, system: System) -> Cause {
    let length = |gap: &Gap| match (gap.from, gap.to) {
        (Some(from), Some(to)) => to.0 - from.0,
        _ => i64::MAX,
    };
    let mut gaps = reigns.gaps.clone();
    gaps.sort_by_key(|gap| std::cmp::Reverse(length(gap)));
    let cases = gaps.into_iter().take(MOST).map(Some);
    let mut unknown = None;
    for gap in cases.chain(reigns.gaps.is_empty().then_some(None)) {
        let mut case =
            Case { servers, reigns, system, gap, records: Rc::new(records(servers, gap)), minor: gap.is_none() };
        let mut answer = RULES.iter().find_map(|rule| rule(&case));
        if answer.is_none() {
            case.minor = true;
            answer = RULES.iter().find_map(|rule| rule(&case));
        }
        match answer {
            Some(cause) if cause.code != Code::NotInLog => return cause,
            answer => unknown = unknown.or_else(|| Some(answer.unwrap_or_else(|| case.unknown()))),
        }
    }
    unknown.unwrap_or_else(|| Cause::new(Code::NotInLog, "These logs don't show the cause.".to_owned(), ""))
}

/// Returns the records near a gap, or all.
fn records(servers: &Servers, gap: Option<Gap>) -> Vec<(usize, &Record)> {
    let from = gap.and_then(|gap| gap.from).map_or(i64::MIN, |from| from.0 - BEFORE);
    let to = gap.and_then(|gap| gap.to).map_or(i64::MAX, |to| to.0 + AFTER);
    let servers = servers.all.iter().enumerate();
    let all = servers.flat_map(|(index, server)| server.records.iter().map(move |record| (index, record)));
    all.filter(|(_, record)| record.until.0 >= from && record.since().0 <= to).collect()
}

impl<'a> Case<'a> {
    /// The time in which the cause can be.
    fn window(&self) -> (Moment, Moment) {
        let Some(gap) = self.gap else { return (Moment(i64::MIN), Moment(i64::MAX)) };
        let from = gap.from.map_or(i64::MIN, |from| from.0 - BEFORE);
        (Moment(from), gap.to.map_or(Moment(i64::MAX), |to| Moment(to.0 + AFTER)))
    }

    fn records(&self) -> impl Iterator<Item = (usize, &'a Record)> + Clone {
        self.records.iter().copied()
    }

    fn find(&self, wanted: impl Fn(&Fact) -> bool) -> Vec<(usize, &'a Record)> {
        self.records().filter(|(_, record)| wanted(&record.fact)).collect()
    }

    fn server(&self, index: usize) -> &'a Server {
        &self.servers.all[index]
    }

    fn label(&self, index: usize) -> &'a str {
        &self.server(index).label
    }

    /// Returns the name of a server, or the text itself.
    fn name(&self, name: &str) -> String {
        self.servers.find(name).map_or_else(|| name.to_owned(), |index| self.label(index).to_owned())
    }

    /// The reign that ended with the gap.
    fn last_reign(&self) -> Option<Reign> {
        let from = self.gap?.from?;
        self.reigns.reigns.iter().rev().find(|reign| reign.from <= from).copied()
    }

    fn next_reign(&self) -> Option<Reign> {
        let to = self.gap?.to?;
        self.reigns.reigns.iter().find(|reign| reign.from >= to).copied()
    }

    /// The number of servers that vote, as far as the logs tell.
    fn voters(&self) -> usize {
        let said = self.servers.records().filter_map(|record| match &record.fact {
            Fact::Voters(voters) => Some((record.at, voters.len())),
            _ => None,
        });
        said.max().map_or_else(|| self.servers.count(), |(_, count)| count)
    }

    /// The number of lost servers that stops a cluster.
    fn too_many(&self) -> usize {
        let voters = self.voters();
        voters - voters / 2
    }

    /// Returns the servers that others can't reach, with the reasons and one line each.
    fn unreachable(&self) -> BTreeMap<usize, Vec<(Failure, &'a Record)>> {
        let mut found: BTreeMap<usize, Vec<(Failure, &'a Record)>> = BTreeMap::new();
        for (me, record) in self.records() {
            let Fact::Unreachable { peer, why } = &record.fact else { continue };
            if let Some(peer) = self.servers.find(peer).filter(|&peer| peer != me) {
                found.entry(peer).or_default().push((*why, record));
            }
        }
        // A server that was lost a while ago, and never came back, is still away.
        if let (Some(from), false) = (self.gap.and_then(|gap| gap.from), found.is_empty()) {
            for (me, server) in self.servers.all.iter().enumerate() {
                for record in server.between(from.0 - LONG_BEFORE, from.0 - BEFORE) {
                    let Fact::Unreachable { peer: name, why } = &record.fact else { continue };
                    let Some(peer) = self.servers.find(name).filter(|&peer| peer != me) else { continue };
                    if !found.contains_key(&peer) && !self.returned(peer, &[record]) {
                        found.insert(peer, vec![(*why, record)]);
                    }
                }
            }
        }
        found
    }

    /// Whether a server worked again after these failures to reach it.
    fn returned(&self, peer: usize, failures: &[&Record]) -> bool {
        let lost = failures.iter().map(|record| record.until).max();
        let back = self.records().filter(
            |(_, record)| matches!(&record.fact, Fact::Reachable(name) if self.servers.find(name) == Some(peer)),
        );
        let works = |span: &Span| matches!(span.state, State::Leads | State::Follows(_)) && Some(span.to) >= lost;
        back.map(|(_, record)| record.until).max() >= lost || self.reigns.spans[peer].last().is_some_and(works)
    }

    /// Whether the cluster can't have a leader without these servers, or has lost its leader with them.
    fn matters(&self, lost: &BTreeSet<usize>) -> bool {
        self.minor
            || lost.len() >= self.too_many()
            || self.last_reign().is_some_and(|reign| lost.contains(&reign.leader))
    }

    /// Whether a server had no leader in the window.
    fn has_trouble(&self) -> bool {
        self.gap.is_some() || self.reigns.spans.iter().flatten().any(|span| span.state == State::Without)
    }

    fn unknown(&self) -> Cause {
        let lost = self.last_reign().filter(|_| self.gap.is_some());
        let text = match (lost, self.next_reign()) {
            (Some(old), Some(new)) if old.leader != new.leader => {
                let (old, new) = (self.label(old.leader), self.label(new.leader));
                format!(
                    "The others heard nothing from {old}, and {new} took over. Whether {old} was busy, dead or cut off isn't in these logs."
                )
            }
            (Some(old), None) => format!(
                "{} doesn't lead any more, and nobody took over. These logs don't show why.",
                self.label(old.leader)
            ),
            _ => "These logs don't show the cause.".to_owned(),
        };
        let proof = lines(
            self.records()
                .filter(|(_, record)| matches!(record.fact, Fact::Lost { .. } | Fact::Follows { .. }))
                .map(|(_, record)| record),
        );
        Cause::new(Code::NotInLog, text, "").proved(proof).collect(self.missing_logs())
    }

    /// Names the logs that would help.
    fn missing_logs(&self) -> Vec<String> {
        let missing: Vec<&str> =
            self.servers.all.iter().filter(|server| !server.has_log).map(|server| server.label.as_str()).collect();
        let time = match self.gap {
            Some(Gap { from: Some(from), to }) => {
                let (from, to) = (Moment(from.0 - BEFORE), to.map(|to| Moment(to.0 + AFTER)));
                format!(" from {} to {}", short(from), to.map_or("the end".to_owned(), short))
            }
            _ => String::new(),
        };
        let mut next: Vec<String> = missing.iter().take(5).map(|name| format!("the log of {name}{time}")).collect();
        if next.is_empty() {
            next.push(format!("the kernel's messages of all servers{time} (journalctl -k)"));
        }
        next
    }
}

fn short(at: Moment) -> String {
    at.clock().split('.').next().unwrap_or_default().to_owned()
}

/// Returns one line per place, in the order of the files.
fn lines<'a>(records: impl IntoIterator<Item = &'a Record>) -> Vec<&'a Record> {
    let mut shown: Vec<&Record> = Vec::new();
    for record in records {
        let again = |known: &&Record| known.place == record.place || known.fact.repeated_by(&record.fact);
        if shown.len() < 6 && !shown.iter().any(again) {
            shown.push(record);
        }
    }
    shown
}

/// Joins names: `a, b and c`.
pub(crate) fn list(names: &[&str]) -> String {
    match names {
        [] => String::new(),
        [one] => (*one).to_owned(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Returns a duration for people: `4.1 s`, `3 min`.
pub(crate) fn length(micros: i64) -> String {
    let seconds = micros as f64 / SECOND as f64;
    match seconds {
        _ if seconds < 1.0 => format!("{:.0} ms", seconds * 1000.0),
        _ if seconds < 90.0 => format!("{seconds:.1} s"),
        _ if seconds < 5400.0 => format!("{:.0} min", seconds / 60.0),
        _ => format!("{:.1} h", seconds / 3600.0),
    }
}

//! Lists the groups of warnings of all servers, and decides which of them the causes explain.

#[cfg(test)]
pub(crate) mod tests;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::explain::model::answer::Code;
use crate::explain::model::fault::Fault;
use crate::explain::model::incident::{Diagnosis, Incident};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::quote::Quote;
use crate::explain::model::record::Place;
use crate::explain::read::catalogue::{About, Entry};
use crate::explain::read::line::Level;
use crate::explain::read::warnings::{Burst, Key, once};
use crate::explain::timeline::servers::{Server, Servers};
use crate::moment::{Moment, Span};

/// The text of the group that takes the lines for which no other group was free.
const REST: &str = "various lines, with too many different texts to list them";

/// Warnings, errors or panics with the same text.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Warning {
    /// Their level.
    pub level: Level,
    /// The message and its error, without numbers and addresses.
    pub text: String,
    /// The number of lines.
    pub count: u64,
    /// The names of the servers that wrote them.
    pub servers: Vec<String>,
    /// The time of the first line, if it has one.
    pub first: Option<Moment>,
    /// The time of the last line, if it has one.
    pub last: Option<Moment>,
    /// The first line. Its text has up to 1,000 bytes.
    pub example: Quote,
    /// The message and the fields of the first line, without its time and level.
    pub message: String,
    /// Whether the lines are harmless, or belong to a cause in the answer.
    pub explained: bool,
    #[serde(skip)]
    pub(crate) meaning: Option<Meaning>,
    /// The first line of each burst.
    #[serde(skip)]
    places: Vec<Place>,
}

impl Warning {
    /// Changes each text that can contain a name.
    pub(crate) fn hide(&mut self, hide: &dyn Fn(&mut String)) {
        self.servers.iter_mut().chain([&mut self.text, &mut self.message, &mut self.example.text]).for_each(hide);
    }

    /// Replaces all texts of the group by this message.
    pub(crate) fn keep_only(&mut self, message: String) {
        if !self.is_rest() {
            self.text.clone_from(&message);
        }
        self.example.text.clone_from(&message);
        self.message = message;
    }

    /// Whether these are the panics with which Go repeats the logged messages of another group.
    fn repeats(&self, other: &Self) -> bool {
        self.text.strip_prefix("panic: ").is_some_and(|text| other.text.starts_with(text))
            && (self.level, self.count, &self.servers) == (other.level, other.count, &other.servers)
    }

    /// Returns the message without its error.
    pub(crate) fn title(&self) -> &str {
        self.text.split(": ").next().unwrap_or_default()
    }

    pub(crate) fn is_rest(&self) -> bool {
        self.text == REST
    }
}

/// A time for which the answer has a cause. Starts and planned stops count as [`Code::NoFault`].
#[derive(Clone, Debug)]
pub(crate) struct Explained {
    pub(crate) span: Span,
    pub(crate) code: Code,
    /// The lines that the answer quotes for it.
    pub(crate) lines: Vec<Place>,
    /// Whether the cluster waits for a leader, so that requests fail even without a fault.
    pub(crate) is_election: bool,
}

impl Explained {
    /// Whether this cause explains the lines of a group that fall into its time.
    fn explains(&self, key: &Key, bursts: &[Burst]) -> bool {
        // A program that ends is never routine.
        let routine = key.entry.filter(|_| key.level != Level::Fatal);
        let is_quoted = || key.text.is_some() && bursts.iter().any(|burst| self.lines.contains(&burst.place));
        match (self.code, routine) {
            (_, Some(Entry { meaning: Meaning::Transient, .. })) => true,
            (Code::NotInLog, _) => false,
            (Code::NoFault, Some(Entry { meaning: Meaning::Effect, about: About::Peer })) => true,
            (Code::NoFault, Some(Entry { meaning: Meaning::Effect | Meaning::WriteFails, .. })) if self.is_election => {
                true
            }
            (Code::NoFault, _) => key.entry.is_some() && is_quoted(),
            (_, Some(Entry { meaning: Meaning::Effect | Meaning::WriteFails | Meaning::Slow, .. })) => true,
            (cause, _) => key.entry.is_some_and(|entry| code(entry.meaning) == Some(cause)) || is_quoted(),
        }
    }
}

/// Returns the cause to which a meaning belongs. A forced server removes all others.
fn code(meaning: Meaning) -> Option<Code> {
    let meaning = if meaning == Meaning::Removed { Meaning::Forced } else { meaning };
    Fault::reported_by(meaning).map(|fault| fault.code())
}

/// Returns all groups. The unexplained ones come first, the gravest on top.
pub(crate) fn list(servers: &Servers, files: &[String], explained: &[Explained]) -> Vec<Warning> {
    let mut groups: BTreeMap<(&Key, bool), Vec<(&Server, &Burst)>> = BTreeMap::new();
    let mut all: BTreeMap<&Key, Vec<(&Server, &[Burst])>> = BTreeMap::new();
    for server in &servers.all {
        server.warnings.groups().for_each(|(key, bursts)| all.entry(key).or_default().push((server, bursts)));
    }
    for (key, written) in all {
        let explains = |time: &&Explained| written.iter().any(|(_, bursts)| time.explains(key, bursts));
        let times = united(explained.iter().filter(explains));
        let is_harmless =
            key.level != Level::Fatal && key.entry.is_some_and(|entry| entry.meaning == Meaning::Harmless);
        for (server, bursts) in written {
            for burst in once(bursts) {
                let is_inside = match burst.span {
                    Some(span) => times.iter().any(|time| time.start <= span.start && span.end <= time.end),
                    None => explained.iter().any(|time| {
                        time.lines.contains(&burst.place) && time.explains(key, std::slice::from_ref(burst))
                    }),
                };
                groups.entry((key, is_harmless || is_inside)).or_default().push((server, burst));
            }
        }
    }
    let mut list: Vec<Warning> = groups
        .into_iter()
        .filter_map(|((key, explained), bursts)| {
            summary(key, &bursts, files).map(|warning| Warning { explained, ..warning })
        })
        .collect();
    let fatal = Vec::from_iter(list.iter().filter(|one| one.explained && one.level == Level::Fatal).cloned());
    list.iter_mut().for_each(|one| one.explained |= fatal.iter().any(|other| one.repeats(other)));
    list.sort_by_key(|one| {
        (one.explained, Reverse(one.level), one.is_rest(), routine(one.meaning), one.count, one.first)
    });
    list
}

/// Marks the groups with a line that the answer quotes, even if it can't name the fault.
///
/// The lines of lesser incidents don't count. Otherwise, an unknown panic would vanish from the first screen.
pub(crate) fn mark_quoted(warnings: &mut [Warning], main: Option<&Incident>, answer: &Diagnosis, files: &[String]) {
    let causes = main.iter().flat_map(|main| &main.causes).chain([answer]);
    let quoted = BTreeSet::from_iter(causes.flat_map(|cause| &cause.lines).map(|quote| (&quote.file, quote.line)));
    let is_quoted =
        |place: &Place| files.get(place.file as usize).is_some_and(|file| quoted.contains(&(file, place.line)));

    for warning in warnings.iter_mut() {
        warning.explained |= warning.places.iter().any(is_quoted);
    }
    warnings.sort_by_key(|warning| warning.explained);
}

/// Returns the times in order. Overlapping ones become one.
fn united<'e>(times: impl Iterator<Item = &'e Explained>) -> Vec<Span> {
    let mut times: Vec<_> = times.map(|time| time.span).collect();
    times.sort_unstable();
    times.dedup_by(|next, kept| {
        let overlaps = next.start <= kept.end;
        if overlaps {
            *kept = kept.union(*next);
        }
        overlaps
    });
    times
}

/// Returns the bursts as one unexplained group.
fn summary(key: &Key, bursts: &[(&Server, &Burst)], files: &[String]) -> Option<Warning> {
    let spans = || bursts.iter().filter_map(|(_, burst)| burst.span);
    let start = |burst: &Burst| burst.span.map(|span| span.start);
    let (server, example) = bursts.iter().min_by_key(|(_, burst)| (start(burst), burst.place))?;
    let mut servers: Vec<&String> = bursts.iter().map(|(server, _)| &server.label).collect();
    servers.sort();
    servers.dedup();
    Some(Warning {
        level: key.level,
        text: key.text.clone().unwrap_or_else(|| REST.to_owned()),
        count: bursts.iter().map(|(_, burst)| burst.count).sum(),
        servers: servers.into_iter().cloned().collect(),
        first: spans().map(|span| span.start).min(),
        last: spans().map(|span| span.end).max(),
        example: Quote {
            file: files.get(example.place.file as usize).cloned().unwrap_or_default(),
            line: example.place.line,
            at: start(example).or(server.span.map(|span| span.start)).unwrap_or(Moment::ZERO),
            text: example.line.clone(),
        },
        message: example.message.clone(),
        explained: false,
        meaning: key.entry.map(|entry| entry.meaning),
        places: bursts.iter().map(|(_, burst)| burst.place).collect(),
    })
}

/// Returns how little a meaning says about a cause.
fn routine(meaning: Option<Meaning>) -> u8 {
    match meaning {
        Some(Meaning::Harmless | Meaning::Transient) => 4,
        Some(Meaning::Effect) => 3,
        Some(Meaning::WriteFails | Meaning::Slow) => 2,
        None => 1,
        Some(_) => 0,
    }
}

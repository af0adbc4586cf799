//! Reads the lines of a recording.

mod figure2;
mod lines;
mod traces;
mod values;

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::value::RawValue;

use super::event::{Act, Event, Format, LATE, Server, Servers, Test, Voters};
use values::{Name, Number, time};

/// A file with the events of one or more clusters.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Recording {
    /// The clusters, in the order of the file.
    pub tests: Vec<Test>,
    /// The parts of the file that were left out, as sentences.
    pub notes: Vec<String>,
}

/// The reason why a text is no recording.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct Unreadable(String);

/// The error is the reason.
type Read<T> = Result<T, String>;

/// The fields of all formats.
#[derive(Deserialize)]
#[serde(bound(deserialize = "'de: 'a"))]
struct Line<'a> {
    ts: Option<&'a RawValue>,
    began: Option<&'a RawValue>,
    test: Option<&'a RawValue>,
    config: Option<traces::Config<'a>>,
    event: Option<traces::Trace<'a>>,
    rpc: Option<Name<'a>>,
    from: Option<Name<'a>>,
    to: Option<Name<'a>>,
    boot: Option<Name<'a>>,
    servers: Option<Number>,
    args: Option<figure2::Part<'a>>,
    reply: Option<figure2::Part<'a>>,
    state: Option<figure2::Variables<'a>>,
}

/// A test that is being read.
#[derive(Default)]
struct Draft<'a> {
    test: Test,
    /// The servers, as the file names them.
    ids: Vec<&'a str>,
    /// The number of each process of each server, and that of its current one.
    boots: BTreeMap<(Server, &'a str), usize>,
    running: BTreeMap<Server, usize>,
    /// The number of servers, if a line tells it.
    size: u64,
    /// Whether the voters change in a way that the lines do not tell.
    changes_voters: bool,
    /// Whether the first entry has index 0.
    counts_from_zero: bool,
    votes: traces::Votes,
}

impl Recording {
    /// Whether a file that begins with `start` looks like a recording.
    #[must_use]
    pub fn is_one(start: &str) -> bool {
        ["\"rpc\":", "\"nid\":"].iter().any(|field| start.contains(field))
    }

    /// Reads a recording with one JSON object per line. Other lines of a log can stand between them.
    ///
    /// # Errors
    ///
    /// If an event is malformed, or the text has none.
    pub fn read(text: &str) -> Result<Self, Unreadable> {
        let (mut tests, mut notes, mut draft) = (Vec::new(), Vec::new(), Draft::default());
        let mut skipped = Vec::new();
        let mut lines = lines::parse::<Line<'_>>(text).peekable();
        while let Some((text, number, parsed)) = lines.next() {
            let unreadable = |reason| Unreadable(format!("line {number}: {reason}"));
            let line = match parsed {
                Ok(line) => line,
                // A killed program leaves half a line.
                Err(error) if error.is_eof() && lines.peek().is_none() => {
                    notes.push(format!("Line {number} is cut off, and was left out."));
                    break;
                }
                Err(_) if Self::is_one(text) && !text.contains('{') => {
                    return Err(unreadable(
                        "each event must be in one line. `jq -c .` converts indented JSON".to_owned(),
                    ));
                }
                Err(error) if Self::is_one(text) || text.contains("\"args\":") => {
                    return Err(unreadable(values::reason(&error)));
                }
                Err(_) => {
                    skipped.push(number);
                    continue;
                }
            };
            let is_event = line.event.is_some() || line.rpc.is_some() || line.state.is_some() && line.from.is_some();
            if !is_event && (line.test.is_some() || line.config.is_some()) {
                tests.extend(std::mem::take(&mut draft).finish());
                draft.test.mark = Some(number);
                draft.servers(&line.config.unwrap_or_default().servers).map_err(unreadable)?;
            } else if !is_event || !draft.read(&line, number).map_err(unreadable)? {
                skipped.push(number);
            }
        }
        tests.extend(draft.finish());
        if tests.iter().all(|test| test.events.is_empty()) {
            return Err(Unreadable(
                "no line has a message of Raft or an event of a trace, as one JSON object".to_owned(),
            ));
        }
        match skipped[..] {
            [] => {}
            [line] => notes.push(format!("Line {line} has no event of a running server, and was left out.")),
            [first, ..] => notes.push(format!(
                "{} lines have no event of a running server, and were left out. The first is line {first}.",
                skipped.len()
            )),
        }
        Ok(Self { tests, notes })
    }
}

impl<'a> Draft<'a> {
    /// Adds the event of a line. Returns `false` if the line is about something else.
    fn read(&mut self, line: &Line<'a>, number: usize) -> Read<bool> {
        let read = match &line.event {
            Some(trace) => Some(self.trace(trace)?),
            None => self.figure2(line)?,
        };
        let Some((format, mut event)) = read else { return Ok(false) };
        let (known, is_first) = (self.test.format, self.test.events.is_empty());
        self.test.format = match (known, format) {
            _ if is_first || known == format => format,
            (Format::Calls | Format::Messages, Format::Calls | Format::Messages) => Format::Calls,
            _ => return Err("this line has another format than those before it".to_owned()),
        };
        if let Some(Name(boot)) = line.boot {
            let boot = *self.boots.entry((event.server, boot)).or_insert(number);
            let running = self.running.entry(event.server).or_insert(boot);
            // The threads of a killed server may go on, but nobody hears them.
            if boot < *running {
                return Ok(false);
            }
            event.starts = std::mem::replace(running, boot) != boot;
        }
        self.test.shows_starts |= line.boot.is_some() || format == Format::Etcd;
        self.size = self.size.max(line.servers.map_or(0, Number::get));
        // Without times, the order of the lines counts.
        let next = self.test.events.last().map_or(0, |last| last.at + 1_000);
        event.at = line.ts.map_or(Ok(next), time)?;
        event.began = line.began.map_or(Ok(event.at - line.ts.map_or(0, |_| LATE)), time)?;
        self.test.events.push(Event { line: number, ..event });
        Ok(true)
    }

    fn server(&mut self, Name(id): Name<'a>) -> Read<Server> {
        let place = self.ids.iter().position(|known| *known == id).unwrap_or_else(|| {
            self.ids.push(id);
            self.ids.len() - 1
        });
        let server = u8::try_from(place).ok().filter(|&place| place < Servers::MAX).map(Server);
        server.ok_or_else(|| format!("a test can have at most {} servers", Servers::MAX))
    }

    fn servers(&mut self, names: &[Name<'a>]) -> Read<Servers> {
        names.iter().map(|&name| self.server(name)).collect()
    }

    /// Returns the test. `None` if it has no line.
    fn finish(self) -> Option<Test> {
        let mut test = self.test;
        let name = |id: &&str| if id.parse::<u64>().is_ok() { format!("S{id}") } else { id.chars().take(40).collect() };
        test.names = self.ids.iter().map(name).collect();
        // A silent server counts for the majority, too.
        let silent = (0..self.size.min(Servers::MAX.into())).map(|id| format!("S{id}"));
        let silent: Vec<_> = silent.filter(|name| !test.names.contains(name)).collect();
        let missing = self.size.min(Servers::MAX.into()) as usize;
        test.names.extend(silent.into_iter().take(missing.saturating_sub(self.ids.len())));
        if !self.changes_voters
            && test.format != Format::Etcd
            && test.events.iter().all(|event| event.state.voters == Voters::default())
        {
            let all = Voters([(0..Servers::MAX).take(test.names.len()).map(Server).collect(), Servers::default()]);
            test.events.iter_mut().for_each(|event| event.state.voters = all);
        }
        if !test.format.has_threads() {
            // A clock can jump back, but the order of a server's lines is certain.
            let mut clocks = vec![0; test.names.len()];
            for event in &mut test.events {
                event.at = event.at.max(clocks[event.server.place()]);
                clocks[event.server.place()] = event.at;
            }
        }
        if !test.events.is_sorted_by_key(|event| event.at) {
            test.events.sort_by_cached_key(|event| event.at);
        }
        match test.format {
            Format::Etcd => mark_unsure(&mut test),
            Format::Calls => mark_last_calls(&mut test),
            Format::Messages | Format::Hashicorp => {}
        }
        (test.mark.is_some() || !test.events.is_empty()).then_some(test)
    }
}

/// etcd writes the line of a reply before its write is durable. So the last replies before a restart count only if they
/// arrive. An equal reply can also come from the next process, so they must arrive before that one is sent.
fn mark_unsure(test: &mut Test) {
    let (mut crashes, mut arrived) = (vec![false; test.names.len()], BTreeSet::new());
    for event in test.events.iter_mut().rev() {
        let crashes = &mut crashes[event.server.place()];
        match event.act {
            Act::Receive(reply) if reply.accepts == Some(true) => _ = arrived.insert(reply),
            Act::Send(reply) if reply.accepts == Some(true) => event.is_unsure = !arrived.remove(&reply) && *crashes,
            _ => *crashes |= event.starts,
        }
    }
}

/// A killed server of the lab of MIT still answers the calls that are under way, but stores nothing, and nobody hears it.
fn mark_last_calls(test: &mut Test) {
    let mut servers = vec![(false, i64::MAX); test.names.len()];
    for event in test.events.iter_mut().rev() {
        let (is_last, end) = &mut servers[event.server.place()];
        if std::mem::replace(is_last, event.starts) {
            *end = event.at;
        }
        event.is_unsure = event.at + LATE > *end;
    }
}

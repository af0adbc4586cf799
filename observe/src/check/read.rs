//! Reads the lines of a recording.

mod afterwards;
mod calls;
mod fields;
mod figure2;
mod grants;
mod layout;
mod lines;
mod traces;
mod values;

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::value::RawValue;

use super::event::{Event, Format, LATE, Server, Servers, Test, Unread, Voters};
use super::finding::Rule;
use crate::encoding::{MissingMark, require_mark};
use calls::Call;
use fields::Fields;
pub use fields::{BadName, Names};
use layout::Layouts;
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

type Read<T> = Result<T, Problem>;

/// The reason why a line is not understood.
#[derive(Clone, Debug)]
struct Problem {
    reason: String,
    /// Whether a call is unknown or a field is missing, so that [`Names`] can help.
    needs_names: bool,
}

impl Problem {
    const fn of_names(reason: String) -> Self {
        Self { reason, needs_names: true }
    }
}

impl<T: Into<String>> From<T> for Problem {
    fn from(reason: T) -> Self {
        Self { reason: reason.into(), needs_names: false }
    }
}

/// The fields of all formats.
#[derive(Deserialize)]
#[serde(bound(deserialize = "'de: 'a"))]
struct Line<'a> {
    ts: Option<&'a RawValue>,
    began: Option<&'a RawValue>,
    test: Option<&'a RawValue>,
    exact: Option<&'a RawValue>,
    config: Option<traces::Config<'a>>,
    event: Option<traces::Trace<'a>>,
    rpc: Option<Name<'a>>,
    from: Option<Name<'a>>,
    to: Option<Name<'a>>,
    boot: Option<Name<'a>>,
    servers: Option<Number>,
    args: Option<Fields<'a>>,
    reply: Option<Fields<'a>>,
    state: Option<figure2::Variables<'a>>,
}

/// A line, and its call.
type Parsed<'a> = serde_json::Result<(Line<'a>, Read<Option<Call<'a>>>)>;

/// The largest number of places in a cut line at which the next one may begin.
const STARTS_MAX: usize = 50;
/// The bytes of memory that reading needs, besides those for the events.
const ROOM: usize = 16 << 20;

/// A test that is being read.
#[derive(Default)]
struct Draft {
    test: Test,
    /// The servers, as the file names them.
    ids: Vec<String>,
    /// The number of each process of each server.
    boots: BTreeMap<Server, BTreeMap<String, u16>>,
    /// The number of servers, if a line tells it.
    size: u64,
    /// Whether the voters change in a way that the lines do not tell.
    changes_voters: bool,
    /// Whether the lines tell when their calls began.
    has_began: bool,
    /// Whether the lines promise their true order, and the conventions of the paper.
    is_exact: bool,
    /// The first line whose message is missing, and the reason.
    gap: Option<(usize, &'static str)>,
    /// The first line whose entries name other indexes than its `PrevLogIndex` implies.
    misplaced: Option<usize>,
    /// Whether the events were dropped for lack of memory.
    is_too_long: bool,
    dialect: figure2::Dialect,
    votes: traces::Votes,
}

/// Reads a recording piece by piece. It keeps only the current test.
#[derive(Default)]
pub struct Reader {
    names: Names,
    draft: Draft,
    /// The number of lines so far.
    lines: usize,
    /// The number of lines without an event, and the first of them.
    skipped: (usize, usize),
    /// The same for lines that are cut off.
    cut: (usize, usize),
    has_events: bool,
    /// Whether the text is in UTF-16 without a byte-order mark.
    lacks_mark: bool,
}

impl Recording {
    /// Whether a file that begins with `start` looks like a recording.
    #[must_use]
    pub fn is_one(start: &str) -> bool {
        ["\"rpc\":", "\"nid\":"].iter().any(|field| start.contains(field))
    }

    /// Reads a recording with one JSON object per line. Other lines of a log can stand between them. A [`Reader`] goes on
    /// after an event that it does not understand.
    ///
    /// # Errors
    ///
    /// If an event is malformed, or the text has none.
    pub fn read(text: &str) -> Result<Self, Unreadable> {
        let recording = Self::read_all(text, Names::default())?;
        match recording.tests.iter().find_map(Test::unread) {
            Some(Unread { line, reason, .. }) => Err(Unreadable(format!("line {line}: {reason}"))),
            None => Ok(recording),
        }
    }

    /// Reads a recording, including the tests with [unread lines](Test::unread).
    ///
    /// # Errors
    ///
    /// If the text has no event.
    pub fn read_all(text: &str, names: Names) -> Result<Self, Unreadable> {
        let (mut reader, mut tests) = (Reader::new(names), Vec::new());
        reader.read(text, &mut |test| tests.push(test));
        let notes = reader.finish(&mut |test| tests.push(test))?;
        Ok(Self { tests, notes })
    }
}

fn parse<'a>(text: &'a str, names: &Names, layouts: &mut Layouts) -> Parsed<'a> {
    // A logger may have written its own text before the value.
    let mut line: Line<'_> = serde_json::from_str(&text[text.find('{').unwrap_or(0)..])?;
    line.state.iter_mut().for_each(|variables| variables.leave_out(names));
    let mut parts = [line.args.take(), line.reply.take()];
    parts.iter_mut().flatten().for_each(|fields| fields.flatten(names));
    let parts = parts.each_ref().map(Option::as_ref);
    let layout = line.rpc.map_or(Ok(None), |Name(rpc)| layouts.of(rpc, parts, names));
    let call = layout.and_then(|layout| layout.map(|layout| Call::of(layout, parts)).transpose());
    Ok((line, call))
}

fn count(lines: &mut (usize, usize), number: usize) {
    *lines = (lines.0 + 1, if lines.0 == 0 { number } else { lines.1 });
}

impl Reader {
    /// Returns a reader that knows these names.
    #[must_use]
    pub fn new(names: Names) -> Self {
        Self { names, ..Self::default() }
    }

    /// Reads whole lines, and passes each test that ends in them to `take`.
    pub fn read(&mut self, text: &str, take: &mut dyn FnMut(Test)) {
        self.lacks_mark |= self.lines == 0 && require_mark(text.as_bytes()).is_err();
        if self.lacks_mark {
            return;
        }

        self.names.look_into(text);
        let names = std::mem::take(&mut self.names);
        let mut count = 0;
        let lines = text.lines().inspect(|_| count += 1).zip(self.lines + 1..);
        lines::parse(lines, &|text, layouts| parse(text, &names, layouts), &mut |(text, number), parsed| {
            if let Err(Problem { reason, needs_names }) = self.line(text, number, parsed, &names, take) {
                self.draft.test.needs_names |= needs_names;
                self.has_events = true;
                self.draft.test.unread.get_or_insert(Unread { line: number, reason, count: 0 }).count += 1;
            }
        });
        (self.lines, self.names) = (self.lines + count, names);
    }

    fn line(
        &mut self,
        text: &str,
        number: usize,
        parsed: &Parsed<'_>,
        names: &Names,
        take: &mut dyn FnMut(Test),
    ) -> Read<()> {
        let next;
        let (line, call) = match parsed {
            Ok(parsed) => parsed,
            Err(_) if Recording::is_one(text) && !text.contains('{') => {
                return Err("each event must be in one line. `jq -c .` converts indented JSON".into());
            }
            Err(_) if text.contains('\0') && Recording::is_one(&text.replace('\0', "")) => {
                return Err("the line is in UTF-16, but the start of the file is not".into());
            }
            Err(error) if error.to_string().starts_with("trailing") && Recording::is_one(text) => {
                return Err("something follows the event. Each event needs a line of its own".into());
            }
            // A killed program leaves half a line. Another one may write its line behind it.
            Err(error) if error.is_eof() && text.contains("{\"") => {
                count(&mut self.cut, number);
                self.draft.gap.get_or_insert((number, "is cut off"));
                return Ok(());
            }
            Err(error) if Recording::is_one(text) || text.contains("\"args\":") => {
                let rests = text.rmatch_indices("{\"").take(STARTS_MAX);
                let rests = rests.filter_map(|(at, _)| parse(&text[at..], names, &mut Layouts::default()).ok());
                let whole = rests.last().filter(|(line, _)| line.is_event() || line.test.is_some());
                next = whole.ok_or_else(|| values::reason(error))?;
                count(&mut self.cut, number);
                self.draft.gap.get_or_insert((number, "is cut off"));
                &next
            }
            Err(_) => {
                count(&mut self.skipped, number);
                return Ok(());
            }
        };
        if !line.is_event() && (line.test.is_some() || line.config.is_some()) {
            std::mem::take(&mut self.draft).finish().into_iter().for_each(take);
            self.draft.test.mark = Some(number);
            self.draft.is_exact = line.exact.is_some_and(|exact| exact.get() == "true");
            self.draft.test.title = line.test.and_then(|name| serde_json::from_str(name.get()).ok());
            self.draft.servers(line.config.as_ref().map_or(&[], |config| &config.servers))?;
        } else if line.is_event() && self.draft.read(line, call.as_ref().map_err(Problem::clone)?.as_ref(), number)? {
            self.has_events = true;
        } else {
            count(&mut self.skipped, number);
            if line.rpc.is_some_and(|Name(rpc)| names.ignores(rpc)) {
                self.draft.gap.get_or_insert((number, "was left out"));
            }
        }
        Ok(())
    }

    /// Passes the last test to `take`. Returns the parts of the file that were left out, as sentences.
    ///
    /// # Errors
    ///
    /// If no line has an event.
    pub fn finish(self, take: &mut dyn FnMut(Test)) -> Result<Vec<String>, Unreadable> {
        self.draft.finish().into_iter().for_each(take);
        if self.lacks_mark {
            return Err(Unreadable(MissingMark.to_string()));
        }
        if !self.has_events {
            return Err(Unreadable(
                "no line has a message of Raft or an event of a trace, as one JSON object".to_owned(),
            ));
        }
        let note = |(count, first), one: &str, many: &str| match count {
            0 => None,
            1 => Some(format!("Line {first} {one}, and was left out.")),
            _ => Some(format!("{count} lines {many}, and were left out. The first is line {first}.")),
        };
        let skipped = note(self.skipped, "has no event of a running server", "have no event of a running server");
        let unseen =
            self.names.unseen().map(|name| format!("No line has the name `{name:.40}`, so its meaning was not used."));
        Ok(note(self.cut, "is cut off", "are cut off").into_iter().chain(skipped).chain(unseen).collect())
    }
}

impl Line<'_> {
    const fn is_event(&self) -> bool {
        self.event.is_some() || self.rpc.is_some() || self.state.is_some() && self.from.is_some()
    }
}

impl Draft {
    /// Adds the event of a line. Returns `false` if the line is about something else.
    fn read(&mut self, line: &Line<'_>, call: Option<&Call<'_>>, number: usize) -> Read<bool> {
        self.size = self.size.max(line.servers.map_or(0, Number::get));
        self.make_room()?;
        let (format, mut event) = match &line.event {
            Some(trace) => self.trace(trace)?,
            None if line.rpc.is_some() && call.is_none() => return Ok(false),
            None => self.figure2(line, call, number)?,
        };
        let (known, is_first) = (self.test.format, self.test.events.is_empty());
        self.test.format = match (known, format) {
            _ if is_first || known == format => format,
            (Format::Calls | Format::Messages, Format::Calls | Format::Messages) => Format::Calls,
            _ => return Err("this line has another format than those before it".into()),
        };
        if let Some(Name(boot)) = line.boot {
            let boots = self.boots.entry(event.server).or_default();
            let next =
                u16::try_from(boots.len() + 1).map_err(|_| format!("a server can start at most {} times", u16::MAX))?;
            event.boot = boots.get(boot).copied().unwrap_or_else(|| *boots.entry(boot.to_owned()).or_insert(next));
            // The threads of a killed server may go on, but nobody hears them.
            if usize::from(event.boot) < boots.len() {
                return Ok(false);
            }
        }
        self.test.shows_starts |= line.boot.is_some() || format == Format::Etcd;
        self.has_began |= line.began.is_some();
        // Without times, the order of the lines counts.
        let next = self.test.events.last().map_or(0, |last| last.at + 1_000);
        event.at = line.ts.map_or(Ok(next), time)?;
        event.began = line.began.map_or(Ok(event.at - line.ts.map_or(0, |_| LATE)), time)?;
        self.misplaced = self.misplaced.or(self.dialect.is_misplaced.then_some(number));
        if let Some(variables) = line.state.as_ref().filter(|_| self.is_exact) {
            self.matches(variables, number)?;
        }
        self.test.events.push(Event { line: number, ..event });
        Ok(true)
    }

    /// Makes sure that the memory suffices for one more event, and for the check.
    fn make_room(&mut self) -> Read<()> {
        let (count, events) = (self.test.events.len(), &mut self.test.events);
        let fits = |bytes| std::hint::black_box(&mut Vec::<u8>::new()).try_reserve_exact(bytes).is_ok();
        if self.is_too_long
            || count == events.capacity()
                && !(events.try_reserve_exact(count / 8 + 1_000).is_ok() && fits(count * 200 + ROOM))
        {
            (self.is_too_long, *events, self.test.commands) = (true, Vec::new(), BTreeMap::new());
            return Err(format!("the memory does not suffice for a test with more than {count} events").into());
        }
        Ok(())
    }

    fn server(&mut self, Name(id): Name<'_>) -> Read<Server> {
        let place = self.ids.iter().position(|known| known == id).unwrap_or(self.ids.len());
        let server = u8::try_from(place).ok().filter(|&place| place < Servers::MAX).map(Server);
        self.ids.extend(server.filter(|_| place == self.ids.len()).map(|_| id.to_owned()));
        server.ok_or_else(|| format!("a test can have at most {} servers", Servers::MAX).into())
    }

    fn servers(&mut self, names: &[Name<'_>]) -> Read<Servers> {
        names.iter().map(|&name| self.server(name)).collect()
    }

    /// Returns the test. `None` if it has no line.
    fn finish(self) -> Option<Test> {
        let mut test = self.test;
        if self.is_exact && matches!(test.format, Format::Calls | Format::Messages) {
            test.format = Format::Exact;
        }
        let name =
            |id: &String| if id.parse::<u64>().is_ok() { format!("S{id}") } else { id.chars().take(40).collect() };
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
        afterwards::mark_starts(&mut test);
        afterwards::drop_other_terms(&mut test);
        afterwards::drop_relative_commits(&mut test);
        self.dialect.grants.report(&mut test);
        if self.dialect.lacks_leaders {
            test.infers_leaders = true;
            test.guesses.push(("the winner of the election".to_owned(), "LeaderId"));
            if let Err(line) = afterwards::name_leaders(&mut test) {
                let reason = "the field `LeaderId` is missing, and nobody got a vote in this term".to_owned();
                test.unread.get_or_insert(Unread { line, reason, count: 1 });
            }
        }
        if matches!(test.format, Format::Calls | Format::Messages) {
            let shift = self.dialect.shift();
            test.guesses.extend((shift == 1).then(|| ("index 0".to_owned(), "entry 1")));
            let is_length = afterwards::shift_votes(&mut test, &self.dialect) < shift;
            test.guesses.extend(is_length.then(|| ("LastLogIndex".to_owned(), "the length of the log")));
        }
        match test.format {
            Format::Etcd => afterwards::mark_unsure(&mut test),
            Format::Calls => afterwards::mark_last_calls(&mut test, self.has_began),
            Format::Messages | Format::Exact | Format::Hashicorp => {}
        }
        let is_mute = test.format == Format::Messages && test.events.iter().all(|event| event.reply().is_none());
        let gap = self.gap.or(test
            .events
            .first()
            .filter(|_| is_mute)
            .map(|first| (first.line, "has no reply, like all others")));
        // A finding that contradicts no other line rests on a message that is absent.
        if let Some((line, reason)) = gap
            && let Some(finding) = test.check().broken.filter(|finding| finding.contradicts.is_none())
        {
            let reason = format!("it {reason}, and this may explain the odd line {}", finding.line);
            test.unread = Some(Unread { line, reason, count: 1 });
        }
        if let Some(line) = self.misplaced
            && let Some(finding) = test.check().broken.filter(|finding| finding.line >= line)
            && ![Rule::OneVotePerTerm, Rule::ElectionSafety].contains(&finding.rule)
        {
            let odd = finding.line;
            let reason = format!(
                "the indexes of its entries don't follow `PrevLogIndex`, and this may explain the odd line {odd}. \
                 If followers place entries by their own index, say `Index=EntryIndex`"
            );
            test.unread = Some(Unread { line, reason, count: 1 });
        }
        (test.mark.is_some() || !test.events.is_empty() || test.unread.is_some()).then_some(test)
    }
}

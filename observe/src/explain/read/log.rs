//! Reads a log, and keeps the facts and warnings of each server in it.

use std::borrow::Cow;
use std::sync::Arc;

use super::Reading;
use super::entries::{self, Entries, Entry};
use super::line::{Form, Style};
use super::lists::Search;
use super::program::Votes;
use super::quote::{SHOWN, quote};
use super::rows::{Batch, Row, Rows};
use super::spread;
use super::writers::{self, Author, JUMP, Source};
use crate::encoding::{MissingMark, Utf16, require_mark};
use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::record::{Place, Record};
use crate::explain::model::system::System;
use crate::explain::read::records::Records;
use crate::explain::read::systems::Facts;
use crate::explain::read::warnings::Warnings;
use crate::moment::{Moment, NO_YEAR, Span};

/// The number of lines that an answer about an unknown log quotes.
const ODD: usize = 3;
/// The largest number of servers in one file. The lines of further ones count as unknown.
const WRITERS: usize = 64;
/// The largest number of facts from one file. Beyond it, the oldest ones are dropped.
pub(super) const RECORDS: usize = 200_000;
/// The name for lines whose writer the file doesn't show.
const UNKNOWN: &str = "an unknown server";

/// The lines of one server in one file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Writer {
    /// The host or container in front of its lines, or the folder of its file.
    pub(crate) source: Option<Name>,
    /// The name that the server itself writes.
    pub(crate) id: Option<Name>,
    /// The times of its first and its last line.
    pub(crate) span: Option<Span>,
    pub(crate) records: Records,
    pub(crate) warnings: Warnings,
    /// Whether these lines can be of any server. Then it is no server of its own, and has no facts about roles.
    pub(crate) is_unknown: bool,
    /// A number that the rotated files of one server share, even if none of them has an id.
    pub(crate) family: Option<usize>,
    /// The time of the program's last line.
    pub(crate) last: Option<Moment>,
    /// The records before each jump back in time.
    parts: Vec<Vec<Record>>,
}

/// One log: a file, or a text that somebody has pasted.
///
/// Give it the bytes in pieces of any size with [`read`](Self::read), and all logs together to
/// [`explain`](crate::explain).
#[derive(Clone, Debug)]
pub struct Log {
    pub(crate) name: String,
    /// The name with all its folders.
    pub(super) path: String,
    pub(crate) writers: Vec<Writer>,
    pub(crate) system: Option<System>,
    /// The first lines.
    pub(crate) odd: Vec<String>,
    pub(crate) has_year: bool,
    /// The first and the last time. `None` if no line has one.
    pub(crate) span: Option<Span>,
    /// The smallest number of digits after the second, in the lines with facts.
    pub(crate) digits: u32,
    /// The last time with a year.
    pub(crate) dated: Option<Moment>,
    pub(super) reading: Reading,
    pub(super) entries: Entries,
    /// `None` for UTF-8.
    utf16: Option<Utf16>,
    /// The first bytes, until there are enough to tell the encoding.
    start: Option<Vec<u8>>,
    rows: Rows,
    batch: Batch,
    sources: Vec<Source>,
    votes: Votes,
    lists: Search,
    /// The number of the last cut line, unless a whole one follows it.
    last_cut: Option<u32>,
}

impl Log {
    /// Returns an empty log. Its name is in the answer: `a.log:12`. It can be a path, such as `node-a/etcd.log`.
    pub fn new(name: impl Into<String>) -> Self {
        let name = super::peel::printable(&name.into()).into_owned();
        Self {
            path: name.clone(),
            name,
            writers: Vec::new(),
            system: None,
            odd: Vec::new(),
            has_year: true,
            span: None,
            digits: 6,
            dated: None,
            reading: Reading::default(),
            entries: Entries::default(),
            utf16: None,
            start: Some(Vec::new()),
            rows: Rows::default(),
            batch: Batch::default(),
            sources: Vec::new(),
            votes: Votes::default(),
            lists: Search::default(),
            last_cut: None,
        }
    }

    /// Reads the next bytes. The text can be UTF-8, or UTF-16 with a byte-order mark, and an export in CSV or JSON.
    pub fn read(&mut self, bytes: &[u8]) {
        match self.start.take() {
            Some(start) if start.len() + bytes.len() < 4 => self.start = Some([&start, bytes].concat()),
            Some(start) if start.is_empty() => self.begin(bytes),
            Some(start) => self.begin(&[&start, bytes].concat()),
            None => self.decode(bytes),
        }
    }

    fn begin(&mut self, start: &[u8]) {
        self.utf16 = Utf16::by_mark(start);
        self.reading.lacks_mark = require_mark(start).is_err();
        self.decode(start);
    }

    fn decode(&mut self, bytes: &[u8]) {
        for piece in bytes.chunks(1 << 20) {
            let decoded = self.utf16.as_mut().map(|utf16| utf16.decode(piece));
            let mut rest = decoded.as_ref().map_or(piece, String::as_bytes);
            while !rest.is_empty() {
                rest = self.rows.read(rest, &mut self.batch);
                if self.batch.is_full() {
                    self.batch = Batch::after(self.read_batch());
                }
            }
        }
    }

    /// Reads the lines that still wait. Another call changes nothing.
    pub(crate) fn finish(&mut self) {
        if let Some(start) = self.start.take() {
            self.begin(&start);
        }
        self.rows.finish(&mut self.batch);
        self.read_batch();
        self.reading.cut += std::mem::take(&mut self.rows.lost);
        let left_out = std::mem::take(&mut self.entries.left_out);
        self.reading.lines += left_out;
        self.reading.other_lines += left_out;
        self.reading.other_sections += std::mem::take(&mut self.entries.sections).others();
        // A copy of a growing file ends in the middle of a line.
        self.reading.ends_early |= self.last_cut.take().is_some();
        for writer in self.writers.iter_mut().filter(|writer| !writer.parts.is_empty()) {
            let mut parts = std::mem::take(&mut writer.parts);
            parts.push(std::mem::take(&mut writer.records.all));
            parts.sort_by_key(|part| part.first().map(|record| record.at));
            writer.records.all = parts.into_iter().flatten().collect();
        }

        // The one unknown writer comes last. Each use of `sort` would add kilobytes to the download.
        if let Some(index) = self.writers.iter().position(|writer| writer.is_unknown) {
            let unknown = self.writers.remove(index);
            self.writers.push(unknown);
        }

        if self.reading.lacks_mark {
            self.odd = vec![format!("({MissingMark}.)")];
        }
        if let Search::List(line) = &self.lists {
            *self = Self { path: self.path.clone(), odd: vec![line.clone()], ..Self::new(&self.name) };
        }
    }

    /// Forgets everything about a file of another program, except its size. So it gives no server, time or doubt.
    pub(super) fn leave_out(&mut self) {
        let Reading { lines, skipped, lacks_mark, .. } = self.reading;
        let reading = Reading { lines, skipped, lacks_mark, packed: self.reading.packed.take(), ..Reading::default() };
        *self = Self { name: self.name.clone(), odd: self.odd.clone(), reading, ..Self::new(&self.path) };
    }

    /// Whether this is a rotated file of a known log. Such a file can have only unknown lines.
    pub(super) fn has_kin(&self, logs: &[Self]) -> bool {
        let family = super::names::kin(&self.path);
        logs.iter().any(|log| log.system.is_some() && log.path != self.path && super::names::kin(&log.path) == family)
    }

    /// Moves times without a year to the year of another time.
    pub(crate) fn date(&mut self, reference: Moment) {
        if !self.has_year && self.span.is_some() {
            self.move_times(|at| *at = at.near(reference));
        }
    }

    pub(super) fn move_times(&mut self, change: impl Fn(&mut Moment)) {
        let spans = self.writers.iter_mut().map(|writer| &mut writer.span).chain([&mut self.span]);
        spans.flatten().flat_map(|Span { start: first, end: last }| [first, last]).for_each(&change);
        for writer in &mut self.writers {
            writer.last.iter_mut().for_each(&change);
            writer.records.move_times(&change);
            writer.warnings.move_times(&change);
        }
    }

    /// Returns the number of facts.
    pub(super) fn records(&self) -> usize {
        let count = |writer: &Writer| writer.records.all.len() + writer.parts.iter().map(Vec::len).sum::<usize>();
        self.writers.iter().map(count).sum()
    }

    /// Returns the rows that it has read.
    fn read_batch(&mut self) -> Vec<Row> {
        let mut rows = std::mem::take(&mut self.batch).rows;
        let Some(last) = rows.last().map(|row| row.number) else { return rows };
        super::pager::repair(&mut rows);
        let texts = spread::map(&rows, entries::text);
        let sources = self.entries.read(&rows, &texts);
        self.note_odd(&texts);
        let named: usize = sources.iter().filter(|lines| lines[0].line.source.is_some()).map(Vec::len).sum();
        self.last_cut = sources.iter().flatten().find(|entry| entry.line.is_cut && entry.number == last).map(|_| last);
        for entries in sources {
            self.read_source(entries, named);
        }
        self.system = self.votes.winner();
        self.dated = self.entries.clock.dated;
        self.has_year = self.dated.is_some() || self.span.is_none();
        if self.records() > RECORDS {
            self.forget();
        }
        rows
    }

    /// Reads the lines of one source. `named` is the number of lines in the batch that have any source.
    fn read_source(&mut self, mut entries: Vec<Entry<'_>>, named: usize) {
        let name = entries[0].line.source.as_deref().map(Name::from);
        let known = self.sources.iter().position(|source| source.name == name);
        let mut source = known.map_or_else(
            || Source::new(name.clone(), super::names::is_container(&self.path)),
            |index| self.sources.swap_remove(index),
        );
        entries::fill_times(&mut entries, source.last);
        let read = |entry: &Entry<'_>| {
            let mut facts = Facts::read(&entry.line);
            let id = writers::id(&entry.line, &mut facts);
            (facts, id)
        };
        let read = spread::map(&entries, read);
        let authors = source.authors(&entries, &read);
        if self.sources.len() < 4 * WRITERS {
            self.sources.push(source);
        }

        // A few lines have lost the prefix that all others have.
        let is_stray = name.is_none() && entries.len() < named;
        for ((entry, (facts, _)), author) in entries.iter().zip(read).zip(authors) {
            let line = &entry.line;
            let is_ours = facts.system.is_some()
                || !facts.facts.is_empty()
                || line.level.is_some()
                || line.style == Style::HashiCorp;
            self.count(entry, &facts, is_ours);

            // The rest is the output of a start script, a prompt, or the notice of a tool.
            if !is_ours && !line.is_in_crash && !entry.opens {
                self.reading.other_lines += 1;
                continue;
            }
            let author = if is_stray && author == Author::Only { Author::Unknown } else { author };
            if is_ours || author != Author::Unknown {
                let writer = self.writer(name.as_ref(), author);
                self.note(writer, entry, facts, is_ours);
            }
        }
    }

    /// Keeps the first lines, for the answer that no file is a known log.
    fn note_odd(&mut self, texts: &[Cow<'_, str>]) {
        // Pictures and other files without text would only show strange signs.
        let is_text = |text: &&str| text.matches('\u{fffd}').count() * 10 < text.len();
        let lines = texts.iter().map(|text| text.trim()).filter(is_text).take(ODD - self.odd.len());
        self.odd.extend(lines.map(|line| line.chars().take(SHOWN).collect()));
    }

    fn count(&mut self, entry: &Entry<'_>, facts: &Facts, is_ours: bool) {
        let line = &entry.line;
        self.reading.lines += 1;
        self.lists.read(line, self.reading.lines);
        self.reading.understood += u64::from(is_ours);
        self.reading.cut += u64::from(line.is_cut);
        // A stack trace has no fields to lose.
        self.reading.stripped +=
            u64::from(entry.is_exported && line.form == Form::Bare && facts.system.is_some() && !line.is_in_crash);
        self.reading.logged += u64::from(line.form == Form::Logged);
        // A cut or wrapped line of JSON that nothing could be saved of.
        if line.form == Form::Bare && line.written.contains('"') {
            let has = |text: &str| line.written.contains(text);
            self.reading.pieces += u64::from(has("\":\"") && has("\",\"") && !has("{\"") || has("{\"level\":"));
        }
        if let Some(system) = facts.system {
            self.votes.add(system);
        }
    }

    fn note(&mut self, writer: usize, entry: &Entry<'_>, facts: Facts, is_ours: bool) {
        self.span = entry.at.map(|at| widened(self.span, at)).or(self.span);
        if let Some(stamp) = entry.line.stamp.or(entry.line.outer).filter(|_| entry.is_exact) {
            self.digits = self.digits.min(stamp.digits);
        }

        let Facts { mut facts, warning, .. } = facts;
        let writer = &mut self.writers[writer];
        writer.span = entry.at.map(|at| widened(writer.span, at)).or(writer.span);
        if writer.is_unknown {
            self.reading.without_server += u64::from(is_ours);
            self.reading.hides_writers |= warning.as_ref().is_some_and(|key| !key.is_aside) || !facts.is_empty();
            facts.retain(|fact| {
                fact.repeats() || matches!(fact, Fact::Version(..) | Fact::Member { .. } | Fact::Voters(..))
            });
        }
        let mut before = writer.last;
        if entry.at.zip(before).is_some_and(|(at, before)| at + JUMP < before) {
            let part = std::mem::take(&mut writer.records.all);
            writer.parts.extend(Some(part).filter(|part| !part.is_empty()));
            (before, writer.last) = (None, None);
        }
        if is_ours && !entry.opens {
            writer.last = entry.at;
        }

        let place = Place { file: 0, line: entry.number };
        if let Some(key) = warning {
            writer.warnings.note(&entry.line, key, entry.at, place);
        }
        if !facts.is_empty() {
            let now = entry.at.unwrap_or(Moment::new(NO_YEAR, 1, 1, 0, 0));
            writer.records.note(facts, now, before, place, &Arc::from(&*quote(&entry.line, SHOWN)));
            if entry.line.stamp.or(entry.line.outer).is_none() {
                writer.records.lacks_time(place);
            }
        }
    }

    /// Returns the place of a writer, which can be new.
    fn writer(&mut self, source: Option<&Name>, author: Author) -> usize {
        let id = match author {
            Author::Only => None,
            Author::Named(id) => Some(id),
            Author::Unknown => return self.unknown(),
        };
        let fits = |writer: &Writer| writer.source.as_ref() == source && (writer.id.is_none() || writer.id == id);
        if let Some(index) = self.writers.iter().position(fits) {
            self.writers[index].id = id;
            return index;
        }
        if self.writers.len() >= WRITERS {
            return self.unknown();
        }
        self.writers.push(Writer { source: source.cloned(), id, ..Writer::default() });
        self.writers.len() - 1
    }

    fn unknown(&mut self) -> usize {
        self.writers.iter().position(|writer| writer.is_unknown).unwrap_or_else(|| {
            self.writers.push(Writer { source: Some(UNKNOWN.into()), is_unknown: true, ..Writer::default() });
            self.writers.len() - 1
        })
    }

    /// Drops the older half of the facts, so that the memory has a limit. Warnings are still counted.
    fn forget(&mut self) {
        fn lists(writer: &mut Writer) -> impl Iterator<Item = &mut Vec<Record>> {
            writer.parts.iter_mut().chain([&mut writer.records.all])
        }
        let all = self.writers.iter_mut().flat_map(lists).flat_map(|list| list.iter());
        let mut ages: Vec<(Moment, Place)> = all.map(|record| (record.at, record.place)).collect();
        let middle = ages.len() / 2;
        let limit = *ages.select_nth_unstable(middle).1;
        for writer in &mut self.writers {
            for list in lists(writer) {
                list.retain(|record| (record.at, record.place) > limit);
                list.shrink_to_fit();
            }
            writer.parts.retain(|part| !part.is_empty());
        }
        self.reading.is_too_long = true;
    }
}

fn widened(span: Option<Span>, at: Moment) -> Span {
    span.map_or(Span::at(at), |span| span.union(Span::at(at)))
}

//! Reads a log line by line, and keeps the facts about servers.

use std::sync::Arc;

use crate::encoding::Encoding;
use crate::explain::fact::Name;
use crate::explain::read::line::{Level, Line};
use crate::explain::record::{Place, Records};
use crate::explain::systems::{Facts, System};
use crate::explain::warnings::Warnings;
use crate::moment::{DAY, Moment, NO_YEAR, SECOND, Stamp};

/// Longer lines are cut.
const LONGEST: usize = 64 * 1024;
/// The stored part of a line, in characters.
const SHOWN: usize = 400;
/// The number of lines that an answer about an unknown log quotes.
const ODD: usize = 3;
/// The number of lines before the first time that are kept.
const EARLY: usize = 12;

/// The lines of one server in one file.
#[derive(Clone, Debug, Default)]
pub(crate) struct Writer {
    /// The host or container in front of its lines.
    pub(crate) source: Option<Name>,
    /// The name that the server itself writes.
    pub(crate) id: Option<Name>,
    /// The times of its first and its last line.
    pub(crate) span: Option<(Moment, Moment)>,
    pub(crate) records: Records,
    pub(crate) warnings: Warnings,
}

/// One log: a file, or a text that somebody has pasted.
///
/// Give it the bytes in pieces of any size with [`read`](Self::read), and all logs together to
/// [`explain`](crate::explain).
#[derive(Clone, Debug)]
pub struct Log {
    pub(crate) name: String,
    pub(crate) writers: Vec<Writer>,
    pub(crate) system: Option<System>,
    /// The first lines that say nothing about a server.
    pub(crate) odd: Vec<String>,
    pub(crate) has_year: bool,
    /// The first and the last time.
    pub(crate) span: Option<(Moment, Moment)>,
    /// The smallest number of digits after the second.
    pub(crate) digits: u32,
    lines: u32,
    encoding: Encoding,
    unfinished: Vec<u8>,
    /// Logs without a year can go past New Year.
    years: i64,
    now: Option<Moment>,
    /// The lines before the first time, with their numbers. A panic has no time.
    early: Vec<(u32, String)>,
    /// The last time with a year.
    pub(crate) dated: Option<Moment>,
    /// The number of steps forwards minus those backwards. `journalctl -r` writes the newest line first.
    forwards: i64,
}

impl Log {
    /// Returns an empty log. Its name is in the answer: `a.log:12`.
    pub fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            writers: Vec::new(),
            system: None,
            odd: Vec::new(),
            has_year: true,
            span: None,
            digits: 6,
            lines: 0,
            encoding: Encoding::default(),
            unfinished: Vec::new(),
            years: 0,
            now: None,
            early: Vec::new(),
            dated: None,
            forwards: 0,
        }
    }

    /// Reads the next bytes. The text can be UTF-8 or UTF-16.
    pub fn read(&mut self, bytes: &[u8]) {
        match self.encoding.decode(bytes) {
            Some(decoded) => self.read_lines(&decoded),
            None => self.read_lines(bytes),
        }
    }

    fn read_lines(&mut self, mut bytes: &[u8]) {
        while let Some(end) = bytes.iter().position(|&byte| byte == b'\n') {
            let (line, rest) = (&bytes[..end], &bytes[end + 1..]);
            if self.unfinished.is_empty() {
                self.line(line);
            } else {
                self.keep(line);
                let whole = std::mem::take(&mut self.unfinished);
                self.line(&whole);
            }
            bytes = rest;
        }
        self.keep(bytes);
    }

    /// Reads a last line without an end.
    pub(crate) fn finish(&mut self) {
        if !self.unfinished.is_empty() {
            let last = std::mem::take(&mut self.unfinished);
            self.line(&last);
        }
        if self.forwards < 0 {
            self.writers.iter_mut().for_each(|writer| writer.records.all.reverse());
        }
    }

    /// Moves times without a year to the year of another time.
    pub(crate) fn date(&mut self, reference: Moment) {
        let dated = |at: &mut Moment| {
            if at.date().0 < NO_YEAR + 10 {
                *at = at.near(reference);
            }
        };
        for writer in &mut self.writers {
            if let Some((first, last)) = &mut writer.span {
                dated(first);
                dated(last);
            }
            writer.records.move_times(dated);
            writer.warnings.move_times(dated);
        }
    }

    fn keep(&mut self, bytes: &[u8]) {
        let room = LONGEST.saturating_sub(self.unfinished.len());
        self.unfinished.extend_from_slice(&bytes[..bytes.len().min(room)]);
    }

    fn line(&mut self, bytes: &[u8]) {
        self.lines = self.lines.saturating_add(1);
        let bytes = bytes.strip_suffix(b"\r").unwrap_or(bytes);
        let text = String::from_utf8_lossy(&bytes[..bytes.len().min(LONGEST)]);
        let text = without_colours(&text);
        // A terminal would obey other control characters.
        let text = if text.contains(|c: char| c.is_control() && c != '\t') {
            text.replace(|c: char| c.is_control() && c != '\t', "\u{fffd}").into()
        } else {
            text
        };
        let line = Line::read(&text);
        let before = self.now;
        if let Some(stamp) = line.stamp {
            self.tick(stamp);
        }
        if let (Some(now), Some(last)) = (self.now, self.writers.last_mut())
            && last.source.as_deref() == line.source.as_deref()
        {
            last.span = last.span.map(|(first, last)| (first.min(now), last.max(now)));
        }
        let Facts { system, writer, facts } = Facts::read(&line);
        if line.level >= Some(Level::Warning) {
            let (now, place) = (self.now, Place { file: 0, line: self.lines });
            self.writer(line.source.as_deref(), writer.clone()).warnings.note(&line, now, place, &text);
        }
        if system.is_none() && facts.is_empty() {
            // Pictures and other files without text would only show strange signs.
            let strange = text.matches('\u{fffd}').count();
            if self.odd.len() < ODD && !text.trim().is_empty() && strange * 10 < text.len() {
                self.odd.push(text.trim().chars().take(SHOWN).collect());
            }
            return;
        }
        self.system = self.system.max(system);
        let Some(now) = self.now else {
            if !facts.is_empty() && self.early.len() < EARLY {
                self.early.push((self.lines, text.to_string()));
            }
            return;
        };
        for (number, text) in std::mem::take(&mut self.early) {
            let lines = std::mem::replace(&mut self.lines, number - 1);
            self.line(text.as_bytes());
            self.lines = lines;
        }
        if writer.is_none() && facts.is_empty() {
            return;
        }
        let place = Place { file: 0, line: self.lines };
        let text: Arc<str> = text.trim().chars().take(SHOWN).collect::<String>().into();
        let writer = self.writer(line.source.as_deref(), writer);
        writer.records.note(facts, now, before, place, &text);
    }

    fn tick(&mut self, stamp: Stamp) {
        let mut at = stamp.at;
        if stamp.has_year {
            self.dated = Some(at);
        } else if let Some(dated) = self.dated {
            // journald writes no year, and the program in it does.
            at = at.near(dated);
        } else {
            self.has_year = false;
            at.0 += self.years * 366 * DAY;
            if self.now.is_some_and(|now| at.0 < now.0 - 180 * DAY) {
                self.years += 1;
                at.0 += 366 * DAY;
            }
        }
        // Some programs write a part of their lines without fractions of a second.
        if let Some(now) = self.now.filter(|now| stamp.digits == 0 && at < *now && now.0 - at.0 < SECOND) {
            at = now;
        }
        if let Some(now) = self.now {
            self.forwards += (at.0 - now.0).signum();
        }
        self.digits = self.digits.min(stamp.digits);
        self.now = Some(at);
        let (first, last) = self.span.unwrap_or((at, at));
        self.span = Some((first.min(at), last.max(at)));
    }

    /// Returns the writer of a line. Lines without an id belong to the last writer of the same source.
    fn writer(&mut self, source: Option<&str>, id: Option<Name>) -> &mut Writer {
        let same = |writer: &Writer| writer.source.as_deref() == source;
        let fits = |writer: &Writer| same(writer) && (id.is_none() || writer.id.is_none() || writer.id == id);
        let index = match self.writers.iter().rposition(fits) {
            Some(index) => index,
            None => {
                let start = self.span.filter(|_| self.writers.is_empty()).map(|(first, _)| first).or(self.now);
                let span = start.zip(self.now);
                self.writers.push(Writer { source: source.map(Name::from), span, ..Writer::default() });
                self.writers.len() - 1
            }
        };
        // The writer of the last line is the last one.
        let last = self.writers.len() - 1;
        self.writers.swap(index, last);
        let writer = &mut self.writers[last];
        writer.id = writer.id.take().or(id);
        writer
    }
}

/// Removes the colours of a terminal.
fn without_colours(text: &str) -> std::borrow::Cow<'_, str> {
    if !text.contains('\u{1b}') {
        return text.into();
    }
    let mut parts = text.split('\u{1b}');
    let first = parts.next().unwrap_or_default().to_owned();
    let colourless = |part: &str| {
        let end = part.find(|c: char| c.is_ascii_alphabetic()).map_or(part.len(), |end| end + 1);
        part[end..].to_owned()
    };
    parts.fold(first, |text, part| text + &colourless(part)).into()
}

//! Splits the bytes of a file into rows: lines of text, rows of a table, or records of a document in JSON.

use super::document::Document;
use super::envelope::Envelope;
use super::table::Table;

/// Longer lines are cut.
pub(super) const LONGEST: usize = 64 * 1024;
/// The size of the largest buffer that is used again.
const SPARE: usize = 512;
/// The header of a table is among so many first lines.
const HEADER: u32 = 8;

/// A line of a file, or of a value in an export.
#[derive(Clone, Debug, Default)]
pub(super) struct Row {
    /// The number of its line, from 1.
    pub(super) number: u32,
    pub(super) bytes: Vec<u8>,
    /// The other columns or fields in an export.
    pub(super) envelope: Option<Box<Envelope>>,
    pub(super) is_cut: bool,
}

/// The rows that wait to be read.
#[derive(Clone, Debug, Default)]
pub(super) struct Batch {
    pub(super) rows: Vec<Row>,
    bytes: usize,
    /// Whether the last row is a piece of a long line.
    is_open: bool,
    /// Empty buffers for the next rows. Allocating one for each row takes longer than reading a stack trace.
    spare: Vec<Vec<u8>>,
}

impl Batch {
    /// Returns an empty batch that uses the small buffers of these rows again.
    pub(super) fn after(rows: Vec<Row>) -> Self {
        let mut spare = Vec::from_iter(rows.into_iter().map(|row| row.bytes).filter(|bytes| bytes.capacity() <= SPARE));
        spare.iter_mut().for_each(Vec::clear);
        Self { spare, ..Self::default() }
    }

    /// Whether it is time to read the rows. Their order and their writers are judged within one batch.
    pub(super) fn is_full(&self) -> bool {
        let is_large = |factor: usize| self.bytes >= factor * (4 << 20) || self.rows.len() >= factor * 20_000;
        is_large(if self.is_open { 2 } else { 1 })
    }

    /// Adds the value of an export, which can have several lines.
    pub(super) fn add_value(&mut self, number: u32, envelope: Envelope, text: &str) {
        for line in text.trim_end().split('\n') {
            self.add(number, line.as_bytes(), Some(Box::new(envelope.clone())));
        }
    }

    /// Adds a line. The runtimes of Kubernetes split long lines, and mark all pieces but the last with `P`.
    pub(super) fn add(&mut self, number: u32, line: &[u8], envelope: Option<Box<Envelope>>) {
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        let head = &line[..line.len().min(256)];
        let is_tag = |at: &usize| {
            [b" stdout ", b" stderr "].iter().any(|stream| line[..*at].ends_with(*stream))
                && line.get(at + 1) == Some(&b' ')
        };
        let tag = memchr::memchr2_iter(b'P', b'F', head).find(is_tag).map(|at| (line[at], at + 2));
        self.bytes += line.len().min(LONGEST);
        let rest = match tag {
            Some((_, start)) if self.is_open => &line[start..],
            _ => {
                self.rows.push(Row { number, bytes: self.spare.pop().unwrap_or_default(), envelope, is_cut: false });
                line
            }
        };
        self.is_open = matches!(tag, Some((b'P', _)));
        if let Some(row) = self.rows.last_mut() {
            let room = LONGEST - row.bytes.len();
            row.bytes.extend_from_slice(&rest[..rest.len().min(room)]);
            row.is_cut |= rest.len() > room;
        }
    }
}

#[derive(Clone, Debug, Default)]
enum Format {
    #[default]
    Text,
    Table(Box<Table>),
    Document(Document),
}

/// The state between two pieces of a file.
#[derive(Clone, Debug, Default)]
pub(super) struct Rows {
    format: Format,
    /// The number of finished lines.
    lines: u32,
    unfinished: Vec<u8>,
    /// Whether the start of this line went to the document already.
    is_long: bool,
    /// Whether the file has a line feed. Until the first one, a carriage return ends a line, too.
    has_feed: bool,
    /// The number of carriage returns that have just ended lines.
    returns: u32,
    /// The number of records that were damaged beyond use.
    pub(super) lost: u64,
}

impl Rows {
    /// Reads bytes up to the end of a line, but no more than [`LONGEST`]. Returns the others.
    pub(super) fn read<'b>(&mut self, bytes: &'b [u8], batch: &mut Batch) -> &'b [u8] {
        let start = &bytes[..bytes.len().min(LONGEST)];
        if self.returns > 0 && start.starts_with(b"\n") {
            self.lines -= std::mem::take(&mut self.returns) - 1;
            self.has_feed = true;
            return &bytes[1..];
        }
        let end = memchr::memchr2(b'\n', if self.has_feed { b'\n' } else { b'\r' }, start);
        let is_return = end.is_some_and(|end| start[end] == b'\r');
        self.has_feed |= end.is_some() && !is_return;
        self.returns = if is_return && end == Some(0) { self.returns.saturating_add(1) } else { is_return.into() };
        let piece = &start[..end.unwrap_or(start.len())];
        if self.unfinished.is_empty() && end.is_some() {
            self.line(piece, batch);
        } else {
            if self.unfinished.len() <= LONGEST {
                self.unfinished.extend_from_slice(piece);
            }
            if end.is_some() {
                self.finish_line(batch);
            } else if self.unfinished.len() > LONGEST {
                self.long_line(batch);
            }
        }
        &bytes[end.map_or(start.len(), |end| end + 1)..]
    }

    /// Reads a last line without an end.
    pub(super) fn finish(&mut self, batch: &mut Batch) {
        if !self.unfinished.is_empty() {
            self.finish_line(batch);
        }
        match std::mem::take(&mut self.format) {
            Format::Text => {}
            Format::Table(mut table) => self.lost += table.finish(batch),
            Format::Document(document) => self.lost += document.finish(batch),
        }
    }

    fn finish_line(&mut self, batch: &mut Batch) {
        let line = std::mem::take(&mut self.unfinished);
        self.line(&line, batch);
    }

    /// An export in JSON can be one line of any length.
    fn long_line(&mut self, batch: &mut Batch) {
        if matches!(self.format, Format::Text) && Document::begins(without_mark(&self.unfinished)) {
            self.format = Format::Document(Document::default());
        }
        if let Format::Document(document) = &mut self.format {
            let piece = if self.is_long { &self.unfinished } else { without_mark(&self.unfinished) };
            document.read(piece, self.lines.saturating_add(1), batch);
            self.unfinished.clear();
            self.is_long = true;
        }
    }

    fn line(&mut self, line: &[u8], batch: &mut Batch) {
        self.lines = self.lines.saturating_add(1);
        let is_long = std::mem::take(&mut self.is_long);
        let line = if is_long { line } else { without_mark(line) };
        if matches!(&self.format, Format::Document(document) if !is_long && !document.continues(line))
            && let Format::Document(document) = std::mem::take(&mut self.format)
        {
            self.lost += document.finish(batch);
        }
        match &mut self.format {
            Format::Table(table) => table.read(line, self.lines, batch),
            Format::Document(document) => document.read(line, self.lines, batch),
            Format::Text if line.trim_ascii().is_empty() => {}
            Format::Text if Document::begins(line) => {
                let mut document = Document::default();
                document.read(line, self.lines, batch);
                self.format = Format::Document(document);
            }
            Format::Text => match (self.lines <= HEADER).then(|| Table::with_header(line)).flatten() {
                Some(table) => self.format = Format::Table(Box::new(table)),
                None => batch.add(self.lines, line, None),
            },
        }
    }
}

fn without_mark(line: &[u8]) -> &[u8] {
    line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line)
}

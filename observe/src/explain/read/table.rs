//! Reads an export in CSV, such as that of Grafana, Kibana, CloudWatch or Datadog.

use csv_core::{ReadRecordResult, Reader, ReaderBuilder};
use serde_json::{Map, Value};

use super::json;
use super::rows::{Batch, LONGEST};

/// The largest number of columns.
const COLUMNS: usize = 512;

/// A table whose header is known.
#[derive(Clone, Debug)]
pub(super) struct Table {
    names: Vec<String>,
    delimiter: u8,
    /// The lines of an unfinished row, and the number of its first line.
    row: Vec<u8>,
    number: u32,
    cells: Cells,
    /// The number of rows without a message.
    lost: u64,
}

/// A parser with its buffers.
#[derive(Debug)]
struct Cells {
    reader: Reader,
    delimiter: u8,
    bytes: Vec<u8>,
    ends: Vec<usize>,
}

/// A cloned `Reader` lacks a part of its tables.
impl Clone for Cells {
    fn clone(&self) -> Self {
        Self::new(self.delimiter)
    }
}

impl Cells {
    fn new(delimiter: u8) -> Self {
        let reader = ReaderBuilder::new().delimiter(delimiter).build();
        Self { reader, delimiter, bytes: Vec::new(), ends: vec![0; COLUMNS] }
    }

    /// Begins a new row.
    fn reset(&mut self) {
        self.reader.reset();
    }

    /// Whether the row ends with this line, which has its line break.
    fn ends_with(&mut self, line: &[u8]) -> bool {
        self.bytes.resize(self.bytes.len().max(line.len()), 0);
        self.reader.read_record(line, &mut self.bytes, &mut self.ends).0 != ReadRecordResult::InputEmpty
    }

    /// Returns the cells of a row. Those of a cut row end early.
    fn split(&mut self, row: &[u8]) -> Vec<String> {
        self.reset();
        self.bytes.resize(self.bytes.len().max(row.len() + 1), 0);
        let (result, _, length, mut count) = self.reader.read_record(row, &mut self.bytes, &mut self.ends);
        if result == ReadRecordResult::InputEmpty && count < COLUMNS {
            self.ends[count] = length;
            count += 1;
        }
        self.reset();
        let starts = [0].iter().chain(&self.ends);
        let cell = |(start, end): (&usize, &usize)| String::from_utf8_lossy(&self.bytes[*start..*end]).into_owned();
        starts.zip(&self.ends[..count]).map(cell).collect()
    }
}

impl Table {
    /// Returns a table, if this line is a header with a column for the message.
    pub(super) fn with_header(line: &[u8]) -> Option<Self> {
        let text = std::str::from_utf8(line).ok().filter(|text| !text.contains(['{', '=', '[']))?;
        let is_message = |name: &str| json::is_message(name.trim().trim_matches('"'));
        let delimiter = b",;\t|".iter().copied().find(|sign| text.split(char::from(*sign)).any(is_message))?;
        let mut cells = Cells::new(delimiter);
        let names: Vec<String> = cells.split(line).iter().map(|name| name.trim().to_owned()).collect();
        let is_table = names.len() > 1 || text.contains(['@', '"']);
        is_table.then(|| Self { names, delimiter, row: Vec::new(), number: 0, cells, lost: 0 })
    }

    /// Reads a line. A quoted cell can go on in the next one.
    pub(super) fn read(&mut self, line: &[u8], number: u32, batch: &mut Batch) {
        let start = self.row.len();
        if start == 0 {
            if line.iter().all(|byte| *byte == self.delimiter || byte.is_ascii_whitespace()) {
                return;
            }
            self.number = number;
        }
        self.row.extend_from_slice(line);
        self.row.push(b'\n');
        if self.cells.ends_with(&self.row[start..]) {
            self.add(batch);
        } else if self.row.len() > LONGEST {
            self.lost += 1;
            self.add(batch);
        }
    }

    /// Reads an unfinished row. Returns the number of damaged rows.
    pub(super) fn finish(&mut self, batch: &mut Batch) -> u64 {
        if !self.row.is_empty() {
            self.lost += 1;
            self.add(batch);
        }
        self.lost
    }

    fn add(&mut self, batch: &mut Batch) {
        let cells = self.cells.split(&self.row);
        // With too many cells, the quotation marks around the message are missing.
        let fits = cells.len() >= self.names.len() && cells[self.names.len()..].iter().all(String::is_empty);
        let is_header = cells.iter().map(|cell| cell.trim()).eq(&self.names);
        let fields: Map<String, Value> = self.names.iter().cloned().zip(cells.into_iter().map(Value::String)).collect();
        match json::record(&fields) {
            _ if is_header => {}
            _ if fits && json::is_program(&fields) => {
                batch.add(self.number, Value::Object(fields).to_string().as_bytes(), Some(Box::default()));
            }
            Some((envelope, message)) if fits => batch.add_value(self.number, envelope, &message),
            _ => {
                self.lost += 1;
                batch.add_value(self.number, Default::default(), &String::from_utf8_lossy(&self.row));
            }
        }
        self.row.clear();
    }
}

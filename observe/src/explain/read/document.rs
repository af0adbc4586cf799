//! Finds the records in a document of JSON, piece by piece: an array, the answer of an API, or indented objects.
//!
//! A document can be larger than the memory. So this only follows brackets and strings, and gives each finished element of
//! an array to `serde_json`.

use serde_json::{Map, Value};

use super::envelope::{Envelope, Labels};
use super::json;
use super::rows::{Batch, LONGEST};
use crate::moment::since_1970;

/// Records are no deeper in a document.
const DEPTH: usize = 10;
/// The most bytes that wait for the end of their record.
const LARGEST: usize = 4 * LONGEST;

/// An unfinished document.
#[derive(Clone, Debug, Default)]
pub(super) struct Document {
    /// The text so far, without space and finished records.
    text: Vec<u8>,
    /// The starts of the open objects and arrays in `text`, each with the number of its line.
    open: Vec<(usize, u32)>,
    /// The number of open objects and arrays below [`DEPTH`].
    deeper: usize,
    in_string: bool,
    is_escaped: bool,
    /// The labels of Loki's current stream.
    stream: Envelope,
    /// The number of the last record. Records in one line are counted, so that each has its own number.
    number: u32,
    records: u64,
    /// The number of records that were too large.
    lost: u64,
}

impl Document {
    /// Whether this line begins a document. Other objects in one line are ordinary lines.
    pub(super) fn begins(line: &[u8]) -> bool {
        let has = |part: &[u8]| memchr::memmem::find(line, part).is_some();
        match line.trim_ascii() {
            [b'{' | b'['] => true,
            [b'[', rest @ ..] => matches!(rest.trim_ascii_start(), [b'{'] | [b'{' | b'[', b'"' | b'{' | b' ', ..]),
            [b'{', b'"', rest @ ..] if !rest.starts_with(b"level\"") && !rest.starts_with(b"@") => {
                has(b"[{\"") || has(b"[[\"")
            }
            _ => false,
        }
    }

    /// Whether this line can be the next one of the document.
    pub(super) fn continues(&self, line: &[u8]) -> bool {
        let is_value = match line.trim_ascii() {
            [b'[', next, ..] => !next.is_ascii_alphabetic(),
            [] | [b'"' | b'{' | b'}' | b'[' | b']' | b',', ..] => true,
            other => serde_json::from_slice::<Value>(other.strip_suffix(b",").unwrap_or(other)).is_ok(),
        };
        !self.open.is_empty() && !self.in_string && is_value
    }

    /// Reads a line, or a piece of it.
    pub(super) fn read(&mut self, mut bytes: &[u8], number: u32, batch: &mut Batch) {
        while let Some(&byte) = bytes.first() {
            let mut length = 1;
            if self.in_string {
                if !std::mem::take(&mut self.is_escaped) {
                    length = memchr::memchr2(b'"', b'\\', bytes).map_or(bytes.len(), |at| at + 1);
                    (self.in_string, self.is_escaped) = (bytes[length - 1] != b'"', bytes[length - 1] == b'\\');
                }
                self.keep(&bytes[..length]);
            } else {
                self.sign(byte, number, batch);
            }
            bytes = &bytes[length..];
        }
    }

    /// Reads an unfinished record. Returns the number of damaged ones.
    pub(super) fn finish(self, batch: &mut Batch) -> u64 {
        let Some(&(start, number)) = self.open.iter().rev().find(|(start, _)| self.text.get(*start) == Some(&b'{'))
        else {
            return self.lost + u64::from(!self.open.is_empty() && self.records > 0);
        };
        batch.add(number.max(self.number), &self.text[start..], None);
        self.lost + u64::from(self.records > 0)
    }

    fn keep(&mut self, bytes: &[u8]) {
        if self.text.len() <= LARGEST {
            self.text.extend_from_slice(bytes);
        }
    }

    fn sign(&mut self, byte: u8, number: u32, batch: &mut Batch) {
        match byte {
            b' ' | b'\t' | b'\r' => return,
            b',' if matches!(self.text.last(), None | Some(b'[' | b',')) => return,
            b'"' => self.in_string = true,
            b'{' | b'[' if self.open.len() == DEPTH => self.deeper += 1,
            b'{' | b'[' => {
                if byte == b'[' && self.text.ends_with(b"\"values\":") {
                    self.stream = self.labels();
                }
                self.open.push((self.text.len(), number));
            }
            b']' if self.text.last() == Some(&b',') => _ = self.text.pop(),
            _ => {}
        }
        self.keep(&[byte]);
        if matches!(byte, b'}' | b']') {
            match self.deeper.checked_sub(1) {
                Some(deeper) => self.deeper = deeper,
                None => self.close(batch),
            }
        }
    }

    /// Reads the start of a stream of Loki: `{"stream":{"pod":"etcd-0"},"values":`.
    fn labels(&self) -> Envelope {
        let start = self.open.last().and_then(|(start, _)| self.text.get(*start..)).unwrap_or_default();
        let fields = json::fields(&String::from_utf8_lossy(&start[..start.len().min(LONGEST / 8)])).all.into_map();
        let mut labels = Labels::default();
        fields.values().filter_map(Value::as_object).flatten().for_each(|(key, value)| labels.add(key, value));
        labels.envelope()
    }

    fn close(&mut self, batch: &mut Batch) {
        let Some((start, line)) = self.open.pop() else { return };
        let start = start.min(self.text.len());
        if self.open.last().is_some_and(|(parent, _)| self.text.get(*parent) != Some(&b'[')) {
            return;
        }
        let number = line.max(self.number.saturating_add(1));
        if self.text.len() > LARGEST {
            self.lost += 1;
        } else if self.add(&self.text[start..], number, batch) {
            (self.number, self.records) = (number, self.records + 1);
        } else if self.open.is_empty() && self.records == 0 {
            batch.add(line, &self.text[start..], None);
        } else if !self.open.is_empty() && self.text.len() < LONGEST {
            // It can be a part of a record.
            return;
        }
        self.text.truncate(start);
    }

    /// Adds an element, if it is a record.
    fn add(&self, text: &[u8], number: u32, batch: &mut Batch) -> bool {
        let fields = match serde_json::from_str(&String::from_utf8_lossy(text)) {
            Ok(Value::Object(fields)) => fields,
            Ok(Value::Array(parts)) => {
                if let [Value::String(time), Value::String(line), ..] = &parts[..]
                    && let Some(stamp) = since_1970(time)
                {
                    batch.add_value(number, Envelope { stamp: Some(stamp), ..self.stream.clone() }, line);
                    return true;
                }
                // CloudWatch answers a query with `[{"field": "@message", "value": "…"}, …]`.
                let pair = |part: &Value| Some((part.get("field")?.as_str()?.to_owned(), part.get("value")?.clone()));
                parts.iter().filter_map(pair).collect::<Map<_, _>>()
            }
            _ => return false,
        };
        if json::is_program(&fields) {
            batch.add(number, text, None);
            return true;
        }
        json::record(&fields).map(|(envelope, line)| batch.add_value(number, envelope, &line)).is_some()
    }
}

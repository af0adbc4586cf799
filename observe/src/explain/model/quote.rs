//! A line of a log, as the report quotes it.

use serde::{Deserialize, Serialize};

use crate::explain::model::record::Record;
use crate::moment::Moment;

/// A line of a log.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Quote {
    /// The name of the file.
    pub file: String,
    /// The number of the line, from 1.
    pub line: u32,
    /// The time on the clock of the first server.
    pub at: Moment,
    /// The line, up to 400 characters. An answer without a cause quotes up to 1,000 bytes.
    pub text: String,
}

impl Quote {
    pub(crate) fn of(record: &Record, files: &[String]) -> Self {
        let file = files.get(record.place.file as usize).cloned().unwrap_or_default();
        Self { file, line: record.place.line, at: record.at, text: record.text.to_string() }
    }
}

//! Traces as JSON: all events of a run, for other programs.
//!
//! ```json
//! { "version": 1, "run": { "world": …, "commands": […] }, "until": 1200,
//!   "records": [
//!     { "id": 0, "at": 0, "cause": null, "what": { "Started": { "server": 1, … } } },
//!     …
//!   ],
//!   "hash": "1f2e…" }
//! ```
//!
//! Times are in milliseconds, with a precision of 0.001. `records` has one record per line, in the order of events. The
//! `id` of a record is its position, from 0. Its `cause` is the `id` of the record that caused it. The documentation of
//! [`TraceEvent`](crate::TraceEvent) describes the fields of `what`. `hash` is the fingerprint of the whole trace: 16
//! hexadecimal digits, which are the same for the same run on every machine.
//!
//! The file contains the run, so a program can open it and replay the run. Another version of the simulator may play the
//! same run differently. The records remain as they were, and [`Stored`](crate::Stored) compares them with the run.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{Instant, NodeId};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::{ShareError, Shared};
use crate::model::run::RUN_END;
use crate::model::run::{Run, RunError};
use crate::model::run_check::{RunCheck, Tally};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::driver::Driver;

/// The version of new traces.
pub const TRACE_VERSION: u32 = 1;
/// The amount of text that is collected before it is passed on, in bytes.
const PIECE: usize = 1 << 16;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    version: u32,
    run: Run,
    until: Instant,
    #[serde(rename = "records", skip_serializing)]
    _records: IgnoredAny,
    #[serde(rename = "hash", skip_serializing)]
    _hash: String,
}

/// Writes all events of `run` up to `until`, inclusive. This function replays the run and passes the text to `take` in
/// pieces, so it never holds the whole trace in memory.
///
/// # Errors
///
/// If the run is invalid. In this case, nothing is written.
pub fn write(run: &Run, until: Instant, mut take: impl FnMut(&str)) -> Result<(), RunError> {
    let until = until.min(RUN_END);
    let mut driver = Driver::new(run.clone())?;
    let head = File { version: TRACE_VERSION, run: run.clone(), until, _records: IgnoredAny, _hash: String::new() };
    let mut piece = serde_json::to_string(&head).unwrap_or_default();
    piece.pop();
    piece.push_str(",\"records\":[");
    let mut first = true;
    driver.run_until(until, |record| {
        piece.push_str(if first { "\n" } else { ",\n" });
        first = false;
        piece.push_str(&serde_json::to_string(record).unwrap_or_default());
        if piece.len() >= PIECE {
            take(&piece);
            piece.clear();
        }
    });
    piece.push_str("\n],\"hash\":\"");
    piece.push_str(&driver.world().hash().to_string());
    piece.push_str("\"}\n");
    take(&piece);
    Ok(())
}

/// Reads a trace. Returns its run, with the end of the trace as the time to show.
///
/// # Errors
///
/// If the text is not a trace, or its run is invalid.
pub fn read(text: &str) -> Result<Shared, ShareError> {
    let File { version, run, until, .. } = serde_json::from_str(text).map_err(invalid)?;
    if version != TRACE_VERSION {
        return Err(ShareError::Version { given: version.to_string() });
    }
    if until > RUN_END {
        return Err(ShareError::Moment { given: super::plain::milliseconds(until) });
    }
    let reason = |error: RunError| ShareError::Json { reason: error.to_string() };
    Driver::new(run.clone()).map_err(reason)?;
    Ok(Shared { at: Some(until), ..run.into() })
}

fn invalid(error: serde_json::Error) -> ShareError {
    ShareError::Json { reason: error.to_string() }
}

/// The results in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Saved {
    pub(crate) records: Vec<Record>,
    pub(crate) hash: String,
    /// The check of the records.
    pub(crate) check: RunCheck,
}

#[derive(Deserialize)]
struct Top {
    records: Option<IgnoredAny>,
}

#[derive(Deserialize)]
struct Results<'a> {
    until: Instant,
    #[serde(borrow)]
    records: Vec<StoredRecord<'a>>,
    hash: String,
}

/// A record whose event may be unknown.
#[derive(Deserialize)]
struct StoredRecord<'a> {
    id: RecordId,
    at: Instant,
    cause: Option<RecordId>,
    #[serde(borrow)]
    what: &'a RawValue,
}

pub(crate) fn is_trace(text: &str) -> bool {
    serde_json::from_str::<Top>(text).is_ok_and(|top| top.records.is_some())
}

/// Reads a trace with its records. An event of a later version becomes a note with its JSON text.
pub(crate) fn read_whole(text: &str) -> Result<(Shared, Saved), ShareError> {
    let shared = read(text)?;
    let Results { until, records, hash } = serde_json::from_str(text).map_err(invalid)?;
    let record = |StoredRecord { id, at, cause, what }: StoredRecord<'_>| {
        let note = |_| TraceEvent::Noted { server: NodeId(0), what: format!("An unknown event: {what}") };
        Record { id, at, cause, what: serde_json::from_str(what.get()).unwrap_or_else(note) }
    };
    let records: Vec<Record> = records.into_iter().map(record).collect();
    let mut tally = Tally::default();
    records.iter().filter(|record| record.at <= until).for_each(|record| tally.see(record));
    Ok((shared, Saved { records, hash, check: tally.check(until) }))
}

//! The check of a run: a short fingerprint of its elections, its committed entries and its answers.
//!
//! Links and files contain checks, so the numbers in this file must never change.
//! `docs/contributing/stored-data.md` describes them.

use alloc::format;
use alloc::string::String;
use core::fmt;

use raftarium_core::{Event, Instant, LogIndex};
use xxhash_rust::xxh3::xxh3_64_with_seed;

use crate::model::key::KeyOutput;
use crate::model::request::Answer;
use crate::model::run::RUN_END;
use crate::model::text::{milliseconds, read_milliseconds};
use crate::model::trace::{Record, TraceEvent};

/// A fingerprint of a run from its start to a moment. Its text is the time in milliseconds and eight hexadecimal digits:
/// `3412.5:1f2e3d4c`.
///
/// It covers the elections, the committed entries, the clients' answers and the first broken rule, each with its time.
/// Unlike a [`TraceHash`](crate::TraceHash), it stays the same if a later version records more events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RunCheck {
    until: Instant,
    digits: u32,
}

impl RunCheck {
    /// Reads the text of a check. Returns `None` if the text has another form.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (until, digits) = text.split_once(':')?;
        if digits.len() != 8 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return None;
        }
        let until = read_milliseconds(until).filter(|until| *until <= RUN_END)?;
        Some(Self { until, digits: u32::from_str_radix(digits, 16).ok()? })
    }

    /// Returns the last moment that the check covers.
    #[must_use]
    pub const fn until(self) -> Instant {
        self.until
    }
}

impl fmt::Display for RunCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{:08x}", milliseconds(self.until), self.digits)
    }
}

impl From<RunCheck> for String {
    fn from(check: RunCheck) -> Self {
        format!("{check}")
    }
}

/// Computes the check of a trace, record by record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub(crate) struct Tally {
    hash: u64,
    /// The time of the last event in `hash`.
    last: Instant,
    /// The hash before the events of that moment.
    before: u64,
    committed: LogIndex,
    broken: bool,
}

impl Tally {
    pub(crate) fn see(&mut self, Record { at, what, .. }: &Record) {
        match what {
            TraceEvent::Node { server, event: Event::ElectionStarted { term, .. } } => {
                self.add(*at, &[1, server.0, term.0]);
            }
            TraceEvent::Node { server, event: Event::BecameLeader { term } } => self.add(*at, &[2, server.0, term.0]),
            TraceEvent::Node { event: Event::Committed { through }, .. } if through.index > self.committed => {
                self.committed = through.index;
                self.add(*at, &[3, through.index.0, through.term.0]);
            }
            TraceEvent::Answered { request, answer, .. } => {
                let [kind, value] = numbers(answer);
                self.add(*at, &[4, request.0.into(), kind, value]);
            }
            TraceEvent::TimedOut { request, .. } => self.add(*at, &[5, request.0.into()]),
            TraceEvent::Violated(_) if !self.broken => {
                self.broken = true;
                self.add(*at, &[6]);
            }
            _ => {}
        }
    }

    /// Returns the check up to `until`, inclusive. The tally may have seen events of the following microsecond, but no
    /// later ones.
    pub(crate) fn check(&self, until: Instant) -> RunCheck {
        let hash = if self.last <= until { self.hash } else { self.before };
        RunCheck { until, digits: (hash >> 32) as u32 }
    }

    fn add(&mut self, at: Instant, numbers: &[u64]) {
        if at > self.last {
            (self.last, self.before) = (at, self.hash);
        }
        for number in [at.as_micros()].iter().chain(numbers) {
            self.hash = xxh3_64_with_seed(&number.to_le_bytes(), self.hash);
        }
    }
}

/// Returns the kind and the value of an answer. All refusals count as one kind, so a new reason changes no check.
fn numbers(answer: &Answer) -> [u64; 2] {
    let (Answer::Committed { result, .. } | Answer::Read { result, .. }) = answer else { return [0, 0] };
    match result {
        KeyOutput::Done => [1, 0],
        KeyOutput::Value(None) => [2, 0],
        KeyOutput::Value(Some(value)) => [3, xxh3_64_with_seed(value.as_bytes(), 0)],
        KeyOutput::Swapped(swapped) => [4, (*swapped).into()],
        KeyOutput::Number(number) => [5, number.cast_unsigned()],
        KeyOutput::NotANumber => [6, 0],
    }
}

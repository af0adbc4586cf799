//! Pieces of text that several layers show.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request};
use raftarium_core::{Instant, LogIndex};

/// Shortens a long value for a message: `000000…000105 (64 characters)`.
pub(crate) fn shorten(value: &impl ToString) -> String {
    const WHOLE_MAX: usize = 24;
    const SHOWN: usize = 6;
    let value = value.to_string();
    let length = value.chars().count();
    if length <= WHOLE_MAX {
        return value;
    }
    let first: String = value.chars().take(SHOWN).collect();
    let last: String = value.chars().skip(length - SHOWN).collect();
    format!("{first}…{last} ({length} characters)")
}

/// Describes a command of a real cluster. Nobody but its state machine knows its form, so this is the readable part.
pub(crate) fn command(bytes: &[u8]) -> String {
    match Envelope::decode(Bytes::copy_from_slice(bytes)).map(|envelope| envelope.request) {
        Ok(Request::Command { command, .. }) => readable(&command),
        Ok(Request::Open) => "open a session".into(),
        Ok(Request::KeepAlive { session }) => format!("keep {session}"),
        Ok(Request::Close { session }) => format!("close {session}"),
        Err(_) => readable(bytes),
    }
}

fn readable(bytes: &[u8]) -> String {
    /// Shorter pieces of text are probably numbers.
    const PIECE_MIN: usize = 2;
    let is_text = |byte: &u8| byte.is_ascii_graphic() || *byte == b' ' || *byte >= 0x80;
    let pieces = bytes.split(|byte| !is_text(byte)).filter_map(|piece| core::str::from_utf8(piece).ok());
    let pieces: Vec<&str> = pieces.filter(|piece| piece.len() >= PIECE_MIN || piece.len() == bytes.len()).collect();
    if pieces.is_empty() { count(bytes.len() as u64, "byte", "bytes") } else { shorten(&pieces.join(" ")) }
}

/// Formats a time with a precision of one millisecond: `3.412 s`.
#[must_use]
pub fn seconds(at: Instant) -> String {
    let ms = at.as_micros() / 1_000;
    format!("{}.{:03} s", ms / 1_000, ms % 1_000)
}

/// Formats a time in milliseconds: `3412.5`.
pub(crate) fn milliseconds(at: Instant) -> String {
    let (whole, part) = (at.as_micros() / 1_000, at.as_micros() % 1_000);
    if part == 0 {
        return whole.to_string();
    }
    format!("{whole}.{part:03}").trim_end_matches('0').to_string()
}

/// Reads milliseconds with up to three decimal places.
pub(crate) fn read_milliseconds(text: &str) -> Option<Instant> {
    let (whole, part) = text.split_once('.').unwrap_or((text, "0"));
    if part.is_empty() || part.len() > 3 {
        return None;
    }
    let micros = number(&format!("{part:0<3}"))?;
    number(whole)?.checked_mul(1_000)?.checked_add(micros).map(Instant::from_micros)
}

/// Reads a number that consists only of digits, without a sign or spaces.
pub(crate) fn number(text: &str) -> Option<u64> {
    if text.bytes().all(|byte| byte.is_ascii_digit()) { text.parse().ok() } else { None }
}

/// Formats a number with its noun: `1 write`, `2 writes`.
#[must_use]
pub fn count(number: u64, one: &str, many: &str) -> String {
    format!("{} {}", thousands(number), if number == 1 { one } else { many })
}

/// Names a range of a log: `entry 2`, `entries 2 to 4`.
pub(crate) fn entries(first: LogIndex, last: LogIndex) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

/// Joins names: `S1`, `S1 and S2`, `S1, S2 and S3`.
#[must_use]
pub fn list<T: ToString>(names: &[T]) -> String {
    match names {
        [] => String::new(),
        [only] => only.to_string(),
        [first @ .., last] => format!("{} and {}", commas(first.iter().map(T::to_string)), last.to_string()),
    }
}

/// Joins names with commas: `S1, S2, S3`.
#[must_use]
pub fn commas(names: impl IntoIterator<Item = impl ToString>) -> String {
    names.into_iter().map(|name| name.to_string()).collect::<Vec<_>>().join(", ")
}

/// Joins names and a verb: `S1 is`, `S1 and S2 are`.
pub(crate) fn subject<T: ToString>(names: &[T], one: &str, many: &str) -> String {
    format!("{} {}", list(names), if names.len() == 1 { one } else { many })
}

/// Formats a number with separators: `1,234,567`.
#[must_use]
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::with_capacity(digits.len() * 4 / 3);
    for (at, digit) in digits.char_indices() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

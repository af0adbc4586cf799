//! Reads a whole cluster that a program has printed as an array of logs: `[[1, 2], [1], [1, 3]]`.
//!
//! The same text could be one log with pairs of index and term. It keeps that meaning below the name of a server and
//! beside other logs. On its own it is a cluster, because a single log raises no question.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::brackets;
use super::head::is_id;
use super::row::{Habits, Row};
use super::tables::Source;
use super::words::is_digit;

/// An array of several logs, which doesn't stand below the name of a server.
pub(super) struct Array {
    /// The positions of its lines among the sources.
    pub(super) lines: Range<usize>,
    rows: Vec<Source>,
}

impl Array {
    pub(super) fn find(sources: &[Source]) -> Option<Self> {
        let start = sources.iter().position(|source| source.words.starts_with('['))?;
        let end = start + sources[start..].iter().take_while(|source| is_part_of_array(source)).count();

        let mut text = String::new();
        for source in &sources[start..end] {
            text.push_str(&source.words);
            text.push(' ');
        }

        let mut rows = Vec::new();
        let logs = brackets::split(brackets::inside(text.trim())?, &[',', ' ']);
        for (number, log) in logs.into_iter().filter(|log| !log.is_empty()).enumerate() {
            let words = format!("S{}: [{}]", number + 1, brackets::inside(log)?);
            rows.push(Source { place: sources[start].place, words, is_certain: true });
        }

        let has_name = sources[..start].last().is_some_and(is_name_of_server);
        (rows.len() > 1 && !has_name).then_some(Self { lines: start..end, rows })
    }
}

/// Returns the sources with one row for each log of the array. `None` if the text has no such array, or other logs.
pub(super) fn with_rows(sources: &[Source]) -> Option<Vec<Source>> {
    let Array { lines, rows } = Array::find(sources)?;
    let (above, below) = (&sources[..lines.start], &sources[lines.end..]);
    if above.iter().chain(below).any(is_log) {
        return None;
    }
    Some([above, &rows, below].concat())
}

fn is_part_of_array(source: &Source) -> bool {
    !source.words.is_empty() && source.words.chars().all(|letter| is_digit(letter) || "[], ".contains(letter))
}

/// Whether a line ends with a name such as `S1:`.
fn is_name_of_server(source: &Source) -> bool {
    source.words.strip_suffix(':').and_then(|head| head.rsplit(' ').next()).is_some_and(is_id)
}

fn is_log(source: &Source) -> bool {
    Row::read(&source.words, Habits::default()).is_some_and(|row| row.has_log() && row.stray_word.is_none())
}

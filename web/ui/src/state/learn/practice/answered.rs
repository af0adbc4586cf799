//! The questions that this browser has answered or revealed. A reload, Back or a link can open a question again, and
//! its second answer must not count.

use super::Generated;
use crate::browser::storage;

const KEY: &str = "raftarium-practice-answered";
/// So many names need about 30 kB of the storage. Older names are dropped.
const NAMES_MAX: usize = 1_000;

/// Notes that a question has been answered. Returns whether this was its first answer.
pub(super) fn note(question: Generated) -> bool {
    let (stored, name) = (storage::get(KEY).unwrap_or_default(), question.to_text());
    let mut names = Vec::from_iter(stored.split_whitespace());
    if names.contains(&name.as_str()) {
        return false;
    }

    names.push(&name);
    storage::set(KEY, Some(&names[names.len().saturating_sub(NAMES_MAX)..].join(" ")));
    true
}

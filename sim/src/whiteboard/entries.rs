//! Words the answers about all entries: which are committed, which are safe, and which can be lost.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;

use super::answer::{AllEntries, Answer, EntryAnswer};
use super::situation::{Preface, capitalized};
use super::subject::Property;
use crate::model::order::Order;
use crate::model::text::list;
use crate::outlook::Fate;

const NO_ENTRIES: &str = "the logs have no entries.";

impl Answer {
    /// Returns the headline that tells which entries have a property.
    #[doc(hidden)]
    #[must_use]
    pub fn about_entries(&self, property: Property) -> &str {
        match property {
            Property::Committed => &self.all_entries.committed,
            Property::Safe => &self.all_entries.safe,
            Property::CanBeLost => &self.all_entries.can_be_lost,
        }
    }

    pub(super) fn entry(&self, id: EntryId) -> Option<&EntryAnswer> {
        self.entries.iter().find(|entry| (entry.index, entry.term) == (id.index, id.term))
    }
}

impl AllEntries {
    pub(super) fn of(entries: &[EntryAnswer], preface: &Preface) -> Self {
        Self {
            committed: preface.before_word(&commits(entries)),
            safe: preface.before_word(&safe(entries)),
            can_be_lost: preface.before_word(&losses(entries)),
        }
    }
}

/// Joins sentences that begin in lower case. The first one stays so, because the situation may come before it.
pub(super) fn joined(statements: Vec<String>) -> String {
    statements.into_iter().reduce(|text, next| format!("{text} {}", capitalized(&next))).unwrap_or_default()
}

fn commits(entries: &[EntryAnswer]) -> String {
    let committed = Vec::from_iter(entries.iter().filter(|entry| entry.committed));
    let undecided = Vec::from_iter(entries.iter().filter(|entry| entry.may_be_committed));

    let mut statements = Vec::new();
    if !committed.is_empty() {
        statements.push(format!("{} committed.", beginning(&committed)));
    }
    match undecided[..] {
        [] if committed.is_empty() => return "no entry is committed.".into(),
        [] => {}
        _ if undecided.iter().all(|entry| entry.fate == Fate::Safe) => {
            statements.push(format!("{} safe, and may be committed: the logs can't tell.", beginning(&undecided)));
        }
        _ => statements.push(format!("{} may be committed: the logs can't tell.", spans(&undecided))),
    }
    if committed.len() + undecided.len() < entries.len() {
        statements.push("no other entry is committed.".into());
    }
    joined(statements)
}

fn safe(entries: &[EntryAnswer]) -> String {
    let safe = Vec::from_iter(entries.iter().filter(|entry| entry.fate == Fate::Safe));
    if entries.is_empty() {
        NO_ENTRIES.into()
    } else if entries.iter().any(|entry| entry.fate == Fate::Unknown) {
        "the whiteboard can't tell which entries are safe.".into()
    } else if safe.is_empty() {
        "no entry is safe.".into()
    } else if safe.len() < entries.len() {
        format!("{} safe. No other entry is safe.", beginning(&safe))
    } else {
        format!("{} safe.", beginning(&safe))
    }
}

/// Answers "Which entries can be lost?", in lower case.
pub(super) fn losses(entries: &[EntryAnswer]) -> String {
    let at_risk = Vec::from_iter(entries.iter().filter(|entry| entry.fate != Fate::Safe));
    if entries.is_empty() {
        NO_ENTRIES.into()
    } else if at_risk.is_empty() {
        "no entry can be lost.".into()
    } else if at_risk.iter().any(|entry| entry.fate == Fate::Unknown) {
        "the whiteboard can't tell which entries can be lost.".into()
    } else {
        format!("{} can be lost.", spans(&at_risk))
    }
}

/// Returns `entries 1 to 7 are`. Safe and committed entries have no gaps and no rivals, so their indexes are enough.
fn beginning(entries: &[&EntryAnswer]) -> String {
    match entries {
        [first, .., last] => format!("entries {} to {} are", first.index, last.index),
        _ => format!("entry {} is", entries[0].index),
    }
}

/// Returns `entries 4 to 6 of term 2 and entry 7 of term 3`.
pub(super) fn spans(entries: &[&EntryAnswer]) -> String {
    let mut entries = Vec::from(entries);
    entries.order_by_key(|entry| entry.term);

    let mut spans = Vec::new();
    for span in entries.chunk_by(|one, next| (one.term, one.index.next()) == (next.term, next.index)) {
        spans.push(match span {
            [first, .., last] => format!("entries {} to {} of term {}", first.index, last.index, first.term),
            _ => format!("entry {} of term {}", span[0].index, span[0].term),
        });
    }
    list(&spans)
}

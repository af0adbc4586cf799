//! Remembers the keys that a state machine has changed last, so that a picture with little room can show them.
//!
//! A log can't tell this: a snapshot replaces its entries, and a repeated request or a failed condition changes nothing.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::Instant;

use crate::model::kv::Kv;

/// The number of keys to remember. No picture shows more of them beside a log.
pub(crate) const KEYS_MAX: usize = 6;

/// The last change of a key's value, which may have been its removal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct KeyChange {
    pub(crate) key: String,
    pub(crate) at: Instant,
}

/// The last changes of different keys, the latest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Changes(Vec<KeyChange>);

impl Changes {
    /// Returns the changes of a server that starts with the data of its snapshot.
    pub(super) fn of_start(kv: &Kv, at: Instant) -> Self {
        let mut changes = Self::default();
        changes.note_snapshot(&Kv::default(), kv, at);
        changes
    }

    pub(crate) fn latest_first(&self) -> &[KeyChange] {
        &self.0
    }

    pub(super) fn note(&mut self, key: &str, at: Instant) {
        let known = self.0.iter().position(|change| change.key == key);
        let key = known.map_or_else(|| key.into(), |position| self.0.remove(position).key);
        self.0.truncate(KEYS_MAX - 1);
        self.0.insert(0, KeyChange { key, at });
    }

    /// Notes the keys that a snapshot removes, and then those to which it gives another value.
    pub(super) fn note_snapshot(&mut self, before: &Kv, after: &Kv, at: Instant) {
        for (key, _) in before.iter().filter(|(key, _)| after.value(key).is_none()) {
            self.note(key, at);
        }
        for (key, _) in after.iter().filter(|(key, value)| before.value(key) != Some(value)) {
            self.note(key, at);
        }
    }
}

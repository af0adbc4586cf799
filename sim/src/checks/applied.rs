//! State Machine Safety (§5.4.3).

use alloc::vec;

use raftarium_core::{Entry, EntryId, LogIndex, NodeId};

use super::breach::{Breach, Conflict};
use super::{Finding, is_same};
use crate::model::history::ByIndex;
use crate::model::rule::Rule;

/// The first entry applied at each index, and the server that applied it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Applied {
    entries: ByIndex<(Entry, NodeId)>,
}

impl Applied {
    /// Begins after `start`.
    pub(super) fn after(start: LogIndex) -> Self {
        Self { entries: ByIndex::after(start) }
    }

    pub(super) fn copy_bytes(&self) -> usize {
        self.entries.copy_bytes()
    }

    /// Returns the first entry applied at `index`.
    pub(super) fn at(&self, index: LogIndex) -> Option<EntryId> {
        self.entries.get(index).map(|(entry, _)| entry.id)
    }

    /// Iterates over the first entries applied from `index` on.
    pub(super) fn iter_from(&self, index: LogIndex) -> impl Iterator<Item = &Entry> {
        self.entries.iter_from(index).map(|(entry, _)| entry)
    }

    /// Returns an index up to which both lists are known to be equal. An entry never changes after it is in a list.
    pub(super) fn common_end(&self, other: &Self) -> LogIndex {
        self.entries.common_end(&other.entries)
    }

    pub(super) fn check(&mut self, server: NodeId, entry: &Entry) -> Option<Finding> {
        let Some((known, first)) = self.entries.get(entry.id.index) else {
            self.entries.insert(entry.id.index, (entry.clone(), server));
            return None;
        };
        (known.id != entry.id || !is_same(&known.payload, &entry.payload)).then(|| Finding {
            rule: Rule::StateMachineSafety,
            servers: vec![*first, server],
            breach: Breach::Pair(*first, server, Conflict::Applied { first: known.id, second: entry.id }),
        })
    }
}

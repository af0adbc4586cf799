//! Equal States (§2) and Snapshot Is a Prefix (§7).

use alloc::vec;

use raftarium_core::{Entry, EntryId, LogIndex, NodeId, Payload};

use super::Finding;
use super::applied::Applied;
use super::breach::{Breach, Misstep};
use crate::model::history::History;
use crate::model::kv::Kv;
use crate::model::rule::Rule;

/// A reference state machine that never crashes. At each index, it applies the first entry that any server applied
/// there.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct States {
    replayed: Kv,
    /// The fingerprint of the state after each entry, starting at index 1.
    hashes: History<u64>,
}

impl States {
    /// Creates the checker. `first` is the initial state of the reference state machine.
    pub(super) fn new(first: Kv) -> Self {
        Self { replayed: first, hashes: History::default() }
    }

    pub(super) fn copy_bytes(&self) -> usize {
        self.hashes.copy_bytes() + self.replayed.copy_bytes()
    }

    pub(super) const fn reference(&self) -> &Kv {
        &self.replayed
    }

    /// Applies `entry` to the reference state machine if it is the next one.
    pub(super) fn replay(&mut self, entry: &Entry) {
        if entry.id.index.0 != self.hashes.len() as u64 + 1 {
            return;
        }
        self.replayed.apply(entry);
        let hash = match (&entry.payload, self.hashes.last()) {
            (Payload::NoOp | Payload::Membership(_), Some(&same)) => same,
            (Payload::NoOp | Payload::Membership(_) | Payload::Command(_), _) => self.replayed.fingerprint(),
        };
        self.hashes.push(hash);
    }

    /// Checks the state machine `kv` of `server`, which has applied all entries up to `index`.
    pub(super) fn check(&self, server: NodeId, index: LogIndex, kv: &Kv) -> Option<Finding> {
        let expected = self.after(index)?;
        (expected != kv.fingerprint()).then(|| Finding {
            rule: Rule::EqualStates,
            servers: vec![server],
            breach: Breach::Server(server, Misstep::WrongState { index }),
        })
    }

    /// Checks a snapshot that `server` took or received.
    pub(super) fn check_snapshot(
        &self,
        server: NodeId,
        last: EntryId,
        data: &[u8],
        applied: &Applied,
    ) -> Option<Finding> {
        let breach = match applied.at(last.index) {
            None => Breach::Server(server, Misstep::SnapshotNotApplied { last }),
            Some(known) if known != last => {
                Breach::Server(server, Misstep::SnapshotOfOtherEntry { last, applied: known })
            }
            Some(_) if self.after(last.index).is_some_and(|expected| fingerprint(data) != Some(expected)) => {
                Breach::Server(server, Misstep::WrongSnapshot { last })
            }
            Some(_) => return None,
        };
        Some(Finding { rule: Rule::SnapshotIsPrefix, servers: vec![server], breach })
    }

    fn after(&self, index: LogIndex) -> Option<u64> {
        let place = usize::try_from(index.0.checked_sub(1)?).ok()?;
        self.hashes.get(place).copied()
    }
}

fn fingerprint(snapshot: &[u8]) -> Option<u64> {
    Some(Kv::from_snapshot(snapshot)?.fingerprint())
}

//! Compares the states of the servers regularly, without an entry in the log.
//!
//! Each server hashes its state after the first entry of each period of the cluster's time, and while no entry comes. So all
//! of them hash at the same indexes. A server halts if a majority of the voters agrees on another hash.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raftarium_core::{Instant, LogIndex, NodeId};

use super::applier::Job;
use super::shared::Shared;
use super::{Server, Task};
use crate::error::Result;
use crate::machine::StateMachine;
use crate::storage::DIFFERS;
use crate::sys::files;

/// The number of hashes that are kept of each server. A server can be this many periods behind.
const KEPT: usize = 4;
/// A state with more values is hashed less often, so that hashing takes about the same share of the time.
const VALUES: u64 = 2 << 20;

/// The latest hashes of a server, each with its entry.
pub(crate) type Hashes = Vec<(LogIndex, u64)>;

/// A hash of this server's state.
pub(crate) struct Hashed {
    pub(super) index: LogIndex,
    pub(super) hash: u64,
    /// The number of snapshots that had replaced the state before.
    pub(super) replaced: u64,
}

#[derive(Default)]
pub(super) struct Audit {
    own: Hashes,
    others: BTreeMap<NodeId, Hashes>,
    replaced: u64,
    /// The last applied entry, and the time of the next hash if no other one comes.
    idle: (LogIndex, Instant),
    /// Whether the file says that the state differs.
    pub(super) is_noted: bool,
}

impl Shared {
    /// Returns the time between two hashes. `None` if they are off.
    pub(super) fn period(&self) -> Option<Duration> {
        // Powers of two keep the moments of a longer period among those of a shorter one.
        let factor = self.values.load(Ordering::Relaxed).div_ceil(VALUES).next_power_of_two();
        Some(self.compare_every?.saturating_mul(factor.try_into().unwrap_or(u32::MAX)))
    }
}

fn reason(entry: &str) -> String {
    format!("its data differs from that of the majority after entry {entry}. Copy its folder, and run `rebuild FOLDER`")
}

/// Returns the reason to halt, if an earlier comparison has found one.
pub(crate) fn earlier_difference(folder: &Path) -> Result<Option<String>> {
    let entry = files::read_if_any(&folder.join(DIFFERS))?.filter(|entry| !entry.is_empty());
    Ok(entry.map(|entry| reason(&format!("{:.20}", String::from_utf8_lossy(&entry).trim().escape_debug().to_string()))))
}

impl Audit {
    /// Whether the newest hash that both servers have differs.
    pub(super) fn differs(&self, other: NodeId) -> bool {
        let theirs = self.others.get(&other).map_or(&[][..], Vec::as_slice);
        let compare = |&(index, own): &(LogIndex, u64)| theirs.iter().find(|it| it.0 == index).map(|it| it.1 != own);
        self.own.iter().rev().find_map(compare) == Some(true)
    }

    /// Returns an entry after which a majority of the voters has one state, and this server another.
    fn outvoted(&self, voters: &[NodeId]) -> Option<LogIndex> {
        let all = || voters.iter().filter_map(|voter| self.others.get(voter));
        let has_majority =
            |hash: &(LogIndex, u64)| 2 * all().filter(|theirs| theirs.contains(hash)).count() > voters.len();
        let is_other = |&(index, hash): &(LogIndex, u64)| self.own.iter().any(|own| own.0 == index && own.1 != hash);
        all().flatten().find(|hash| is_other(hash) && has_majority(hash)).map(|(index, _)| *index)
    }
}

impl<M: StateMachine> Server<M> {
    pub(super) fn hash_while_idle(&mut self, now: Instant) {
        let (Some(period), applied) = (self.shared.period(), self.node.applied_index()) else { return };
        if self.audit.idle.0 != applied {
            self.audit.idle = (applied, now + period / 2);
        } else if now >= self.audit.idle.1 && applied > LogIndex::ZERO {
            self.audit.idle.1 = now + period;
            self.apply(Job::Hash);
        }
    }

    pub(super) fn hashed(&mut self, Hashed { index, hash, replaced }: Hashed) {
        if replaced != self.audit.replaced {
            return;
        }
        let (members, own) = (self.node.membership().all(), self.node.id());
        self.audit.others.retain(|id, _| members.contains(id));
        self.compare(|audit| {
            audit.own.retain(|(known, _)| *known != index);
            audit.own.push((index, hash));
            audit.own.drain(..audit.own.len().saturating_sub(KEPT));
        });
        members.into_iter().filter(|id| *id != own).for_each(|id| self.links.send_hashes(id, self.audit.own.clone()));
    }

    pub(super) fn hear_hashes(&mut self, other: NodeId, mut hashes: Hashes) {
        hashes.truncate(KEPT);
        self.compare(|audit| _ = audit.others.insert(other, hashes));
    }

    /// Adds hashes, and draws the conclusions.
    fn compare(&mut self, add: impl FnOnce(&mut Audit)) {
        let differing = |audit: &Audit| Vec::from_iter(audit.others.keys().copied().filter(|id| audit.differs(*id)));
        let before = differing(&self.audit);
        add(&mut self.audit);
        for other in differing(&self.audit).into_iter().filter(|other| !before.contains(other)) {
            tracing::error!("{} and {other} have different data", self.node.id());
        }
        if let Some(index) = self.audit.outvoted(self.node.membership().voters()).filter(|_| !self.audit.is_noted) {
            self.audit.is_noted = true;
            self.send_to_disk(Task::File(DIFFERS, index.to_string().into()));
            self.apply(Job::Halt(reason(&index.to_string())));
        }
    }

    /// Notes that a snapshot replaces the state.
    pub(super) fn forget_hashes(&mut self) {
        self.audit.replaced += 1;
        self.audit.own.clear();
        if std::mem::take(&mut self.audit.is_noted) {
            self.send_to_disk(Task::File(DIFFERS, vec![]));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_majority_at_the_same_entry_outvotes_a_server() {
        let outvoted = |voters: u64, others: &[(u64, u64)]| {
            let others = (2..).map(NodeId).zip(others.iter().map(|&(index, hash)| vec![(LogIndex(index), hash)]));
            let audit = Audit { own: vec![(LogIndex(5), 1)], others: others.collect(), ..Audit::default() };
            audit.outvoted(&Vec::from_iter((1..=voters).map(NodeId))).is_some()
        };
        assert!(outvoted(3, &[(5, 2), (5, 2)]));
        assert!(!outvoted(3, &[(5, 2), (5, 3)]) && !outvoted(3, &[(5, 2), (5, 1)]) && !outvoted(3, &[(6, 2), (6, 2)]));
        assert!(!outvoted(2, &[(5, 2)]) && !outvoted(5, &[(5, 2), (5, 2)]));
        assert!(!outvoted(2, &[(5, 2), (5, 2)]), "S3 is a learner");
    }

    #[test]
    fn the_sample_of_a_difference_opens() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released");
        assert_eq!(DIFFERS, "differs");
        assert_eq!(earlier_difference(&folder).expect("a file"), Some(reason("7")));
    }
}

//! Keeps the servers in agreement about the entries that an operator has skipped.
//!
//! Each link carries the list before any message. So a server learns of a skip before it can learn that the entry is committed,
//! also if it joins later. A server that has already decided differently says so, and halts unless its leader agrees.

use std::collections::BTreeMap;

use raftarium_core::{LogIndex, NodeId};

use super::applier::Job;
use super::{Server, Task};
use crate::machine::StateMachine;
use crate::net::link::Fate;
use crate::state::{Skip, skipped_file};
use crate::storage::SKIPPED;

/// The entries that any known server has skipped, with their fate on this one.
#[derive(Clone, Default)]
pub(super) struct Skips(BTreeMap<LogIndex, Fate>);

/// The result of a comparison with another server.
pub(crate) struct Compared {
    other: NodeId,
    fates: Vec<(LogIndex, Fate)>,
    /// An entry that only one of the two has skipped.
    differs: Option<LogIndex>,
}

impl Skips {
    pub(super) fn new(skipped: &BTreeMap<LogIndex, Skip>) -> Self {
        Self(skipped.iter().map(|(index, skip)| (*index, Fate::Skipped(*skip))).collect())
    }

    /// Returns the reason if this server skips the entry.
    pub(super) fn of(&self, index: LogIndex) -> Option<Skip> {
        if let Fate::Skipped(skip) = self.0.get(&index)? { Some(*skip) } else { None }
    }

    pub(super) fn list(&self) -> Vec<(LogIndex, Fate)> {
        self.0.iter().map(|(index, fate)| (*index, *fate)).collect()
    }

    /// Adopts the skips of another server, unless the state machine has passed them. It has applied all entries up to `last`.
    pub(super) fn compare(&mut self, other: NodeId, theirs: &[(LogIndex, Fate)], last: LogIndex) -> Compared {
        for &(index, fate) in theirs.iter().filter(|(_, fate)| *fate != Fate::Applied) {
            self.0.entry(index).or_insert(if index > last { fate } else { Fate::Applied });
        }
        let differs = theirs.iter().find(|(index, fate)| self.0.get(index).is_some_and(|own| own != fate));
        Compared { other, fates: self.list(), differs: differs.map(|(index, _)| *index) }
    }
}

impl<M: StateMachine> Server<M> {
    /// Takes the list of another server. A skip must reach the disk and the links before the commit of its entry does, so it
    /// can't wait for the state machine. Only for committed entries does the state machine decide.
    pub(super) fn hear_skips(&mut self, other: NodeId, fates: Vec<(LogIndex, Fate)>) {
        let commit = self.node.hard_state().commit;
        let is_new = |(index, fate): &&(LogIndex, Fate)| {
            *fate != Fate::Applied && *index > commit && self.skips.of(*index).is_none()
        };
        self.keep_skips(Vec::from_iter(fates.iter().filter(is_new).copied()));
        self.apply(Job::Compare(other, fates));
    }

    fn keep_skips(&mut self, new: impl IntoIterator<Item = (LogIndex, Fate)>) {
        self.skips.0.extend(new);
        let fates = self.skips.list();
        if self.links.carry_skips(&fates) {
            let skipped = fates.iter().filter_map(|(index, _)| Some((*index, self.skips.of(*index)?)));
            self.send_to_disk(Task::File(SKIPPED, skipped_file(skipped).into()));
        }
    }

    pub(super) fn compared_skips(&mut self, Compared { other, fates, differs }: Compared) {
        self.keep_skips(fates);
        if let Some(index) = differs
            && self.dissenters.insert(other, index).is_none()
        {
            tracing::error!(
                "only one of {} and {other} has skipped entry {index}, so their data differs",
                self.node.id()
            );
        }
    }

    /// Halts the state machine if its data differs from that of the leader.
    pub(super) fn check_skips(&mut self) {
        if let Some((leader, index)) = self.node.leader().and_then(|leader| self.dissenters.remove_entry(&leader)) {
            self.apply(Job::Halt(format!(
                "its data differs from that of the leader {leader}, because only one of them has skipped entry {index}. Replace \
                 the servers that differ from the majority"
            )));
        }
    }
}

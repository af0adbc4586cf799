//! Leader Completeness (§5.4).

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{EntryId, LogIndex, Node, NodeId, Role, Term};

use super::Finding;
use super::breach::{Breach, Conflict};
use crate::model::history::History;
use crate::model::rule::Rule;

/// The committed entries, and the commit index of each server at the last check.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Committed {
    /// Starts after `start`.
    entries: History<CommittedEntry>,
    /// The last entry before the start of a recording, or index 0.
    start: EntryId,
    seen: Sorted<NodeId, LogIndex>,
    /// The last term in which each server was checked as a new leader.
    led: Sorted<NodeId, Term>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct CommittedEntry {
    id: EntryId,
    /// The term of the first server that was seen to have committed the entry.
    in_term: Term,
    by: NodeId,
}

impl Committed {
    /// Begins after the entry `start`, which is committed.
    pub(super) fn after(start: EntryId) -> Self {
        Self { start, ..Self::default() }
    }

    pub(super) fn copy_bytes(&self) -> usize {
        self.entries.copy_bytes()
    }

    /// Returns the last committed entry, or [`EntryId::ZERO`] if there is none.
    pub(super) fn last(&self) -> EntryId {
        self.entries.last().map_or(self.start, |entry| entry.id)
    }

    /// Returns the known committed entries, in their order.
    pub(super) fn all(&self) -> impl Iterator<Item = EntryId> {
        core::iter::once(self.start).chain(self.entries.iter().map(|entry| entry.id))
    }

    /// Returns the entries whose commit was seen, each with the term of that commit.
    pub(super) fn with_terms(&self) -> impl Iterator<Item = (EntryId, Term)> {
        self.entries.iter().map(|entry| (entry.id, entry.in_term))
    }

    /// Whether `id` is the committed entry at its index.
    pub(super) fn is(&self, id: EntryId) -> bool {
        let known = self.place(id).and_then(|place| self.entries.get(place));
        id == known.map_or(self.start, |entry| entry.id)
    }

    fn place(&self, id: EntryId) -> Option<usize> {
        usize::try_from(id.index.0.checked_sub(self.start.index.0)?.checked_sub(1)?).ok()
    }

    pub(super) fn crashed(&mut self, server: NodeId) {
        self.seen.remove(&server);
        self.led.remove(&server);
    }

    pub(super) fn check<'a>(
        &mut self,
        node: &Node,
        nodes: impl Iterator<Item = &'a Node> + Clone,
        findings: &mut Vec<Finding>,
    ) {
        let (id, hard_state) = (node.id(), node.hard_state());
        let seen = self.seen.insert(id, hard_state.commit).unwrap_or_default();
        for entry in node.log().between(seen, hard_state.commit) {
            let Some(position) = self.place(entry.id) else { continue };
            match self.entries.get(position) {
                None if position == self.entries.len() => {
                    let committed = CommittedEntry { id: entry.id, in_term: hard_state.term, by: id };
                    self.entries.push(committed);
                    findings.extend(nodes.clone().filter_map(|leader| missing(leader, committed)));
                }
                Some(known) if known.id != entry.id => findings.push(Finding {
                    rule: Rule::StateMachineSafety,
                    servers: vec![known.by, id],
                    breach: Breach::Pair(known.by, id, Conflict::Committed { first: known.id, second: entry.id }),
                }),
                // The entry is known, or earlier ones were never seen to be committed. Only a broken rule causes such a
                // gap.
                Some(_) | None => {}
            }
        }
        if node.role() == Role::Leader && self.led.insert(id, hard_state.term) != Some(hard_state.term) {
            // By Log Matching, a log that has the last entry has all earlier ones.
            let earlier = self.entries.iter().rev().find(|entry| entry.in_term < hard_state.term);
            findings.extend(earlier.and_then(|&entry| missing(node, entry)));
        }
    }
}

fn missing(leader: &Node, entry: CommittedEntry) -> Option<Finding> {
    let term = leader.hard_state().term;
    let must_have = leader.role() == Role::Leader && term > entry.in_term && leader.log().base().index < entry.id.index;
    (must_have && !leader.log().contains(entry.id)).then(|| Finding {
        rule: Rule::LeaderCompleteness,
        servers: vec![entry.by, leader.id()],
        breach: Breach::Pair(
            entry.by,
            leader.id(),
            Conflict::LeaderLacks { entry: entry.id, committed_in: entry.in_term, term },
        ),
    })
}

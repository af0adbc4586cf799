//! Removals Are Real (§4.2.3 of the dissertation).

use alloc::vec;

use raftarium_core::sorted::{Sorted, SortedSet};
use raftarium_core::{Body, EntryId, Message, Node, NodeId, Outcome, Resolution, UnknownReason};

use super::Finding;
use super::breach::{Breach, Conflict, Misstep};
use crate::model::rule::Rule;

/// The removals that servers have reported to their hosts.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Removals {
    /// The removal that each server reports now.
    reported: Sorted<NodeId, EntryId>,
    /// The servers that have ever reported one.
    removed: SortedSet<NodeId>,
    /// The leader whose entries or snapshot arrived in this event.
    leader: Option<NodeId>,
    /// Whether a server gave up a proposal in this event because of its removal.
    gave_up: bool,
}

impl Removals {
    /// Records a message from a leader. It sends entries and snapshots only to members.
    pub(super) const fn arrived(&mut self, message: &Message) {
        if let Body::AppendRequest(_) | Body::SnapshotChunk(_) = message.body {
            self.leader = Some(message.from);
        }
    }

    /// Records the outcome of a proposal.
    pub(super) const fn resolved(&mut self, resolution: &Resolution) {
        self.gave_up |= matches!(resolution.outcome, Outcome::Unknown { reason: UnknownReason::Removed });
    }

    /// Checks `node` after an event. `nodes` are all running nodes.
    pub(super) fn check<'n>(&mut self, node: &Node, nodes: impl Iterator<Item = &'n Node>) -> Option<Finding> {
        let (id, leader) = (node.id(), self.leader.take());
        let gave_up = core::mem::take(&mut self.gave_up);
        let found = |breach| Some(Finding { rule: Rule::RemovalsAreReal, servers: vec![id], breach });
        let Some(at) = node.removed_at() else {
            self.reported.remove(&id);
            if gave_up && !self.removed.contains(&id) {
                return found(Breach::Server(id, Misstep::NeverRemoved));
            }
            return None;
        };
        if self.reported.insert(id, at) == Some(at) {
            return None;
        }
        self.removed.insert(id);
        if let Some(leader) = leader {
            return found(Breach::Pair(id, leader, Conflict::StillFollows { removal: at.index }));
        }
        let mut known = nodes.filter(|node| node.log().contains(at)).filter_map(|node| node.membership_at(at.index));
        let is_member = known.next().is_some_and(|membership| membership.has(id));
        is_member.then(|| found(Breach::Server(id, Misstep::StillMember { index: at.index })))?
    }

    /// Ends an event that changed no server.
    pub(super) const fn pass(&mut self) {
        (self.leader, self.gave_up) = (None, false);
    }

    /// Forgets the volatile state of `server`, which has crashed.
    pub(super) fn crashed(&mut self, server: NodeId) {
        self.reported.remove(&server);
    }
}

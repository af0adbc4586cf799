//! Snapshots Are Needed (§7).

use alloc::vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Body, Entry, LogIndex, Message, Node, NodeId, Payload};

use super::Finding;
use super::breach::{Breach, Misstep};
use crate::model::rule::Rule;

/// The snapshots that followers have requested.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Compaction {
    /// The highest index that a follower has requested from each server.
    requested: Sorted<NodeId, LogIndex>,
}

impl Compaction {
    /// Records a follower's request for a snapshot.
    pub(super) fn arrived(&mut self, message: &Message) {
        if let Body::SnapshotRequest { least } = message.body {
            let most = self.requested.entry(message.to).or_default();
            *most = least.max(LogIndex(1)).max(*most);
        }
    }

    /// Checks that `node` has a reason to ask its host for a snapshot.
    pub(super) fn wanted(&self, node: &Node) -> Option<Finding> {
        let (id, settings) = (node.id(), node.config().settings());
        let (covered, applied) = (node.log().snapshot().index, node.applied_index());
        let entries = node.log().between(covered, applied);
        let (count, bytes) = (number(entries.len()), entries.iter().map(bytes).sum::<u64>());
        let many = settings.snapshot_after_entries.is_some_and(|limit| count >= limit.get());
        let large = settings.snapshot_after_bytes.is_some_and(|limit| bytes >= limit.get());
        let requested = self.requested.get(&id).is_some_and(|&index| index > covered);
        (!many && !large && !requested).then(|| Finding {
            rule: Rule::SnapshotsAreNeeded,
            servers: vec![id],
            breach: Breach::Server(id, Misstep::NeedlessSnapshot { count, bytes }),
        })
    }
}

/// Returns the length of the command in an entry.
fn bytes(entry: &Entry) -> u64 {
    match &entry.payload {
        Payload::Command(command) => number(command.len()),
        Payload::NoOp | Payload::Membership(_) => 0,
    }
}

fn number(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}

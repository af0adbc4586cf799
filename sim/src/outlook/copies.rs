//! The copies of an applied entry: on disks, in memory and in messages.

use alloc::vec::Vec;

use raftarium_core::{Body, Entry, EntryId, NodeId, Payload};

use super::doubt::all_entries;
use super::pending::messages;
use crate::model::log_command::LogCommand;
use crate::model::op::Op;
use crate::model::rule::Rule;
use crate::world::World;
use crate::world::disk::WriteContent;

/// The places that have an entry, or may have it.
#[derive(Default)]
pub(crate) struct Copies {
    /// The servers that have it on a readable disk.
    pub(crate) holders: Vec<NodeId>,
    /// The number of holders that have it in a snapshot.
    pub(crate) snapshots: usize,
    /// Whether a snapshot covers its index, but may stem from another entry there.
    pub(crate) has_doubtful_snapshot: bool,
    /// Whether a disk has had it, and is damaged now.
    pub(crate) has_damaged_disk: bool,
    /// Whether it may still get to a disk, although there is no holder.
    pub(crate) is_under_way: bool,
}

impl Copies {
    /// Finds the entry `id`, which has the operation `op`, and which a server has applied.
    pub(crate) fn of(world: &World, id: EntryId, op: &Op) -> Self {
        // After all disks were wiped, terms start again, so another operation can get the same index and term.
        let is_it = |entry: &Entry| {
            entry.id == id
                && matches!(&entry.payload, Payload::Command(bytes)
                    if LogCommand::decode(bytes).and_then(|command| command.op()).as_ref() == Some(op))
        };
        // A snapshot doesn't list its entries. It has this entry as long as all servers have applied the same entries.
        let has_one_history = world.violations().iter().all(|violation| violation.rule != Rule::StateMachineSafety);

        let mut copies = Self::default();
        for server in world.servers() {
            let durable = server.disk.durable();
            let in_snapshot = durable.base.index >= id.index;
            if !in_snapshot && !durable.entries.iter().any(is_it) {
                continue;
            }

            if server.disk.is_gone() {
                copies.has_damaged_disk = true;
            } else if in_snapshot && !has_one_history {
                copies.has_doubtful_snapshot = true;
            } else {
                copies.holders.push(server.id);
                copies.snapshots += usize::from(in_snapshot);
            }
        }

        copies.is_under_way =
            copies.holders.is_empty() && (all_entries(world).any(is_it) || has_snapshot_under_way(world, id));
        copies
    }
}

/// Whether a snapshot that covers the index of `id` is in a message, or is being written.
fn has_snapshot_under_way(world: &World, id: EntryId) -> bool {
    let mut writes = world.servers().iter().flat_map(|server| server.disk.unfinished());
    let is_written = writes.any(|write| match write {
        WriteContent::Persist { snapshot: Some(snapshot), .. } | WriteContent::Snapshot(snapshot) => {
            snapshot.last.index >= id.index
        }
        WriteContent::Persist { snapshot: None, .. } => false,
    });
    let is_sent = |body: &Body| matches!(body, Body::SnapshotChunk(chunk) if chunk.last.index >= id.index);
    is_written || messages(world).iter().any(|message| is_sent(&message.body))
}

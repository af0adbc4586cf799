//! The receipts of the clients beside the logs of the servers.

use alloc::collections::BTreeSet;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::sessions::{self, Envelope};
use raftarium_core::{EntryId, LogIndex, Payload};

use super::torn::{confirmed, disagreement, lost_entries};
use crate::model::log_command::LogCommand;
use crate::model::op::Op;
use crate::model::request::Request;
use crate::world::World;
use crate::world::view::{EntryView, ServerView, View, entry_at};

/// A confirmed write, at its place in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Receipt {
    /// The entry that the leader has confirmed.
    pub entry: EntryId,
    /// The write, such as `x=3`.
    pub write: String,
    /// Whether a leader lacks the entry, and replaces it.
    pub is_lost: bool,
}

/// Returns all confirmed writes, newest first.
#[must_use]
pub fn receipts(view: &View) -> Vec<Receipt> {
    let lost = lost_entries(view);
    let receipt = |(request, entry): (&Request, _)| Receipt {
        entry,
        write: request.op.to_string(),
        is_lost: lost.contains(&entry),
    };
    confirmed(view).map(receipt).collect()
}

impl World {
    /// Returns the request in an entry. Two entries have the same request if its client has sent it again.
    ///
    /// Returns `None` if no running server has the entry, or if the entry has no request of a session.
    #[must_use]
    pub fn request_in(&self, entry: EntryId) -> Option<&Request> {
        let logs = self.servers().iter().filter_map(|server| Some(server.node()?.log()));
        let stored = logs.filter_map(|log| log.entry(entry.index)).find(|stored| stored.id == entry)?;
        let Payload::Command(bytes) = &stored.payload else { return None };

        let LogCommand::Session(Envelope { request, .. }) = LogCommand::decode(bytes)? else { return None };
        let sessions::Request::Command { session, sequence, .. } = request else { return None };
        self.requests().iter().rev().find(|it| it.session == Some(session) && it.sequence == Some(sequence))
    }
}

/// Whether a server has the `write` that was confirmed in `entry`. A client that repeats a write can put it into another
/// entry, too.
#[must_use]
pub fn has_write(server: &ServerView, entry: EntryId, write: &impl ToString) -> bool {
    entry_at(server, entry.index).is_some_and(|kept| kept.id == entry) || {
        let write = write.to_string();
        let mut ops = server.log.iter().rev().filter_map(|entry| entry.op.as_ref());
        ops.any(|op| matches!(op, Op::Put { .. }) && op.to_string() == write)
    }
}

/// Returns the first index at which two logs have different entries.
#[must_use]
pub fn fork(view: &View) -> Option<LogIndex> {
    let differs = |entry: &&EntryView| {
        view.servers.iter().filter_map(|other| entry_at(other, entry.id.index)).any(|other| other.id != entry.id)
    };
    view.servers.iter().filter_map(|server| server.log.iter().find(differs)).map(|entry| entry.id.index).min()
}

/// Returns up to `most` indexes that tell the most about the logs, in order: the lost writes, the fork, and the end.
#[must_use]
pub fn telling_indexes(view: &View, most: usize) -> Vec<LogIndex> {
    let receipts = receipts(view);
    let lost = || receipts.iter().filter(|receipt| receipt.is_lost).map(|receipt| receipt.entry.index.0);
    let ends = || view.servers.iter().map(|server| server.log.last().map_or(server.base, |last| last.id).index.0);
    let last = ends().max().unwrap_or(0);
    let parts = lost().min().or(fork(view).map(|index| index.0)).or(ends().min().map(|shortest| shortest + 1));
    let newest = receipts.first().map(|receipt| receipt.entry.index.0);
    let named = disagreement(view).map(|(index, _)| index.0);
    let wanted = [lost().max(), named, parts, parts.map(|index| index - 1), newest].into_iter().flatten();
    let mut chosen = BTreeSet::new();
    for index in wanted.filter(|index| *index <= last || lost().any(|lost| lost == *index)).chain((1..=last).rev()) {
        if chosen.len() < most && index > 0 {
            chosen.insert(index);
        }
    }
    chosen.into_iter().map(LogIndex).collect()
}

//! The receipts of the clients beside the logs of the servers.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::sessions::{self, Envelope};
use raftarium_core::{EntryId, LogIndex, Payload};

use super::torn::{confirmed, lost_entries};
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
    #[doc(hidden)]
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

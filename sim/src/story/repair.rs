//! The repair of a follower's log, as plain data for the picture and for the sentence (§5.3, §7).
//!
//! A [`Story`](super::Story) derives these values from the trace. They refer to no run, so anything else that knows the
//! messages between two servers can fill them in, too.

use alloc::vec::Vec;

use raftarium_core::{LogIndex, NodeId, Term};
use serde::{Deserialize, Serialize};

use crate::world::view::EntryView;

/// A leader brings a follower's log up to date after a fault, or has just done so.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Repair {
    /// The server that sends its entries.
    pub leader: NodeId,
    /// The server whose log is repaired.
    pub follower: NodeId,
    /// `None` if the leader no longer leads, or has gone on to ordinary writes.
    pub pin: Option<Pin>,
    /// The latest consistency check. `None` until the first request arrives, and after a snapshot.
    pub check: Option<EntryCheck>,
    /// The comparison that has made the follower delete entries. A failed check deletes nothing.
    pub conflict: Option<Conflict>,
    /// The first entries that a conflict or a snapshot has deleted, and that the leader doesn't have.
    pub deleted: Vec<EntryView>,
    /// The entries that the follower has appended.
    pub arrived: Option<Arrived>,
    /// The snapshot that takes the place of entries.
    pub snapshot: Option<SnapshotStep>,
    /// Whether the follower has all that it lacked.
    pub is_done: bool,
}

/// The leader's nextIndex for a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pin {
    /// The current value. It can lie after the end of both logs.
    pub next: LogIndex,
    /// The higher value before it, if a rejection has caused the latest move.
    pub from: Option<LogIndex>,
}

/// A follower has looked for the entry that a request names as prevLogIndex and prevLogTerm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryCheck {
    /// prevLogIndex. It is 0 before the first entry, where all logs are equal.
    pub index: LogIndex,
    /// What the follower has found there.
    pub found: Found,
}

/// The result of a consistency check.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Found {
    /// Both logs have the same entry, so the follower accepts the request.
    Equal,
    /// The terms of the two entries differ, so the follower rejects the request.
    Different {
        /// The term of the leader's entry.
        leader: Term,
        /// The term of the follower's entry.
        follower: Term,
    },
    /// The follower's log is too short, so it rejects the request.
    Missing,
}

/// An accepted request has brought an entry whose index the follower had filled with another entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// The index of both entries, and of the first deleted entry.
    pub index: LogIndex,
    /// The term of the leader's entry.
    pub leader: Term,
    /// The term of the follower's entry.
    pub follower: Term,
    /// The index of the last deleted entry.
    pub last: LogIndex,
}

/// The entries that a repair has brought.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrived {
    /// The index of the first entry.
    pub first: LogIndex,
    /// The index of the last entry.
    pub last: LogIndex,
}

/// The progress of a leader's snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SnapshotStep {
    /// The leader sends it.
    Sending,
    /// It has replaced the follower's log up to this index.
    Installed(LogIndex),
}

impl Repair {
    /// Returns a repair whose first request has not arrived yet.
    #[must_use]
    pub const fn new(leader: NodeId, follower: NodeId) -> Self {
        Self {
            leader,
            follower,
            pin: None,
            check: None,
            conflict: None,
            deleted: Vec::new(),
            arrived: None,
            snapshot: None,
            is_done: false,
        }
    }
}

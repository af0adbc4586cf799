//! The checks that a mistake has skipped.
//!
//! A skipped check causes no event, so no [`Reason`](crate::Reason) can tell of it. A new event would change the hashes
//! of stored runs. The node therefore reports these facts separately, and only if the check would have failed.

use alloc::vec::Vec;

use crate::reason::Share;
use crate::types::{EntryId, LogIndex, NodeId, Term};

/// The values for which a check would have failed. `own` is the value of the server that has skipped the check.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Skipped {
    /// A server handles `entries` from the leader of an earlier term (§5.1).
    Term { leader: NodeId, theirs: Term, own: Term, entries: Vec<EntryId> },
    /// A follower accepts `entries`, although its entry before them differs from the leader's (§5.3).
    Previous { leader: NodeId, theirs: EntryId, own: EntryId, entries: Vec<EntryId> },
    /// An entry after the index `disk` counts as a copy (Figure 2). `leader` gets the acknowledgement. It is `None` if
    /// the server leads, and needs its own copy for a majority.
    Disk { leader: Option<NodeId>, memory: EntryId, disk: LogIndex },
    /// A candidate wins among the members that it has applied, but not among the last members in its log (§6).
    Members { term: Term, applied: Share, logged: Share },
}

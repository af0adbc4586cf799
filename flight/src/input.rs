//! The inputs of a node.

use alloc::vec::Vec;

use bytes::Bytes;
use raftarium_core::{
    Change, ChunkRequest, CommandBytes, Config, Instant, LogIndex, Message, Node, NodeId, PersistId, ReadMode,
    Rejection, ReportError, Transition,
};

/// An input, just before the node gets it. Each one is named after its method of [`Node`].
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    /// [`Node::receive`].
    Receive(&'a Message),
    /// [`Node::wake`].
    Wake,
    /// [`Node::persisted`].
    Persisted(PersistId),
    /// [`Node::applied`].
    Applied(LogIndex),
    /// [`Node::propose`].
    Propose(&'a [u8]),
    /// [`Node::forward`].
    Forward(&'a [u8]),
    /// [`Node::read`].
    Read(ReadMode),
    /// [`Node::compact`].
    Compact(LogIndex),
    /// [`Node::snapshot_chunk`].
    SnapshotChunk {
        /// The request.
        request: ChunkRequest,
        /// The bytes of the chunk.
        data: &'a [u8],
        /// The size of the whole snapshot, in bytes.
        total: u64,
    },
    /// [`Node::change_membership`].
    ChangeMembership {
        /// The changes.
        changes: &'a [Change],
        /// The way to the new membership.
        transition: Transition,
    },
    /// [`Node::leave_joint`].
    LeaveJoint,
    /// [`Node::transfer_leadership`].
    TransferLeadership(NodeId),
    /// [`Node::campaign`].
    Campaign,
    /// [`Node::forget_leader`].
    ForgetLeader,
    /// [`Node::request_snapshot`].
    RequestSnapshot,
    /// [`Node::withdraw_snapshot_request`].
    WithdrawSnapshotRequest,
    /// [`Node::configure`].
    Configure(&'a Config),
}

/// An input from a recording. The variants are those of [`Input`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "`Input` has the same variants")]
pub enum PastInput {
    Receive(Message),
    Wake,
    Persisted(PersistId),
    Applied(LogIndex),
    Propose(CommandBytes),
    Forward(CommandBytes),
    Read(ReadMode),
    Compact(LogIndex),
    SnapshotChunk { request: ChunkRequest, data: Bytes, total: u64 },
    ChangeMembership { changes: Vec<Change>, transition: Transition },
    LeaveJoint,
    TransferLeadership(NodeId),
    Campaign,
    ForgetLeader,
    RequestSnapshot,
    WithdrawSnapshotRequest,
    Configure(Config),
}

/// A node refused an input in a way that did not happen in the real run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Impossible {
    /// A report about a task that the node has not given.
    #[error("{0}")]
    Report(ReportError),
}

impl PastInput {
    /// Passes the input to `node`, at the time `now` of the recording.
    ///
    /// Returns the reason if the node rejects a message. The real one did the same.
    ///
    /// # Errors
    ///
    /// If the node cannot have given a task that the host has reported. Then it is not in the state of the real one.
    pub fn pass_to(self, node: &mut Node, now: Instant) -> Result<Option<Rejection>, Impossible> {
        // A node may refuse any other input, and the host handles that.
        match self {
            Self::Receive(message) => return Ok(node.receive(now, message).err()),
            Self::Wake => node.wake(now),
            Self::Persisted(id) => node.persisted(now, id).map_err(Impossible::Report)?,
            Self::Applied(index) => node.applied(now, index).map_err(Impossible::Report)?,
            Self::Propose(command) => _ = node.propose(now, command),
            Self::Forward(command) => _ = node.forward(now, command),
            Self::Read(mode) => _ = node.read(now, mode),
            Self::Compact(through) => _ = node.compact(now, through),
            Self::SnapshotChunk { request, data, total } => _ = node.snapshot_chunk(now, request, data, total),
            Self::ChangeMembership { changes, transition } => _ = node.change_membership(now, &changes, transition),
            Self::LeaveJoint => _ = node.leave_joint(now),
            Self::TransferLeadership(to) => _ = node.transfer_leadership(now, to),
            Self::Campaign => _ = node.campaign(now),
            Self::ForgetLeader => node.forget_leader(now),
            Self::RequestSnapshot => _ = node.request_snapshot(now),
            Self::WithdrawSnapshotRequest => node.withdraw_snapshot_request(now),
            Self::Configure(config) => _ = node.configure(now, config),
        }
        Ok(None)
    }
}

//! Packets between servers and clients.

use alloc::boxed::Box;
use alloc::string::String;

use raftarium_core::{AppendReply, Ballot, Body, Entry, Instant, Message, Payload};
use raftarium_crdt::{Acknowledgement, Message as Changes};

use crate::model::address::Address;
use crate::model::attack::Attack;
use crate::model::crdt::Local;
use crate::model::log_command::LogCommand;
use crate::model::op::ReadBy;
use crate::model::packet::{Glimpse, PacketClass, PacketId, PacketKind};
use crate::model::request::{Answer, RequestId};
use crate::model::trace::RecordId;
use crate::world::queue::Key;

/// A packet in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Packet {
    pub(crate) id: PacketId,
    pub(crate) from: Address,
    pub(crate) to: Address,
    pub(crate) sent: Instant,
    pub(crate) arrives: Instant,
    /// When the packet was lost. It stays visible until its planned arrival.
    pub(crate) lost: Option<Instant>,
    /// The time since which the packet is held. After its release, `sent` and `arrives` move by the duration of the
    /// hold.
    pub(crate) held: Option<Instant>,
    /// The arrival's key in the event queue. `None` while the packet is held.
    pub(crate) key: Option<Key>,
    /// The record of the sending.
    pub(crate) cause: RecordId,
    /// Whether this is a copy that arrives much later, regardless of faults on the link.
    pub(crate) late: bool,
    /// The attack that created or changed this packet.
    pub(crate) attack: Option<Attack>,
    pub(crate) content: PacketContent,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum PacketContent {
    Raft(Message),
    /// `attempt` counts how often the client has sent the request. The answer repeats the number.
    Request {
        request: RequestId,
        attempt: u32,
        ask: Ask,
    },
    Answer {
        request: RequestId,
        attempt: u32,
        answer: Answer,
    },
    /// Changes of the data beside Raft.
    Changes(Box<Changes<Local>>),
    /// The answer to changes.
    Merged(Acknowledgement),
}

/// A client's request to a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Ask {
    /// Appends an entry to the log.
    LogCommand(LogCommand),
    /// Reads without a log entry.
    Read { key: String, by: ReadBy },
}

impl Packet {
    pub(crate) fn new(
        from: Address,
        to: Address,
        sent: Instant,
        arrives: Instant,
        lost: Option<Instant>,
        cause: RecordId,
        content: PacketContent,
    ) -> Self {
        Self {
            id: PacketId(0),
            from,
            to,
            sent,
            arrives,
            lost,
            held: None,
            key: None,
            cause,
            late: false,
            attack: None,
            content,
        }
    }
}

/// The size of a packet's headers in bytes: the frame, the addresses and the [`Header`](raftarium_core::Header).
const HEADER_BYTES: u64 = 40;

impl PacketContent {
    /// Returns the size of the packet on the wire, in bytes.
    pub(crate) fn bytes(&self) -> u64 {
        let size = match self {
            Self::Raft(Message { header: _, from, to, term, body }) => {
                postcard::serialized_size(&(from, to, term, body))
            }
            Self::Request { request, attempt: _, ask: Ask::LogCommand(order) } => {
                postcard::serialized_size(&(request, order.encode().as_ref()))
            }
            Self::Request { request, attempt: _, ask: Ask::Read { key, by } } => {
                postcard::serialized_size(&(request, key, by))
            }
            Self::Answer { request, attempt: _, answer } => postcard::serialized_size(&(request, answer)),
            Self::Changes(changes) => postcard::serialized_size(changes),
            Self::Merged(answer) => postcard::serialized_size(answer),
        };
        HEADER_BYTES + size.ok().and_then(|size| u64::try_from(size).ok()).unwrap_or(0)
    }

    /// Returns the number of log entries in the packet.
    pub(crate) fn entries(&self) -> usize {
        match self {
            Self::Raft(Message { body: Body::AppendRequest(request), .. }) => request.entries.len(),
            _ => 0,
        }
    }

    /// Returns the number of clients' commands in the packet.
    pub(crate) fn commands(&self) -> u64 {
        match self {
            Self::Raft(Message { body: Body::AppendRequest(request), .. }) => {
                let is_command = |entry: &&Entry| matches!(entry.payload, Payload::Command(_));
                request.entries.iter().filter(is_command).count() as u64
            }
            Self::Request { ask: Ask::LogCommand(_), .. } => 1,
            _ => 0,
        }
    }

    pub(crate) fn class(&self) -> PacketClass {
        self.glimpse().kind.class()
    }

    pub(crate) fn glimpse(&self) -> Glimpse {
        let kind = match self {
            Self::Raft(message) => match &message.body {
                Body::VoteRequest(request) if request.ballot == Ballot::PreVote => PacketKind::PreVoteRequest,
                Body::VoteRequest(_) => PacketKind::VoteRequest,
                Body::VoteReply(reply) if reply.pre_vote => PacketKind::PreVoteReply { granted: reply.granted },
                Body::SnapshotChunk(chunk) => PacketKind::Snapshot { done: chunk.done },
                Body::SnapshotReply(_) => PacketKind::SnapshotReply,
                Body::ReadRequest(_) => PacketKind::ReadRequest,
                Body::ReadReply { .. } => PacketKind::ReadReply,
                Body::TimeoutNow => PacketKind::TimeoutNow,
                Body::ProposalRequest(_) => PacketKind::ProposalRequest,
                Body::ProposalReply(reply) => PacketKind::ProposalReply { appended: reply.result.is_ok() },
                Body::SnapshotRequest { .. } => PacketKind::SnapshotRequest,
                Body::Removed { .. } => PacketKind::Removed,
                Body::VoteReply(reply) => PacketKind::VoteReply { granted: reply.granted },
                Body::AppendRequest(request) if request.entries.is_empty() => PacketKind::Heartbeat,
                Body::AppendRequest(request) => {
                    PacketKind::Append { entries: u32::try_from(request.entries.len()).unwrap_or(u32::MAX) }
                }
                Body::AppendReply(reply) => {
                    PacketKind::AppendReply { accepted: matches!(reply, AppendReply::Accepted { .. }) }
                }
            },
            Self::Request { .. } => PacketKind::Request,
            Self::Answer { answer, .. } => PacketKind::Answer { done: answer.is_success() },
            Self::Changes(_) => PacketKind::Changes,
            Self::Merged(_) => PacketKind::Merged,
        };
        let term = match self {
            Self::Raft(message) => Some(message.term),
            _ => None,
        };
        Glimpse { kind, term }
    }
}

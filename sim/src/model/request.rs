//! Clients' requests and the servers' answers.

use raftarium_core::sessions::{Sequence, SessionId};
use raftarium_core::{EntryId, Instant, LogIndex, NodeId, ReadFailure, Term};
use serde::{Deserialize, Serialize};

use crate::model::address::ClientId;
use crate::model::key::KeyOutput;
use crate::model::op::Op;

/// Identifies a request. Requests are numbered in the order in which clients make them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct RequestId(pub u32);

/// A server's answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Answer {
    /// The operation was committed and applied.
    Committed {
        /// The log entry.
        entry: EntryId,
        /// The operation's result.
        result: KeyOutput,
    },
    /// The read was answered without a log entry.
    Read {
        /// The server that answered.
        server: NodeId,
        /// The server's applied index at the time of the read.
        at: LogIndex,
        /// The operation's result.
        result: KeyOutput,
    },
    /// A session is open, and the client can use it from now on.
    Opened {
        /// The log entry that opened it.
        entry: EntryId,
        /// The session.
        session: SessionId,
    },
    /// The server is not the leader. The request had no effect.
    NotLeader {
        /// The server that refused.
        server: NodeId,
        /// The current leader, if that server knows it.
        leader: Option<NodeId>,
    },
    /// The server leads, but accepts no more requests for now. The request had no effect.
    Busy {
        /// The server that refused.
        server: NodeId,
    },
    /// The host refused the connection, because its server is down. The request had no effect.
    Down {
        /// The server that is down.
        server: NodeId,
    },
    /// Another leader's entry was committed at the same index. The operation was not applied, and never will be.
    Superseded {
        /// The entry that was replaced.
        entry: EntryId,
        /// The term of the entry that replaced it.
        by: Term,
    },
    /// The client asked for a read by lease, but the server has leases turned off.
    NoLeases {
        /// The server that refused.
        server: NodeId,
    },
    /// The server could not confirm that its state was up to date, so it did not read.
    ReadFailed {
        /// The server that refused.
        server: NodeId,
        /// The reason.
        reason: ReadFailure,
    },
    /// The session had ended before the entry was applied. An earlier copy of the command may have been applied.
    SessionEnded {
        /// The log entry.
        entry: EntryId,
    },
}

impl Answer {
    /// Whether the request succeeded.
    pub(crate) const fn is_success(&self) -> bool {
        match self {
            Self::Committed { .. } | Self::Read { .. } | Self::Opened { .. } => true,
            Self::NotLeader { .. }
            | Self::Busy { .. }
            | Self::Down { .. }
            | Self::Superseded { .. }
            | Self::NoLeases { .. }
            | Self::ReadFailed { .. }
            | Self::SessionEnded { .. } => false,
        }
    }
}

/// A client's reaction if no answer arrives in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Retries {
    /// Gives up, and treats the outcome as unknown.
    #[default]
    Never,
    /// Retries until an answer arrives, and doubles the timeout each time. The operation may be applied more than once.
    Plain,
    /// Opens a session, and retries with the same sequence number until an answer arrives. The operation is applied
    /// only once (§8; §6.3 of the dissertation).
    Session,
}

/// A client's request, with its state as the client knows it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Request {
    /// The request's ID.
    pub id: RequestId,
    /// The client that made the request.
    pub client: ClientId,
    /// The requested operation.
    pub op: Op,
    /// The server that the client sent it to last.
    pub server: NodeId,
    /// Whether the client keeps asking this server, regardless of the answers.
    pub direct: bool,
    /// The session that the request belongs to. `None` until the client has one.
    pub session: Option<SessionId>,
    /// The request's number in the session. `None` if the client uses no sessions, or for [`Op::Read`].
    pub sequence: Option<Sequence>,
    /// How many times the client has sent the request.
    pub tries: u32,
    /// How many times the client has retried after a timeout.
    pub retries: u32,
    /// Whether an earlier copy of the request may still take effect.
    pub in_doubt: bool,
    /// When the client made the request.
    pub asked: Instant,
    /// The outcome, as far as the client knows it.
    pub status: RequestStatus,
}

impl Request {
    /// Returns the result of a request that has succeeded.
    pub(crate) const fn result(&self) -> Option<&KeyOutput> {
        match &self.status {
            RequestStatus::Answered {
                answer: Answer::Committed { result, .. } | Answer::Read { result, .. }, ..
            } => Some(result),
            _ => None,
        }
    }
}

/// The state of a request, as its client knows it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum RequestStatus {
    /// The client is waiting for an answer.
    Waiting,
    /// The client stopped waiting. The operation may have been applied, may still be applied, or may never be.
    Unknown {
        /// When the client stopped waiting.
        at: Instant,
    },
    /// An answer arrived, perhaps after the client had stopped waiting.
    Answered {
        /// When the answer arrived.
        at: Instant,
        /// The answer.
        answer: Answer,
    },
}

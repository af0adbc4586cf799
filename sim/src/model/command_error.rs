//! Reasons why a command is refused.

use alloc::string::String;
use core::fmt;
use core::time::Duration;

use raftarium_core::{CampaignError, Instant, MembershipChangeError, NodeId, SnapshotError, TransferError};
use serde::{Deserialize, Serialize};

use crate::model::address::ClientId;
use crate::model::op::OpError;
use crate::model::packet::PacketId;

/// The reason why a command cannot be carried out. The world is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, thiserror::Error)]
#[non_exhaustive]
pub enum CommandError {
    /// The server does not exist.
    #[error("there is no server {given}; the servers are S1 to S{servers}")]
    UnknownServer {
        /// The rejected value.
        given: NodeId,
        /// The number of servers. Valid IDs are S1 up to this number.
        servers: u32,
    },
    /// The client does not exist.
    #[error("there is no client {given}; the clients are C1 to C{clients}")]
    UnknownClient {
        /// The rejected value.
        given: ClientId,
        /// The number of clients. Valid IDs are C1 up to this number.
        clients: u32,
    },
    /// The server is down, and the command needs a running one.
    #[error("{server} has crashed; restart it first")]
    Down {
        /// The server.
        server: NodeId,
    },
    /// The server is running, and the command needs one that is down.
    #[error("{server} is running, but only a crashed server can be restarted or wiped")]
    Up {
        /// The server.
        server: NodeId,
    },
    /// The server is already the leader.
    #[error("{server} is already the leader; only other servers can start an election")]
    AlreadyLeader {
        /// The server.
        server: NodeId,
    },
    /// The server may not start an election.
    #[error("{server} cannot start an election: {error}")]
    CannotCampaign {
        /// The server.
        server: NodeId,
        /// The reason.
        error: CampaignError,
    },
    /// The client is waiting for an answer, or has more operations to send.
    #[error("{client} is still waiting for an answer, and can send only one request at a time")]
    ClientBusy {
        /// The client.
        client: ClientId,
    },
    /// The server is paused, and the command needs an active one.
    #[error("{server} is paused; resume it first")]
    Paused {
        /// The server.
        server: NodeId,
    },
    /// The server is not paused.
    #[error("{server} is not paused, so it cannot be resumed")]
    NotPaused {
        /// The server.
        server: NodeId,
    },
    /// The server refuses the command.
    #[error("{server} refused: {reason}")]
    Refused {
        /// The server.
        server: NodeId,
        /// The reason.
        reason: Refusal,
    },
    /// The server has applied no entries since its last snapshot, or does not know the cluster's membership yet.
    #[error("{server} has applied no entries since its last snapshot")]
    NothingToCompact {
        /// The server.
        server: NodeId,
    },
    /// The world already has the maximum number of servers.
    #[error("there are already {max} servers, and that is the limit")]
    TooManyServers {
        /// The maximum.
        max: u32,
    },
    /// The disk contains no matching write that could be damaged.
    #[error("the disk of {server} has no such write to damage")]
    NothingWritten {
        /// The server.
        server: NodeId,
    },
    /// The two ends of a link must be different servers.
    #[error("both ends of the link are {server}, but a link connects two servers")]
    SameEnds {
        /// The server given for both ends.
        server: NodeId,
    },
    /// The packet is not in flight: it has arrived, was lost, or was never sent.
    #[error("message {} is not in flight, so it cannot be changed", .given.0)]
    UnknownPacket {
        /// The rejected value.
        given: PacketId,
    },
    /// The delay is too long.
    #[error("the delay is {given:?}, but the limit is {max:?}")]
    DelayTooLong {
        /// The rejected value.
        given: Duration,
        /// The maximum.
        max: Duration,
    },
    /// A group contains the same server twice.
    #[error("{server} appears twice in one group")]
    Repeated {
        /// The server.
        server: NodeId,
    },
    /// A partition needs at least two groups, and none of them may be empty.
    #[error("a partition needs at least two groups, and none of them may be empty")]
    OneGroup,

    /// The operation is invalid.
    #[error("{0}")]
    Op(OpError),
    /// A setting of a link, a disk, a clock, a server or a client's workload is invalid. Contains the explanation.
    #[error("{0}")]
    Setting(String),
    /// The server has too few tickets.
    #[error(fmt = too_few_tickets)]
    TooFewTickets {
        /// The server.
        server: NodeId,
        /// The number of tickets that it can sell.
        left: u64,
    },
    /// The time is in the past.
    #[error("{given} is in the past; the earliest possible time is {earliest}")]
    InThePast {
        /// The rejected value.
        given: Instant,
        /// The earliest valid time.
        earliest: Instant,
    },
    /// The time is after the end of the longest possible run.
    #[error("{given} is too late; the latest possible time is {latest}")]
    TooFar {
        /// The rejected value.
        given: Instant,
        /// The latest valid time.
        latest: Instant,
    },
    /// The world repeats a recording, which nobody can change.
    #[error("this is a recording of a real cluster, so it cannot be changed")]
    Recorded,
}

/// The reason why a server refuses a command.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Refusal {
    /// It refuses to change the membership.
    Membership(MembershipChangeError),
    /// It refuses to transfer its leadership.
    Transfer(TransferError),
    /// It cannot request a snapshot.
    Snapshot(SnapshotError),
}

fn too_few_tickets(server: &NodeId, left: &u64, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match left {
        0 => write!(f, "{server} has no tickets left to sell"),
        _ => write!(f, "{server} can sell only {left} more"),
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Membership(error) => write!(f, "{error}"),
            Self::Transfer(error) => write!(f, "{error}"),
            Self::Snapshot(error) => write!(f, "{error}"),
        }
    }
}

impl From<OpError> for CommandError {
    fn from(error: OpError) -> Self {
        Self::Op(error)
    }
}

//! The addresses of servers and clients.

use core::fmt;

use raftarium_core::NodeId;
use serde::{Deserialize, Serialize};

/// Identifies a client. The first client is `ClientId(1)`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// The sender or receiver of a packet.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Address {
    /// A server.
    Server(NodeId),
    /// A client.
    Client(ClientId),
}

impl Address {
    /// Returns the server's ID, or `None` for a client.
    #[must_use]
    pub const fn server(self) -> Option<NodeId> {
        match self {
            Self::Server(id) => Some(id),
            Self::Client(_) => None,
        }
    }
}

impl From<NodeId> for Address {
    fn from(server: NodeId) -> Self {
        Self::Server(server)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Server(id) => id.fmt(f),
            Self::Client(id) => id.fmt(f),
        }
    }
}

/// Returns the index of a server in a list that starts with S1. Commands with an unknown server are refused earlier.
pub(crate) fn position(id: NodeId) -> usize {
    usize::try_from(id.0).unwrap_or(0).saturating_sub(1)
}

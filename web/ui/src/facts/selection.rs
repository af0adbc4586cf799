//! The selected object.

use raftarium_sim::PacketView;
use raftarium_sim::core::{LogIndex, NodeId};

/// The object in the inspector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Selection {
    Nothing,
    Server(NodeId),
    /// The server with the smaller number comes first.
    Link(NodeId, NodeId),
    /// A copy from the time of the selection. The inspector still shows it after the message has arrived.
    Packet(PacketView),
    Entry(LogCell),
}

/// A cell of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogCell {
    pub(crate) server: NodeId,
    pub(crate) index: LogIndex,
}

impl Selection {
    pub(crate) fn link(a: NodeId, b: NodeId) -> Self {
        Self::Link(a.min(b), a.max(b))
    }

    /// Returns the selected server. `None` if something else is selected.
    pub(crate) const fn server(&self) -> Option<NodeId> {
        match self {
            Self::Server(id) => Some(*id),
            Self::Nothing | Self::Link(..) | Self::Packet(_) | Self::Entry(_) => None,
        }
    }

    /// Whether the selection also exists in a new run with this number of servers.
    pub(crate) fn exists(&self, servers: u32) -> bool {
        let known = |id: NodeId| id.0 <= u64::from(servers);
        match self {
            Self::Nothing => true,
            Self::Server(id) => known(*id),
            Self::Link(a, b) => known(*a) && known(*b),
            Self::Packet(_) | Self::Entry(_) => false,
        }
    }
}

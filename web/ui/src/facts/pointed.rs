//! The object under the pointer or with the focus. The page highlights it everywhere.

use raftarium_sim::PacketId;
use raftarium_sim::core::{LogIndex, NodeId};

use crate::facts::selection::LogCell;
use crate::facts::side::Side;

/// An object that the page draws in several places.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum Pointed {
    #[default]
    Nothing,
    Server(NodeId),
    Packet(PacketId),
    /// A message of the second cluster in a comparison. Each cluster numbers its own messages.
    OtherPacket(PacketId),
    Entry(LogCell),
}

impl Pointed {
    /// Returns a message of the cluster `side`.
    pub(crate) fn packet(side: Side, id: PacketId) -> Self {
        if side == Side::B { Self::OtherPacket(id) } else { Self::Packet(id) }
    }

    /// Returns the object of the element with this id, such as `server-1`, `row-1`, `packet-17` or `entry-1-3`. In a
    /// comparison, servers and entries are the same objects in both clusters.
    pub(crate) fn from_id(id: &str) -> Self {
        let within = Side::without(id);
        match Self::parse(within) {
            Some(Self::Packet(packet)) if within != id => Self::OtherPacket(packet),
            found => found.unwrap_or_default(),
        }
    }

    fn parse(id: &str) -> Option<Self> {
        let (kind, number) = id.split_once('-')?;
        match kind {
            "server" | "row" => Some(Self::Server(NodeId(number.parse().ok()?))),
            "packet" => Some(Self::Packet(PacketId(number.parse().ok()?))),
            "entry" => {
                let (server, index) = number.split_once('-')?;
                let (server, index) = (NodeId(server.parse().ok()?), LogIndex(index.parse().ok()?));
                Some(Self::Entry(LogCell { server, index }))
            }
            _ => None,
        }
    }

    /// Returns the ids of the elements that draw the object.
    pub(crate) fn ids(self) -> Vec<String> {
        match self {
            Self::Nothing => Vec::new(),
            Self::Server(NodeId(id)) => vec![format!("server-{id}"), format!("row-{id}")],
            Self::Packet(PacketId(id)) => vec![format!("packet-{id}")],
            Self::OtherPacket(PacketId(id)) => vec![Side::B.id(&format!("packet-{id}"))],
            Self::Entry(LogCell { server, index }) => vec![format!("entry-{}-{index}", server.0)],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_lead_back_to_their_objects() {
        let entry = LogCell { server: NodeId(2), index: LogIndex(30) };
        let messages = [Pointed::Packet(PacketId(1_234)), Pointed::OtherPacket(PacketId(5))];
        for pointed in [Pointed::Server(NodeId(51)), Pointed::Entry(entry)].into_iter().chain(messages) {
            for id in pointed.ids() {
                assert_eq!(Pointed::from_id(&id), pointed, "{id}");
            }
        }
        for (id, same) in [("b-server-3", Pointed::Server(NodeId(3))), ("b-entry-2-30", Pointed::Entry(entry))] {
            assert_eq!(Pointed::from_id(id), same, "{id}");
        }
        for id in ["", "cluster", "server-", "server-x", "entry-1", "index-3", "ask-key"] {
            assert_eq!(Pointed::from_id(id), Pointed::Nothing, "{id}");
        }
    }
}

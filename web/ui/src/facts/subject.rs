//! The objects that verbs apply to.

use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::{ClientId, PacketId, View};

use crate::facts::names;
use crate::facts::selection::{LogCell, Selection};

/// An object on the page. Its element carries its mark, so that a click can be traced back to the object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    Cluster,
    Server(NodeId),
    /// The server with the smaller number comes first.
    Link(NodeId, NodeId),
    Packet(PacketId),
    Entry(LogCell),
    Client(ClientId),
}

impl Subject {
    pub(crate) fn link(a: NodeId, b: NodeId) -> Self {
        Self::Link(a.min(b), a.max(b))
    }

    /// Returns the selected object. Without a selection, this is the cluster.
    pub(crate) fn of(selection: Selection) -> Self {
        match selection {
            Selection::Nothing => Self::Cluster,
            Selection::Server(id) => Self::Server(id),
            Selection::Link(a, b) => Self::Link(a, b),
            Selection::Packet(packet) => Self::Packet(packet.id),
            Selection::Entry(entry) => Self::Entry(entry),
        }
    }

    /// Returns the mark of the object's element: `server-3`, `link-1-2`.
    pub(crate) fn mark(self) -> String {
        match self {
            Self::Cluster => "cluster".to_owned(),
            Self::Server(id) => format!("server-{}", id.0),
            Self::Link(a, b) => format!("link-{}-{}", a.0, b.0),
            Self::Packet(id) => format!("packet-{}", id.0),
            Self::Entry(entry) => format!("entry-{}-{}", entry.server.0, entry.index.0),
            Self::Client(id) => format!("client-{}", id.0),
        }
    }

    /// Reads a mark that [`Self::mark`] has written.
    pub(crate) fn from_mark(mark: &str) -> Option<Self> {
        let mut parts = mark.split('-');
        let kind = parts.next()?;
        let numbers: Vec<u64> = parts.map(str::parse).collect::<Result<_, _>>().ok()?;
        match (kind, &numbers[..]) {
            ("cluster", []) => Some(Self::Cluster),
            ("server", [id]) => Some(Self::Server(NodeId(*id))),
            ("link", [a, b]) => Some(Self::link(NodeId(*a), NodeId(*b))),
            ("packet", [id]) => Some(Self::Packet(PacketId(*id))),
            ("entry", [server, index]) => {
                Some(Self::Entry(LogCell { server: NodeId(*server), index: LogIndex(*index) }))
            }
            ("client", [id]) => Some(Self::Client(ClientId(u32::try_from(*id).ok()?))),
            _ => None,
        }
    }

    /// Returns the name for texts: `S1`, `the link S1–S2`, `AppendEntries from S1 to S2`.
    pub(crate) fn name(self, view: &View) -> String {
        match self {
            Self::Cluster => "the cluster".to_owned(),
            Self::Server(id) => id.to_string(),
            Self::Link(a, b) => format!("the link {a}–{b}"),
            Self::Packet(id) => {
                let packet = view.packets.iter().find(|packet| packet.id == id);
                packet.map_or_else(|| format!("message {}", id.0), names::packet)
            }
            Self::Entry(entry) => format!("entry {} on {}", entry.index, entry.server),
            Self::Client(id) => id.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_can_be_read_back() {
        let subjects = [
            Subject::Cluster,
            Subject::Server(NodeId(3)),
            Subject::Link(NodeId(1), NodeId(12)),
            Subject::Packet(PacketId(4_711)),
            Subject::Entry(LogCell { server: NodeId(2), index: LogIndex(9) }),
            Subject::Client(ClientId(2)),
        ];
        for subject in subjects {
            assert_eq!(Subject::from_mark(&subject.mark()), Some(subject));
        }
        for nonsense in ["", "server", "server-x", "link-1", "heal", "cluster-1", "server-1-2"] {
            assert_eq!(Subject::from_mark(nonsense), None, "{nonsense}");
        }
    }
}

//! The places of servers in lists.

use raftarium_sim::View;
use raftarium_sim::core::NodeId;

/// The first server of a run. It is S1, except in the recording of a program that counts from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Numbering(pub(crate) NodeId);

impl Default for Numbering {
    fn default() -> Self {
        Self(NodeId(1))
    }
}

impl Numbering {
    pub(crate) fn of(view: &View) -> Self {
        view.servers.first().map_or_else(Self::default, |first| Self(first.id))
    }

    /// Returns the index of a server in the lists of its run.
    pub(crate) const fn place(self, id: NodeId) -> usize {
        id.0.saturating_sub(self.0.0) as usize
    }

    /// Returns the server at this index.
    pub(crate) const fn id(self, place: usize) -> NodeId {
        NodeId(self.0.0 + place as u64)
    }

    /// Returns the first `count` servers.
    pub(crate) fn ids(self, count: usize) -> impl Iterator<Item = NodeId> {
        (0..count).map(move |place| self.id(place))
    }
}

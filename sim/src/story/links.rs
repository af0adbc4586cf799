//! Tells which messages get through, so that a sentence and its "Why?" count the same voters.

use raftarium_core::NodeId;

use crate::model::link::LinkSettings;
use crate::model::packet::PacketClass;
use crate::model::setup::CERTAIN_PPM;
use crate::world::view::{CutView, LinkView, View};

/// The links at one moment.
#[derive(Clone, Copy)]
pub(crate) struct Links<'a> {
    pub(crate) view: &'a View,
    /// The settings of the links that the view doesn't list.
    pub(crate) usual: &'a LinkSettings,
}

impl<'a> Links<'a> {
    /// Returns a link that differs from the setup. A view has its links in order, and a large cluster has thousands of them.
    fn unusual(self, from: NodeId, to: NodeId) -> Option<&'a LinkView> {
        let links = &self.view.links;
        links.binary_search_by_key(&(from, to), |link| (link.from, link.to)).ok().map(|place| &links[place])
    }

    /// Whether no message arrives in this direction.
    pub(crate) fn is_blocked(self, from: NodeId, to: NodeId) -> bool {
        let link = self.unusual(from, to);
        self.view.cuts.binary_search(&CutView { from, to }).is_ok()
            || link.is_some_and(|link| link.clogged)
            || link.map_or(self.usual, |link| &link.settings).loss_ppm >= CERTAIN_PPM
    }

    /// Whether messages of this class arrive.
    pub(crate) fn carries(self, from: NodeId, to: NodeId, class: PacketClass) -> bool {
        !self.is_blocked(from, to) && !self.unusual(from, to).is_some_and(|link| link.filtered.contains(&class))
    }

    /// Whether the entries of a leader arrive, and their confirmations, too.
    pub(crate) fn carry_entries(self, leader: NodeId, to: NodeId) -> bool {
        leader == to
            || self.carries(leader, to, PacketClass::Append) && self.carries(to, leader, PacketClass::AppendReply)
    }

    /// Whether the requests of a candidate arrive, and the votes, too.
    pub(crate) fn carry_votes(self, candidate: NodeId, to: NodeId) -> bool {
        candidate == to
            || self.carries(candidate, to, PacketClass::VoteRequest)
                && self.carries(to, candidate, PacketClass::VoteReply)
    }
}

//! Finds the servers that can exchange messages.

use raftarium_core::{NodeId, Role};

use super::servers::{Servers, position};
use crate::model::reason::{Share, quorum_name};
use crate::world::view::{CutView, ServerView, View};

/// The loss of a link that drops every message, in parts per million.
const ALL_PPM: u32 = 1_000_000;

/// The servers and links at the current moment, and the rules by which the servers count.
#[derive(Clone, Copy)]
pub(super) struct Reach<'a> {
    pub(super) view: &'a View,
    pub(super) servers: &'a Servers,
}

impl<'a> Reach<'a> {
    pub(super) fn server(self, id: NodeId) -> Option<&'a ServerView> {
        self.view.servers.get(position(id)).filter(|server| server.id == id)
    }

    /// Returns the server if it believes that it leads.
    pub(super) fn leader(self, id: NodeId) -> Option<&'a ServerView> {
        self.server(id).filter(|server| server.role == Some(Role::Leader))
    }

    pub(super) fn newest_leader(self) -> Option<&'a ServerView> {
        self.view.servers.iter().filter(|server| server.role == Some(Role::Leader)).max_by_key(|server| server.term)
    }

    /// Whether a request would get a reply.
    pub(super) fn reaches(self, from: NodeId, to: NodeId) -> bool {
        from == to || self.server(to).is_some_and(works) && !self.is_blocked(from, to) && !self.is_blocked(to, from)
    }

    /// Whether no message arrives in this direction. A view has its links in order, and a large cluster has thousands of them.
    pub(super) fn is_blocked(self, from: NodeId, to: NodeId) -> bool {
        let View { cuts, links, .. } = self.view;
        let link = links.binary_search_by_key(&(from, to), |link| (link.from, link.to)).map(|place| &links[place]);
        cuts.binary_search(&CutView { from, to }).is_ok()
            || link.is_ok_and(|link| link.clogged || link.settings.loss_ppm >= ALL_PPM)
    }

    /// Counts the voters that a server reaches, against the copies that a commit needs.
    pub(super) fn for_commit(self, server: &ServerView) -> Share {
        self.reached_by(server).needing(self.servers.mistakes(server.id).copies_to_commit())
    }

    /// Counts the voters that a server reaches, against the votes that an election needs.
    pub(super) fn for_election(self, server: &ServerView) -> Share {
        self.reached_by(server).needing(self.servers.mistakes(server.id).votes_to_win())
    }

    fn reached_by(self, server: &ServerView) -> Share {
        Share::of(&server.membership, |id| self.reaches(server.id, id))
    }

    /// Returns `majority` or `quorum` if a leader reaches too few voters for a commit.
    pub(super) fn lacks_for_commit(self, leader: &ServerView) -> Option<&'static str> {
        lacking(&self.for_commit(leader))
    }

    /// Returns `majority` or `quorum` if a server reaches too few voters for an election.
    pub(super) fn lacks_for_election(self, server: &ServerView) -> Option<&'static str> {
        lacking(&self.for_election(server))
    }
}

fn lacking(reached: &Share) -> Option<&'static str> {
    (!reached.is_enough()).then(|| quorum_name(reached))
}

/// Whether a server is neither crashed nor paused.
pub(super) const fn works(server: &ServerView) -> bool {
    server.role.is_some() && !server.paused
}

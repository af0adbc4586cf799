//! Finds the voters on which a server can count.
//!
//! A voter saves each vote and each entry before it replies, so it counts only if its disk works as well as its links.

use alloc::format;
use alloc::string::String;

use raftarium_core::{NodeId, Role, Tally};

use super::servers::{Servers, position};
use crate::model::reason::{Share, quorum_name};
use crate::story::links::Links;
use crate::world::members::Members;
use crate::world::view::{ServerView, View};

/// The servers and links at the current moment, and the rules by which the servers count.
#[derive(Clone, Copy)]
pub(super) struct Reach<'a> {
    pub(super) view: &'a View,
    pub(super) servers: &'a Servers,
    pub(super) members: Members<'a>,
    pub(super) links: Links<'a>,
}

impl<'a> Reach<'a> {
    pub(super) fn new(view: &'a View, servers: &'a Servers) -> Self {
        Self { view, servers, members: view.members(), links: Links { view, usual: &servers.usual_link } }
    }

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

    /// Whether this server has missed a change of the members.
    pub(super) fn is_outdated(self, id: NodeId) -> bool {
        self.server(id).is_some_and(|server| self.members.is_outdated(server))
    }

    /// Whether a request that needs no disk would get a reply.
    pub(super) fn reaches(self, from: NodeId, to: NodeId) -> bool {
        let is_connected = || !self.links.is_blocked(from, to) && !self.links.is_blocked(to, from);
        from == to || self.server(to).is_some_and(works) && is_connected()
    }

    /// Whether a server can save a vote or an entry. With a broken rule, it may reply without that.
    pub(super) fn stores(self, id: NodeId) -> bool {
        self.server(id).is_some_and(|server| server.disk.takes_writes()) || !self.servers.follow_rules()
    }

    /// Whether a leader would count the copy of a new entry on this server.
    pub(super) fn confirms(self, leader: NodeId, id: NodeId) -> bool {
        let is_trusted = !self.servers.distrusts(leader, id);
        self.reaches(leader, id) && self.links.carry_entries(leader, id) && self.stores(id) && is_trusted
    }

    /// Whether a candidate could get the vote of this server.
    pub(super) fn may_vote(self, candidate: NodeId, id: NodeId) -> bool {
        self.reaches(candidate, id) && self.links.carry_votes(candidate, id) && self.stores(id)
    }

    /// Whether a leader can commit a write, and answer its client.
    pub(super) fn answers(self, leader: &'a ServerView) -> bool {
        works(leader) && self.stores(leader.id) && self.for_commit(leader).is_enough()
    }

    /// Counts the voters that would confirm an entry of a server, against the copies that a commit needs.
    pub(super) fn for_commit(self, server: &'a ServerView) -> Share {
        let share = Share::of(self.members.of(server), |id| self.confirms(server.id, id));
        share.needing(self.servers.mistakes(server.id).copies_to_commit())
    }

    /// Counts the voters that could vote for a server, against the votes that an election needs.
    pub(super) fn for_election(self, server: &'a ServerView) -> Share {
        let share = Share::of(self.members.of(server), |id| self.may_vote(server.id, id));
        share.needing(self.servers.mistakes(server.id).votes_to_win())
    }

    /// Returns what a leader lacks for a commit, such as `majority` or `quorum with working disks`.
    pub(super) fn lacks_for_commit(self, leader: &'a ServerView) -> Option<String> {
        let counted = self.for_commit(leader);

        // In a joint membership, a leader can reach most servers, and still too few in one of the two lists.
        let is_enough = |tally: Tally| tally.counted >= tally.needed;
        let list = match (counted.outgoing.map(is_enough), is_enough(counted.voters)) {
            (Some(false), true) => " of the old members",
            (Some(true), false) => " of the new members",
            _ => "",
        };
        self.lacking(leader, &counted, list)
    }

    /// Returns what a server lacks for an election.
    pub(super) fn lacks_for_election(self, server: &'a ServerView) -> Option<String> {
        self.lacking(server, &self.for_election(server), "")
    }

    /// Returns what a leader lacks for a read without an entry, which needs no disks.
    pub(super) fn lacks_for_read(self, leader: &'a ServerView) -> Option<&'static str> {
        let share = Share::of(self.members.of(leader), |id| self.reaches(leader.id, id));
        let share = share.needing(self.servers.mistakes(leader.id).copies_to_commit());
        (!share.is_enough()).then(|| quorum_name(&share))
    }

    fn lacking(self, server: &'a ServerView, counted: &Share, list: &str) -> Option<String> {
        (!counted.is_enough()).then(|| format!("{}{list}{}", quorum_name(counted), self.restriction(server)))
    }

    /// Returns the words after a count that leaves out voters which the server does reach. They are usually empty.
    pub(super) fn restriction(self, server: &'a ServerView) -> &'static str {
        let reached = Share::of(self.members.of(server), |id| self.reaches(server.id, id)).servers;
        if reached.iter().any(|id| !self.stores(*id)) {
            " with working disks"
        } else if reached.iter().any(|id| self.servers.distrusts(server.id, *id)) {
            " with intact logs"
        } else {
            ""
        }
    }
}

/// Whether a server is neither crashed nor paused.
pub(super) const fn works(server: &ServerView) -> bool {
    server.role.is_some() && !server.paused
}

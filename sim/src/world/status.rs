//! The cluster from the point of view of an operator.

use alloc::vec::Vec;

use raftarium_core::quorum::VoteResult;
use raftarium_core::{LogIndex, Node, NodeId, Role};
use raftarium_ops::{Agreement, ClusterStatus, ServerStatus, StateHash};

use crate::model::encode;
use crate::world::World;
use crate::world::server::Server;
use crate::world::view::{ServerView, View};

impl World {
    /// Returns the same as [`View::status`], but does not copy the committed entries.
    pub(crate) fn status(&self) -> ClusterStatus {
        let open = |node: &Node| node.log().last().index.0.saturating_sub(node.hard_state().commit.0);
        let open = self.servers().iter().filter_map(Server::node).map(open).max();
        self.view_without_data(open.and_then(|open| usize::try_from(open.max(1)).ok()).unwrap_or(usize::MAX)).status()
    }
}

#[doc(hidden)]
impl View {
    /// Compares the state machines of all members that are running.
    #[must_use]
    pub fn agreement(&self) -> Agreement {
        let members = self.status().membership.all();
        let running = self.servers.iter().filter(|server| server.role.is_some() && members.contains(&server.id));
        let hash = |server: &ServerView| {
            let bytes = encode::append(&server.state, Vec::new());
            let hash = xxhash_rust::xxh3::xxh3_64(&bytes);
            StateHash { server: server.id, applied: server.applied, hash }
        };
        let hashes: Vec<StateHash> = running.map(hash).collect();
        Agreement::of(&hashes.iter().map(|hash| hash.server).collect::<Vec<_>>(), &hashes)
    }

    /// Returns the status of the cluster, for advice. In a partition, it describes the side with a majority, because that
    /// side has a working leader or can elect one. Without a majority, it describes the side of the newest leader.
    #[must_use]
    pub fn status(&self) -> ClusterStatus {
        let runs = |server: &&ServerView| server.role.is_some() && !server.paused;
        let is_cut = |a: NodeId, b: NodeId| self.cuts.iter().any(|cut| (cut.from, cut.to) == (a, b));
        let last = |server: &ServerView| server.log.last().map_or(server.base, |entry| entry.id);
        let has_majority = |server: &ServerView| {
            // Removed servers may reach a majority of the members that they know. But no server with a later log votes for
            // them.
            let follows = |other: &&ServerView| {
                let (its, own) = (last(other), last(server));
                server.role == Some(Role::Leader) || (its.term, its.index) <= (own.term, own.index)
            };
            let reaches = |id| {
                let other = self.servers.iter().find(|other| other.id == id).filter(runs).filter(follows);
                Some(other.is_some() && !is_cut(server.id, id) && !is_cut(id, server.id))
            };
            // A server that has not joined yet knows no voters.
            !server.membership.voters().is_empty() && server.membership.vote_result(reaches) == VoteResult::Won
        };
        // Of several servers without a leader, the one with the latest log knows the latest membership.
        let rank = |server: &&ServerView| {
            let leads = (server.role == Some(Role::Leader)).then_some(server.term);
            let last = last(server);
            (has_majority(server), leads, last.term, last.index, server.term, !server.membership.voters().is_empty())
        };
        let centre = self.servers.iter().filter(runs).max_by_key(rank).or(self.servers.first());
        let committed = self.servers.iter().map(|server| server.commit).max().unwrap_or(LogIndex::ZERO);
        let servers = self.servers.iter().map(|server| {
            let linked = centre.is_some_and(|centre| !is_cut(centre.id, server.id) && !is_cut(server.id, centre.id));
            let up_to_date = last(server).index >= committed;
            ServerStatus { reachable: linked && runs(&server), up_to_date, ..ServerStatus::new(server.id, "") }
        });
        let membership = centre.map(|centre| centre.membership.clone()).unwrap_or_default();
        let changes = centre.is_some_and(|centre| {
            let open = centre.log.iter().rev().take_while(|entry| entry.id.index > centre.commit);
            open.into_iter().any(|entry| entry.membership.is_some())
        });
        let leader = centre.filter(|centre| centre.role == Some(Role::Leader)).map(|leader| leader.id);
        ClusterStatus { leader, changes, ..ClusterStatus::new(membership, servers) }
    }
}

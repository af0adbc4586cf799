//! Reports the status of the server.

use raftarium_core::{LogIndex, NodeId};

use super::Server;
use crate::status::{Member, Status};

impl Server {
    pub(super) fn status(&self) -> Status {
        let node = &self.node;
        let (now, hard_state, last) = (self.clock.now(), node.hard_state(), node.log().last().index);
        let (servers, membership) = (self.servers(), node.membership());
        let member = |id| {
            let peer = servers.get(id);
            let follower = node.followers().iter().find(|follower| follower.id() == id);
            let is_own = node.is_leader() && id == node.id();
            let behind = |matched: LogIndex| last.0.saturating_sub(matched.0);
            Member {
                id: id.0,
                address: peer.map_or_else(String::new, |peer| peer.address.to_string()),
                info: peer.map_or_else(String::new, |peer| peer.info.clone()),
                is_voter: membership.is_voter(id),
                behind: follower.map(|follower| behind(follower.matched())).or_else(|| is_own.then_some(0)),
                silent_ms: follower
                    .map(|follower| u64::try_from(self.silence(follower, now).as_millis()).unwrap_or(u64::MAX)),
            }
        };
        let those =
            |is: &dyn Fn(NodeId) -> bool| membership.all().into_iter().filter(|id| is(*id)).map(|id| id.0).collect();
        Status {
            id: node.id().0,
            cluster: node.config().settings().cluster.0,
            role: node.role(),
            is_removed: self.is_removed,
            leader: node.leader().map(|leader| leader.0),
            term: hard_state.term.0,
            last: last.0,
            durable: node.durable_index().0,
            committed: hard_state.commit.0,
            applied: node.applied_index().0,
            snapshot: node.log().snapshot().index.0,
            time_ms: self.shared.time().as_micros() / 1_000,
            waiting: self.waiting(),
            members: membership.all().into_iter().map(member).collect(),
            version: self.shared.version(),
            program_version: self.service.version,
            halted: self.shared.condition().halt().map(ToString::to_string),
            halted_members: those(&|id| self.has_halted(id)),
            older_members: those(&|id| self.version_of(id).is_some_and(|version| version < self.service.version)),
            differing_members: those(&|id| self.audit.differs(id)),
            problems: self.problems(now),
        }
    }
}

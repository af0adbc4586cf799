//! Changes the members while clients write.

use std::time::Duration;

use raftarium_core::{Change, Instant, Membership, NodeId, Transition};
use raftarium_ops::{ClusterStatus, ServerStatus, Step};

use super::Server;
use crate::machine::StateMachine;
use crate::peer::{Peer, Servers};
use crate::server::request::Reply;

/// A follower that has not answered for this long counts as dead. It misses 13 heartbeats in this time.
pub(super) const SILENCE_MAX: Duration = Duration::from_secs(1);

impl<M: StateMachine> Server<M> {
    /// Takes the next step towards a cluster without `old` and with `new`. The client repeats its request until no step
    /// is left. Each step is planned from the current state, so a new leader can go on.
    pub(super) fn change_members(
        &mut self,
        now: Instant,
        old: Option<NodeId>,
        new: Option<(NodeId, Peer)>,
    ) -> Reply<M::Answer> {
        if !self.node.is_leader() {
            return Reply::Again("this server does not lead".into());
        }
        let joins = new.as_ref().map(|(id, _)| *id);
        if old == joins && old.is_some() {
            return Reply::Refused("a server cannot replace itself. Give the new server another number".into());
        }
        let status = self.cluster_status(now, joins);
        let stays = |id: &NodeId| Some(*id) != old && Some(*id) != joins;
        let voters = status.membership.voters().iter().copied().filter(stays).chain(joins);
        let learners = status.membership.learners().iter().copied().filter(stays);
        let wanted = match Membership::with_learners(voters, learners) {
            Ok(wanted) => wanted,
            Err(error) => return Reply::Refused(error.to_string()),
        };
        let step = match status.plan(&wanted) {
            Ok(plan) => plan.steps.first().copied(),
            // For example, a new leader has not heard from its followers yet.
            Err(error) => return Reply::Again(error.to_string()),
        };
        let address = new.map(|(id, peer)| Change::SetContext(id, peer.to_string().into()));
        let Some(step) = step else {
            let has_moved = address.as_ref().is_some_and(|change| !self.knows(change));
            return match address.filter(|_| has_moved) {
                Some(address) => Reply::Again(match self.node.change_membership(now, &[address], Transition::Auto) {
                    Ok(_) => "the new address is not committed yet".into(),
                    Err(error) => error.to_string(),
                }),
                None => Reply::Voters(wanted.voters().to_vec()),
            };
        };
        let error = match step {
            Step::HandOver { to } => self.node.transfer_leadership(now, to).err().map(|error| error.to_string()),
            _ => step.change().and_then(|change| {
                let address = address.filter(|_| matches!(change, Change::AddLearner(_)));
                let changes: Vec<Change> = [change].into_iter().chain(address).collect();
                self.node.change_membership(now, &changes, Transition::Auto).err().map(|error| error.to_string())
            }),
        };
        Reply::Again(error.unwrap_or_else(|| format!("the next step is to {step}")))
    }

    /// Notes the addresses and keys of the members. The membership forgets removed servers, which must still learn of their
    /// removal.
    pub(super) fn meet_members(&self) {
        for (id, peer) in self.servers().peers {
            if id != self.node.id() {
                self.links.meet(id, &peer);
            }
        }
    }

    /// Returns the members of the cluster.
    pub(super) fn servers(&self) -> Servers {
        let contexts = self.node.membership().contexts();
        let peer = |(id, context)| Some((id, std::str::from_utf8(context).ok()?.parse().ok()?));
        let cluster = Some(self.node.config().settings().cluster.0);
        Servers { cluster, peers: contexts.filter_map(peer).collect() }
    }

    /// Whether the membership already has this address.
    fn knows(&self, address: &Change) -> bool {
        let Change::SetContext(id, context) = address else { return false };
        self.node.membership().context(*id) == Some(context)
    }

    /// Returns what this leader knows about the cluster. Nothing is known about `new` before it is a member.
    fn cluster_status(&self, now: Instant, new: Option<NodeId>) -> ClusterStatus {
        let commit = self.node.hard_state().commit;
        // One more message brings a server with this index up to date.
        let close = commit.0.saturating_sub(self.node.config().settings().max_append_entries.into());
        let followers = self.node.followers().iter().map(|follower| ServerStatus {
            reachable: follower.last_contact().is_some_and(|at| now.since(at) < SILENCE_MAX),
            up_to_date: follower.matched().0 >= close,
            ..ServerStatus::new(follower.id(), "")
        });
        let mut servers: Vec<_> = followers.chain([ServerStatus::new(self.node.id(), "")]).collect();
        if let Some(new) = new.filter(|new| servers.iter().all(|server| server.id != *new)) {
            servers.push(ServerStatus { up_to_date: false, ..ServerStatus::new(new, "") });
        }
        let membership = self.node.membership();
        let changes = self.node.membership_at(commit) != Some(membership);
        ClusterStatus { leader: Some(self.node.id()), changes, ..ClusterStatus::new(membership.clone(), servers) }
    }
}

//! Changes the members while clients write.

use raftarium_core::{Change, Instant, Membership, NodeId, Progress, Transition};
use raftarium_ops::{ClusterStatus, ServerStatus, Step};

use super::Server;
use crate::net::request::Reply;
use crate::peer::Peer;

/// The role that a new server gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Joins {
    Voter,
    Learner,
}

impl Server {
    /// Takes the next step towards a cluster without `old` and with `new`. The client repeats its request until no step
    /// is left. Each step is planned from the current state, so a new leader can go on.
    pub(super) fn change_members(
        &mut self,
        now: Instant,
        old: Option<NodeId>,
        new: Option<(NodeId, Peer)>,
        role: Joins,
    ) -> Reply {
        if !self.node.is_leader() {
            return Reply::Again("this server does not lead".into());
        }
        if self.has_open_skip() {
            return Reply::Again("a skip is not committed yet".into());
        }
        let joins = new.as_ref().map(|(id, _)| *id);
        if old == joins && old.is_some() {
            return Reply::Refused("a server cannot replace itself. Give the new server another number".into());
        }
        if let Some(Err(why)) = new.as_ref().map(|(id, peer)| self.check_line(old, *id, peer)) {
            return Reply::Refused(why);
        }
        let status = self.cluster_status(now, joins);
        let (voter, learner) = if role == Joins::Voter { (joins, None) } else { (None, joins) };
        if let Some(id) = learner.filter(|id| status.membership.is_voter(*id)) {
            return Reply::Refused(format!("{id} is a voter, and can't become a learner"));
        }
        let address = new.as_ref().map(|(id, peer)| Change::SetContext(*id, peer.to_string().into()));
        let has_moved =
            joins.is_some_and(|id| status.membership.has(id)) && !address.iter().all(|line| self.knows(line));
        if let Some(((id, peer), address)) = new.as_ref().zip(address.clone()).filter(|_| has_moved) {
            if !self.may_move(&status, *id, peer) {
                return Reply::Again(format!("the majority needs {id}, and it doesn't answer at {}", peer.address));
            }
            return Reply::Again(match self.node.change_membership(now, &[address], Transition::Auto) {
                Ok(_) => "the new address is not committed yet".into(),
                Err(error) => error.to_string(),
            });
        }
        let stays = |id: &NodeId| Some(*id) != old && Some(*id) != joins;
        let voters = status.membership.voters().iter().copied().filter(stays).chain(voter);
        let learners = status.membership.learners().iter().copied().filter(stays).chain(learner);
        let wanted = match Membership::with_learners(voters, learners) {
            Ok(wanted) => wanted,
            Err(error) => return Reply::Refused(error.to_string()),
        };
        let step = match status.plan(&wanted) {
            Ok(plan) => plan.steps.first().copied(),
            // For example, a new leader has not heard from its followers yet.
            Err(error) => return Reply::Again(error.to_string()),
        };
        let is_late = |id: &NodeId| status.server(*id).is_none_or(|server| !server.reachable || !server.up_to_date);
        let Some(step) = step else {
            let waits = learner.filter(is_late).map(|id| Reply::Again(format!("{id} is a learner, and lacks the log")));
            return waits.unwrap_or_else(|| Reply::Voters(wanted.voters().to_vec()));
        };
        let (version, is_promotion) =
            (self.shared.version(), |id: &NodeId| step.change() == Some(Change::AddVoter(*id)));
        if let Some(id) = joins.filter(is_promotion).filter(|id| self.version_of(*id).unwrap_or(0) < version) {
            return Reply::Again(format!("{id} needs version {version} of the service before it can vote"));
        }
        if let Some(id) = joins.filter(is_promotion).filter(|id| self.has_halted(*id)) {
            return Reply::Again(format!("{id} applies no more entries, so it gets no vote. Read its log"));
        }
        let error = match step {
            Step::HandOver { to } => self.node.transfer_leadership(now, to).err().map(|error| error.to_string()),
            _ => step.change().and_then(|change| {
                // The first step always adds the new server. So a repeated command can tell that it has begun.
                let joins = joins.filter(|id| !status.membership.has(*id)).map(Change::AddLearner);
                let address = address.filter(|_| joins.is_some());
                let joins = joins.filter(|joins| *joins != change);
                let changes: Vec<Change> = [change].into_iter().chain(joins).chain(address).collect();
                self.node.change_membership(now, &changes, Transition::Auto).err().map(|error| error.to_string())
            }),
        };
        Reply::Again(error.unwrap_or_else(|| format!("the current step is to {step}")))
    }

    /// Checks that a new server, or the new line of a member, fits to the others.
    fn check_line(&self, old: Option<NodeId>, id: NodeId, peer: &Peer) -> Result<(), String> {
        peer.check(id.0)?;
        let has_same_key = |known: &Peer| known.key.zip(peer.key).map(|(one, other)| one == other);
        for (member, known) in self.servers().peers.iter().filter(|(member, _)| Some(*member) != old) {
            if *member == id && has_same_key(known) == Some(false) {
                return Err(format!("{id} is a member with another key. A new server needs a new number"));
            }
            if *member != id && (has_same_key(known) == Some(true) || known.address == peer.address) {
                return Err(format!("{id} has the same address or key as {member}"));
            }
        }
        Ok(())
    }

    /// Whether a member can get a new address. If it is wrong, the others must still be a majority.
    fn may_move(&self, status: &ClusterStatus, id: NodeId, peer: &Peer) -> bool {
        let others = status.servers.iter().filter(|server| server.id != id && server.reachable);
        let others = others.filter(|server| status.membership.is_voter(server.id)).count();
        id != self.node.id() && others > status.membership.voters().len() / 2
            || self.servers().get(id).is_some_and(|known| known.address == peer.address)
            || self.links.finds(id, peer)
    }

    /// Whether the membership already has this address.
    fn knows(&self, address: &Change) -> bool {
        let Change::SetContext(id, context) = address else { return false };
        self.node.membership().context(*id) == Some(context)
    }

    /// Returns what this leader knows about the cluster. Nothing is known about `new` before it is a member.
    pub(super) fn cluster_status(&self, now: Instant, new: Option<NodeId>) -> ClusterStatus {
        let commit = self.node.hard_state().commit;
        // One more message brings a server with this index up to date.
        let close = commit.0.saturating_sub(self.node.config().settings().max_append_entries.into());
        // The network can repeat a reply long after its sender has stopped, so the link must work, too.
        let answers =
            |follower: &Progress| follower.last_contact().is_some_and(|at| now.since(at) < self.silence_max());
        let followers = self.node.followers().iter().map(|follower| ServerStatus {
            reachable: answers(follower) && !self.links.is_broken(follower.id()),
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

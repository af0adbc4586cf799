//! Plans that replace servers without losing service.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

use raftarium_core::quorum::majority;
use raftarium_core::{Change, Membership, NodeId};

use crate::advisor::Advisor;
use crate::order::Turn;
use crate::status::ClusterStatus;

/// A step of a plan. The next step begins when this one is committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// Adds a server that receives the log and does not vote.
    AddLearner(NodeId),
    /// Waits until a server has all committed entries.
    CatchUp(NodeId),
    /// Makes a learner a voter.
    Promote(NodeId),
    /// Makes a voter a learner.
    Demote(NodeId),
    /// Removes a server.
    Remove(NodeId),
    /// Restarts a server.
    Restart(NodeId),
    /// Makes another server the leader, because the current one is about to leave or to restart.
    HandOver {
        /// The next leader.
        to: NodeId,
    },
}

impl Step {
    /// Returns the membership change of this step. `None` if it changes no membership.
    #[must_use]
    pub const fn change(self) -> Option<Change> {
        match self {
            Self::AddLearner(id) | Self::Demote(id) => Some(Change::AddLearner(id)),
            Self::Promote(id) => Some(Change::AddVoter(id)),
            Self::Remove(id) => Some(Change::Remove(id)),
            Self::CatchUp(_) | Self::Restart(_) | Self::HandOver { .. } => None,
        }
    }
}

impl Step {
    /// Returns this step in words, with the names that `name` returns.
    ///
    /// ```
    /// # use raftarium_core::NodeId;
    /// # use raftarium_ops::Step;
    /// assert_eq!(Step::Promote(NodeId(4)).with_names(|_| "infra4"), "make infra4 a voter");
    /// ```
    #[must_use]
    pub fn with_names<N: fmt::Display>(self, name: impl Fn(NodeId) -> N) -> String {
        match self {
            Self::AddLearner(id) => format!("add {} as a learner", name(id)),
            Self::CatchUp(id) => format!("wait until {} has the log", name(id)),
            Self::Promote(id) => format!("make {} a voter", name(id)),
            Self::Demote(id) => format!("make {} a learner", name(id)),
            Self::Remove(id) => format!("remove {}", name(id)),
            Self::Restart(id) => format!("restart {}", name(id)),
            Self::HandOver { to } => format!("make {} the leader", name(to)),
        }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.with_names(|id| id))
    }
}

/// An ordered list of steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The steps.
    pub steps: Vec<Step>,
    /// The number of servers that may fail at any time during the plan, whichever they are.
    pub spare: usize,
}

/// Why there is no safe plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PlanError {
    /// A previous change must end first.
    #[error("the previous membership change must end first")]
    Changing,
    /// The wanted membership is joint. It can only be a stage of a change.
    #[error("the wanted membership is joint, but must be a plain one")]
    WantedJoint,
    /// No majority of the current voters is reachable, so nothing can change.
    #[error("no majority of the voters is reachable, so the membership cannot change")]
    Stopped,
    /// A new member or a new voter cannot be reached, so it could not get the log.
    #[error("{server} should join, but cannot be reached")]
    Unreachable {
        /// The server.
        server: NodeId,
    },
    /// The plan would stop writes.
    #[error(
        "writes would stop: during the plan, only {reachable} {} could be reached, but the cluster needs {needed}",
        if *reachable == 1 { "voter" } else { "voters" }
    )]
    WouldStop {
        /// The number of voters that would be reachable.
        reachable: usize,
        /// The number that is needed.
        needed: usize,
    },
    /// The system allows too few learners, and a new server must be one before it votes.
    #[error(
        "a new server must first be a learner, and the system allows only {max} at a time. Make an old learner a voter, or \
         remove it"
    )]
    TooManyLearners {
        /// The number that the system allows.
        max: usize,
    },
}

impl ClusterStatus {
    /// Returns the steps from the current membership to `wanted`. Dead servers leave first, because each of them costs
    /// fault tolerance. New servers get the log before they vote. Each server joins before the next one leaves, and
    /// replaces one in its zone if possible.
    ///
    /// # Errors
    ///
    /// If the plan cannot keep the cluster working.
    pub fn plan(&self, wanted: &Membership) -> Result<Plan, PlanError> {
        self.advisor().plan(wanted)
    }

    /// Returns the steps that restart these servers one after the other. Dead servers come first. Each server catches
    /// up before the next one restarts. The leader comes last, and hands over before.
    ///
    /// # Errors
    ///
    /// If a restart would stop writes, or too many other servers are down.
    pub fn restarts(&self, servers: &[NodeId]) -> Result<Plan, PlanError> {
        self.advisor().restarts(servers)
    }

    fn count(&self, voters: &[NodeId]) -> usize {
        voters.iter().filter(|&&id| self.reaches(id)).count()
    }
}

impl Advisor<'_> {
    /// Returns the steps from the current membership to `wanted`, like [`ClusterStatus::plan`].
    ///
    /// # Errors
    ///
    /// If the plan cannot keep the cluster working, or the system allows too few learners.
    pub fn plan(&self, wanted: &Membership) -> Result<Plan, PlanError> {
        let status = self.status;
        if status.changes || status.membership.is_joint() {
            return Err(PlanError::Changing);
        }
        if wanted.is_joint() {
            return Err(PlanError::WantedJoint);
        }
        if !self.works(status, |_| false) {
            return Err(PlanError::Stopped);
        }
        let after = ClusterStatus { membership: wanted.clone(), ..status.clone() };
        if !self.works(&after, |_| false) {
            let (reachable, needed) = (status.count(wanted.voters()), majority(wanted.voters().len()));
            return Err(PlanError::WouldStop { reachable, needed });
        }
        let now = &status.membership;
        let joins = |id: &NodeId| !now.has(*id) || wanted.is_voter(*id) && !now.is_voter(*id);
        if let Some(server) = wanted.all().into_iter().filter(joins).find(|&id| !status.reaches(id)) {
            return Err(PlanError::Unreachable { server });
        }
        let steps = self.steps(wanted)?;
        Ok(Plan { spare: self.spare(&steps), steps })
    }

    /// Returns the steps that restart these servers one after the other, like [`ClusterStatus::restarts`].
    ///
    /// # Errors
    ///
    /// If a restart would stop writes, or too many other servers are down.
    pub fn restarts(&self, servers: &[NodeId]) -> Result<Plan, PlanError> {
        let status = self.status;
        if status.changes || status.membership.is_joint() {
            return Err(PlanError::Changing);
        }
        let (dead, mut alive): (Vec<NodeId>, Vec<NodeId>) = servers.iter().partition(|&&id| !status.reaches(id));
        let mut revived = status.clone();
        dead.iter().for_each(|&id| revived.set_reachable(id, true));
        if !self.works(&revived, |_| false) {
            return Err(PlanError::Stopped);
        }
        let voters = status.membership.voters();
        if alive.iter().any(|&id| !self.works(&revived, |server| server.id == id)) {
            let (reachable, needed) = (revived.count(voters) - 1, majority(voters.len()));
            return Err(PlanError::WouldStop { reachable, needed });
        }
        put_last(&mut alive, status.leader);
        let mut steps: Vec<Step> = dead.iter().flat_map(|&id| [Step::Restart(id), Step::CatchUp(id)]).collect();
        // A server that still lacks entries counts as down.
        let behind = |id: &NodeId| status.server(*id).is_some_and(|server| server.reachable && !server.up_to_date);
        steps.extend(voters.iter().copied().filter(behind).map(Step::CatchUp));
        for id in alive {
            steps.extend(self.hand_over(id, voters));
            steps.extend([Step::Restart(id), Step::CatchUp(id)]);
        }
        Ok(Plan { spare: self.spare(&steps), steps })
    }

    /// Returns the step that makes one of `voters` the leader, if `id` leads now. It prefers a server with the whole
    /// log.
    fn hand_over(&self, id: NodeId, voters: &[NodeId]) -> Option<Step> {
        let leads = Some(id) == self.status.leader;
        let able = |&&to: &&NodeId| leads && to != id && self.status.reaches(to) && !self.witnesses.contains(&to);
        let behind = |&&to: &&NodeId| self.status.server(to).is_none_or(|server| !server.up_to_date);
        voters.iter().filter(able).min_by_key(behind).map(|&to| Step::HandOver { to })
    }

    fn steps(&self, wanted: &Membership) -> Result<Vec<Step>, PlanError> {
        let (status, now) = (self.status, &self.status.membership);
        let goes = |id: &NodeId| !wanted.has(*id) && (now.is_learner(*id) || !status.reaches(*id));
        let mut steps: Vec<Step> = now.all().into_iter().filter(goes).map(Step::Remove).collect();
        let stay = |ids: &[NodeId]| ids.iter().copied().filter(|id| !goes(id)).collect::<Vec<_>>();
        let start = Membership::with_learners(stay(now.voters()), stay(now.learners()));
        // A cluster that works has a voter that stays.
        let start = ClusterStatus { membership: start.unwrap_or_else(|_| now.clone()), ..status.clone() };

        let joins = wanted.voters().iter().copied().filter(|&id| !now.is_voter(id)).collect();
        let mut retires = stay(now.voters());
        retires.retain(|&id| !wanted.is_voter(id));
        // The leader leaves last. It then has to hand over only once.
        put_last(&mut retires, status.leader);
        let limit = |max| PlanError::TooManyLearners { max };
        let turns = self.order(&start, self.pairs(joins, &retires));
        let turns = turns.ok_or_else(|| limit(self.learners_max.unwrap_or(0)))?;

        // Without a limit, all new servers get the log at the same time.
        let new: Vec<Step> = wanted.all().into_iter().filter(|&id| !now.has(id)).map(Step::AddLearner).collect();
        let at_once = self.learners_max.is_none();
        steps.extend(new.iter().filter(|_| at_once));
        let mut voters = start.membership.voters().to_vec();
        for turn in turns {
            match turn {
                Turn::Join(id) => {
                    steps.extend((!at_once && !now.has(id)).then_some(Step::AddLearner(id)));
                    let behind = !now.has(id) || status.server(id).is_none_or(|server| !server.up_to_date);
                    steps.extend(behind.then_some(Step::CatchUp(id)));
                    steps.push(Step::Promote(id));
                    voters.push(id);
                }
                Turn::Retire(id) => {
                    voters.retain(|voter| *voter != id);
                    let stays: Vec<NodeId> = voters.iter().copied().filter(|&id| wanted.is_voter(id)).collect();
                    steps.extend(self.hand_over(id, &stays).or_else(|| self.hand_over(id, &voters)));
                    steps.push(if wanted.has(id) { Step::Demote(id) } else { Step::Remove(id) });
                }
            }
        }
        if let Some(max) = self.learners_max {
            let learns = |step: &&Step| matches!(step, Step::AddLearner(id) if wanted.is_learner(*id));
            steps.extend(new.iter().filter(learns));
            let grows = wanted.learners().iter().any(|id| !now.is_learner(*id));
            if grows && wanted.learners().len() > max {
                return Err(limit(max));
            }
        }
        Ok(steps)
    }
}

/// Moves the leader to the end, if it is among these servers. The others keep their order.
fn put_last(servers: &mut [NodeId], leader: Option<NodeId>) {
    if let Some(position) = servers.iter().position(|&id| Some(id) == leader) {
        servers[position..].rotate_left(1);
    }
}

#[cfg(test)]
mod tests {
    use alloc::collections::{BTreeMap, VecDeque};
    use alloc::string::ToString;

    use super::*;
    use crate::status::ServerStatus;

    /// Three and five voters, as bits.
    const USUAL_VOTERS: [u32; 2] = [0b111, 0b1_1111];

    fn ids(bits: u32) -> Vec<NodeId> {
        (0..6).filter(|bit| bits & 1 << bit != 0).map(|bit| NodeId(bit + 1)).collect()
    }

    fn cluster(voters: u32, down: u32) -> ClusterStatus {
        let servers = ids(63)
            .into_iter()
            .map(|id| ServerStatus { reachable: !ids(down).contains(&id), ..ServerStatus::new(id, "") });
        ClusterStatus::new(Membership::new(ids(voters)).expect("voters"), servers)
    }

    /// Returns the highest fault tolerance that any order of single changes can keep, by trying all orders.
    fn best(cluster: &ClusterStatus, from: u32, to: u32) -> usize {
        let spare = |set: u32| cluster.count(&ids(set)).saturating_sub(majority(ids(set).len()));
        let works = |set: u32| set != 0 && cluster.count(&ids(set)) >= majority(ids(set).len());
        let mut best = BTreeMap::from([(from, spare(from))]);
        let mut open = VecDeque::from([from]);
        while let Some(set) = open.pop_front() {
            let here = best[&set];
            // Only servers of one of the two memberships take part.
            for bit in (0..6).filter(|bit| (from ^ to) & 1 << bit != 0) {
                let next = set ^ 1 << bit;
                let value = here.min(spare(next));
                if works(next) && best.get(&next).is_none_or(|&known| value > known) {
                    best.insert(next, value);
                    open.push_back(next);
                }
            }
        }
        best[&to]
    }

    #[test]
    fn no_order_of_changes_tolerates_more_failures() {
        assert!(compare_orders(USUAL_VOTERS.into_iter()) > 0);
    }

    #[test]
    #[ignore = "slow"]
    fn no_order_of_changes_tolerates_more_failures_from_other_voters() {
        let plans = compare_orders((1..64).filter(|from| !USUAL_VOTERS.contains(from)));
        assert!(plans > 10_000, "{plans}");
    }

    /// Compares each plan that begins with one of these sets of voters with all other orders. Returns the number of plans.
    fn compare_orders(starts: impl Iterator<Item = u32>) -> usize {
        let mut plans = 0;
        for from in starts {
            for to in 1..64 {
                for down in [0, 1, 2, 5, 9, 18, 33] {
                    let cluster = cluster(from, down);
                    let Ok(plan) = cluster.plan(&Membership::new(ids(to)).expect("voters")) else { continue };
                    plans += 1;
                    assert_eq!(plan.spare, best(&cluster, from, to), "{from:b} to {to:b}, without {down:b}: {plan:?}");
                    // Each step is a valid change of one server, and the cluster works after each of them.
                    let mut now = cluster.clone();
                    for change in plan.steps.iter().filter_map(|step| step.change()) {
                        now.membership = now.membership.simple(&[change]).expect("one voter");
                        assert!(now.works_without(|_| false), "{from:b} to {to:b}, without {down:b}: {plan:?}");
                    }
                    assert_eq!(now.membership.voters(), ids(to));
                }
            }
        }
        plans
    }

    #[test]
    fn a_leader_hands_over_before_it_leaves() {
        let mut cluster = cluster(0b111, 0);
        cluster.leader = Some(NodeId(1));
        let plan = cluster.plan(&Membership::new(ids(0b1110)).expect("voters")).expect("all servers are up");
        let steps: Vec<_> = plan.steps.iter().map(ToString::to_string).collect();
        let expected =
            ["add S4 as a learner", "wait until S4 has the log", "make S4 a voter", "make S2 the leader", "remove S1"];
        assert_eq!(steps, expected);
    }

    #[test]
    fn servers_restart_one_by_one_and_the_leader_comes_last() {
        let mut cluster = cluster(0b111, 0);
        (cluster.leader, cluster.servers[1].up_to_date) = (Some(NodeId(1)), false);
        let plan = cluster.restarts(&ids(0b111)).expect("all servers are up");
        let steps: Vec<_> = plan.steps.iter().map(ToString::to_string).collect();
        let expected = [
            "wait until S2 has the log",
            "restart S2",
            "wait until S2 has the log",
            "restart S3",
            "wait until S3 has the log",
            "make S3 the leader",
            "restart S1",
            "wait until S1 has the log",
        ];
        assert_eq!((steps, plan.spare), (expected.map(Into::into).to_vec(), 0));
        cluster.servers[2].reachable = false;
        assert_eq!(cluster.restarts(&ids(0b011)), Err(PlanError::WouldStop { reachable: 1, needed: 2 }));
        let plan = cluster.restarts(&ids(0b111)).expect("S3 is back before another server restarts");
        assert_eq!(plan.steps[..2], [Step::Restart(NodeId(3)), Step::CatchUp(NodeId(3))]);
        cluster.servers[1].reachable = false;
        assert!(cluster.restarts(&ids(0b110)).is_ok(), "restarts bring writes back");
    }

    #[test]
    fn impossible_plans_are_refused_with_a_reason() {
        let of = |bits| Membership::new(ids(bits)).expect("voters");
        for (cluster, wanted, expected) in [
            (cluster(0b111, 0b11), of(0b100), PlanError::Stopped),
            (cluster(0b111, 0b1), of(0b1001), PlanError::WouldStop { reachable: 1, needed: 2 }),
            (cluster(0b111, 0b1000), of(0b1111), PlanError::Unreachable { server: NodeId(4) }),
            (ClusterStatus { changes: true, ..cluster(0b111, 0) }, of(0b11), PlanError::Changing),
        ] {
            assert_eq!(cluster.plan(&wanted), Err(expected));
            assert!(expected.to_string().len() > 20);
        }
    }
}

//! An operator that never sleeps.

use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Instant, NodeId};

use crate::plan::Step;
use crate::status::ClusterStatus;

/// Removes dead servers, and makes stable learners voters.
///
/// A removed server stays out, even if it returns a second later. So choose `voters_min` with care: an autopilot that may
/// remove too many servers turns a short outage of several servers into a small cluster, which the next crash can stop.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Autopilot {
    /// The autopilot leaves at least this number of voters.
    pub voters_min: usize,
    /// A server is dead if nobody has reached it for this long.
    pub dead_after: Duration,
    /// A learner is stable if it has been reachable and up to date for this long.
    pub stable_after: Duration,
    /// Since when each server has been in its current condition.
    since: Vec<(NodeId, Condition, Instant)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Condition {
    Dead,
    Behind,
    Well,
}

impl Autopilot {
    /// Returns an autopilot that leaves at least this number of voters. It waits 10 seconds before each decision.
    #[must_use]
    pub const fn new(voters_min: usize) -> Self {
        let time = Duration::from_secs(10);
        Self { voters_min, dead_after: time, stable_after: time, since: Vec::new() }
    }

    /// Looks at the cluster, and returns the next step. Call this regularly. Plan again before the next step.
    pub fn look(&mut self, now: Instant, status: &ClusterStatus) -> Option<Step> {
        if !self.may_act(now, status) {
            return None;
        }
        let voters = status.membership.voters();
        let spare = voters.len() > self.voters_min;
        let removed = self.lasting(now, Condition::Dead).find(|id| spare || !voters.contains(id)).map(Step::Remove);
        removed.or_else(|| self.lasting(now, Condition::Well).find(|id| !voters.contains(id)).map(Step::Promote))
    }

    /// Looks at the cluster, and returns a dead voter and a stable learner among `spares` that can take its place. Call this
    /// regularly, instead of [`look`](Self::look). Make both changes in one step, so that the number of voters stays.
    pub fn replacement(&mut self, now: Instant, status: &ClusterStatus, spares: &[NodeId]) -> Option<(NodeId, NodeId)> {
        if !self.may_act(now, status) {
            return None;
        }
        let is_spare = |id: &NodeId| spares.contains(id) && !status.membership.is_voter(*id);
        let dead = self.lasting(now, Condition::Dead).find(|id| status.membership.is_voter(*id));
        dead.zip(self.lasting(now, Condition::Well).find(is_spare))
    }

    /// Forgets all conditions. Call this if you have not watched the cluster for a while.
    pub fn forget(&mut self) {
        self.since.clear();
    }

    /// Returns the servers that have been in this condition for long enough.
    fn lasting(&self, now: Instant, condition: Condition) -> impl Iterator<Item = NodeId> {
        let time = if condition == Condition::Dead { self.dead_after } else { self.stable_after };
        self.since.iter().filter(move |entry| entry.1 == condition && now.since(entry.2) >= time).map(|entry| entry.0)
    }

    /// Notes the condition of each server. Returns whether the cluster is healthy enough for a change.
    fn may_act(&mut self, now: Instant, status: &ClusterStatus) -> bool {
        let condition = |id| match status.server(id) {
            Some(server) if server.reachable && server.up_to_date => Condition::Well,
            Some(server) if server.reachable => Condition::Behind,
            Some(_) | None => Condition::Dead,
        };
        self.since.retain(|(id, known, _)| status.membership.has(*id) && condition(*id) == *known);
        for id in status.membership.all() {
            if self.since.iter().all(|(known, ..)| *known != id) {
                self.since.push((id, condition(id), now));
            }
        }
        !status.changes && status.leader.is_some() && !status.membership.is_joint() && status.works_without(|_| false)
    }
}

#[cfg(test)]
mod tests {
    use raftarium_core::Membership;

    use super::*;
    use crate::status::ServerStatus;

    #[test]
    fn dead_servers_leave_and_stable_learners_vote() {
        let ids = [1, 2, 3, 4, 5].map(NodeId);
        let membership = Membership::with_learners(ids[..4].to_vec(), [ids[4]]).expect("voters");
        let mut status = ClusterStatus::new(membership, ids.map(|id| ServerStatus::new(id, "")));
        status.leader = Some(ids[0]);
        let mut autopilot = Autopilot::new(3);
        let at = Instant::from_millis;
        assert_eq!(autopilot.look(at(0), &status), None);
        status.servers[3].reachable = false;
        assert_eq!(autopilot.look(at(5_000), &status), None);
        assert_eq!(autopilot.look(at(10_000), &status), Some(Step::Promote(ids[4])), "S5 has been stable for 10 s");
        status.membership = Membership::new(ids).expect("voters");
        assert_eq!(autopilot.look(at(15_000), &status), Some(Step::Remove(ids[3])), "S4 has been dead for 10 s");
        status.membership = Membership::new(ids[..3].to_vec()).expect("voters");
        status.servers[2].reachable = false;
        autopilot.look(at(16_000), &status);
        assert_eq!(autopilot.look(at(60_000), &status), None, "three voters are the minimum");
        autopilot.voters_min = 1;
        assert_eq!(autopilot.look(at(60_000), &status), Some(Step::Remove(ids[2])));
    }

    #[test]
    fn only_a_stable_spare_replaces_a_dead_voter_and_only_with_a_majority() {
        let ids = [1, 2, 3, 4, 5].map(NodeId);
        let membership = Membership::with_learners(ids[..3].to_vec(), ids[3..].to_vec()).expect("voters");
        let mut status = ClusterStatus::new(membership, ids.map(|id| ServerStatus::new(id, "")));
        (status.leader, status.servers[2].reachable) = (Some(ids[0]), false);
        let mut autopilot = Autopilot::new(3);
        let mut look = |seconds: u64, status: &ClusterStatus, spares: &[NodeId]| {
            autopilot.replacement(Instant::from_millis(seconds * 1_000), status, spares)
        };
        assert_eq!([look(0, &status, &ids[4..]), look(9, &status, &ids[4..]), look(10, &status, &[])], [None; 3]);
        assert_eq!(look(10, &status, &ids[4..]), Some((ids[2], ids[4])));
        status.servers[1].reachable = false;
        assert_eq!(look(11, &status, &ids[4..]), None, "the majority is lost");
        (status.servers[1].reachable, status.servers[4].up_to_date) = (true, false);
        assert_eq!(look(30, &status, &ids[4..]), None, "the spare is behind");
    }
}

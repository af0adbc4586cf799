//! The state of a cluster between the steps of a plan.

use raftarium_sim::core::NodeId;

use super::cluster::Cluster;

/// The state of the cluster before a step of the plan.
pub(super) struct Moment<'a> {
    pub(super) cluster: &'a Cluster,
    /// The voters before this step.
    pub(super) voters: Vec<NodeId>,
    /// The reachable voters that stay until the end of the plan.
    pub(super) stay: Vec<NodeId>,
}

impl Moment<'_> {
    /// Returns a voter that can lead instead of `id`.
    pub(super) fn successor(&self, id: NodeId) -> Option<NodeId> {
        let able = |next: &&NodeId| **next != id && !self.cluster.witnesses.contains(next);
        let mut stay = self.stay.iter().filter(|next| self.voters.contains(next));
        stay.find(able).or_else(|| self.voters.iter().find(able)).copied()
    }
}

//! The state of a cluster between the steps of a plan.

use raftarium_sim::core::NodeId;

use super::cluster::Cluster;

/// The state of the cluster before a step of the plan.
pub(super) struct BeforeStep<'a> {
    pub(super) cluster: &'a Cluster,
    /// The number of voters before this step.
    pub(super) all: usize,
    /// Those of them that run and have the log.
    pub(super) voters: Vec<NodeId>,
    /// The reachable voters that stay until the end of the plan.
    pub(super) stay: Vec<NodeId>,
}

impl BeforeStep<'_> {
    /// Returns the check before a step. A server can fail between the plan and this step. Without a majority, there is
    /// nothing to lose.
    pub(super) fn expect(&self) -> Option<String> {
        (self.voters.len() * 2 > self.all).then(|| format!("expect {}", self.voters.len()))
    }

    /// Returns the commands of a change. They run after the check, and only while `is_open` succeeds.
    pub(super) fn once(&self, is_open: &str, commands: impl IntoIterator<Item = String>) -> Vec<String> {
        let inner = self.expect().into_iter().chain(commands).map(|command| format!("  {command}"));
        [format!("if {is_open}; then")].into_iter().chain(inner).chain(["fi".to_owned()]).collect()
    }

    /// Returns a voter that can lead instead of `id`.
    pub(super) fn successor(&self, id: NodeId) -> Option<NodeId> {
        let able = |next: &&NodeId| **next != id && !self.cluster.witnesses.contains(next);
        let mut stay = self.stay.iter().filter(|next| self.voters.contains(next));
        stay.find(able).or_else(|| self.voters.iter().find(able)).copied()
    }
}

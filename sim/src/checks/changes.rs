//! One Change at a Time, and Changes Keep a Majority (§4.1 and §4.2.1 of the dissertation).

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Entry, LogIndex, Membership, Node, NodeId, Payload};

use super::Finding;
use super::breach::{Breach, Misstep};
use crate::model::rule::Rule;

/// The uncommitted membership changes in the logs, as of the last check.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Changes {
    /// The indexes of the changes in each server's log, in ascending order.
    pending: Sorted<NodeId, Vec<LogIndex>>,
    /// The memberships that any log has ever contained at each uncommitted index.
    proposed: Sorted<LogIndex, Vec<Membership>>,
}

impl Changes {
    /// Checks the entries `fresh`, which are new at the end of the log of `node`. All entries up to `committed` are
    /// committed.
    pub(super) fn check(&mut self, node: &Node, fresh: &[Entry], committed: LogIndex) -> Option<Finding> {
        let id = node.id();
        let kept = LogIndex(node.log().last().index.0 - fresh.len() as u64);
        let change = |entry: &&Entry| matches!(entry.payload, Payload::Membership(_)) && entry.id.index > committed;
        if !self.pending.contains_key(&id) && !fresh.iter().any(|entry| change(&entry)) {
            return None;
        }
        let pending = self.pending.entry(id).or_default();
        pending.retain(|&index| index > committed && index <= kept);
        let before = pending.len();
        pending.extend(fresh.iter().filter(change).map(|entry| entry.id.index));
        let found = (pending.len() > 1 && pending.len() > before).then(|| Finding {
            rule: Rule::OneChangeAtATime,
            servers: vec![id],
            breach: Breach::Server(
                id,
                Misstep::TwoChanges { first: pending[pending.len() - 2], second: pending[pending.len() - 1] },
            ),
        });
        if pending.is_empty() {
            self.pending.remove(&id);
        }
        for entry in fresh.iter().filter(change) {
            if let Payload::Membership(membership) = &entry.payload {
                let known = self.proposed.entry(entry.id.index).or_default();
                if !known.contains(membership) {
                    known.push(Membership::clone(membership));
                }
            }
        }
        found
    }

    /// Forgets the proposed memberships up to `index`, which is committed.
    pub(super) fn committed(&mut self, index: LogIndex) {
        while self.proposed.first_key_value().is_some_and(|(&at, _)| at <= index) {
            self.proposed.pop_first();
        }
    }

    /// Returns the uncommitted memberships. A leader may already count by one of them.
    pub(super) fn proposed(&self) -> impl Iterator<Item = &Membership> {
        self.proposed.values().flatten()
    }
}

/// Checks a new membership that `leader` has accepted under the option `changes_need_majority`. A voter that needs a
/// snapshot first, or that has lost data, cannot help to commit an entry. `nodes` are all running nodes.
pub(super) fn keeps_majority<'n>(leader: &Node, nodes: impl Iterator<Item = &'n Node> + Clone) -> Option<Finding> {
    let membership = leader.membership();
    if !leader.config().settings().changes_need_majority {
        return None;
    }
    let base = leader.log().base().index;
    let lacks = |voter: &&NodeId| {
        nodes.clone().any(|node| node.id() == **voter && node.log().last().index < base)
            || leader.followers().iter().any(|follower| follower.id() == **voter && follower.has_lost_data())
    };
    let stops = |voters: &&[NodeId]| 2 * voters.iter().filter(lacks).count() >= voters.len().max(1);
    let voters = [membership.voters(), membership.outgoing()].into_iter().find(stops)?;
    let (id, waiting) = (leader.id(), voters.iter().copied().filter(|voter| lacks(&voter)).collect::<Vec<_>>());
    let breach = Breach::Server(id, Misstep::VotersNotReady { voters: voters.len(), waiting: waiting.len() });
    let servers = core::iter::once(id).chain(waiting).collect();
    Some(Finding { rule: Rule::ChangesKeepMajority, servers, breach })
}

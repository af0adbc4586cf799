//! Handover Is Complete (§3.10 of the dissertation).

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{Body, Message, Node, NodeId, Term};

use super::Finding;
use super::breach::{Breach, Conflict};
use crate::model::rule::Rule;

/// The leadership transfers that began in the current event: leader, target and term.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Handovers {
    told: Vec<(NodeId, NodeId, Term)>,
}

impl Handovers {
    /// Records a leadership transfer as its message leaves the leader.
    pub(super) fn sent(&mut self, message: &Message) {
        if matches!(message.body, Body::TimeoutNow) {
            self.told.push((message.from, message.to, message.term));
        }
    }

    /// Checks the recorded transfers after the event. `nodes` are all running nodes.
    pub(super) fn check<'a>(&mut self, nodes: impl Iterator<Item = &'a Node> + Clone, findings: &mut Vec<Finding>) {
        for (from, to, term) in self.told.drain(..) {
            let node = |id| nodes.clone().find(|node| node.id() == id);
            // A target in a later term ignores the message.
            let Some((leader, heir)) = node(from).zip(node(to)).filter(|(_, heir)| heir.hard_state().term <= term)
            else {
                continue;
            };
            let (committed, has) = (leader.hard_state().commit, heir.log().last().index);
            if has < committed {
                findings.push(Finding {
                    rule: Rule::HandoverIsComplete,
                    servers: vec![from, to],
                    breach: Breach::Pair(from, to, Conflict::EarlyHandover { term, committed, last: has }),
                });
            }
        }
    }
}

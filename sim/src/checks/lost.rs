//! Nothing Goes Back, between servers: a leader must not report entries as lost that the follower still has.

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{LogIndex, NodeId};

use super::breach::{Breach, Conflict};
use super::{DiskLook, Finding};
use crate::model::rule::Rule;

/// The leaders' reports of lost data since the last event.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Lost {
    claims: Vec<Claim>,
}

/// A leader's report that a peer has lost acknowledged entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Claim {
    leader: NodeId,
    peer: NodeId,
    acknowledged: LogIndex,
}

impl Lost {
    pub(super) fn claimed(&mut self, leader: NodeId, peer: NodeId, acknowledged: LogIndex) {
        self.claims.push(Claim { leader, peer, acknowledged });
    }

    pub(super) fn check<'d>(&mut self, disks: impl Iterator<Item = DiskLook<'d>> + Clone, findings: &mut Vec<Finding>) {
        for Claim { leader, peer, acknowledged } in self.claims.drain(..) {
            let has = |disk: &DiskLook<'_>| {
                let end = disk.durable.entries.last().map_or(disk.durable.base.index, |entry| entry.id.index);
                disk.server == peer && !disk.gone && end.min(disk.reliable) >= acknowledged
            };
            if disks.clone().any(|disk| has(&disk)) {
                let breach = Breach::Pair(leader, peer, Conflict::NotLost { index: acknowledged });
                findings.push(Finding { rule: Rule::NothingGoesBack, servers: vec![leader], breach });
            }
        }
    }
}

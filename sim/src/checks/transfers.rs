//! Transfers Go On (§7).

use alloc::vec;

use raftarium_core::sorted::Sorted;
use raftarium_core::{Body, EntryId, Message, NodeId, Term};

use super::Finding;
use super::breach::{Breach, Conflict};
use crate::model::rule::Rule;

/// The number of needless repetitions of a part that breaks the rule. A repetition is needless if the follower has
/// asked for another part.
const TIMES_MAX: u32 = 2;

/// The snapshot transfers in progress, by leader and follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub(super) struct Transfers {
    under_way: Sorted<(NodeId, NodeId), Transfer>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Transfer {
    snapshot: (Term, EntryId),
    /// The offset of the last part sent.
    offset: u64,
    /// The number of bytes that the follower has, according to its answer to the last part. `None` if it has not
    /// answered.
    answer: Option<u64>,
    /// How often the leader has repeated this part although the follower asked for another one.
    times: u32,
}

impl Transfers {
    /// Records a follower's answer to a snapshot part.
    pub(super) fn arrived(&mut self, message: &Message) {
        if let Body::SnapshotReply(reply) = &message.body
            && let Some(transfer) = self.under_way.get_mut(&(message.to, message.from))
            && transfer.snapshot == (message.term, reply.last)
        {
            transfer.answer = Some(reply.received);
        }
    }

    /// Checks a snapshot part as it leaves the leader.
    pub(super) fn sent(&mut self, message: &Message) -> Option<Finding> {
        let Body::SnapshotChunk(chunk) = &message.body else { return None };
        let (leader, follower) = (message.from, message.to);
        let (snapshot, offset) = ((message.term, chunk.last), chunk.offset);
        let fresh = Transfer { snapshot, offset, answer: None, times: 0 };
        let before = self.under_way.insert((leader, follower), fresh)?;
        let repeats = (before.snapshot, before.offset) == (snapshot, offset);
        // A late copy of a request makes a leader send the first part again, which does no harm.
        let has = before.answer.filter(|&has| repeats && offset > 0 && has != offset)?;
        let times = before.times + 1;
        self.under_way.insert((leader, follower), Transfer { times, ..fresh });
        (times == TIMES_MAX).then(|| Finding {
            rule: Rule::TransfersGoOn,
            servers: vec![leader, follower],
            breach: Breach::Pair(leader, follower, Conflict::WrongOffset { sent: offset, needed: has }),
        })
    }
}

//! The consistency check after an operation.
//!
//! Equal data isn't enough, because a later write to the same key hides a wrong entry. So the check also compares the
//! logs. Logs may differ while Raft works correctly: a follower lags, or still has entries of a former leader. Only the
//! differences that Raft rules out count as a conflict.

use std::cmp::Reverse;

use raftarium_sim::core::{LogIndex, NodeId, Role};
use raftarium_sim::levels::entry_at;
use raftarium_sim::ops::Agreement;
use raftarium_sim::{EntryView, ServerView, View};

/// The result of the check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Consistency {
    pub(crate) conflict: Option<LogConflict>,
    pub(crate) data: Agreement,
}

/// An entry in the log of `holder` that contradicts the log of `witness`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogConflict {
    pub(crate) index: LogIndex,
    pub(crate) holder: NodeId,
    pub(crate) witness: NodeId,
}

impl Consistency {
    pub(super) fn of(view: &View) -> Self {
        Self { conflict: LogConflict::find(view), data: view.agreement() }
    }

    /// Whether the result may still change when all members have applied the same entries.
    pub(super) const fn is_open(&self) -> bool {
        self.conflict.is_none() && matches!(self.data, Agreement::CannotTell(_))
    }
}

impl LogConflict {
    /// Returns a conflict between the logs of two members, if there is one.
    pub(crate) fn find(view: &View) -> Option<Self> {
        let membership = view.status().membership;
        let members = Vec::from_iter(view.servers.iter().filter(|server| membership.has(server.id)));

        // Comparing all pairs would be slow in a large cluster. A leader has the newest entries, and the log with the
        // earliest snapshot has the oldest entries.
        let leaders = members.iter().filter(|server| server.role == Some(Role::Leader));
        let oldest = members.iter().min_by_key(|server| (server.base.index, Reverse(server.commit)));

        for witness in leaders.chain(oldest) {
            for holder in &members {
                if let Some(entry) = holder.log.iter().find(|entry| contradicts(holder, entry, witness)) {
                    return Some(Self { index: entry.id.index, holder: holder.id, witness: witness.id });
                }
            }
        }
        None
    }
}

fn contradicts(holder: &ServerView, entry: &EntryView, witness: &ServerView) -> bool {
    let index = entry.id.index;
    match entry_at(witness, index) {
        // Entries with the same index and term store the same command (§5.3).
        Some(other) if other.id == entry.id => other.op != entry.op || other.membership != entry.membership,
        // Only one entry is ever committed at an index (§5.4.3).
        Some(_) => holder.knows_committed(index) && witness.knows_committed(index),
        // A leader has created all entries of its term, and never deletes them (§5.3).
        None => witness.role == Some(Role::Leader) && witness.term == entry.id.term && index > witness.base.index,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use raftarium_sim::{ClientId, Command, Op};

    use super::*;
    use crate::fixture::{request_to, settled};

    #[test]
    fn the_entries_of_a_former_leader_are_no_conflict() {
        let mut timeline = settled(5);
        let server = timeline.world().leader().expect("a leader");
        let write = request_to(ClientId(1), server, Op::Put { key: "x".into(), value: "1".into() });

        let mut have_differed = false;
        for command in [Command::Isolate { server }, write, Command::HealAll] {
            timeline.dispatch(command).expect("a possible command");
            for _ in 0..100 {
                timeline.advance(Duration::from_millis(5));
                let view = timeline.view();
                assert_eq!(LogConflict::find(&view), None);

                let second = Vec::from_iter(view.servers.iter().filter_map(|server| server.log.get(1)));
                have_differed |= second.iter().any(|entry| entry.id != second[0].id);
            }
        }
        assert!(have_differed);
    }
}

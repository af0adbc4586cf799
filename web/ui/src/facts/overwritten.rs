//! Deleted log entries stay visible for a short simulated time.

use std::time::Duration;

use raftarium_sim::core::{Event, Instant, LogIndex, NodeId, Term};
use raftarium_sim::{Record, TraceEvent};

/// The time for which a deleted entry stays visible.
const SEEN: Duration = Duration::from_millis(160);

/// Entries that a server has just deleted, because they conflict with the leader's log (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Overwritten {
    server: NodeId,
    first: LogIndex,
    last: LogIndex,
    /// The term of the last entry. The trace does not contain the terms of the others.
    term: Term,
}

/// Returns the entries that were deleted shortly before `now`. The last of `records` is the last one before `now`.
pub(crate) fn overwritten(records: &[Record], now: Instant) -> Vec<Overwritten> {
    let recent = records.iter().rev().take_while(|record| now.since(record.at) < SEEN);
    let mut found: Vec<Overwritten> = recent
        .filter_map(|record| {
            let TraceEvent::Node { server, event: Event::Truncated { first, last, .. } } = &record.what else {
                return None;
            };
            Some(Overwritten { server: *server, first: *first, last: last.index, term: last.term })
        })
        .collect();
    found.reverse();
    found
}

impl Overwritten {
    /// Whether a server's entry at this index is among the deleted ones.
    pub(crate) fn covers(&self, server: NodeId, index: LogIndex) -> bool {
        self.server == server && (self.first..=self.last).contains(&index)
    }

    /// Returns the term of the deleted entry at this index, if it is known.
    pub(crate) fn term_at(&self, index: LogIndex) -> Option<Term> {
        (index == self.last).then_some(self.term)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::names;
    use crate::fixture;
    use raftarium_sim::{ClientId, Command, Op};

    #[test]
    fn entries_that_a_new_leader_overwrites_stay_for_a_while() {
        let mut timeline = fixture::settled(5);
        let old = names::leader(&timeline.view()).expect("a leader after a second").id;
        timeline.dispatch(Command::Partition { groups: vec![vec![old]] }).expect("the partition is valid");
        let op = Op::Put { key: "y".into(), value: "7".into() };
        timeline.dispatch(fixture::request_to(ClientId(1), old, op)).expect("the client is idle");
        timeline.advance(Duration::from_millis(2_000));
        timeline.dispatch(Command::HealAll).expect("some links are cut");
        let healed = timeline.now();
        let mut found = Vec::new();
        while found.is_empty() {
            assert!(timeline.step_forward() && timeline.now().since(healed) < Duration::from_secs(5));
            found = overwritten(timeline.records(), timeline.now());
        }
        let [gone] = found[..] else { panic!("expected one server with deleted entries: {found:?}") };
        assert!(gone.covers(old, LogIndex(2)) && !gone.covers(old, LogIndex(1)));
        assert_eq!(gone.term_at(LogIndex(2)), Some(Term(1)));
        timeline.advance(SEEN / 2);
        assert_eq!(overwritten(timeline.records(), timeline.now()), [gone]);
        timeline.advance(SEEN / 2);
        assert_eq!(overwritten(timeline.records(), timeline.now()), []);
    }
}

//! Finds the first difference between two compared clusters.
//!
//! Almost any setting changes some message in the first election, which tells nothing about its effect. So only the
//! results count: elections, leaders that step down, commits and broken rules. A result that the other cluster has a
//! moment earlier or later is no difference.

use std::time::Duration;

use raftarium_sim::core::{Instant, NodeId};
use raftarium_sim::{Timeline, TraceEvent};

use crate::facts::digest::{Mark, MarkKind};

/// A cluster, with the marks of its known trace.
#[derive(Clone, Copy)]
pub(crate) struct Marked<'a> {
    pub(crate) timeline: &'a Timeline,
    pub(crate) marks: &'a [Mark],
}

/// The search for the first difference. It goes on as the two traces grow.
#[derive(Clone, Copy)]
pub(crate) struct Parting {
    /// The most time between a result and the same result in the other cluster.
    slack: Duration,
    /// The results before this time are the same.
    same_before: Instant,
    is_found: bool,
}

impl Parting {
    /// Starts the search. A delay counts if it is long enough for an election timeout of either cluster.
    pub(crate) fn new(timelines: [&Timeline; 2]) -> Self {
        let [a, b] = timelines.map(|timeline| timeline.setup().raft.election_timeout_min);
        Self { slack: a.min(b), same_before: Instant::ZERO, is_found: false }
    }

    /// Returns the time of the first difference, if it is known.
    pub(crate) fn at(&self) -> Option<Instant> {
        self.is_found.then_some(self.same_before)
    }

    /// Forgets what the traces from the time `at` on have shown.
    pub(crate) fn forget_from(&mut self, at: Instant) {
        let undecided = self.slack_before(at);
        if undecided <= self.same_before {
            (self.same_before, self.is_found) = (undecided, false);
        }
    }

    /// Compares the results for which the other cluster has had enough time.
    pub(crate) fn search(&mut self, a: Marked<'_>, b: Marked<'_>) {
        let decided = self.slack_before(a.timeline.end().min(b.timeline.end()));
        if self.is_found || decided <= self.same_before {
            return;
        }

        let first_only_in = |one: Marked<'_>, other: Marked<'_>| {
            let mut results = one.between(self.same_before, decided).iter().filter(|mark| is_result(mark));
            let is_shared = |mark: &Mark| {
                let near = other.between(self.slack_before(mark.at), mark.at + self.slack);
                near.iter().any(|twin| twin.kind == mark.kind && one.winner(mark) == other.winner(twin))
            };
            results.find(|mark| !is_shared(mark)).map(|mark| mark.at)
        };
        let found = first_only_in(a, b).into_iter().chain(first_only_in(b, a)).min();
        (self.same_before, self.is_found) = (found.unwrap_or(decided), found.is_some());
    }

    fn slack_before(&self, at: Instant) -> Instant {
        Instant::from_micros(at.as_micros().saturating_sub(self.slack.as_micros() as u64))
    }
}

impl<'a> Marked<'a> {
    /// Returns the marks from the time `from` on, and before `until`.
    fn between(self, from: Instant, until: Instant) -> &'a [Mark] {
        let [first, end] = [from, until].map(|at| self.marks.partition_point(|mark| mark.at < at));
        &self.marks[first..end]
    }

    /// Returns the new leader, if the mark is a won election.
    fn winner(self, mark: &Mark) -> Option<NodeId> {
        let MarkKind::Leader(_) = mark.kind else { return None };
        let record = self.timeline.recall(mark.record.0..mark.record.0 + 1).pop()?;
        if let TraceEvent::Node { server, .. } = record.what { Some(server) } else { None }
    }
}

const fn is_result(mark: &Mark) -> bool {
    !matches!(mark.kind, MarkKind::Crash | MarkKind::Fault | MarkKind::Mend)
}

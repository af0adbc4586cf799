//! The diagnosis of one trouble, which is a period in the logs that needs an explanation.
//!
//! The report lists a trouble as an incident, unless the trouble is an uneventful start or belongs
//! to another incident.

use std::collections::BTreeSet;

use super::candidate::Candidate;
use super::case::Case;
use super::course::{self, Course};
use super::harm;
use super::verdict::Verdict;
use super::warnings::Explained;
use crate::explain::model::answer::Code;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Depth, Fault};
use crate::explain::model::incident::LASTING;
use crate::explain::model::server::ServerId;
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::troubles::Trouble;
use crate::moment::{Duration, Span};

/// Lesser trouble within this time after an incident continues it, if the fault is the same.
const SAME_FAULT: Duration = Duration::seconds(60);

/// A trouble with its causes.
pub(super) struct Judged<'a> {
    pub(super) case: Case<'a>,
    pub(super) verdict: Verdict<'a>,
    /// The trouble as clients saw it.
    pub(super) harm: Trouble,
    pub(super) course: Course,
    /// The servers of its causes that aren't back at the end of the logs.
    pub(super) not_back: BTreeSet<ServerId>,
}

impl<'a> Judged<'a> {
    pub(super) fn new(cluster: &'a Cluster, trouble: Trouble) -> Self {
        let case = Case::new(cluster, trouble);
        let verdict = Verdict::of(&case);
        let harm = harm::corrected(&case, &verdict);
        let not_back = verdict.causes().flat_map(|cause| course::not_back(&case, cause)).collect();
        Self { course: Course::of(&case, &verdict.cause, &harm, &not_back), harm, case, verdict, not_back }
    }

    pub(super) fn code(&self) -> Code {
        self.verdict.cause.fault.code()
    }

    /// Whether this deserves an incident. A quiet start doesn't, and neither does the rest of an earlier incident.
    pub(super) fn is_news(&self, all: &[Self]) -> bool {
        let cause = &self.verdict.cause;
        let continues = |earlier: &Self| {
            let is_same = |other: &Candidate<'_>| {
                let is_same_fault = other.fault.code() == self.code() || cause.depth() == Depth::None;
                is_same_fault && cause.fault != Fault::Planned && !other.servers.is_disjoint(&cause.servers)
            };
            let pause = self.case.span.start - earlier.case.span.end;
            (Duration::ZERO..SAME_FAULT).contains(&pause)
                && !std::ptr::eq(earlier, self)
                && earlier.verdict.causes().any(is_same)
        };

        let repeats = |outage: &Self| {
            let is_same = outage.case.is_outage() && (outage.code() == self.code() || cause.fault == Fault::Planned);
            is_same && outage.case.span.overlaps(self.harm.span(self.case.cluster))
        };
        if self.harm.is_outage() {
            return self.case.is_outage() || !all.iter().any(repeats);
        }

        let has_news = !cause.marks.is_empty() || (cause.fault != Fault::Passed && !cause.lines.is_empty());
        let quotes_alike = |outage: &Self| {
            let first = |judged: &Self| judged.verdict.cause.lines.first().map(|line| line.place);
            outage.case.is_outage() && outage.code() == self.code() && first(outage) == first(self)
        };
        has_news && !all.iter().any(|other| continues(other) || quotes_alike(other))
    }

    /// Whether this only shows that the servers of an earlier incident are still away.
    pub(super) fn is_consequence_of(&self, earlier: &Self) -> bool {
        let (cause, root) = (&self.verdict.cause, &earlier.verdict.cause);
        let mut servers = cause.servers.clone();
        if servers.is_empty() {
            servers.extend(self.case.absent.iter().map(|absence| absence.server));
        }
        if servers.is_empty() {
            servers.extend(self.case.leader());
        }

        let says_less = match cause.depth() {
            Depth::None => root.depth() > Depth::None || !self.harm.is_outage(),
            depth => depth == Depth::Symptom && root.depth() > depth,
        };
        says_less && !servers.is_empty() && servers.is_subset(&earlier.not_back) && self.case.is_explained_by(root)
    }

    /// Returns the times in which warnings can follow from the causes.
    pub(super) fn explained(&self) -> Vec<Explained> {
        let Case { cluster, timing, .. } = self.case;
        let span = self.case.core.union(self.harm.span(cluster));
        let mut times = Vec::new();

        for cause in self.verdict.causes() {
            let marks = cause.marks.iter().map(|mark| Span { start: mark.from, end: mark.to });
            let Span { start, end } = marks.chain(cause.lasts).fold(span, Span::union);

            // A symptom that quotes a crash doesn't explain it.
            let lines = cause.lines.iter().filter(|line| cause.depth() > Depth::Symptom || line.fact != Fact::Crashes);
            times.push(Explained {
                span: Span { start: start - LASTING, end: end + timing.notice_late + timing.request },
                code: cause.fault.code(),
                lines: lines.map(|line| line.place).collect(),
                is_election: false,
            });
        }

        // Requests fail for a moment around each start or planned change of the leader.
        let elections = cluster.history.leaders.iter().filter(|led| times[0].span.contains(led.from));
        let elections = Vec::from_iter(elections.filter(|_| self.code() == Code::NoFault).map(|led| Explained {
            span: Span { start: span.start.min(led.from - timing.notice_late) - LASTING, end: led.from + LASTING },
            code: Code::NoFault,
            lines: Vec::new(),
            is_election: true,
        }));
        [times, elections].concat()
    }
}

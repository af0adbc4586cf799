//! The metrics of a server, in the text format of Prometheus.

use std::collections::VecDeque;
use std::fmt::{Display, Write};
use std::time::Duration;

use raftarium_core::{Instant, LogIndex, Role};

use crate::status::{Member, ProblemKind, Status};

/// The upper ends of the buckets, in microseconds.
const BUCKETS: [u64; 16] = [
    250,
    500,
    1_000,
    2_500,
    5_000,
    10_000,
    25_000,
    50_000,
    100_000,
    250_000,
    500_000,
    1_000_000,
    2_500_000,
    10_000_000,
    30_000_000,
    120_000_000,
];

#[derive(Debug, Default)]
pub(crate) struct Histogram {
    /// The last one counts the times above all buckets.
    counts: [u64; BUCKETS.len() + 1],
    sum: Duration,
}

/// The measured times of a server.
#[derive(Debug, Default)]
pub(crate) struct Timings {
    pub(crate) syncs: Histogram,
    pub(crate) snapshots: Histogram,
    commits: Histogram,
    /// The last entry of each batch that is not committed yet, and the time of its proposal.
    pub(crate) proposed: VecDeque<(LogIndex, Instant)>,
}

impl Histogram {
    pub(crate) fn add(&mut self, time: Duration) {
        self.counts[BUCKETS.partition_point(|end| Duration::from_micros(*end) < time)] += 1;
        self.sum += time;
    }

    fn write(&self, text: &mut Text, name: &str, help: &str) {
        let (mut count, mut values) = (0, Vec::new());
        let ends = BUCKETS.iter().map(|end| (*end as f64 / 1e6).to_string()).chain(["+Inf".to_owned()]);
        for (end, own) in ends.zip(self.counts) {
            count += own;
            values.push((format!("_bucket{{le=\"{end}\"}}"), count.to_string()));
        }
        values.extend([("_sum".into(), self.sum.as_secs_f64().to_string()), ("_count".into(), count.to_string())]);
        text.metric(name, "histogram", help, values);
    }
}

impl Timings {
    pub(crate) fn committed(&mut self, commit: LogIndex, now: Instant) {
        while let Some(&(_, at)) = self.proposed.front().filter(|(last, _)| *last <= commit) {
            self.commits.add(now.since(at));
            self.proposed.pop_front();
        }
    }

    /// Returns all metrics.
    pub(crate) fn text(&self, status: &Status) -> String {
        let mut text = Text::of(status, "gauge");
        text.problems(status);
        let silent = |member: &Member| member.silent_ms.map(|millis| millis as f64 / 1e3);
        text.of_members(status, "member_silent_seconds", "The time since a member's last answer.", silent);
        let differs = |member: &Member| Some(u8::from(status.differing_members.contains(&member.id)));
        text.of_members(status, "member_differs", "1 if a member has other data than this server.", differs);
        let votes = |member: &Member| Some(u8::from(member.is_voter));
        text.of_members(status, "member_is_voter", "1 for a voter, and 0 for a learner.", votes);
        self.syncs.write(&mut text, "sync_duration_seconds", "The time to write and sync a batch of the log.");
        self.commits.write(
            &mut text,
            "commit_duration_seconds",
            "The time from the proposal of a batch to its commit.",
        );
        self.snapshots.write(&mut text, "snapshot_duration_seconds", "The time to encode, check and write a snapshot.");
        text.0
    }
}

impl Status {
    /// Returns the numbers in the text format of Prometheus, with the names and types of earlier releases.
    /// [`Raft::metrics`](crate::Raft::metrics) follows the conventions of Prometheus, and has histograms.
    #[must_use]
    pub fn prometheus(&self) -> String {
        let mut text = Text::of(self, "counter");
        text.of_members(self, "member_silent_ms", "The time since a member's last answer.", |member| member.silent_ms);
        text.0
    }
}

struct Text(String);

impl Text {
    /// `rising` is the type of the numbers that only grow.
    fn of(status: &Status, rising: &str) -> Self {
        let mut text = Self(String::new());
        for (name, kind, help, value) in [
            ("is_leader", "gauge", "1 if this server leads.", u64::from(status.role == Role::Leader)),
            ("has_leader", "gauge", "1 if this server knows a leader.", status.leader.is_some().into()),
            ("term", rising, "The current term. It grows with each election.", status.term),
            ("last_index", "gauge", "The last entry of the log.", status.last),
            ("durable_index", "gauge", "The last durable entry.", status.durable),
            ("committed_index", rising, "The last committed entry.", status.committed),
            ("applied_index", rising, "The last applied entry.", status.applied),
            ("snapshot_index", rising, "The last entry in a snapshot.", status.snapshot),
            ("waiting_calls", "gauge", "The calls that wait for an answer.", status.waiting as u64),
            ("members", "gauge", "The members of the cluster.", status.members.len() as u64),
            ("version", "gauge", "The version of the service that is in force.", status.version.into()),
            ("program_version", "gauge", "The version of this server's program.", status.program_version.into()),
            ("is_halted", "gauge", "1 if this server applies no more entries.", status.halted.is_some().into()),
        ] {
            text.metric(name, kind, help, [(String::new(), value)]);
        }
        text.of_members(status, "member_behind", "The entries that a member lacks.", |member| member.behind);
        text
    }

    /// Writes a line for each kind, also without a problem, so that the series of an alert always exist.
    fn problems(&mut self, status: &Status) {
        let lines = ProblemKind::ALL.iter().map(|kind| {
            let count = status.problems.iter().filter(|problem| problem.is(*kind)).count();
            (format!("{{kind=\"{}\"}}", kind.name()), count)
        });
        self.metric("problems", "gauge", "The problems that this server knows. `status` describes them.", lines);
    }

    fn of_members<T: Display>(
        &mut self,
        status: &Status,
        name: &str,
        help: &str,
        value: impl Fn(&Member) -> Option<T>,
    ) {
        let labelled = |member: &Member| Some((format!("{{server=\"{}\"}}", member.id), value(member)?));
        self.metric(name, "gauge", help, status.members.iter().filter_map(labelled));
    }

    /// Each value has a text that follows the name.
    fn metric<T: Display>(
        &mut self,
        name: &str,
        kind: &str,
        help: &str,
        values: impl IntoIterator<Item = (String, T)>,
    ) {
        _ = writeln!(self.0, "# HELP raftarium_{name} {help}\n# TYPE raftarium_{name} {kind}");
        for (labels, value) in values {
            _ = writeln!(self.0, "raftarium_{name}{labels} {value}");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bucket_counts_all_times_up_to_its_end() {
        let (mut histogram, mut text) = (Histogram::default(), Text(String::new()));
        [250, 251, 200_000_000].into_iter().for_each(|micros| histogram.add(Duration::from_micros(micros)));
        histogram.write(&mut text, "x", "X.");
        for line in [
            "{le=\"0.00025\"} 1",
            "{le=\"0.0005\"} 2",
            "{le=\"120\"} 2",
            "{le=\"+Inf\"} 3",
            "x_sum 200.000501",
            "x_count 3",
        ] {
            assert!(text.0.contains(&format!("{line}\n")), "{line}: {}", text.0);
        }
    }
}

//! Dates the start of each gap. Only some lines report it, and the others come a timeout later, so it is often a range.

use std::collections::BTreeSet;

use crate::explain::model::fact::{Fact, Role};
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::leadership::Leadership;
use crate::explain::timeline::states::is_end;
use crate::moment::{Duration, MICROSECOND, Moment};

/// A server writes the lines about one event within this time.
const ONE_EVENT: Duration = Duration::millis(50);
/// A leader of HashiCorp that warns of no follower is at least this late: three of the shortest leases.
const OVERSLEPT: Duration = Duration::millis(1500);

/// A start that the logs show only roughly.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Start {
    pub(crate) earliest: Moment,
    pub(crate) best: Moment,
    pub(crate) latest: Moment,
}

impl Start {
    pub(crate) fn exactly(at: Moment) -> Self {
        Self { earliest: at, best: at, latest: at }
    }
}

/// A time without a leader, with the range of its start. An end that isn't in the logs is missing.
pub(crate) struct DatedGap {
    pub(crate) start: Option<Start>,
    pub(crate) to: Option<Moment>,
}

/// Returns each time without a leader.
pub(crate) fn gaps(cluster: &Cluster) -> impl Iterator<Item = DatedGap> {
    let stalls =
        cluster.servers.events().filter(|event| matches!(event.record.fact, Fact::Late(_) | Fact::SlowDisk(_)));
    let stalls = BTreeSet::from_iter(stalls.map(|event| (event.server, event.record.since())));

    cluster.history.gaps.iter().map(move |gap| {
        let start = gap.from.map(|from| match cluster.history.before(from) {
            Some(last) => {
                let onset = Onset { cluster, last, from, to: gap.to };
                onset.widened(onset.start(&stalls))
            }
            None => Start::exactly(from),
        });
        DatedGap { start, to: gap.to }
    })
}

/// A gap with the leadership before it.
struct Onset<'a> {
    cluster: &'a Cluster,
    last: Leadership,
    from: Moment,
    to: Option<Moment>,
}

impl Onset<'_> {
    /// Returns when the gap began. `stalls` has each server that has stalled, with the start of the stall.
    fn start(&self, stalls: &BTreeSet<(ServerId, Moment)>) -> Start {
        let (from, timing) = (self.from, &self.cluster.timing);
        let leader = &self.cluster.servers.all[self.last.leader];
        let own = leader.between(from - ONE_EVENT, from);

        if let Some(step) = own.iter().find(|record| record.fact == Fact::NoQuorum) {
            return self.without_quorum(step);
        }

        let says_so = |fact: &Fact| {
            is_end(fact)
                || matches!(fact, Fact::NewerTerm { .. } | Fact::HandsOver | Fact::Role { role: Role::Follower, .. })
        };
        if own.iter().any(|record| says_so(&record.fact)) || self.breaks() || stalls.contains(&(self.last.leader, from))
        {
            return Start::exactly(from);
        }

        let Some(noticed) = self.noticed() else {
            // The leader ended at some time after its last line.
            let later = leader.between(from, self.to.unwrap_or(Moment::MAX));
            let restart = later.iter().find(|record| record.fact == Fact::Starts);
            return Start { latest: restart.map_or(from, |record| record.at), ..Start::exactly(from) };
        };

        // Followers notice a silent leader only after their timeout. A client's write can fail sooner.
        let earliest = (noticed - timing.notice_late).max(self.began());
        let failed = self.witnesses().filter(|record| matches!(record.fact, Fact::WriteFails(_))).map(Record::since);
        let latest = failed.filter(|at| *at >= earliest).fold(noticed - timing.notice_soon, Moment::min).max(earliest);
        Start { earliest, best: (noticed - timing.election).clamp(earliest, latest), latest }
    }

    /// A leader steps down only after it has missed the others for its lease. If it stood still, that takes longer.
    fn without_quorum(&self, step: &Record) -> Start {
        let (from, began, timing) = (self.from, self.began(), &self.cluster.timing);
        if !self.cluster.has_overslept(self.last.leader, step) {
            return Start { earliest: (from - timing.lease).max(began), ..Start::exactly(from) };
        }

        // A running leader would have warned of a follower that lost it.
        let awake = from - ONE_EVENT;
        let own = self.cluster.servers.all[self.last.leader].between(began, awake);
        let silent_since = own.iter().map(|record| record.until).max().unwrap_or(began) + MICROSECOND;
        let others = self.cluster.servers.others(self.last.leader);
        let lines = others.flat_map(|server| server.between(silent_since, from - timing.notice_late));
        if let Some(lost) = lines.filter(|line| matches!(line.fact, Fact::Lost { .. })).map(|line| line.at).min() {
            let [earliest, best] = [timing.notice_late, timing.notice_soon].map(|time| (lost - time).max(began));
            return Start { earliest, best, latest: from };
        }

        // If nobody has missed it earlier, all servers may have stood still since their last line.
        let missed = self.noticed().filter(|noticed| *noticed < awake).map(|noticed| noticed - timing.notice_late);
        let lines = self.cluster.servers.all.iter().filter_map(|server| server.between(Moment::MIN, awake).last());
        let earliest = missed.or(lines.map(|record| record.at).max()).unwrap_or(began);

        let best = (from - OVERSLEPT).max(began);
        Start { earliest: earliest.clamp(began, best), best, latest: from }
    }

    /// Adds the error of a corrected clock. The old leader dates the start, and the new one the end.
    fn widened(&self, start: Start) -> Start {
        let Cluster { clocks, history, .. } = self.cluster;
        let Some((to, next)) = self.to.and_then(|to| Some((to, history.before(to)?))) else { return start };
        let error = |server: ServerId| {
            if clocks.correction(server) == clocks.correction(next.leader) {
                return Duration::ZERO;
            }
            clocks.bound(server, next.leader).unwrap_or(to - start.best)
        };

        // The first witness shows by when the gap had begun, so its clock limits the shortest length, too.
        let witness = self.witnesses().min_by_key(|record| record.at).map_or(self.last.leader, |record| record.server);
        let delay = error(self.last.leader).max(error(witness));
        Start {
            earliest: start.earliest - error(self.last.leader),
            best: start.best,
            latest: (start.latest + delay).min(to).max(start.latest),
        }
    }

    fn began(&self) -> Moment {
        if self.last.open { Moment::MIN } else { self.last.from }
    }

    /// Returns the lines of the others around the gap. After its own restart, a server can't tell when the leader left.
    fn witnesses(&self) -> impl Iterator<Item = &Record> {
        let first = (self.from - self.cluster.timing.notice_late).max(self.began() + MICROSECOND);

        self.cluster.servers.others(self.last.leader).flat_map(move |server| {
            let lines = server.between(first, self.to.unwrap_or(Moment::MAX)).iter();
            lines.take_while(|record| record.fact != Fact::Starts || record.at <= self.from)
        })
    }

    /// Returns when a follower first missed the leader.
    fn noticed(&self) -> Option<Moment> {
        let misses = |record: &&Record| matches!(record.fact, Fact::Lost { .. }) || record.fact.asks_for_votes();
        self.witnesses().filter(misses).map(|record| record.at).min()
    }

    /// Whether the gap begins with a connection that the leader's host closed.
    fn breaks(&self) -> bool {
        let is_closed = |record: &Record| matches!(record.fact, Fact::Unreachable { why, .. } if !why.is_silent());
        // HashiCorp's followers call their leader only to ask for its vote, when they have long missed it.
        let is_prompt = self.cluster.system == System::Etcd || self.noticed().is_none_or(|noticed| self.from < noticed);

        is_prompt && self.witnesses().any(|record| record.at == self.from && is_closed(record))
    }
}

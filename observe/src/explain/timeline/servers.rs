//! The servers of a cluster, each with its names and its records. `grouping` builds them.

use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::fact::{Fact, Name, Role};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::{Event, Record};
use crate::explain::model::server::{ServerId, by_server};
use crate::explain::model::timing::ROUNDING;
use crate::explain::read::warnings::Warnings;
use crate::explain::timeline::aliases::host;
use crate::moment::{Duration, Moment, Span};

/// A request can wait this long for a leader, and still fail just after the election: `rpc_hold_timeout` is 7 s.
pub(super) const REQUEST_HELD: Duration = Duration::seconds(10);

/// A server of the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Server {
    /// The name for people.
    pub(crate) label: String,
    pub(crate) names: BTreeSet<Name>,
    /// Sorted by time.
    pub(crate) records: Vec<Record>,
    pub(crate) warnings: Warnings,
    /// Whether one of the logs comes from this server.
    pub(crate) has_log: bool,
    /// The number that its rotated files share.
    pub(crate) family: Option<usize>,
    /// Whether this stands for the lines whose writer is unknown, and is no further server.
    pub(crate) is_unknown: bool,
    /// The times of the first and the last line of its logs.
    pub(crate) span: Option<Span>,
    /// A line can be this much later than its time says.
    pub(crate) resolution: Duration,
    /// The time of the program's own last line, before the correction of its clock.
    pub(crate) last_line: Option<Moment>,
}

impl Server {
    /// Returns the last value of a setting.
    pub(crate) fn setting(&self, wanted: &str) -> Option<&str> {
        self.records.iter().rev().find_map(|record| match &record.fact {
            Fact::Setting { key, value } if *key == wanted => Some(&**value),
            _ => None,
        })
    }

    /// Returns the records of this time.
    pub(crate) fn between(&self, from: Moment, to: Moment) -> &[Record] {
        let start = self.records.partition_point(|record| record.at < from);
        let end = self.records.partition_point(|record| record.at <= to);
        &self.records[start..end.max(start)]
    }

    /// Returns when a candidate of HashiCorp became a follower again, if its log goes quiet then. Such a follower doesn't
    /// log its leader, but it would begin another election without one.
    pub(crate) fn quiet_since(&self) -> Option<Moment> {
        let mut roles = self.records.iter().rev().filter(|line| matches!(line.fact, Fact::Role { .. }));
        let last = roles.next().filter(|last| last.fact == Fact::Role { role: Role::Follower, term: None })?;

        let is_quiet = self.between(last.at, Moment::MAX).iter().all(|line| match line.fact {
            Fact::NoLeader | Fact::Unreachable { .. } => line.until - last.at <= REQUEST_HELD,
            Fact::Lost { .. } | Fact::Starts | Fact::Crashes | Fact::Sealed => false,
            _ => true,
        });
        (is_quiet && roles.next()?.fact.asks_for_votes()).then_some(last.at)
    }

    /// Whether a wanted fact is within `distance` of this time.
    pub(super) fn wrote_near(&self, at: Moment, distance: Duration, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.between(at - distance, at + distance).iter().any(|record| is_wanted(&record.fact))
    }
}

/// All servers that the logs name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Servers {
    pub(crate) all: Vec<Server>,
    pub(super) index: BTreeMap<Name, ServerId>,
    /// The servers on each host.
    pub(super) hosts: BTreeMap<String, BTreeSet<ServerId>>,
}

impl Servers {
    /// Returns the records of all servers.
    pub(crate) fn records(&self) -> impl Iterator<Item = &Record> + Clone {
        self.all.iter().flat_map(|server| &server.records)
    }

    /// Returns the records of all servers, each with its server.
    pub(crate) fn events(&self) -> impl Iterator<Item = Event<'_>> + Clone {
        self.iter().flat_map(|(server, of)| of.records.iter().map(move |record| Event { server, record }))
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (ServerId, &Server)> + Clone {
        by_server(&self.all)
    }

    /// Returns all servers but one.
    pub(super) fn others(&self, me: ServerId) -> impl Iterator<Item = &Server> {
        self.iter().filter(move |(other, _)| *other != me).map(|(_, server)| server)
    }

    /// Returns the times of the first and the last line.
    pub(super) fn span(&self) -> Span {
        self.all.iter().filter_map(|server| server.span).reduce(Span::union).unwrap_or(Span::at(Moment::ZERO))
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = ServerId> + Clone + use<> {
        (0..self.all.len()).map(ServerId::new)
    }

    /// Returns the number of servers. A log without a name is probably from a server that the others name.
    pub(crate) fn count(&self) -> usize {
        let (with, without): (Vec<&Server>, Vec<&Server>) =
            self.all.iter().filter(|server| !server.is_unknown).partition(|server| server.has_log);
        let (named, nameless): (Vec<&Server>, Vec<&Server>) = with.iter().partition(|server| !server.names.is_empty());
        let labels: BTreeSet<&str> = nameless.iter().map(|server| server.label.as_str()).collect();
        named.len() + labels.len().max(without.len())
    }

    /// Returns the only server on the host of this address.
    pub(crate) fn at_host(&self, address: &str) -> Option<ServerId> {
        let here = self.hosts.get(host(address))?;
        here.first().copied().filter(|_| here.len() == 1)
    }

    /// Returns the members with which the recovery in this line begins, if the same run of the program shows them.
    pub(crate) fn recovered_list(&self, recovery: &Record) -> Option<BTreeSet<ServerId>> {
        // The list of a restored etcd has the time of an earlier line, which it repeats.
        let since = if recovery.fact == Fact::Restored { recovery.at - ROUNDING } else { recovery.at };
        let ends =
            |line: &Record| line.at >= recovery.at && matches!(line.fact, Fact::Stops | Fact::Crashes | Fact::Killed);
        let mut run = self.all[recovery.server].between(since, Moment::MAX).iter().take_while(|line| !ends(line));
        let names = match recovery.has(Phrase::ForcesAlone) {
            true => &[][..],
            false => run.find_map(|line| match &line.fact {
                Fact::Voters(names) if recovery.fact == Fact::Restored => Some(names),
                Fact::Members(names) if recovery.fact == Fact::Forced => Some(names),
                _ => None,
            })?,
        };
        Some(names.iter().filter_map(|name| self.find(name)).chain([recovery.server]).collect())
    }

    /// Returns one line for each cluster of etcd, if the logs are from several that have nothing to do with each other.
    pub(crate) fn separate_clusters(&self) -> Vec<&Record> {
        let ids = Vec::from_iter(self.all.iter().map(|server| server.setting("cluster-id")));
        let id = |server: ServerId| ids[server.index()];
        let connects = |line: &Record| match &line.fact {
            Fact::OtherCluster(_) | Fact::Says(Meaning::OtherCluster) | Fact::Forced | Fact::Restored => true,
            Fact::Member { id: peer, .. } | Fact::Unreachable { peer, .. } | Fact::Reachable(peer) => {
                self.find(peer).and_then(id).zip(id(line.server)).is_some_and(|(other, own)| other != own)
            }
            fact => fact.setting("cluster-id").is_some_and(|earlier| Some(earlier) != id(line.server)),
        };

        let all = BTreeMap::from_iter(self.records().filter_map(|line| Some((line.fact.setting("cluster-id")?, line))));
        if all.len() < 2 || self.records().any(connects) { Vec::new() } else { all.into_values().collect() }
    }

    /// Whether the writer of this line has begun a new cluster from its old data, and didn't fail at once.
    pub(crate) fn has_recovered(&self, line: &Record) -> bool {
        let fails = || {
            let next = self.all[line.server].between(line.at, line.at + ROUNDING);
            next.iter().any(|later| later.has(Phrase::FailedRecovery))
        };
        matches!(line.fact, Fact::Forced | Fact::Restored) && !fails()
    }

    /// Returns the server with this name.
    pub(crate) fn find(&self, name: &str) -> Option<ServerId> {
        self.index.get(name).copied()
    }
}

//! The whole cluster as the logs show it: its servers, their leaders and their settings.

use std::collections::BTreeSet;

use crate::explain::model::fact::Fact;
use crate::explain::model::incident::Settings;
use crate::explain::model::record::Record;
use crate::explain::model::release::{Occasion, Release};
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::model::timing::Timing;
use crate::explain::timeline::clocks::Clocks;
use crate::explain::timeline::leadership::History;
use crate::explain::timeline::members::Members;
use crate::explain::timeline::servers::{Server, Servers};
use crate::explain::timeline::sizes::Sizes;
use crate::explain::timeline::states::State;
use crate::explain::timeline::{crashes, stalls};
use crate::moment::{Duration, MICROSECOND, Moment, Span};

/// A server writes the lines about its start, or about its end as a leader, within this time.
const TOGETHER: Duration = Duration::seconds(1);
/// A logged election timeout beyond this comes from a damaged line.
const LONGEST_TIMEOUT: Duration = Duration::seconds(3600);

/// Everything that the causes look at.
pub(crate) struct Cluster {
    pub(crate) servers: Servers,
    pub(crate) history: History,
    pub(crate) system: System,
    release: Release,
    pub(crate) clocks: Clocks,
    pub(crate) timing: Timing,
    /// The time of the first and the last line.
    pub(crate) span: Span,
    /// The shortest election timeout, if the logs show it.
    election: Option<Duration>,
    /// The lines about members, in order of time. Each address is there once, with its last line.
    pub(crate) membership: Vec<Record>,
    pub(crate) members: Members,
    sizes: Sizes,
}

impl Cluster {
    pub(crate) fn new(mut servers: Servers, system: System) -> Self {
        let election = election(&servers);
        let timing = Timing::new(system, election);

        servers.all.iter_mut().for_each(crashes::forget_survived);
        servers.all.iter_mut().for_each(stalls::add);
        let clocks = Clocks::align(&mut servers);
        crashes::date(&mut servers, &clocks, &timing);

        // A server that leaves loses its leader before it ends. That doesn't show that the cluster has none.
        let (mut history, members) = (History::new(&servers, &clocks), Members::new(&servers, system));
        let has_ended = |server: ServerId| history.phases[server].last().is_none_or(|last| last.state == State::Down);
        if servers.iter().all(|(id, server)| !server.has_log || (!members.has(id) && has_ended(id))) {
            history.gaps.retain(|gap| gap.to.is_some());
        }

        // The leaders of two clusters don't follow each other.
        if !servers.separate_clusters().is_empty() {
            history.gaps.clear();
        }

        Self {
            history,
            membership: membership(&servers),
            members,
            sizes: Sizes::new(&servers),
            span: servers.span(),
            release: Release::new(system, version(&servers)),
            servers,
            system,
            clocks,
            timing,
            election,
        }
    }

    /// Returns the number of voters at this time, if a line shows it.
    pub(crate) fn voters(&self, at: Moment) -> Option<usize> {
        // After a failed election, a server has asked all others for votes, so the logs name every voter.
        let names_all = self.history.leaders.last().is_none_or(|last| last.to < self.span.end);
        self.sizes.voters(at, names_all.then(|| self.named_members(at)))
    }

    /// Whether a server can be a voter at this time. Only a whole list of known servers shows that it isn't.
    pub(crate) fn may_vote(&self, server: ServerId, at: Moment) -> bool {
        let mut earlier = self.membership.iter().rev().filter(|line| line.at <= at);
        let list = earlier.find_map(|line| if let Fact::Voters(names) = &line.fact { Some(names) } else { None });

        let list = list.filter(|names| Some(names.len()) == self.voters(at));
        list.is_none_or(|names| names.iter().any(|name| self.servers.find(name).is_none_or(|voter| voter == server)))
    }

    /// Returns the number of servers that the logs name, without those that had left at this time.
    pub(crate) fn named_members(&self, at: Moment) -> usize {
        self.servers.count().saturating_sub(self.members.gone(Span::at(at)).len()).max(1)
    }

    /// Returns the members that have no log.
    pub(crate) fn missing_logs(&self) -> impl Iterator<Item = &Server> {
        self.servers.iter().filter(|(id, server)| !server.has_log && self.members.has(*id)).map(|(_, server)| server)
    }

    /// Whether a leader has stood still until it stepped down with this line. HashiCorp's leaders first warn of each
    /// follower that they miss, unless they notice it more than three leases late.
    pub(crate) fn has_overslept(&self, leader: ServerId, step: &Record) -> bool {
        let (server, before) = (&self.servers.all[leader], step.at - TOGETHER);
        let warns = |record: &Record| matches!(record.fact, Fact::NoContact { .. }) && record.until >= before;
        self.system != System::Etcd
            && step.fact == Fact::NoQuorum
            && server.span.is_some_and(|Span { start: first, .. }| first < before)
            && !server.between(Moment::MIN, step.at).iter().rev().any(warns)
    }

    /// Whether this server has no leader at the end of its log.
    pub(crate) fn ends_alone(&self, server: ServerId) -> bool {
        self.last_state(server) == Some(State::Without)
    }

    /// Returns the state of a server at the end of its log, or `None` without a log.
    pub(crate) fn last_state(&self, server: ServerId) -> Option<State> {
        self.history.phases[server].last().map(|phase| phase.state)
    }

    /// Returns whether pre-vote is on. One server without it is enough to disturb the others.
    pub(crate) fn pre_vote(&self) -> Option<bool> {
        self.servers.all.iter().filter_map(|server| server.setting("pre-vote")).map(|value| value == "true").min()
    }

    /// Returns the settings at the end of the logs.
    pub(crate) fn settings(&self) -> Settings {
        let heartbeats = self.servers.records().filter_map(|record| match record.fact {
            Fact::Settings { heartbeat, .. } => Some((record.at, heartbeat?)),
            _ => None,
        });
        Settings {
            voters: self.voters(self.span.end),
            heartbeat: heartbeats.max().map(|(_, heartbeat)| heartbeat.as_micros()),
            election: self.election.map(Duration::as_micros),
            pre_vote: self.pre_vote(),
        }
    }

    /// Whether the release of the program's last start certainly logs this event.
    pub(crate) fn logs(&self, occasion: Occasion) -> bool {
        self.release.logs(occasion)
    }

    /// Returns the version of the program's last start.
    pub(crate) fn version(&self) -> Option<String> {
        version(&self.servers).map(str::to_owned)
    }
}

fn version(servers: &Servers) -> Option<&str> {
    let versions = servers.records().filter_map(|record| match &record.fact {
        Fact::Version(version) => Some((record.at, &**version)),
        _ => None,
    });
    versions.max().map(|(_, version)| version)
}

fn membership(servers: &Servers) -> Vec<Record> {
    let mut all: Vec<&Record> = servers.records().collect();
    all.sort_by_key(|record| record.at);

    let mut seen = BTreeSet::new();
    let is_wanted = |record: &&Record| match &record.fact {
        Fact::Member { id, address } => seen.insert((Some(id.clone()), address.clone())),
        Fact::Seen(host) => seen.insert((None, host.clone())),
        fact => matches!(fact, Fact::Voters(_) | Fact::Removed(_)),
    };

    let mut kept: Vec<Record> = all.into_iter().rev().filter(is_wanted).cloned().collect();
    kept.reverse();
    kept
}

/// Returns the election timeout, if a line names it or lets it be measured.
fn election(servers: &Servers) -> Option<Duration> {
    let set = servers.records().filter_map(|record| match record.fact {
        Fact::Settings { election, .. } => Some((record.at, election?)),
        _ => None,
    });

    let found = set.max().map(|(_, election)| election).or_else(|| stalls::lease(servers).map(|lease| 2 * lease));
    found.filter(|time| (MICROSECOND..LONGEST_TIMEOUT).contains(time))
}

//! Decides which servers are members. A server is a member until a line shows that it has left, and again when a later
//! line shows that it has joined.
//!
//! No single line has the whole truth: only HashiCorp's leaders log a change of the members, rqlite hides its lists,
//! and a server that starts prints the list on its disk, which can be outdated. So the lines of all logs are read in
//! order of time, under two rules:
//!
//! - A server that has left says nothing about the others, because its data is outdated.
//! - A line can't undo a change that is newer than its writer's knowledge.
//!
//! `recovery` adds the rules for the time after somebody has forced or restored a new cluster.

mod recovery;

use std::collections::{BTreeMap, BTreeSet};

use crate::explain::model::fact::{Fact, Name};
use crate::explain::model::meaning::Meaning;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::timeline::servers::Servers;
use crate::explain::timeline::sizes::REPLAY;
use crate::moment::{Duration, Moment, Span};

/// Requests to a server that has left can still fail for this long. HashiCorp's time out after 10 s.
const IN_FLIGHT: Duration = Duration::seconds(12);

/// The servers that have left, and those without a vote.
pub(crate) struct Members {
    /// The time at which each server has left, unless it has joined again.
    departures: BTreeMap<ServerId, Moment>,
    /// The times in which a server had left before it joined again.
    interruptions: Vec<Interruption>,
    /// The last list of voters, if a member has written one.
    voters: Option<BTreeSet<ServerId>>,
    /// The last line in which a server began a new cluster from its old data.
    pub(crate) recovery: Option<Record>,
    /// The old members that the recovered list lacks, and that haven't joined again.
    pub(crate) left_behind: BTreeSet<ServerId>,
}

impl Members {
    pub(super) fn new(servers: &Servers, system: System) -> Self {
        let mut lines = Vec::from_iter(servers.records());
        lines.sort_by_key(|line| line.at);

        let mut walk = Walk::new(servers, system);
        lines.into_iter().for_each(|line| walk.read(line));

        let Walk { departures, interruptions, voters, recovery, left_behind, .. } = walk;
        Self { departures, interruptions, voters, recovery: recovery.cloned(), left_behind }
    }

    /// Whether a server is a member at the end of the logs. One that still tries to join counts, too.
    pub(crate) fn has(&self, server: ServerId) -> bool {
        !self.departures.contains_key(&server)
    }

    /// Returns the servers that were no members during this whole time, because they had left.
    pub(crate) fn gone(&self, time: Span) -> BTreeSet<ServerId> {
        let for_good = self.departures.iter().filter(|(_, left)| **left <= time.start).map(|(server, _)| *server);
        let covers = |away: &&Interruption| away.span.start <= time.start && time.end < away.span.end;

        for_good.chain(self.interruptions.iter().filter(covers).map(|away| away.server)).collect()
    }

    /// Whether a member counts for the majority at the end of the logs. Without a list, any member can.
    pub(crate) fn has_voter(&self, server: ServerId) -> bool {
        self.has(server) && self.voters.as_ref().is_none_or(|voters| voters.contains(&server))
    }
}

struct Interruption {
    server: ServerId,
    span: Span,
}

/// The members, while the lines are read in order. A server that is in neither set hasn't joined so far.
struct Walk<'a> {
    servers: &'a Servers,
    system: System,
    present: BTreeSet<ServerId>,
    departures: BTreeMap<ServerId, Moment>,
    interruptions: Vec<Interruption>,
    /// The time at which Raft last added or removed each server.
    changes: BTreeMap<ServerId, Moment>,
    /// The members of Consul or Nomad that have started without their data, and so with a new ID.
    emptied: BTreeSet<ServerId>,
    /// The IDs that etcd has removed. It never accepts them again.
    removed_ids: BTreeSet<&'a str>,
    voters: Option<BTreeSet<ServerId>>,
    recovery: Option<&'a Record>,
    /// The etcd that was forced to form a new cluster, until it leads or starts again.
    replaying: Option<ServerId>,
    left_behind: BTreeSet<ServerId>,
}

impl<'a> Walk<'a> {
    fn new(servers: &'a Servers, system: System) -> Self {
        Self {
            servers,
            system,
            present: BTreeSet::new(),
            departures: BTreeMap::new(),
            interruptions: Vec::new(),
            changes: BTreeMap::new(),
            emptied: BTreeSet::new(),
            removed_ids: BTreeSet::new(),
            voters: None,
            recovery: None,
            replaying: None,
            left_behind: BTreeSet::new(),
        }
    }

    fn read(&mut self, line: &'a Record) {
        self.read_about_writer(line);
        if !self.departures.contains_key(&line.server) {
            self.watch_left_behind(line);
            self.read_about_others(line);
        } else if let Fact::Removed(id) = &line.fact
            && self.left_behind.contains(&line.server)
        {
            // The old cluster can go on, and take the recovered server back under a new ID.
            self.removed_ids.insert(id);
        }
    }

    fn read_about_writer(&mut self, line: &'a Record) {
        let writer = line.server;
        match &line.fact {
            _ if self.servers.has_recovered(line) => self.recover(line),
            Fact::Says(Meaning::Removed) => self.change(writer, line, Self::leave),
            Fact::Empty => self.start_empty(line),
            // Consul and Nomad add each server that joins their gossip.
            Fact::Called { .. } if self.joins_gossip(line) == Some(writer) => self.reconsider(writer, line),
            fact if fact.shows_leader() && self.is_past_departure(writer, line) => self.reconsider(writer, line),
            _ => {}
        }
    }

    fn read_about_others(&mut self, line: &'a Record) {
        match &line.fact {
            Fact::Members(names) => self.read_list(line, names),
            Fact::Voters(names) => self.voters = Some(names.iter().filter_map(|name| self.find(name)).collect()),
            Fact::Added(name) => self.change_named(name, line, Self::join),
            Fact::Dropped(name) => self.change_named(name, line, Self::drop_id),
            Fact::Removed(id) | Fact::Shuns(id) => {
                self.change_named(id, line, Self::leave);
                self.removed_ids.insert(id);
            }
            Fact::Left(name) => self.servers.at_host(name).into_iter().for_each(|server| self.leave(server, line)),
            Fact::Called { .. } => self.joins_gossip(line).into_iter().for_each(|server| self.reconsider(server, line)),
            Fact::Reachable(peer) => self.find(peer).into_iter().for_each(|server| self.join(server, line)),
            Fact::Asked { peer, .. } | Fact::Follows { leader: peer, .. } => self.count_on(peer, line),
            // The programs around HashiCorp's library also call servers that are no members.
            Fact::Unreachable { peer, .. }
                if self.system == System::Etcd || line.has(Phrase::VoteRequest) || line.has(Phrase::Replication) =>
            {
                self.count_on(peer, line)
            }
            _ => {}
        }
    }

    fn read_list(&mut self, line: &Record, names: &[Name]) {
        let listed = BTreeSet::from_iter(names.iter().filter_map(|name| self.find(name)));

        // An emptied server can found a cluster of its own, which removes nobody from ours.
        if !self.present.is_empty() && self.present.is_disjoint(&listed) {
            return;
        }

        // A server with a new address or ID can be in its own list under a name that no line connects with it.
        for server in (&self.present - &listed).into_iter().filter(|server| *server != line.server) {
            self.change(server, line, Self::leave);
        }
        for server in &listed - &self.present {
            self.change(server, line, Self::join);
        }
    }

    /// Notes that the writer treats a server as a member. It can have missed a removal, so it undoes none of Raft.
    /// But a server that has only left the gossip still has its vote.
    fn count_on(&mut self, name: &str, line: &Record) {
        let Some(server) = self.find(name) else { return };
        if !self.changes.contains_key(&server) && self.is_past_departure(server, line) {
            self.join(server, line);
        }
    }

    fn change_named(&mut self, name: &str, line: &Record, apply: fn(&mut Self, ServerId, &Record)) {
        if let Some(server) = self.find(name) {
            self.change(server, line, apply);
        }
    }

    /// Applies a change of Raft's members, unless a newer one is known.
    fn change(&mut self, server: ServerId, line: &Record, apply: fn(&mut Self, ServerId, &Record)) {
        let known = self.known_at(line);
        if self.changes.get(&server).is_none_or(|changed| *changed <= known) {
            apply(self, server, line);
            self.changes.insert(server, known);
        }
    }

    /// Returns the time up to which the writer of a line certainly knows the members. The lines of a start come from
    /// its disk, so they can be as old as its last contact with a leader.
    fn known_at(&self, line: &Record) -> Moment {
        if line.has(Phrase::ChangesMembers) {
            return line.at;
        }

        let log = &self.servers.all[line.server];
        let starts = |own: &Record| matches!(own.fact, Fact::Starts | Fact::Unsealed);
        if !log.between(line.at - REPLAY, line.at).iter().any(starts) {
            return line.at;
        }

        let mut earlier = log.between(Moment::MIN, line.at - REPLAY).iter().rev();
        earlier.find(|own| own.fact.shows_leader()).map_or(Moment::MIN, |own| own.until)
    }

    fn join(&mut self, server: ServerId, line: &Record) {
        self.end_departure(server, line);
        self.present.insert(server);
    }

    fn leave(&mut self, server: ServerId, line: &Record) {
        self.present.remove(&server);
        self.departures.entry(server).or_insert(line.at);
    }

    /// Treats a server without its old data as a new one.
    fn start_empty(&mut self, line: &Record) {
        if self.present.contains(&line.server) && matches!(self.system, System::Consul | System::Nomad) {
            self.emptied.insert(line.server);
        }
        self.forget(line.server, line);
        self.left_behind.remove(&line.server);
    }

    /// The autopilot also removes the old ID of an emptied server, which still waits to join with its new ID.
    fn drop_id(&mut self, server: ServerId, line: &Record) {
        if self.emptied.remove(&server) {
            self.present.remove(&server);
        } else {
            self.leave(server, line);
        }
    }

    /// Treats a server that has left as one that tries to join.
    fn reconsider(&mut self, server: ServerId, line: &Record) {
        if self.departures.contains_key(&server) && !self.left_behind.contains(&server) {
            self.forget(server, line);
        }
    }

    fn forget(&mut self, server: ServerId, line: &Record) {
        self.end_departure(server, line);
        self.present.remove(&server);
        self.changes.remove(&server);
    }

    fn end_departure(&mut self, server: ServerId, line: &Record) {
        if let Some(left) = self.departures.remove(&server) {
            self.interruptions.push(Interruption { server, span: Span { start: left, end: line.at } });
        }
    }

    /// Whether a line is too late to be about the time before a server has left.
    fn is_past_departure(&self, server: ServerId, line: &Record) -> bool {
        self.departures.get(&server).is_none_or(|left| line.until - *left > IN_FLIGHT)
    }

    fn joins_gossip(&self, line: &Record) -> Option<ServerId> {
        let Fact::Called { name, address } = &line.fact else { return None };
        line.has(Phrase::JoinsGossip).then(|| self.find(name).or_else(|| self.servers.at_host(address)))?
    }

    /// Returns the server with this name. A removed ID doesn't stand for its server, which can have a new one.
    fn find(&self, name: &str) -> Option<ServerId> {
        self.servers.find(name).filter(|_| !self.removed_ids.contains(name))
    }
}

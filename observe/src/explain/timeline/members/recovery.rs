//! Follows the old data after a recovery: which servers still have it, and which of them have run with it again.
//!
//! With their old data, servers can form a second cluster. So a server counts as outdated until a line shows the
//! opposite: it starts empty, it is recovered itself, or the new cluster has added and reached it.

use std::collections::{BTreeMap, BTreeSet};

use super::Walk;
use crate::explain::model::fact::Fact;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::system::System;
use crate::explain::model::timing::ROUNDING;
use crate::moment::Moment;

/// The servers that can have data from before a recovery. Without a recovery, there are none.
#[derive(Default)]
pub(crate) struct OldData {
    outdated: BTreeSet<ServerId>,
    /// The members of the old cluster. Other outdated servers had left it earlier, or are new.
    old_members: BTreeSet<ServerId>,
    returns: BTreeMap<ServerId, Return>,
    /// The servers that have started, and have known no leader since then.
    starts: BTreeMap<ServerId, Start>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Start {
    Ordinary,
    Recovery,
}

/// How far a server has come with its old data.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Return {
    Runs,
    /// The old cluster can have confirmed writes again, so stopping it doesn't end the trouble.
    HadLeader,
}

impl OldData {
    /// Whether no step may start a server, because it can have data from before a recovery.
    pub(crate) fn is_on(&self, server: ServerId) -> bool {
        self.outdated.contains(&server)
    }

    /// Returns the members of the old cluster that still have its data, and haven't returned.
    pub(crate) fn left_behind(&self) -> impl Iterator<Item = ServerId> {
        self.outdated.intersection(&self.old_members).copied().filter(|server| !self.has_returned(*server))
    }

    /// Returns the servers that have started with their old data after the recovery.
    pub(crate) fn returned(&self) -> impl Iterator<Item = ServerId> {
        self.returns.keys().copied()
    }

    pub(super) fn has_returned(&self, server: ServerId) -> bool {
        self.returns.contains_key(&server)
    }

    /// Notes that a server no longer has its old data.
    pub(super) fn renew(&mut self, server: ServerId) {
        self.outdated.remove(&server);
        self.returns.remove(&server);
    }
}

impl<'a> Walk<'a> {
    /// Leaves all other servers behind, unless they have been recovered, too. The new list can bring them back.
    pub(super) fn recover(&mut self, line: &'a Record) {
        let servers = self.servers;
        for (server, log) in servers.iter().filter(|(_, log)| !log.is_unknown) {
            let earlier = log.between(Moment::MIN, line.at);
            if earlier.iter().any(|own| servers.has_recovered(own)) {
                continue;
            }

            // A restored etcd prints its new list before the line that shows the restore.
            let was_member = match self.departures.get(&server) {
                Some(left) => line.at - *left < ROUNDING,
                None => self.present.contains(&server) || !earlier.is_empty(),
            };
            if was_member {
                self.old_data.old_members.insert(server);
            }
            self.old_data.outdated.insert(server);
            self.old_data.starts.remove(&server);
            self.leave(server, line);
        }

        self.changes.clear();
        self.join(line.server, line);
        self.old_data.renew(line.server);
        self.old_data.starts.insert(line.server, Start::Recovery);
        self.recovery = Some(line);
    }

    /// Whether a recovery has left a server behind, and the new cluster hasn't added it.
    pub(super) fn is_left_behind(&self, server: ServerId) -> bool {
        self.old_data.is_on(server) && self.departures.contains_key(&server)
    }

    /// Whether a line about a server that was left behind only repeats a list from before the recovery.
    pub(super) fn is_old_news(&self, server: ServerId, line: &Record) -> bool {
        self.is_left_behind(server) && self.is_from_disk(line) && self.sees_additions()
    }

    /// Notes what the change of a member in this line says about its data.
    pub(super) fn note_change(&mut self, server: ServerId, line: &Record) {
        let data = &mut self.old_data;
        let has_left = self.departures.contains_key(&server);

        // A forced etcd first repeats the old members, and then removes them.
        if has_left && data.starts.get(&line.server) == Some(&Start::Recovery) {
            data.outdated.insert(server);
            data.old_members.insert(server);
        } else if !has_left && !data.old_members.contains(&server) {
            data.renew(server);
        }
    }

    /// Notes whether the writer of a line runs with its old data.
    pub(super) fn watch_old_data(&mut self, line: &Record) {
        let writer = line.server;
        if self.shows_old_data(line) {
            self.old_data.outdated.insert(writer);
            self.old_data.returns.entry(writer).or_insert(Return::Runs);
            self.old_data.starts.remove(&writer);
        }

        let is_member = !self.departures.contains_key(&writer);
        let data = &mut self.old_data;
        match &line.fact {
            Fact::Starts => _ = data.starts.insert(writer, Start::Ordinary),
            Fact::Stops if !is_member && data.returns.get(&writer) == Some(&Return::Runs) => {
                data.returns.remove(&writer);
            }
            // A member that finds a leader without the old servers has its recovered folder again.
            fact if fact.shows_leader() => match data.starts.remove(&writer) {
                Some(_) if is_member => data.renew(writer),
                _ => _ = data.returns.entry(writer).and_modify(|state| *state = Return::HadLeader),
            },
            _ => {}
        }
    }

    /// Whether a line of a start shows data from before the recovery. The recovered server itself can have such a folder.
    fn shows_old_data(&self, line: &Record) -> bool {
        if self.is_left_behind(line.server) {
            let is_no_newcomer = self.old_data.old_members.contains(&line.server) || self.sees_additions();
            return is_no_newcomer && self.is_from_disk(line) && matches!(line.fact, Fact::Role { .. });
        }

        // Each start of etcd repeats old lists, so only its elections show the list in force.
        let voters = match (&line.fact, self.system == System::Etcd) {
            (Fact::Asked { peer, .. } | Fact::Follows { leader: peer, .. }, true) => std::slice::from_ref(peer),
            (Fact::Voters(names), false) => names,
            _ => return false,
        };
        voters.iter().filter_map(|name| self.find(name)).any(|voter| self.is_old_news(voter, line))
    }

    /// Whether a line belongs to an ordinary start, in which the writer knows only what is on its disk.
    fn is_from_disk(&self, line: &Record) -> bool {
        self.old_data.starts.get(&line.server) == Some(&Start::Ordinary) && !line.has(Phrase::ChangesMembers)
    }

    /// Whether the logs would show each new member. With HashiCorp's library, only the leader logs it.
    fn sees_additions(&self) -> bool {
        self.system == System::Etcd || self.present.len() <= 1
    }
}

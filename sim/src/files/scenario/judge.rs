//! Evaluates conditions.
//!
//! A step checks its conditions after every event, so a check must not get slower as the run goes on. It therefore reads the
//! servers themselves instead of their views, which copy whole logs and states, and takes the history from the [`Past`].

use alloc::vec::Vec;

use raftarium_core::sorted::SortedSet;
use raftarium_core::{Entry, NodeId, Role, Term};

use super::condition::{Condition, Fate, Output};
use super::past::{Counted, Past};
use crate::model::crdt::Tickets;
use crate::model::kv::Kv;
use crate::model::name::Name;
use crate::model::packet::PacketClass;
use crate::model::request::{Answer, Request, RequestStatus};
use crate::model::rule::Rule;
use crate::timeline::Timeline;
use crate::world::server::Server;
use crate::world::view::LocalView;

impl Condition {
    /// Whether this condition holds at the current time of a run. A run has no named steps, so all counts start at its
    /// beginning.
    #[doc(hidden)]
    #[must_use]
    pub fn holds_in(&self, timeline: &Timeline) -> bool {
        let mut past = Past::default();
        past.catch_up(timeline);
        Witness { timeline, past: &past }.holds(self)
    }
}

/// A run, with the sums of its trace up to now.
pub(super) struct Witness<'a> {
    pub(super) timeline: &'a Timeline,
    pub(super) past: &'a Past,
}

impl Witness<'_> {
    /// Whether `condition` holds now.
    pub(super) fn holds(&self, condition: &Condition) -> bool {
        let world = self.timeline.world();
        match condition {
            Condition::All(conditions) => conditions.iter().all(|condition| self.holds(condition)),
            Condition::Any(conditions) => conditions.iter().any(|condition| self.holds(condition)),
            Condition::Not(condition) => !self.holds(condition),
            &Condition::Leads(Name(server)) => self.role(server) == Some(Role::Leader),
            Condition::Leaders(number) => {
                let leads = |role: &Option<Role>| *role == Some(Role::Leader);
                let roles = world.servers().iter().map(|server| server.node().map(|node| node.role()));
                number.has(count(roles.filter(leads)))
            }
            &Condition::Up(Name(server)) => self.role(server).is_some(),
            Condition::Role { of, is } => self.role(of.0) == Some(*is),
            Condition::Term { of, is } => self.every(of, &|server| is.has(server.hard_state().term.0)),
            Condition::Commit { of, is } => self.every(of, &|server| is.has(server.hard_state().commit.0)),
            Condition::Durable { of, is } => self.every(of, &|server| {
                let is_durable = |entry: &Entry| server.node().is_none_or(|node| entry.id.index <= node.durable_index());
                is.has(server.base().index.0 + server.entries().partition_point(is_durable) as u64)
            }),
            Condition::Log { of, terms } => self.every(of, &|server| {
                let entries = server.entries();
                entries.len() == terms.len() && entries.iter().map(|entry| &entry.id.term.0).eq(terms)
            }),
            Condition::LogLength { of, is } => {
                self.every(of, &|server| is.has(server.base().index.0 + server.entries().len() as u64))
            }
            Condition::SameLogs(of) => self.all_alike(of, &|one, other| self.have_same_log(of, one, other)),
            Condition::SameStates(of) => {
                let hash = |server: &Server| server.kv().map_or(0, Kv::hash_of_pairs);
                self.all_alike(of, &|one, other| hash(one) == hash(other))
            }
            Condition::Value { of, key, is } => {
                self.every(of, &|server| server.kv().and_then(|kv| kv.value(key)) == is.as_deref())
            }
            Condition::Base { of, is } => self.every(&[*of], &|server| is.has(server.base().index.0)),
            Condition::Members { of, voters, outgoing, learners } => self.every(of, &|server| {
                server.node().is_some_and(|node| {
                    let is = node.membership();
                    same(is.voters(), voters) && same(is.outgoing(), outgoing) && same(is.learners(), learners)
                })
            }),
            Condition::Granted { to, term, by } => are(self.past.granted.get(&(Term(*term), to.0)), by),
            Condition::Refused { to, term, by } => are(self.past.refused.get(&(Term(*term), to.0)), by),
            Condition::Led { of, terms } => self.past.led.get(&of.0).map_or(terms.is_empty(), |led| led == terms),
            Condition::Count { what, of, since, is } => is.has(self.past.count(since.as_deref(), &|counted| {
                matches!(counted, Counted::Event(kind, server) if kind == *what && is_end(*of, Some(server)))
            })),
            Condition::Delivered { kind, from, to, since, is } => is.has(self.past.count(since.as_deref(), &|counted| {
                let Counted::Delivery(route) = counted else { return false };
                route.kind == *kind && is_end(*from, route.from) && is_end(*to, route.to)
            })),
            Condition::UnderWay(packets) => packets.first(world).is_some(),
            Condition::Request { number, is, result, tries, server } => self.request(*number).is_some_and(|request| {
                fate(&request.status) == *is
                    && result.as_ref().is_none_or(|result| output(&request.status).as_ref() == Some(result))
                    && tries.is_none_or(|tries| tries.has(request.tries.into()))
                    && server.is_none_or(|Name(server)| server == request.server)
            }),
            Condition::Tickets { of, from, left } => self.every(of, &|server| {
                let LocalView { unsold, unsold_shares, .. } = world.local_view(server.id);
                match from {
                    Tickets::Counter => *left == unsold,
                    Tickets::Shares => *left == i64::try_from(unsold_shares).unwrap_or(i64::MAX),
                }
            }),
            Condition::MergedValue { of, key, is } => self.every(of, &|server| {
                let map = world.local_view(server.id).map;
                map.into_iter().find(|pair| pair.key == *key).map(|pair| pair.value) == *is
            }),
            Condition::Merged(of) => world.is_merged(&Vec::from_iter(self.servers(of).map(|server| server.id))),
            Condition::Sessions { of, is } => {
                self.every(of, &|server| server.kv().is_some_and(|kv| is.has(count(kv.sessions()))))
            }
            Condition::Quiet => {
                let sign = |class| matches!(class, PacketClass::Heartbeat | PacketClass::AppendReply);
                let mut packets = world.packets().filter(|packet| packet.lost.is_none());
                packets.all(|packet| sign(packet.what.kind.class()))
                    && world.servers().iter().all(|server| server.disk.under_way() == 0)
            }
            Condition::Broken(rules) => {
                let broken: SortedSet<Rule> = world.violations().iter().map(|violation| violation.rule).collect();
                broken == rules.iter().copied().collect()
            }
        }
    }

    fn role(&self, id: NodeId) -> Option<Role> {
        let server = self.timeline.world().servers().iter().find(|server| server.id == id)?;
        server.node().map(|node| node.role())
    }

    /// Returns the servers with these names, or all servers for an empty list.
    fn servers(&self, of: &[Name]) -> impl Iterator<Item = &Server> {
        self.timeline.world().servers().iter().filter(move |server| of.is_empty() || of.contains(&Name(server.id)))
    }

    fn every(&self, of: &[Name], holds: &dyn Fn(&Server) -> bool) -> bool {
        self.servers(of).all(holds)
    }

    fn all_alike(&self, of: &[Name], are_alike: &dyn Fn(&Server, &Server) -> bool) -> bool {
        self.servers(of).next().is_none_or(|first| self.servers(of).skip(1).all(|other| are_alike(first, other)))
    }

    /// Whether two servers have the same log, apart from the entries that one of the servers `of` has compacted.
    fn have_same_log(&self, of: &[Name], one: &Server, other: &Server) -> bool {
        let world = self.timeline.world();
        let end = |server: &Server| server.entries().last().map_or(server.base(), |entry| entry.id);
        if end(one) != end(other) {
            return false;
        }

        // While Log Matching holds, logs with the same last entry are equal (§5.3).
        if world.violations().is_empty() {
            return true;
        }
        let compacted = self.servers(of).map(|server| server.base().index).max();
        let log = |server: &Server| {
            let entries = server.entries().iter().filter(|entry| Some(entry.id.index) > compacted);
            Vec::from_iter(entries.map(|entry| (entry.id, world.entry_view(server, entry).op)))
        };
        log(one) == log(other)
    }

    fn request(&self, number: u32) -> Option<&Request> {
        let place = usize::try_from(number).ok()?.checked_sub(1)?;
        self.timeline.world().requests().get(place)
    }
}

pub(super) const fn fate(status: &RequestStatus) -> Fate {
    match status {
        RequestStatus::Waiting => Fate::Waiting,
        RequestStatus::Unknown { .. } => Fate::Unknown,
        RequestStatus::Answered { answer, .. } => match answer {
            Answer::Committed { .. } | Answer::Read { .. } => Fate::Done,
            // The client has opened a session, but has not sent its request yet.
            Answer::Opened { .. } => Fate::Waiting,
            Answer::SessionEnded { .. } => Fate::SessionEnded,
            Answer::Superseded { .. } => Fate::Superseded,
            _ => Fate::Refused,
        },
    }
}

pub(super) fn output(status: &RequestStatus) -> Option<Output> {
    match status {
        RequestStatus::Answered { answer: Answer::Committed { result, .. } | Answer::Read { result, .. }, .. } => {
            Some(result.into())
        }
        RequestStatus::Answered { .. } | RequestStatus::Waiting | RequestStatus::Unknown { .. } => None,
    }
}

/// Whether `server` is the wanted end of a packet or an event. Without a name, any server or client is.
fn is_end(wanted: Option<Name>, server: Option<NodeId>) -> bool {
    wanted.is_none_or(|Name(wanted)| server == Some(wanted))
}

fn are(servers: Option<&SortedSet<NodeId>>, names: &[Name]) -> bool {
    servers.map_or(names.is_empty(), |servers| *servers == set(names))
}

fn set(names: &[Name]) -> SortedSet<NodeId> {
    names.iter().map(|name| name.0).collect()
}

fn same(ids: &[NodeId], names: &[Name]) -> bool {
    ids.len() == names.len() && ids.iter().copied().collect::<SortedSet<_>>() == set(names)
}

fn count<T>(these: impl Iterator<Item = T>) -> u64 {
    u64::try_from(these.count()).unwrap_or(u64::MAX)
}

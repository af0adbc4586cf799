//! Checks that the stage counts the members that are in effect.
//!
//! The test reads them from the entries of the logs, and never asks a server for its list: they are the members of the last
//! committed change, or those of a later change that may still commit.

use std::collections::BTreeSet;

use raftarium_sim::core::{Event, LogIndex, Membership, NodeId, Role};
use raftarium_sim::stage::joint::{Joint, List};
use raftarium_sim::story::{Counts, Line, Meter, Topic};
use raftarium_sim::{DiskSettings, PacketClass, ServerView, TraceEvent, View};

use crate::picture::ring::disc::{Besides, discs};
use crate::state::State;

#[derive(Clone, Default)]
pub(super) struct Members {
    /// The index of the last committed change. The test remembers it, because a snapshot discards the entry.
    index: LogIndex,
    /// The committed list, and then the lists of the uncommitted changes.
    lists: Vec<Membership>,
}

impl Members {
    pub(super) fn follow(&mut self, view: &View) {
        if self.lists.is_empty() {
            self.lists.push(view.servers[0].membership.clone());
        }
        self.lists.truncate(1);

        let entries = view.servers.iter().flat_map(|server| &server.log);
        let changes = entries.filter_map(|entry| Some((entry, entry.membership.as_ref()?)));
        for (entry, list) in changes.clone().filter(|(entry, _)| entry.committed) {
            if entry.id.index > self.index {
                (self.index, self.lists[0]) = (entry.id.index, list.clone());
            }
        }
        self.lists.extend(changes.filter(|(entry, _)| entry.id.index > self.index).map(|(_, list)| list.clone()));
    }

    /// Checks the regions of a joint membership. They have the lists that the leader of the highest term has last reported
    /// in the trace. Without such a leader, they have the lists of an entry that counts.
    pub(super) fn check_regions(&self, state: &State) {
        let (view, joint) = (&state.run.view, Joint::of(&state.run.view));
        let shows = |list: &Membership| match &joint {
            Some(joint) => joint.members(List::Old) == list.outgoing() && joint.members(List::New) == list.voters(),
            None => !list.is_joint(),
        };
        assert!(self.lists.iter().any(shows), "{joint:?}, but the members are {:?}", self.lists);

        let is_newest = |it: &&ServerView| view.servers.iter().all(|other| other.term <= it.term);
        let leader = view.servers.iter().filter(is_newest).find(|it| it.role == Some(Role::Leader));
        let Some(leader) = leader.filter(|_| self.lists.iter().any(Membership::is_joint)) else { return };

        let (records, count) = (state.run.all_records(), state.run.record_count() as u64);
        for record in records.iter().rev().skip_while(|record| record.id.0 >= count) {
            match &record.what {
                TraceEvent::Started { server, .. } if *server == leader.id => return,
                TraceEvent::Node { server, event: Event::MembershipChanged { membership, .. } }
                    if *server == leader.id =>
                {
                    return assert!(shows(membership), "{joint:?}, but {server} has reported {membership:?}");
                }
                _ => {}
            }
        }
    }

    pub(super) fn check(&self, line: &Line, meter: &Meter, view: &View) {
        let context = format!("“{}” with {meter:?}, but the members are {:?}", line.text, self.lists);

        // The count of a finished vote or write belongs to its moment.
        let is_about_now = matches!(meter.counts, Counts::Reach | Counts::Group);
        if is_about_now || line.topic == Topic::Running && meter.entry.is_none() {
            assert!(self.lists.iter().any(|list| has_sizes_of(meter, list)), "{context}");
        }
        if is_about_now {
            assert!(self.lists.iter().any(|list| counts_the_reach(meter, list, view)), "{context}");
            assert!(self.lists.len() > 1 || has_the_right_counter(meter, &self.lists[0], view), "{context}");
        }

        // A server that has left loses no elections unless it starts them, and its disc says that it has left.
        let losers = line.text.split_once(" can’t reach a ").filter(|_| line.text.contains("every election"));
        let losers = Vec::from_iter(losers.map_or("", |(names, _)| names).split([' ', ',']));
        let discs = discs(view, &Besides { usual: &DiskSettings::default(), mistaken: &[], cut_off: &[] });
        for disc in discs.iter().filter(|disc| !self.lists.iter().any(|list| list.has(disc.id))) {
            assert!(!losers.contains(&disc.id.to_string().as_str()), "{context}");
            assert!(disc.name.contains("not a member"), "“{}” beside {context}", disc.name);
        }
    }
}

fn has_sizes_of(meter: &Meter, list: &Membership) -> bool {
    let sizes = [list.outgoing().len(), list.voters().len()].into_iter().filter(|size| *size > 0);
    meter.groups.iter().map(|group| group.voters).eq(sizes)
}

fn counted(meter: &Meter) -> BTreeSet<NodeId> {
    meter.groups.iter().flat_map(|group| group.counted.iter().copied()).collect()
}

/// Whether the meter counts the voters of `list` that can answer its server. A leader may leave out a server that has restarted,
/// because it may have been wiped.
fn counts_the_reach(meter: &Meter, list: &Membership, view: &View) -> bool {
    let (counted, reached) = (counted(meter), reached_by(meter.by, meter.counts, list, view));
    let may_be_distrusted = |id: &NodeId| meter.counts == Counts::Reach && view.servers[id.0 as usize - 1].boots > 1;
    counted.is_empty() && meter.counts == Counts::Group
        || counted.is_subset(&reached) && reached.difference(&counted).all(may_be_distrusted)
}

/// Whether the meter belongs to the newest leader that uses `list`, or else to the largest group.
fn has_the_right_counter(meter: &Meter, list: &Membership, view: &View) -> bool {
    let leads = |it: &&ServerView| it.role == Some(Role::Leader) && !it.paused && it.membership == *list;
    if let Some(leader) = view.servers.iter().filter(leads).max_by_key(|it| it.term) {
        return (meter.counts, meter.by) == (Counts::Reach, leader.id);
    }

    let voters = view.servers.iter().filter(|it| can_confirm(it) && list.is_voter(it.id));
    let mut sizes = voters.map(|it| reached_by(it.id, Counts::Group, list, view).len());
    meter.counts == Counts::Group && (meter.is_enough() || sizes.all(|size| size <= counted(meter).len()))
}

/// Returns the voters that could confirm an entry of this server, or vote for it.
fn reached_by(server: NodeId, counts: Counts, list: &Membership, view: &View) -> BTreeSet<NodeId> {
    let is_open = |from, to, class| {
        let is_cut = view.cuts.iter().any(|cut| (cut.from, cut.to) == (from, to));
        let mut link = view.links.iter().filter(|link| (link.from, link.to) == (from, to));
        !is_cut && !link.any(|it| it.clogged || it.settings.loss_ppm == 1_000_000 || it.filtered.contains(&class))
    };
    let (request, reply) = match counts {
        Counts::Reach => (PacketClass::Append, PacketClass::AppendReply),
        _ => (PacketClass::VoteRequest, PacketClass::VoteReply),
    };

    let voters = view.servers.iter().filter(|it| can_confirm(it) && list.is_voter(it.id)).map(|it| it.id);
    voters.filter(|id| *id == server || is_open(server, *id, request) && is_open(*id, server, reply)).collect()
}

const fn can_confirm(server: &ServerView) -> bool {
    server.role.is_some() && !server.paused && !server.disk.stalled && !server.disk.full
}

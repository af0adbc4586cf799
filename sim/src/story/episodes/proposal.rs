//! An entry on its way to a commit, which holds a client's request or a change of the members.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, Membership, Mistake, Node, NodeId};

use super::meter::{Counts, Meter};
use super::servers::Servers;
use super::words::{Decided, Words};
use crate::model::reason::{COMMIT_RULE, Reason, because, commit_rule};
use crate::model::trace::{Record, TraceEvent};
use crate::outlook::{self, Fate, Prospect};
use crate::timeline::Timeline;
use crate::world::World;

#[derive(Clone, Debug)]
pub(super) struct Proposal {
    pub(super) entry: EntryId,
    /// The leader that has appended it.
    pub(super) leader: NodeId,
    /// The confirmations that have arrived, oldest first.
    confirmations: Vec<Confirmation>,
    pub(super) commit: Option<Commit>,
    /// The deletion of the entry from the log of `leader`.
    pub(super) deletion: Option<Decided>,
    /// The count of the leader that has the entry at the current moment.
    count: Option<Count>,
    /// The future of the entry. `None` while the newest leader counts its copies.
    prospect: Option<Prospect>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Confirmation {
    leader: NodeId,
    follower: NodeId,
}

#[derive(Clone, Debug)]
pub(super) struct Commit {
    decided: Option<Decided>,
    meter: Option<Meter>,
    /// Whether the leader has broken the rule, and has not waited for a majority.
    is_early: bool,
}

#[derive(Clone, Debug)]
struct Count {
    reason: Reason,
    meter: Meter,
}

impl Proposal {
    pub(super) const fn new(entry: EntryId, leader: NodeId) -> Self {
        Self { entry, leader, confirmations: Vec::new(), commit: None, deletion: None, count: None, prospect: None }
    }

    /// Reads a record. Returns whether it is news about the entry.
    pub(super) fn read(&mut self, record: &Record, servers: &Servers, timeline: &Timeline) -> bool {
        let TraceEvent::Node { server, ref event } = record.what else { return false };
        if self.commit.is_some() {
            return false;
        }

        let EntryId { index, term } = self.entry;
        match *event {
            Event::Matched { peer, matched } if matched >= index => {
                let confirmation = Confirmation { leader: server, follower: peer };
                if !self.confirmations.contains(&confirmation) {
                    self.confirmations.push(confirmation);
                }
                false
            }
            Event::Truncated { first, .. } if server == self.leader && first <= index && self.deletion.is_none() => {
                self.deletion = Decided::of(record, timeline);
                false
            }
            Event::Committed { through }
                if through.index >= index
                    && through.term >= term
                    && timeline.world().checks.is_committed(self.entry) =>
            {
                let counted = timeline.reason(record.id).zip(servers.membership(server));
                let meter = counted.and_then(|(reason, members)| self.meter_of(server, reason, members, servers));
                let is_early = servers.mistakes(server).has(Mistake::CommitWithoutMajority)
                    && meter.as_ref().is_some_and(|meter| !meter.is_enough());
                self.commit = Some(Commit { decided: Decided::of(record, timeline), meter, is_early });
                true
            }
            // A later leader has gone on without the entry.
            Event::Committed { through } => through.term > term && servers.leads(server) == Some(through.term),
            _ => false,
        }
    }

    /// Asks the current world who counts the copies, and what can become of the entry.
    pub(super) fn assess(&mut self, servers: &Servers, timeline: &Timeline) {
        if self.commit.is_some() {
            return;
        }
        let world = timeline.world();
        self.count = self.counter(world).and_then(|leader| self.count_by(leader, servers));

        // The outlook compares all logs, so it is asked only about an entry that a later term may replace.
        let is_overtaken = world.checks.leaders().any(|(term, _)| term > self.entry.term);
        let is_led = servers.leads(self.leader) == Some(self.entry.term);
        self.prospect = (is_overtaken || !is_led).then(|| outlook::entry(timeline, self.entry));
    }

    /// Returns the leader that has appended the entry while it leads, and otherwise a later leader that has the entry.
    fn counter<'a>(&self, world: &'a World) -> Option<&'a Node> {
        let has_entry =
            |node: &&Node| node.is_leader() && node.log().term_at(self.entry.index) == Some(self.entry.term);
        [Some(self.leader), world.leader()].into_iter().flatten().filter_map(|id| world.node(id)).find(has_entry)
    }

    /// A leader counts only the copies of entries from its own term (§5.4.2). For an earlier entry, its first own entry
    /// therefore decides. `None` if it has none yet.
    fn count_by(&self, leader: &Node, servers: &Servers) -> Option<Count> {
        let term = leader.hard_state().term;
        let mut entries = leader.log().after_snapshot().iter().map(|entry| entry.id);
        let deciding = if term == self.entry.term { self.entry } else { entries.find(|id| id.term == term)? };

        let reason = leader.count_copies(deciding.index)?;
        let meter = self.meter_of(leader.id(), &reason, leader.membership(), servers)?;
        Some(Count { reason, meter })
    }

    fn meter_of(&self, leader: NodeId, reason: &Reason, members: &Membership, servers: &Servers) -> Option<Meter> {
        let Reason::Copies { entry, term, copies } = reason else { return None };
        let followers = self.confirmations.iter().filter(|it| it.leader == leader).map(|it| it.follower);
        let mut counted: Vec<NodeId> = Vec::new();
        for server in [leader].into_iter().chain(followers).chain(copies.servers.iter().copied()) {
            if copies.servers.contains(&server) && !counted.contains(&server) {
                counted.push(server);
            }
        }

        let quorum = servers.mistakes(leader).copies_to_commit();
        let mut meter = Meter::new(Counts::Copies, leader, *term, members, &counted, quorum);
        meter.entry = Some(*entry);
        if entry.term != self.entry.term {
            meter.label += &format!(" of entry {}", entry.index);
        }
        Some(meter)
    }

    /// Returns the count that has committed the entry, or else the current count.
    pub(super) fn meter(&self) -> Option<&Meter> {
        match &self.commit {
            Some(commit) => commit.meter.as_ref(),
            None => self.count.as_ref().map(|count| &count.meter),
        }
    }

    /// Returns the leader that treats the entry as committed without having waited for a majority.
    pub(super) fn early_committer(&self) -> Option<NodeId> {
        let commit = self.commit.as_ref().filter(|commit| commit.is_early)?;
        Some(commit.meter.as_ref()?.by)
    }

    /// Returns the fate of an uncommitted entry, as the marks in the logs show it.
    pub(super) fn fate(&self) -> Fate {
        self.prospect.as_ref().filter(|_| self.commit.is_none()).map_or(Fate::Unknown, |prospect| prospect.fate)
    }

    /// Tells the fate of an entry whose leader no longer leads.
    pub(super) fn verdict(&self) -> Option<String> {
        let verdict = match self.fate() {
            Fate::Safe => "It is safe, because every later leader has it.",
            Fate::Open => "It can still be lost.",
            Fate::Doomed => "It can never commit.",
            Fate::Unknown => return None,
        };
        Some(verdict.into())
    }

    /// Adds the meter and the reasons to a sentence. `name` names the content of the entry.
    pub(super) fn explain(&self, name: &str, words: &mut Words) {
        words.meter = self.meter().cloned();
        words.entry = Some(self.entry);

        // The meter of an inherited entry counts a later entry, which the sentence doesn't name.
        if let Some(counted) = self.meter().and_then(|meter| meter.entry).filter(|counted| *counted != self.entry) {
            let commits = if self.commit.is_some() { "was committed" } else { "commits" };
            let together = format!("It {commits} together with the new leader’s entry {}.", counted.index);
            words.detail.get_or_insert(together);
        }

        words.add_reason(format!("{name} is entry {} of term {}.", self.entry.index, self.entry.term));

        if let Some(commit) = &self.commit {
            match &commit.decided {
                Some(decided) => words.add_decision(decided),
                None => words.add_rule(COMMIT_RULE),
            }
            return;
        }
        if let Some(Count { reason: reason @ Reason::Copies { copies, .. }, meter }) = &self.count {
            words.add_reason(format!("{}.", because(meter.by, reason)));
            words.add_rule(commit_rule(copies));
        }
        if let Some(prospect) = &self.prospect {
            words.add_reason(prospect.reason.clone());
        }
    }

    /// Forgets what is true only for the current moment, because the sentence about the entry is finished. Its meter
    /// keeps the servers that have made the majority, although others confirm later.
    pub(super) fn finish(&mut self) {
        (self.count, self.prospect) = (None, None);
    }
}

//! The logs that each server of a running world can get without a new election.
//!
//! Unfinished writes, messages under way, running leaders and candidates can all change a log. The lists may contain too much,
//! because they ignore cuts and the order of events. They must never contain too little.

use alloc::vec;
use alloc::vec::Vec;

use raftarium_core::{Body, Entry, EntryId, HardState, LogIndex, Message, Node, NodeId, Role, Term};

use super::log::{Log, majority};
use crate::world::World;
use crate::world::disk::WriteContent;
use crate::world::server::Server;

/// The logs of a world, with the entries that snapshots cover.
pub(crate) struct Logs<'a> {
    world: &'a World,
    pub(crate) committed: Log,
}

impl<'a> Logs<'a> {
    pub(crate) fn of(world: &'a World) -> Self {
        let mut committed = Log::default();
        world.checks.committed().for_each(|entry| committed.extend_to(entry));
        Self { world, committed }
    }

    /// Returns the log that a snapshot with the last entry `base` covers.
    pub(crate) fn covered(&self, base: EntryId) -> Log {
        let mut log = if self.committed.contains(base) { self.committed.prefix(base.index) } else { Log::default() };
        log.extend_to(base);
        log
    }

    pub(crate) fn on_disk(&self, server: &Server) -> Log {
        let durable = server.disk.durable();
        with_entries(&self.covered(durable.base), &durable.entries)
    }

    /// Returns the log in memory, or on the disk while the server is down.
    pub(crate) fn current(&self, server: &Server) -> Log {
        match server.node() {
            Some(node) => self.in_memory(node),
            None => self.on_disk(server),
        }
    }

    fn in_memory(&self, node: &Node) -> Log {
        with_entries(&self.covered(node.log().snapshot()), node.log().after_snapshot())
    }

    /// Returns the possible logs of each voter.
    pub(crate) fn possible(&self, voters: &[&Server]) -> Vec<Vec<Log>> {
        let messages = messages(self.world);
        let mut possible = Vec::from_iter(voters.iter().map(|voter| self.after_crashes(voter)));

        // A new log can let another message fit, or let another candidate win.
        loop {
            let leads = |node: &&Node| node.is_leader() || may_win(node, voters, &possible, &messages);
            let nodes = self.world.servers().iter().filter_map(Server::node);
            let leaders = Vec::from_iter(nodes.filter(leads).map(|node| self.longest_log_of(node)));

            let mut has_grown = false;
            for (voter, logs) in voters.iter().zip(&mut possible) {
                let term = voter.disk.durable().hard_state.term;
                for message in messages.iter().filter(|message| message.to == voter.id && message.term >= term) {
                    has_grown |= add(logs, |log| self.after_message(log, message));
                }
                for leader in leaders.iter().filter(|leader| leader.last().term >= term) {
                    // The shortest and the longest result stand for all between them.
                    let first_conflict = |log: &Log| leader.prefix(leader.agreement(log).next());
                    has_grown |= add(logs, |log| (!leader.starts_with(log)).then(|| first_conflict(log)));
                    has_grown |= add(logs, |_| Some(leader.clone()));
                }
            }
            if !has_grown {
                return possible;
            }
        }
    }

    /// Returns the log of a leader that never stops appending.
    fn longest_log_of(&self, leader: &Node) -> Log {
        let mut log = self.in_memory(leader);
        log.extend_to(EntryId::new(LogIndex::MAX, leader.hard_state().term));
        log
    }

    /// Returns the log after each unfinished write, and the logs before and after all of them.
    fn after_crashes(&self, server: &Server) -> Vec<Log> {
        let mut log = self.on_disk(server);
        let mut logs = vec![self.current(server), log.clone()];
        for write in server.disk.unfinished() {
            let WriteContent::Persist { snapshot, entries, .. } = write else { continue };
            if let Some(snapshot) = snapshot.as_ref().filter(|snapshot| !log.contains(snapshot.last)) {
                log = self.covered(snapshot.last);
            }
            log = with_entries(&log, entries);
            logs.push(log.clone());
        }
        logs
    }

    /// Returns the log after a message. `None` if it stays as it is.
    fn after_message(&self, log: &Log, message: &Message) -> Option<Log> {
        match &message.body {
            Body::AppendRequest(request) => {
                let is_new = !log.contains(request.entries.last()?.id);
                (is_new && log.contains(request.prev)).then(|| with_entries(log, &request.entries))
            }
            Body::SnapshotChunk(chunk) => (!log.contains(chunk.last)).then(|| self.covered(chunk.last)),
            _ => None,
        }
    }
}

/// Returns the messages in the network, and those that wait for a disk.
pub(crate) fn messages(world: &World) -> Vec<&Message> {
    let in_flight = world.packets().filter(|packet| packet.lost.is_none());
    let held = world.servers().iter().flat_map(Server::held_messages);
    in_flight.filter_map(|packet| world.message(packet.id)).chain(held).collect()
}

/// Whether a candidate can still win its term.
fn may_win(candidate: &Node, voters: &[&Server], possible: &[Vec<Log>], messages: &[&Message]) -> bool {
    if candidate.role() != Role::Candidate {
        return false;
    }

    let (id, term, last) = (candidate.id(), candidate.hard_state().term, candidate.log().last());
    let has_voted = |voter: NodeId| {
        let grants = |message: &&Message| {
            let is_granted = matches!(&message.body, Body::VoteReply(reply) if reply.granted && !reply.pre_vote);
            is_granted && (message.from, message.to, message.term) == (voter, id, term)
        };
        voter == id || candidate.votes().any(|vote| vote == (voter, true)) || messages.iter().any(grants)
    };
    let may_vote = |voter: &Server, logs: &[Log]| {
        is_free(voter.disk.durable().hard_state, id, term) && logs.iter().any(|log| last.is_up_to_date_with(log.last()))
    };
    let votes = voters.iter().zip(possible).filter(|(voter, logs)| has_voted(voter.id) || may_vote(voter, logs));
    votes.count() >= majority(voters.len())
}

/// Whether a server's term and vote allow a vote for `candidate` in `term`.
fn is_free(voter: HardState, candidate: NodeId, term: Term) -> bool {
    voter.term < term || voter.term == term && voter.vote.is_none_or(|vote| vote == candidate)
}

/// Replaces the end of a log, from the first of the entries on.
fn with_entries(log: &Log, entries: &[Entry]) -> Log {
    let mut log = log.prefix(entries.first().map_or(LogIndex::MAX, |first| first.id.index.prev()));
    entries.iter().for_each(|entry| log.extend_to(entry.id));
    log
}

/// Adds the changed form of each log. Returns whether one is new.
fn add(logs: &mut Vec<Log>, change: impl Fn(&Log) -> Option<Log>) -> bool {
    let known = logs.len();
    for place in 0..known {
        if let Some(log) = change(&logs[place]).filter(|log| !logs.contains(log)) {
            logs.push(log);
        }
    }
    logs.len() > known
}

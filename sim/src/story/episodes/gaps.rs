//! Finds out which followers lack entries because of a fault.
//!
//! A follower is always a little behind its leader, so a short log alone is no reason for a repair. A *gap* opens when a
//! request is lost, when a follower comes back, and when a new leader knows nothing about its followers yet. The gap names
//! the end of the leader's log at that moment, and closes when the follower has that entry.

use alloc::vec::Vec;

use raftarium_core::{EntryId, Event, LogIndex, NodeId, StepDownReason, Term};

use super::servers::{Servers, position};
use crate::model::command::Command;
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::story::is_new_server;
use crate::timeline::Timeline;

/// What the trace tells about the servers, and about the followers of each leader.
#[derive(Clone, Debug, Default)]
pub(super) struct Gaps {
    /// By server, starting with S1.
    peers: Vec<Peer>,
    /// The highest term that has had a leader.
    pub(super) newest_term: Term,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Peer {
    pub(super) term: Term,
    /// The leader from which the server takes entries.
    pub(super) follows: Option<NodeId>,
    /// The term of its last entry. `None` if the trace doesn't tell it.
    pub(super) last_term: Option<Term>,
    /// The end of its latest snapshot.
    compacted: LogIndex,
    /// Whether it is crashed or paused.
    is_away: bool,
    /// Its followers while it leads, starting with S1.
    links: Option<Vec<Link>>,
}

/// A follower, as far as one leader is concerned.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Link {
    /// The last entry that the follower may have missed. Its term is 0 if the trace doesn't tell it.
    pub(super) gap: Option<EntryId>,
    /// matchIndex.
    acknowledged: LogIndex,
    probe: Option<Probe>,
}

/// A leader that searches keeps nextIndex until it gets an answer. Only then is it known what a heartbeat checks.
#[derive(Clone, Copy, Debug)]
struct Probe {
    prev: LogIndex,
    since: RecordId,
}

impl Gaps {
    /// Reads a record. `servers` must not have read it yet.
    pub(super) fn read(&mut self, record: &Record, servers: &Servers, timeline: &Timeline) {
        match record.what {
            TraceEvent::Started { server, hard_state, last } => {
                let peer = self.peer(server);
                peer.last_term.take_if(|_| last != servers.last_index(server) || last == LogIndex::ZERO);
                (peer.term, peer.follows, peer.is_away) = (hard_state.term, None, false);
                if !is_new_server(record, timeline.records()) {
                    self.come_back(server, servers);
                }
            }
            TraceEvent::Crashed { server, .. } | TraceEvent::DiskFull { server } => {
                let peer = self.peer(server);
                (peer.is_away, peer.links) = (true, None);
            }
            TraceEvent::Commanded(Command::Pause { server }) => self.peer(server).is_away = true,
            TraceEvent::Commanded(Command::Resume { server }) => {
                self.peer(server).is_away = false;
                self.come_back(server, servers);
            }
            TraceEvent::Node { server, ref event } => self.read_event(server, event, record.id, servers),
            _ => {}
        }
    }

    fn read_event(&mut self, server: NodeId, event: &Event, since: RecordId, servers: &Servers) {
        match *event {
            Event::TermAdvanced { to: term, .. } | Event::ElectionStarted { term, .. } => self.peer(server).term = term,
            Event::LeaderFound { leader, .. }
            | Event::SteppedDown { reason: StepDownReason::LeaderFound { leader }, .. } => {
                let peer = self.peer(server);
                (peer.follows, peer.links) = (Some(leader), None);
            }
            Event::Appended { last, .. } | Event::SnapshotInstalled { last, keep_suffix: false } => {
                self.peer(server).last_term = Some(last.term);
            }
            Event::Compacted { through } => self.peer(server).compacted = through.index,
            Event::SteppedDown { .. } => self.peer(server).links = None,
            Event::BecameLeader { term } => {
                let last = self.last(server, servers);
                let link = Link { gap: Some(last), probe: Some(Probe { prev: last.index, since }), ..Link::default() };
                self.peer(server).links = Some(alloc::vec![link; self.peers.len()]);
                self.newest_term = self.newest_term.max(term);
            }
            Event::Backtracked { peer, to, .. } => {
                let Some(link) = self.link(server, peer) else { return };
                link.probe = Some(Probe { prev: to.prev(), since });
            }
            Event::Matched { peer, matched } => {
                let Some(link) = self.link(server, peer) else { return };
                link.acknowledged = matched;
                link.gap.take_if(|gap| gap.index <= matched);
            }
            _ => {}
        }
        if let Event::SnapshotInstalled { last, .. } = event {
            self.peer(server).compacted = last.index;
        }
    }

    /// Notes that `server` leads `term`, because it sends entries. Its election may lie before the first kept record.
    pub(super) fn note_leader(&mut self, server: NodeId, term: Term) {
        let peer = self.peer(server);
        peer.term = term;
        peer.links.get_or_insert_default();
    }

    /// Whether `server` still leads `term`.
    pub(super) fn leads(&self, server: NodeId, term: Term) -> bool {
        self.peers.get(position(server)).is_some_and(|peer| peer.links.is_some() && peer.term == term)
    }

    /// Notes that a follower may have missed all that its leader has now.
    pub(super) fn open(&mut self, leader: NodeId, follower: NodeId, servers: &Servers) {
        let last = self.last(leader, servers);
        if let Some(link) = self.link(leader, follower) {
            link.gap = Some(last);
        }
    }

    /// Opens a gap for all followers of all leaders.
    pub(super) fn open_all(&mut self, servers: &Servers) {
        for follower in (1..=self.peers.len() as u64).map(NodeId) {
            self.come_back(follower, servers);
        }
    }

    /// Notes that a success has reached the leader, which may end its search.
    pub(super) fn end_probe(&mut self, leader: NodeId, follower: NodeId) {
        if let Some(link) = self.link(leader, follower) {
            link.probe = None;
        }
    }

    /// Returns prevLogIndex of a heartbeat that was `sent` with this record, if it is known.
    pub(super) fn probed(&mut self, leader: NodeId, follower: NodeId, sent: RecordId) -> Option<LogIndex> {
        let probe = self.link(leader, follower)?.probe?;
        (probe.since < sent && probe.prev >= self.peer(leader).compacted).then_some(probe.prev)
    }

    /// Whether the follower's log certainly lacks the entry of its gap.
    pub(super) fn lacks(&mut self, leader: NodeId, follower: NodeId, servers: &Servers) -> bool {
        let Some(gap) = self.link(leader, follower).and_then(|link| link.gap) else { return false };
        servers.last_index(follower) < gap.index || self.peer(follower).last_term.is_some_and(|term| term < gap.term)
    }

    /// Whether the leader's requests can repair this follower. A leader gives up on a follower that has lost acknowledged
    /// entries, and a follower with a higher term deposes it.
    pub(super) fn can_repair(&mut self, leader: NodeId, follower: NodeId, servers: &Servers) -> bool {
        let is_intact = self.link(leader, follower).is_some_and(|it| it.acknowledged <= servers.last_index(follower));
        let term = self.peer(leader).term;
        let peer = self.peer(follower);
        is_intact && !peer.is_away && peer.term <= term && !servers.distrusts(leader, follower)
    }

    pub(super) fn peer(&mut self, server: NodeId) -> &mut Peer {
        at(&mut self.peers, server)
    }

    /// `None` if `leader` doesn't lead.
    pub(super) fn link(&mut self, leader: NodeId, follower: NodeId) -> Option<&mut Link> {
        Some(at(self.peer(leader).links.as_mut()?, follower))
    }

    fn come_back(&mut self, follower: NodeId, servers: &Servers) {
        for leader in (1..=self.peers.len() as u64).map(NodeId) {
            self.open(leader, follower, servers);
        }
    }

    fn last(&mut self, server: NodeId, servers: &Servers) -> EntryId {
        EntryId::new(servers.last_index(server), self.peer(server).last_term.unwrap_or_default())
    }
}

/// Returns the element for a server, and extends the list if necessary.
fn at<T: Default>(all: &mut Vec<T>, server: NodeId) -> &mut T {
    let position = position(server);
    if all.len() <= position {
        all.resize_with(position + 1, T::default);
    }
    &mut all[position]
}

//! Worlds that repeat the run of another implementation of Raft. They have no nodes, and check no rules.

use alloc::boxed::Box;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raftarium_core::{EntryId, HardState, Instant, LogIndex, Membership, NodeId, Role, Term};

use crate::model::run::RUN_END;
use crate::model::setup::{Setup, SetupError};
use crate::model::trace::{Record, RecordId, TraceEvent};
use crate::world::World;
use crate::world::playback::{Playback, Player};
use crate::world::queue::Due;
use crate::world::view::{EntryView, PacketView, ServerView, View};

/// The largest number of entries of a log in a view. Earlier ones look like a snapshot.
const ENTRIES_MAX: usize = 2_000;
/// A view looks for packets in flight among this number of the latest ones.
const PACKETS_MAX: usize = 1_000;

/// Everything that is known about a run of another implementation.
#[derive(Clone, Debug, Default)]
pub struct Script {
    /// The trace, with rising times, and with IDs from 0 on.
    pub records: Vec<Record>,
    /// The states of each server from S1 on, each with the first record after which it applies. They begin with S0 if the
    /// first record is the start of S0.
    pub servers: Vec<Vec<(RecordId, Seen)>>,
    /// The packets, in the order in which they were sent.
    pub packets: Vec<PacketView>,
    /// The known commands.
    pub commands: BTreeMap<(LogIndex, Term), String>,
}

/// The state of a server in a [`Script`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen {
    /// The role. `None` if the server is down.
    pub role: Option<Role>,
    /// The term, the vote and the commit index.
    pub hard_state: HardState,
    /// The leader, if the server knows it.
    pub leader: Option<NodeId>,
    /// The last applied index.
    pub applied: LogIndex,
    /// The entry before the known part of the log, and then the last entry of each term.
    pub log: Vec<EntryId>,
    /// The members. `None` means all servers.
    pub membership: Option<Membership>,
}

impl World {
    pub(crate) fn of_script(script: Script) -> Result<Self, SetupError> {
        let servers = u32::try_from(script.servers.len()).unwrap_or(u32::MAX);
        let mut world = Self::idle(Setup { servers, clients: 1, ..Setup::default() }, 1)?;
        let end = script.records.last().map_or(Instant::ZERO, |last| last.at).min(RUN_END);
        script.plan_next(&mut world);
        world.playback = Some(Playback { player: Box::new(Arc::new(script)), end });
        Ok(world)
    }
}

impl Script {
    fn next(&self, world: &World) -> Option<&Record> {
        self.records.get(usize::try_from(world.record_count()).ok()?)
    }

    fn plan_next(&self, world: &mut World) {
        if let Some(next) = self.next(world) {
            world.environment.queue.push(next.at.max(world.now()), Due::Recorded(NodeId(1)));
        }
    }

    fn show_server(&self, seen: &Seen, view: &mut ServerView, entries: usize) {
        let HardState { term, vote, commit } = seen.hard_state;
        (view.role, view.term, view.vote, view.leader) = (seen.role, term, vote, seen.leader);
        (view.commit, view.applied) = (commit, seen.applied);
        if let Some(membership) = &seen.membership {
            view.membership = membership.clone();
        }
        let (Some(first), Some(last)) = (seen.log.first(), seen.log.last()) else { return };
        let id = |index: u64| {
            EntryId::new(LogIndex(index), seen.log.iter().find(|end| end.index.0 >= index).unwrap_or(last).term)
        };
        let before = |count: usize| first.index.0.max(last.index.0.saturating_sub(count.min(ENTRIES_MAX) as u64));
        let entry = |id: EntryId| EntryView {
            id,
            op: None,
            membership: None,
            command: Some(self.commands.get(&(id.index, id.term)).cloned().unwrap_or_default()),
            durable: true,
            committed: id.index <= commit,
            applied: id.index <= seen.applied,
        };
        view.base = id(before(ENTRIES_MAX));
        view.log = (before(entries)..last.index.0).map(|before| entry(id(before + 1))).collect();
    }
}

impl Player for Arc<Script> {
    fn play(&mut self, world: &mut World, _: NodeId) {
        while let Some(record) = self.next(world).filter(|record| record.at <= world.now()) {
            world.environment.record(record.cause, record.what.clone());
            if let TraceEvent::Violated(violation) = &record.what {
                world.violations.push(violation.clone());
            }
        }
        self.plan_next(world);
    }

    fn is_foreign(&self) -> bool {
        true
    }

    fn show(&self, view: &mut View, entries: usize) {
        let has_zero = self.records.first().is_some_and(|first| first.what.server() == Some(NodeId(0)));
        for (states, server) in self.servers.iter().zip(&mut view.servers) {
            server.id.0 -= u64::from(has_zero);
            if let Some((_, seen)) = states[..states.partition_point(|(after, _)| after.0 < view.records)].last() {
                self.show_server(seen, server, entries);
            }
        }
        let sent = self.packets.partition_point(|packet| packet.sent <= view.now);
        let latest = &self.packets[sent.saturating_sub(PACKETS_MAX)..sent];
        view.packets = latest.iter().filter(|packet| packet.arrives > view.now).copied().collect();
    }

    fn copy(&self) -> Box<dyn Player> {
        Box::new(Self::clone(self))
    }
}

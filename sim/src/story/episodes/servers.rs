//! The facts about each server that the trace tells: its role, its members, its rules, its timers and the end of its log.

use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Event, LogIndex, Membership, Mistakes, NodeId, Settings, Term};

use crate::model::command::Command;
use crate::model::disk::DiskSettings;
use crate::model::fault::{Concern, Fault, Turn};
use crate::model::link::LinkSettings;
use crate::model::manual::Handover;
use crate::model::order::Order;
use crate::model::setup::Setup;
use crate::model::trace::TraceEvent;
use crate::timeline::Timeline;
use crate::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Servers {
    all: Vec<TrackedServer>,
    /// The settings, the links and the disks of the setup. A run from a whiteboard has the settings of its handover.
    pub(super) usual: Settings,
    pub(super) usual_link: LinkSettings,
    pub(super) usual_disk: DiskSettings,
    /// Whether the run is the recording of real servers.
    pub(super) is_recorded: bool,
}

#[derive(Clone, Debug, Default)]
struct TrackedServer {
    /// The term in which the server leads.
    leads: Option<Term>,
    /// The known memberships, oldest first. A crash can take the last ones back.
    memberships: Vec<Members>,
    last: LogIndex,
    /// The server to which this leader hands its leadership over.
    successor: Option<NodeId>,
    /// The rules that a command has given the server, in place of the rules of the setup.
    mistakes: Option<Mistakes>,
    /// The faults that commands have done to the server, and that no view shows.
    hidden_faults: Vec<Fault>,
    /// The timers with which the server runs, if a command has replaced those of the setup.
    timers: Option<Timers>,
    /// The timers that the server will have after its next start.
    stored_timers: Option<Timers>,
    is_paused: bool,
    /// The followers whose copies this leader no longer counts, because they have lost entries.
    distrusted: Vec<NodeId>,
    /// Whether the server was told of its removal. It then starts no elections until it restarts.
    knows_removal: bool,
}

/// The settings that decide when a server sends heartbeats and starts elections.
#[derive(Clone, Copy, Debug)]
pub(super) struct Timers {
    pub(super) heartbeat: Duration,
    pub(super) timeout_min: Duration,
    pub(super) timeout_max: Duration,
    leases: bool,
}

impl Timers {
    const fn of(settings: &Settings) -> Self {
        Self {
            heartbeat: settings.heartbeat_interval,
            timeout_min: settings.election_timeout_min,
            timeout_max: settings.election_timeout_max,
            leases: settings.leases,
        }
    }

    /// Whether a running server refuses to change to these timers, because its leases rely on the present ones.
    fn need_restart_for(self, new: Self) -> bool {
        self.leases != new.leases || self.leases && self.timeout_min != new.timeout_min
    }
}

#[derive(Clone, Debug)]
struct Members {
    /// The end of the log when the server began to use them.
    since: LogIndex,
    membership: Membership,
}

impl Servers {
    /// Returns the servers before the first kept record.
    pub(super) fn at_start(timeline: &Timeline) -> Self {
        let setup = timeline.setup();
        let handover = Handover::of(setup, timeline.commands());
        let mut servers = Self {
            all: Self::with_first_members(timeline),
            usual: handover.map_or(&setup.raft, |handover| handover.settings).clone(),
            usual_link: setup.link,
            usual_disk: setup.disk,
            is_recorded: timeline.world().is_recorded() || timeline.world().is_foreign(),
        };

        // The timeline keeps the commands whose records it has dropped.
        let first = timeline.records().first().map(|record| record.at);
        for timed in timeline.commands().iter().take_while(|timed| Some(timed.at) < first) {
            if timeline.world().check_names(&timed.command).is_ok() {
                servers.read_command(&timed.command, setup);
            }
        }
        servers
    }

    fn with_first_members(timeline: &Timeline) -> Vec<TrackedServer> {
        let (records, now) = (timeline.records(), timeline.world());
        let changes =
            |what: &TraceEvent| matches!(what, TraceEvent::Node { event: Event::MembershipChanged { .. }, .. });
        let is_whole = records.first().is_some_and(|first| first.id.0 == 0) && !now.is_recorded();

        let view = if !records.iter().any(|record| changes(&record.what)) {
            now.view_without_data(0)
        } else if is_whole && let Ok(world) = World::new(timeline.setup().clone()) {
            world.view_without_data(0)
        } else {
            return Vec::new();
        };

        let first = |membership| Vec::from([Members { since: LogIndex::ZERO, membership }]);
        let servers = view.servers.into_iter();
        servers
            .map(|server| TrackedServer { memberships: first(server.membership), ..TrackedServer::default() })
            .collect()
    }

    pub(super) fn read(&mut self, what: &TraceEvent, setup: &Setup) {
        match what {
            TraceEvent::Started { server, last, .. } => self.get_mut(*server).start(*last),
            TraceEvent::Crashed { server, .. } | TraceEvent::DiskFull { server } => self.get_mut(*server).stop(),
            TraceEvent::Commanded(command) => self.read_command(command, setup),
            TraceEvent::Node { server, event } => self.get_mut(*server).read(event),
            _ => {}
        }
    }

    fn read_command(&mut self, command: &Command, setup: &Setup) {
        match *command {
            Command::MakeMistakes { server, mistakes } => self.get_mut(server).mistakes = Some(mistakes),
            Command::Configure { server, ref settings } => self.configure(server, settings),
            _ => {}
        }

        let description = command.describe();
        let (Concern::Server(server) | Concern::Link { to: server, .. }) = description.concern else { return };
        let Some((fault, turn)) = description.fault(setup) else { return };
        let server = self.get_mut(server);
        match fault {
            Fault::Wipe => {
                server.last = LogIndex::ZERO;
                server.hide(fault);
            }
            Fault::Damage | Fault::ComingCrash | Fault::Attack => server.hide(fault),
            Fault::Pause => server.is_paused = turn == Turn::Begins,
            // The view shows these faults, or they are over at once.
            Fault::Cut
            | Fault::LinkSettings
            | Fault::Clog
            | Fault::Delay
            | Fault::Filter
            | Fault::Packet
            | Fault::DiskSettings
            | Fault::Drift
            | Fault::ClockJump
            | Fault::Crash
            | Fault::Mistakes => {}
        }
    }

    fn configure(&mut self, id: NodeId, settings: &Settings) {
        let (running, new) = (self.timers(id), Timers::of(settings));
        let server = self.get_mut(id);
        (server.mistakes, server.stored_timers) = (Some(settings.mistakes), Some(new));
        if !server.is_paused && !running.need_restart_for(new) {
            server.timers = Some(new);
        }
    }

    pub(super) fn timers(&self, server: NodeId) -> Timers {
        self.get(server).and_then(|server| server.timers).unwrap_or_else(|| Timers::of(&self.usual))
    }

    /// Whether an earlier command has given a server a fault that no view shows.
    pub(super) fn has_hidden(&self, server: NodeId, fault: Fault) -> bool {
        self.get(server).is_some_and(|server| server.hidden_faults.contains(&fault))
    }

    pub(super) fn distrusts(&self, leader: NodeId, follower: NodeId) -> bool {
        self.get(leader).is_some_and(|leader| leader.leads.is_some() && leader.distrusted.contains(&follower))
    }

    pub(super) fn knows_removal(&self, server: NodeId) -> bool {
        self.get(server).is_some_and(|server| server.knows_removal)
    }

    /// Whether all servers follow the same rules, which differ from Raft at most in their quorums.
    pub(super) fn follow_rules(&self) -> bool {
        let rules = self.mistakes(NodeId(1));
        let quorums = [rules.votes_to_win(), rules.copies_to_commit()].into_iter().flatten().count();

        (rules.is_empty() || rules.names().count() == quorums)
            && self.all.iter().all(|server| server.mistakes.unwrap_or(self.usual.mistakes) == rules)
    }

    /// Returns the rules that a server breaks or changes.
    pub(super) fn mistakes(&self, server: NodeId) -> Mistakes {
        self.get(server).and_then(|server| server.mistakes).unwrap_or(self.usual.mistakes)
    }

    /// Whether any server counts to another number than a majority.
    pub(super) fn have_changed_quorums(&self) -> bool {
        let mut rules = self.all.iter().map(|server| server.mistakes.unwrap_or(self.usual.mistakes));
        rules.any(|rules| rules.votes_to_win().is_some() || rules.copies_to_commit().is_some())
    }

    /// Notes a leader whose election may lie before the first kept record.
    pub(super) fn set_leader(&mut self, server: NodeId, term: Term) {
        self.get_mut(server).leads = Some(term);
    }

    pub(super) fn leads(&self, server: NodeId) -> Option<Term> {
        self.get(server)?.leads
    }

    /// Returns the servers that believe that they lead, with the latest term last.
    pub(super) fn leaders(&self) -> Vec<NodeId> {
        let mut leaders: Vec<NodeId> =
            (1..=self.all.len() as u64).map(NodeId).filter(|id| self.leads(*id).is_some()).collect();
        leaders.order_by_key(|id| self.leads(*id));
        leaders
    }

    /// Returns the members that `server` knows. `None` if the trace doesn't tell them.
    pub(super) fn membership(&self, server: NodeId) -> Option<&Membership> {
        let membership = &self.get(server)?.memberships.last()?.membership;
        (!membership.voters().is_empty()).then_some(membership)
    }

    pub(super) fn last_index(&self, server: NodeId) -> LogIndex {
        self.get(server).map_or(LogIndex::ZERO, |server| server.last)
    }

    /// Returns the server to which a leader hands its leadership over.
    pub(super) fn successor(&self, leader: NodeId) -> Option<NodeId> {
        self.get(leader).filter(|server| server.leads.is_some())?.successor
    }

    fn get(&self, server: NodeId) -> Option<&TrackedServer> {
        self.all.get(position(server))
    }

    fn get_mut(&mut self, server: NodeId) -> &mut TrackedServer {
        let position = position(server);
        if self.all.len() <= position {
            self.all.resize_with(position + 1, TrackedServer::default);
        }
        &mut self.all[position]
    }
}

impl TrackedServer {
    fn read(&mut self, event: &Event) {
        match event {
            Event::BecameLeader { term } => {
                (self.leads, self.successor) = (Some(*term), None);
                self.distrusted.clear();
            }
            Event::PeerLostData { peer, .. } => self.distrusted.push(*peer),
            Event::Removed { .. } => self.knows_removal = true,
            Event::LeaderFound { .. } => self.knows_removal = false,
            Event::TransferStarted { to } => self.successor = Some(*to),
            Event::TransferEnded { .. } => self.successor = None,
            Event::SteppedDown { .. } => self.leads = None,
            Event::Appended { last, .. } => self.last = last.index,
            Event::Truncated { first, .. } => self.last = LogIndex(first.0.saturating_sub(1)),
            Event::SnapshotInstalled { last, keep_suffix: false } => self.last = last.index,
            Event::MembershipChanged { membership } => {
                self.distrusted.retain(|follower| membership.has(*follower));
                self.memberships.push(Members { since: self.last, membership: Membership::clone(membership) });
            }
            _ => {}
        }
    }

    fn start(&mut self, last: LogIndex) {
        self.memberships.retain(|members| members.since <= last);
        (self.last, self.knows_removal, self.timers) = (last, false, self.stored_timers);
    }

    fn stop(&mut self) {
        (self.leads, self.is_paused) = (None, false);
        self.hidden_faults.retain(|fault| *fault != Fault::ComingCrash);
    }

    fn hide(&mut self, fault: Fault) {
        if !self.hidden_faults.contains(&fault) {
            self.hidden_faults.push(fault);
        }
    }
}

/// Returns the index of a server in a list that starts with S1.
pub(super) fn position(server: NodeId) -> usize {
    usize::try_from(server.0).unwrap_or(0).saturating_sub(1)
}

//! The facts about each server that the trace tells: its role, its members, its rules and the end of its log.

use alloc::vec::Vec;

use raftarium_core::{Event, LogIndex, Membership, Mistakes, NodeId, Settings, Term};

use crate::model::command::Command;
use crate::model::disk::DiskSettings;
use crate::model::link::LinkSettings;
use crate::model::manual::Handover;
use crate::model::order::Order;
use crate::model::trace::TraceEvent;
use crate::timeline::Timeline;
use crate::world::World;
use crate::world::view::LinkView;

/// With a higher loss of messages, elections and commits can take very long.
const LOSS_PPM_MAX: u32 = 200_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Servers {
    all: Vec<TrackedServer>,
    /// The settings, the links and the disks of the setup. A run from a whiteboard has the settings of its handover.
    pub(super) usual: Settings,
    pub(super) usual_link: LinkSettings,
    usual_disk: DiskSettings,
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
    /// Whether a command has done something to the server that no view shows, such as wiping its disk.
    has_hidden_fault: bool,
    /// The followers whose copies this leader no longer counts, because they have lost entries.
    distrusted: Vec<NodeId>,
    /// Whether the server was told of its removal. It then starts no elections until it restarts.
    knows_removal: bool,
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
                servers.read_command(&timed.command);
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

    pub(super) fn read(&mut self, what: &TraceEvent) {
        match what {
            TraceEvent::Started { server, last, .. } => self.get_mut(*server).start(*last),
            TraceEvent::Crashed { server, .. } | TraceEvent::DiskFull { server } => self.get_mut(*server).leads = None,
            TraceEvent::Commanded(command) => self.read_command(command),
            TraceEvent::Node { server, event } => self.get_mut(*server).read(event),
            _ => {}
        }
    }

    fn read_command(&mut self, command: &Command) {
        match *command {
            Command::MakeMistakes { server, mistakes } => self.get_mut(server).mistakes = Some(mistakes),
            Command::Configure { server, ref settings } => {
                self.get_mut(server).mistakes = Some(settings.mistakes);
                self.get_mut(server).has_hidden_fault |= !self.suits(settings, self.usual_link);
            }
            Command::Wipe { server } => {
                self.get_mut(server).last = LogIndex::ZERO;
                self.get_mut(server).has_hidden_fault = true;
            }
            Command::FlipBit { server, .. }
            | Command::CrashAfter { server, .. }
            | Command::Attack { to: server, .. } => {
                self.get_mut(server).has_hidden_fault = true;
            }
            _ => {}
        }
    }

    /// Whether the timeouts leave time for a heartbeat and for an election, with such links and the usual disks (§5.6).
    fn suits(&self, settings: &Settings, link: LinkSettings) -> bool {
        let disk = self.usual_disk;
        let round_trip = (link.latency_max + disk.write_max + disk.sync_max) * 2;

        link.loss_ppm <= LOSS_PPM_MAX
            && !(disk.lies || disk.stalled || disk.full)
            && settings.heartbeat_interval + round_trip < settings.election_timeout_min
            && settings.election_timeout_min + round_trip < settings.election_timeout_max
    }

    /// Whether the timeouts of the setup suit its links and disks.
    pub(super) fn have_sound_setup(&self) -> bool {
        self.suits(&self.usual, self.usual_link)
    }

    /// Whether a server does its part, as far as that depends on earlier commands.
    pub(super) fn is_sound(&self, server: NodeId) -> bool {
        !self.get(server).is_some_and(|server| server.has_hidden_fault)
    }

    /// Whether a link is good enough for heartbeats and elections, although it differs from the setup.
    pub(super) fn is_sound_link(&self, link: &LinkView) -> bool {
        let limits = |it: LinkSettings| (it.bytes_per_second, it.queue_bytes_max);
        let passes_all = !link.clogged && link.filtered.is_empty() && link.delayed.is_empty();
        passes_all && limits(link.settings) == limits(self.usual_link) && self.suits(&self.usual, link.settings)
    }

    pub(super) fn distrusts(&self, leader: NodeId, follower: NodeId) -> bool {
        self.get(leader).is_some_and(|leader| leader.leads.is_some() && leader.distrusted.contains(&follower))
    }

    pub(super) fn knows_removal(&self, server: NodeId) -> bool {
        self.get(server).is_some_and(|server| server.knows_removal)
    }

    pub(super) fn is_usual_disk(&self, disk: DiskSettings) -> bool {
        disk == self.usual_disk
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
        (self.last, self.knows_removal) = (last, false);
    }
}

/// Returns the index of a server in a list that starts with S1.
pub(super) fn position(server: NodeId) -> usize {
    usize::try_from(server.0).unwrap_or(0).saturating_sub(1)
}

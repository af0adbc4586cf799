//! Collects the coverage of a run, record by record.

use alloc::vec;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::sorted::SortedSet;
use raftarium_core::{
    ElectionReason, Event, Instant, Membership, MembershipChangeError, NodeId, PersistId, Role, StepDownReason, Term,
    VoteRefusal,
};

use super::coverage::{Coverage, Sight};
use crate::model::address::position;
use crate::model::address::{Address, ClientId};
use crate::model::command::{Command, Pace, PacketAct};
use crate::model::command_error::{CommandError, Refusal};
use crate::model::host::HostSettings;
use crate::model::key::KeyOutput;
use crate::model::op::{Op, ReadBy};
use crate::model::packet::{PacketId, PacketKind};
use crate::model::request::{Answer, RequestId};
use crate::model::rule::Rule;
use crate::model::setup::{CLIENTS_MAX, SERVERS_MAX, Setup};
use crate::model::trace::{LossReason, Record, RecordId, TraceEvent};

/// Reads the records of one run, from the first on, and counts each [`Sight`].
#[derive(Clone, Debug)]
pub struct Watch {
    coverage: Coverage,
    /// The servers, starting with S1.
    servers: Vec<WatchedServer>,
    /// The route, the kind and the sending time of each packet, indexed by packet number.
    packets: Vec<(Way, PacketKind, Instant)>,
    /// The duplicated packets that are still in flight.
    copies: SortedSet<PacketId>,
    /// The newest packet that has arrived, for each route.
    last: Vec<PacketId>,
    /// The client and the operation of each request, indexed by request number.
    asked: Vec<(ClientId, Op)>,
    /// The requests that clients still wait for.
    open: SortedSet<(ClientId, RequestId)>,
    /// The requests that timed out.
    given_up: Vec<RequestId>,
    /// The servers that a membership change has removed.
    removed: SortedSet<NodeId>,
    /// The last command that duplicated a packet.
    doubling: Option<RecordId>,
}

/// The minimum delay of a late copy.
const LATE: Duration = Duration::from_secs(2);

/// Returns the sights that follow from the settings of a host.
fn ways(host: &HostSettings) -> impl Iterator<Item = Sight> {
    let ways = [
        (Sight::HostBatches, !host.turn_max.is_zero()),
        (Sight::HostBlocks, host.blocks_on_writes),
        (Sight::HostAppliesLater, !host.apply_max.is_zero()),
        (Sight::HostReadsSlowly, !host.read_max.is_zero()),
        (Sight::HostStopsIfRemoved, host.stops_if_removed),
    ];
    ways.into_iter().filter_map(|(sight, seen)| seen.then_some(sight))
}

/// The tracked state of a server.
#[derive(Clone, Debug, Default)]
struct WatchedServer {
    up: bool,
    leads: Option<Term>,
    snapshots: u32,
    votes: Vec<PersistId>,
    snapshot_arrives: bool,
    membership: Option<Membership>,
    /// Whether a [`Command::CrashAfter`] has scheduled a power failure.
    fuse: bool,
}

impl WatchedServer {
    fn is_joint(&self) -> bool {
        self.membership.as_ref().is_some_and(Membership::is_joint)
    }
}

/// A route from one address to another, as an index into a list of all routes.
#[derive(Clone, Copy, Debug)]
struct Way(usize);

impl Way {
    const ENDS: usize = (SERVERS_MAX + CLIENTS_MAX) as usize;

    fn new(from: Address, to: Address) -> Self {
        let end = |address| match address {
            Address::Server(server) => position(server),
            Address::Client(ClientId(id)) => (SERVERS_MAX + id - 1) as usize,
        };
        Self(end(from) * Self::ENDS + end(to))
    }
}

impl Watch {
    /// Creates a watch for a run with this setup.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        let first = Membership::new((1..=u64::from(setup.servers)).map(NodeId)).ok();
        let mut coverage = Coverage::default();
        coverage.saw_all(setup.hosts.iter().flat_map(ways));
        Self {
            coverage,
            servers: (0..setup.servers)
                .map(|_| WatchedServer { membership: first.clone(), ..WatchedServer::default() })
                .collect(),
            packets: Vec::new(),
            copies: SortedSet::new(),
            last: vec![PacketId(0); Way::ENDS * Way::ENDS],
            asked: Vec::new(),
            open: SortedSet::new(),
            given_up: Vec::new(),
            removed: SortedSet::new(),
            doubling: None,
        }
    }

    /// Returns the collected coverage.
    #[must_use]
    pub fn coverage(self) -> Coverage {
        self.coverage
    }

    /// Counts the sights in a record. Records must come in their order, without gaps.
    pub fn look_at(&mut self, record: &Record) {
        match &record.what {
            TraceEvent::Commanded(command) => {
                if matches!(command, Command::Packet { act: PacketAct::Double, .. }) {
                    self.doubling = Some(record.id);
                }
                if let Command::AddServer = command {
                    self.servers.push(WatchedServer::default());
                } else if let Command::CrashAfter { server, .. } = command {
                    self.servers[position(*server)].fuse = true;
                }
                if let Command::Request { client, op, .. } = command {
                    self.asks(*client, op);
                }
                self.coverage.saw_all(commanded(command));
            }
            TraceEvent::Asked { client, op, .. } => self.asks(*client, op),
            TraceEvent::CommandRefused { error, .. } => {
                self.coverage.saw(Sight::Refused);
                if let CommandError::Refused {
                    reason: Refusal::Membership(MembershipChangeError::WouldStop { .. }),
                    ..
                } = error
                {
                    self.coverage.saw(Sight::ChangeWouldStop);
                }
            }
            TraceEvent::SnapshotFailed { .. } => self.coverage.saw(Sight::SnapshotFailed),
            TraceEvent::Started { server, .. } => {
                self.servers[position(*server)].up = true;
                if record.cause.is_some() {
                    self.coverage.saw(Sight::Restart);
                }
            }
            TraceEvent::Crashed { server, lost_writes } => self.crashed(*server, *lost_writes),
            TraceEvent::TornWriteDropped { .. } => self.coverage.saw(Sight::TornWrite),
            TraceEvent::DiskFull { .. } => self.coverage.saw(Sight::FullDisk),
            TraceEvent::Sent { from, to, what, .. } => {
                self.packets.push((Way::new(*from, *to), what.kind, record.at));
                if matches!(what.kind, PacketKind::Snapshot { .. }) {
                    self.coverage.saw(Sight::SnapshotSent);
                }
            }
            TraceEvent::Doubled { packet, copy } => {
                if let Some(&original) = self.packet(*packet) {
                    self.packets.push(original);
                }
                self.copies.insert(*copy);
                if record.cause != self.doubling {
                    self.coverage.saw(Sight::Doubled);
                }
            }
            TraceEvent::Delivered { packet, to } => self.delivered(*packet, *to, record.at),
            TraceEvent::Lost { reason, .. } => lost(*reason).into_iter().for_each(|sight| self.coverage.saw(sight)),
            TraceEvent::WriteBegan { server, write, hard_state: true, .. } => {
                self.servers[position(*server)].votes.push(*write);
            }
            TraceEvent::WriteDurable { server, write } => {
                self.servers[position(*server)].votes.retain(|vote| vote != write);
            }
            TraceEvent::SnapshotBegan { server, .. } => self.servers[position(*server)].snapshots += 1,
            TraceEvent::SnapshotDurable { server, .. } => {
                let server = &mut self.servers[position(*server)];
                server.snapshots = server.snapshots.saturating_sub(1);
            }
            TraceEvent::Node { server, event } => self.event(*server, event),
            TraceEvent::TimedOut { client, request } => {
                self.open.remove(&(*client, *request));
                self.given_up.push(*request);
                self.coverage.saw(Sight::Unknown);
            }
            TraceEvent::Retried { .. } => self.coverage.saw(Sight::Retried),
            TraceEvent::SessionOpened { .. } => self.coverage.saw(Sight::SessionOpened),
            TraceEvent::Answered { client, request, answer } => {
                self.open.remove(&(*client, *request));
                if self.given_up.contains(request) {
                    self.coverage.saw(Sight::AnsweredLate);
                }
                let asked = usize::try_from(request.0).ok().and_then(|place| self.asked.get(place));
                self.coverage.saw_all(answered(answer, asked.map(|(_, op)| op)));
            }
            TraceEvent::StartRefused { .. } => self.coverage.saw(Sight::StartRefused),
            TraceEvent::Violated(violation) if violation.rule == Rule::Linearizability => {
                self.coverage.saw(Sight::StaleReadTold);
            }
            TraceEvent::Violated(_) => self.coverage.saw(Sight::LossTold),
            // These either never happen in a correct cluster, or do not affect the coverage.
            _ => {}
        }
    }

    fn asks(&mut self, client: ClientId, op: &Op) {
        let request = RequestId(u32::try_from(self.asked.len()).unwrap_or(u32::MAX));
        let range = (client, RequestId(0))..=(client, request);
        if self.open.range(range).next().is_some() {
            self.coverage.saw(Sight::AskedMeanwhile);
        }
        self.open.insert((client, request));
        if self.open.len() > 64 {
            self.coverage.saw(Sight::ManyReads);
        }
        self.asked.push((client, op.clone()));
    }

    fn packet(&self, id: PacketId) -> Option<&(Way, PacketKind, Instant)> {
        self.packets.get(usize::try_from(id.0).ok()?.checked_sub(1)?)
    }

    fn crashed(&mut self, server: NodeId, lost_writes: u32) {
        let place = position(server);
        let server = core::mem::take(&mut self.servers[place]);
        self.servers[place].membership.clone_from(&server.membership);
        let sights = [
            (Sight::Crash, true),
            (Sight::CrashOfLeader, server.leads.is_some()),
            (Sight::CrashWhileWriting, lost_writes > 0),
            (Sight::CrashWhileVoting, !server.votes.is_empty()),
            (Sight::SnapshotInterrupted, server.snapshots > 0),
            (Sight::TransferInterrupted, server.snapshot_arrives),
            (Sight::CrashBetween, server.fuse),
            (Sight::CrashInJoint, server.leads.is_some() && server.is_joint()),
            (Sight::CrashOfAll, self.servers.iter().all(|server| !server.up)),
        ];
        self.coverage.saw_all(sights.into_iter().filter_map(|(sight, seen)| seen.then_some(sight)));
    }

    fn delivered(&mut self, id: PacketId, to: Address, at: Instant) {
        let Some(&(Way(way), kind, sent)) = self.packet(id) else { return };
        if self.copies.remove(&id) && at.since(sent) > LATE {
            return self.coverage.saw(Sight::LateCopy);
        }
        if self.last[way] > id {
            self.coverage.saw(Sight::Overtaken);
        } else {
            self.last[way] = id;
        }
        if let (PacketKind::Snapshot { done }, Address::Server(server)) = (kind, to) {
            self.servers[position(server)].snapshot_arrives = !done;
        }
    }

    fn event(&mut self, id: NodeId, event: &Event) {
        let leads_on = |server: &WatchedServer| server.leads.is_some();
        let sight = match event {
            Event::BecameLeader { term } => {
                if self.servers.iter().any(leads_on) {
                    self.coverage.saw(Sight::LeaderWithoutMajority);
                }
                let server = &mut self.servers[position(id)];
                server.leads = Some(*term);
                if server.is_joint() { Sight::LeaderInJoint } else { Sight::LeaderElected }
            }
            Event::SteppedDown { was, reason, .. } => {
                let server = &mut self.servers[position(id)];
                server.leads = None;
                let is_member = server.membership.as_ref().is_some_and(|membership| membership.has(id));
                match (was, reason) {
                    (Role::Leader, StepDownReason::Removed) if is_member => Sight::LeaderDemoted,
                    (Role::Leader, StepDownReason::Removed) => Sight::LeaderLeft,
                    (Role::Leader, StepDownReason::HigherTerm { .. }) => Sight::SteppedDownForTerm,
                    (Role::Leader, StepDownReason::QuorumLost) => Sight::SteppedDownForQuorum,
                    (Role::Leader, StepDownReason::DiskStalled) => Sight::SteppedDownForDisk,
                    (Role::Candidate, _) => Sight::ElectionGivenUp,
                    (Role::PreCandidate, _) => Sight::PreVoteGivenUp,
                    (Role::Leader | Role::Follower, _) => return,
                }
            }
            Event::ElectionStarted { reason: ElectionReason::Transfer, .. } => Sight::TransferDone,
            Event::ElectionStarted { attempt: 2.., .. } => Sight::ElectionRepeated,
            Event::MembershipChanged { membership } => {
                let known = &mut self.servers[position(id)].membership;
                let was = known.replace(Membership::clone(membership));
                let gone = was.iter().flat_map(Membership::all).filter(|&server| !membership.has(server));
                self.removed.extend(gone);
                if membership.all().into_iter().any(|server| self.removed.remove(&server)) {
                    self.coverage.saw(Sight::Returned);
                }
                match was {
                    None => return,
                    Some(was) if was == **membership => return,
                    Some(_) if membership.is_joint() => Sight::MembershipJoint,
                    Some(was) if was.is_joint() => Sight::JointLeft,
                    Some(_) => Sight::MembershipSimple,
                }
            }
            Event::TransferStarted { .. } => Sight::TransferStarted,
            Event::TransferEnded { .. } => Sight::TransferGivenUp,
            Event::ProposalForwarded { .. } => Sight::Forwarded,
            Event::Removed { .. } => Sight::Removed,
            Event::PreVoteStarted { .. } => Sight::PreVote,
            Event::VoteIgnored { .. } => Sight::VoteIgnored,
            Event::VoteRefused { reason: VoteRefusal::AlreadyVoted { .. }, .. } => Sight::VoteRefusedTwice,
            Event::VoteRefused { reason: VoteRefusal::LogBehind { .. }, .. } => Sight::VoteRefusedForLog,
            Event::Truncated { .. } => Sight::Truncated,
            Event::AppendRefused { .. } => Sight::AppendRefused,
            Event::Backtracked { .. } => Sight::Backtracked,
            Event::StaleIgnored { .. } => Sight::StaleIgnored,
            Event::Compacted { .. } => Sight::Compacted,
            Event::SnapshotInstalled { keep_suffix: false, .. } => Sight::SnapshotInstalled,
            Event::SnapshotInstalled { keep_suffix: true, .. } => Sight::SnapshotInstalledBefore,
            // These are common, or no command of this world causes them.
            _ => return,
        };
        self.coverage.saw(sight);
    }
}

/// Returns the sights of an executed command. The match lists all commands, so a new one needs a decision here.
fn commanded(command: &Command) -> impl Iterator<Item = Sight> {
    let bridge = |groups: &[Vec<NodeId>]| {
        let mut others = groups.iter().enumerate();
        others.any(|(at, group)| groups[at + 1..].iter().flatten().any(|server| group.contains(server)))
    };
    let mut also = None;
    let sight = match command {
        // Counted when the effect is recorded.
        Command::Crash { .. }
        | Command::Restart { .. }
        | Command::CrashAfter { .. }
        | Command::ChangeMembership { .. }
        | Command::LeaveJoint { .. }
        | Command::Transfer { .. } => None,
        Command::ChangeLocally { .. } => Some(Sight::ChangedLocally),
        // Mistakes and attacks are not part of the coverage.
        Command::MakeMistakes { .. } | Command::Attack { .. } | Command::Protect { .. } => None,
        Command::Wipe { .. } => Some(Sight::Wiped),
        Command::FlipBit { .. } => Some(Sight::BitFlipped),
        Command::SetDisk { settings, .. } if settings.lies => Some(Sight::LyingDisk),
        // Swarms draw the retries with the setup, not as a command.
        Command::SetRetries { .. } => None,
        Command::Kill { .. } => Some(Sight::Kill),
        Command::Pause { .. } => Some(Sight::Pause),
        Command::Resume { .. } => Some(Sight::Resume),
        Command::SetDisk { settings, .. } if settings.stalled => Some(Sight::StalledDisk),
        Command::SetDisk { .. } => Some(Sight::SlowDisk),
        Command::SetClock { .. } => Some(Sight::ClockDrift),
        Command::JumpClock { .. } => Some(Sight::ClockJump),
        Command::Configure { .. } => Some(Sight::Configure),
        Command::AddServer => Some(Sight::AddServer),
        Command::Compact { .. } => Some(Sight::Compact),
        Command::RequestSnapshot { .. } => Some(Sight::RequestSnapshot),
        Command::ForgetLeader { .. } => Some(Sight::ForgetLeader),
        Command::TimeOut { .. } => Some(Sight::TimeOut),
        Command::Request { server: None, .. } | Command::Enqueue { server: None, .. } => Some(Sight::AskedLeader),
        Command::Request { server: Some(_), .. } | Command::Enqueue { server: Some(_), .. } => Some(Sight::AskedServer),
        Command::GiveUp { .. } => Some(Sight::GivenUp),
        Command::Requests { server, pace, .. } => {
            also = Some(if server.is_some() { Sight::AskedServer } else { Sight::AskedLeader });
            Some(if *pace == Pace::Answered { Sight::ClosedLoop } else { Sight::OpenLoop })
        }
        Command::Cut { both: false, .. } => Some(Sight::CutOneWay),
        Command::Cut { both: true, .. } => Some(Sight::CutBothWays),
        Command::Heal { .. } => Some(Sight::Heal),
        Command::Partition { groups } => {
            also = bridge(groups).then_some(Sight::Bridge);
            Some(Sight::Partition)
        }
        Command::HealAll => Some(Sight::HealAll),
        Command::SetLink { settings, .. } => {
            let is_slow = settings.bytes_per_second.is_some() && settings.queue_bytes_max.is_none();
            also = is_slow.then_some(Sight::SlowLinks);
            Some(Sight::SetLink)
        }
        Command::SetAllLinks { .. } => Some(Sight::SetAllLinks),
        Command::Isolate { .. } => Some(Sight::Isolate),
        Command::Clog { .. } => Some(Sight::Clog),
        Command::Unclog { .. } => Some(Sight::Unclog),
        Command::Filter { classes, .. } if classes.is_empty() => Some(Sight::FilterEnd),
        Command::Filter { .. } => Some(Sight::Filter),
        Command::Delay { .. } => Some(Sight::SetLink),
        Command::Packet { act, .. } => Some(match act {
            PacketAct::Drop => Sight::PacketDropped,
            PacketAct::Double => Sight::PacketDoubled,
            PacketAct::Hold => Sight::PacketHeld,
            PacketAct::Release => Sight::PacketReleased,
            PacketAct::Delay(_) => Sight::PacketDelayed,
            PacketAct::Deliver => Sight::PacketDelivered,
        }),
    };
    sight.into_iter().chain(also)
}

const fn lost(reason: LossReason) -> Option<Sight> {
    Some(match reason {
        LossReason::Cut => Sight::LostByCut,
        LossReason::Chance => Sight::LostByChance,
        LossReason::ReceiverDown => Sight::LostByCrash,
        LossReason::Filtered => Sight::LostByFilter,
        LossReason::QueueFull => Sight::LostByQueue,
        LossReason::Dropped => Sight::LostByHand,
        LossReason::Forged | LossReason::Repeated | LossReason::Unexplained => return None,
    })
}

fn answered(answer: &Answer, asked: Option<&Op>) -> impl Iterator<Item = Sight> {
    let mut also = None;
    let sight = match answer {
        Answer::Committed { result, .. } => {
            also = Some(match result {
                KeyOutput::Done if matches!(asked, Some(Op::Delete { .. })) => Sight::Deleted,
                KeyOutput::Done => Sight::Put,
                KeyOutput::Value(_) => Sight::Read,
                KeyOutput::Swapped(true) => Sight::Swapped,
                KeyOutput::Swapped(false) => Sight::NotSwapped,
                KeyOutput::Number(_) => Sight::Increased,
                KeyOutput::NotANumber => Sight::NotANumber,
            });
            Sight::Committed
        }
        Answer::NotLeader { .. } => Sight::ToldOfOther,
        Answer::Busy { .. } => Sight::ToldBusy,
        Answer::Down { .. } => Sight::ToldDown,
        Answer::Superseded { .. } => Sight::Superseded,
        Answer::Read { .. } => match asked {
            Some(Op::Read { by: ReadBy::Lease, .. }) => Sight::ReadByLease,
            Some(Op::Read { by: ReadBy::Nothing, .. }) => Sight::ReadUnchecked,
            Some(_) | None => Sight::ReadByIndex,
        },
        Answer::ReadFailed { .. } | Answer::NoLeases { .. } => Sight::ReadRefused,
        Answer::Opened { .. } | Answer::SessionEnded { .. } => Sight::SessionEnded,
    };
    [sight].into_iter().chain(also)
}

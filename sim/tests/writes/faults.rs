//! Faults that last. A swarm ends most of its faults soon, and never draws extreme ones, delays of a kind of message,
//! long timers, or attacks without protection.

use std::num::NonZeroU64;

use raftarium_sim::core::{Change, Mistake, NodeId, Settings, Transition};
use raftarium_sim::{
    Attack, CERTAIN_PPM, Command, DiskSettings, LinkSettings, PacketAct, PacketClass, Protection, Timeline,
};

use super::{full_disk, ms, wipe};

/// The places of a fault.
pub(super) struct Target<'a> {
    pub(super) timeline: &'a Timeline,
    pub(super) leader: NodeId,
    pub(super) server: NodeId,
    /// Another server than `server`.
    pub(super) peer: NodeId,
}

impl Target<'_> {
    fn link(&self, settings: LinkSettings) -> Vec<Command> {
        vec![Command::SetLink { from: self.peer, to: self.server, both: true, settings }]
    }

    fn filter(&self, classes: &[PacketClass]) -> Vec<Command> {
        vec![Command::Filter { from: self.peer, to: self.server, both: true, classes: classes.to_vec() }]
    }

    fn disk(&self, settings: DiskSettings) -> Vec<Command> {
        vec![Command::SetDisk { server: self.server, settings }]
    }

    fn change(&self, change: Change, how: Transition) -> Command {
        Command::ChangeMembership { server: self.leader, changes: vec![change], how }
    }

    /// Gives all servers the same election timeouts, in milliseconds.
    fn timers(&self, min: u64, max: u64) -> Vec<Command> {
        let usual = self.timeline.setup().raft.clone();
        let settings = Box::new(Settings { election_timeout_min: ms(min), election_timeout_max: ms(max), ..usual });
        let servers = (1..=self.timeline.setup().servers).map(|id| NodeId(id.into()));
        servers.map(|server| Command::Configure { server, settings: settings.clone() }).collect()
    }
}

pub(super) type Fault = fn(&Target<'_>) -> Vec<Command>;

pub(super) const FAULTS: [Fault; 33] = [
    |at| vec![Command::Crash { server: at.server }],
    |at| vec![Command::Kill { server: at.server }],
    |at| vec![Command::Pause { server: at.server }],
    |at| vec![Command::CrashAfter { server: at.server, outputs: 12 }],
    |at| wipe(at.server),
    |at| {
        let server = at.server;
        vec![Command::FlipBit { server, index: None }, Command::Crash { server }, Command::Restart { server }]
    },
    |at| vec![full_disk(at.server)],
    |at| at.disk(DiskSettings { stalled: true, ..DiskSettings::default() }),
    |at| at.disk(DiskSettings { write_min: ms(400), write_max: ms(900), ..DiskSettings::default() }),
    |at| at.disk(DiskSettings { lies: true, ..DiskSettings::default() }),
    |at| vec![Command::Cut { from: at.peer, to: at.server, both: false }],
    |at| vec![Command::Cut { from: at.server, to: at.peer, both: false }],
    |at| vec![Command::Isolate { server: at.server }],
    |at| vec![Command::Partition { groups: vec![vec![at.server, at.peer]] }],
    |at| vec![Command::Clog { from: at.peer, to: at.server, both: true }],
    |at| at.filter(&[PacketClass::Append]),
    |at| at.filter(&[PacketClass::VoteReply, PacketClass::AppendReply]),
    |at| {
        let classes = vec![PacketClass::Append, PacketClass::AppendReply];
        vec![Command::Delay { from: at.peer, to: at.server, both: true, classes, by: ms(30_000) }]
    },
    |at| at.link(LinkSettings { loss_ppm: CERTAIN_PPM, ..LinkSettings::default() }),
    |at| at.link(LinkSettings { bytes_per_second: NonZeroU64::new(20), ..LinkSettings::default() }),
    |_| vec![Command::SetAllLinks { settings: LinkSettings { loss_ppm: 200_000, ..LinkSettings::default() } }],
    |at| vec![Command::SetClock { server: at.server, drift_ppm: 500_000 }],
    |at| vec![Command::JumpClock { server: at.server, by_us: -60_000_000 }],
    |at| at.timers(60_000, 120_000),
    |at| at.timers(1_000, 2_000),
    |at| vec![Command::MakeMistakes { server: at.server, mistakes: Mistake::SkipUpToDateCheck.into() }],
    |at| vec![at.change(Change::Remove(at.server), Transition::JointUntilLeft)],
    |at| vec![at.change(Change::AddLearner(at.server), Transition::Auto)],
    |at| {
        let new = NodeId(at.timeline.view().servers.len() as u64 + 1);
        vec![Command::AddServer, at.change(Change::AddVoter(new), Transition::JointUntilLeft)]
    },
    |at| vec![Command::Transfer { server: at.leader, to: at.server }, Command::TimeOut { server: at.server }],
    |at| vec![Command::Attack { from: at.peer, to: at.server, attack: Attack::Term }],
    |at| {
        let attack = Command::Attack { from: at.peer, to: at.server, attack: Attack::Entry };
        vec![Command::Protect { by: Protection::Channel }, attack]
    },
    |at| {
        let packets = at.timeline.view().packets;
        packets.iter().map(|packet| Command::Packet { packet: packet.id, act: PacketAct::Hold }).collect()
    },
];

/// The commands that must be carried out in the runs, besides one for each kind of fault.
pub(super) const KINDS: &str = "Crash Kill Cut Isolate Partition SetLink SetAllLinks Configure AddServer ChangeMembership \
                                Transfer TimeOut Protect";

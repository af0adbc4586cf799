//! The signs by which a world shows each kind of fault, with their words and their repairs.

use alloc::vec::Vec;
use core::time::Duration;

use super::copy::PROMPT;
use crate::model::fault::Fault;
use crate::model::packet::PacketClass;
use crate::world::World;
use crate::world::server::Server;
use crate::world::view::LinkView;

/// The gravest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gravity {
    /// A server can't store entries, or a link can't carry them. A restart doesn't help.
    Blocks,
    /// A server doesn't run.
    Absent,
    /// A server is late to start an election.
    Delays,
    /// Writes or elections may take longer.
    Hampers,
}

/// A fault of servers. Its words follow the name of one server, or of several.
pub(super) struct OfServers {
    pub(super) gravity: Gravity,
    pub(super) one: &'static str,
    pub(super) many: &'static str,
    pub(super) repair: &'static str,
    pub(super) has: fn(&World, &Server) -> bool,
}

/// A fault of links other than a cut. Its words follow the name of one link, or their number.
pub(super) struct OfLinks {
    pub(super) gravity: Gravity,
    pub(super) one: &'static str,
    pub(super) many: &'static str,
    pub(super) repair: &'static str,
    pub(super) has: fn(&LinkView, &Server) -> bool,
}

/// The signs of a lasting fault.
enum Signs {
    OfServers(&'static [OfServers]),
    OfLinks(&'static [OfLinks]),
    None,
}

const fn signs(fault: Fault) -> Signs {
    match fault {
        Fault::LinkSettings => Signs::OfLinks(&[LOSSY, SLOW_LINK]),
        Fault::Clog => Signs::OfLinks(&[CLOGGED]),
        Fault::Delay => Signs::OfLinks(&[SLOW_LINK]),
        Fault::Filter => Signs::OfLinks(&[FILTERED]),
        Fault::Wipe => Signs::OfServers(&[LOST_LOG]),
        Fault::Damage => Signs::OfServers(&[DAMAGED_DISK]),
        Fault::DiskSettings => Signs::OfServers(&[FULL_DISK, STALLED_DISK, SLOW_DISK, LYING_DISK]),
        Fault::Drift | Fault::ClockJump => Signs::OfServers(&[WRONG_CLOCK]),
        Fault::Crash => Signs::OfServers(&[CRASHED]),
        Fault::Pause => Signs::OfServers(&[PAUSED]),
        Fault::ComingCrash => Signs::OfServers(&[COMING_CRASH]),
        Fault::Mistakes => Signs::OfServers(&[BREAKS_RULE]),
        // Cuts have their own words, because they can form a partition. A single message is no lasting fault.
        Fault::Cut | Fault::Packet | Fault::Attack => Signs::None,
    }
}

/// Returns each sign of a server once, and then the settings that act like a fault.
pub(super) fn of_servers() -> Vec<&'static OfServers> {
    let mut all: Vec<&OfServers> = Vec::new();
    for fault in Fault::ALL {
        if let Signs::OfServers(own) = signs(*fault) {
            all.extend(Vec::from_iter(own.iter().filter(|sign| all.iter().all(|known| known.one != sign.one))));
        }
    }
    all.extend([&LONG_TIMER, &EQUAL_TIMERS]);
    all
}

/// Returns each sign of a link once.
pub(super) fn of_links() -> Vec<&'static OfLinks> {
    let mut all: Vec<&OfLinks> = Vec::new();
    for fault in Fault::ALL {
        if let Signs::OfLinks(own) = signs(*fault) {
            all.extend(Vec::from_iter(own.iter().filter(|sign| all.iter().all(|known| known.one != sign.one))));
        }
    }
    all
}

const LOST_LOG: OfServers = OfServers {
    gravity: Gravity::Blocks,
    one: "has lost its log",
    many: "have lost their logs",
    repair: "Replace a wiped server by a new one. Another leader would send it the log again, but it may have \
                 forgotten its votes.",
    has: has_lost_log,
};

const DAMAGED_DISK: OfServers = OfServers {
    gravity: Gravity::Blocks,
    one: "has a damaged disk",
    many: "have damaged disks",
    repair: "Replace a damaged server by a new one.",
    has: |_, server| server.corruption.is_some() && server.node().is_none(),
};

const FULL_DISK: OfServers = OfServers {
    gravity: Gravity::Blocks,
    one: "has a full disk",
    many: "have full disks",
    repair: "Free some space on the disk. Restart the server if it has stopped.",
    has: |_, server| server.disk.settings().full,
};

const STALLED_DISK: OfServers = OfServers {
    gravity: Gravity::Blocks,
    one: "has a stalled disk",
    many: "have stalled disks",
    repair: "Let the disk write again.",
    has: |_, server| server.disk.settings().stalled,
};

const CRASHED: OfServers = OfServers {
    gravity: Gravity::Absent,
    one: "has crashed",
    many: "have crashed",
    repair: "A restart brings a server back.",
    has: |_, server| server.node().is_none(),
};

const PAUSED: OfServers = OfServers {
    gravity: Gravity::Absent,
    one: "is paused",
    many: "are paused",
    repair: "A paused server counts again when it resumes.",
    has: |_, server| server.paused,
};

const COMING_CRASH: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "is about to lose power",
    many: "are about to lose power",
    repair: "A restart brings a server back.",
    has: |_, server| server.fuse.is_some(),
};

const LONG_TIMER: OfServers = OfServers {
    gravity: Gravity::Delays,
    one: "has a long election timer",
    many: "have long election timers",
    repair: "Shorten the election timeouts, or start an election by hand.",
    has: |_, server| server.config.settings().election_timeout_max > PROMPT / 4,
};

const SLOW_DISK: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "has a slow disk",
    many: "have slow disks",
    repair: "Make the disk faster, or the election timeouts longer.",
    has: |_, server| is_slow(server.disk.settings().write_max + server.disk.settings().sync_max, server),
};

const LYING_DISK: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "has a disk that lies",
    many: "have disks that lie",
    repair: "Make the disk honest before a power failure loses its data.",
    has: |_, server| server.disk.settings().lies,
};

const WRONG_CLOCK: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "has a wrong clock",
    many: "have wrong clocks",
    repair: "Correct the clock.",
    has: |world, server| server.clock.drift_ppm() != 0 || server.clock.read(world.now()) < world.now(),
};

const BREAKS_RULE: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "breaks a rule",
    many: "break rules",
    repair: "Turn the mistakes off.",
    has: |_, server| !server.config.settings().mistakes.is_empty(),
};

const EQUAL_TIMERS: OfServers = OfServers {
    gravity: Gravity::Hampers,
    one: "has hardly any randomness in its timer",
    many: "have hardly any randomness in their timers",
    repair: "Widen the range of the election timeouts, so that votes don't split.",
    has: |world, server| {
        let settings = server.config.settings();
        settings.election_timeout_max - settings.election_timeout_min < world.setup().link.latency_max
    },
};

const CLOGGED: OfLinks = OfLinks {
    gravity: Gravity::Blocks,
    one: "holds all messages",
    many: "hold all messages",
    repair: "Let the messages move again.",
    has: |link, _| link.clogged,
};

const FILTERED: OfLinks = OfLinks {
    gravity: Gravity::Blocks,
    one: "blocks some kinds of messages",
    many: "block some kinds of messages",
    repair: "Let all kinds of messages through.",
    has: |link, _| link.filtered.iter().any(|class| NEEDED.contains(class)),
};

const LOSSY: OfLinks = OfLinks {
    gravity: Gravity::Hampers,
    one: "loses messages",
    many: "lose messages",
    repair: "Lower the loss in the settings of the links.",
    has: |link, _| link.settings.loss_ppm > 0,
};

const SLOW_LINK: OfLinks = OfLinks {
    gravity: Gravity::Hampers,
    one: "is slow",
    many: "are slow",
    repair: "Make the links faster, or the election timeouts longer.",
    has: |link, receiver| {
        let delay = if link.delayed.is_empty() { Duration::ZERO } else { link.delay };
        link.settings.bytes_per_second.is_some() || is_slow(link.settings.latency_max + delay, receiver)
    },
};

/// The messages that writes and elections need.
const NEEDED: [PacketClass; 9] = [
    PacketClass::Append,
    PacketClass::AppendReply,
    PacketClass::Heartbeat,
    PacketClass::VoteRequest,
    PacketClass::VoteReply,
    PacketClass::PreVoteRequest,
    PacketClass::PreVoteReply,
    PacketClass::Snapshot,
    PacketClass::SnapshotReply,
];

/// Whether a delay endangers an election, which needs two writes and two messages.
pub(super) fn is_slow(delay: Duration, server: &Server) -> bool {
    delay * 4 > server.config.settings().election_timeout_min
}

/// Whether the server lacks entries that it has acknowledged to the leader. That leader never sends them again.
fn has_lost_log(world: &World, server: &Server) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.node(id)) else { return false };
    let Some(known) = leader.followers().iter().find(|follower| follower.id() == server.id) else { return false };

    let durable = server.disk.durable();
    let last = durable.entries.last().map_or(durable.base, |entry| entry.id);
    let last = server.node().map_or(last, |node| node.log().last());
    known.has_lost_data() || last.index < known.matched() && last.term <= leader.hard_state().term
}

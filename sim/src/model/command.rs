//! Commands: everything that a person, a lesson or a test can do to a world. A run consists of its setup and its
//! commands.

use alloc::boxed::Box;
use alloc::vec::Vec;
use core::time::Duration;

use raftarium_core::{Change, Instant, LogIndex, Mistakes, NodeId, Settings, Transition};
use serde::{Deserialize, Serialize};

use crate::model::address::ClientId;
use crate::model::attack::{Attack, Protection};
use crate::model::crdt::LocalChange;
use crate::model::disk::DiskSettings;
use crate::model::link::LinkSettings;
use crate::model::name;
use crate::model::op::Op;
use crate::model::order::Order;
use crate::model::packet::{PacketClass, PacketId};
use crate::model::request::Retries;

/// An action on a world.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(remote = "Self", rename_all = "snake_case", deny_unknown_fields)]
pub enum Command {
    /// Cuts a server's power. Data that is not durable is lost.
    #[serde(with = "name")]
    Crash {
        /// The server.
        server: NodeId,
    },
    /// Starts a server that is down from its disk.
    #[serde(with = "name")]
    Restart {
        /// The server.
        server: NodeId,
    },
    /// Makes a server's election timer expire now.
    #[serde(with = "name")]
    TimeOut {
        /// The server.
        server: NodeId,
    },
    /// Makes a client send a request.
    // In text formats, `command_file` writes a short form instead, such as `put`.
    #[serde(rename = "put")]
    Request {
        /// The client. It must not be waiting for an answer.
        client: ClientId,
        /// The server to ask, regardless of its answers. With `None`, the client looks for the leader.
        #[serde(default, with = "name")]
        server: Option<NodeId>,
        /// The operation to request.
        op: Op,
    },
    /// Cuts a link. Packets on the link and packets sent from now on are lost.
    Cut {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to cut the other direction as well.
        #[serde(default = "yes")]
        both: bool,
    },
    /// Heals a link that is cut.
    Heal {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to heal the other direction as well.
        #[serde(default = "yes")]
        both: bool,
    },
    /// Partitions the network. Servers can communicate if they share a group. A server in several groups is a bridge
    /// between them. Servers that are in no group form a group together.
    #[serde(with = "name")]
    Partition {
        /// The groups of servers.
        groups: Vec<Vec<NodeId>>,
    },
    /// Heals all links that are cut.
    HealAll,
    /// Changes the settings of a link.
    SetLink {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to change the other direction as well.
        #[serde(default = "yes")]
        both: bool,
        /// The new settings.
        settings: LinkSettings,
    },
    /// Changes the settings of all links between servers.
    SetAllLinks {
        /// The new settings.
        settings: LinkSettings,
    },
    /// Cuts all links of a server, in both directions.
    #[serde(with = "name")]
    Isolate {
        /// The server.
        server: NodeId,
    },
    /// Clogs a link. Its packets stop moving, but are not lost.
    Clog {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to clog the other direction as well.
        #[serde(default = "yes")]
        both: bool,
    },
    /// Lets the packets on a clogged link move again.
    Unclog {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to unclog the other direction as well.
        #[serde(default = "yes")]
        both: bool,
    },
    /// Drops packets of the given classes on a link. Replaces the link's earlier filter.
    Filter {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to filter the other direction as well.
        #[serde(default = "yes")]
        both: bool,
        /// The classes to drop. An empty list removes the filter.
        classes: Vec<PacketClass>,
    },
    /// Kills a server's process. Data in the disk's cache survives.
    #[serde(with = "name")]
    Kill {
        /// The server.
        server: NodeId,
    },
    /// Cuts a server's power after a number of further outputs, such as messages and writes.
    CrashAfter {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The number of outputs.
        outputs: u32,
    },
    /// Pauses a server's process, which keeps its memory.
    #[serde(with = "name")]
    Pause {
        /// The server.
        server: NodeId,
    },
    /// Resumes a paused server.
    #[serde(with = "name")]
    Resume {
        /// The server.
        server: NodeId,
    },
    /// Erases the disk of a server that is down.
    #[serde(with = "name")]
    Wipe {
        /// The server.
        server: NodeId,
    },
    /// Changes the settings of a disk.
    SetDisk {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The new settings.
        settings: DiskSettings,
    },
    /// Flips a bit on a disk. The server finds the damage at its next start.
    FlipBit {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// Selects the write that contains the entry at this index. With `None`, the last write is damaged.
        #[serde(default)]
        index: Option<LogIndex>,
    },
    /// Changes the drift of a server's clock.
    SetClock {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// How much too fast the clock runs, in parts per million. Negative if it runs too slowly. At most 50 % either
        /// way.
        drift_ppm: i32,
    },
    /// Sets a server's clock forward or back.
    JumpClock {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The change in microseconds, at most one hour either way. Negative values set the clock back.
        by_us: i64,
    },
    /// Changes the settings of a server. They apply at once if the server is running and not paused, and otherwise at
    /// its next start. If one of them needs a restart, as leases do, all of them wait for it.
    Configure {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The new settings. Their seed and cluster ID are ignored, because the world sets both.
        settings: Box<Settings>,
    },
    /// Adds a new server with an empty disk. A leader must add it to the cluster before it takes part.
    AddServer,
    /// Asks a leader to change the cluster's membership.
    ChangeMembership {
        /// The leader.
        #[serde(with = "name")]
        server: NodeId,
        /// The changes, made in one step.
        #[serde(with = "name")]
        changes: Vec<Change>,
        /// The kind of transition.
        #[serde(default)]
        how: Transition,
    },
    /// Asks a leader to leave a joint membership.
    #[serde(with = "name")]
    LeaveJoint {
        /// The leader.
        server: NodeId,
    },
    /// Asks a leader to transfer its leadership.
    Transfer {
        /// The leader.
        #[serde(with = "name")]
        server: NodeId,
        /// The server that is to lead next.
        #[serde(with = "name")]
        to: NodeId,
    },
    /// Makes a server forget its leader, so that it can vote at once.
    #[serde(with = "name")]
    ForgetLeader {
        /// The server.
        server: NodeId,
    },
    /// Makes a server take a snapshot now and compact its log.
    #[serde(with = "name")]
    Compact {
        /// The server.
        server: NodeId,
    },
    /// Makes a server request a snapshot from its leader, even if its log is complete. The snapshot replaces its state
    /// machine.
    #[serde(with = "name")]
    RequestSnapshot {
        /// The server.
        server: NodeId,
    },
    /// Acts on a single packet.
    Packet {
        /// The packet. It must be in flight.
        packet: PacketId,
        /// The action.
        act: PacketAct,
    },
    /// Makes a server break the given rules on purpose, and follow all others. This lasts across restarts, and does not
    /// undo earlier actions.
    MakeMistakes {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The rules to break. With none, the server is correct again.
        mistakes: Mistakes,
    },
    /// Makes a client send several requests.
    Requests {
        /// The client. It must not be waiting for an answer.
        client: ClientId,
        /// The server to ask, regardless of its answers. With `None`, the client looks for the leader.
        #[serde(default, with = "name")]
        server: Option<NodeId>,
        /// The operations to request, in order: 1 to [`OPS_MAX`].
        ops: Vec<Op>,
        /// When to send the next request.
        pace: Pace,
    },
    /// Makes a client stop waiting for answers and drop its remaining operations. The outcome of its pending requests
    /// is unknown. The client takes no queued request, and those that no other busy client may send are dropped.
    GiveUp {
        /// The client.
        client: ClientId,
    },
    /// Changes how a client reacts if no answer arrives in time.
    SetRetries {
        /// The client.
        client: ClientId,
        /// The new reaction.
        retries: Retries,
    },
    /// Attacks a link between two servers.
    Attack {
        /// The server in whose name the attacker acts.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// The attack.
        attack: Attack,
    },
    /// Protects all messages between servers from now on.
    Protect {
        /// The protection.
        by: Protection,
    },
    /// Changes a server's copy of the data beside Raft. The copies merge later.
    ChangeLocally {
        /// The server.
        #[serde(with = "name")]
        server: NodeId,
        /// The change.
        change: LocalChange,
    },
    /// Delays packets of the given classes on a link, so that others overtake them. Replaces the link's earlier delay.
    Delay {
        /// The sending server.
        #[serde(with = "name")]
        from: NodeId,
        /// The receiving server.
        #[serde(with = "name")]
        to: NodeId,
        /// Whether to delay the other direction as well.
        #[serde(default = "yes")]
        both: bool,
        /// The classes to delay. An empty list removes the delay.
        classes: Vec<PacketClass>,
        /// The additional time.
        #[serde(with = "raftarium_core::milliseconds")]
        by: Duration,
    },
    /// Makes a client send a request as soon as it is free. A client that finishes its work takes the oldest request that it
    /// may send.
    Enqueue {
        /// The client. With `None`, the first client that is free.
        #[serde(default)]
        client: Option<ClientId>,
        /// The server to ask, regardless of its answers. With `None`, the client looks for the leader.
        #[serde(default, with = "name")]
        server: Option<NodeId>,
        /// The operation to request.
        op: Op,
    },
}

/// The maximum number of operations in one command.
pub const OPS_MAX: usize = 10_000;

/// When a client sends the next of several requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Pace {
    /// When the previous request is answered, or the client gives up on it: a closed loop.
    Answered,
    /// At a fixed interval, whether or not answers arrive: an open loop.
    Every(#[serde(with = "raftarium_core::milliseconds")] Duration),
}

/// A manual action on a packet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PacketAct {
    /// Loses the packet.
    Drop,
    /// Makes the packet arrive twice.
    Double,
    /// Holds the packet where it is.
    Hold,
    /// Lets a held packet move again.
    Release,
    /// Delays the packet's arrival.
    Delay(#[serde(with = "raftarium_core::milliseconds")] Duration),
    /// Makes the packet arrive now.
    Deliver,
}

/// A command and its time.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Timed {
    /// The time. At equal times, commands come before other events.
    pub at: Instant,
    /// The command.
    pub command: Command,
}

impl Timed {
    /// Sorts commands by time. Commands for the same moment keep their order.
    pub(crate) fn sort(commands: &mut [Self]) {
        commands.order_by_key(|timed| timed.at);
    }
}

const fn yes() -> bool {
    true
}

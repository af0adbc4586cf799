//! Describes each command once: which servers it concerns, and which kind of fault it begins or ends.
//!
//! The story, the outlook, the healing and the fuzzer match on [`Fault`] without a wildcard. The compiler therefore names
//! each place that must handle a new command or a new kind of fault.

use raftarium_core::{Mistakes, NodeId};

use crate::model::command::{Command, PacketAct};
use crate::model::disk::DiskSettings;
use crate::model::link::LinkSettings;
use crate::model::packet::PacketId;
use crate::model::setup::Setup;

/// Defines [`Fault`] together with the list of its variants, so that the list can't miss one.
macro_rules! faults {
    ($($(#[$doc:meta])* $name:ident,)*) => {
        /// A kind of fault.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Fault {
            $($(#[$doc])* $name,)*
        }

        impl Fault {
            /// All kinds. Repairs happen in this order, so a server's disk works again before the server restarts.
            pub const ALL: &[Self] = &[$(Self::$name,)*];
        }
    };
}

faults! {
    /// A link loses all messages.
    Cut,
    /// A link has other settings than in the setup, such as a higher latency or loss.
    LinkSettings,
    /// A link holds all messages.
    Clog,
    /// A link delays some kinds of messages.
    Delay,
    /// A link drops some kinds of messages.
    Filter,
    /// A single message is dropped, doubled, held or late.
    Packet,
    /// An attacker reads, changes or forges a message.
    Attack,
    /// A disk has lost all its data.
    Wipe,
    /// A disk has a flipped bit.
    Damage,
    /// A disk has other settings than in the setup. It may be slow, stalled or full, or it may lie.
    DiskSettings,
    /// A clock runs too fast or too slowly.
    Drift,
    /// A clock has jumped.
    ClockJump,
    /// A server is down.
    Crash,
    /// A process is paused.
    Pause,
    /// A server is about to lose power.
    ComingCrash,
    /// A server breaks a rule on purpose.
    Mistakes,
}

/// What a command does to a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// It begins the fault.
    Begins,
    /// It restores the state of the setup.
    Ends,
    /// That depends on the world. For example, a jump forward repairs a clock only if the clock is behind.
    BeginsOrEnds,
}

/// The part of a world that a command acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Concern {
    /// All servers or all links, or a server that doesn't exist yet.
    Cluster,
    /// The link between two servers.
    Link {
        /// The sending server.
        from: NodeId,
        /// The receiving server.
        to: NodeId,
        /// Whether the command also acts on the other direction.
        both: bool,
    },
    /// One message.
    Packet(PacketId),
    /// One server.
    Server(NodeId),
    /// The command only uses the cluster, and changes no server or link.
    Client,
}

/// The description of a command.
#[derive(Clone, Copy, Debug)]
pub struct Description<'a> {
    /// The servers that the command concerns.
    pub concern: Concern,
    fault: Option<(Fault, Deciding<'a>)>,
}

/// The value that decides whether a command begins its fault or ends it.
#[derive(Clone, Copy, Debug)]
enum Deciding<'a> {
    Fixed(Turn),
    Link(&'a LinkSettings),
    Disk(&'a DiskSettings),
    Rules(Mistakes),
    /// The rules among other settings. They are no fault and no repair as long as they are those of the setup.
    RulesInSettings(Mistakes),
}

impl Description<'_> {
    /// Returns the fault that the command begins or ends in a world with this setup.
    #[must_use]
    pub fn fault(self, setup: &Setup) -> Option<(Fault, Turn)> {
        let (fault, deciding) = self.fault?;
        let is_usual = |rules: Mistakes| rules.is_empty() || rules == setup.raft.mistakes;
        let turn = match deciding {
            Deciding::Fixed(turn) => turn,
            Deciding::Link(settings) => Turn::ends_if(*settings == setup.link),
            Deciding::Disk(settings) => Turn::ends_if(*settings == setup.disk),
            Deciding::Rules(rules) => Turn::ends_if(is_usual(rules)),
            Deciding::RulesInSettings(rules) if is_usual(rules) => return None,
            Deciding::RulesInSettings(_) => Turn::Begins,
        };
        Some((fault, turn))
    }

    /// Returns the fault that the command begins, or may begin.
    #[must_use]
    pub fn possible_fault(self, setup: &Setup) -> Option<Fault> {
        self.fault(setup).filter(|(_, turn)| *turn != Turn::Ends).map(|(fault, _)| fault)
    }
}

impl Turn {
    const fn ends_if(is_usual: bool) -> Self {
        if is_usual { Self::Ends } else { Self::Begins }
    }
}

impl Concern {
    /// Whether the command is about this server or one of its links, and not about the whole cluster.
    #[must_use]
    pub fn names(self, server: NodeId) -> bool {
        match self {
            Self::Link { from, to, .. } => from == server || to == server,
            Self::Server(own) => own == server,
            Self::Cluster | Self::Packet(_) | Self::Client => false,
        }
    }
}

impl Command {
    /// Describes the command.
    #[doc(hidden)]
    #[must_use]
    pub fn describe(&self) -> Description<'_> {
        use Concern::{Client, Cluster, Link, Packet, Server};

        let turns = |fault, turn| Some((fault, Deciding::Fixed(turn)));
        let (begins, ends) = (|fault| turns(fault, Turn::Begins), |fault| turns(fault, Turn::Ends));
        let (concern, fault) = match *self {
            Self::Crash { server } | Self::Kill { server } => (Server(server), begins(Fault::Crash)),
            Self::Restart { server } => (Server(server), ends(Fault::Crash)),
            Self::CrashAfter { server, .. } => (Server(server), begins(Fault::ComingCrash)),
            Self::Pause { server } => (Server(server), begins(Fault::Pause)),
            Self::Resume { server } => (Server(server), ends(Fault::Pause)),

            Self::Cut { from, to, both } => (Link { from, to, both }, begins(Fault::Cut)),
            Self::Heal { from, to, both } => (Link { from, to, both }, ends(Fault::Cut)),
            Self::Isolate { server } => (Server(server), begins(Fault::Cut)),
            Self::Partition { .. } => (Cluster, begins(Fault::Cut)),
            Self::HealAll => (Cluster, ends(Fault::Cut)),
            Self::Clog { from, to, both } => (Link { from, to, both }, begins(Fault::Clog)),
            Self::Unclog { from, to, both } => (Link { from, to, both }, ends(Fault::Clog)),
            Self::SetLink { from, to, both, ref settings } => {
                (Link { from, to, both }, Some((Fault::LinkSettings, Deciding::Link(settings))))
            }
            Self::SetAllLinks { ref settings } => (Cluster, Some((Fault::LinkSettings, Deciding::Link(settings)))),
            Self::Filter { from, to, both, ref classes } => {
                (Link { from, to, both }, turns(Fault::Filter, Turn::ends_if(classes.is_empty())))
            }
            Self::Delay { from, to, both, ref classes, .. } => {
                (Link { from, to, both }, turns(Fault::Delay, Turn::ends_if(classes.is_empty())))
            }
            Self::Attack { from, to, .. } => (Link { from, to, both: false }, begins(Fault::Attack)),
            Self::Packet { packet, act } => (Packet(packet), turns(Fault::Packet, turn_of_packet(act))),

            Self::Wipe { server } => (Server(server), begins(Fault::Wipe)),
            Self::FlipBit { server, .. } => (Server(server), begins(Fault::Damage)),
            Self::SetDisk { server, ref settings } => {
                (Server(server), Some((Fault::DiskSettings, Deciding::Disk(settings))))
            }
            Self::SetClock { server, drift_ppm } => {
                (Server(server), turns(Fault::Drift, Turn::ends_if(drift_ppm == 0)))
            }
            Self::JumpClock { server, by_us: ..0 } => (Server(server), begins(Fault::ClockJump)),
            Self::JumpClock { server, .. } => (Server(server), turns(Fault::ClockJump, Turn::BeginsOrEnds)),
            Self::MakeMistakes { server, mistakes } => {
                (Server(server), Some((Fault::Mistakes, Deciding::Rules(mistakes))))
            }
            Self::Configure { server, ref settings } => {
                (Server(server), Some((Fault::Mistakes, Deciding::RulesInSettings(settings.mistakes))))
            }

            Self::TimeOut { server }
            | Self::ChangeMembership { server, .. }
            | Self::LeaveJoint { server }
            | Self::Transfer { server, .. }
            | Self::ForgetLeader { server }
            | Self::Compact { server }
            | Self::RequestSnapshot { server } => (Server(server), None),
            Self::AddServer | Self::Protect { .. } => (Cluster, None),
            Self::Request { .. }
            | Self::Requests { .. }
            | Self::Enqueue { .. }
            | Self::GiveUp { .. }
            | Self::SetRetries { .. }
            | Self::ChangeLocally { .. } => (Client, None),
        };
        Description { concern, fault }
    }

    /// Whether the command only uses the cluster, and changes no server or link.
    pub(crate) fn is_of_client(&self) -> bool {
        self.describe().concern == Concern::Client
    }
}

const fn turn_of_packet(act: PacketAct) -> Turn {
    match act {
        PacketAct::Drop | PacketAct::Double | PacketAct::Hold | PacketAct::Delay(_) => Turn::Begins,
        PacketAct::Release => Turn::Ends,
        // A travelling message overtakes others, but a held message is only no longer late.
        PacketAct::Deliver => Turn::BeginsOrEnds,
    }
}

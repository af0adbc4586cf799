//! Named mixes of faults.

use alloc::string::String;
use core::fmt;
use core::str::FromStr;

use serde::{Deserialize, Serialize};

use super::dice::Dice;
use crate::model::rule::Rule;
use crate::model::text::commas;
use crate::trial::Broken;

/// The faults that a run includes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Profile {
    /// No faults, only client requests.
    Calm,
    /// Links lose, duplicate, delay and reorder packets, have little bandwidth, or stall.
    Lossy,
    /// Links are cut in one or both directions, and the network splits into groups.
    Partitions,
    /// Servers crash and restart.
    Crashes,
    /// Disks are slow, stall, fill up and tear writes. Servers crash while they write.
    SlowDisks,
    /// Individual packets are dropped, duplicated, held, delayed or delivered at once. Elections are forced.
    ByHand,
    /// Processes pause, or crash between two outputs of their node.
    Processes,
    /// Clocks drift and jump.
    Clocks,
    /// Servers are added and removed, memberships change, and leaders transfer their leadership.
    Members,
    /// A minority of the disks breaks, by flipped bits or completely. New servers replace the affected ones.
    BrokenDisks,
    /// Every fault that Raft survives, in a mix that each seed draws.
    #[default]
    Chaos,
    /// Disks lie about durability, bits flip, and disks are wiped while their servers stay in the cluster. Committed
    /// entries may be lost, and the checks must report it.
    Losses,
    /// Clients read the state of any server, however old. They may see old values, and the checks must report it.
    StaleReads,
    /// Attackers read, change, repeat and forge messages. All messages travel through the secure channel.
    Attackers,
}

/// A kind of fault that a profile turns on or off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Trouble {
    /// Links that lose, duplicate, delay or reorder packets.
    Links,
    /// Cut links and network partitions.
    Cuts,
    /// Crashes and restarts.
    Crashes,
    /// Slow, stalled and full disks.
    Disks,
    /// Faults of individual packets.
    Packets,
    /// Forced elections.
    Elections,
    /// Processes that pause, or crash between two outputs.
    Processes,
    /// Clocks that drift and jump.
    Clocks,
    /// Membership changes and leadership transfers.
    Members,
    /// Disks that break permanently. Their servers are replaced.
    BrokenDisks,
    /// Disks that lose durable data while their servers stay in the cluster.
    Losses,
    /// Reads that may return old values.
    StaleReads,
    /// Hosts that batch inputs, block on writes, apply entries on another thread, or send snapshots in small chunks.
    Hosts,
    /// Messages that arrive a second time, much later.
    LateCopies,
    /// Servers with different settings and priorities.
    Settings,
}

/// A set of [`Trouble`]s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Mix(u32);

/// The error for an unknown profile name.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[error("there is no profile `{given}`; the profiles are {}", commas(Profile::ALL))]
pub struct UnknownProfile {
    /// The given name.
    pub given: String,
}

impl Profile {
    /// All profiles.
    pub const ALL: [Self; 14] = [
        Self::Calm,
        Self::Lossy,
        Self::Partitions,
        Self::Crashes,
        Self::SlowDisks,
        Self::ByHand,
        Self::Processes,
        Self::Clocks,
        Self::Members,
        Self::BrokenDisks,
        Self::Chaos,
        Self::Losses,
        Self::StaleReads,
        Self::Attackers,
    ];

    /// Returns the profile's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Calm => "calm",
            Self::Lossy => "lossy",
            Self::Partitions => "partitions",
            Self::Crashes => "crashes",
            Self::SlowDisks => "slow-disks",
            Self::ByHand => "by-hand",
            Self::Processes => "processes",
            Self::Clocks => "clocks",
            Self::Members => "members",
            Self::BrokenDisks => "broken-disks",
            Self::Chaos => "chaos",
            Self::Losses => "losses",
            Self::StaleReads => "stale-reads",
            Self::Attackers => "attackers",
        }
    }

    /// Returns a one-sentence description.
    #[must_use]
    pub const fn statement(self) -> &'static str {
        match self {
            Self::Calm => "No faults: clients send requests, and nothing goes wrong.",
            Self::Lossy => "Links lose, duplicate, delay and reorder messages, have short queues, or stall.",
            Self::Partitions => "Links are cut in one or both directions, and partitions split the network.",
            Self::Crashes => "Servers crash and restart.",
            Self::SlowDisks => "Disks are slow, stall, fill up and tear writes, and servers crash during writes.",
            Self::ByHand => {
                "Single messages are dropped, duplicated, held or delayed, and election timers expire early."
            }
            Self::Processes => "Processes pause, or stop between any two actions.",
            Self::Clocks => "Clocks drift and jump.",
            Self::Members => "Servers are added and removed, and leaders transfer their leadership.",
            Self::BrokenDisks => {
                "A minority of the disks breaks, and new servers replace the servers with broken disks."
            }
            Self::Chaos => "All of the faults above, in a different mix for each seed.",
            Self::Losses => "Disks lose durable data. Committed entries may be lost, but no other rule may be broken.",
            Self::StaleReads => "Clients read unchecked. They may see old values, but no other rule may be broken.",
            Self::Attackers => "Attackers read, change, repeat and forge messages, but the servers encrypt them.",
        }
    }

    /// Draws the faults of a seed. [`Self::Chaos`] leaves some out, because a fault that is always present can hide a
    /// failure.
    pub(super) fn mix(self, dice: &mut Dice) -> Mix {
        let some: &[Trouble] = match self {
            Self::Calm => &[],
            Self::Lossy => &[Trouble::Links],
            Self::Partitions => &[Trouble::Cuts],
            Self::Crashes => &[Trouble::Crashes],
            Self::SlowDisks => &[Trouble::Disks, Trouble::Crashes],
            Self::ByHand => &[Trouble::Packets, Trouble::Elections],
            Self::Processes => &[Trouble::Processes],
            Self::Clocks => &[Trouble::Clocks],
            Self::Members => &[Trouble::Members],
            Self::BrokenDisks => &[Trouble::BrokenDisks, Trouble::Crashes],
            Self::Chaos => &Trouble::SURVIVED,
            Self::Losses => &[Trouble::Losses, Trouble::Crashes, Trouble::Disks, Trouble::Elections],
            Self::StaleReads => &[Trouble::StaleReads, Trouble::Cuts, Trouble::Crashes],
            Self::Attackers => &[Trouble::Cuts, Trouble::Elections],
        };
        let drawn = |trouble: &Trouble| (self != Self::Chaos || dice.percent(60)).then_some(*trouble);
        let mix = Mix(some.iter().filter_map(drawn).fold(0, |bits, trouble| bits | 1 << trouble as u32));
        // A minority of the disks breaks. That needs a cluster whose membership does not change otherwise.
        let both = mix.has(Trouble::Members) && mix.has(Trouble::BrokenDisks);
        if both { mix.without(dice.one_of(&[Trouble::Members, Trouble::BrokenDisks])) } else { mix }
    }

    /// Whether this profile expects the finding `broken`, because it includes faults that Raft does not survive.
    #[doc(hidden)]
    #[must_use]
    pub fn forgives(self, broken: Broken) -> bool {
        let rules: &[Rule] = match self {
            // A server that lost its vote may vote twice. A server that lost its term may go back to an earlier one. The
            // only server of a cluster may then lead that term again, with other entries.
            Self::Losses => &[Rule::CommittedIsDurable, Rule::OneVotePerTerm, Rule::NothingGoesBack, Rule::LogMatching],
            Self::StaleReads => &[Rule::Linearizability],
            _ => &[],
        };
        rules.iter().any(|&rule| broken == Broken::Rule(rule))
    }
}

impl Trouble {
    /// The faults that Raft survives.
    const SURVIVED: [Self; 13] = [
        Self::Links,
        Self::Cuts,
        Self::Crashes,
        Self::Disks,
        Self::Packets,
        Self::Elections,
        Self::Processes,
        Self::Clocks,
        Self::Members,
        Self::BrokenDisks,
        Self::Hosts,
        Self::LateCopies,
        Self::Settings,
    ];
}

impl Mix {
    pub(super) const fn has(self, trouble: Trouble) -> bool {
        self.0 & (1 << trouble as u32) != 0
    }

    pub(super) const fn with(self, trouble: Trouble) -> Self {
        Self(self.0 | 1 << trouble as u32)
    }

    pub(super) const fn without(self, trouble: Trouble) -> Self {
        Self(self.0 & !(1 << trouble as u32))
    }
}

impl FromStr for Profile {
    type Err = UnknownProfile;

    fn from_str(given: &str) -> Result<Self, UnknownProfile> {
        let found = Self::ALL.into_iter().find(|profile| profile.name() == given);
        found.ok_or_else(|| UnknownProfile { given: given.into() })
    }
}

impl fmt::Display for Profile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

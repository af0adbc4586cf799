//! The topics of scenarios.

use core::fmt;

use serde::{Deserialize, Serialize};

use crate::model::command::Command;
use alloc::vec::Vec;

/// The topic of a scenario. Readers first choose a topic, then a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Group {
    /// Elections, logs and commitment: chapter 3 of the dissertation.
    #[default]
    Basics,
    /// Membership changes: chapter 4.
    Membership,
    /// Snapshots: chapter 5.
    Snapshots,
    /// Client interaction: chapter 6.
    Clients,
    /// Elections that happen too often, or not at all: chapter 9.
    Elections,
    /// Networks with partial failures.
    Networks,
    /// Disks that are slow or lose data: chapter 10, and the durability that Raft relies on.
    Disks,
    /// Attackers on the network. Raft alone does not protect against them.
    Attacks,
    /// Data that the servers change without Raft, and merge later.
    Merging,
    /// Mistakes that servers make on purpose. These scenarios are not in the table.
    Mistakes,
    /// The lessons of the course. They consist of beats and questions.
    Course,
    /// The exercises after the course.
    Exam,
}

impl Group {
    /// All topics, in the order in which they are best learned.
    pub const ALL: [Self; 12] = [
        Self::Course,
        Self::Exam,
        Self::Basics,
        Self::Membership,
        Self::Snapshots,
        Self::Clients,
        Self::Elections,
        Self::Networks,
        Self::Disks,
        Self::Attacks,
        Self::Merging,
        Self::Mistakes,
    ];

    /// Returns the display name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Basics => "The basic algorithm",
            Self::Membership => "Changing the membership",
            Self::Snapshots => "Snapshots",
            Self::Clients => "Clients",
            Self::Elections => "Elections in practice",
            Self::Networks => "Half-broken networks",
            Self::Disks => "Disks",
            Self::Attacks => "Attackers",
            Self::Merging => "Without consensus",
            Self::Mistakes => "Mistakes",
            Self::Course => "The course",
            Self::Exam => "The exam",
        }
    }
}

impl fmt::Display for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Group {
    /// Returns the topic of a run with these commands. If several topics match, an order of precedence decides.
    pub(super) fn of<'a>(commands: impl Iterator<Item = &'a Command>) -> Self {
        let groups: Vec<Self> = commands.map(about).collect();
        let order = [
            Self::Attacks,
            Self::Merging,
            Self::Membership,
            Self::Snapshots,
            Self::Disks,
            Self::Networks,
            Self::Elections,
            Self::Clients,
        ];
        order.into_iter().find(|group| groups.contains(group)).unwrap_or(Self::Basics)
    }
}

const fn about(command: &Command) -> Group {
    match command {
        Command::AddServer | Command::ChangeMembership { .. } | Command::LeaveJoint { .. } => Group::Membership,
        Command::Compact { .. } | Command::RequestSnapshot { .. } => Group::Snapshots,
        Command::Wipe { .. } | Command::SetDisk { .. } | Command::FlipBit { .. } => Group::Disks,
        Command::Cut { .. }
        | Command::Heal { .. }
        | Command::Partition { .. }
        | Command::HealAll
        | Command::SetLink { .. }
        | Command::SetAllLinks { .. }
        | Command::Isolate { .. }
        | Command::Clog { .. }
        | Command::Unclog { .. }
        | Command::Filter { .. }
        | Command::Delay { .. }
        | Command::Packet { .. } => Group::Networks,
        Command::Attack { .. } | Command::Protect { .. } => Group::Attacks,
        Command::ChangeLocally { .. } => Group::Merging,
        Command::Transfer { .. }
        | Command::ForgetLeader { .. }
        | Command::SetClock { .. }
        | Command::JumpClock { .. } => Group::Elections,
        Command::SetRetries { .. } | Command::GiveUp { .. } => Group::Clients,
        Command::Crash { .. }
        | Command::Kill { .. }
        | Command::CrashAfter { .. }
        | Command::Restart { .. }
        | Command::Pause { .. }
        | Command::Resume { .. }
        | Command::TimeOut { .. }
        | Command::Configure { .. }
        | Command::MakeMistakes { .. }
        | Command::Request { .. }
        | Command::Enqueue { .. }
        | Command::Requests { .. } => Group::Basics,
    }
}

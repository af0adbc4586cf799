//! The status of a server.

use std::fmt;

use raftarium_core::{NodeId, Role};
use serde::{Deserialize, Serialize};

/// The state of a server and of its cluster, as far as the server knows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Status {
    /// The number of the server.
    pub id: u64,
    /// The number of the cluster.
    pub cluster: u64,
    /// The role of the server.
    pub role: Role,
    /// Whether the cluster has removed the server.
    pub is_removed: bool,
    /// The leader, as far as this server knows.
    pub leader: Option<u64>,
    /// The current term.
    pub term: u64,
    /// The last entry of the log.
    pub last: u64,
    /// The last entry that is durable on this server.
    pub durable: u64,
    /// The last entry that is committed, as far as this server knows.
    pub committed: u64,
    /// The last entry that this server has applied.
    pub applied: u64,
    /// The last entry that the newest snapshot covers.
    pub snapshot: u64,
    /// The time of the cluster, in milliseconds since 1970.
    pub time_ms: u64,
    /// The calls of this program that wait for an answer.
    pub waiting: usize,
    /// The members of the cluster.
    pub members: Vec<Member>,
    /// The [version](crate::StateMachine::VERSION) that is in force, as far as this server has applied the log.
    #[serde(default)]
    pub version: u32,
    /// The version of this server's program.
    #[serde(default)]
    pub program_version: u32,
    /// Why this server applies no more entries. It still votes, and stores the log.
    #[serde(default)]
    pub halted: Option<String>,
    /// The other members that apply no more entries. Only the leader knows all of them.
    #[serde(default)]
    pub halted_members: Vec<u64>,
    /// The members whose program has a lower version than this server's. Only the leader knows all of them.
    #[serde(default)]
    pub older_members: Vec<u64>,
    /// The members that had other data than this server at their last [comparison](crate::Options::compare_every).
    #[serde(default)]
    pub differing_members: Vec<u64>,
    /// Everything that needs the attention of an operator. Only the leader knows the problems of all members.
    #[serde(default)]
    pub problems: Vec<Problem>,
}

/// Something that is wrong at the moment. Elections, restarts and upgrades cause problems that end by themselves, so alert only
/// on a problem that lasts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Problem {
    /// The kind, which is also the label of the metric `raftarium_problems`: `no_leader`, `elections`, `silent`, `behind`,
    /// `lost_data`, `halted`, `stuck`, `differs`, `snapshots`, `slow_disk`, `clock`, `upgrade` or `removed`. It is a text,
    /// because a server with a later release can report other kinds.
    pub kind: String,
    /// The number of the server that has the problem.
    pub server: u64,
    /// What is wrong, and what to do. The wording can change between releases.
    pub text: String,
}

macro_rules! kinds {
    ($($kind:ident $name:literal,)*) => {
        /// The kinds of problems that this release reports. `server/problems.rs` defines when each kind occurs.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(crate) enum ProblemKind {
            $($kind,)*
        }

        impl ProblemKind {
            pub(crate) const ALL: &[Self] = &[$(Self::$kind,)*];

            pub(crate) const fn name(self) -> &'static str {
                match self {
                    $(Self::$kind => $name,)*
                }
            }
        }
    };
}

kinds! {
    NoLeader "no_leader",
    Elections "elections",
    Silent "silent",
    Behind "behind",
    LostData "lost_data",
    Halted "halted",
    Stuck "stuck",
    Differs "differs",
    Snapshots "snapshots",
    SlowDisk "slow_disk",
    Clock "clock",
    Upgrade "upgrade",
    Removed "removed",
}

impl Problem {
    pub(crate) fn new(kind: ProblemKind, server: NodeId, text: String) -> Self {
        Self { kind: kind.name().into(), server: server.0, text }
    }

    pub(crate) fn is(&self, kind: ProblemKind) -> bool {
        self.kind == kind.name()
    }
}

impl Status {
    /// Whether this status reports a problem of this kind for this server.
    pub(crate) fn reports(&self, kind: ProblemKind, server: u64) -> bool {
        self.problems.iter().any(|problem| problem.is(kind) && problem.server == server)
    }
}

/// A member of a cluster, as its leader knows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Member {
    /// The number of the server.
    pub id: u64,
    /// Its address for the other servers.
    pub address: String,
    /// The [info](crate::Peer::info) of the server.
    pub info: String,
    /// Whether the server votes. Otherwise, it only gets the log.
    pub is_voter: bool,
    /// The entries that it lacks. Only the leader knows this.
    pub behind: Option<u64>,
    /// The time since its last answer, in milliseconds. Only the leader knows this. If the member has never answered this
    /// leader, the time counts from the election, or from when the member was added.
    pub silent_ms: Option<u64>,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{} ({}): {}", self.server, self.kind, self.text)
    }
}

impl fmt::Display for Status {
    /// Writes a table for people.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let leader = self.leader.map_or_else(|| "no leader is known".into(), |leader| format!("S{leader} leads"));
        let removed = if self.is_removed { ", removed from the cluster" } else { "" };
        writeln!(f, "S{}{removed}; {leader} in term {}", self.id, self.term)?;
        writeln!(f, "log: entry {}, committed {}, applied {}", self.last, self.committed, self.applied)?;
        if self.program_version > 0 {
            writeln!(f, "version {} is in force; this program has version {}", self.version, self.program_version)?;
        }
        // A server with an earlier release reports its halt, but no problems.
        if let Some(why) = &self.halted
            && !self.reports(ProblemKind::Halted, self.id)
        {
            writeln!(f, "it applies no more entries: {why}")?;
        }

        for member in &self.members {
            write!(
                f,
                "S{:<4}{:<8}{:<24}",
                member.id,
                if member.is_voter { "votes" } else { "learns" },
                member.address
            )?;
            let silent = member.silent_ms.filter(|silent| *silent >= 1_000);
            match (member.behind, silent) {
                _ if self.halted_members.contains(&member.id) => write!(f, "applies no more entries")?,
                (_, Some(silent)) => write!(f, "silent for {} s", silent / 1_000)?,
                _ if self.reports(ProblemKind::LostData, member.id) => write!(f, "has lost data")?,
                (Some(0), _) => write!(f, "up to date")?,
                (Some(behind), _) => write!(f, "{behind} entries behind")?,
                (None, _) => {}
            }
            if self.older_members.contains(&member.id) {
                write!(f, " (older program)")?;
            }
            if self.differing_members.contains(&member.id) {
                write!(f, " (other data)")?;
            }
            writeln!(f, "{}{}", if member.info.is_empty() { "" } else { "  " }, member.info)?;
        }

        self.problems.iter().try_for_each(|problem| writeln!(f, "problem of {problem}"))
    }
}

//! The status of a server.

use std::fmt;

use raftarium_core::Role;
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
    /// The time since its last answer, in milliseconds. Only the leader knows this.
    pub silent_ms: Option<u64>,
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
        self.halted.iter().try_for_each(|why| writeln!(f, "it applies no more entries: {why}"))?;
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
                (_, Some(silent)) => write!(f, "silent for {} s", silent / 1_000)?,
                _ if self.halted_members.contains(&member.id) => write!(f, "applies no more entries")?,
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
        Ok(())
    }
}

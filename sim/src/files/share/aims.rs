//! The field `aims` of a stored comparison: the actions that chose their servers by role, such as "Crash the leader".
//!
//! Such an action has other commands in each cluster. The run has those of the first cluster, and this field has those of
//! the second cluster. A stored comparison therefore doesn't depend on the way in which a later version chooses servers.

use alloc::vec::Vec;

use raftarium_core::Instant;
use serde::{Deserialize, Serialize};

use crate::model::command::Timed;

/// The rule by which an action chooses its servers in a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Aim {
    /// Sends its requests and its changes to the leader, and forges messages in the leader's name.
    Leader,
    /// Crashes servers that don't lead.
    Followers,
    /// Sells tickets at one server on each side of a partition.
    Sellers,
    /// Crashes the leader.
    CrashLeader,
    /// Cuts all links of the leader.
    IsolateLeader,
    /// Cuts off the leader with a minority.
    Split,
    /// Crashes the leader, and splits the next vote.
    SplitVote,
    /// Ends all faults.
    Heal,
    /// Takes a snapshot on each server that can.
    Snapshots,
}

/// An action with an [`Aim`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Aimed {
    /// The rule.
    pub aim: Aim,
    /// The time of the action's first command in the first cluster. It may have none there.
    pub first: Instant,
    /// The time of its last command there.
    pub last: Instant,
    /// The commands that the second cluster gets instead. `None` until that cluster has reached the action.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second: Option<Vec<Timed>>,
}

#[derive(Deserialize)]
struct Top {
    aims: Vec<Aimed>,
}

/// Reads the field from the JSON text of a valid run.
pub(crate) fn in_json(text: &str) -> Vec<Aimed> {
    serde_json::from_str::<Top>(text).map_or(Vec::new(), |top| top.aims)
}

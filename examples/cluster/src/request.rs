//! The requests of clients, and the answers of servers.

use bytes::Bytes;
use raftarium::Address;
use raftarium_core::NodeId;
use raftarium_core::sessions::SessionId;
use serde::{Deserialize, Serialize};

use crate::store::Response;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Request {
    /// Append an encoded envelope to the log.
    Propose(Bytes),
    /// Read the current value of a key.
    Get(String),
    /// Describe this server and its data, which may be old.
    Dump,
    /// Change the members step by step: `old` leaves, and `new` joins with this address.
    ChangeMembers { old: Option<NodeId>, new: Option<(NodeId, Address)> },
    /// Requests travel by position, so an unused request stays.
    Unused4,
    /// Change the priority of this server in elections.
    Prioritize(u32),
    /// Compare the data of all servers.
    Compare,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Answer {
    Applied(Applied),
    Value(Option<String>),
    /// A text for the user.
    Text(String),
    /// The members are as wanted. These are the voters.
    Voters(Vec<NodeId>),
    /// Answers travel by position, so these two unused answers stay.
    Unused4,
    Unused5,
    /// The server cannot answer now, or cannot tell the outcome. The client can ask again, here or elsewhere.
    Again(String),
    /// The request has failed, and will never take effect.
    Refused(String),
    /// Some servers have not reported their data, so nobody can tell whether it is the same.
    Unsure(String),
}

/// The result of an entry that a client has proposed.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Applied {
    Opened(SessionId),
    Answered(Response),
    /// The session is closed, or nobody waits for the answer.
    Done,
    Refused(String),
}

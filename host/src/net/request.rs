//! Requests between servers. The leader answers most of them.
//!
//! Servers of different releases work together, so new variants come last, and unused variants keep their positions. Most
//! replies travel in the named encoding, so their variants also keep their names.

use bytes::Bytes;
use raftarium_core::{LogIndex, NodeId};
use serde::{Deserialize, Serialize};

use crate::error::Error;
use crate::peer::Peer;
use crate::state::Applied;
use crate::state::any::AnyAnswer;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Request {
    /// Append this encoded envelope to the log, with the leader's time.
    Propose(Bytes),
    /// Take the next step towards a cluster without `old` and with `new`.
    ChangeMembers { old: Option<NodeId>, new: Option<(NodeId, Peer)> },
    /// Return the hash of the state at the last mark.
    Hash,
    /// Take the next step towards a cluster with this learner.
    AddLearner(NodeId, Peer),
    /// Take the next step until `to` leads, or else any server but `from`. The reply names the leader as its only voter.
    HandOver { from: Option<NodeId>, to: Option<NodeId> },
    /// Reply with a refusal if your program can't read this command.
    Vet(Bytes),
}

impl Request {
    /// Returns the approximate number of its bytes.
    pub(crate) const fn len(&self) -> usize {
        match self {
            Self::Propose(bytes) | Self::Vet(bytes) => bytes.len(),
            Self::ChangeMembers { .. } | Self::Hash | Self::AddLearner(..) | Self::HandOver { .. } => 64,
        }
    }
}

/// A request or an answer between two servers. A frame has a list of them.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Parcel {
    /// A request with a number, which the sender chooses.
    Request(u64, Request),
    /// The encoded answer to that request.
    Reply(u64, Bytes),
}

impl Parcel {
    /// Returns the approximate number of its bytes.
    pub(crate) const fn len(&self) -> usize {
        match self {
            Self::Request(_, request) => request.len(),
            Self::Reply(_, reply) => reply.len(),
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Reply<A = AnyAnswer> {
    Applied(Result<Applied<A>, Error>),
    /// The members are as wanted. These are the voters.
    Voters(Vec<NodeId>),
    /// The server has no hash. The value is always `None`.
    Hash(Option<(LogIndex, u64)>),
    /// The server cannot answer now, or cannot tell the outcome. Ask again, here or elsewhere.
    Again(String),
    /// The request has failed, and will never take effect.
    Refused(String),
    Unused5,
    Unused6,
    /// The reply can't travel to this program, for this reason. If it has the answer to a command, then the asker's own state
    /// machine has that answer, too.
    Unreadable(String),
    Unused8,
    /// The last mark, and the hash of the state there. Another way of hashing needs another variant, so that no server compares two
    /// kinds of hashes.
    OrderedDigest(LogIndex, u64),
}

impl<A> Reply<A> {
    /// Converts the answer of the state machine, if the reply has one.
    pub(crate) fn map_answer<B>(self, convert: fn(A) -> B) -> Reply<B> {
        match self {
            Self::Applied(result) => Reply::Applied(result.map(|applied| match applied {
                Applied::Opened(session) => Applied::Opened(session),
                Applied::Answered(answer) => Applied::Answered(convert(answer)),
                Applied::Done => Applied::Done,
            })),
            Self::Voters(voters) => Reply::Voters(voters),
            Self::Hash(hash) => Reply::Hash(hash),
            Self::Again(why) => Reply::Again(why),
            Self::Refused(why) => Reply::Refused(why),
            Self::Unused5 => Reply::Unused5,
            Self::Unused6 => Reply::Unused6,
            Self::Unreadable(why) => Reply::Unreadable(why),
            Self::Unused8 => Reply::Unused8,
            Self::OrderedDigest(index, hash) => Reply::OrderedDigest(index, hash),
        }
    }
}

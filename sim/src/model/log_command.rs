//! A client's request as the bytes of a log entry.

use alloc::vec::Vec;

use bytes::Bytes;
use raftarium_core::sessions::{Envelope, Request, Sequence, SessionId};
use serde::{Deserialize, Serialize};

use crate::model::encode;
use crate::model::op::Op;

/// A client's request in a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum LogCommand {
    /// An operation without a session. Every copy in the log is applied.
    Plain(Op),
    /// A request of a session: to open it, or to apply an operation once.
    Session(Envelope),
}

#[derive(Serialize, Deserialize)]
enum Stored {
    Plain(Op),
    Session(Vec<u8>),
}

impl LogCommand {
    /// Returns the request to open a session.
    pub(crate) fn open() -> Self {
        Self::Session(Request::Open.into())
    }

    /// Returns a session's command with the given sequence number.
    pub(crate) fn once(session: SessionId, sequence: Sequence, answered_below: Sequence, op: &Op) -> Self {
        let command = op.encode();
        Self::Session(Request::Command { session, sequence, answered_below, command }.into())
    }

    pub(crate) fn encode(&self) -> Bytes {
        let stored = match self {
            Self::Plain(op) => Stored::Plain(op.clone()),
            Self::Session(envelope) => Stored::Session(envelope.encode().to_vec()),
        };
        bytes_of(&stored)
    }

    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        Some(match postcard::from_bytes(bytes).ok()? {
            Stored::Plain(op) => Self::Plain(op),
            Stored::Session(bytes) => Self::Session(Envelope::decode(Bytes::from(bytes)).ok()?),
        })
    }

    pub(crate) const fn opens_session(&self) -> bool {
        matches!(self, Self::Session(Envelope { request: Request::Open, .. }))
    }

    /// Returns the operation, if there is one.
    pub(crate) fn op(&self) -> Option<Op> {
        match self {
            Self::Plain(op) => Some(op.clone()),
            Self::Session(Envelope { request: Request::Command { command, .. }, .. }) => Op::decode(command),
            Self::Session(_) => None,
        }
    }
}

impl Op {
    pub(crate) fn encode(&self) -> Bytes {
        bytes_of(self)
    }

    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        postcard::from_bytes(bytes).ok()
    }
}

fn bytes_of(value: &impl Serialize) -> Bytes {
    encode::append(value, Vec::new()).into()
}

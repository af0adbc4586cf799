//! Internal log entries, which make all servers act at the same index.
//!
//! These entries use session 0, which no client can have. Earlier releases therefore refuse them,
//! and continue with the next entry.

use raftarium_core::sessions::{Envelope, Request, Sequence, SessionId};
use raftarium_core::{Entry, LogIndex, Payload};
use serde::{Deserialize, Serialize};

/// The session of these entries.
pub(crate) const SESSION: SessionId = SessionId(LogIndex::ZERO);
/// Their number in the session. Earlier releases let clients use the session by mistake.
const SEQUENCE: Sequence = Sequence(u64::from_be_bytes(*b"control!"));

/// Logs store it, so new variants come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Control {
    /// It only brings a new index and a new time.
    Nothing,
    /// All servers hash their state. Before a switch, they also read it back.
    Mark,
    /// This version of the state machine is in force from here on. Only the logs of earlier releases have this entry.
    Version(u32),
    /// The next entry begins a new history.
    NewHistory,
    /// No member has applied this earlier entry, and all of them skip it.
    Skip(LogIndex),
    /// This version of the state machine and the named encoding are in force from here on. A later version may not apply the
    /// entries before it.
    Switch(u32),
}

/// Returns the request in an entry, with its time. `None` for the entries of Raft itself.
pub(crate) fn envelope(entry: &Entry) -> Option<Envelope> {
    if let Payload::Command(bytes) = &entry.payload { Envelope::decode(bytes.clone()).ok() } else { None }
}

impl Control {
    pub(crate) fn request(self) -> Request {
        if self == Self::Mark {
            return Request::KeepAlive { session: SESSION };
        }
        let command = postcard::to_vec(&self).unwrap_or_default().into();
        Request::Command { session: SESSION, sequence: SEQUENCE, answered_below: SEQUENCE, command }
    }

    /// Whether an entry contains this.
    pub(crate) fn is_in(self, entry: &Entry) -> bool {
        envelope(entry).is_some_and(|envelope| Self::of(&envelope.request) == Some(Ok(self)))
    }

    /// Returns `None` for the request of a client.
    pub(crate) fn of(request: &Request) -> Option<Result<Self, String>> {
        match request {
            Request::KeepAlive { session: SESSION } => Some(Ok(Self::Mark)),
            Request::Command { session: SESSION, sequence: SEQUENCE, command, .. } => {
                Some(postcard::from_bytes(command).map_err(|_| "it comes from a later release of Raftarium".into()))
            }
            _ => None,
        }
    }
}

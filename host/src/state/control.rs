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

/// Whether an entry has a command for the state machine.
pub(crate) fn has_command(entry: &Entry) -> bool {
    matches!(envelope(entry), Some(Envelope { request: Request::Command { session, .. }, .. }) if session != SESSION)
}

/// Returns the entry with which a server has activated `version`, or zero. The server has applied the entries up to `applied`.
///
/// Earlier releases allowed gaps between versions, and the first of them kept the commands of all versions in the log. The
/// program that has passed this entry may therefore repeat the commands before it.
pub(crate) fn activation(entries: &[Entry], version: u32, applied: LogIndex) -> LogIndex {
    let activates = |entry: &&Entry| {
        Control::Version(version).is_in(entry) || entry.id.index <= applied && Control::Switch(version).is_in(entry)
    };
    entries.iter().find(activates).map_or(LogIndex::ZERO, |entry| entry.id.index)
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

#[cfg(test)]
mod tests {
    use raftarium_core::{EntryId, Term};

    use super::*;

    #[test]
    fn only_a_switch_that_this_server_has_passed_lets_a_program_repeat_older_commands() {
        let log = |controls: [Control; 3]| {
            Vec::from_iter((1..).zip(controls).map(|(index, control)| Entry {
                id: EntryId::new(LogIndex(index), Term(1)),
                payload: Payload::Command(Envelope::from(control.request()).encode().into()),
            }))
        };
        let with_gap = log([Control::Switch(0), Control::Mark, Control::Switch(10)]);
        let unconverted = log([Control::Version(1), Control::Version(2), Control::Mark]);

        assert_eq!(activation(&with_gap, 10, LogIndex(3)), LogIndex(3));
        assert_eq!(activation(&with_gap, 10, LogIndex(2)), LogIndex::ZERO, "this server has halted before it");
        assert_eq!(activation(&with_gap, 11, LogIndex(3)), LogIndex::ZERO);
        assert_eq!(activation(&unconverted, 2, LogIndex::ZERO), LogIndex(2));
    }
}

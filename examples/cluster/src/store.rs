//! The state machine: keys with values.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use raftarium::{At, SessionLimits, StateMachine};
use serde::{Deserialize, Serialize};

/// A command of a client.
#[derive(Serialize, Deserialize)]
pub(crate) enum Command {
    Put {
        key: String,
        value: String,
    },
    Incr {
        key: String,
        by: i64,
    },
    /// Changes nothing. The logs of earlier releases can contain it.
    NoteData,
    /// Limits the number of sessions. All servers must have the same limit, so only a log entry can change it.
    LimitSessions(NonZeroU32),
}

/// The answer to a command.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Response {
    Done,
    Total(i64),
    Refused(String),
}

impl StateMachine for Values {
    type Command = Command;
    type Answer = Response;

    fn apply(&mut self, command: Command, _: At) -> Response {
        match command {
            Command::Put { key, value } => {
                self.part_mut(&key).insert(key, value);
                Response::Done
            }
            Command::Incr { key, by } => {
                let value = self.part_mut(&key).entry(key).or_insert_with(|| "0".into());
                let Some(total) = value.parse().ok().and_then(|number: i64| number.checked_add(by)) else {
                    return Response::Refused(format!("`{value}` is not a number that can grow"));
                };
                *value = total.to_string();
                Response::Total(total)
            }
            Command::NoteData | Command::LimitSessions(_) => Response::Done,
        }
    }

    fn copy(&self) -> Option<Self> {
        Some(self.clone())
    }

    fn session_limits() -> SessionLimits {
        SessionLimits {
            sessions_max: NonZeroU32::new(256).expect("not zero"),
            answers_max: NonZeroU32::new(16).expect("not zero"),
            idle_max: Some(Duration::from_secs(60 * 60)),
        }
    }

    fn limit_sessions(command: &Command, limits: &mut SessionLimits) {
        if let Command::LimitSessions(max) = command {
            limits.sessions_max = *max;
        }
    }
}

/// A map that is cheap to copy, because a copy shares all parts with the original. A change copies only the affected
/// part, and only while it is shared. A snapshot can therefore be written from a copy while the original changes.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Values {
    parts: Vec<Arc<BTreeMap<String, String>>>,
}

/// With 90 MB of values, a part has 90 kB. Copying it takes less time than a sync.
const PARTS: usize = 1_024;

impl Default for Values {
    fn default() -> Self {
        Self { parts: vec![Arc::default(); PARTS] }
    }
}

impl Values {
    pub(crate) fn get(&self, key: &str) -> Option<&String> {
        self.parts[part(key)].get(key)
    }

    /// Returns the part to which `key` belongs, for changes.
    fn part_mut(&mut self, key: &str) -> &mut BTreeMap<String, String> {
        Arc::make_mut(&mut self.parts[part(key)])
    }

    /// Returns all keys with their values, sorted by key.
    pub(crate) fn sorted(&self) -> BTreeMap<&String, &String> {
        self.parts.iter().flat_map(|part| part.iter()).collect()
    }
}

fn part(key: &str) -> usize {
    crc32fast::hash(key.as_bytes()) as usize % PARTS
}

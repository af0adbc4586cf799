//! Recognises a text with the members or the status of a cluster, as `etcdctl` and similar programs print them.
//!
//! Such a text is no log, although it can quote a server's error and have the client's warnings. `raftarium advise`
//! reads it. Start scripts print the same lists into real logs, so one line of a server makes the text a log.

use super::line::{Form, Line};
use super::quote::SHOWN;

/// Only a list of members or a status has these words.
const SIGNS: [&str; 22] = [
    ", started, ",
    "PEER ADDRS",
    "PEER URLS",
    "IS LEADER",
    "RAFT INDEX",
    "B, true, ",
    "B, false, ",
    " is healthy: successfully committed",
    " is unhealthy: failed to commit",
    "Failed to get the status of endpoint ",
    "| HEALTH |",
    "[{\"endpoint\":",
    "{\"alarms\":[",
    "NODE MEMBER ALARM",
    "Address Status Type",
    "Port Status Leader",
    " alive server ",
    " 4648 alive ",
    "\"peerURLs\":",
    "\"raftIndex\":",
    "State Voter",
    "Failure Tolerance:",
];
/// The file in which etcd's client writes its warnings.
const CLIENT: &str = "retry_interceptor.go";
/// The number of lines that can come before the list. A search in all lines would slow down large files.
const LINES: u64 = 200;

/// The kind of a text, as far as its lines have shown it.
#[derive(Clone, Debug, Default)]
pub(super) enum Search {
    #[default]
    Open,
    /// The text is a list, and this is its first such line.
    List(String),
    Log,
}

impl Search {
    /// Reads the line with this number.
    pub(super) fn read(&mut self, line: &Line<'_>, number: u64) {
        match self {
            Self::Log => {}
            _ if line.form == Form::Logged && !line.written.contains(CLIENT) => *self = Self::Log,
            Self::Open if number <= LINES => {
                let start: String = line.written.chars().take(SHOWN).collect();
                if is_list(&start) {
                    *self = Self::List(start);
                }
            }
            _ => {}
        }
    }
}

/// Whether a line comes from a list of members or a status.
pub(crate) fn is_list(line: &str) -> bool {
    let line = line.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_alarm = line.starts_with("memberID:") && line.contains(" alarm:");
    is_alarm || SIGNS.iter().any(|sign| line.contains(sign))
}

//! Says what a change of the latency, the loss or the range of the election timeout means.

use core::cmp::Ordering;

use raftarium_core::Settings;

use super::changes::last;
pub use super::changes::{percent, span};
use crate::model::command::Command;
use crate::model::link::LinkSettings;
use crate::model::setup::Setup;
use crate::model::trace::{Record, TraceEvent};

/// The loss of all messages, in parts per million.
const ALL_PPM: u32 = 1_000_000;

/// Returns the meaning of the command in `record`, as a sentence. `None` unless it changes one of the three conditions.
pub(super) fn meaning(record: &Record, records: &[Record], setup: &Setup) -> Option<&'static str> {
    let TraceEvent::Commanded(command) = &record.what else { return None };
    match command {
        Command::Configure { server, settings } => {
            let before = last(record, records, |earlier| match earlier {
                Command::Configure { server: other, settings } if other == server => Some(&**settings),
                _ => None,
            });
            of_timeouts(before.unwrap_or(&setup.raft), settings)
        }
        // A return to the usual links needs no explanation.
        Command::SetAllLinks { settings } if *settings != setup.link => {
            let before = last(record, records, |earlier| match earlier {
                Command::SetAllLinks { settings } => Some(settings),
                _ => None,
            });
            let raft = last(record, records, |earlier| match earlier {
                Command::Configure { settings, .. } => Some(&**settings),
                _ => None,
            });
            of_links(before.unwrap_or(&setup.link), settings, raft.unwrap_or(&setup.raft))
        }
        _ => None,
    }
}

fn of_timeouts(before: &Settings, now: &Settings) -> Option<&'static str> {
    // The simulator chooses the seed and the cluster itself.
    let Settings { election_timeout_max, seed, cluster, .. } = *before;
    if (Settings { election_timeout_max, seed, cluster, ..now.clone() }) != *before {
        return None;
    }

    match now.election_timeout_max.cmp(&election_timeout_max) {
        Ordering::Less => Some("A narrower range makes split votes more likely."),
        Ordering::Greater => Some("A wider range makes split votes rarer, but elections start later."),
        Ordering::Equal => None,
    }
}

fn of_links(before: &LinkSettings, now: &LinkSettings, raft: &Settings) -> Option<&'static str> {
    let latencies = [now.latency_min.cmp(&before.latency_min), now.latency_max.cmp(&before.latency_max)];
    // A candidate needs a round trip within its timeout (§5.6).
    let is_too_slow = now.latency_max * 2 > raft.election_timeout_min;

    Some(match (latencies, now.loss_ppm.cmp(&before.loss_ppm)) {
        _ if now.loss_ppm == ALL_PPM => "No server hears another.",
        ([Ordering::Equal, Ordering::Equal], Ordering::Greater) => "Lost heartbeats can start elections.",
        ([Ordering::Equal, Ordering::Equal], Ordering::Less) => "Fewer messages need a retry.",
        ([Ordering::Equal, Ordering::Equal], _) | (_, Ordering::Less | Ordering::Greater) => return None,
        _ if is_too_slow => "Timers can run out before votes arrive.",
        ([Ordering::Greater, Ordering::Greater], _) => "Commits and elections take longer.",
        ([Ordering::Less, Ordering::Less], _) => "Commits and elections take less time.",
        _ => return None,
    })
}

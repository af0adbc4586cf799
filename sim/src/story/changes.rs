//! Names the settings that a command changes.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::num::NonZeroU64;
use core::time::Duration;

use raftarium_core::{NodeId, Settings};

use super::{list, thousands};
use crate::model::command::Command;
use crate::model::disk::DiskSettings;
use crate::model::link::{LinkSettings, Spread};
use crate::model::paper::Votes;
use crate::model::setup::Setup;
use crate::model::trace::{Record, TraceEvent};

/// Describes the change of settings in `record`, without a full stop.
///
/// The settings before come from earlier commands in `records`, or else from `setup`. If the setup is unknown, it is
/// probably the default one. Returns `None` for other records, and for changes that remain unknown.
pub(super) fn changed(record: &Record, records: &[Record], setup: Option<&Setup>) -> Option<String> {
    let TraceEvent::Commanded(command) = &record.what else { return None };
    let (usual, is_known) = (Setup::default(), setup.is_some());
    let setup = setup.unwrap_or(&usual);
    match command {
        Command::Configure { server, settings } => {
            let before = last(record, records, |earlier| match earlier {
                Command::Configure { server: other, settings } if other == server => Some(&**settings),
                _ => None,
            });
            let is_known = is_known || before.is_some();
            configured(*server, before.unwrap_or(&setup.raft), settings)
                .or_else(|| is_known.then(|| format!("{server} keeps its settings")))
        }
        Command::SetDisk { server, settings } => {
            let before = last(record, records, |earlier| match earlier {
                Command::SetDisk { server: other, settings } if other == server => Some(settings),
                _ => None,
            });
            let subject = format!("The disk of {server}");
            if *settings == setup.disk {
                return Some(format!("{subject} works normally again"));
            }
            now(&subject, &disk(before.unwrap_or(&setup.disk), settings))
        }
        Command::SetLink { from, to, both, settings } => {
            let is_same = |a: &NodeId, b: &NodeId, both: bool| (a, b) == (from, to) || both && (a, b) == (to, from);
            let before = last(record, records, |earlier| match earlier {
                Command::SetLink { from, to, both, settings } if is_same(from, to, *both) => Some(settings),
                Command::SetAllLinks { settings } => Some(settings),
                _ => None,
            });
            link(&subject_link(*from, *to, *both), before, settings, setup)
        }
        Command::SetAllLinks { settings } => {
            let before = last(record, records, |earlier| match earlier {
                Command::SetAllLinks { settings } => Some(settings),
                _ => None,
            });
            link("Each link", before, settings, setup)
        }
        _ => None,
    }
}

/// Returns the name of one direction of a link, or of both, for the start of a sentence.
pub(super) fn subject_link(from: NodeId, to: NodeId, both: bool) -> String {
    if both { format!("The link between {from} and {to}") } else { format!("The link from {from} to {to}") }
}

/// Returns the settings in the last command before `record` for which `settings` finds some.
pub(super) fn last<'a, T>(
    record: &Record,
    records: &'a [Record],
    settings: impl Fn(&'a Command) -> Option<&'a T>,
) -> Option<&'a T> {
    let before = records.partition_point(|earlier| earlier.id < record.id);
    records[..before].iter().rev().find_map(|earlier| match &earlier.what {
        TraceEvent::Commanded(command) => settings(command),
        _ => None,
    })
}

/// Returns `None` if the settings are the same.
fn configured(server: NodeId, before: &Settings, settings: &Settings) -> Option<String> {
    /// A sentence names this many settings, or one more if there are no others.
    const NAMED: usize = 6;
    let values = values(before).into_iter().zip(values(settings));
    let changed: Vec<(&str, String)> = values.filter(|(before, now)| before != now).map(|(_, now)| now).collect();
    Some(match &changed[..] {
        [] => return None,
        [(name, value)] if value == ON || value == OFF => format!("{server} turns {name} {value}"),
        [(name, value)] => format!("{server}’s {name} is now {value}"),
        all => {
            let mut words: Vec<String> = all.iter().map(|(name, value)| format!("{name} {value}")).collect();
            if all.len() > NAMED + 1 {
                words.truncate(NAMED);
                words.push(format!("{} more", all.len() - NAMED));
            }
            format!("{server} gets new settings: {}", list(&words))
        }
    })
}

const ON: &str = "on";
const OFF: &str = "off";

/// Returns the names and values of all settings. Those with the greatest effect come first.
fn values(settings: &Settings) -> Vec<(&'static str, String)> {
    let Settings {
        election_timeout_min,
        election_timeout_max,
        heartbeat_interval,
        max_append_entries,
        max_append_bytes,
        max_in_flight_bytes,
        max_command_bytes,
        max_uncommitted_bytes,
        max_unapplied_bytes,
        clock_drift_ppm_max,
        max_in_flight_appends,
        pre_vote,
        leader_stickiness,
        leases,
        check_quorum,
        changes_need_majority,
        priority,
        backoff_doublings_max,
        no_op_on_election,
        use_reject_hints,
        forward_proposals,
        snapshot_after_entries,
        snapshot_after_bytes,
        keep_compacted_entries,
        // These stay the same, or have a command of their own.
        seed: _,
        cluster: _,
        mistakes: _,
    } = settings;
    let flag = |on: &bool| if *on { ON } else { OFF }.to_owned();
    let number = |number: u64| thousands(number);
    let limit = |limit: &Option<NonZeroU64>| {
        limit.map_or("unlimited".to_owned(), |limit| format!("at most {}", number(limit.get())))
    };

    // The paper's votes are stored as a reserved limit, which is no number to tell. It comes last, so that the
    // other values of two settings still line up without it.
    let has_commit_in_votes = Votes::of(settings) == Votes::WithCommitIndex;
    let uncommitted_bytes = has_commit_in_votes.then(|| ("limit of uncommitted bytes", number(*max_uncommitted_bytes)));
    [
        ("election timeout", span(*election_timeout_min, *election_timeout_max)),
        ("heartbeat interval", time(*heartbeat_interval)),
        ("PreVote", flag(pre_vote)),
        ("CheckQuorum", flag(check_quorum)),
        ("leader stickiness", flag(leader_stickiness)),
        ("leases", flag(leases)),
        ("priority", number((*priority).into())),
        ("the no-op of new leaders", flag(no_op_on_election)),
        ("the check of membership changes", flag(changes_need_majority)),
        ("fast backtracking", flag(use_reject_hints)),
        ("the commit index in votes", flag(&has_commit_in_votes)),
        ("proposal forwarding", flag(forward_proposals)),
        ("log size in entries", limit(snapshot_after_entries)),
        ("log size in bytes", limit(snapshot_after_bytes)),
        ("number of entries kept after a snapshot", number((*keep_compacted_entries).into())),
        ("number of backoff doublings", number((*backoff_doublings_max).into())),
        ("maximum clock drift", percent(*clock_drift_ppm_max)),
        ("limit of entries per message", number((*max_append_entries).into())),
        ("limit of bytes per message", number(*max_append_bytes)),
        ("limit of messages in flight", number((*max_in_flight_appends).into())),
        ("limit of bytes in flight", number(*max_in_flight_bytes)),
        ("limit of bytes per command", number(*max_command_bytes)),
        ("limit of unapplied bytes", number(*max_unapplied_bytes)),
    ]
    .into_iter()
    .chain(uncommitted_bytes)
    .collect()
}

/// Describes the new settings of a disk, as far as they differ. The worst faults come first.
fn disk(before: &DiskSettings, now: &DiskSettings) -> Vec<String> {
    let choose = |on: bool, yes: &str, no: &str| if on { yes } else { no }.to_owned();
    [
        (before.stalled != now.stalled, choose(now.stalled, "finishes no writes", "finishes its writes")),
        (before.full != now.full, choose(now.full, "has no space left", "has free space")),
        (
            (before.sync_min, before.sync_max) != (now.sync_min, now.sync_max),
            format!("takes {} for each sync", span(now.sync_min, now.sync_max)),
        ),
        (
            (before.write_min, before.write_max) != (now.write_min, now.write_max),
            format!("takes {} for each write", span(now.write_min, now.write_max)),
        ),
        (
            before.lies != now.lies,
            choose(now.lies, "confirms writes that are only in its cache", "confirms only durable writes"),
        ),
        (
            before.torn_ppm != now.torn_ppm,
            format!("cuts its last write short in {} of all power failures", percent(now.torn_ppm)),
        ),
    ]
    .into_iter()
    .filter_map(|(differs, words)| differs.then_some(words))
    .collect()
}

fn link(subject: &str, before: Option<&LinkSettings>, now_: &LinkSettings, setup: &Setup) -> Option<String> {
    if *now_ == setup.link {
        return Some(format!("{subject} has its usual latency and loss again"));
    }
    let before = before.unwrap_or(&setup.link);
    let share = |ppm: u32| if ppm == 0 { "no".to_owned() } else { format!("{} of all", percent(ppm)) };
    let limit = |limit: Option<NonZeroU64>| limit.map_or("any number of".to_owned(), |limit| thousands(limit.get()));
    let words = [
        (before.loss_ppm != now_.loss_ppm, format!("loses {} messages", share(now_.loss_ppm))),
        (
            (before.latency_min, before.latency_max) != (now_.latency_min, now_.latency_max),
            format!("delivers messages after {}", span(now_.latency_min, now_.latency_max)),
        ),
        (
            before.spread != now_.spread,
            match now_.spread {
                Spread::Even => "has evenly spread latencies",
                Spread::LongTail => "has a few long latencies",
            }
            .to_owned(),
        ),
        (before.duplicate_ppm != now_.duplicate_ppm, format!("duplicates {} messages", share(now_.duplicate_ppm))),
        (before.overtaking_ppm != now_.overtaking_ppm, format!("reorders {} messages", share(now_.overtaking_ppm))),
        (
            before.bytes_per_second != now_.bytes_per_second,
            format!("carries {} bytes per second", limit(now_.bytes_per_second)),
        ),
        (before.queue_bytes_max != now_.queue_bytes_max, format!("queues {} bytes", limit(now_.queue_bytes_max))),
    ];
    now(subject, &words.into_iter().filter_map(|(differs, words)| differs.then_some(words)).collect::<Vec<_>>())
}

/// Returns the sentence for a change, or `None` if nothing changed.
fn now(subject: &str, changes: &[String]) -> Option<String> {
    (!changes.is_empty()).then(|| format!("{subject} now {}", list(changes)))
}

/// Formats a duration: `400 ms`, `1.9 s`.
pub(super) fn time(duration: Duration) -> String {
    let (number, unit) = parts(duration);
    format!("{number} {unit}")
}

/// Formats a range of durations: `400 ms`, `1 to 1.9 s`, `500 ms to 1 s`.
#[must_use]
pub fn span(min: Duration, max: Duration) -> String {
    let ((low, low_unit), (_, high_unit)) = (parts(min), parts(max));
    match () {
        () if min == max => time(max),
        () if low_unit == high_unit || min.is_zero() => format!("{low} to {}", time(max)),
        () => format!("{} to {}", time(min), time(max)),
    }
}

fn parts(duration: Duration) -> (String, &'static str) {
    let micros = duration.as_micros();
    if micros < 1_000_000 { (decimal(micros, 3), "ms") } else { (decimal(micros, 6), "s") }
}

/// Formats parts per million as a percentage: `10 %`, `33.3 %`.
#[must_use]
pub fn percent(ppm: u32) -> String {
    // More digits would only matter for small shares.
    let ppm = if ppm < 10_000 { ppm } else { (ppm + 500) / 1_000 * 1_000 };
    format!("{} %", decimal(ppm.into(), 4))
}

/// Formats a number of smallest parts with up to `digits` decimals: 1,900 with 3 digits is `1.9`.
fn decimal(number: u128, digits: u32) -> String {
    let one = 10_u128.pow(digits);
    let part = format!("{:0width$}", number % one, width = digits as usize);
    match part.trim_end_matches('0') {
        "" => (number / one).to_string(),
        part => format!("{}.{part}", number / one),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_and_shares_are_short() {
        let ms = Duration::from_millis;
        let spans = [
            (ms(1_000), ms(1_900), "1 to 1.9 s"),
            (ms(500), ms(1_000), "500 ms to 1 s"),
            (ms(0), ms(2_000), "0 to 2 s"),
            (ms(400), ms(400), "400 ms"),
            (Duration::from_micros(500), ms(3), "0.5 to 3 ms"),
        ];
        for (min, max, text) in spans {
            assert_eq!(span(min, max), text);
        }
        for (ppm, text) in [(100_000, "10 %"), (333_333, "33.3 %"), (150, "0.015 %"), (1_000_000, "100 %")] {
            assert_eq!(percent(ppm), text);
        }
    }
}

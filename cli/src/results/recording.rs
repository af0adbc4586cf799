//! Tells the story in the flight recordings of real servers.

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;
use raftarium_sim::core::{Event, Instant, NodeId, StepDownReason};
use raftarium_sim::story::{self, count, list, seconds};
use raftarium_sim::{Record, Replay, Timeline, TraceEvent, Violation};
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::io::recordings::File;
use crate::io::say::{self, Format};

/// The number of events to print before each crash.
const BEFORE_CRASH: usize = 12;
/// The number of records that are kept to describe messages.
const KEPT: usize = 4_096;

/// The outcome in the JSON output.
#[derive(Serialize)]
struct Report<'a> {
    r#type: &'static str,
    servers: Vec<NodeId>,
    /// The time since 1970 at the start, in milliseconds.
    start: Instant,
    until_us: u64,
    events: u64,
    hash: String,
    notes: &'a [String],
    story: Vec<Line>,
    broken: &'a [Violation],
}

/// An event of the story.
#[derive(Serialize)]
struct Line {
    at_us: u64,
    server: Option<NodeId>,
    event: String,
}

/// Replays recordings, and prints their story.
///
/// # Errors
///
/// If the recordings do not open together.
pub(crate) fn run(files: Vec<File>, time: Option<Duration>, format: Format) -> Result<Exit, Error> {
    let given = files.first().map(|(name, _)| name.clone()).unwrap_or_default();
    let replay =
        Timeline::of_recordings(files).map_err(|error| Error::Malformed { given, reason: error.to_string() })?;
    let until = time.map_or(replay.end, |time| replay.end.min(Instant::ZERO + time));
    let mut driver = replay.driver();
    let (mut told, mut recent, mut crashes) = (Vec::new(), Vec::new(), Vec::new());
    driver.run_until(until, |record| {
        if recent.len() >= 2 * KEPT {
            recent.drain(..KEPT);
        }
        recent.push(record.clone());
        if let TraceEvent::Crashed { server, .. } = record.what {
            crashes.push((record.at, server, before(&recent, server)));
        }
        if is_notable(record) {
            let event = story::sentence(record, &recent);
            told.push(Line { at_us: record.at.as_micros(), server: record.what.server(), event });
        }
    });
    let world = driver.world();
    let broken = world.violations();
    let mut servers: BTreeMap<NodeId, ()> = BTreeMap::new();
    servers.extend(told.iter().filter_map(|line| Some((line.server?, ()))));
    let servers: Vec<NodeId> = servers.into_keys().collect();
    let Replay { start, notes, .. } = &replay;
    if format == Format::Json {
        say::json(&Report {
            r#type: "recording",
            servers,
            start: *start,
            until_us: until.as_micros(),
            events: world.steps(),
            hash: world.hash().to_string(),
            notes,
            story: told,
            broken,
        });
    } else {
        let events = count(world.steps(), "event", "events");
        say::line(format_args!("{}: {} from {}, {events}", list(&servers), seconds(until), date(*start)));
        notes.iter().for_each(say::line);
        say::line("");
        told.iter().for_each(|line| tell(Instant::from_micros(line.at_us), &line.event));
        for (at, server, events) in crashes {
            say::line(format_args!("\nThe last events of {server} before its crash at {}:", seconds(at)));
            events.iter().for_each(|(at, event)| tell(*at, event));
        }
        say::line("");
        for Violation { rule, at, story, .. } in broken {
            say::line(format_args!("{}  {} is broken: {story}", seconds(*at), rule.name()));
        }
        if broken.is_empty() {
            say::line("No rule was broken.");
        }
        say::line("To see every message, open the page, and drop these files on the lab.");
    }
    Ok(if broken.is_empty() { Exit::Fine } else { Exit::Found })
}

fn tell(at: Instant, event: &str) {
    say::line(format_args!("  {}  {event}", seconds(at)));
}

/// Returns the last events of a server before its crash, which is the last record.
fn before(records: &[Record], server: NodeId) -> Vec<(Instant, String)> {
    let own = |record: &&Record| record.what.server() == Some(server);
    let mut last: Vec<_> = records.iter().rev().skip(1).filter(own).take(BEFORE_CRASH).collect();
    last.reverse();
    last.into_iter().map(|record| (record.at, story::sentence(record, records))).collect()
}

/// Whether a person who looks for the cause of an outage wants to know this.
const fn is_notable(record: &Record) -> bool {
    match &record.what {
        TraceEvent::Started { .. }
        | TraceEvent::Crashed { .. }
        | TraceEvent::Noted { .. }
        | TraceEvent::Rejected { .. } => true,
        TraceEvent::Node { event, .. } => matches!(
            event,
            Event::ElectionStarted { .. }
                | Event::BecameLeader { .. }
                | Event::LeaderFound { .. }
                | Event::SteppedDown {
                    reason: StepDownReason::QuorumLost
                        | StepDownReason::DiskStalled
                        | StepDownReason::HigherTerm { .. },
                    ..
                }
                | Event::MembershipChanged { .. }
                | Event::SnapshotInstalled { .. }
                | Event::Truncated { .. }
                | Event::PeerLostData { .. }
                | Event::TransferStarted { .. }
                | Event::TransferEnded { .. }
        ),
        _ => false,
    }
}

/// Formats a time since 1970: `2026-12-21 22:51:02 UTC`.
fn date(at: Instant) -> String {
    match Timestamp::from_second((at.as_micros() / 1_000_000).cast_signed()) {
        Ok(time) => time.strftime("%F %T UTC").to_string(),
        Err(_) => "a time after the year 9999".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_those_of_the_calendar() {
        for (seconds, expected) in [
            (0, "1970-01-01 00:00:00 UTC"),
            (951_782_400, "2000-02-29 00:00:00 UTC"),
            (1_798_761_599, "2026-12-31 23:59:59 UTC"),
        ] {
            assert_eq!(date(Instant::from_millis(seconds * 1_000)), expected);
        }
    }
}

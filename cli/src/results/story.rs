//! Explains a finding: the rule, the event, the servers and the chain of causes.

use std::fmt::Write as _;

use raftarium_sim::core::Instant;
use raftarium_sim::story::{self, list};
use raftarium_sim::{Command, Record, RecordId, Timeline, TraceEvent, Trial};

use crate::io::link;
use crate::io::save::Found;
use crate::text::{part, quote};

/// The maximum number of causes to list.
const CAUSES_MAX: usize = 24;
/// The maximum number of commands to list.
const COMMANDS_MAX: usize = 24;

/// Explains the finding in `trial`. Adds a command that replays it, and a link to the page at the address `page`.
pub(crate) fn tell(trial: &Trial, found: &Found, page: &str) -> String {
    let mut text = what_happened(trial, found);
    let Some(link) = link::of(trial, found.finding.at, found.finding.at, page) else {
        let _ = writeln!(text, "\nThe run is too long for a link. Make it shorter with `raftarium shrink`.");
        return text;
    };
    let _ = writeln!(text, "\nReplay it:   raftarium replay {}", quote(&link));
    let _ = writeln!(text, "See it:      {link}");
    if page.is_empty() {
        let _ = writeln!(text, "             (put the address of the page before the link, or set --page)");
    }
    text
}

/// Lists the saved events of a trace, up to the first one that this version does not play.
pub(crate) fn saved_events(records: &[Record], first_missing: RecordId) -> String {
    let mut text = "The saved events, up to this difference (open the file on the page to see all):\n".to_owned();
    let told: Vec<_> = records.iter().take_while(|record| record.id <= first_missing).collect();
    list_of(&mut text, &told, records, CAUSES_MAX);
    text
}

fn what_happened(trial: &Trial, found: &Found) -> String {
    let finding = &found.finding;
    let mut text = String::new();
    // Writing to a string cannot fail.
    let _ = writeln!(text, "{}: {}", finding.broken.name(), finding.broken.statement());
    let _ = writeln!(text, "  ({})", finding.broken.source());
    let timeline = Timeline::replay(trial.run.clone()).map(|mut timeline| {
        timeline.seek(finding.at);
        timeline
    });
    let described = timeline.as_ref().ok().and_then(|timeline| story::violation_after(timeline.world(), finding.after));
    let found_story = described.as_ref().unwrap_or(&finding.story);
    let _ = writeln!(text, "{}  {found_story}", story::seconds(finding.at));
    let _ = writeln!(text, "Servers: {}. Seed: {}. Trace: {}.", list(&finding.servers), found.seed, found.hash);
    let Ok(timeline) = timeline else { return text };

    let records = timeline.all_records();
    let chain = story::chain(&timeline.causes(finding.after), records, timeline.setup());
    let _ = writeln!(text, "\nCauses, and all faults before them:");
    list_of(&mut text, &chain, records, CAUSES_MAX);

    let done: Vec<_> = records.iter().filter(|record| story::is_command(record)).collect();
    let _ = writeln!(text, "\nCommands:");
    let is_request = |record: &&&Record| {
        matches!(record.what, TraceEvent::Commanded(Command::Request { .. } | Command::Requests { .. }))
    };
    let requests = done.iter().filter(is_request).count();
    if done.len() > COMMANDS_MAX && requests > 0 {
        let others: Vec<_> = done.iter().filter(|record| !is_request(record)).copied().collect();
        list_of(&mut text, &others, records, COMMANDS_MAX);
        let _ = writeln!(text, "  … and {requests} client requests");
    } else {
        list_of(&mut text, &done, records, COMMANDS_MAX);
    }
    text
}

/// Appends the last `max` records to `text`, one per line. Consecutive equal sentences share a line.
fn list_of(text: &mut String, told: &[&Record], records: &[Record], max: usize) {
    let mut lines: Vec<(Instant, String, usize)> = Vec::new();
    for record in told {
        let sentence = story::sentence(record, records);
        match lines.last_mut() {
            Some((_, last, times)) if *last == sentence => *times += 1,
            Some(_) | None => lines.push((record.at, sentence, 1)),
        }
    }
    let left_out = lines.len().saturating_sub(max);
    if left_out > 0 {
        let _ = writeln!(text, "  … {left_out} earlier ones");
    }
    for (at, sentence, times) in &lines[left_out..] {
        let more = if *times > 1 { format!(" ({times} times)") } else { String::new() };
        let _ = writeln!(text, "  {}  {}{more}", story::seconds(*at), part(sentence));
    }
}

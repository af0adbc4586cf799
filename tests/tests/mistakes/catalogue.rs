//! The catalogue of mistakes, and the tables that are generated from it.

use std::fs;

use raftarium_sim::core::Mistake;
use raftarium_sim::swarm::Lure;
use serde::{Deserialize, Serialize};

use super::{HUNTS, SEEDS_MAX, TIME, in_repository, shown_name};

const CATALOGUE: &str = "static/mistakes/catalogue.json";
const MUSEUM: &str = "docs/reference/museum.md";
const HUNT_TABLE: &str = "tests/MISTAKES.md";

/// The facts about a mistake that the code doesn't know.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Entry {
    name: String,
    /// The events that lead to the harm.
    schedule: String,
    pub(super) reports: Vec<Report>,
    /// `None` until a hunt has caught the mistake.
    pub(super) hunted: Option<Figures>,
}

/// A public report of the mistake in another project.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Report {
    title: String,
    pub(super) url: String,
}

/// The results of the hunts for a mistake. The last four fields are medians per hunt.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Figures {
    /// The check that fails with `seed`.
    pub(super) finds: String,
    pub(super) seed: u64,
    /// The number of hunts that caught the mistake.
    pub(super) caught: usize,
    pub(super) seeds: u64,
    pub(super) simulated_seconds: u64,
    pub(super) events: u64,
    pub(super) machine_ms: u64,
}

/// Returns the entries, in the order of `Mistake::ALL`.
pub(super) fn read() -> Vec<Entry> {
    let text = fs::read_to_string(in_repository(CATALOGUE)).expect("the catalogue exists");
    let entries: Vec<Entry> = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{CATALOGUE}: {error}"));
    let names: Vec<&str> = entries.iter().map(|entry| entry.name.as_str()).collect();
    assert_eq!(names, Mistake::ALL.map(Mistake::name), "{CATALOGUE} needs one entry for each mistake");
    entries
}

/// Writes the catalogue and its tables.
pub(super) fn write(entries: &[Entry]) {
    let json = serde_json::to_string_pretty(entries).expect("plain data") + "\n";
    for (path, text) in documents(entries).into_iter().chain([(CATALOGUE, json)]) {
        fs::write(in_repository(path), text).expect("it can be written");
    }
}

/// Returns the path and the expected text of each file that has a table.
pub(super) fn documents(entries: &[Entry]) -> [(&'static str, String); 2] {
    [(MUSEUM, museum(entries)), (HUNT_TABLE, hunt_table(entries))]
}

/// Returns the museum with a new table. Keeps the introduction.
fn museum(entries: &[Entry]) -> String {
    const HEAD: &str = "| mistake | schedule | reported in |\n|---|---|---|\n";
    let old = fs::read_to_string(in_repository(MUSEUM)).expect("the museum exists");
    let (introduction, _) = old.split_once(HEAD).unwrap_or_else(|| panic!("{MUSEUM} must end with the table\n{HEAD}"));
    let mut text = format!("{introduction}{HEAD}");
    for (Entry { schedule, reports, .. }, mistake) in entries.iter().zip(Mistake::ALL) {
        let links: Vec<String> = reports.iter().map(|Report { title, url }| format!("[{title}]({url})")).collect();
        let links = if links.is_empty() { "none known".to_owned() } else { links.join(", ") };
        let (run, statement) = (shown_name(mistake), mistake.statement());
        text += &format!("| [`{mistake}`](../../static/mistakes/{run}): {statement} | {schedule} | {links} |\n");
    }
    text
}

fn hunt_table(entries: &[Entry]) -> String {
    let (count, time) = (Mistake::ALL.len(), TIME.as_secs());
    let mut text = format!(
        "# Mistakes, and how soon the fuzzer notices them\n\n\
         For this table, the fuzzer hunts each of the {count} mistakes in `core/src/lab.rs` {HUNTS} times, each time with up to {SEEDS_MAX} new\n\
         seeds. In each seed, all servers make the mistake, and faults occur for {time} simulated seconds. A catch counts only if the\n\
         same run finds nothing without the mistake. If the mistake causes wrong results, a check must notice them. A cluster\n\
         that does not recover is not enough.\n\n\
         The last four columns are medians per hunt. Only the machine seconds, for one core, differ between machines.\n\
         `raftarium fuzz --mistake NAME --time {time}s` hunts a mistake, and `raftarium run static/mistakes/FILE` plays its smallest\n\
         run. `tests/tests/mistakes.rs` generates this file from `{CATALOGUE}`.\n\n\
         | # | mistake | noticed by | faults | seed | caught | seeds | simulated s | events | machine s |\n\
         |---|---|---|---|---|---|---|---|---|---|\n",
    );
    for ((entry, mistake), number) in entries.iter().zip(Mistake::ALL).zip(1..) {
        let Some(Figures { finds, seed, caught, seeds, simulated_seconds, events, machine_ms }) = &entry.hunted else {
            continue;
        };
        let (faults, seconds) = (Lure::of(mistake).name(), *machine_ms as f64 / 1_000.0);
        text += &format!(
            "| {number} | {mistake} | {finds} | {faults} | {seed} | {caught} of {HUNTS} | {seeds} | {simulated_seconds} | {events} | {seconds:.2} |\n"
        );
    }
    text += "\nThe faults that reveal the mistakes:\n\n";
    let mut lures: Vec<Lure> = Mistake::ALL.into_iter().map(Lure::of).collect();
    lures.sort_unstable();
    lures.dedup();
    for lure in lures {
        text += &format!("- **{}**: {}\n", lure.name(), lure.statement());
    }
    text
}

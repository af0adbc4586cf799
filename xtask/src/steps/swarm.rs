//! Runs the fuzzer on seeds that earlier runs have not tried.

use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

use super::rust;
use super::step::Part;
use crate::error::Result;
use crate::{process, say, workspace};

/// The number of seeds for each commit. The unoptimized simulator needs some seconds for them.
const QUICK_SEEDS: u64 = 20;
/// The size of a slow run's range. Most machines reach the time budget first.
const SLOW_SEEDS: u64 = 100_000;

/// Prints the fuzzer's command with its seeds, and runs it. Findings go to `target/found`.
pub(super) fn run(part: Part) -> Result<()> {
    let options = match part {
        Part::Quick => format!("--seeds {}", range(number_of_commit(), QUICK_SEEDS)),
        Part::Slow => format!("--seeds {} --time 60s --budget 90s", range(minutes_since_1970(), SLOW_SEEDS)),
    };
    say::note(format_args!("swarm runs `raftarium fuzz {options}`"));

    process::run(&mut rust::build_program(part))?;
    let mut raftarium = Command::new(workspace::build_folder().join("debug/raftarium"));
    process::run(raftarium.args(["fuzz", "--out", "target/found"]).args(options.split(' ')))
}

/// Returns the range with this number, where all ranges have `size` seeds and don't overlap.
fn range(number: u64, size: u64) -> String {
    format!("{}..{}", number * size, (number + 1) * size)
}

/// Returns the first digits of the commit's hash as a number, or 0 for sources without git.
fn number_of_commit() -> u64 {
    let hash = process::probe(Command::new("git").args(["rev-parse", "HEAD"])).unwrap_or_default();
    hash.get(..8).and_then(|digits| u64::from_str_radix(digits, 16).ok()).unwrap_or(0)
}

/// Scheduled runs often test the same commit, so their seeds come from the clock.
fn minutes_since_1970() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs() / 60
}

//! The throughput race between `raftarium-core` and other Raft libraries, which are fetched for the race.

use std::process::Command;

use super::runner::{self, Job, Line, Sample, Series};
use super::table::{Goal, Table};
use super::{Options, PEERS, build, build_native_and_wasm, in_node, program};
use crate::error::{Error, Result};
use crate::{process, say};

const LEGEND: &str = "\
Commands per second, committed and applied on all servers: the median of all rounds, and the spread.
`ratio`: our speed divided by theirs, the median of all rounds.
`waits`: how often a client had to wait for the next heartbeat. In the last rows, clients ask a follower.";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Workload {
    nodes: u32,
    bytes: u32,
    window: u32,
    /// Whether the clients ask a follower, which forwards their commands.
    on_follower: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Racer {
    Ours,
    Noraft,
    RaftRs,
    RaftRsBest,
    /// `raftarium-core`, compiled to wasm, in Node.
    Wasm,
}

impl Racer {
    fn name(self) -> &'static str {
        match self {
            Self::Ours => "ours",
            Self::Noraft => "noraft",
            Self::RaftRs => "raft-rs",
            Self::RaftRsBest => "raft-rs best",
            Self::Wasm => "ours, wasm",
        }
    }

    /// Returns the goal for our speed, relative to this racer.
    fn goal(self, load: Workload) -> Option<Goal> {
        match self {
            _ if load.on_follower => None,
            Self::Ours | Self::RaftRs => None,
            Self::Noraft => Some(Goal::AtLeast(1.0)),
            Self::RaftRsBest => Some(Goal::AtLeast(if load.window == 1 { 4.0 } else { 2.5 })),
            // Wasm must reach at least half of our native speed.
            Self::Wasm => Some(Goal::AtMost(2.0)),
        }
    }

    /// Returns `None` if this racer has no host for `load`. noraft doesn't forward commands.
    fn job(self, load: Workload, millis: u32) -> Option<Job<(Workload, Self)>> {
        let mut command = match self {
            Self::Noraft | Self::Wasm if load.on_follower => return None,
            Self::Ours => Command::new(program("race-ours")),
            Self::Noraft => Command::new(program("race-noraft")),
            Self::RaftRs | Self::RaftRsBest => Command::new(program("race-raft-rs")),
            Self::Wasm => in_node("bench/wasm/race.mjs", "race_wasm.wasm"),
        };
        command.args([load.nodes, load.bytes, load.window, millis].map(|number| number.to_string()));
        command.args(load.on_follower.then_some("follower")).args((self == Self::RaftRsBest).then_some("best"));
        Some(Job { command, rows: vec![(load, self)] })
    }
}

fn workloads() -> impl Iterator<Item = Workload> {
    let shapes = [3, 5].into_iter().flat_map(|nodes| [16, 256].map(|bytes| (nodes, bytes)));
    let on_leader = shapes
        .flat_map(|(nodes, bytes)| [1, 64, 1024].map(|window| Workload { nodes, bytes, window, on_follower: false }));
    on_leader.chain([1, 64].map(|window| Workload { nodes: 3, bytes: 16, window, on_follower: true }))
}

pub(super) fn measure(options: &Options) -> Result<Table> {
    let racers: &[Racer] = if options.ours {
        &[Racer::Ours, Racer::Wasm]
    } else {
        build_peers()?;
        &[Racer::Ours, Racer::Noraft, Racer::RaftRs, Racer::RaftRsBest, Racer::Wasm]
    };
    say::note("building this library, native and for wasm");
    build_native_and_wasm("raftarium-bench", "race-wasm")?;
    let jobs = workloads().flat_map(|load| racers.iter().filter_map(move |racer| racer.job(load, options.millis())));
    Ok(table(&runner::in_turns("race", options.rounds(), jobs.collect(), read)?))
}

fn build_peers() -> Result<()> {
    let mut fetch = Command::new("cargo");
    fetch.args(["fetch", "--quiet", "--locked", "--manifest-path", PEERS]);
    process::run(&mut fetch).map_err(|_| Error::Missing {
        what: "The other Raft libraries are not on this machine, and the crate registry does not answer".to_owned(),
        remedy: "Run this again with access to the registry, or leave them out: `cargo xtask bench --ours`.".to_owned(),
    })?;
    say::note("building the other Raft libraries");
    build(&mut Command::new("cargo"), &["--manifest-path", PEERS])
}

fn read(line: Line) -> Option<Sample> {
    let commits = line.number("commits").filter(|&commits| commits > 0.0)?;
    let per_commit = |name| Some(line.number(name)? / commits);
    let details = vec![per_commit("allocations")?, per_commit("messages")?, per_commit("waits")?];
    Some(Sample { speed: line.per_second("commits")?, details })
}

/// Returns the table. In `results`, the racers of each workload follow each other, with ours first.
fn table(results: &[((Workload, Racer), Series)]) -> Table {
    let headings =
        "nodes bytes window racer commits/s spread ratio goal allocations/commit messages/commit waits/commit";
    let mut table = Table::new(LEGEND, headings);
    for group in results.chunk_by(|(one, _), (other, _)| one.0 == other.0) {
        let (_, ours) = &group[0];
        for &((load @ Workload { nodes, bytes, window, .. }, racer), ref series) in group {
            let (ratio, name) = (ours.ratio(series), racer.name());
            let result = format!("{nodes} servers, {bytes} bytes, {window} in flight: {ratio:.2} × {name}");
            let goal = racer.goal(load).map(|goal| table.judge(goal, ratio, &result)).unwrap_or_default();
            let ([nodes, bytes, window], ratio) = if racer == Racer::Ours {
                ([nodes, bytes, window].map(|number| number.to_string()), String::new())
            } else {
                (Default::default(), format!("{ratio:.2} ×"))
            };
            let (speed, spread) = (with_prefix(series.speed()), series.spread());
            let allocations = format!("{:.3}", series.detail(0));
            let (messages, waits) = (format!("{:.4}", series.detail(1)), format!("{:.3}", series.detail(2)));
            table.row(&[
                &nodes,
                &bytes,
                &window,
                &name,
                &speed,
                &spread,
                &ratio,
                &goal,
                &allocations,
                &messages,
                &waits,
            ]);
        }
    }
    table
}

/// Formats a speed: `512 k`, `2.15 M`.
fn with_prefix(speed: f64) -> String {
    if speed < 1e6 { format!("{:.0} k", speed / 1e3) } else { format!("{:.2} M", speed / 1e6) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_valid_lines_are_read() {
        let sample = read(Line("commits=2000 ns=1000000 allocations=500 messages=8000 waits=1000"));
        assert_eq!(sample, Some(Sample { speed: 2e6, details: vec![0.25, 4.0, 0.5] }));
        for line in
            ["", "commits=2 ns=1 allocations=1", "commits=0 ns=1 allocations=0 messages=0 waits=0", "commits=x ns=1"]
        {
            assert_eq!(read(Line(line)), None, "{line}");
        }
    }

    #[test]
    fn the_table_lists_missed_goals() {
        let load = Workload { nodes: 3, bytes: 16, window: 1, on_follower: false };
        let speeds = [(Racer::Ours, 2e6), (Racer::RaftRsBest, 1e6), (Racer::Wasm, 1.1e6), (Racer::Noraft, 4e6)];
        let text = table(&speeds.map(|(racer, speed)| ((load, racer), Series::of(&[speed])))).to_string();
        assert_eq!(
            text.split_once("Missed goals:\n").expect("a goal is missed").1,
            "  3 servers, 16 bytes, 1 in flight: 2.00 × raft-rs best, goal ≥ 4\n  \
             3 servers, 16 bytes, 1 in flight: 0.50 × noraft, goal ≥ 1\n"
        );
    }
}

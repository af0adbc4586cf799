//! Complete replicated services, with clients over TCP and a synced log.

use std::env::consts::ARCH;
use std::path::Path;
use std::process::Command;

use super::runner::{self, Job, Line, Sample, Series};
use super::table::{Goal, Table};
use super::{Options, PEERS, build, program};
use crate::error::Result;
use crate::{process, say};

const LEGEND: &str = "\
Writes of 100 bytes and linearizable reads per second, with 3 servers: the median of all rounds, and the spread. Each client
has one request in flight. `ratio`: our speed divided by theirs, the median of all rounds. Times are in milliseconds.
`bare` has no Raft, and shows what syncs and round trips allow.";

const CLIENTS: [u32; 3] = [1, 16, 256];

/// The goal for our writes, relative to those of each other system.
const GOAL: Goal = Goal::AtLeast(1.5);
/// This share of the speed of `bare` also reaches the goal.
const NEAR_LIMIT: f64 = 0.8;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Writes,
    Reads,
}

/// The requests, and the number of clients.
type Load = (Kind, u32);

fn loads() -> impl Iterator<Item = Load> {
    [Kind::Writes, Kind::Reads].into_iter().flat_map(|kind| CLIENTS.map(|clients| (kind, clients)))
}

/// The source files of Debian's Go packages. Those in `GOPATH` come first.
const GO_PATH: &str = "/usr/share/gocode";

/// A library with its server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum System {
    Ours,
    Openraft,
    Hashicorp,
    /// No library: only syncs and round trips. It serves no reads.
    Bare,
}

impl System {
    const ALL: [Self; 4] = [Self::Ours, Self::Openraft, Self::Hashicorp, Self::Bare];

    /// Returns the name that `race-services` knows.
    const fn name(self) -> &'static str {
        match self {
            Self::Ours => "ours",
            Self::Openraft => "openraft",
            Self::Hashicorp => "hashicorp",
            Self::Bare => "bare",
        }
    }

    /// Returns the Debian packages that this system needs, each with one of its files.
    const fn needs(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Ours | Self::Bare => &[],
            Self::Openraft => {
                &[("librocksdb-dev", "/usr/include/rocksdb/c.h"), ("libclang-dev", "/usr/share/doc/libclang-dev")]
            }
            Self::Hashicorp => &[
                ("golang-go", "/usr/bin/go"),
                ("golang-github-hashicorp-raft-dev", "/usr/share/gocode/src/github.com/hashicorp/raft"),
                ("golang-github-hashicorp-raft-boltdb-dev", "/usr/share/gocode/src/github.com/hashicorp/raft-boltdb"),
            ],
        }
    }

    /// Builds the server.
    fn build(self) -> Result<()> {
        match self {
            Self::Ours | Self::Bare => build(&mut Command::new("cargo"), &["--package", "raftarium-bench-services"]),
            Self::Openraft => {
                let mut cargo = Command::new("cargo");
                cargo.env("ROCKSDB_LIB_DIR", format!("/usr/lib/{ARCH}-linux-gnu"));
                cargo.env("ROCKSDB_INCLUDE_DIR", "/usr/include");
                build(&mut cargo, &["--manifest-path", PEERS, "--package", "service-openraft"])
            }
            Self::Hashicorp => {
                let mut go = Command::new("go");
                let path = std::env::var("GOPATH").map_or(GO_PATH.into(), |own| format!("{own}:{GO_PATH}"));
                go.env("GO111MODULE", "off").env("GOPATH", path).args(["build", "-o"]);
                process::run(go.arg(program("service-hashicorp")).arg("./bench/peers/hashicorp"))
            }
        }
    }
}

/// Measures all systems that this machine can build.
pub(super) fn measure(options: &Options) -> Result<Table> {
    let mut jobs = Vec::new();
    for system in System::ALL.into_iter().filter(|&system| !options.ours || system == System::Ours) {
        let missing = system.needs().iter().filter(|(_, file)| !Path::new(file).exists()).map(|(package, _)| *package);
        let missing: Vec<_> = missing.collect();
        if !missing.is_empty() {
            say::note(format_args!("leaving out {}; to add it: apt-get install {}", system.name(), missing.join(" ")));
            continue;
        }
        say::note(format_args!("building the service on {}", system.name()));
        system.build()?;
        let mut command = Command::new(program("race-services"));
        // An election and many syncs need more time than a race in memory.
        command.arg(system.name()).arg((12 * options.millis()).to_string());
        let loads = || loads().filter(|(kind, _)| system != System::Bare || *kind == Kind::Writes);
        command.args(loads().map(|(kind, clients)| format!("{clients}{}", if kind == Kind::Reads { "r" } else { "" })));
        jobs.push(Job { command, rows: loads().map(|load| (load, system)).collect() });
    }
    Ok(table(runner::in_turns("services", options.rounds(), jobs, read)?))
}

fn read(line: Line) -> Option<Sample> {
    let ms = |name| Some(line.number(name)? / 1e6);
    Some(Sample { speed: line.per_second("answers")?, details: vec![ms("median")?, ms("p99")?, ms("max")?] })
}

/// Returns the table. In `results`, our system comes first.
fn table(mut results: Vec<((Load, System), Series)>) -> Table {
    let mut table = Table::new(LEGEND, "requests clients system answers/s spread ratio goal median p99 max");
    results.sort_by_key(|((load, _), _)| *load);
    for group in results.chunk_by(|(one, _), (other, _)| one.0 == other.0) {
        let (_, ours) = &group[0];
        let is_near_limit =
            group.iter().any(|((_, system), series)| *system == System::Bare && ours.ratio(series) >= NEAR_LIMIT);
        for &(((kind, clients), system), ref series) in group {
            let (ratio, name, is_peer) = (ours.ratio(series), system.name(), system != System::Ours);
            let result = format!("{clients} clients: {ratio:.2} × {name}");
            let goal = match (kind, system, is_near_limit) {
                (Kind::Writes, System::Bare, true) => table.judge(Goal::AtLeast(NEAR_LIMIT), ratio, &result),
                (Kind::Writes, System::Openraft | System::Hashicorp, false) => table.judge(GOAL, ratio, &result),
                _ => String::new(),
            };
            let ratio = if is_peer { format!("{ratio:.2} ×") } else { String::new() };
            let speed = format!("{:.0}", series.speed());
            let [median, p99, max] = [0, 1, 2].map(|position| format!("{:.2}", series.detail(position)));
            let kind = if kind == Kind::Reads { "reads" } else { "writes" };
            table.row(&[&kind, &clients, &name, &speed, &series.spread(), &ratio, &goal, &median, &p99, &max]);
        }
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_valid_lines_are_read() {
        let line = "clients=16 answers=500 ns=2000000000 median=4000000 p99=9000000 max=20000000 moves=0";
        assert_eq!(read(Line(line)), Some(Sample { speed: 250.0, details: vec![4.0, 9.0, 20.0] }));
        for line in ["", "answers=5 ns=0 median=1 p99=1 max=1", "answers=5 ns=1 median=1"] {
            assert_eq!(read(Line(line)), None, "{line}");
        }
    }

    #[test]
    fn the_goal_is_for_writes_and_the_faster_system_or_the_limit() {
        let text = |ours, bare| {
            let speeds = System::ALL.into_iter().zip([ours, 100.0, 50.0, bare]);
            let rows =
                speeds.flat_map(|(system, speed)| loads().map(move |load| ((load, system), Series::of(&[speed]))));
            table(rows.collect()).to_string()
        };
        let missed = text(149.0, 187.0);
        let lines = CLIENTS.map(|clients| format!("  {clients} clients: 1.49 × openraft, goal ≥ 1.5\n"));
        assert!(missed.ends_with(&format!("Missed goals:\n{}", lines.concat())), "{missed}");
        assert!(missed.contains("2.98 ×"), "{missed}");
        assert!(text(150.0, 300.0).ends_with("All goals are reached.\n"));
        assert!(text(149.0, 186.0).ends_with("All goals are reached.\n"));
    }
}

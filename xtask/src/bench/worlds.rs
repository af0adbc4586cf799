//! The speed of the simulator, in processor time, so that other programs on this machine have little effect.

use std::process::Command;

use super::runner::{self, Job, Line, Sample, Series};
use super::table::{Goal, Table};
use super::{Options, build_native_and_wasm, in_node, program};
use crate::error::Result;
use crate::say;

const LEGEND: &str = "\
Simulated seconds per second of one core, with 5 servers and every rule checked after every event: the median of all
rounds, and the spread. quiet: only heartbeats. busy: 30 requests per second, in sessions. faults: random faults.";

#[derive(Debug, Clone, Copy)]
enum Platform {
    Native,
    /// In Node.
    Wasm,
}

pub(super) fn measure(options: &Options) -> Result<Table> {
    say::note("building the simulator, native and for wasm");
    build_native_and_wasm("raftarium-bench-world", "world-wasm")?;
    let job = |load, platform| {
        let mut command = match platform {
            Platform::Native => Command::new(program("world-speed")),
            Platform::Wasm => in_node("bench/world/wasm/world.mjs", "world_wasm.wasm"),
        };
        command.arg(load).arg((4 * options.millis()).to_string());
        Job { command, rows: vec![(load, platform)] }
    };
    let loads = ["quiet", "busy", "faults"].into_iter();
    let jobs = loads.flat_map(|load| [job(load, Platform::Native), job(load, Platform::Wasm)]);
    Ok(table(&runner::in_turns("worlds", options.rounds(), jobs.collect(), read)?))
}

fn read(line: Line) -> Option<Sample> {
    Some(Sample { speed: line.per_second("simulated_ms")? / 1e3, details: vec![line.per_second("events")?] })
}

fn table(results: &[((&str, Platform), Series)]) -> Table {
    let mut table = Table::new(LEGEND, "load where simulated/s spread goal events/s");
    for ((load, platform), series) in results {
        let (platform, goal) = match platform {
            Platform::Native => ("native", Goal::AtLeast(2_000.0)),
            Platform::Wasm => ("wasm", Goal::AtLeast(800.0)),
        };
        let speed = format!("{:.0}", series.speed());
        let goal = table.judge(goal, series.speed(), &format!("{load}, {platform}: {speed}"));
        table.row(&[load, &platform, &speed, &series.spread(), &goal, &format!("{:.0} k", series.detail(0) / 1e3)]);
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_valid_lines_are_read() {
        let sample = read(Line("simulated_ms=4000 ns=2000000000 events=1000"));
        assert_eq!(sample, Some(Sample { speed: 2.0, details: vec![500.0] }));
        for line in ["", "simulated_ms=1 ns=0 events=1", "simulated_ms=1 ns=1", "simulated_ms=x ns=1 events=1"] {
            assert_eq!(read(Line(line)), None, "{line}");
        }
    }

    #[test]
    fn each_platform_has_its_goal() {
        let native = (("quiet", Platform::Native), Series::of(&[2_000.0]));
        let text = table(&[native, (("busy", Platform::Wasm), Series::of(&[799.0]))]).to_string();
        assert!(text.ends_with("Missed goals:\n  busy, wasm: 799, goal ≥ 800\n"), "{text}");
    }
}

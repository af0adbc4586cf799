//! The processor time of the npm package's calls, in short and long runs.

use std::path::Path;
use std::process::Command;

use super::Options;
use super::runner::{self, Job, Line, Sample, Series};
use super::table::{Goal, Table};
use crate::error::{Error, Result};
use crate::tools::Tools;
use crate::workspace::Profile;
use crate::{npm, say};

const LEGEND: &str = "\
Milliseconds of processor time for each call of the npm package, by servers × writes: the median of all rounds. The long
runs have one round. A figure in brackets belongs to the package of --against. A dash marks a call that was left out.";

/// The lines of `bench/package/calls.mjs`, in their order.
const CALLS: [&str; 17] = [
    "init",
    "new Simulation",
    "advance(1000), before the writes",
    EARLY_WRITE,
    LATE_WRITE,
    "view({ last: 6 })",
    "view()",
    "refused command",
    WHY,
    "first story()",
    "play and story",
    "stepBack",
    SEEK,
    "seek to the middle",
    "toJSON",
    "fromJSON",
    QUEUE,
];
const EARLY_WRITE: &str = "write and runUntil, from the 100th";
const LATE_WRITE: &str = "write and runUntil, last tenth";
const WHY: &str = "why";
const SEEK: &str = "seek from 0 to the end";
const QUEUE: &str = "4,000 queued writes";

/// A run in which the calls are timed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Case {
    servers: u32,
    writes: u32,
    /// `few` for 50 short keys, or `distinct` for a new key and value of 64 bytes in each write.
    keys: &'static str,
}

/// The run for which calls have goals.
const USUAL: Case = Case { servers: 5, writes: 10_000, keys: "few" };
const SHORT: [Case; 3] =
    [Case { servers: 5, writes: 10, keys: "few" }, USUAL, Case { servers: 51, writes: 1_000, keys: "few" }];
/// Each of these runs takes minutes.
const LONG: [Case; 2] =
    [Case { servers: 5, writes: 1_000_000, keys: "few" }, Case { servers: 51, writes: 10_000, keys: "distinct" }];
const GOALS: [(&str, f64); 3] = [(WHY, 50.0), (SEEK, 50.0), (QUEUE, 200.0)];
/// The goal for the time of a late write, relative to an early one.
const SLOWDOWN_MAX: f64 = 2.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Build {
    Ours,
    Other,
}

type Row = (Case, Build, &'static str);

pub(super) fn measure(options: &Options) -> Result<Table> {
    if let Some(folder) = options.against.as_ref().filter(|folder| !folder.join("index.js").is_file()) {
        let folder = folder.display();
        return Err(Error::Repository(format!(
            "--against needs an unpacked npm package, but {folder} has no index.js"
        )));
    }
    say::note("building the npm package");
    npm::pack(&mut Tools::open()?, Profile::Release)?;

    let builds = [(Build::Ours, Some(Path::new(npm::PACKAGE))), (Build::Other, options.against.as_deref())];
    let jobs = |cases: &[Case]| {
        let jobs_of = |&case| builds.into_iter().filter_map(move |(build, folder)| Some(job(case, build, folder?)));
        cases.iter().flat_map(jobs_of).collect()
    };
    let mut results = runner::in_turns("package", options.rounds(), jobs(&SHORT), read)?;
    if !options.quick {
        results.extend(runner::in_turns("package, long runs", 1, jobs(&LONG), read)?);
    }
    Ok(table(&results))
}

fn job(case: Case, build: Build, folder: &Path) -> Job<Row> {
    let mut command = Command::new("node");
    command.arg("bench/package/calls.mjs").arg(folder);
    command.args([&case.servers.to_string(), &case.writes.to_string(), case.keys]);
    Job { command, rows: CALLS.map(|call| (case, build, call)).into() }
}

fn read(line: Line) -> Option<Sample> {
    let millis = line.number("ms")?;
    Some(Sample { speed: 1e3 / millis, details: vec![millis] })
}

fn table(results: &[(Row, Series)]) -> Table {
    let millis = |row: Row| results.iter().find(|(own, _)| *own == row).map(|(_, series)| series.detail(0));
    let mut cases: Vec<Case> = results.iter().map(|((case, ..), _)| *case).collect();
    cases.dedup();
    let name = |case: &Case| format!("{}×{}", case.servers, case.writes);

    let mut table = Table::new(LEGEND, &format!("call {}", cases.iter().map(name).collect::<Vec<_>>().join(" ")));
    for call in CALLS {
        let cell = |&case: &Case| {
            let other = millis((case, Build::Other, call)).map(|other| format!(" ({})", figure(other)));
            figure(millis((case, Build::Ours, call)).unwrap_or(f64::NAN)) + &other.unwrap_or_default()
        };
        let cells: Vec<String> = [call.to_owned()].into_iter().chain(cases.iter().map(cell)).collect();
        table.row(&cells.iter().map(|cell| cell as _).collect::<Vec<_>>());
    }

    for (call, limit) in GOALS {
        if let Some(millis) = millis((USUAL, Build::Ours, call)) {
            table.judge(Goal::AtMost(limit), millis, &format!("{call}, {}: {}", name(&USUAL), figure(millis)));
        }
    }
    for case in LONG {
        if let [Some(early), Some(late)] = [EARLY_WRITE, LATE_WRITE].map(|call| millis((case, Build::Ours, call))) {
            let result = format!("late write ÷ early write, {}: {:.1}", name(&case), late / early);
            table.judge(Goal::AtMost(SLOWDOWN_MAX), late / early, &result);
        }
    }
    table
}

fn figure(millis: f64) -> String {
    match millis {
        ..1.0 => format!("{millis:.2}"),
        1.0..10.0 => format!("{millis:.1}"),
        10.0.. => format!("{millis:.0}"),
        _ => "–".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table_of(lines: &[(Row, &str)]) -> String {
        let series = |line| Series::of_samples(Vec::from_iter(read(Line(line))));
        table(&lines.iter().map(|&(row, line)| (row, series(line))).collect::<Vec<_>>()).to_string()
    }

    #[test]
    fn the_other_build_stands_in_brackets_and_has_no_goals() {
        let text = table_of(&[
            ((USUAL, Build::Ours, WHY), "ms=2.04 why"),
            ((USUAL, Build::Ours, SEEK), "ms=51 seek"),
            ((USUAL, Build::Other, WHY), "ms=1260 why"),
            ((USUAL, Build::Other, SEEK), "ms=NaN seek"),
        ]);
        assert!(text.contains("2.0 (1260)") && text.contains("51 (–)"), "{text}");
        assert!(text.ends_with("Missed goals:\n  seek from 0 to the end, 5×10000: 51, goal ≤ 50\n"), "{text}");
    }

    #[test]
    fn a_late_write_is_compared_with_an_early_one() {
        let text = table_of(&[
            ((LONG[0], Build::Ours, EARLY_WRITE), "ms=0.2"),
            ((LONG[0], Build::Ours, LATE_WRITE), "ms=0.5"),
        ]);
        assert!(text.ends_with("5×1000000: 2.5, goal ≤ 2\n"), "{text}");
    }
}

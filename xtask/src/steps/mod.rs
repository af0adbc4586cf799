//! `cargo xtask test`: runs the checks, and reports their durations, failures and gaps.
//!
//! The steps for Rust run beside those for the web, because each side often uses only one core.

mod javascript;
mod last_release;
mod rust;
mod semver;
mod step;
mod summary;
mod swarm;
mod tally;
mod weight;

use std::fs::{self, File};
use std::io::{self, Write};
use std::thread;
use std::time::{Duration, Instant};

use clap::ValueEnum;
pub(crate) use javascript::{install_browser_tests, install_locked};
pub(crate) use rust::{cargo, other_packages};
pub(crate) use step::Step;
use step::{Lane, Part};
use tally::Tally;

use crate::cli::TestOptions;
use crate::error::{Error, Result};
use crate::log::{self, Echo};
use crate::tools::Tools;
use crate::{say, workspace};

/// The outcome of a step.
struct Outcome {
    step: Step,
    tally: Tally,
    failure: Option<Error>,
    time: Duration,
}

/// Runs the steps, and prints a summary. Each step has a log in `target/logs`.
///
/// # Errors
///
/// [`Error::Steps`] if a step fails.
pub(crate) fn run(options: &TestOptions) -> Result<()> {
    if options.list {
        list();
        return Ok(());
    }
    let start = Instant::now();
    let plan = plan(options);
    let lanes = [Lane::Rust, Lane::Web].map(|lane| plan.iter().filter(|(step, _)| step.lane() == lane).collect());
    let echo = if lanes.iter().any(Vec::is_empty) { Echo::On } else { Echo::Off };
    let tools = Tools::open()?.without_public_address();
    fs::create_dir_all(workspace::scratch().join("logs")).map_err(Error::file("creating target/logs"))?;
    let outcomes: Vec<_> = thread::scope(|scope| {
        let threads = lanes.map(|lane| scope.spawn(|| run_lane(lane, options, tools.clone(), echo)));
        threads.into_iter().flat_map(|thread| thread.join().expect("steps don't panic")).collect()
    });
    say::heading(format_args!("summary, {}", say::duration(start.elapsed())));
    print!("{}", summary::of(&plan, &outcomes));
    match outcomes.iter().filter(|outcome| outcome.failure.is_some()).count() {
        0 => Ok(()),
        failed => Err(Error::Steps(failed)),
    }
}

fn list() {
    for step in Step::value_variants() {
        let when = match step.parts() {
            [Part::Quick] => "quick",
            [Part::Slow] => "--slow",
            _ => "both",
        };
        // A reader such as `head` may close the pipe.
        let _ = writeln!(io::stdout(), "{step:12} {when:8} {}", step.title());
    }
}

/// Returns the steps to run, in their order. A step that `--only` names runs even if it belongs to the other part.
fn plan(options: &TestOptions) -> Vec<(Step, Part)> {
    let wanted = if options.slow { Part::Slow } else { Part::Quick };

    let mut plan = Vec::new();
    for &step in Step::value_variants() {
        let is_named = options.only.contains(&step);
        if !is_named && !options.only.is_empty() {
            continue;
        }

        if options.all {
            plan.extend(step.parts().iter().map(|&part| (step, part)));
        } else if step.parts().contains(&wanted) {
            plan.push((step, wanted));
        } else if is_named {
            plan.push((step, step.parts()[0]));
        }
    }
    plan
}

fn run_lane(lane: Vec<&(Step, Part)>, options: &TestOptions, mut tools: Tools, echo: Echo) -> Vec<Outcome> {
    let mut outcomes: Vec<Outcome> = Vec::new();
    for &(step, part) in lane {
        // Such a step would test the page of an earlier build.
        if !outcomes.iter().any(|earlier| earlier.failure.is_some() && step.needs() == Some(earlier.step)) {
            outcomes.push(run_step(step, part, options, &mut tools, echo));
        }
    }
    outcomes
}

fn run_step(step: Step, part: Part, options: &TestOptions, tools: &mut Tools, echo: Echo) -> Outcome {
    let path = format!("target/logs/{step}{}.log", if part == Part::Slow { "-slow" } else { "" });
    say::note(format_args!("{step} begins: {} ({path})", step.title()));
    let start = Instant::now();
    let file = File::create(&path).map_err(Error::file(format!("creating {path}")));
    let failure = file.and_then(|file| log::during(file, echo, || step.run(part, options, tools))).err();
    let time = start.elapsed();
    let output = fs::read_to_string(&path).unwrap_or_default();
    match &failure {
        None => say::note(format_args!("{step} passed in {}", say::duration(time))),
        Some(error) => {
            if echo == Echo::Off {
                say::heading(format_args!("the output of {step}\n{output}"));
            }
            say::error(format_args!("{step} failed after {}: {error}", say::duration(time)));
        }
    }
    Outcome { step, tally: Tally::of(&output), failure, time }
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::cli::{Command, CommandLine};

    pub(super) fn plan_of(line: &str) -> Vec<(Step, Part)> {
        let words = ["xtask", "test"].into_iter().chain(line.split_whitespace());
        let Some(Command::Test(options)) = CommandLine::parse_from(words).command else { panic!("{line}") };
        plan(&options)
    }

    #[test]
    fn both_commands_together_run_every_part_of_every_step() {
        let both = [plan_of(""), plan_of("--slow")].concat();
        for &step in Step::value_variants() {
            let parts: Vec<_> = both.iter().filter(|(planned, _)| *planned == step).map(|(_, part)| *part).collect();
            assert_eq!(parts, step.parts());
        }

        let all = plan_of("--all");
        assert!(all.len() == both.len() && both.iter().all(|planned| all.contains(planned)));
    }

    #[test]
    fn the_scheduled_workflow_runs_every_slow_step() {
        let workflow = workspace::read(".github/workflows/slow.yml").unwrap();
        let jobs = workflow.lines().filter_map(|line| line.trim().strip_prefix("- "));
        let scheduled: Vec<_> = jobs.filter(|options| options.starts_with("--")).flat_map(plan_of).collect();

        for slow in plan_of("--slow") {
            assert!(scheduled.contains(&slow), "{slow:?}");
        }
    }

    #[test]
    fn named_steps_run_in_a_fixed_order_and_in_either_part() {
        let (fmt, doc) = ((Step::Fmt, Part::Quick), (Step::Doc, Part::Slow));
        assert_eq!(plan_of("--only doc,native,fmt"), [fmt, (Step::Native, Part::Quick), doc]);
        assert_eq!(plan_of("--slow --only doc,native,fmt"), [fmt, (Step::Native, Part::Slow), doc]);
    }
}

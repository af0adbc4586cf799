//! Chooses the cases, and runs each in a process with new namespaces.
//!
//! That process is the first one of its PID namespace. When it ends, the kernel ends its servers and frees their mounts
//! and devices. It ends at the latest when the batch closes its stdin, even if the batch is killed.

use std::io::{self, Read};
use std::process::{self, Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{env, fs, thread};

use anyhow::{Context, Result, ensure};
use fastrand::Rng;

use crate::kinds::{Scenario, scenarios};
use crate::plan::{Plan, pick};
use crate::programs::{self, HOW_TO_GET, Program};
use crate::systems::System;
use crate::{Options, case};

const PRIORITY: i32 = -15;

pub(crate) fn run(options: &Options) -> Result<()> {
    ensure!(rustix::process::geteuid().is_root(), "recording needs root, for namespaces and network devices");
    programs::check_tools()?;
    let programs = programs::discover(options.programs.as_deref())?;
    for system in System::ALL.iter().filter(|system| programs.iter().all(|program| program.system != **system)) {
        eprintln!("note: found no {system}. {HOW_TO_GET}");
    }
    let mut plans = plans(options, &programs)?;
    plans.retain(|plan| !options.out.join(plan.name()).exists());
    println!("recording {} new cases into {}, about a minute each", plans.len(), options.out.display());
    let (next, recorded) = (AtomicUsize::new(0), AtomicUsize::new(0));
    let work = || {
        while let Some(plan) = plans.get(next.fetch_add(1, Ordering::Relaxed)) {
            match spawn(plan, options) {
                Ok(()) => {
                    recorded.fetch_add(1, Ordering::Relaxed);
                    println!("recorded  {}", plan.name());
                }
                Err(error) => println!("discarded {}: {error:#}", plan.name()),
            }
        }
    };
    thread::scope(|scope| (0..options.jobs.get().min(plans.len())).for_each(|_| drop(scope.spawn(work))));
    let recorded = recorded.into_inner();
    println!("recorded {recorded} of {} cases", plans.len());
    ensure!(recorded > 0 || plans.is_empty(), "no case was recorded");
    Ok(())
}

/// Returns the plans that the options ask for.
fn plans(options: &Options, all: &[Program]) -> Result<Vec<Plan>> {
    let scenarios = scenarios();
    for name in &options.kind {
        ensure!(scenarios.iter().any(|known| known.name() == *name), "`{name}` is no kind of fault. See --list.");
    }
    for name in &options.system {
        ensure!(all.iter().any(|program| program.is_called(name)), "found no program `{name}`. {HOW_TO_GET}");
    }
    let wanted = |&(program, scenario): &(&Program, &Scenario)| {
        (options.system.is_empty() || options.system.iter().any(|name| program.is_called(name)))
            && (options.kind.is_empty() || options.kind.contains(&scenario.name()))
            && scenario.applies_to(program, all)
    };
    let pairs = scenarios.iter().flat_map(|scenario| all.iter().map(move |program| (program, scenario)));
    let pairs: Vec<_> = pairs.filter(wanted).collect();
    ensure!(!pairs.is_empty(), "none of these kinds applies to these programs. See --list.");
    let count = if options.each { pairs.len() } else { options.count as usize };
    let plan = |index: usize| {
        let seed = u64::from(options.seed) + index as u64;
        let (program, scenario) = if options.each { pairs[index] } else { pick(&mut Rng::with_seed(!seed), &pairs) };
        Plan::new(seed, program, scenario, all)
    };
    Ok((0..count).map(plan).collect())
}

fn spawn(plan: &Plan, options: &Options) -> Result<()> {
    let mut command = Command::new("setsid");
    command.args(["--wait", "unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]);
    command.arg(env::current_exe()?).arg("--out").arg(&options.out);
    command.args(["--system", &plan.program.to_string(), "--kind", &plan.scenario.name()]);
    command.args(["--seed", &plan.seed.to_string(), "--count", "1", "--inside"]);
    command.arg(serde_json::to_string(&Vec::from_iter(plan.older.iter().chain([&plan.program])))?);
    if let Some(program) = &options.repair {
        command.arg("--repair").arg(program);
    }
    let mut child = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let _lifeline = child.stdin.take();
    let output = child.wait_with_output()?;
    let error = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}", error.trim().trim_start_matches("error: "));
    Ok(())
}

/// Records one case in the namespaces that [`spawn`] made. `programs` is a list in JSON.
pub(crate) fn run_inside(options: &Options, programs: &str) -> Result<()> {
    ensure!(process::id() == 1, "--inside needs the namespaces that the batch makes");
    thread::spawn(|| {
        _ = io::stdin().read(&mut [0]);
        process::exit(1);
    });
    // Other work on this machine must cause no elections. A container may forbid a higher priority.
    _ = rustix::process::setpriority_process(None, PRIORITY);
    _ = fs::write("/proc/self/autogroup", PRIORITY.to_string());
    let programs: Vec<Program> = serde_json::from_str(programs)?;
    let plan = plans(options, &programs)?.pop().context("no case")?;
    case::record(plan, &options.out, options.repair.as_deref())
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::programs::tests::some_programs;

    fn planned(line: &str) -> Result<Vec<Plan>> {
        plans(&Options::parse_from(format!("outages {line}").split(' ')), &some_programs())
    }

    #[test]
    fn a_case_can_be_planned_again_from_its_name() {
        for plan in planned("--count 20").unwrap() {
            let line =
                format!("--count 1 --seed {} --system {} --kind {}", plan.seed, plan.program, plan.scenario.name());
            assert_eq!(format!("{:?}", planned(&line).unwrap()), format!("{:?}", [plan]));
        }
    }

    #[test]
    fn each_takes_only_the_programs_that_a_kind_applies_to() {
        let names: Vec<_> = planned("--each --kind quota,older-release").unwrap().iter().map(Plan::name).collect();
        assert_eq!(names, ["etcd-3.4.23-quota-1", "etcd-3.5.30-quota-2", "etcd-3.5.30-older-release-3"]);
    }

    #[test]
    fn refusals_name_the_value() {
        for (line, part) in
            [("--kind flood", "`flood`"), ("--system etcd-2", "`etcd-2`"), ("--system vault --kind quota", "applies")]
        {
            assert!(planned(line).unwrap_err().to_string().contains(part), "{line}");
        }
    }
}

//! `rehearse`: repeats a plan or a run in many simulated clusters, while random servers crash.

use std::time::Duration;

use raftarium_sim::core::NodeId;
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::swarm::rehearsal::{Rehearsal, StepTimes, replay};
use raftarium_sim::{Trial, story};

use super::advise::{self, Described, Description, Servers};
use crate::error::{Error, Exit};
use crate::help;
use crate::io::load::Source;
use crate::io::{cores, interrupt, say};
use crate::results::output::{Output, publish};
use crate::results::report::{self, Report};
use crate::results::settings::Settings;
use crate::values::{self, End};

const DETAILS: &str = "\
Prints how long each step takes, and how often the cluster loses its majority. A new server first gets 500 MB of \
data. Describe the plan as for `raftarium advise`: with --voters or a list of members, and one of \
--want, --replace and --restart. Or give a recorded run instead of a plan.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Replace a server while another one crashes", "raftarium rehearse --voters 1,2,3,4,5 --replace 5"),
    ("Restart all members of etcd", "etcdctl member list -w json | raftarium rehearse --restart a,b,c"),
    ("Repeat a recorded run with two crashes", "raftarium rehearse run.json --crashes 2 --runs 100"),
];

/// Try a plan in simulated clusters while servers crash
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The list of members for a plan, or a recorded run to rehearse instead of a plan
    #[arg(value_name = "FILE-OR-LINK", value_parser = values::source())]
    source: Option<Source>,
    #[command(flatten)]
    servers: Servers,
    #[command(flatten)]
    end: End,
    /// The number of random servers that crash in each rehearsal, 0 to 100
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = values::within(0..=100))]
    crashes: u32,
    /// The number of rehearsals
    #[arg(long, value_name = "N", default_value_t = 1_000, value_parser = values::within(1..=1_000_000))]
    runs: u32,
    #[command(flatten)]
    output: Output,
}

/// Rehearses a plan or a recorded run.
///
/// # Errors
///
/// If the arguments are invalid, or the source has no valid run.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    let list = match &options.source {
        Some(Source::File(path)) if options.servers.has_goal() => Some(path.clone()),
        _ => None,
    };
    if options.source.is_some() && list.is_none() && options.servers != Servers::default() {
        return Err(Error::Usage("rehearse either a recorded run or a plan with --voters".to_owned()));
    }
    options.output.view.check()?;
    let mut settings = Settings::default();
    settings.set("runs", options.runs);
    settings.set("crashes", options.crashes);
    let Some(source) = options.source.as_ref().filter(|_| list.is_none()) else {
        return plan(&Description::new(options.servers.clone(), list), options, settings);
    };
    let trial = source.trial(options.end.time)?;
    settings.add_run(&trial);
    repeat(options, &settings, &trial, source.name())
}

const fn ms(time: Duration) -> u64 {
    // No rehearsal takes this long.
    time.as_secs() * 1_000 + time.subsec_millis() as u64
}

/// Prints why there is no rehearsal. With --json, the standard output has only JSON.
fn refuse(text: &str, options: &Options) {
    if options.output.view.json { say::note(text) } else { say::line(text) }
}

/// Rehearses a plan, and prints how long each step takes and how often the cluster stops.
///
/// # Errors
///
/// If the arguments are invalid, or the result cannot be written.
fn plan(description: &Description, options: &Options, mut settings: Settings) -> Result<Exit, Error> {
    let (cluster, goal) = match description.read()? {
        Described::Cluster { cluster, goal } => (cluster, goal),
        Described::Rows(survey) => {
            refuse(
                &format!("{}\nThere is no safe plan: {}.", survey.headline(), advise::missing_list(&survey)),
                options,
            );
            return Ok(advise::unanswered(survey.trouble().as_ref()));
        }
    };
    let goal = goal.ok_or_else(|| Error::Usage("a plan needs either --want or --restart or --replace".to_owned()))?;
    let status = cluster.status()?;
    interrupt::watch();
    let members = status.membership.clone();
    let down: Vec<NodeId> = status.servers.iter().filter(|server| !server.reachable).map(|server| server.id).collect();
    let names = |ids: &[NodeId]| story::list(&cluster.names(ids));
    let of = match &goal {
        Goal::Members(wanted) => format!("From {} to {}", names(members.voters()), names(wanted.voters())),
        Goal::Restarts(servers) => format!("Restart {} of {}", names(servers), names(members.voters())),
    };
    let target = match &goal {
        Goal::Members(wanted) => ("want", &*wanted.all()),
        Goal::Restarts(servers) => ("restart", &**servers),
    };
    for (name, ids) in [("voters", members.voters()), ("learners", members.learners()), ("down", &down), target] {
        if !ids.is_empty() {
            settings.set(name, names(ids));
        }
    }

    if let Some(trouble) = cluster.trouble(&status) {
        refuse(&trouble.says(), options);
        return Ok(advise::unanswered(Some(&trouble)));
    }
    let plan = match goal.plan(&status) {
        Ok(plan) => plan.steps.into_iter().map(|step| cluster.step(step)).collect(),
        Err(error) => {
            refuse(&format!("There is no safe plan: {}.", cluster.error(error)), options);
            return Ok(Exit::Found);
        }
    };

    let rehearsal = Rehearsal { members, goal, down, crashes: options.crashes };
    let seeds: Vec<u64> = options.output.shard.part(0..options.runs.into()).collect();
    let all = cores::map(&seeds, |&seed| rehearsal.run(seed)).into_iter().collect::<Result<Vec<_>, _>>();
    let all = all.map_err(|error| Error::Usage(error.to_string()))?;
    let recovered = all.iter().filter(|rehearsed| rehearsed.done && !rehearsed.without_majority.is_zero()).count();
    let stopped = all.iter().filter(|rehearsed| !rehearsed.done).count() + recovered;
    let (runs, steps) = (all.len(), StepTimes::with_words(&all, |step| cluster.step(step)));
    let mut report = report::Rehearsal { of, runs, crashes: options.crashes, stopped, recovered, plan, steps };
    report.sort_steps();
    publish(&[Report::Rehearsal(report)], &settings, &options.output)
}

/// Repeats a recorded run, and prints how long the cluster has no leader after each command.
///
/// # Errors
///
/// If the result cannot be written.
fn repeat(options: &Options, settings: &Settings, trial: &Trial, name: String) -> Result<Exit, Error> {
    interrupt::watch();
    let seeds: Vec<u64> = options.output.shard.part(0..options.runs.into()).collect();
    let all = cores::map(&seeds, |&seed| replay(&trial.run, trial.until, options.crashes, seed));
    let all = all.into_iter().collect::<Result<Vec<_>, _>>();
    let all = all.map_err(|error| Error::Malformed { given: name.clone(), reason: error.to_string() })?;
    let recovered = all.iter().filter(|replayed| replayed.works && !replayed.without_majority.is_zero()).count();
    let stopped = all.iter().filter(|replayed| !replayed.works).count() + recovered;
    let (runs, crashes) = (all.len(), options.crashes);
    let mut report = report::Rehearsal { of: name, runs, crashes, stopped, recovered, plan: vec![], steps: vec![] };
    let commands = trial.run.commands.iter();
    let commands = commands.map(|timed| format!("{} {}", story::seconds(timed.at), story::commanded(&timed.command)));
    for (step, place) in std::iter::once("start".to_owned()).chain(commands).zip(0..) {
        let times: Vec<u64> = all.iter().map(|replayed| ms(replayed.without_leader[place])).collect();
        StepTimes::add(&mut report.steps, &step, &[], &times);
    }
    publish(&[Report::Rehearsal(report)], settings, &options.output)
}

//! `advise`: which servers may fail, and how to replace them.

mod before_step;
mod cluster;
mod consul;
mod description;
mod etcd;
mod health;
mod recovery;
mod script;

use raftarium_observe::remedy_text;
use raftarium_observe::status::{Survey, Trouble};
use raftarium_ops::{ClusterStatus, Losses, Plan, PlanError, Step};
use raftarium_sim::core::NodeId;
use raftarium_sim::swarm::operator::Goal;
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::help;
use crate::io::say;
use cluster::{Cluster, System};
pub(super) use description::{Described, Description, Servers};
use recovery::Recovery;

const DETAILS: &str = "\
The first sentence says what the input shows: the leader, the servers that fail, and alarms. With a list of members \
or --voters, also tells which servers you can lose, and prints the safest order of steps for one of --want, --replace \
and --restart. IDS are numbers, names or IDs with commas: 1,2,3. Exits with 1 if writes have stopped, if the servers \
contradict each other or if there is no safe plan, and with 4 if it can't tell.";

const EXAMPLES: &[(&str, &str)] = &[
    (
        "See who leads, and whether there is an alarm",
        "etcdctl --endpoints=a:2379,b:2379 endpoint status 2>&1 | raftarium advise",
    ),
    ("Recover a cluster that has lost its majority", "raftarium advise --voters a,b,c --down b,c --for vault"),
    ("Replace a server that has damaged data", "raftarium advise --voters a,b,c --down c --for nomad"),
    (
        "See whether the loss of a zone would stop writes",
        "raftarium advise --voters 1,2,3,4,5 --zone a=1,2 --zone b=3,4 --zone c=5",
    ),
    ("Replace a member of etcd", "etcdctl member list -w json | raftarium advise --replace infra3"),
    (
        "Write a script that restarts Consul",
        "raftarium advise peers.txt --restart alice,bob,carol --for consul > plan.sh",
    ),
];

/// Tell what a cluster's status shows, and plan a safe change
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    #[command(flatten)]
    description: Description,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

#[derive(Default, Serialize)]
struct Report {
    r#type: &'static str,
    /// The first sentence: what the input shows.
    summary: String,
    /// Whether the cluster takes writes: `yes`, `if_all_run`, `if_no_alarm`, `no` or `unknown`.
    writes: &'static str,
    /// The facts that limit the advice, or the next action.
    remarks: Vec<String>,
    /// The number of servers that may fail.
    spare: usize,
    /// The losses that the cluster survives, or the trouble that it has.
    losses: String,
    /// The smallest sets of zones whose loss stops writes.
    zones: Vec<Vec<String>>,
    steps: Vec<String>,
    /// The losses that the cluster survives during each step.
    risks: Vec<String>,
    /// The commands of each step, with `--for`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    commands: Vec<Vec<String>>,
    /// The number of servers that may fail at any time during these steps.
    spare_meanwhile: Option<usize>,
    /// The reason if there is no plan.
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
    /// The way out if a majority is lost, or with `--for` if fewer servers are down.
    #[serde(flatten)]
    recovery: Recovery,
    /// The steps against an alarm.
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy_steps: Option<Vec<raftarium_observe::Step>>,
}

/// Returns the steps to the goal. Dead members that stay restart first: they cost fault tolerance, and some versions of
/// etcd add no server while a voter is down. Then the plan waits for the voters that lack entries.
fn plan(cluster: &Cluster, status: &ClusterStatus, goal: Option<&Goal>) -> Result<Option<Plan>, PlanError> {
    let advisor = cluster.advisor(status);
    let wanted = match goal {
        None => return Ok(None),
        Some(Goal::Restarts(servers)) => return advisor.restarts(servers).map(Some),
        Some(Goal::Members(wanted)) => wanted,
    };
    let dead: Vec<NodeId> =
        status.membership.all().into_iter().filter(|&id| wanted.has(id) && !status.reaches(id)).collect();
    let lags = |id: &NodeId| wanted.has(*id) && status.reaches(*id) && cluster.server(*id).lacks > 0;
    let slow: Vec<NodeId> = cluster.voters.iter().copied().filter(lags).collect();
    if dead.is_empty() && slow.is_empty() || advisor.losses().has_stopped() || status.membership.is_joint() {
        return advisor.plan(wanted).map(Some);
    }
    let mut steps: Vec<Step> = dead.iter().flat_map(|&id| [Step::Restart(id), Step::CatchUp(id)]).collect();
    steps.extend(slow.iter().copied().map(Step::CatchUp));
    let mut revived = status.clone();
    for server in revived.servers.iter_mut().filter(|server| dead.contains(&server.id) || slow.contains(&server.id)) {
        (server.reachable, server.up_to_date) = (true, true);
    }
    steps.extend(cluster.advisor(&revived).plan(wanted)?.steps);
    let spare = advisor.risks(&steps).iter().map(Losses::spare).min().unwrap_or(0);
    Ok(Some(Plan { steps, spare }))
}

/// Prints what the input shows, the losses that the cluster can survive, and a plan if the operator has a goal.
///
/// # Errors
///
/// If the arguments contradict each other, or the input has no rows about a cluster.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    match options.description.read()? {
        Described::Cluster { cluster, goal } => advise(&cluster, goal.as_ref(), options),
        Described::Rows(survey) => Ok(summarize(&survey, options)),
    }
}

/// Returns the reason why rows without a list of members get no plan.
pub(super) fn missing_list(survey: &Survey) -> String {
    format!("a plan needs the list of members. {}", survey.way_to_voters())
}

/// Returns the exit code for a question that can't be answered. A fault in the rows matters more than that.
pub(super) const fn unanswered(trouble: Option<&Trouble>) -> Exit {
    match trouble {
        None | Some(Trouble::Unknown(_)) => Exit::Unknown,
        Some(_) => Exit::Found,
    }
}

/// Prints what rows without a list of members show. They don't show the voters, so they get no plan and no recovery.
fn summarize(survey: &Survey, options: &Options) -> Exit {
    let (summary, trouble) = (survey.summary(), survey.trouble());
    let error = options.description.needs_list().then(|| missing_list(survey));
    let exit = if trouble.is_none() && error.is_none() { Exit::Fine } else { unanswered(trouble.as_ref()) };

    let report = Report {
        r#type: "advice",
        writes: match trouble {
            None if survey.may_hide_alarm() => "if_no_alarm",
            None => "yes",
            Some(Trouble::Unknown(_) | Trouble::Contradiction(_)) => "unknown",
            Some(_) => "no",
        },
        losses: summary.verdict.unwrap_or_else(|| summary.headline.clone()),
        summary: summary.headline,
        remarks: summary.remarks,
        error,
        remedy_steps: (!summary.steps.is_empty()).then_some(summary.steps),
        ..Report::default()
    };

    if options.json {
        say::json(&report);
    } else {
        print(&report, options.description.script(), None);
    }
    exit
}

/// Prints the advice for a cluster whose voters are known.
fn advise(cluster: &Cluster, goal: Option<&Goal>, options: &Options) -> Result<Exit, Error> {
    let status = cluster.status()?;
    let advisor = cluster.advisor(&status);
    let losses = advisor.losses();
    let trouble = cluster.trouble(&status);
    let (plan, error) = match (&trouble, plan(cluster, &status, goal)) {
        (Some(Trouble::Contradiction(_)), _) => (None, goal.map(|_| "the servers must agree first".to_owned())),
        (Some(_), _) => (None, goal.map(|_| "the cluster must take writes first".to_owned())),
        (None, Ok(plan)) => (plan, None),
        (None, Err(error)) => (None, Some(cluster.error(error))),
    };
    let steps: &[Step] = plan.as_ref().map_or(&[], |plan| &plan.steps);
    script::check_addresses(cluster, steps)?;
    let commands = match options.description.script() {
        Some(system) => script::commands(cluster, system, steps)?,
        None => Vec::new(),
    };
    let restarts = matches!(goal, Some(Goal::Restarts(_))) && error.is_none();
    let is_lost = cluster.has_lost_majority(&status) && trouble.is_none();
    let needs_new_cluster = is_lost && !restarts;
    let asks_for_commands = options.description.system.is_some() && goal.is_none();
    let recovery = if needs_new_cluster {
        Recovery::of_majority(cluster, &status)
    } else if asks_for_commands && trouble.is_none() && !losses.has_stopped() {
        Recovery::of_minority(cluster, &status)
    } else {
        Recovery::default()
    };
    let remedy = cluster.survey.as_ref().map(Survey::remedy).filter(|steps| !steps.is_empty());
    let mut remarks = cluster.remarks(&status);
    let next = trouble.as_ref().or((losses.has_stopped() && !is_lost && !restarts).then_some(&Trouble::NoMajority));
    remarks.extend(next.map(|trouble| trouble.next().to_owned()));
    let exit = match next {
        Some(Trouble::Unknown(_)) => Exit::Unknown,
        None if error.is_none() && !needs_new_cluster => Exit::Fine,
        _ => Exit::Found,
    };
    let report = Report {
        r#type: "advice",
        summary: cluster.headline(),
        writes: match (&trouble, cluster.is_live()) {
            (Some(Trouble::Unknown(_) | Trouble::Contradiction(_)), _) => "unknown",
            _ if trouble.is_some() || losses.has_stopped() => "no",
            (_, true) => "yes",
            (_, false) => "if_all_run",
        },
        remarks,
        spare: if trouble.is_some() { 0 } else { losses.spare() },
        losses: trouble.as_ref().map_or_else(|| losses.to_string(), Trouble::says),
        steps: steps.iter().map(|&step| cluster.step(step)).collect(),
        risks: advisor.risks(steps).iter().map(ToString::to_string).collect(),
        commands,
        spare_meanwhile: plan.as_ref().map(|plan| plan.spare),
        error,
        recovery,
        remedy_steps: remedy,
        zones: losses.zones,
    };
    if options.json {
        say::json(&report);
    } else {
        let afterwards = match goal {
            Some(Goal::Members(wanted)) if !steps.is_empty() => {
                let mut after = ClusterStatus { membership: wanted.clone(), ..status.clone() };
                // The plan restarts the dead members that stay.
                after.servers.iter_mut().for_each(|server| server.reachable = true);
                Some(cluster.advisor(&after).losses().to_string())
            }
            _ => None,
        };
        print(&report, options.description.script(), afterwards.as_deref());
    }
    Ok(exit)
}

/// Prints the advice. With a system, it is a script for a shell, and all sentences are comments.
fn print(report: &Report, system: Option<System>, afterwards: Option<&str>) {
    let sign = if system.is_some() { "# " } else { "" };
    let note = |text: &str| say::line(format_args!("{sign}{text}"));
    note(&report.summary);
    if report.losses != report.summary {
        note(&report.losses);
    }
    report.remarks.iter().for_each(|remark| note(remark));
    if !report.recovery.is_empty() {
        say::line("");
        report.recovery.lines().iter().for_each(|line| note(line));
        return;
    }
    if let Some(error) = &report.error {
        note(&format!("There is no safe plan: {error}."));
    }
    if let Some(steps) = &report.remedy_steps {
        say::line("");
        note("What to do:");
        remedy_text(steps).lines().for_each(note);
    }
    let Some(spare) = report.spare_meanwhile else { return };
    if report.steps.is_empty() {
        return note("The cluster already has these members, so there is no step to take.");
    }
    if let Some(system) = system {
        note("Save this as plan.sh, and run: sh -e plan.sh");
        note("After an interruption, run it again. It leaves out the changes that are done.");
        say::line(format_args!("\n{}", script::functions(system)));
    }
    say::line("");
    let mut risk = &report.losses;
    for (place, step) in report.steps.iter().enumerate() {
        note(&format!("{}. {step}", place + 1));
        if report.risks[place] != *risk {
            risk = &report.risks[place];
            note(&format!("   From now on: {risk}"));
        }
        report.commands.get(place).into_iter().flatten().for_each(say::line);
    }
    let meanwhile = match spare {
        0 => "no other server may fail".to_owned(),
        1 => "any one server may fail".to_owned(),
        spare => format!("any {spare} servers may fail"),
    };
    say::line("");
    note(&format!("Wait for the end of each step. During the plan, {meanwhile}."));
    if let Some(afterwards) = afterwards {
        note(&format!("Afterwards: {afterwards}"));
    }
    if system.is_some() {
        say::line("compare");
    }
}

//! States how the cluster is at the end of the logs, in the answer's first sentence, its [`Outcome`] and its [`Ending`].
//!
//! All come from one place, so they can't contradict each other. They only repeat what the incidents say, and add
//! whether a line shows a leader. Silence proves nothing: a good outcome needs logs that end with a leader.

use super::candidate::Candidate;
use super::course::Course;
use super::headline::witnesses;
use super::judged::Judged;
use crate::explain::model::answer::{Code, Ending, Outcome};
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::{Fault, Manner};
use crate::explain::model::incident::Effect;
use crate::explain::model::phrases::Phrase;
use crate::explain::model::record::Record;
use crate::explain::model::server::ServerId;
use crate::explain::model::words::{count, list};
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::servers::Server;
use crate::explain::timeline::states::State;
use crate::explain::timeline::troubles::Trouble;
use crate::moment::Moment;

const AT_THE_END: &str = "At the end of the logs";

/// The first sentence of a report, and what it means for a program.
pub(crate) struct Summary {
    /// The sentence, without its full stop.
    pub(crate) state: String,
    pub(crate) outcome: Outcome,
    pub(crate) ending: Ending,
}

impl Summary {
    pub(super) fn new(outcome: Outcome, ending: Ending, state: String) -> Self {
        Self { state, outcome, ending }
    }
}

/// Sums up the incidents. `answer` is the cause of the `main` one, or the statement that there is none.
/// The `skipped` troubles are no incidents, because the logs have too many.
pub(super) fn of(
    cluster: &Cluster,
    incidents: &[&Judged<'_>],
    skipped: &[Trouble],
    main: Option<&Judged<'_>>,
    answer: Code,
) -> Summary {
    let mut summary = at_the_end(cluster, incidents, skipped, main, answer);

    if incidents.iter().flat_map(|incident| incident.verdict.causes()).any(|cause| cause.loses_writes) {
        summary.state += ", but confirmed writes can be lost";
        summary.outcome = Outcome::Failed;
    }

    // A recovery decides which servers may start, so each answer tells of it.
    let Some(recovery) = &cluster.members.recovery else { return summary };
    let is_alike = |line: &Record| line.fact == recovery.fact && cluster.servers.has_recovered(line);
    let recovered = labels(cluster, |server| cluster.servers.all[server].records.iter().any(is_alike));
    let was = if recovered.len() == 1 { "was" } else { "were" };
    let how = if recovery.fact == Fact::Restored { "restored from a snapshot" } else { "recovered by force" };
    summary.state += &format!("; earlier, {} {was} {how}", list(&recovered));

    // The list shows who else is a member, but only a server's own log shows that it was recovered, too.
    let listed = cluster.servers.recovered_list(recovery).unwrap_or_default();
    let mut others = labels(cluster, |server| listed.contains(&server));
    others.retain(|other| !recovered.contains(other));
    if !others.is_empty() {
        summary.state += &format!(" with {} in the new list of members", list(&others));
    }

    // A leader is no good news if it can be that of the old cluster.
    let ran_later = |server: ServerId| {
        let later = cluster.servers.all[server].between(recovery.at, Moment::MAX);
        cluster.members.left_behind.contains(&server) && later.iter().any(|line| !line.fact.describes())
    };
    let running = labels(cluster, ran_later);
    if !running.is_empty() {
        let and = if others.is_empty() { "" } else { " and" };
        summary.state += &format!("{and} without {}, which ran after that", list(running));
        if summary.outcome == Outcome::Worked {
            summary.outcome = Outcome::Unknown;
        }
        if summary.ending == Ending::Leader {
            summary.ending = Ending::Unknown;
        }
    }
    summary
}

fn at_the_end(
    cluster: &Cluster,
    incidents: &[&Judged<'_>],
    skipped: &[Trouble],
    main: Option<&Judged<'_>>,
    answer: Code,
) -> Summary {
    if let Some(open) = main.iter().chain(incidents).find(|incident| incident.harm.to.is_none()) {
        let (ending, state) = open_outage(cluster, open);
        return Summary::new(Outcome::Failed, ending, state);
    }

    let outages = count_outages(cluster, incidents, skipped);
    if !ends_with_leader(cluster) {
        return without_leader(cluster, outages > 0 || !matches!(answer, Code::NoFault | Code::NotInLog));
    }

    let write_fails = cluster.servers.records().any(|line| matches!(line.fact, Fact::WriteFails(_)));
    let is_risky = incidents.iter().any(|incident| incident.verdict.cause.risks_writes);

    // Only its cause would tell whether a lesser trouble has stopped the writes.
    let at_least = if skipped.iter().all(Trouble::is_outage) { "" } else { "at least " };
    let after = format!("After {at_least}{}", count(outages, "outage", "outages"));

    // The logs can end in the middle of a change of the leader. A server that is down can't tell what happened next.
    let is_changing = cluster.history.leaders.last().is_some_and(|last| last.ended);
    let has_witness =
        cluster.servers.ids().any(|server| cluster.last_state(server).is_some_and(|last| last != State::Down));
    let ending = if has_witness && !is_changing { Ending::Leader } else { Ending::Unknown };
    let state = match (is_changing, has_witness, outages) {
        (false, true, 0) => format!("{AT_THE_END}, the cluster has a leader"),
        (false, true, _) => format!("{after}, the cluster has a leader at the end of the logs"),
        (false, false, 0) => "The cluster had a leader".to_owned(),
        (false, false, _) => format!("{after}, the cluster had a leader"),
        (true, _, 0) => "The cluster had a leader, and the logs end before they show the next one".to_owned(),
        (true, ..) => format!("{after}, the logs end before they show the next leader"),
    };

    match outages {
        0 if is_risky || (write_fails && answer == Code::NotInLog) => {
            Summary::new(Outcome::Unknown, Ending::Unknown, state + ", but writes may have failed")
        }
        0 if ending == Ending::Leader => {
            Summary::new(Outcome::Worked, ending, state + &remaining_trouble(cluster, main))
        }
        0 => Summary::new(Outcome::Unknown, ending, state + &remaining_trouble(cluster, main)),
        _ => Summary::new(Outcome::Failed, ending, state + &remaining_trouble(cluster, main)),
    }
}

/// Counts the outages. The lines of a skipped one can still have become an incident.
fn count_outages(cluster: &Cluster, incidents: &[&Judged<'_>], skipped: &[Trouble]) -> u64 {
    let listed = Vec::from_iter(incidents.iter().filter(|incident| incident.harm.is_outage()));
    let is_listed = |outage: &Trouble| listed.iter().any(|incident| incident.case.span.overlaps(outage.span(cluster)));

    let others = skipped.iter().filter(|trouble| trouble.is_outage() && !is_listed(trouble));
    (listed.len() + others.count()) as u64
}

/// Returns the state during an outage whose end isn't in the logs.
fn open_outage(cluster: &Cluster, outage: &Judged<'_>) -> (Ending, String) {
    match (outage.harm.effect, outage.course, &witnesses(outage)[..]) {
        (Effect::Split, Course::EndUnseen, _) => {
            (Ending::Unknown, "The servers had different data, and no line shows a repair".to_owned())
        }
        (Effect::Split, ..) => (Ending::Outage, format!("{AT_THE_END}, the servers have different data")),
        (_, Course::EndUnseen, _) => {
            (Ending::Unknown, "An alarm may still refuse writes: since 3.6, etcd doesn't log its end".to_owned())
        }
        (Effect::NoWrites, ..) => (Ending::Outage, format!("{AT_THE_END}, writes still fail or wait")),
        (.., [only]) if cluster.servers.count() == 1 && is_stopped(cluster, &outage.verdict.cause) => {
            (Ending::Unknown, format!("{AT_THE_END}, {only} is stopped"))
        }
        _ if is_stopped(cluster, &outage.verdict.cause) => {
            (Ending::Outage, format!("{AT_THE_END}, the cluster is stopped"))
        }
        (.., []) => (Ending::Outage, format!("{AT_THE_END}, the cluster has no leader")),
        (.., [witness]) => (Ending::Unknown, format!("{AT_THE_END}, {witness} has no leader")),
        (.., several) => (Ending::Unknown, format!("{AT_THE_END}, {} have no leader", list(several))),
    }
}

/// Whether somebody stopped the servers of a cause, and none of them has started again.
fn is_stopped(cluster: &Cluster, cause: &Candidate<'_>) -> bool {
    let is_stop = cause.fault == Fault::Planned || cause.manner == Some(Manner::Stopped);
    is_stop && cause.servers.iter().all(|server| cluster.last_state(*server) == Some(State::Down))
}

/// Sums up logs that end without a sign of a leader. They can be too short for a timeline.
fn without_leader(cluster: &Cluster, has_fault: bool) -> Summary {
    let last_fact = |server: ServerId| {
        last_sign(&cluster.servers.all[server]).filter(|_| cluster.members.has(server)).map(|line| &line.fact)
    };
    let crashed = labels(cluster, |server| last_fact(server) == Some(&Fact::Crashes));
    let searching = labels(cluster, |server| last_fact(server).is_some_and(|fact| !fact.shows_leader()));

    let (outcome, state) = match (&crashed[..], &searching[..]) {
        ([_, ..], _) => {
            (Outcome::Failed, format!("{AT_THE_END}, {} crashed, and no line shows a leader", list(crashed)))
        }
        (_, [_, ..]) => (Outcome::Failed, format!("{AT_THE_END}, {} found no leader", list(searching))),
        _ if has_fault => (Outcome::Failed, "The logs show a fault, and no sign of a leader".to_owned()),
        _ => (Outcome::Unknown, "The logs don't show whether the cluster has a leader".to_owned()),
    };
    Summary::new(outcome, Ending::Unknown, state)
}

/// Returns the end of the sentence, if some servers still have a fault or don't run.
fn remaining_trouble(cluster: &Cluster, main: Option<&Judged<'_>>) -> String {
    if let Some(main) = main.filter(|main| main.course == Course::FaultLasts && main.code() != Code::NoFault) {
        return format!(", but the fault on {} remains", main.case.names(&main.not_back));
    }

    let is_down = |server| cluster.last_state(server) == Some(State::Down) && cluster.members.has(server);
    match &labels(cluster, is_down)[..] {
        [] => String::new(),
        [one] => format!(", but {one} is down"),
        several => format!(", but {} are down", list(several)),
    }
}

/// Whether a server leads at the end, or else the latest sign shows a leader. The log of a dead follower still names one.
fn ends_with_leader(cluster: &Cluster) -> bool {
    let latest =
        cluster.servers.all.iter().filter_map(last_sign).max_by_key(|line| (line.until, line.fact.shows_leader()));

    cluster.servers.ids().any(|server| cluster.last_state(server) == Some(State::Leads))
        || latest.is_some_and(|line| line.fact.shows_leader())
}

/// Returns the last line that shows whether a server has a leader.
fn last_sign(server: &Server) -> Option<&Record> {
    let is_sign = |line: &&Record| match line.fact {
        Fact::Lost { .. } | Fact::NoLeader | Fact::NoQuorum | Fact::Crashes => true,
        Fact::Unreachable { .. } => line.has(Phrase::VoteRequest),
        _ => line.fact.shows_leader() || line.fact.asks_for_votes(),
    };
    let last = server.records.iter().filter(is_sign).max_by_key(|line| (line.until, line.place));
    last.filter(|line| line.fact.shows_leader() || server.quiet_since().is_none())
}

fn labels(cluster: &Cluster, is_wanted: impl Fn(ServerId) -> bool) -> Vec<&str> {
    cluster.servers.iter().filter(|(id, _)| is_wanted(*id)).map(|(_, server)| server.label.as_str()).collect()
}

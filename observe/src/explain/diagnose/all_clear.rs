//! Answers for logs in which no rule has found a fault.
//!
//! "No fault" needs positive evidence: a line that shows a leader. These rule it out: a line that reports a fault, a
//! repeated unknown error of Raft's own program, and requests that find no leader outside of a start or a planned
//! action.

use super::candidate::{Candidate, Proof};
use super::case::WANTED_LOGS;
use super::unknowns::is_strange;
use super::warnings::Warning;
use crate::explain::model::fact::Fact;
use crate::explain::model::fault::Fault;
use crate::explain::model::incident::LASTING;
use crate::explain::model::meaning::Meaning;
use crate::explain::model::record::Record;
use crate::explain::model::release::Occasion;
use crate::explain::model::words::list;
use crate::explain::read::line::Level;
use crate::explain::timeline::cluster::Cluster;
use crate::explain::timeline::servers::Server;
use crate::explain::timeline::states::State;

/// Healthy servers also fail a request now and then. From so many on, a fault is more likely.
const MANY_FAILURES: u64 = 10;

/// Returns the answer "no fault", or "can't tell" with the reason. `harmless` is the cause of the main incident.
pub(super) fn answer<'a>(
    cluster: &'a Cluster,
    harmless: Option<&Candidate<'a>>,
    warnings: &[Warning],
) -> Candidate<'a> {
    let leads =
        cluster.servers.records().filter(|line| line.fact.shows_leader()).max_by_key(|line| (line.at, line.place));
    let mut answer =
        harmless.cloned().unwrap_or_else(|| Candidate::new(Fault::Passed, Proof::Implied, String::new(), leads));

    let missing = list(cluster.missing_logs().take(WANTED_LOGS).map(|server| &server.label));
    if !missing.is_empty() {
        answer.checks.push(format!("the log of {missing}"));
    }

    let unseen_leader = missing_leader(cluster).filter(|_| harmless.is_none());
    if let Some(objection) = objection(cluster, leads, warnings).or(unseen_leader) {
        answer.text = format!("{objection} {}", answer.text).trim_end().to_owned();
        answer.checks.insert(0, "whether the cluster takes a write now".to_owned());
        return Candidate { fault: Fault::Unknown, ..answer };
    }

    if harmless.is_none() {
        answer.text = format!(
            "The logs show no fault up to their last line, at {}. But {} would leave no line.",
            cluster.span.end.clock(),
            unseen(cluster)
        );
    }
    if !missing.is_empty() || cluster.voters(cluster.span.end).is_none() {
        answer.text += " The logs of other servers may show more.";
    }
    answer
}

/// Returns the trouble that this release wouldn't have logged.
fn unseen(cluster: &Cluster) -> &'static str {
    match (cluster.logs(Occasion::SlowWrite), cluster.logs(Occasion::Alarm)) {
        (false, _) => "slow writes",
        (true, true) => "clients that couldn't connect",
        (true, false) => "clients that couldn't connect, and since etcd 3.6 an alarm (see etcdctl alarm list),",
    }
}

/// Returns the gravest warning that rules out "no fault".
pub(super) fn alarming(warnings: &[Warning]) -> Option<&Warning> {
    warnings.iter().find(|warning| is_alarming(warning))
}

/// Returns the sentence that rules out "no fault".
fn objection(cluster: &Cluster, leads: Option<&Record>, warnings: &[Warning]) -> Option<String> {
    if let Some(warning) = alarming(warnings) {
        return Some(format!("{} reported “{}”, and no cause explains it.", list(&warning.servers), warning.title()));
    }
    let Some(leads) = leads else {
        // A late heartbeat or a lost leader also reveals a leader, but not that it has done its work.
        let mut states = cluster.history.phases.iter().flatten().map(|phase| phase.state);
        return Some(if states.any(|state| matches!(state, State::Leads | State::Follows(_))) {
            "The leader appears only in warnings, so no line shows that it worked.".to_owned()
        } else {
            "No line shows that the cluster had a leader.".to_owned()
        });
    };

    let dead = cluster.servers.all.iter().find(|server| ends_with_error(server));
    let mut members = cluster.servers.iter().filter(|(id, _)| cluster.members.has(*id)).map(|(_, server)| server);
    let leaderless = members.find(|server| ends_without_leader(server, leads));
    let dead = dead.map(|server| format!("The log of {} ends with an error.", server.label));
    dead.or(leaderless.map(|server| format!("The last requests to {} found no leader.", server.label)))
}

/// A follower that stands still writes no line, either. So only the leader's log shows that the cluster has worked.
fn missing_leader(cluster: &Cluster) -> Option<String> {
    let leader = &cluster.servers.all[cluster.history.before(cluster.span.end)?.leader];
    (!leader.has_log).then(|| format!("The log of the leader {} is missing.", leader.label))
}

/// Whether a log ends with a line of the shell, the runtime or the kernel about a failure.
fn ends_with_error(server: &Server) -> bool {
    let is_last = |line: &&Record| server.span.is_none_or(|log| line.until >= log.end);
    server.records.iter().filter(is_last).any(|line| matches!(line.fact, Fact::Complains | Fact::Killed))
}

/// Whether a request found no leader after the last line that shows one.
fn ends_without_leader(server: &Server, leads: &Record) -> bool {
    server.records.iter().any(|line| line.fact == Fact::NoLeader && line.until - leads.until > LASTING)
}

fn is_alarming(warning: &Warning) -> bool {
    match warning.meaning {
        _ if warning.explained => false,
        _ if warning.level == Level::Fatal => true,
        None => warning.level == Level::Error && warning.count > 1 && is_strange(warning),
        Some(Meaning::Effect | Meaning::WriteFails) => warning.count >= MANY_FAILURES,
        Some(meaning) => Fault::reported_by(meaning).is_some(),
    }
}

//! Judges whether the cluster takes writes, as far as its own servers tell.
//!
//! A cluster has no trouble only if the rows show a leader and a majority, or if a list of members names nothing against
//! them. All other rows give a fault, or the reason why they don't tell.

use super::paste::{List, Paste};
use super::text::plain;
use super::{Contradiction, Server, Source, State, Survey};
use crate::DataFault;
use crate::explain::model::words::list;

/// A reason why the cluster may take no writes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// No server in the input knows a leader.
    NoLeader,
    /// The list of members shows that half of the voters or more are down.
    NoMajority,
    /// etcd refuses writes until an operator ends this alarm.
    Alarm(DataFault),
    /// The servers contradict each other.
    Contradiction(Contradiction),
    /// The input does not tell whether the cluster takes writes, for this reason.
    Unknown(String),
}

/// The alarms of etcd, the gravest first.
const ALARMS: [DataFault; 2] = [DataFault::Differs, DataFault::Full];
const DISAGREE: &str = "the outputs disagree about the leader. Run both commands again";
/// Asks the servers of etcd for their status. With `--cluster` instead, it would need a leader from etcd 3.5 on.
pub(super) const STATUS_OF_ETCD: &str = "etcdctl --endpoints=URL1,URL2,URL3 endpoint status -w json";
const ASK_ALL_OF_TALOS: &str = "Ask all control plane nodes with `talosctl etcd status --nodes`";

pub(super) fn find(paste: &Paste, survey: &Survey) -> Option<Trouble> {
    let trouble = match (survey.source, paste.best_list()) {
        (Source::Etcd, _) => of_etcd(paste, survey),
        (_, Some(members)) => of_peers(members, paste, survey),
        (Source::Vault, None) => Some(Trouble::NoLeader),
        (_, None) => of_gossip(survey),
    };

    let trouble = match trouble {
        None | Some(Trouble::Unknown(_)) if paste.without_leader == Some(survey.source) => Some(after_refusal(survey)),
        trouble => trouble,
    };

    let is_minority = survey.has_list && !has_majority(survey.servers.iter());
    trouble.or(is_minority.then_some(Trouble::NoMajority))
}

/// Returns the trouble of a cluster in which a command has failed for lack of a leader.
fn after_refusal(survey: &Survey) -> Trouble {
    let shows_leader = survey.servers.iter().any(|server| server.is_leader || server.state == State::Healthy);
    if shows_leader { Trouble::Unknown(DISAGREE.to_owned()) } else { Trouble::NoLeader }
}

fn has_majority<'a>(servers: impl Iterator<Item = &'a Server> + Clone) -> bool {
    let voters = servers.filter(|server| !server.is_learner);
    voters.clone().filter(|server| !server.is_down()).count() * 2 > voters.count()
}

const fn alarm_name(fault: DataFault) -> &'static str {
    match fault {
        DataFault::Full => "NOSPACE",
        DataFault::Differs => "CORRUPT",
    }
}

fn of_etcd(paste: &Paste, survey: &Survey) -> Option<Trouble> {
    let statuses = paste.statuses();

    let errors = statuses.iter().flat_map(|status| &status.errors).chain(paste.checks.iter().map(|check| &check.error));
    let errors: Vec<&String> = errors.chain(paste.alarms.iter().map(|alarm| &alarm.name)).collect();
    if let Some(fault) = ALARMS.into_iter().find(|fault| errors.iter().any(|it| it.contains(alarm_name(*fault)))) {
        return Some(Trouble::Alarm(fault));
    }

    let surprises = surprises(paste, survey);
    if !surprises.is_empty() {
        return Some(Trouble::Unknown(surprises.join(", ")));
    }
    if !survey.is_live {
        return None;
    }

    // A healthy endpoint has committed a request.
    let has_committed = paste.checks.iter().any(|check| check.is_healthy);
    // In a table before etcd 3.4, only the rows of all voters show that none leads.
    let all_have_answered = survey.has_list && statuses.len() == survey.servers.len();
    let nobody_leads = statuses.iter().all(|one| one.leader.is_none() && (all_have_answered || !one.errors.is_empty()));
    let has_enough = if survey.has_list { has_majority(survey.servers.iter()) } else { most_endpoints_work(survey) };

    let reason = if statuses.is_empty() && !has_committed {
        "all checks have failed, maybe because of the connection"
    } else if nobody_leads && !has_committed {
        return Some(Trouble::NoLeader);
    } else if !statuses.is_empty() && !survey.servers.iter().any(Server::leads) {
        "the leader is not among the servers that have answered"
    } else if !has_enough {
        "a server says that it has a leader, but the answers don't show a majority"
    } else {
        return None;
    };
    let ask = if survey.is_talos { ASK_ALL_OF_TALOS } else { &format!("Ask all servers with `{STATUS_OF_ETCD}`") };
    Some(Trouble::Unknown(format!("{reason}. {ask}")))
}

/// Whether answers without a list of members show a majority.
///
/// A leader of etcd steps down when it has heard no majority for an election timeout, and a health check needs a
/// majority, too. So the rows need not include all voters. But one status is a single server's word, and the answers
/// may be of different moments if most endpoints fail.
fn most_endpoints_work(survey: &Survey) -> bool {
    let voters = || survey.servers.iter().filter(|server| !server.is_learner);
    let working = || voters().filter(|server| !server.is_down());
    // A member can have several endpoints, and those of a silent member look like different servers.
    let endpoints = |server: &Server| server.clients.len();

    let is_confirmed = working().count() > 1 || working().any(|server| server.state == State::Healthy);
    is_confirmed && working().map(endpoints).sum::<usize>() * 2 > voters().map(endpoints).sum()
}

/// Returns the unknown errors and alarms, and the answers of servers that are no members.
fn surprises(paste: &Paste, survey: &Survey) -> Vec<String> {
    let mut all: Vec<String> = paste.alarms.iter().map(|alarm| format!("etcd has the alarm {}", alarm.name)).collect();

    for status in paste.statuses() {
        let Some(server) = survey.with_id(&status.id) else {
            all.push(format!("{} answers as {}, which is not in the list of members", status.endpoint, status.id));
            continue;
        };
        let unknown = status.errors.iter().filter(|error| !error.contains("no leader"));
        all.extend(unknown.map(|error| format!("{} reports `{error}`", server.name)));
    }
    all.iter().map(|text| plain(text)).collect()
}

/// Returns the trouble in a list of Consul, Nomad or Vault.
fn of_peers(members: &List, paste: &Paste, survey: &Survey) -> Option<Trouble> {
    if !members.cut_off.is_empty() {
        let names = plain(&list(&members.cut_off));
        return Some(Trouble::Unknown(format!("the output ends before the state of {names}. Paste all of it")));
    }
    let Some(leader) = members.members.iter().find(|member| member.is_leader) else { return Some(Trouble::NoLeader) };

    let is_denied = paste.gossip.iter().any(|row| row.name == leader.name && row.is_leader == Some(false));
    if is_denied {
        return Some(Trouble::Unknown(DISAGREE.to_owned()));
    }

    let is_minority = survey.is_live && !has_majority(survey.servers.iter());
    is_minority.then(|| Trouble::Unknown("the autopilot has a leader, but calls no majority healthy".to_owned()))
}

/// Returns the trouble in `consul members` or `nomad server members` alone. Only Nomad's rows show the leader.
fn of_gossip(survey: &Survey) -> Option<Trouble> {
    let servers = &survey.servers;
    if servers.iter().all(|server| server.region.is_none()) {
        return Some(Trouble::Unknown("`consul members` doesn't show whether there is a leader".to_owned()));
    }
    if !leaderless_regions(survey).is_empty() {
        return Some(Trouble::NoLeader);
    }

    // A server that has left has given up its vote. The autopilot may have removed a failed one, too.
    let is_sound = |leader: &Server| {
        let region = servers.iter().filter(|server| server.region == leader.region && server.state != State::Left);
        leader.leads() && has_majority(region)
    };
    let is_doubtful = !servers.iter().filter(|server| server.is_leader).all(is_sound);
    is_doubtful.then(|| Trouble::Unknown("Nomad names a leader, but the rows don't show its majority".to_owned()))
}

/// Returns the regions of Nomad in which no row is that of a leader. A region that all its servers have left is gone.
pub(super) fn leaderless_regions(survey: &Survey) -> Vec<&str> {
    let has_left = |server: &Server| server.state == State::Left;
    let all_have_left = survey.servers.iter().all(has_left);
    let present = survey.servers.iter().filter(|server| all_have_left || !has_left(server));
    let mut regions: Vec<&str> = present.filter_map(|server| server.region.as_deref()).collect();

    regions.sort_unstable();
    regions.dedup();
    regions.retain(|region| !survey.servers.iter().any(|it| it.is_leader && it.region.as_deref() == Some(region)));
    regions
}

impl Trouble {
    /// Returns the state of the cluster, as a sentence.
    pub fn says(&self) -> String {
        match self {
            Self::NoLeader => "Writes have stopped on the servers that have no leader.".to_owned(),
            Self::NoMajority => "Writes have stopped, because no majority of the voters is reachable.".to_owned(),
            Self::Alarm(fault) => {
                format!("Writes have stopped, because etcd has raised the alarm {}.", alarm_name(*fault))
            }
            Self::Contradiction(contradiction) => contradiction.says(),
            Self::Unknown(reason) => format!("Can't tell whether the cluster takes writes: {reason}."),
        }
    }

    /// Returns the operator's next action, or the reason for the remedy. It never removes or forces anything.
    pub fn next(&self) -> &'static str {
        match self {
            Self::NoLeader | Self::NoMajority => {
                "Check that all servers run and reach each other. To find the cause, give their logs to `raftarium \
                 explain`. If a majority is gone for good, name its servers with `raftarium advise --down` to get the \
                 way out."
            }
            Self::Alarm(DataFault::Full) => {
                "The database has reached its quota. The alarm stays on until you clear it."
            }
            Self::Alarm(DataFault::Differs) => "The servers' data differs. The alarm stays on until you clear it.",
            Self::Contradiction(contradiction) => contradiction.next(),
            Self::Unknown(_) => "If a majority is down, name its servers with `raftarium advise --down`.",
        }
    }
}

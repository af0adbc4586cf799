//! Whether the cluster takes writes, as far as its own servers tell.

use raftarium_ops::ClusterStatus;
use raftarium_sim::core::NodeId;
use raftarium_sim::story::{count, list};

use super::cluster::{Cluster, Source};
use super::members::{EtcdStatus, Id, Input};
use crate::text::plain;

/// A state in which no plan is safe.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Trouble {
    /// No server in the input knows a leader.
    NoLeader,
    /// etcd refuses writes until an operator ends this alarm.
    Alarm(&'static str),
    /// The input does not tell whether the cluster takes writes, for this reason.
    Unknown(String),
}

const ASK_ALL: &str = "Use `etcdctl endpoint status --cluster -w json` after `etcdctl member list -w json`";

/// Adds the answers of `etcdctl endpoint status` and `etcdctl endpoint health` to a cluster.
///
/// # Errors
///
/// If a server is no member.
pub(super) fn read_etcd(input: &Input, cluster: &mut Cluster) -> Result<(), String> {
    let Input { statuses, healths, .. } = input;
    if statuses.is_empty() && healths.is_empty() {
        return Ok(());
    }
    // etcdctl leaves out the servers that don't answer.
    cluster.servers_mut().for_each(|server| server.is_down = true);
    cluster.is_live = true;
    let last = statuses.iter().map(|one| one.status.last).max().unwrap_or(0);
    let mut others = Vec::new();
    for EtcdStatus { status, .. } in statuses {
        let id = status.header.member_id.hex();
        let id = cluster.with_id(&id).ok_or_else(|| format!("{} is not in the list of members", plain(&id)))?;
        let server = cluster.server_mut(id);
        server.lack(last.saturating_sub(status.applied.unwrap_or(status.last)));
        server.last = Some(status.last);
        // A server without a leader stores no entries.
        server.is_down = !status.errors.iter().all(|error| error.contains("alarm:"));
        let is_other = |error: &&String| !["no leader", "NOSPACE", "CORRUPT"].iter().any(|known| error.contains(known));
        others.extend(
            status.errors.iter().filter(is_other).map(|error| format!("{} reports `{}`", server.name, plain(error))),
        );
    }
    for one in healths {
        let bare = |address: &str| address.rsplit("//").next().unwrap_or(address).to_owned();
        let server =
            cluster.servers_mut().find(|server| server.clients.iter().any(|own| bare(own) == bare(&one.endpoint)));
        let server = server.ok_or_else(|| format!("no member has the address {}. {ASK_ALL}", plain(&one.endpoint)))?;
        server.is_down = !one.health && !one.error.contains("Alarm");
    }
    cluster.servers_mut().for_each(|server| server.has_answered = !server.is_down);
    let errors = || statuses.iter().flat_map(|one| &one.status.errors).chain(healths.iter().map(|one| &one.error));
    let alarm = ["CORRUPT", "NOSPACE"].into_iter().find(|alarm| errors().any(|error| error.contains(alarm)));
    let leaders = statuses.iter().filter_map(|one| Some((one.status.last, one.status.leader.as_ref().map(Id::hex)?)));
    let leader = leaders.filter(|(_, id)| id != "0").max().map(|(_, id)| id);
    cluster.leader = leader.as_ref().and_then(|id| cluster.with_id(id));
    let nobody_leads = leader.is_none() && statuses.iter().all(|one| !one.status.errors.is_empty());
    // A healthy endpoint has committed a request.
    let works = healths.iter().any(|one| one.health);
    cluster.trouble = match alarm {
        Some(alarm) => Some(Trouble::Alarm(alarm)),
        None if !others.is_empty() => Some(Trouble::Unknown(others.join(", "))),
        None if statuses.is_empty() && !works => {
            Some(Trouble::Unknown(format!("all checks have failed, maybe because of the connection. {ASK_ALL}")))
        }
        None if nobody_leads && !works => Some(Trouble::NoLeader),
        None if !statuses.is_empty() && cluster.leader.is_none_or(|id| cluster.server(id).is_down) => {
            Some(Trouble::Unknown(format!("the leader is not among the servers that have answered. {ASK_ALL}")))
        }
        None if cluster.is_partial => Some(Trouble::Unknown(format!("the input has no list of members. {ASK_ALL}"))),
        None => None,
    };
    Ok(())
}

impl Cluster {
    /// Returns the trouble, after the operator has named the leader and the servers that are down.
    pub(crate) fn trouble(&self, status: &ClusterStatus) -> Option<Trouble> {
        let works = status.works_without(|_| false);
        match &self.trouble {
            Some(alarm @ Trouble::Alarm(_)) => Some(alarm.clone()),
            _ if self.has_lost_majority(status) => None,
            None if !works && self.told_down.iter().any(|&id| self.server(id).has_answered) => {
                Some(Trouble::Unknown("--down names a server that has answered".to_owned()))
            }
            None if !works && self.is_live => Some(Trouble::Unknown(format!(
                "no majority has answered, but a server says that it has one. {ASK_ALL}"
            ))),
            trouble => trouble.clone(),
        }
    }

    /// Whether the operator has said that a majority is down. Servers that don't answer may still run.
    pub(super) fn has_lost_majority(&self, status: &ClusterStatus) -> bool {
        let mut told = status.clone();
        told.servers.iter_mut().for_each(|server| {
            server.reachable = !self.told_down.contains(&server.id) || self.server(server.id).has_answered
        });
        !told.works_without(|_| false)
    }

    /// Returns the facts that limit the advice, as sentences.
    pub(super) fn remarks(&self, status: &ClusterStatus) -> Vec<String> {
        let members = status.membership.all();
        let silent: Vec<NodeId> =
            members.iter().copied().filter(|id| !status.reaches(*id) && !self.told_down.contains(id)).collect();
        let mut remarks = Vec::new();
        if !silent.is_empty() && self.trouble(status).is_none() {
            remarks.push(format!("Down, or without a leader: {}.", list(&self.names(&silent))));
        }
        for server in members.iter().map(|&id| self.server(id)).filter(|server| server.lacks > 0 && !server.is_down) {
            let entries = count(server.lacks, "entry", "entries");
            remarks.push(format!("{} lacks {entries}, and helps with writes only after it has them.", server.name));
        }
        if matches!((&self.trouble, self.source), (Some(Trouble::NoLeader), Some(Source::Consul | Source::Vault))) {
            remarks.push("This list is the view of one server, which may be cut off. Ask the others, too.".to_owned());
        }
        if !self.is_live && self.trouble.is_none() && !self.has_lost_majority(status) {
            let servers =
                if status.servers.iter().all(|server| server.reachable) { "servers" } else { "other servers" };
            remarks.extend(self.source.map(|source| {
                let look = match source {
                    Source::Etcd => "Add the output of `etcdctl endpoint status --cluster -w json`",
                    Source::Consul | Source::Vault => "Name the others with --down",
                };
                format!("This holds only if all {servers} run and can write to their disks, which the input does not show. {look}.")
            }));
        }
        remarks
    }
}

impl Trouble {
    /// Returns the state of the cluster, as a sentence.
    pub(crate) fn says(&self) -> String {
        match self {
            Self::NoLeader => "Writes have stopped on the servers that answer, because they have no leader.".to_owned(),
            Self::Alarm(alarm) => format!("Writes have stopped, because etcd has raised the alarm {alarm}."),
            Self::Unknown(reason) => format!("Can't tell the state of the cluster: {reason}."),
        }
    }

    /// Returns the operator's next action.
    pub(super) fn next(&self) -> &'static str {
        match self {
            Self::NoLeader => {
                "Start the servers that don't run, and check the network between them. `raftarium explain` finds the cause in \
                 their logs. If a majority is gone, name these servers with --down to get the way out."
            }
            Self::Alarm("NOSPACE") => {
                "Save a copy with `etcdctl snapshot save FILE`. Then drop old revisions with `etcdctl compact REVISION`, and \
                 run `etcdctl defrag --cluster` and `etcdctl alarm disarm`. Or raise --quota-backend-bytes."
            }
            Self::Alarm(_) => {
                "`etcdctl alarm list` names the member whose data differs. Copy its data folder, and stop it. Then run \
                 `etcdctl alarm disarm`, and ask for a plan with --replace NAME=NAME."
            }
            Self::Unknown(_) => "If a majority is down, name these servers with --down.",
        }
    }
}

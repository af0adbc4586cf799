//! The checks that come before a step that stops a server or takes something from it.
//!
//! Logs are old by the time that somebody reads them, and a diagnosis can be wrong. So a check asks the running
//! cluster. Its commands change nothing. Its text says with which result to stop.

use super::cluster::Cluster;
use super::etcd::etcdctl;
use super::shell::{Command, sh};
use crate::explain::model::fault::Member;
use crate::explain::model::system::System;

pub(crate) struct Check {
    pub(crate) text: String,
    pub(crate) commands: Vec<Command>,
}

/// Returns the check whether the servers `who` have bad data.
pub(super) fn fault(cluster: &Cluster<'_>, who: &str) -> Check {
    if cluster.has_twin {
        let stop = "If all of them answer, each with an ID of its own, stop here";
        return ask_each(cluster, "Check that two servers have one ID", stop);
    }

    let stop = "If all of them have the same leader, and the same Raft index after a write, stop here";
    ask_each(cluster, &format!("Check the fault of {who}"), stop)
}

/// Returns the check whether the data of etcd's members differs.
pub(crate) fn hashes(cluster: &Cluster<'_>) -> Check {
    Check {
        text: "Check that the servers' data differs: compare their hashes while no client writes. If all agree, stop \
               here, and only clear any alarm. If no majority agrees, only a snapshot helps."
            .to_owned(),
        commands: vec![etcdctl(cluster, None).and(" endpoint hashkv --cluster", &[])],
    }
}

/// Returns the check whether the alarm NOSPACE is on. Newer releases don't log its end.
pub(super) fn alarm(cluster: &Cluster<'_>) -> Check {
    Check {
        text: "Check that the alarm NOSPACE is still on. If the list lacks it, stop here.".to_owned(),
        commands: vec![etcdctl(cluster, cluster.members.first()).and(" alarm list", &[])],
    }
}

pub(crate) fn ask_each(cluster: &Cluster<'_>, claim: &str, stop: &str) -> Check {
    let mut commands: Vec<Command> = cluster.members.iter().filter_map(|member| state(cluster, Some(member))).collect();
    commands.dedup();

    Check { text: format!("{claim}: ask each server for its state. {stop}."), commands }
}

/// Returns a command that shows a member's leader and Raft index. It works without a leader.
pub(crate) fn state(cluster: &Cluster<'_>, member: Option<&Member>) -> Option<Command> {
    Some(match cluster.system {
        System::Etcd => etcdctl(cluster, member).and(" endpoint status --write-out=table", &[]),
        System::Consul => sh("consul info", &[]),
        System::Nomad => sh("nomad agent-info", &[]),
        System::Vault => sh("vault status", &[]),
        System::Rqlite => sh("curl HTTP_URL/status", &[]),
        System::HashiCorp => return None,
    })
}

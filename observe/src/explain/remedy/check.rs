//! The first step of each remedy that removes or forces something.
//!
//! Logs are old by the time that somebody reads them, and a diagnosis can be wrong. So the check asks the running
//! cluster. Its commands change nothing, and need no leader. Its text says with which result to stop.

use super::cluster::Cluster;
use super::etcd::etcdctl;
use super::plan::Procedure;
use super::recovery::program;
use super::shell::Command;

pub(super) struct Check {
    pub(super) text: String,
    pub(super) commands: Vec<Command>,
}

/// Returns the check before a procedure that takes something from the servers `who`.
pub(super) fn before(procedure: Procedure, cluster: &Cluster<'_>, who: &str) -> Check {
    match procedure {
        Procedure::Replace if cluster.is_corrupt => Check {
            text: "Check that the servers' data differs: compare their hashes while no client writes. If all agree, \
                   stop here, and only clear any alarm. If no majority agrees, only a snapshot helps."
                .to_owned(),
            commands: vec![etcdctl(cluster, None).and(" endpoint hashkv --cluster", &[])],
        },
        Procedure::Replace if cluster.has_twin => ask_each(
            cluster,
            "Check that two servers have one ID",
            "If all of them answer, each with an ID of its own, stop here",
        ),
        Procedure::Replace => ask_each(
            cluster,
            &format!("Check the fault of {who}"),
            "If all of them have the same leader, and the same Raft index after a write, stop here",
        ),
        Procedure::Force => ask_each(
            cluster,
            "Check that the cluster is still down",
            "If a majority of the voters has a leader and your data, stop here",
        ),
        Procedure::Compact => alarm(cluster),
    }
}

/// Returns the check whether the alarm NOSPACE is on. Newer releases don't log its end.
pub(super) fn alarm(cluster: &Cluster<'_>) -> Check {
    Check {
        text: "Check that the alarm NOSPACE is still on. If the list lacks it, stop here.".to_owned(),
        commands: vec![etcdctl(cluster, cluster.members.first()).and(" alarm list", &[])],
    }
}

fn ask_each(cluster: &Cluster<'_>, claim: &str, stop: &str) -> Check {
    let state = |member| Some(program(cluster)?.state(cluster, member));
    let mut commands: Vec<Command> = cluster.members.iter().filter_map(state).collect();
    commands.dedup();

    Check { text: format!("{claim}: ask each server for its state. {stop}."), commands }
}

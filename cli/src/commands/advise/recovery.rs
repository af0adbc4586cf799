//! The way out for a cluster without a majority.

use raftarium_ops::ClusterStatus;
use raftarium_sim::core::NodeId;
use raftarium_sim::story::list;
use serde::Serialize;

use super::cluster::{Cluster, Source};
use crate::text::choice;

/// A server in Consul's `raft/peers.json`.
#[derive(Serialize)]
struct Peer<'a> {
    id: &'a str,
    address: &'a str,
    non_voter: bool,
}

/// Returns the steps that bring writes back.
pub(super) fn steps(cluster: &Cluster, status: &ClusterStatus) -> Vec<String> {
    let (alive, dead): (Vec<NodeId>, Vec<NodeId>) = status
        .membership
        .all()
        .into_iter()
        .filter(|id| !status.membership.is_learner(*id))
        .partition(|id| !cluster.told_down.contains(id));
    let missing = (1..=dead.len()).find(|&count| {
        let mut servers = status.clone();
        for server in &mut servers.servers {
            server.reachable = !dead[count..].contains(&server.id);
        }
        servers.works_without(|_| false)
    });
    let enough = match missing {
        _ if dead.len() == 1 => "it runs".to_owned(),
        Some(1) if !status.membership.is_joint() => "one of them runs".to_owned(),
        Some(count) if count < dead.len() && !status.membership.is_joint() => format!("{count} of them run"),
        _ => "they run".to_owned(),
    };
    let first =
        format!("Restart {}. Writes go on when {enough} again, and no data is lost", list(&cluster.names(&dead)));
    if alive.is_empty() {
        return vec![first, "Only if all of them are gone for good: restore a backup".to_owned()];
    }
    // etcd continues with the data of one server.
    let last = |id: &NodeId| cluster.server(*id).last;
    let mut best = alive.clone();
    best.retain(|id| alive.iter().all(|other| last(id).is_none() || last(other) <= last(id)));
    let mut steps = vec![
        first,
        format!(
            "Only if too many of them are gone for good: copy the data folders that remain, and start a new cluster with \
             the data of {}. Writes that only the lost servers had are gone",
            choice(&cluster.names(&best))
        ),
    ];
    let etcd = "etcd: stop all servers, and start this one once with --force-new-cluster. Or restore a backup with \
                `etcdutl snapshot restore`, before etcd 3.5 with `etcdctl`. Then add new members with empty folders";
    let consul = "Consul: stop the servers that remain. Write this list of them to raft/peers.json in the data folder \
                  of each, and start them again";
    let own = "Raftarium: stop the servers that remain, and run the command `recover` of your program on one of them. \
               Then add new servers";
    match cluster.source {
        Some(Source::Etcd) => steps.push(etcd.to_owned()),
        Some(Source::Consul) => steps.push(format!("{consul}: {}", peers(cluster, &alive))),
        Some(Source::Vault) => steps.push(format!("{}: {}", consul.replace("Consul", "Vault"), peers(cluster, &alive))),
        None => steps.extend([etcd, consul, own].map(str::to_owned)),
    }
    steps
}

/// Returns the content of Consul's `raft/peers.json`.
fn peers(cluster: &Cluster, ids: &[NodeId]) -> String {
    let peer = |&id: &NodeId| {
        let server = cluster.server(id);
        Peer { id: &server.id, address: &server.address, non_voter: false }
    };
    serde_json::to_string(&ids.iter().map(peer).collect::<Vec<_>>()).expect("plain data with names for keys")
}

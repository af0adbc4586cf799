//! The ways to bring back voters that are down: a restart, and otherwise a replacement or a new cluster.

use std::cmp::Reverse;

use raftarium_observe::status::replacement;
use raftarium_observe::{Software, Step, Survivor, recover, remedy_text};
use raftarium_ops::ClusterStatus;
use raftarium_sim::core::NodeId;
use raftarium_sim::story::list;
use serde::Serialize;

use super::cluster::Cluster;

/// The ways for a cluster whose program isn't known.
const ANY_PROGRAM: [&str; 2] = [
    "Raftarium: check that no server has a leader. Stop the servers that remain, copy their data folders, and run the \
     command `recover` of your program on one of them. Then add new servers",
    "etcd, Consul, Nomad and Vault: add --for etcd, --for consul, --for nomad or --for vault to get the commands",
];

/// Talos manages etcd itself, and its machines have no shell for our steps.
const TALOS: &str = "Check with `talosctl etcd status` that no server has a leader. Then follow the guide \"Disaster \
                     Recovery\" in the manual of Talos";
const REPLACE_ON_TALOS: &str = "Follow the manual of Talos to remove the member, and to reset its node";

/// The advice of etcd's guide "Disaster recovery". The restore command lacks these flags, because older releases refuse
/// them.
const BUMP_REVISION: &str = " For Kubernetes, and for other clients that watch or cache keys, the revision must not go \
                             back: add --bump-revision=1000000000 --mark-compacted, which need etcd 3.4.27 or 3.5.10.";

#[derive(Default, Serialize)]
pub(super) struct Recovery {
    /// The restart, the way without it, and the sentences of that way.
    #[serde(rename = "recovery", skip_serializing_if = "Vec::is_empty")]
    sentences: Vec<String>,
    /// The steps of that way, with their commands.
    #[serde(rename = "recovery_steps", skip_serializing_if = "Vec::is_empty")]
    steps: Vec<Step>,
    /// The line above these steps.
    #[serde(skip)]
    title: &'static str,
}

impl Recovery {
    /// Returns the ways for a cluster whose voters that are down leave no majority.
    pub(super) fn of_majority(cluster: &Cluster, status: &ClusterStatus) -> Self {
        let voters = status.membership.all().into_iter().filter(|id| !status.membership.is_learner(*id));
        let (dead, mut alive): (Vec<NodeId>, Vec<NodeId>) = voters.partition(|id| cluster.told_down.contains(id));
        let mut sentences = vec![restart(cluster, status, &dead)];

        alive.sort_by_key(|id| Reverse(cluster.server(*id).last));
        let Some(&newest) = alive.first() else {
            sentences.push("Only if all of them are gone for good: restore a backup".to_owned());
            return Self { sentences, ..Self::default() };
        };
        sentences.push(format!(
            "Only if too many of them are gone for good: start a new cluster with the data of {name}. Writes that only \
             the lost servers had are gone. The data of {name} must be intact: if it is damaged, or the server can't \
             start, add {name} to --down",
            name = cluster.name(newest)
        ));

        if is_talos(cluster) {
            sentences.push(TALOS.to_owned());
            return Self { sentences, ..Self::default() };
        }
        let Some(software) = cluster.software else {
            sentences.extend(ANY_PROGRAM.map(str::to_owned));
            return Self { sentences, ..Self::default() };
        };

        // The restore of etcd is the first step that loses something.
        let mut steps = recover(software, &survivors(cluster, &alive));
        if software == Software::Etcd
            && let Some(restore) = steps.iter_mut().find(|step| step.loses.is_some())
        {
            restore.text += BUMP_REVISION;
        }
        Self::with_steps(sentences, software, "The steps to a new cluster:", steps)
    }

    /// Returns the ways for the voters that are down while the others have a majority. There are none if all voters
    /// run, or during a change with joint consensus, which must end before a member can be removed.
    pub(super) fn of_minority(cluster: &Cluster, status: &ClusterStatus) -> Self {
        let dead = Vec::from_iter(cluster.voters.iter().copied().filter(|id| cluster.told_down.contains(id)));
        let Some(software) = cluster.software else { return Self::default() };
        if dead.is_empty() || status.membership.is_joint() {
            return Self::default();
        }

        let names = list(&cluster.names(&dead));
        let mut sentences = vec![
            format!("{} {names}, if the data is intact and belongs to this cluster", restart_verb(cluster)),
            format!(
                "Only if the data is damaged, lost or from another cluster: replace {names}. The other voters are a \
                 majority, so no confirmed write is lost. Never start a member with an empty folder before you have \
                 removed it from the cluster"
            ),
        ];
        if is_talos(cluster) {
            sentences.push(REPLACE_ON_TALOS.to_owned());
            return Self { sentences, ..Self::default() };
        }

        let steps = replacement(software, &survivors(cluster, &dead));
        Self::with_steps(sentences, software, "The steps of the replacement:", steps)
    }

    fn with_steps(mut sentences: Vec<String>, software: Software, title: &'static str, steps: Vec<Step>) -> Self {
        sentences.extend(places_of_values(software).iter().map(|&place| place.to_owned()));
        sentences.extend(steps.iter().map(ToString::to_string));
        Self { sentences, steps, title }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.sentences.is_empty()
    }

    /// Returns the lines for a terminal.
    pub(super) fn lines(&self) -> Vec<String> {
        let without_steps = &self.sentences[..self.sentences.len() - self.steps.len()];
        let (ways, details) = without_steps.split_at(without_steps.len().min(2));
        let mut lines: Vec<String> = ways.iter().zip(1..).map(|(way, number)| format!("{number}. {way}.")).collect();
        lines.extend(details.iter().map(|detail| format!("   - {detail}.")));

        if !self.steps.is_empty() {
            lines.extend([String::new(), self.title.to_owned()]);
            lines.extend(remedy_text(&self.steps).lines().map(str::to_owned));
        }
        lines
    }
}

/// Says where the operator finds the values for the words in capitals. None of these places needs a leader.
const fn places_of_values(software: Software) -> &'static [&'static str] {
    match software {
        Software::Etcd => &[
            "These steps fit a plain etcd. For k3s or RKE2, follow their manual instead",
            "Replace the words in capitals. A server's settings have its DATA_DIR (--data-dir), its PEER_URL \
             (--initial-advertise-peer-urls) and its CLIENT_URL (--advertise-client-urls). Take the CLIENT_URL of a \
             server that runs",
            "Each name in the commands must be that server's --name. With TLS, add --cacert, --cert and --key to etcdctl",
        ],
        Software::Consul => {
            &["Replace the words in capitals. A server's settings have its DATA_DIR (data_dir). Its address is its \
             advertise_addr or bind_addr, with the port 8300 unless ports.server names another. Its ID is the setting \
             node_id, or else the file node-id in the data folder"]
        }
        Software::Nomad => {
            &["Replace the words in capitals. A server's settings have its DATA_DIR (data_dir). Its address is its \
             advertise.rpc or bind_addr, with the port 4647 unless the settings name another. Its ID is the file \
             server/node-id in the data folder"]
        }
        Software::Vault => &[
            "Replace the words in capitals. A server's settings have its DATA_DIR (the path of storage \"raft\"). Its \
             address is its cluster_addr without https://, usually with the port 8201. Its ID is the setting node_id, \
             or else the file node-id in the data folder",
        ],
        _ => &[],
    }
}

fn is_talos(cluster: &Cluster) -> bool {
    cluster.survey.as_ref().is_some_and(|survey| survey.is_talos)
}

fn restart_verb(cluster: &Cluster) -> &'static str {
    if cluster.software == Some(Software::Vault) { "Restart and unseal" } else { "Restart" }
}

/// Returns the way that loses nothing.
fn restart(cluster: &Cluster, status: &ClusterStatus, dead: &[NodeId]) -> String {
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

    format!(
        "{} {}. Writes go on when {enough} again, and no data is lost. But if you have already forced a new cluster, \
         never start a server with its old data",
        restart_verb(cluster),
        list(&cluster.names(dead))
    )
}

fn survivors(cluster: &Cluster, ids: &[NodeId]) -> Vec<Survivor> {
    ids.iter().map(|&id| survivor(cluster, id)).collect()
}

fn survivor(cluster: &Cluster, id: NodeId) -> Survivor {
    let server = cluster.server(id);
    let mut survivor = Survivor::default();
    survivor.name.clone_from(&server.name);
    survivor.id.clone_from(&server.id);
    survivor.address.clone_from(&server.address);
    survivor.client_url = server.clients.first().cloned().unwrap_or_default();
    survivor
}

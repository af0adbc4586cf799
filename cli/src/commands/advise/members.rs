//! Reads the members of a cluster, and their state, from the output of `etcdctl`, `consul`, `nomad` and `vault`.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

use super::cluster::{Cluster, Server, Source};
use super::health::{self, Trouble};
use super::tables::read_row;
use crate::text::plain;

/// Names the inputs of `advise`.
pub(super) const WANTED: &str = "Use the output of `etcdctl member list -w json`, `etcdctl endpoint status --cluster -w \
json`, or `operator raft list-peers` of Consul, Nomad or Vault. Without a majority, these print nothing: add \
`--consistency=s` (etcd 3.6) or `-stale` (Consul, Nomad), or describe the cluster with --voters and --down";

/// The outputs, in any order.
#[derive(Default)]
pub(super) struct Input {
    pub(super) members: Vec<EtcdMember>,
    pub(super) statuses: Vec<EtcdStatus>,
    pub(super) healths: Vec<EtcdHealth>,
    pub(super) peers: Vec<(Source, Peer)>,
}

/// A member in `etcdctl member list -w json`. etcd leaves out empty fields.
#[derive(Deserialize)]
pub(super) struct EtcdMember {
    #[serde(rename = "ID")]
    pub(super) id: Id,
    #[serde(default)]
    pub(super) name: String,
    #[serde(rename = "peerURLs", default)]
    pub(super) peers: Vec<String>,
    #[serde(rename = "clientURLs", default)]
    pub(super) clients: Vec<String>,
    #[serde(rename = "isLearner", default)]
    pub(super) is_learner: bool,
}

/// A number, or with `--hex` a text.
#[derive(Deserialize)]
#[serde(untagged)]
pub(super) enum Id {
    Number(u64),
    Text(String),
}

/// A server in `etcdctl endpoint status -w json`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct EtcdStatus {
    pub(super) endpoint: String,
    pub(super) status: EtcdState,
}

#[derive(Deserialize)]
pub(super) struct EtcdState {
    pub(super) header: EtcdHeader,
    pub(super) leader: Option<Id>,
    #[serde(rename = "raftIndex", default)]
    pub(super) last: u64,
    #[serde(rename = "raftAppliedIndex")]
    pub(super) applied: Option<u64>,
    #[serde(rename = "isLearner", default)]
    pub(super) is_learner: bool,
    #[serde(default)]
    pub(super) errors: Vec<String>,
}

#[derive(Deserialize)]
pub(super) struct EtcdHeader {
    pub(super) member_id: Id,
}

/// A server in `etcdctl endpoint health -w json`.
#[derive(Deserialize)]
pub(super) struct EtcdHealth {
    pub(super) endpoint: String,
    pub(super) health: bool,
    #[serde(default)]
    pub(super) error: String,
}

/// A server in the configuration of Raft, as Consul, Nomad and Vault tell it.
#[derive(Deserialize)]
pub(super) struct Peer {
    #[serde(rename = "ID", alias = "node_id")]
    pub(super) id: String,
    #[serde(rename = "Node", default)]
    pub(super) node: String,
    #[serde(rename = "Address", alias = "address", default)]
    pub(super) address: String,
    #[serde(rename = "Leader", alias = "leader", default)]
    pub(super) leader: bool,
    #[serde(rename = "Voter", alias = "voter")]
    pub(super) voter: bool,
    #[serde(rename = "LastIndex")]
    pub(super) last: Option<u64>,
    #[serde(skip)]
    pub(super) lacks: u64,
}

impl Id {
    pub(super) fn hex(&self) -> String {
        match self {
            Self::Number(id) => format!("{id:x}"),
            Self::Text(id) => id.to_lowercase(),
        }
    }
}

impl From<Id> for EtcdHeader {
    fn from(member_id: Id) -> Self {
        Self { member_id }
    }
}

fn unknown() -> String {
    format!("this is no list of members. {WANTED}")
}

fn parse<T: serde::de::DeserializeOwned>(value: &Value) -> Result<Vec<T>, String> {
    Vec::deserialize(value).map_err(|error| error.to_string())
}

impl Input {
    /// Reads several outputs, one after the other.
    fn of(mut text: &str) -> Result<Self, String> {
        let mut input = Self::default();
        while let Some(line) = text.lines().next() {
            if line.trim_start().starts_with(['{', '[']) {
                let mut values = serde_json::Deserializer::from_str(text).into_iter::<Value>();
                values.next().map(|value| input.add(&value.map_err(|error| error.to_string())?)).transpose()?;
                text = &text[values.byte_offset()..];
                continue;
            }
            // etcdctl names the servers that don't answer. They are missing in its list, too.
            let is_remark = ["Failed to get the status of endpoint", "Error: unhealthy cluster"]
                .iter()
                .any(|start| line.starts_with(start));
            if !line.trim().is_empty() && !is_remark && !read_row(line.trim_start(), &mut input) {
                return Err(unknown());
            }
            text = text.split_once('\n').map_or("", |(_, rest)| rest);
        }
        Ok(input)
    }

    fn add(&mut self, value: &Value) -> Result<(), String> {
        if let Some(members) = value.get("members") {
            self.members.extend(parse(members)?);
        } else if let Some(servers) = value.get("Servers") {
            self.peers.extend(parse(servers)?.into_iter().map(|peer| (Source::Consul, peer)));
        } else if let Some(servers) = value.pointer("/data/config/servers") {
            let named = |peer: Peer| (Source::Vault, Peer { node: peer.id.clone(), ..peer });
            self.peers.extend(parse(servers)?.into_iter().map(named));
        } else if value.pointer("/0/health").is_some() {
            self.healths.extend(parse(value)?);
        } else if value.pointer("/0/Status").is_some() {
            self.statuses.extend(parse(value)?);
        } else if value.get("level").is_none() {
            return Err(unknown());
        }
        Ok(())
    }
}

/// Adds the servers in `text` to a cluster. The text can contain several outputs, one after the other.
///
/// # Errors
///
/// A sentence about the problem.
pub(super) fn read(text: &str, cluster: &mut Cluster) -> Result<(), String> {
    let mut input = Input::of(text)?;
    if input.members.is_empty() && !input.statuses.is_empty() {
        cluster.is_partial = true;
        input.members.extend(input.statuses.iter().map(|one| EtcdMember {
            id: Id::Text(one.status.header.member_id.hex()),
            name: one.endpoint.clone(),
            peers: Vec::new(),
            clients: vec![one.endpoint.clone()],
            is_learner: one.status.is_learner,
        }));
    }
    if input.members.is_empty() == input.peers.is_empty() {
        let alone = "add the output of `etcdctl member list -w json`, which has the voters";
        return Err(if input.healths.is_empty() { unknown() } else { alone.to_owned() });
    }
    // Each server can print the list.
    let mut seen = BTreeMap::new();
    for (_, peer) in &input.peers {
        if *seen.entry(peer.id.clone()).or_insert((peer.leader, peer.voter)) != (peer.leader, peer.voter) {
            return Err(format!("the lists disagree about {}. Use only the list of the leader", plain(&peer.node)));
        }
    }
    input.peers.retain(|(_, peer)| seen.remove(&peer.id).is_some());
    input.members.iter().for_each(|member| add_etcd(cluster, member));
    let last = input.peers.iter().find(|(_, peer)| peer.leader).and_then(|(_, leader)| leader.last).unwrap_or(0);
    input.peers.iter().for_each(|(source, peer)| add_peer(cluster, *source, peer, last));
    if !input.peers.is_empty() && cluster.leader.is_none() {
        cluster.trouble = Some(Trouble::NoLeader);
    }
    health::read_etcd(&input, cluster)
}

fn add_etcd(cluster: &mut Cluster, member: &EtcdMember) {
    cluster.source = Some(Source::Etcd);
    let id = member.id.hex();
    // A server with two addresses for clients answers twice.
    if cluster.with_id(&id).is_some() {
        return;
    }
    // A member has no name before its first start.
    let is_new = member.name.is_empty();
    let node = cluster.add(Server {
        name: if is_new { plain(&id) } else { plain(&member.name) },
        id,
        address: member.peers.join(","),
        clients: member.clients.clone(),
        is_down: is_new,
        is_behind: member.is_learner,
        ..Server::default()
    });
    if member.is_learner { cluster.learners.push(node) } else { cluster.voters.push(node) }
}

/// `last` is the last index of the leader.
fn add_peer(cluster: &mut Cluster, source: Source, peer: &Peer, last: u64) {
    cluster.source = Some(source);
    // Consul has forgotten a server without a name, so the server is gone.
    let is_down = peer.node.is_empty() || peer.node == "(unknown)";
    let mut server = Server {
        name: if is_down { plain(&peer.id) } else { plain(&peer.node) },
        id: peer.id.clone(),
        address: peer.address.clone(),
        is_down,
        ..Server::default()
    };
    server.lack(peer.last.map_or(peer.lacks, |own| last.saturating_sub(own)));
    server.is_behind |= !peer.voter;
    let node = cluster.add(server);
    if peer.leader {
        cluster.leader = Some(node);
    }
    if peer.voter { cluster.voters.push(node) } else { cluster.learners.push(node) }
}

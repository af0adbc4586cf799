//! Reads the members of a cluster from the output of `etcdctl` and `consul`.

use raftarium_sim::core::NodeId;
use serde::Deserialize;
use serde_json::Value;

use super::cluster::{Cluster, Server, System};
use crate::text::plain;

/// A server that lacks at most this number of entries has the log.
const LACKS_MAX: u64 = 100;

#[derive(Deserialize)]
struct EtcdMembers {
    members: Vec<EtcdMember>,
}

/// A member in `etcdctl member list -w json`. etcd leaves out empty fields.
#[derive(Deserialize)]
struct EtcdMember {
    #[serde(rename = "ID")]
    id: Id,
    #[serde(default)]
    name: String,
    #[serde(rename = "peerURLs", default)]
    peers: Vec<String>,
    #[serde(rename = "clientURLs", default)]
    clients: Vec<String>,
    #[serde(rename = "isLearner", default)]
    is_learner: bool,
}

/// A number, or with `--hex` a text.
#[derive(Deserialize)]
#[serde(untagged)]
enum Id {
    Number(u64),
    Text(String),
}

/// A server in `etcdctl endpoint status -w json`.
#[derive(Deserialize)]
struct EtcdStatus {
    #[serde(rename = "Endpoint")]
    endpoint: String,
    #[serde(rename = "Status")]
    status: EtcdState,
}

#[derive(Deserialize)]
struct EtcdState {
    header: EtcdHeader,
    leader: Option<Id>,
    #[serde(rename = "raftIndex", default)]
    last: u64,
    #[serde(rename = "raftAppliedIndex")]
    applied: Option<u64>,
    #[serde(rename = "isLearner", default)]
    is_learner: bool,
}

#[derive(Deserialize)]
struct EtcdHeader {
    member_id: Id,
}

/// A server in `etcdctl endpoint health -w json`.
#[derive(Deserialize)]
struct EtcdHealth {
    endpoint: String,
    health: bool,
}

/// The answer of `/v1/operator/raft/configuration` of Consul and Nomad.
#[derive(Deserialize)]
struct ConsulPeers {
    #[serde(rename = "Servers")]
    servers: Vec<ConsulPeer>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct ConsulPeer {
    #[serde(rename = "ID")]
    id: String,
    #[serde(default)]
    node: String,
    #[serde(default)]
    address: String,
    #[serde(default)]
    leader: bool,
    voter: bool,
}

impl Id {
    fn hex(&self) -> String {
        match self {
            Self::Number(id) => format!("{id:x}"),
            Self::Text(id) => id.to_lowercase(),
        }
    }
}

/// Adds the servers in `text` to a cluster. The text can contain several outputs, one after the other.
///
/// # Errors
///
/// A sentence about the problem.
pub(super) fn read(text: &str, cluster: &mut Cluster) -> Result<(), String> {
    if !text.trim_start().starts_with(['{', '[']) {
        return read_table(text, cluster);
    }
    let values = serde_json::Deserializer::from_str(text).into_iter::<Value>();
    let values: Vec<Value> = values.collect::<Result<_, _>>().map_err(|error| error.to_string())?;
    // The list of members comes first, because the others add to it.
    let (lists, rest): (Vec<_>, Vec<_>) = values.into_iter().partition(Value::is_object);
    lists.into_iter().try_for_each(|value| read_members(value, cluster))?;
    rest.into_iter().try_for_each(|value| read_status(value, cluster))
}

fn parse<T: serde::de::DeserializeOwned>(value: Value) -> Result<T, String> {
    serde_json::from_value(value).map_err(|error| error.to_string())
}

fn read_members(value: Value, cluster: &mut Cluster) -> Result<(), String> {
    if value.get("members").is_some() {
        for member in parse::<EtcdMembers>(value)?.members {
            add_etcd(cluster, &member);
        }
        return Ok(());
    }
    if value.get("Servers").is_some() {
        for peer in parse::<ConsulPeers>(value)?.servers {
            add_consul(cluster, &peer);
        }
        return Ok(());
    }
    Err(UNKNOWN.to_owned())
}

const UNKNOWN: &str = "this is no list of members. Use the output of `etcdctl member list -w json`, `etcdctl endpoint \
                       status --cluster -w json` or `consul operator raft list-peers`";

fn add_etcd(cluster: &mut Cluster, member: &EtcdMember) {
    cluster.system = Some(System::Etcd);
    let id = member.id.hex();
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

fn add_consul(cluster: &mut Cluster, peer: &ConsulPeer) {
    cluster.system = Some(System::Consul);
    // Consul has forgotten a server without a name, so the server is gone.
    let is_down = peer.node.is_empty() || peer.node == "(unknown)";
    let node = cluster.add(Server {
        name: if is_down { plain(&peer.id) } else { plain(&peer.node) },
        id: peer.id.clone(),
        address: peer.address.clone(),
        is_down,
        is_behind: !peer.voter,
        ..Server::default()
    });
    if peer.leader {
        cluster.leader = Some(node);
    }
    if peer.voter { cluster.voters.push(node) } else { cluster.learners.push(node) }
}

fn read_status(value: Value, cluster: &mut Cluster) -> Result<(), String> {
    let first = value.get(0).cloned().unwrap_or_default();
    if first.get("health").is_some() {
        for one in parse::<Vec<EtcdHealth>>(value)? {
            let server = cluster.servers_mut().find(|server| server.clients.contains(&one.endpoint));
            let server = server.ok_or("add the output of `etcdctl member list -w json`, which has the voters")?;
            server.is_down = !one.health;
        }
        return Ok(());
    }
    if first.get("Status").is_none() {
        return Err(UNKNOWN.to_owned());
    }
    let all: Vec<EtcdStatus> = parse(value)?;
    if cluster.is_empty() {
        cluster.is_partial = true;
        for one in &all {
            let member = EtcdMember {
                id: Id::Text(one.status.header.member_id.hex()),
                name: one.endpoint.clone(),
                peers: Vec::new(),
                clients: vec![one.endpoint.clone()],
                is_learner: one.status.is_learner,
            };
            add_etcd(cluster, &member);
        }
    }
    // etcdctl leaves out the servers that don't answer.
    cluster.servers_mut().for_each(|server| server.is_down = true);
    let last = all.iter().map(|one| one.status.last).max().unwrap_or(0);
    for EtcdStatus { status, .. } in &all {
        let id = status.header.member_id.hex();
        let Some(server) = cluster.servers_mut().find(|server| server.id == id) else {
            return Err(format!("{} is not in the list of members", plain(&id)));
        };
        server.is_down = false;
        server.is_behind = status.applied.unwrap_or(status.last) + LACKS_MAX < last;
    }
    let leader = all.iter().filter_map(|one| one.status.leader.as_ref()).map(Id::hex).find(|id| id != "0");
    if let Some(id) = leader {
        let found: Result<NodeId, _> = cluster.find("leader", &id);
        let found = found.map_err(
            |_| "the leader is missing. Add the output of `etcdctl member list -w json`, which has all members",
        );
        cluster.leader = Some(found?);
    }
    Ok(())
}

/// Reads the tables that people see: `etcdctl member list`, and `list-peers` of Consul and Nomad.
fn read_table(text: &str, cluster: &mut Cluster) -> Result<(), String> {
    for line in text.lines().filter(|line| !line.trim().is_empty() && !line.starts_with('+')) {
        let comma = line.contains(", ");
        let cells: Vec<&str> = match line.strip_prefix('|') {
            Some(row) => row.split('|').map(str::trim).collect(),
            None if comma => line.split(", ").map(str::trim).collect(),
            None => line.split_whitespace().collect(),
        };
        let list = |text: &str| text.split(',').filter(|part| !part.is_empty()).map(str::to_owned).collect();
        match cells[..] {
            ["ID", "STATUS", ..] | ["Node", "ID", "Address", "State", "Voter", ..] => {}
            [id, "started" | "unstarted", name, peers, clients, ref rest @ ..] => add_etcd(
                cluster,
                &EtcdMember {
                    id: Id::Text(id.to_owned()),
                    name: name.to_owned(),
                    peers: list(peers),
                    clients: list(clients),
                    is_learner: rest.first() == Some(&"true"),
                },
            ),
            [node, id, address, state, voter @ ("true" | "false"), ..] if !comma => add_consul(
                cluster,
                &ConsulPeer {
                    id: id.to_owned(),
                    node: node.to_owned(),
                    address: address.to_owned(),
                    leader: state == "leader",
                    voter: voter == "true",
                },
            ),
            _ => return Err(UNKNOWN.to_owned()),
        }
    }
    Ok(())
}

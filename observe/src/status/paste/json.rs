//! Reads the JSON of `etcdctl`, and of Consul, Nomad and Vault. etcd leaves out empty fields.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::{Alarm, Check, Member, Paste, Revision, Status, autopilot, damaged};
use crate::status::Source;

/// Only the outputs that this module reads have these keys.
const KEYS: [&str; 7] = ["peerURLs", "raftIndex", "member_id", "took", "memberID", "Voter", "voter"];
/// Each log line of etcd or of HashiCorp's programs has one of these keys, and no output has them.
const LOG_KEYS: [&str; 2] = ["level", "@level"];

/// A number, or with `--hex` a text.
#[derive(Deserialize)]
#[serde(untagged)]
enum Id {
    Number(u64),
    Text(String),
}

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

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct EtcdEndpoint {
    endpoint: String,
    status: EtcdStatus,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct EtcdStatus {
    header: EtcdHeader,
    leader: Option<Id>,
    #[serde(default)]
    raft_index: u64,
    raft_applied_index: Option<u64>,
    #[serde(default)]
    is_learner: bool,
    #[serde(default)]
    errors: Vec<String>,
}

#[derive(Deserialize)]
struct EtcdHeader {
    member_id: Id,
    revision: Option<u64>,
}

#[derive(Deserialize)]
struct EtcdAlarm {
    alarm: Value,
}

/// A server in the configuration of Raft, as Consul, Nomad and Vault tell it.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Peer {
    #[serde(rename = "ID", alias = "node_id")]
    id: String,
    #[serde(alias = "Name")]
    node: Option<String>,
    #[serde(alias = "address", default)]
    address: String,
    #[serde(alias = "leader", default)]
    leader: bool,
    #[serde(alias = "voter")]
    voter: bool,
    healthy: Option<bool>,
    last_index: Option<u64>,
}

/// Adds a value if it is a known output.
///
/// # Errors
///
/// A sentence about a known output with a missing or wrong field.
pub(super) fn read(value: &Value, paste: &mut Paste) -> Result<(), String> {
    let peers = value.get("Servers").filter(|servers| servers.is_array());
    let states = value.get("Servers").or_else(|| value.pointer("/data/servers")).and_then(Value::as_object);

    if LOG_KEYS.iter().any(|key| value.get(key).is_some()) {
        Ok(())
    } else if let Some(members) = value.get("members") {
        add_each(members, paste, |paste, member: EtcdMember| paste.add_member(Source::Etcd, member.into()))
    } else if let Some(peers) = peers {
        add_each(peers, paste, |paste, peer: Peer| paste.add_member(Source::Consul, peer.into()))
    } else if let Some(peers) = value.pointer("/data/config/servers") {
        add_each(peers, paste, |paste, peer: Peer| {
            paste.add_member(Source::Vault, Peer { node: Some(peer.id.clone()), ..peer }.into());
        })
    } else if let Some(states) = states {
        let servers: Vec<_> = states.iter().map(|(id, state)| autopilot_server(id, state)).collect();
        paste.lists.extend(autopilot::list(&servers, &[]));
        Ok(())
    } else if value.pointer("/0/Status/header").is_some() {
        add_each(value, paste, add_status)
    } else if value.pointer("/0/health").is_some() {
        add_each(value, paste, |paste, check: Check| paste.add_check(check))
    } else if let Some(alarms) = value.get("alarms") {
        add_each(alarms, paste, |paste, alarm: EtcdAlarm| paste.alarms.push(alarm.into()))
    } else if KEYS.iter().any(|key| value.get(key).is_some()) {
        // The object around this one is cut.
        Err(damaged(&value.to_string()))
    } else {
        Ok(())
    }
}

/// Whether a line that is no JSON by itself comes from a known output.
pub(super) fn is_part(line: &str) -> bool {
    let has = |key: &&str| line.contains(&format!("\"{key}\":"));

    // etcd's warnings about slow requests have the key `took`, too.
    line.contains("\":") && KEYS.iter().any(has) && !LOG_KEYS.iter().any(has)
}

/// Adds the elements of an array as one output.
fn add_each<T: DeserializeOwned>(array: &Value, paste: &mut Paste, add: impl Fn(&mut Paste, T)) -> Result<(), String> {
    let elements: Vec<T> = Vec::deserialize(array).map_err(|error| error.to_string())?;

    paste.rows += elements.len();
    paste.is_open = false;
    elements.into_iter().for_each(|element| add(paste, element));
    paste.is_open = false;
    Ok(())
}

fn add_status(paste: &mut Paste, EtcdEndpoint { endpoint, status }: EtcdEndpoint) {
    let id = status.header.member_id.hex();
    let applied = status.raft_applied_index.unwrap_or(status.raft_index);
    if let Some(revision) = status.header.revision {
        paste.revisions.insert(id.clone(), Revision { index: applied, revision });
    }

    // Before etcd 3.4, a server reports no errors.
    let leader = status.leader.map(|leader| leader.hex()).filter(|leader| leader != "0");
    let errors =
        if leader.is_none() && status.errors.is_empty() { vec!["no leader".to_owned()] } else { status.errors };
    let (committed, is_learner) = (status.raft_index, status.is_learner);
    paste.add_status(Status { endpoint, id, leader, committed, applied, is_learner, errors });
}

fn autopilot_server(id: &str, state: &Value) -> autopilot::Server {
    let mut server = autopilot::Server { id: id.to_owned(), fields: BTreeMap::new() };
    for (key, value) in state.as_object().into_iter().flatten() {
        server.add(key, &value.as_str().map_or_else(|| value.to_string(), str::to_owned));
    }
    server
}

impl Id {
    fn hex(&self) -> String {
        match self {
            Self::Number(id) => format!("{id:x}"),
            Self::Text(id) => id.to_lowercase(),
        }
    }
}

impl From<EtcdMember> for Member {
    fn from(EtcdMember { id, name, peers, clients, is_learner }: EtcdMember) -> Self {
        Self { id: id.hex(), name, peers, clients, is_learner, ..Self::default() }
    }
}

impl From<Peer> for Member {
    fn from(peer: Peer) -> Self {
        Self {
            id: peer.id,
            name: peer.node.unwrap_or_default(),
            peers: vec![peer.address],
            is_leader: peer.leader,
            is_learner: !peer.voter,
            is_healthy: peer.healthy,
            last: peer.last_index,
            ..Self::default()
        }
    }
}

impl From<EtcdAlarm> for Alarm {
    fn from(EtcdAlarm { alarm }: EtcdAlarm) -> Self {
        let name = match alarm.as_u64() {
            Some(1) => "NOSPACE".to_owned(),
            Some(2) => "CORRUPT".to_owned(),
            _ => alarm.to_string(),
        };
        Self { name }
    }
}

//! Writes the settings of a server.

use std::fs;

use anyhow::Result;
use serde_json::{Value, json};

use crate::cluster::Cluster;
use crate::kinds::Need;
use crate::systems::{System, etcd};

const CA: &str = "/var/lib/pki/ca.crt";
const CERTIFICATE: &str = "/var/lib/pki/peer.crt";
const KEY: &str = "/var/lib/pki/peer.key";

/// Returns the server's arguments, and writes the file of settings that they name.
pub(crate) fn arguments(cluster: &Cluster, server: usize) -> Result<Vec<String>> {
    let system = cluster.system();
    let mut settings = match system {
        System::Etcd => etcd(cluster, server),
        System::Consul => consul(cluster, server),
        System::Vault => vault(cluster, server),
        System::Nomad => nomad(cluster, server),
    };
    merge(&mut settings, &cluster.servers[server].changes);
    let words = match system {
        System::Etcd => return Ok(flags(&settings)),
        System::Consul => ["agent", "-config-file=/var/lib/server.json"],
        System::Vault => ["server", "-config=/var/lib/server.json"],
        System::Nomad => ["agent", "-config=/var/lib/server.json"],
    };
    fs::write(format!("{}/server.json", cluster.servers[server].machine.folder), format!("{settings:#}"))?;
    Ok(words.map(str::to_owned).into())
}

/// Returns the URL at which the other servers reach a server.
pub(crate) fn peer_url(cluster: &Cluster, server: usize) -> String {
    format!("{}://{}:{}", peer_scheme(cluster), cluster.host(server), cluster.system().peer_port())
}

pub(crate) fn peer_scheme(cluster: &Cluster) -> &'static str {
    if cluster.plan.settings.peer_tls || cluster.system() == System::Vault { "https" } else { "http" }
}

/// Returns a gossip key of 32 bytes.
pub(crate) fn gossip_key(number: u64) -> String {
    etcd::bytes(&format!("{number:032}"))
}

fn etcd(cluster: &Cluster, server: usize) -> Value {
    let (plan, address) = (&cluster.plan, cluster.network.address(server));
    let member = |other: usize| format!("{}={}", plan.names[other], peer_url(cluster, other));
    let members: Vec<_> = (0..plan.size.max(server + 1)).map(member).collect();
    let mut flags = json!({
        "name": plan.names[server],
        "data-dir": "/var/lib/etcd",
        "listen-peer-urls": format!("{}://0.0.0.0:2380", peer_scheme(cluster)),
        "listen-client-urls": format!("http://{address}:2379,http://127.0.0.1:2379"),
        "advertise-client-urls": format!("http://{}:2379", cluster.host(server)),
        "initial-advertise-peer-urls": peer_url(cluster, server),
        "initial-cluster": members.join(","),
        "initial-cluster-token": format!("cluster-{}", plan.seed),
        "initial-cluster-state": if server < plan.size { "new" } else { "existing" },
        "election-timeout": plan.settings.election_timeout_ms,
        "heartbeat-interval": plan.settings.election_timeout_ms / 10,
        "pre-vote": plan.settings.pre_vote,
        "quota-backend-bytes": plan.settings.quota_bytes,
        "snapshot-count": plan.scenario.needs(Need::Snapshots).then_some(10),
        "experimental-corrupt-check-time": plan.scenario.needs(Need::HashChecks).then_some("5s"),
        "logger": plan.settings.json_logs.then_some("zap"),
    });
    if plan.settings.peer_tls {
        let tls = json!({
            "peer-trusted-ca-file": CA, "peer-cert-file": CERTIFICATE, "peer-key-file": KEY, "peer-client-cert-auth": true,
        });
        merge(&mut flags, &tls);
    }
    flags
}

fn consul(cluster: &Cluster, server: usize) -> Value {
    let plan = &cluster.plan;
    let mut settings = json!({
        "server": true,
        "node_name": plan.names[server],
        "data_dir": "/var/lib/consul",
        "bind_addr": cluster.network.address(server).to_string(),
        "client_addr": "0.0.0.0",
        "bootstrap_expect": plan.size,
        "retry_join": others(cluster, server),
        "retry_interval": "2s",
        "encrypt": gossip_key(plan.seed),
        "performance": {"raft_multiplier": plan.settings.election_timeout_ms / 1000},
        "disable_update_check": true,
        "log_level": plan.settings.log_level,
        "log_json": plan.settings.json_logs,
    });
    if plan.settings.peer_tls {
        let tls = json!({
            "ca_file": CA, "cert_file": CERTIFICATE, "key_file": KEY,
            "verify_incoming_rpc": true, "verify_outgoing": true, "verify_server_hostname": true,
        });
        merge(&mut settings, &tls);
    }
    if plan.scenario.needs(Need::GracefulLeave) {
        merge(&mut settings, &json!({"skip_leave_on_interrupt": false, "performance": {"leave_drain_time": "1s"}}));
    }
    merge(&mut settings, &early_snapshots(cluster));
    settings
}

/// Returns the settings with which Consul and Nomad soon take a snapshot and shorten their log, if the fault needs it.
fn early_snapshots(cluster: &Cluster) -> Value {
    let settings = json!({"raft_snapshot_threshold": 10, "raft_snapshot_interval": "5s", "raft_trailing_logs": 20});
    if cluster.plan.scenario.needs(Need::Snapshots) { settings } else { Value::Null }
}

fn vault(cluster: &Cluster, server: usize) -> Value {
    let plan = &cluster.plan;
    let join = |host: &String| json!({"leader_api_addr": format!("http://{host}:8200")});
    let mut settings = json!({
        "storage": {"raft": {
            "path": "/var/lib/vault",
            "node_id": plan.names[server],
            "performance_multiplier": (plan.settings.election_timeout_ms / 1000).to_string(),
            "autopilot_reconcile_interval": "2s",
        }},
        "listener": {"tcp": {"address": "0.0.0.0:8200", "cluster_address": "0.0.0.0:8201", "tls_disable": true}},
        "api_addr": format!("http://{}:8200", cluster.host(server)),
        "cluster_addr": peer_url(cluster, server),
        "disable_mlock": true,
        "log_level": plan.settings.log_level,
        "log_format": if plan.settings.json_logs { "json" } else { "standard" },
    });
    if plan.names.len() > 1 && (server > 0 || cluster.unseal_key.is_some()) {
        settings["storage"]["raft"]["retry_join"] = others(cluster, server).iter().map(join).collect();
    }
    settings
}

fn nomad(cluster: &Cluster, server: usize) -> Value {
    let plan = &cluster.plan;
    let mut settings = json!({
        "name": plan.names[server],
        "data_dir": "/var/lib/nomad",
        "bind_addr": cluster.network.address(server).to_string(),
        "server": {
            "enabled": true,
            "bootstrap_expect": plan.size,
            "encrypt": gossip_key(plan.seed),
            "raft_multiplier": plan.settings.election_timeout_ms / 1000,
        },
        "consul": {"auto_advertise": false, "server_auto_join": false, "client_auto_join": false},
        "disable_update_check": true,
        "log_level": plan.settings.log_level,
        "log_json": plan.settings.json_logs,
    });
    if plan.scenario.needs(Need::GracefulLeave) {
        settings["leave_on_interrupt"] = true.into();
    }
    merge(&mut settings["server"], &early_snapshots(cluster));
    if plan.names.len() > 1 {
        settings["server"]["server_join"] = json!({"retry_join": others(cluster, server), "retry_interval": "2s"});
    }
    if plan.settings.peer_tls {
        settings["tls"] = json!({
            "rpc": true, "ca_file": CA, "cert_file": CERTIFICATE, "key_file": KEY, "verify_server_hostname": true,
        });
    }
    settings
}

fn others(cluster: &Cluster, server: usize) -> Vec<String> {
    (0..cluster.plan.size).filter(|other| *other != server).map(|other| cluster.host(other)).collect()
}

/// Copies the fields of `changes` into `settings`, at any depth.
fn merge(settings: &mut Value, changes: &Value) {
    for (key, change) in changes.as_object().into_iter().flatten() {
        if change.is_object() { merge(&mut settings[key], change) } else { settings[key] = change.clone() }
    }
}

fn flags(settings: &Value) -> Vec<String> {
    let flag = |(name, value): (&String, &Value)| match value {
        Value::Null => None,
        Value::String(text) => Some(format!("--{name}={text}")),
        other => Some(format!("--{name}={other}")),
    };
    settings.as_object().into_iter().flatten().filter_map(flag).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_keep_the_other_settings() {
        let mut settings = json!({"server": {"enabled": true, "encrypt": "a"}, "name": "n"});
        merge(&mut settings, &json!({"server": {"encrypt": "b"}}));
        assert_eq!(settings, json!({"server": {"enabled": true, "encrypt": "b"}, "name": "n"}));
    }

    #[test]
    fn a_setting_without_a_value_is_no_flag() {
        assert_eq!(flags(&json!({"a": "x", "b": null, "c": false})), ["--a=x", "--c=false"]);
    }
}

//! An operator's harmless actions.

use anyhow::Result;
use rustix::process::Signal;
use serde_json::json;

use super::Injected;
use crate::cluster::Cluster;
use crate::shell::{retry, signal};
use crate::systems::{System, config, etcd};

pub(crate) fn nothing(_: &mut Cluster, _: &[usize]) -> Result<Injected> {
    Ok(Injected::default())
}

pub(crate) fn rolling_restart(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    for &victim in victims {
        let (down, up) = (cluster.between(0.2, 2.0), cluster.between(1.5, 4.0));
        cluster.end(&[victim], Signal::TERM);
        cluster.pass(down)?;
        cluster.start(&[victim])?;
        cluster.await_health(&cluster.all(), 40.0)?;
        cluster.pass(up)?;
    }
    Ok(Injected::default())
}

/// Lets the victims read their unchanged settings again, as `systemctl reload` does.
pub(crate) fn reload(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    victims.iter().try_for_each(|&victim| cluster.pid(victim).map(|pid| signal(pid, Signal::HUP)))?;
    Ok(Injected::default())
}

/// Moves the leadership to the victim. Vault chooses the next leader itself.
pub(crate) fn hand_over(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let leader = cluster.api(cluster.leader_among(&cluster.all())?).with_timeout(15);
    let request = match cluster.system() {
        System::Etcd => {
            let target = etcd::member_id(&cluster.api(victims[0]))?;
            leader.post("/v3/maintenance/transfer-leadership", &json!({"targetID": target}))
        }
        System::Vault => leader.put("/v1/sys/step-down", &json!({})),
        System::Consul | System::Nomad => {
            let target = format!("{}:{}", cluster.host(victims[0]), cluster.system().peer_port());
            leader.put(&format!("/v1/operator/raft/transfer-leadership?address={target}"), &json!({}))
        }
    };
    request.map(|_| Injected::default())
}

/// Downloads a snapshot. For etcd, it also compacts and defragments.
pub(crate) fn snapshot(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let api = cluster.api(victims[0]).with_timeout(15);
    match cluster.system() {
        System::Etcd => {
            etcd::compact(&api)?;
            cluster.all().into_iter().try_for_each(|server| etcd::defragment(&cluster.api(server)))?;
            api.post("/v3/maintenance/snapshot", &json!({}))
        }
        System::Consul => api.get("/v1/snapshot"),
        System::Vault => api.get("/v1/sys/storage/raft/snapshot"),
        System::Nomad => api.get("/v1/operator/snapshot"),
    }?;
    Ok(Injected::default())
}

pub(crate) fn add_member(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    if cluster.system() == System::Etcd {
        let request = json!({"peerURLs": [config::peer_url(cluster, victims[0])]});
        retry(10.0, || cluster.api(0).post("/v3/cluster/member/add", &request))?;
    }
    cluster.start(victims)?;
    cluster.await_health(&cluster.all(), 45.0)?;
    cluster.client.watch(victims[0], cluster.plan.names[victims[0]].clone());
    Ok(Injected::default())
}

/// Removes a member that still runs.
pub(crate) fn remove_member(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let leader = cluster.api(cluster.leader_among(&cluster.all())?);
    let (path, request) = match cluster.system() {
        System::Etcd => ("/v3/cluster/member/remove", json!({"ID": etcd::member_id(&cluster.api(victims[0]))?})),
        _ => ("/v1/sys/storage/raft/remove-peer", json!({"server_id": cluster.plan.names[victims[0]]})),
    };
    retry(10.0, || leader.post(path, &request))?;
    Ok(Injected::default())
}

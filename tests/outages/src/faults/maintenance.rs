//! Carries out ordinary maintenance in a way that stops the cluster.

use std::process::Stdio;
use std::{fs, thread};

use anyhow::{Context, Result, ensure};
use rustix::process::Signal;
use serde_json::json;

use super::{Injected, disk};
use crate::cluster::Cluster;
use crate::http::Api;
use crate::shell::{output, retry};
use crate::systems::{System, etcd, vault};

/// Defragments all victims at once, as a cron job on each machine does. Their volumes allow few operations per second,
/// which suffices for ordinary writes. etcd applies no entry while it copies its database.
pub(crate) fn defragment_at_once(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let (api, value) = (cluster.api(cluster.leader_among(victims)?), "x".repeat(2000));
    let keys = cluster.plan.random.u32(2000..3500);
    (0..keys).try_for_each(|number| System::Etcd.write(&api, &format!("large/{number}"), &value))?;
    cluster.pass(1.0)?;
    let injected = disk::delay_by(cluster, victims, "pwrite64", 0.008)?;
    cluster.pass(2.0)?;
    for &victim in victims {
        cluster.note("defragment", victim);
        let api = cluster.api(victim).with_timeout(60);
        thread::spawn(move || etcd::defragment(&api));
    }
    Ok(injected.with("keys", keys))
}

/// Forces Vault to restore the snapshot of another cluster. Its keys don't fit the data, so it seals.
pub(crate) fn restore_foreign_snapshot(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let leader = cluster.leader_among(victims)?;
    let api = cluster.api(leader);
    save_foreign_snapshot(cluster, leader)?;
    cluster.note("restore another cluster's snapshot on", leader);
    snapshot_command(cluster, leader, &api, &["restore", "-force"])?;
    retry(20.0, || {
        ensure!(api.get("/v1/sys/seal-status")?["sealed"] == true, "the leader stays unsealed");
        Ok(())
    })?;
    Ok(Injected::default())
}

/// Runs a second Vault on the server's machine, just long enough to save its snapshot.
fn save_foreign_snapshot(cluster: &Cluster, server: usize) -> Result<()> {
    let (machine, mut api) = (&cluster.servers[server].machine, cluster.api(server).with_timeout(40));
    api.address.set_port(8210);
    let settings = json!({
        "storage": {"raft": {"path": "/var/lib/staging", "performance_multiplier": "1"}},
        "listener": {"tcp": {"address": api.address.to_string(), "tls_disable": true}},
        "api_addr": format!("http://{}", api.address),
        "cluster_addr": format!("https://{}:8211", api.address.ip()),
        "disable_mlock": true,
    });
    fs::create_dir(format!("{}/staging", machine.folder))?;
    fs::write(format!("{}/staging.json", machine.folder), settings.to_string())?;
    let mut command = machine.command(&cluster.plan.program.path);
    command.args(["server", "-config=/var/lib/staging.json"]).stdout(Stdio::null()).stderr(Stdio::null());
    let mut staging = command.spawn()?;
    let (key, token) = vault::create_secrets(&api)?;
    api.token = token;
    api.put("/v1/sys/unseal", &json!({"key": key}))?;
    retry(30.0, || api.get("/v1/sys/mounts"))?;
    snapshot_command(cluster, server, &api, &["save"])?;
    staging.kill()?;
    Ok(staging.wait().map(drop)?)
}

/// Runs `vault operator raft snapshot` on the server's machine, always with the same file.
fn snapshot_command(cluster: &Cluster, server: usize, api: &Api, words: &[&str]) -> Result<()> {
    let mut command = cluster.servers[server].machine.command(&cluster.plan.program.path);
    command.env("VAULT_ADDR", format!("http://{}", api.address)).env("VAULT_TOKEN", &api.token);
    output(command.args(["operator", "raft", "snapshot"]).args(words).arg("/var/lib/backup.snap")).map(drop)
}

/// Lets the victims leave gracefully, and stops the leader, which is then the only voter. Only the victims start again.
/// They are most of the servers, but no longer vote.
pub(crate) fn leave_before_shutdown(cluster: &mut Cluster, victims: &[usize]) -> Result<Injected> {
    let last = cluster.all().into_iter().find(|server| !victims.contains(server)).context("no server remains")?;
    for (gone, &victim) in victims.iter().enumerate() {
        cluster.note("let leave", victim);
        cluster.end(&[victim], Signal::INT);
        retry(20.0, || {
            ensure!(cluster.system().voters(&cluster.api(last))? == victims.len() - gone, "the server still votes");
            Ok(())
        })?;
    }
    cluster.end(&[last], Signal::TERM);
    cluster.start(victims)?;
    let injected = Injected::healed_by(move |cluster, _| cluster.start(&[last]));
    Ok(injected.with("last_voter", cluster.plan.names[last].clone()))
}

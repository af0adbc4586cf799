//! Lets another program act on a broken cluster, and checks the result.

use std::fs::{self, File};
use std::path::Path;
use std::process::{Command, Stdio};

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::cluster::Cluster;
use crate::machine::ROOT;
use crate::shell::{retry, sleep};
use crate::systems::config;

/// Runs `program RECORDING CLUSTER.json`, and returns the content of `repair.json`.
/// `heal` ends the fault of a kind, when the program asks for it.
pub(crate) fn run(
    cluster: &mut Cluster,
    program: &Path,
    recording: &Path,
    mut heal: impl FnMut(&mut Cluster, &str) -> Result<()>,
) -> Result<Value> {
    let description = format!("{ROOT}/cluster.json");
    fs::write(&description, describe(cluster)?.to_string())?;
    let output = File::create(recording.join("repair.txt"))?;
    let mut command = Command::new(program);
    command.arg(recording).arg(&description).stdin(Stdio::null()).stdout(output.try_clone()?).stderr(output);
    let mut child = command.spawn().with_context(|| format!("starting {}", program.display()))?;
    let status = loop {
        if let Some(status) = child.try_wait()? {
            break status;
        }
        if let Some(kind) = fs::read_to_string(heal_file()).ok().filter(|line| line.ends_with('\n')) {
            heal(cluster, kind.trim())?;
            fs::write(&description, describe(cluster)?.to_string())?;
            fs::remove_file(heal_file())?;
        }
        sleep(0.1);
    };

    let (system, journal) = (cluster.system(), cluster.journal.lock().clone());
    let confirmed: Vec<_> =
        journal.writes.iter().filter(|write| write.result.is_ok()).map(|write| &write.key).collect();
    let mut servers = json!({});
    for server in cluster.all() {
        let api = cluster.api(server);
        // After a cut, TCP can wait half a minute before it sends again.
        let takes_writes = retry(60.0, || system.write(&api, "health", "1")).is_ok();
        let missing = |key| retry(20.0, || system.has(&api, key)).map(|has| (!has).then_some(key)).transpose();
        let lost: Result<Vec<_>> = confirmed.iter().map(|key| key.as_str()).filter_map(missing).collect();
        servers[&cluster.plan.names[server]] = json!({"takes_writes": takes_writes, "lost": lost.ok()});
    }
    Ok(json!({"exit_code": status.code(), "confirmed": confirmed.len(), "servers": servers}))
}

fn heal_file() -> String {
    format!("{ROOT}/heal")
}

fn describe(cluster: &mut Cluster) -> Result<Value> {
    let mut servers = json!({});
    for index in cluster.all() {
        cluster.runs(index);
        let server = &cluster.servers[index];
        servers[&cluster.plan.names[index]] = json!({
            "enter": server.machine.enter(),
            "program": server.program.to_string_lossy(),
            "arguments": config::arguments(cluster, index)?,
            "pid": cluster.pid(index).ok().map(|pid| pid.as_raw_nonzero()),
            "client_url": format!("http://{}", cluster.api(index).address),
            "peer_url": config::peer_url(cluster, index),
            "data": server.machine.data,
            "log": cluster.log(index),
        });
    }
    Ok(
        json!({"servers": servers, "heal": heal_file(), "token": cluster.client.token, "unseal_key": cluster.unseal_key}),
    )
}

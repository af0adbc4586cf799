//! Initializes and unseals Vault.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::cluster::Cluster;
use crate::http::Api;
use crate::shell::retry;

/// Initializes the first server, and lets the others join it.
pub(crate) fn initialize(cluster: &mut Cluster) -> Result<()> {
    let (key, token) = create_secrets(&cluster.api(0).with_timeout(40))?;
    cluster.unseal_key = Some(key);
    cluster.client.token = token;
    retry(30.0, || unseal(cluster, 0))?;
    let api = cluster.api(0);
    retry(30.0, || api.post("/v1/sys/mounts/secret", &json!({"type": "kv"})))?;
    // New servers would otherwise wait ten seconds for their vote.
    api.post("/v1/sys/storage/raft/autopilot/configuration", &json!({"server_stabilization_time": "2s"}))?;
    (1..cluster.plan.size).try_for_each(|server| retry(30.0, || unseal(cluster, server)))
}

/// Initializes a new server. Returns its unseal key and its root token.
pub(crate) fn create_secrets(api: &Api) -> Result<(String, String)> {
    retry(30.0, || api.get("/v1/sys/seal-status"))?;
    let secrets = api.put("/v1/sys/init", &json!({"secret_shares": 1, "secret_threshold": 1}))?;
    let key = secrets["keys"][0].as_str().context("Vault returned no key")?;
    let token = secrets["root_token"].as_str().context("Vault returned no token")?;
    Ok((key.to_owned(), token.to_owned()))
}

pub(crate) fn unseal(cluster: &Cluster, server: usize) -> Result<()> {
    let status = cluster.api(server).with_timeout(10).put("/v1/sys/unseal", &json!({"key": cluster.unseal_key}))?;
    ensure!(status["sealed"] == false, "{} stays sealed", cluster.plan.names[server]);
    cluster.note("unsealed", server);
    Ok(())
}

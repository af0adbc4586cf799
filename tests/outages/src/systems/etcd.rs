//! Requests to etcd's JSON gateway.

use anyhow::Result;
use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::{Value, json};

use crate::http::Api;

/// Encodes a key or a value.
pub(crate) fn bytes(text: &str) -> String {
    BASE64_STANDARD.encode(text)
}

pub(crate) fn status(api: &Api) -> Result<Value> {
    api.post("/v3/maintenance/status", &json!({}))
}

pub(crate) fn member_id(api: &Api) -> Result<Value> {
    Ok(status(api)?["header"]["member_id"].take())
}

pub(crate) fn defragment(api: &Api) -> Result<()> {
    api.post("/v3/maintenance/defragment", &json!({})).map(drop)
}

/// Forgets all old revisions.
pub(crate) fn compact(api: &Api) -> Result<()> {
    let revision = status(api)?["header"]["revision"].take();
    api.post("/v3/kv/compaction", &json!({"revision": revision, "physical": true})).map(drop)
}

pub(crate) fn disarm_alarms(api: &Api) -> Result<()> {
    let answer = api.post("/v3/maintenance/alarm", &json!({"action": "GET"}))?;
    for alarm in answer["alarms"].as_array().into_iter().flatten() {
        let request = json!({"action": "DEACTIVATE", "memberID": alarm["memberID"], "alarm": alarm["alarm"]});
        api.post("/v3/maintenance/alarm", &request)?;
    }
    Ok(())
}

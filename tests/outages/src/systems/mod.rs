//! The differences between the four systems: their settings, files and requests.

pub(crate) mod config;
pub(crate) mod etcd;
pub(crate) mod vault;

use std::fmt;

use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::http::Api;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum System {
    Etcd,
    Consul,
    Vault,
    Nomad,
}

impl fmt::Display for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("{self:?}").to_lowercase())
    }
}

impl System {
    pub(crate) const ALL: [Self; 4] = [Self::Etcd, Self::Consul, Self::Vault, Self::Nomad];

    pub(crate) fn client_port(self) -> u16 {
        match self {
            Self::Etcd => 2379,
            Self::Consul => 8500,
            Self::Vault => 8200,
            Self::Nomad => 4646,
        }
    }

    pub(crate) fn peer_port(self) -> u16 {
        match self {
            Self::Etcd => 2380,
            Self::Consul => 8300,
            Self::Vault => 8201,
            Self::Nomad => 4647,
        }
    }

    /// Returns the folder of the Raft log, within the data folder.
    pub(crate) fn raft_folder(self) -> &'static str {
        match self {
            Self::Etcd => "member/wal",
            Self::Consul | Self::Vault => "raft",
            Self::Nomad => "server/raft",
        }
    }

    /// Returns the path of the main database, within the data folder.
    pub(crate) fn database(self) -> String {
        match self {
            Self::Etcd => "member/snap/db".to_owned(),
            Self::Vault => "vault.db".to_owned(),
            Self::Consul | Self::Nomad => format!("{}/raft.db", self.raft_folder()),
        }
    }

    pub(crate) fn write(self, api: &Api, key: &str, value: &str) -> Result<()> {
        let answer = match self {
            Self::Etcd => api.post("/v3/kv/put", &json!({"key": etcd::bytes(key), "value": etcd::bytes(value)})),
            Self::Consul => api.put(&format!("/v1/kv/{key}"), &json!(value)),
            Self::Vault => api.put(&format!("/v1/secret/{key}"), &json!({"value": value})),
            Self::Nomad => api.put(&format!("/v1/var/{key}"), &json!({"Items": {"value": value}})),
        }?;
        ensure!(answer != false, "the server declined the write");
        Ok(())
    }

    /// Returns whether a key exists. An error means that the server can't tell.
    pub(crate) fn has(self, api: &Api, key: &str) -> Result<bool> {
        let answer = match self {
            Self::Etcd => return Ok(api.post("/v3/kv/range", &json!({"key": etcd::bytes(key)}))?["count"] == "1"),
            Self::Consul => api.get(&format!("/v1/kv/{key}")),
            Self::Vault => api.get(&format!("/v1/secret/{key}")),
            Self::Nomad => api.get(&format!("/v1/var/{key}")),
        };
        match answer {
            Err(error) if error.to_string().starts_with("404") => Ok(false),
            answer => answer.map(|_| true),
        }
    }

    /// Returns whether the server calls itself the leader.
    pub(crate) fn leads(self, api: &Api) -> Result<bool> {
        Ok(match self {
            Self::Etcd => {
                let status = etcd::status(api)?;
                status["leader"].is_string() && status["leader"] == status["header"]["member_id"]
            }
            Self::Vault => api.get("/v1/sys/leader")?["is_self"] == true,
            Self::Consul | Self::Nomad => {
                api.get("/v1/status/leader?stale")? == format!("{}:{}", api.address.ip(), self.peer_port())
            }
        })
    }

    pub(crate) fn voters(self, api: &Api) -> Result<usize> {
        let (answer, list, flag) = match self {
            Self::Etcd => (api.post("/v3/cluster/member/list", &json!({}))?, "/members", None),
            Self::Vault => (api.get("/v1/sys/storage/raft/configuration")?, "/data/config/servers", Some("voter")),
            Self::Consul | Self::Nomad => (api.get("/v1/operator/raft/configuration")?, "/Servers", Some("Voter")),
        };
        let members = answer.pointer(list).and_then(|list| list.as_array()).into_iter().flatten();
        Ok(members.filter(|member| flag.is_none_or(|flag| member[flag] == true)).count())
    }
}

//! The description of a server for the others: its address, its key, and a text of the service.

use std::fmt;
use std::io::ErrorKind;
use std::path::Path;
use std::str::FromStr;

use raftarium_core::NodeId;
use raftarium_secure::PublicKey;
use serde::{Deserialize, Serialize};

use crate::address::Address;

/// A server, as the others know it. As a text, it is the address, the key and the info, with spaces between them.
///
/// ```
/// let peer: raftarium::Peer = "10.0.0.4:7101 - http://10.0.0.4:8080".parse()?;
/// assert_eq!((peer.address.to_string(), peer.info), ("10.0.0.4:7101".into(), "http://10.0.0.4:8080".into()));
/// # Ok::<(), String>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Peer {
    /// The address for the other servers.
    pub address: Address,
    /// The public key. `None` if the servers get it from a file.
    pub key: Option<PublicKey>,
    /// Any text, for example the address for the clients of the service. All servers know it.
    pub info: String,
}

/// Stands for a missing key.
const NO_KEY: &str = "-";

impl Peer {
    /// Checks that lists and memberships can store this server.
    pub(crate) fn check(&self, id: u64) -> Result<(), &'static str> {
        if id == 0 {
            Err("the number of a server is at least 1")
        } else if self.info.contains(['\n', '\r']) || self.info.trim() != self.info {
            Err("the info of a server is one line, without spaces around it")
        } else if self.to_string().len() > raftarium_core::CONTEXT_MAX {
            Err("the address and the info are too long together: 180 bytes are allowed")
        } else {
            Ok(())
        }
    }
}

impl FromStr for Peer {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (address, rest) = text.split_once(' ').unwrap_or((text, ""));
        let (key, info) = rest.split_once(' ').unwrap_or((rest, ""));
        let key = match key {
            "" | NO_KEY => None,
            key => Some(PublicKey(parse_key(key).ok_or("the key of a server has 64 hexadecimal digits")?)),
        };
        Ok(Self { address: address.parse()?, key, info: info.into() })
    }
}

impl fmt::Display for Peer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.address)?;
        match &self.key {
            Some(key) => write!(f, " {}", hex(&key.0))?,
            None if !self.info.is_empty() => write!(f, " {NO_KEY}")?,
            None => {}
        }
        if self.info.is_empty() { Ok(()) } else { write!(f, " {}", self.info) }
    }
}

impl TryFrom<String> for Peer {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Peer> for String {
    fn from(peer: Peer) -> Self {
        peer.to_string()
    }
}

impl From<Address> for Peer {
    /// Returns a server whose key is in a file.
    fn from(address: Address) -> Self {
        Self { address, key: None, info: String::new() }
    }
}

/// The servers that a server knows, with the number of their cluster. As a text, each server has a line:
///
/// ```text
/// cluster 8046022341179433000
/// 1 10.0.0.1:7101 5f0c… 10.0.0.1:8080
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Servers {
    /// The number of the cluster. `None` before the cluster exists.
    pub(crate) cluster: Option<u64>,
    pub(crate) peers: Vec<(NodeId, Peer)>,
}

/// The first word of the line with the number of the cluster.
const CLUSTER: &str = "cluster";

impl FromStr for Servers {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut servers = Self::default();
        let text = text.trim_start_matches('\u{feff}');
        for (nth, line) in text.lines().enumerate().map(|(nth, line)| (nth + 1, line.trim())) {
            let wrong = |why: String| format!("line {nth}: {why}");
            let Some((first, rest)) = line.split_once(' ') else {
                if line.is_empty() {
                    continue;
                }
                return Err(wrong(format!(
                    "`{}` is no server. `key` prints the line of a server",
                    line.escape_debug()
                )));
            };
            let number: Result<u64, _> = if first == CLUSTER { rest.trim().parse() } else { first.parse() };
            let number =
                number.map_err(|_| wrong(format!("`{}` does not begin with a number", line.escape_debug())))?;
            if first == CLUSTER {
                servers.cluster = Some(number);
                continue;
            }
            let peer = rest.trim_start().parse().map_err(wrong)?;
            if number == 0 {
                return Err(wrong("the number of a server is at least 1".into()));
            }
            if servers.peers.iter().any(|(id, _)| id.0 == number) {
                return Err(wrong(format!("S{number} has two lines")));
            }
            servers.peers.push((NodeId(number), peer));
        }
        servers.peers.sort_by_key(|(id, _)| *id);
        Ok(servers)
    }
}

impl fmt::Display for Servers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(cluster) = self.cluster {
            writeln!(f, "{CLUSTER} {cluster}")?;
        }
        self.peers.iter().try_for_each(|(id, peer)| writeln!(f, "{} {peer}", id.0))
    }
}

impl Servers {
    /// Reads the list in a folder of a server. The folders of some programs have none.
    pub(crate) fn read(path: &Path) -> Result<Self, String> {
        let text = match crate::sys::read_text(path) {
            Ok(text) => text,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Self::default()),
            Err(error) => return Err(format!("{}: {error}", path.display())),
        };
        text.parse().map_err(|error| format!("{}: {error}", path.display()))
    }

    pub(crate) fn get(&self, id: NodeId) -> Option<&Peer> {
        self.peers.iter().find_map(|(listed, peer)| (*listed == id).then_some(peer))
    }

    /// Returns the number of the cluster that these servers create. It depends on their keys, which are random.
    pub(crate) fn cluster(&self) -> u64 {
        self.cluster.unwrap_or_else(|| {
            let keys = self.peers.iter().flat_map(|(id, peer)| {
                [&id.0.to_le_bytes()[..], peer.key.as_ref().map_or(&[], |key| &key.0[..])].concat()
            });
            xxhash_rust::xxh3::xxh3_64(&keys.collect::<Vec<_>>())
        })
    }
}

pub(crate) fn hex(key: &[u8; 32]) -> String {
    key.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Reads a key of 64 hexadecimal digits.
pub(crate) fn parse_key(text: &str) -> Option<[u8; 32]> {
    let byte = |at: usize| u8::from_str_radix(text.get(2 * at..2 * at + 2)?, 16).ok();
    let is_key = text.len() == 64 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let bytes: Option<Vec<u8>> = (0..32).map(byte).collect();
    bytes.filter(|_| is_key)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_of_servers_is_read_as_people_save_it() {
        let key = "ab".repeat(32);
        let text = format!("cluster 7\n1 10.0.0.1:7101 {key} http://a b\n2 s2.example.com:7101\n");
        let servers: Servers = text.parse().expect("valid");
        assert_eq!(servers.to_string(), text);
        assert_eq!(servers.peers[0].1.info, "http://a b");
        let windows = format!("\u{feff}{}\r\n", text.replace('\n', "\r\n"));
        assert_eq!(windows.parse(), Ok(servers));
        for (text, why) in [
            ("1 10.0.0.1:7101\n1 10.0.0.2:7101", "line 2: S1 has two lines"),
            ("0 10.0.0.1:7101", "line 1: the number of a server is at least 1"),
            ("1 10.0.0.1:7101 abc", "line 1: the key of a server has 64 hexadecimal digits"),
            ("\n10.0.0.1:7101", "line 2: `10.0.0.1:7101` is no server. `key` prints the line of a server"),
            ("S1 10.0.0.1:7101", "line 1: `S1 10.0.0.1:7101` does not begin with a number"),
        ] {
            assert_eq!(text.parse::<Servers>(), Err(why.into()));
        }
    }

    #[test]
    fn the_number_of_a_new_cluster_depends_on_its_keys() {
        let list =
            |key: &str| format!("1 10.0.0.1:7101 {}", key.repeat(32)).parse::<Servers>().expect("valid").cluster();
        assert_eq!(list("ab"), list("ab"));
        assert_ne!(list("ab"), list("cd"));
    }
}

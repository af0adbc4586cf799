//! The addresses of servers: numbers, or names that are looked up for each new connection.

use std::collections::BTreeMap;
use std::fmt;
use std::io;
use std::net::{SocketAddr, SocketAddrV4, SocketAddrV6, ToSocketAddrs};
use std::str::FromStr;
use std::sync::Arc;
use std::vec::IntoIter;

use raftarium_core::NodeId;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

/// The addresses of servers.
pub type Addresses = BTreeMap<NodeId, Address>;

/// The address of a server. As bytes, the first two variants are equal to a [`SocketAddr`], which older servers expect.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Address {
    /// A number, like `127.0.0.1:7101`.
    V4(SocketAddrV4),
    /// A number, like `[::1]:7101`.
    V6(SocketAddrV6),
    /// A host name with a port, such as `localhost:7101`.
    Name(#[serde(deserialize_with = "name")] Arc<str>),
}

fn name<'de, D: Deserializer<'de>>(input: D) -> Result<Arc<str>, D::Error> {
    match String::deserialize(input)?.parse().map_err(D::Error::custom)? {
        Address::Name(name) => Ok(name),
        Address::V4(_) | Address::V6(_) => Err(D::Error::custom("a numeric address is no name")),
    }
}

impl From<SocketAddr> for Address {
    fn from(address: SocketAddr) -> Self {
        match address {
            SocketAddr::V4(address) => Self::V4(address),
            SocketAddr::V6(address) => Self::V6(address),
        }
    }
}

#[cfg(feature = "rustls")]
impl Address {
    /// Returns the address without its port.
    pub(crate) fn host(&self) -> String {
        match self {
            Self::V4(address) => address.ip().to_string(),
            Self::V6(address) => address.ip().to_string(),
            Self::Name(name) => name.rsplit_once(':').map_or(&**name, |(host, _)| host).trim_end_matches('.').into(),
        }
    }
}

impl FromStr for Address {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if let Ok(address) = text.parse::<SocketAddr>() {
            return Ok(address.into());
        }
        let is_valid = text.rsplit_once(':').is_some_and(|(host, port)| is_name(host) && port.parse::<u16>().is_ok());
        let wrong = || format!("`{}` is not an address like 127.0.0.1:7101 or localhost:7101", text.escape_debug());
        if is_valid { Ok(Self::Name(text.into())) } else { Err(wrong()) }
    }
}

/// Whether a text can be a host name. If its last part is a number, it is a mistyped address, like `127.0.0:7101`.
fn is_name(host: &str) -> bool {
    let is_part = |part: &str| {
        !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_')
    };
    let host = host.strip_suffix('.').unwrap_or(host);
    host.split('.').all(is_part)
        && !host.rsplit('.').next().is_some_and(|last| last.bytes().all(|byte| byte.is_ascii_digit()))
}

impl ToSocketAddrs for Address {
    type Iter = IntoIter<SocketAddr>;

    /// Looks up a name. Returns its addresses in the order of preference of this machine.
    fn to_socket_addrs(&self) -> io::Result<Self::Iter> {
        match self {
            Self::V4(address) => Ok(vec![(*address).into()].into_iter()),
            Self::V6(address) => Ok(vec![(*address).into()].into_iter()),
            Self::Name(name) => {
                let found = name.to_socket_addrs();
                found.map_err(|error| io::Error::new(error.kind(), format!("cannot look up {name}: {error}")))
            }
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::V4(address) => address.fmt(f),
            Self::V6(address) => address.fmt(f),
            Self::Name(name) => f.write_str(name),
        }
    }
}

/// Parses a list of servers like `1=127.0.0.1:7101,2=localhost:7102`.
///
/// # Errors
///
/// If a part of the text is not a server.
pub fn addresses(text: &str) -> Result<Addresses, String> {
    let mut servers = Addresses::new();
    for part in text.split(',') {
        let wrong = || format!("`{}` is not a server; one is written like 1=127.0.0.1:7101", part.escape_debug());
        let (id, address) = part.split_once('=').ok_or_else(wrong)?;
        servers.insert(NodeId(id.parse().map_err(|_| wrong())?), address.parse()?);
    }
    Ok(servers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_is_a_number_or_a_name_with_a_port() {
        for text in
            ["127.0.0.1:7101", "[::1]:7101", "localhost:7101", "s1.raft_2.example-3.com:1", "s1.example.com.:7101"]
        {
            assert_eq!(text.parse::<Address>().map(|address| address.to_string()), Ok(text.into()));
        }
        for text in [
            "",
            "localhost",
            "localhost:",
            ":7101",
            "localhost:70000",
            "127.0.0:7101",
            "127.0.0.256:7101",
            "::1:7101",
            "a b:7101",
            "a..b:7101",
            "http://localhost:7101",
            "ö:7101",
            "\u{1b}[2J:7101",
        ] {
            assert!(text.parse::<Address>().is_err(), "{text:?}");
            let bytes = postcard::to_vec(&Address::Name(text.into())).expect("short");
            assert!(postcard::from_bytes::<Address>(&bytes).is_err(), "{text:?} from another process");
        }
    }

    #[test]
    fn older_servers_understand_numeric_addresses() {
        for text in ["127.0.0.1:7101", "[::1]:7101"] {
            let old: SocketAddr = text.parse().expect("valid");
            let bytes = postcard::to_vec(&Address::from(old)).expect("short");
            assert_eq!(postcard::from_bytes(&bytes), Ok(old));
            assert_eq!(postcard::from_bytes(&postcard::to_vec(&old).expect("short")), Ok(Address::from(old)));
        }
    }
}

//! Sends requests to the servers. With HTTP/1.0, each answer simply ends with its connection.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

/// The client port of one server.
#[derive(Clone, Debug)]
pub(crate) struct Api {
    pub(crate) address: SocketAddr,
    /// Vault's token, or an empty text.
    pub(crate) token: String,
    pub(crate) timeout: Duration,
}

impl Api {
    pub(crate) fn with_timeout(self, seconds: u64) -> Self {
        Self { timeout: Duration::from_secs(seconds), ..self }
    }

    pub(crate) fn get(&self, path: &str) -> Result<Value> {
        self.request("GET", path, "")
    }

    pub(crate) fn put(&self, path: &str, body: &Value) -> Result<Value> {
        self.request("PUT", path, &body.to_string())
    }

    pub(crate) fn post(&self, path: &str, body: &Value) -> Result<Value> {
        self.request("POST", path, &body.to_string())
    }

    pub(crate) fn delete(&self, path: &str) -> Result<Value> {
        self.request("DELETE", path, "")
    }

    fn request(&self, method: &str, path: &str, body: &str) -> Result<Value> {
        let Self { address, token, timeout } = self;
        let mut stream = TcpStream::connect_timeout(address, *timeout)?;
        stream.set_read_timeout(Some(*timeout))?;
        stream.set_write_timeout(Some(*timeout))?;
        let head = format!("{method} {path} HTTP/1.0\r\nHost: {address}\r\nX-Vault-Token: {token}");
        stream.write_all(format!("{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len()).as_bytes())?;
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).ok().context("no answer in time")?;
        parse(&String::from_utf8_lossy(&answer))
    }
}

/// Returns the body of a successful answer, or `Null` if the body isn't JSON.
fn parse(answer: &str) -> Result<Value> {
    let (head, body) = answer.split_once("\r\n\r\n").context("the connection ended without an answer")?;
    let status = head.split(' ').nth(1).unwrap_or_default();
    let words = || body.split_whitespace().collect::<Vec<_>>().join(" ");
    ensure!(status.starts_with('2'), "{status} {:.160}", words());
    Ok(serde_json::from_str(body).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_status_of_success_counts() {
        assert_eq!(parse("HTTP/1.0 200 OK\r\nA: b\r\n\r\ntrue").unwrap(), true);
        assert_eq!(parse("HTTP/1.0 204 No Content\r\n\r\n").unwrap(), Value::Null);
        assert_eq!(parse("HTTP/1.0 500 Oh\r\n\r\nno\n leader\n").unwrap_err().to_string(), "500 no leader");
        assert!(parse("HTTP/1.0 307 Temporary Redirect\r\n\r\n").is_err());
        assert!(parse("").is_err());
    }
}

//! A replicated service on openraft and RocksDB, for `cargo xtask bench --only services`.
//!
//! It stores the log in the way of openraft's example `raft-kv-rocksdb`. Three choices make it faster than the example:
//! postcard instead of JSON, a plain TCP stream for each follower instead of HTTP, and one thread that syncs all
//! waiting writes together.
#![allow(clippy::result_large_err, reason = "these are the errors of openraft's traits")]

mod log;
mod machine;
mod network;

use std::collections::BTreeMap;
use std::fmt;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use openraft::{BasicNode, Config, ReadPolicy};
use rocksdb::{DB, Options};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

/// A command of a client.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Command(#[serde(with = "serde_bytes")] Vec<u8>);

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.0.len())
    }
}

openraft::declare_raft_types!(
    /// The types of this service.
    Types: D = Command, R = u64, NodeId = u64, Node = BasicNode
);

type Raft = openraft::Raft<Types, machine::Machine>;
type Failure = Box<dyn std::error::Error + Send + Sync>;

/// Arguments: the data folder, the position of this server, then "address for servers,address for clients" for each
/// server.
fn main() -> Result<(), Failure> {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let [folder, position, servers @ ..] = &arguments[..] else {
        return Err("usage: service-openraft FOLDER POSITION SERVER…".into());
    };
    let position: usize = position.parse()?;
    let servers: Vec<_> = servers.iter().filter_map(|server| server.split_once(',')).collect();
    // The benchmark holds the other end of stdin, so no server survives it.
    std::thread::spawn(|| {
        let _ = std::io::stdin().read_to_end(&mut Vec::new());
        std::process::exit(0);
    });
    tokio::runtime::Runtime::new()?.block_on(serve(Path::new(folder), position, &servers))
}

async fn serve(folder: &Path, position: usize, servers: &[(&str, &str)]) -> Result<(), Failure> {
    // The default timeouts of 150 to 300 ms would cause elections on a busy machine.
    let config = Config {
        heartbeat_interval: 250,
        election_timeout_min: 1_000,
        election_timeout_max: 2_000,
        ..Config::default()
    };
    let mut options = Options::default();
    options.create_if_missing(true);
    options.create_missing_column_families(true);
    let db = Arc::new(DB::open_cf(&options, folder, ["meta", "logs"])?);
    let machine = machine::Machine::new(Arc::clone(&db));
    let config = Arc::new(config.validate()?);
    let raft = Raft::new(position as u64, config, network::Network, log::LogStore::new(db), machine).await?;
    let (for_servers, for_clients) = servers[position];
    tokio::spawn(network::serve(TcpListener::bind(for_servers).await?, raft.clone()));
    if position == 0 {
        let members = (0..).zip(servers).map(|(id, (address, _))| (id, BasicNode::new(address)));
        raft.initialize(members.collect::<BTreeMap<_, _>>()).await?;
    }
    let clients = TcpListener::bind(for_clients).await?;
    loop {
        let (client, _) = clients.accept().await?;
        tokio::spawn(answer(client, raft.clone()));
    }
}

/// Applies the commands of one client. `raftarium_bench_services` has the protocol.
async fn answer(client: TcpStream, raft: Raft) -> Result<(), Failure> {
    client.set_nodelay(true)?;
    let mut client = tokio::io::BufStream::new(client);
    loop {
        let mut command = vec![0; client.read_u32_le().await? as usize];
        client.read_exact(&mut command).await?;
        let done = match command.len() {
            0 => raft.is_leader(),
            // A program would now read its counter from memory.
            1 => raft.ensure_linearizable(ReadPolicy::ReadIndex).await.is_ok(),
            _ => raft.client_write(Command(command)).await.is_ok(),
        };
        client.write_u8(done.into()).await?;
        client.flush().await?;
    }
}

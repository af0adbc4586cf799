//! `service-ours`: a counter on `raftarium`, with the commands of every such service.

use std::error::Error;
use std::io::{self, Read};
use std::{process, thread};

use bytes::Bytes;
use raftarium::{At, Raft, StateMachine};
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// The number of applied commands.
#[derive(Default, Serialize, Deserialize)]
struct Count(u64);

impl StateMachine for Count {
    type Command = Bytes;
    type Answer = u64;

    fn apply(&mut self, _: Bytes, _: At) -> u64 {
        self.0 += 1;
        self.0
    }
}

fn main() -> Result<(), Box<dyn Error + Send + Sync>> {
    let Some(raft) = raftarium::start::<Count>()? else { return Ok(()) };
    // The benchmark holds the other end of stdin, so no server survives it.
    thread::spawn(|| {
        let _ = io::stdin().read_to_end(&mut Vec::new());
        process::exit(0);
    });
    // Like the server on openraft, it answers its clients with tokio.
    tokio::runtime::Builder::new_current_thread().enable_io().build()?.block_on(async {
        let clients = TcpListener::bind(&raft.me().info).await?;
        loop {
            tokio::spawn(answer(clients.accept().await?.0, raft.clone()));
        }
    })
}

/// Answers one client, until it leaves.
async fn answer(client: TcpStream, raft: Raft<Count>) -> io::Result<()> {
    client.set_nodelay(true)?;
    let mut client = BufReader::new(client);
    loop {
        let mut command = vec![0; client.read_u32_le().await? as usize];
        client.read_exact(&mut command).await?;
        let done = match command.len() {
            0 => raft.status().await.is_ok_and(|status| status.leader == Some(status.id)),
            1 => raft.read(|count, _| count.0).await.is_ok(),
            _ => raft.apply(command.into()).await.is_ok(),
        };
        client.write_u8(done.into()).await?;
    }
}

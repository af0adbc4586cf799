//! `service-bare`: the limit that syncs and round trips set. The first server copies each command to three logs, and answers when
//! two of them have synced it. There is no Raft, no state, no checksum and no encryption.

use std::collections::VecDeque;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, Read, Seek, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::mpsc::{self, Receiver, Sender};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{process, thread};

use bytes::Bytes;
use clap::Parser;
use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::sync::oneshot;

#[derive(Default)]
struct Leader {
    logs: Vec<Sender<Bytes>>,
    /// The bytes of all commands, and those that each log has synced.
    sent: u64,
    synced: [u64; 3],
    /// The clients, each with the end of its command.
    waiting: VecDeque<(u64, oneshot::Sender<()>)>,
}

type Shared = Arc<Mutex<Leader>>;

/// Runs one server of the benchmark
#[derive(Parser)]
struct Options {
    /// The data folder
    folder: String,
    /// The position of this server, from 0
    position: usize,
    /// "address for servers,address for clients" for each server
    servers: Vec<String>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let Options { folder, position, servers } = Options::parse();
    let servers: Vec<_> = servers.iter().filter_map(|server| server.split_once(',')).collect();
    // The benchmark holds the other end of stdin, so no server survives it.
    thread::spawn(|| {
        let _ = io::stdin().read_to_end(&mut Vec::new());
        process::exit(0);
    });
    fs::create_dir_all(&folder)?;
    // A sync is fastest if the write replaces earlier bytes.
    let mut log = File::create(format!("{folder}/log"))?;
    (0..512).try_for_each(|_| log.write_all(&[0; 64 << 10]))?;
    log.sync_all().and_then(|()| log.rewind())?;
    match position {
        0 => Ok(lead(log, &servers)?),
        position => Ok(follow(&log, TcpListener::bind(servers[position].0)?.accept()?.0)?),
    }
}

fn append(mut log: &File, bytes: &[u8]) -> io::Result<u64> {
    log.write_all(bytes).and_then(|()| log.sync_data()).map(|()| bytes.len() as u64)
}

fn follow(log: &File, mut leader: TcpStream) -> io::Result<()> {
    leader.set_nodelay(true)?;
    let mut buffer = vec![0; 1 << 20];
    while let length @ 1.. = leader.read(&mut buffer)? {
        leader.write_all(&append(log, &buffer[..length])?.to_le_bytes())?;
    }
    Ok(())
}

fn lead(log: File, servers: &[(&str, &str)]) -> io::Result<()> {
    let leader = Shared::default();
    feed(&leader, move |bytes| append(&log, bytes));
    for (address, _) in &servers[1..] {
        let mut follower = loop {
            match TcpStream::connect(address) {
                Ok(follower) => break follower,
                Err(_) => thread::sleep(Duration::from_millis(20)),
            }
        };
        follower.set_nodelay(true)?;
        feed(&leader, move |bytes| {
            follower.write_all(bytes)?;
            let (mut synced, mut answer) = (0, [0; 8]);
            while synced < bytes.len() as u64 {
                follower.read_exact(&mut answer)?;
                synced += u64::from_le_bytes(answer);
            }
            Ok(synced)
        });
    }
    tokio::runtime::Builder::new_current_thread().enable_io().build()?.block_on(async {
        let clients = tokio::net::TcpListener::bind(servers[0].1).await?;
        loop {
            tokio::spawn(answer(clients.accept().await?.0, Arc::clone(&leader)));
        }
    })
}

/// Starts the thread for one log. It passes all waiting commands to `sync` together.
fn feed(shared: &Shared, mut sync: impl FnMut(&[u8]) -> io::Result<u64> + Send + 'static) {
    let (sender, commands): (_, Receiver<Bytes>) = mpsc::channel();
    let (mut leader, shared) = (shared.lock().expect("no panic"), Arc::clone(shared));
    let place = leader.logs.len();
    leader.logs.push(sender);
    thread::spawn(move || -> io::Result<()> {
        for first in &commands {
            let more = sync(&Vec::from_iter([first].into_iter().chain(commands.try_iter())).concat())?;
            let mut leader = shared.lock().expect("no panic");
            leader.synced[place] += more;
            let mut synced = leader.synced;
            synced.sort_unstable();
            let count = leader.waiting.partition_point(|(end, _)| *end <= synced[1]);
            let done = Vec::from_iter(leader.waiting.drain(..count));
            drop(leader);
            done.into_iter().for_each(|(_, client)| _ = client.send(()));
        }
        Ok(())
    });
}

async fn answer(client: tokio::net::TcpStream, leader: Shared) -> io::Result<()> {
    client.set_nodelay(true)?;
    let mut client = BufReader::new(client);
    loop {
        let mut command = vec![0; client.read_u32_le().await? as usize];
        client.read_exact(&mut command).await?;
        let done = command.is_empty() || copy(&leader, &command.into()).await.is_ok();
        client.write_u8(done.into()).await?;
    }
}

fn copy(leader: &Shared, command: &Bytes) -> oneshot::Receiver<()> {
    let (mut leader, (client, done)) = (leader.lock().expect("no panic"), oneshot::channel());
    leader.sent += command.len() as u64;
    let end = leader.sent;
    leader.waiting.push_back((end, client));
    leader.logs.iter().for_each(|log| _ = log.send(command.clone()));
    done
}

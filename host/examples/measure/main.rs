//! Measures calls at a follower, a rebuild over a long link, the memory for a large state, the bytes that its snapshots write,
//! and the cost of encoding a state of structs. `docs/reference/benchmarks.md` has the results.
//!
//! `cargo run --release -p raftarium --example measure -- follower|snapshot|memory|writing|invoices MEGABYTES`

#![expect(clippy::disallowed_types, reason = "it measures real time")]

mod invoices;

use std::io::{Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use bytes::Bytes;
use raftarium::{At, Raft, Result, StateMachine};
use raftarium_kit::{Folder, free_address};

/// The delay of the long link in each direction, and its bytes per second.
const LINK: (Duration, f64) = (Duration::from_millis(25), 125e6);

#[derive(Default, serde::Serialize, serde::Deserialize)]
struct Blocks(Vec<Bytes>);

impl StateMachine for Blocks {
    /// The number of new blocks of 100 kB.
    type Command = usize;
    type Answer = ();

    const SNAPSHOT_MEMORY: Option<usize> = Some(16 << 20);

    fn apply(&mut self, blocks: usize, _: At) {
        self.0.extend((0..blocks).map(|_| Bytes::from(vec![7; 100_000])));
    }
}

fn cluster(folder: &Folder, size: u64) -> Result<Vec<Raft<Blocks>>> {
    let path = |id: u64| folder.join(id.to_string());
    let lines =
        (1..=size).map(|id| raftarium::key(path(id), id, free_address().into(), "")).collect::<Result<Vec<_>>>()?;
    (1..=size).map(|id| raftarium::create(path(id), &lines.join("\n")).and_then(|()| Raft::open(path(id)))).collect()
}

/// Sends 3,000 commands at once, to the leader and to a follower in turn.
fn follower(folder: &Folder) -> Result<()> {
    let servers = cluster(folder, 3)?;
    servers[0].hand_over(Some(1)).wait()?;
    let time = |server: &Raft<Blocks>| -> Result<f64> {
        server.apply(0).wait()?;
        let start = Instant::now();
        Vec::from_iter((0..3_000).map(|_| server.apply(0))).into_iter().try_for_each(raftarium::Call::wait)?;
        Ok(start.elapsed().as_secs_f64() * 1e3)
    };
    let mut rounds = (0..101).map(|_| Ok((time(&servers[0])?, time(&servers[1])?))).collect::<Result<Vec<_>>>()?;
    rounds.sort_by(|one, other| (one.1 / one.0).total_cmp(&(other.1 / other.0)));
    let (leader, follower) = rounds[rounds.len() / 2];
    println!("leader {leader:.1} ms, follower {follower:.1} ms: {:.2} ×", follower / leader);
    Ok(())
}

/// Carries one direction of a connection over the long link.
fn carry(mut from: TcpStream, mut to: TcpStream) {
    let (sender, arriving) = mpsc::channel::<(Instant, Vec<u8>)>();
    thread::spawn(move || {
        let (mut buffer, mut free) = (vec![0; 1 << 16], Instant::now());
        while let Ok(count @ 1..) = from.read(&mut buffer) {
            free = free.max(Instant::now()) + Duration::from_secs_f64(count as f64 / LINK.1);
            _ = sender.send((free + LINK.0, buffer[..count].to_vec()));
        }
    });
    thread::spawn(move || {
        _ = to.set_nodelay(true).and_then(|()| {
            arriving.iter().try_for_each(|(due, bytes)| {
                thread::sleep(due.saturating_duration_since(Instant::now()));
                to.write_all(&bytes)
            })
        });
        to.shutdown(Shutdown::Both)
    });
}

/// Returns an address that leads to `target` over the long link.
fn far(target: SocketAddr) -> Result<SocketAddr> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = listener.local_addr()?;
    thread::spawn(move || {
        for near in listener.incoming().flatten() {
            if let (Ok(far), Ok(near_too)) = (TcpStream::connect(target), near.try_clone()) {
                far.try_clone().into_iter().zip([near_too]).for_each(|(far, near)| carry(near, far));
                carry(far, near);
            }
        }
    });
    Ok(address)
}

/// Rebuilds a distant learner with a state of 100 MB. The time includes the comparison of the states, and a new snapshot.
fn snapshot(folder: &Folder) -> Result<()> {
    let (paths, listens) = (["1", "2"].map(|name| folder.join(name)), [(); 2].map(|()| free_address()));
    let line = |place: usize| raftarium::key(&paths[place], place as u64 + 1, far(listens[place])?.into(), "");
    let open = |place: usize| Raft::<Blocks>::options().listen(listens[place].into()).open(&paths[place]);
    raftarium::create(&paths[0], &line(0)?)?;
    let leader = open(0)?;
    line(1)?;
    raftarium::join(&paths[1], &leader.servers().wait()?)?;
    let learner = open(1)?;
    leader.add_learner(2, learner.me().clone()).wait()?;
    learner.apply(1_000).wait()?;
    leader.snapshot().wait()?;
    for _ in 0..3 {
        let start = Instant::now();
        learner.rebuild().wait()?;
        println!("{:.2} s until the snapshot is installed", start.elapsed().as_secs_f64());
    }
    Ok(())
}

/// Returns the most memory that this process has used since the last call, in MB. It needs Linux.
fn peak() -> Result<f64> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.trim().strip_suffix(" kB"));
    let kibibytes: f64 = peak.ok_or("no VmHWM")?.parse()?;

    // This begins a new measurement.
    std::fs::write("/proc/self/clear_refs", "5")?;
    Ok(kibibytes * 1_024.0 / 1e6)
}

/// Compares the peaks of this process with a state of 500 MB.
fn memory(folder: &Folder) -> Result<()> {
    let server = cluster(folder, 1)?.remove(0);
    server.apply(5_000).wait()?;
    let state = peak()?;
    server.snapshot().wait()?;
    println!("a snapshot: {:.2} ×", peak()? / state);
    server.backup_to(std::fs::File::create(folder.join("backup"))?).wait()?;
    println!("a backup: {:.2} ×", peak()? / state);
    Ok(())
}

/// Sends small commands to a state of 100 MB, and compares the next three snapshots with the logs that they replace.
fn writing(folder: &Folder) -> Result<()> {
    let server = cluster(folder, 1)?.remove(0);
    server.apply(1_000).wait()?;
    let mut snapshot = server.snapshot().wait()?;
    let bytes_of = |name: &str| std::fs::metadata(folder.join("1").join(name)).map(|file| file.len() as f64);

    for _ in 0..3 {
        // A snapshot begins a new log, so the file shrinks.
        let mut log = 0.0;
        while bytes_of("log")? >= log {
            log = bytes_of("log")?;
            Vec::from_iter((0..1_000).map(|_| server.apply(0))).into_iter().try_for_each(raftarium::Call::wait)?;
        }

        // The client rests until the snapshot is written.
        let before = snapshot;
        while snapshot == before {
            thread::sleep(Duration::from_millis(100));
            snapshot = server.status().wait()?.snapshot;
        }

        let state = bytes_of(&format!("snapshot-{snapshot}-{}", server.status().wait()?.term))?;
        let entries = snapshot - before;
        println!("{:.0} MB for {entries} entries in {:.1} MB of log: {:.1} ×", state / 1e6, log / 1e6, state / log);
    }
    Ok(())
}

fn main() -> Result<()> {
    let folder = Folder::new("measure");
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();

    match words[..] {
        ["follower"] => follower(&folder),
        ["snapshot"] => snapshot(&folder),
        ["memory"] => memory(&folder),
        ["writing"] => writing(&folder),
        ["invoices", megabytes] => invoices::measure(&folder, megabytes.parse()?),
        [invoices::START, path] => invoices::measure_start(path.as_ref()),
        _ => Err("choose follower, snapshot, memory, writing or invoices MEGABYTES".into()),
    }
}

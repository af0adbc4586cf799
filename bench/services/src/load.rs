//! The clients, and their measurements.

use std::fmt;
use std::io::{self, Read, Write};
use std::net::TcpStream;
use std::sync::Barrier;
use std::thread;
use std::time::{Duration, Instant};

use crate::Cluster;

/// The length of a command in bytes.
const COMMAND: usize = 100;

/// The time in which a cluster must elect another leader.
const PATIENCE: Duration = Duration::from_secs(10);

/// A number of clients, and their requests. Each client has one connection and one request in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Load {
    clients: usize,
    reads: bool,
}

impl Load {
    /// Reads `16` as 16 clients that write, and `16r` as 16 that read.
    pub fn named(name: &str) -> Option<Self> {
        let number = name.strip_suffix('r');
        let clients = number.unwrap_or(name).parse().ok().filter(|clients| *clients > 0)?;
        Some(Self { clients, reads: number.is_some() })
    }
}

/// The measurements of one load.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Report {
    /// The number of clients.
    pub clients: usize,
    /// The number of answered requests.
    pub answers: usize,
    /// The length of the measurement.
    pub time: Duration,
    /// The median of the times between a command and its answer.
    pub median: Duration,
    /// The 99th percentile of these times.
    pub p99: Duration,
    /// The longest of these times.
    pub max: Duration,
    /// How often a client had to look for another leader.
    pub moves: usize,
}

/// One line for `cargo xtask bench`. Times are in nanoseconds.
impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { clients, answers, time, median, p99, max, moves } = self;
        write!(f, "clients={clients} answers={answers} ns={} median={}", time.as_nanos(), median.as_nanos())?;
        write!(f, " p99={} max={} moves={moves}", p99.as_nanos(), max.as_nanos())
    }
}

/// Measures a load for the time `time`, after half this time of warm-up.
///
/// # Errors
///
/// If the cluster has lost its leader and elects no other one.
pub fn run(cluster: &Cluster, Load { clients, reads }: Load, time: Duration) -> io::Result<Report> {
    let length = if reads { 1 } else { COMMAND };
    let request = [&(length as u32).to_le_bytes()[..], &vec![7; length]].concat();
    let ready = Barrier::new(clients);
    let results: Vec<_> = thread::scope(|scope| {
        let clients: Vec<_> = (0..clients).map(|_| scope.spawn(|| client(cluster, &request, &ready, time))).collect();
        clients.into_iter().map(|client| client.join().expect("clients don't panic")).collect::<io::Result<_>>()
    })?;
    let moves = results.iter().map(|(_, moves)| moves).sum();
    let mut times: Vec<_> = results.into_iter().flat_map(|(times, _)| times).collect();
    times.sort_unstable();
    let at = |part: f64| times.get((times.len() as f64 * part) as usize).copied().unwrap_or(time);
    let max = times.last().copied().unwrap_or(time);
    Ok(Report { clients, answers: times.len(), time, median: at(0.5), p99: at(0.99), max, moves })
}

/// Returns the duration of each command, and how often this client looked for another leader.
fn client(cluster: &Cluster, request: &[u8], ready: &Barrier, time: Duration) -> io::Result<(Vec<Duration>, usize)> {
    let connected = connect(cluster);
    // A client that can't connect must not keep the others waiting.
    ready.wait();
    let (mut server, mut times, mut moves) = (connected?, Vec::new(), 0);
    let start = Instant::now() + time / 2;
    loop {
        let sent = Instant::now();
        while ask(&mut server, request).is_err() {
            moves += 1;
            server = connect(cluster)?;
        }
        let answered = Instant::now();
        if answered >= start + time {
            return Ok((times, moves));
        }
        if answered >= start {
            times.push(answered - sent);
        }
    }
}

fn connect(cluster: &Cluster) -> io::Result<TcpStream> {
    let server = TcpStream::connect(cluster.leader(PATIENCE)?)?;
    server.set_nodelay(true)?;
    server.set_read_timeout(Some(PATIENCE))?;
    Ok(server)
}

fn ask(server: &mut TcpStream, request: &[u8]) -> io::Result<()> {
    server.write_all(request)?;
    let mut answer = [0];
    server.read_exact(&mut answer)?;
    if answer == [1] { Ok(()) } else { Err(io::Error::other("the server refused the command")) }
}

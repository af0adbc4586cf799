//! Measures what it costs to encode a large state of structs with UUIDs and decimals, on a single server.
//!
//! The state has no cheap copy, so commands wait while it is encoded or hashed. Its size is given in bytes of postcard, which
//! doesn't depend on the encoding that the library chooses. This file uses only the API of release 0.1.2, so that the same
//! source can be built against each release for a comparison.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};
use std::{env, fmt, fs, process, thread};

use raftarium::{At, Call, Raft, Result, StateMachine};
use raftarium_kit::free_address;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::peak;

/// The argument with which this program measures a start. A new process has no memory left over from the other measurements.
pub(crate) const START: &str = "start-invoices";

/// The number of invoices or commands from which an average size is taken.
const SAMPLE: u64 = 1_000;
/// The time in which a new cluster finishes its own first entries and snapshots.
const SETTLING: Duration = Duration::from_secs(2);

#[derive(Default, Serialize, Deserialize)]
struct Invoices {
    by_id: BTreeMap<Uuid, Invoice>,
}

#[derive(Serialize, Deserialize)]
struct Invoice {
    customer: Uuid,
    net: Decimal,
    tax: Decimal,
    status: Status,
    description: String,
}

#[derive(Serialize, Deserialize)]
enum Status {
    Open,
    Paid { payment: Uuid, amount: Decimal },
    Cancelled,
}

#[derive(Serialize, Deserialize)]
enum Command {
    /// The typical command.
    Put { id: Uuid, invoice: Invoice },
    /// Creates a large state without a large log.
    Generate { count: u64 },
}

impl StateMachine for Invoices {
    type Command = Command;
    type Answer = ();

    fn apply(&mut self, command: Command, _: At) {
        match command {
            Command::Put { id, invoice } => _ = self.by_id.insert(id, invoice),
            Command::Generate { count } => self.generate(count),
        }
    }
}

impl Invoices {
    fn generate(&mut self, count: u64) {
        for number in 0..count {
            self.by_id.insert(id(number), invoice(number));
        }
    }

    fn postcard_bytes(&self) -> u64 {
        postcard::serialized_size(self).expect("postcard can write invoices") as u64
    }
}

/// Returns an id that looks random, and is the same in each run.
fn id(number: u64) -> Uuid {
    Uuid::from_u128(xxhash_rust::xxh3::xxh3_128(&number.to_le_bytes()))
}

fn invoice(number: u64) -> Invoice {
    let net = Decimal::new((number * 7_919 % 1_000_000) as i64, 2);
    let tax = (net * Decimal::new(19, 2)).round_dp(2);
    let status = match number % 10 {
        0 => Status::Cancelled,
        1..=3 => Status::Open,
        _ => Status::Paid { payment: id(!number), amount: net + tax },
    };
    let description = format!("Order {number:08}, monthly subscription");
    Invoice { customer: id(number % 50_000), net, tax, status, description }
}

fn put(number: u64) -> Command {
    Command::Put { id: id(number), invoice: invoice(number) }
}

/// Starts the server. It takes no snapshot and no hash by itself, because they would overlap with the measured ones.
fn open(folder: &Path) -> Result<Raft<Invoices>> {
    let options = Raft::options().snapshot_after(1 << 32).compare_every(None);
    options.call_timeout(Duration::from_secs(3_600)).open(folder)
}

/// Prints all measurements for a state of this size.
pub(crate) fn measure(folder: &Path, megabytes: u64) -> Result<()> {
    let line = raftarium::key(folder, 1, free_address().into(), "")?;
    raftarium::create(folder, &line)?;
    let server = open(folder)?;
    server.apply(put(0)).wait()?;
    thread::sleep(SETTLING);
    println!("command:         {} bytes in the log", command_bytes(&server, folder)?);

    let mut sample = Invoices::default();
    sample.generate(SAMPLE);
    let count = megabytes * 1_000_000 * SAMPLE / sample.postcard_bytes();
    server.apply(Command::Generate { count }).wait()?;
    let size = server.read(|invoices, _| invoices.postcard_bytes()).wait()? as f64 / 1e6;
    println!("state:           {count} invoices, {size:.0} MB in postcard, {:.0} MB of memory", peak()?);

    // `compare` gives up on a slow hash, but the commands still show how long the hash blocks them.
    println!("hash:            {}", cost(&server, || server.compare())?);

    // The first snapshot may have to search for an encoding that can read the state back.
    println!("first snapshot:  {}", cost(&server, || server.snapshot())?);
    println!("second snapshot: {}", cost(&server, || server.snapshot())?);
    println!("snapshot file:   {:.1} MB", snapshot_bytes(folder)? as f64 / 1e6);

    server.stop().wait()?;
    let status = process::Command::new(env::current_exe()?).arg(START).arg(folder).status()?;
    if status.success() { Ok(()) } else { Err(format!("the start has failed with {status}").into()) }
}

/// Prints the time until a server can read the state from its snapshot.
pub(crate) fn measure_start(folder: &Path) -> Result<()> {
    let start = Instant::now();
    let server = open(folder)?;
    let count = server.read_here(|invoices, _| invoices.by_id.len()).wait()?;

    let seconds = start.elapsed().as_secs_f64();
    println!("start:           {seconds:.3} s for {count} invoices, peak {:.0} MB", peak()?);
    Ok(())
}

/// The cost of a snapshot or a hash.
struct Cost {
    /// The longest time from a command to its answer.
    blocked: Duration,
    total: Duration,
    peak_megabytes: f64,
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (blocked, total) = (self.blocked.as_secs_f64(), self.total.as_secs_f64());
        write!(f, "blocks {blocked:.3} s, takes {total:.3} s, peak {:.0} MB", self.peak_megabytes)
    }
}

/// Sends one command after another until the call that `begin` returns has ended.
fn cost<T: Send>(server: &Raft<Invoices>, begin: impl FnOnce() -> Call<T>) -> Result<Cost> {
    peak()?;
    let start = Instant::now();
    let call = begin();

    thread::scope(|scope| {
        let waiter = scope.spawn(|| call.wait());
        let mut blocked = Duration::ZERO;
        while !waiter.is_finished() {
            let sent = Instant::now();
            server.apply(put(0)).wait()?;
            blocked = blocked.max(sent.elapsed());
        }

        waiter.join().expect("waiting doesn't panic")?;
        Ok(Cost { blocked, total: start.elapsed(), peak_megabytes: peak()? })
    })
}

/// Returns the average growth of the log for a typical command, including its index, session and time.
fn command_bytes(server: &Raft<Invoices>, folder: &Path) -> Result<u64> {
    let before = log_bytes(folder)?;

    // Simultaneous commands share their records, so that the headers of the records hardly count.
    let calls: Vec<_> = (0..SAMPLE).map(|number| server.apply(put(number))).collect();
    calls.into_iter().try_for_each(Call::wait)?;

    Ok((log_bytes(folder)? - before) / SAMPLE)
}

/// Returns the length of the log, without the zeros that reserve space at its end.
fn log_bytes(folder: &Path) -> Result<u64> {
    let log = fs::read(folder.join("log"))?;
    Ok(log.iter().rposition(|byte| *byte != 0).map_or(0, |last| last as u64 + 1))
}

/// Returns the size of the largest snapshot. The server may not have deleted the previous snapshot yet.
fn snapshot_bytes(folder: &Path) -> Result<u64> {
    let mut largest = 0;
    for file in fs::read_dir(folder)? {
        let file = file?;
        if file.file_name().to_string_lossy().starts_with("snapshot-") {
            largest = largest.max(file.metadata().map_or(0, |metadata| metadata.len()));
        }
    }
    Ok(largest)
}

//! Runs a cluster through the workload, and reports the result on one line.
#![allow(clippy::disallowed_types, reason = "a race is measured in wall time")]

use std::fmt;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use bytes::Bytes;
use clap::Parser;

use crate::allocations::allocations;
use crate::workload::{Applied, COMPACT_EVERY, Cell, Cluster, payloads};

/// The number of commits between two readings of the clock.
const COMMITS_BETWEEN_LOOKS: u64 = 2048;

/// A cluster that runs the workload.
#[derive(Debug)]
pub struct Run<C> {
    cell: Cell,
    cluster: C,
    payloads: Vec<Bytes>,
    proposed: u64,
    waits: u64,
}

/// The measurements of a part of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Report {
    /// The number of commands that were committed and applied.
    pub commits: u64,
    /// The time that they took.
    pub time: Duration,
    /// The number of allocations.
    pub allocations: u64,
    /// The number of messages sent.
    pub messages: u64,
    /// How often clients waited for the next heartbeat.
    pub waits: u64,
}

impl<C: Cluster> Run<C> {
    /// Starts a cluster and runs it through two compactions, so that its buffers reach their final size.
    pub fn warmed_up(cell: Cell) -> Self {
        let mut run = Self { cell, cluster: C::start(cell), payloads: payloads(cell.bytes), proposed: 0, waits: 0 };
        run.commit(2 * COMPACT_EVERY + COMPACT_EVERY / 2);
        run
    }

    /// Commits at least `commits` more commands, in whole windows.
    pub fn commit(&mut self, commits: u64) {
        let until = self.proposed + commits;
        while self.proposed < until {
            for _ in 0..self.cell.window {
                let payload = &self.payloads[self.proposed as usize % self.payloads.len()];
                self.cluster.propose(payload);
                self.proposed += 1;
            }
            self.cluster.settle();
            while self.cluster.answered() < self.proposed {
                self.waits += 1;
                self.cluster.tick();
                self.cluster.settle();
            }
        }
    }

    /// Returns the number of commands proposed and committed so far.
    pub fn commits(&self) -> u64 {
        self.proposed
    }

    /// Returns the number of messages sent so far.
    pub fn messages(&self) -> u64 {
        self.cluster.messages()
    }

    /// Runs the workload for `time`, and returns the measurements.
    pub fn measure(&mut self, time: Duration) -> Report {
        let (commits, messages, waits, allocated) = (self.commits(), self.messages(), self.waits, allocations());
        let start = Instant::now();
        while start.elapsed() < time {
            self.commit(COMMITS_BETWEEN_LOOKS);
        }
        Report {
            time: start.elapsed(),
            allocations: allocations() - allocated,
            commits: self.commits() - commits,
            messages: self.messages() - messages,
            waits: self.waits - waits,
        }
    }

    /// Ends the run, and checks the applied commands.
    ///
    /// # Errors
    ///
    /// If a server has not applied exactly the proposed commands, in their order.
    pub fn check(mut self) -> Result<(), String> {
        self.cluster.tick();
        self.cluster.settle();
        let mut expected = Applied::default();
        for number in 0..self.proposed {
            expected.apply(&self.payloads[number as usize % self.payloads.len()]);
        }
        let applied = self.cluster.applied();
        let servers = usize::try_from(self.cell.nodes).map_err(|error| error.to_string())?;
        if applied.len() == servers && applied.iter().all(|&server| server == expected) {
            return Ok(());
        }
        Err(format!("the client proposed {expected:?}, but the servers applied {applied:?}"))
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { commits, time, allocations, messages, waits } = self;
        let ns = time.as_nanos();
        write!(f, "commits={commits} ns={ns} allocations={allocations} messages={messages} waits={waits}")
    }
}

/// Measures the throughput of a Raft
#[derive(Parser)]
struct Options {
    /// The number of servers
    nodes: u64,
    /// The size of a command
    bytes: usize,
    /// The number of commands in flight
    window: u64,
    /// The length of the measurement, in milliseconds
    millis: u64,
    /// With `follower`, the clients ask a follower. With `best`, raft-rs gets its fastest settings
    #[arg(value_parser = ["follower", "best"])]
    variants: Vec<String>,
}

/// The main function of a runner: `RUNNER NODES BYTES WINDOW MILLISECONDS` prints one [`Report`]. With the word
/// `follower` after these numbers, the clients ask a follower.
pub fn main<C: Cluster>() -> ExitCode {
    let Options { nodes, bytes, window, millis, variants } = Options::parse();
    let on_follower = variants.iter().any(|variant| variant == "follower");
    let mut run = Run::<C>::warmed_up(Cell { nodes, bytes, window, on_follower });
    let report = run.measure(Duration::from_millis(millis));
    match run.check() {
        Ok(()) => {
            println!("{report}");
            ExitCode::SUCCESS
        }
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

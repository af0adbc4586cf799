//! Tests with real processes and files. The servers are killed, paused and flooded while they work.

mod connections;
mod crashes;
mod files;
mod keys;
mod members;
mod tampering;

use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

use raftarium_cluster::connection::{Connection, Hello};
use raftarium_cluster::processes::Cluster;
use raftarium_core::NodeId;
use raftarium_kit::until_ok;

/// Returns a cluster whose servers are not running yet.
fn cluster(name: &str, snapshot_after: u32) -> Cluster {
    Cluster::new(Path::new(env!("CARGO_BIN_EXE_cluster")), name, snapshot_after)
}

/// Connects to S1 with the key of a server, or of the clients for 0. A single attempt has a short timeout.
fn open(cluster: &Cluster, party: u64, hello: Hello) -> Connection {
    until_ok("S1 accepts a connection", || {
        Connection::open(cluster.address(1), NodeId(1), &cluster.identity(party), hello)
    })
}

/// Runs a command that compares the data of the servers, and returns its output, which must have this end. The command
/// is repeated if it gives up on a slow server.
fn compared(command: impl Fn() -> String, end: &str) -> String {
    until_ok(end, || {
        let said = command();
        assert!(said.ends_with(end) || said.contains("Cannot tell"), "{said}, and not {end}");
        if said.ends_with(end) { Ok(said) } else { Err(said) }
    })
}

const SAME: &str = "All servers have the same data.";

/// Tells other threads to stop when it is dropped, even if the test fails.
struct Stop<'a>(&'a AtomicBool);

impl Drop for Stop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

//! Writes the samples of this folder to the current one.

mod machine;

use std::fs;
use std::net::TcpListener;

use machine::Jobs;
use raftarium::{Raft, Result};
use serde_json::Value;

fn key(folder: &str, id: u64) -> Result<String> {
    raftarium::key(folder, id, TcpListener::bind("127.0.0.1:0")?.local_addr()?.into(), "")
}

fn panic_and_skip(server: &Raft<Jobs>) -> Result<()> {
    drop(server.apply((13, None)));
    assert!(server.ended().is_err());
    raftarium::skip("S1", fs::read_to_string("S1/failed")?.parse()?)
}

fn record_jobs() -> Result<()> {
    raftarium::create("S1", &key("S1", 1)?)?;
    let server = Raft::<Jobs>::open("S1")?;
    server.apply((1, Some(Value::Null))).wait()?;
    server.apply((2, None)).wait()?;
    server.snapshot().wait()?;
    fs::write("backup", server.backup().wait()?)?;
    panic_and_skip(&server)?;

    let server = Raft::<Jobs>::open("S1")?;
    server.apply((3, Some(Value::Null))).wait()?;
    panic_and_skip(&server)
}

/// A restored server has no log before its snapshot, so a learner gets a copy.
fn record_copy() -> Result<()> {
    raftarium::restore::<Jobs>("other/1", &key("other/1", 1)?, &fs::read("backup")?)?;
    let leader = Raft::<Jobs>::open("other/1")?;
    key("other/2", 2)?;
    raftarium::join("other/2", &leader.servers().wait()?)?;

    let learner = Raft::<Jobs>::options().compare_every(None).open("other/2")?;
    leader.add_learner(2, learner.me().clone()).wait()?;
    learner.read(|_, _| ()).wait()?;
    Ok(fs::copy("other/2/copied", "copied").map(drop)?)
}

fn main() -> Result<()> {
    record_jobs()?;
    record_copy()
}

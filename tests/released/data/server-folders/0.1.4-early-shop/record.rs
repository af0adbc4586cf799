//! Writes the samples of this folder to the current one.

mod machine;

use std::fs;
use std::net::TcpListener;

use machine::{Shop, order};
use raftarium::{Raft, Result};

fn main() -> Result<()> {
    let line = raftarium::key("S1", 1, TcpListener::bind("127.0.0.1:0")?.local_addr()?.into(), "")?;
    raftarium::create("S1", &line)?;
    let server = Raft::<Shop>::open("S1")?;

    server.apply(Some(order(1))).wait()?;
    server.snapshot().wait()?;
    fs::write("backup", server.backup().wait()?)?;

    server.apply(Some(order(2))).wait()?;
    server.apply(None).wait()?;
    fs::write("backup-with-log", server.backup().wait()?)?;
    Ok(server.stop().wait()?)
}

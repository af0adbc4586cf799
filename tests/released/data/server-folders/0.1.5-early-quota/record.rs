//! Writes the samples of this folder to the current one.

mod machine;

use std::fs;
use std::net::TcpListener;

use machine::{IN_CBOR, IN_POSTCARD, Quota};
use raftarium::{Raft, Result};

fn main() -> Result<()> {
    let line = raftarium::key("S1", 1, TcpListener::bind("127.0.0.1:0")?.local_addr()?.into(), "")?;
    raftarium::create("S1", &line)?;
    let server = Raft::<Quota>::open("S1")?;

    server.apply(IN_CBOR).wait()?;
    server.snapshot().wait()?;

    server.apply(IN_CBOR).wait()?;
    server.apply(IN_POSTCARD).wait()?;
    fs::write("backup", server.backup().wait()?)?;
    Ok(server.stop().wait()?)
}

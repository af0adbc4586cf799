//! Writes the samples of this folder to the current one.

mod machine;

use std::fs;
use std::net::TcpListener;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use machine::{Notes, Put};
use raftarium::{At, Raft, Result, StateMachine};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The same service, which also accepts commands that `Notes` can't read.
#[derive(Default, Serialize, Deserialize)]
#[serde(transparent)]
struct Lenient(Notes<1>);

impl StateMachine for Lenient {
    type Command = Value;
    type Answer = Value;

    const VERSION: u32 = 1;

    fn apply(&mut self, command: Value, at: At) -> Value {
        serde_json::from_value(command).map(|put| self.0.apply(put, at)).unwrap_or_default()
    }
}

/// The first server that applies a command gets another state than the others.
#[derive(Default, Serialize, Deserialize)]
struct Drifting(bool);

impl StateMachine for Drifting {
    type Command = ();
    type Answer = ();

    fn apply(&mut self, (): (), _: At) {
        static APPLIED: AtomicU64 = AtomicU64::new(0);
        self.0 = APPLIED.fetch_add(1, Ordering::Relaxed) == 0;
    }
}

fn create(folders: &[&str]) -> Result<()> {
    let mut lines = vec![];
    for (id, folder) in (1..).zip(folders) {
        let address = TcpListener::bind("127.0.0.1:0")?.local_addr()?;
        lines.push(raftarium::key(folder, id, address.into(), "")?);
    }
    folders.iter().try_for_each(|folder| raftarium::create(folder, &lines.join("\n")))
}

fn put(name: &str, text: Value) -> Put {
    Put { name: name.into(), text }
}

fn record_notes() -> Result<()> {
    create(&["S1"])?;
    let server = Raft::<Notes<0>>::open("S1")?;
    let session = server.open_session().wait()?;
    server.apply_once(session, 1, put("Grüße 🎉", json!(["naïve", -1, 0.5, null]))).wait()?;
    server.apply(put("color", json!("green"))).wait()?;
    server.snapshot().wait()?;
    server.stop().wait()?;

    let server = Raft::<Notes<1>>::open("S1")?;
    while server.status().wait()?.version == 0 {
        std::thread::sleep(Duration::from_millis(10));
    }
    server.apply_once(session, 2, put("color", json!({ "blue": 9_007_199_254_740_993_u64 }))).wait()?;
    server.compare().wait()?;
    fs::write("backup", server.backup().wait()?)?;
    server.stop().wait()?;

    let server = Raft::<Lenient>::open("S1")?;
    server.apply(json!("no note")).wait()?;
    server.stop().wait()?;

    let server = Raft::<Notes<1>>::open("S1")?;
    while server.status().wait()?.halted.is_none() {
        std::thread::sleep(Duration::from_millis(10));
    }
    server.stop().wait()?;
    let failed = fs::read_to_string("S1/failed")?;
    raftarium::skip("S1", failed.split(' ').next().unwrap_or_default().parse()?)?;

    let server = Raft::<Notes<1>>::open("S1")?;
    server.apply(put("after", json!("the skip"))).wait()?;
    let notes = server.read(|notes, _| notes.0.clone()).wait()?;
    // The server gets no clean stop.
    std::mem::forget(server);
    Ok(fs::write("contents.json", format!("{:#}\n", json!({ "session": session, "notes": notes })))?)
}

fn record_difference() -> Result<()> {
    let folders = ["drift/1", "drift/2", "drift/3"];
    create(&folders)?;
    let options = || Raft::<Drifting>::options().compare_every(Some(Duration::from_millis(200)));
    let servers = folders.iter().map(|folder| options().open(folder)).collect::<Result<Vec<_>>>()?;
    servers[0].apply(()).wait()?;

    loop {
        if let Some(file) = folders.iter().map(|folder| Path::new(folder).join("differs")).find(|file| file.exists()) {
            return Ok(fs::copy(file, "differs").map(drop)?);
        }
        std::thread::sleep(Duration::from_millis(10));
    }
}

fn main() -> Result<()> {
    record_notes()?;
    record_difference()
}

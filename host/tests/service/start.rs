//! Measures the start of a server with a million log entries and a snapshot of 100 MB:
//!
//! ```sh
//! cargo test --release -p raftarium --test service start:: -- --ignored --nocapture
//! ```

#![expect(clippy::disallowed_types, reason = "it measures real time")]

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Instant;

use raftarium::{At, Call, Raft, StateMachine};
use raftarium_kit::{Folder, wait_for};
use serde::{Deserialize, Serialize};

#[derive(Default, Serialize, Deserialize)]
struct Texts(BTreeMap<u64, String>);

#[derive(Serialize, Deserialize)]
enum Command {
    Fill(u64),
    Put(u64, String),
}

impl StateMachine for Texts {
    type Command = Command;
    type Answer = ();

    fn apply(&mut self, command: Command, _: At) {
        match command {
            Command::Fill(count) => self.0.extend((0..count).map(|key| (key, "x".repeat(100)))),
            Command::Put(key, text) => _ = self.0.insert(key, text),
        }
    }
}

fn bytes(folder: &Path) -> usize {
    let files = std::fs::read_dir(folder).expect("our folder").map(|file| file.expect("a file").path());
    files.filter(|path| path.is_file()).map(|path| std::fs::read(path).expect("readable").len()).sum()
}

#[test]
#[ignore = "it measures, and takes a minute"]
fn by_hand_start_with_a_long_log_and_a_large_snapshot() {
    let folder = Folder::new("start");
    let line = raftarium::key(&folder, 1, "127.0.0.1:0".parse().expect("valid"), "").expect("a new folder");
    raftarium::create(&folder, &line).expect("a new server");
    let server = Raft::<Texts>::options().snapshot_after(1).open(&folder).expect("it starts");
    server.apply(Command::Fill(1_000_000)).wait().expect("a leader");
    wait_for("the snapshot is written", || server.status().wait().expect("it runs").snapshot >= 2);
    server.stop().wait().expect("it stops");
    drop(server);

    let server = Raft::<Texts>::options().snapshot_after(u64::MAX).open(&folder).expect("it starts");
    for round in 0..1_000 {
        let put = |key: u64| server.apply(Command::Put(round * 1_000 + key, "y".repeat(100)));
        let calls: Vec<Call<()>> = (0..1_000).map(put).collect();
        calls.into_iter().for_each(|call| call.wait().expect("a leader"));
    }
    crate::crash(&server, &folder);
    drop(server);

    let clock = Instant::now();
    let bytes = bytes(&folder);
    let read = clock.elapsed();
    let clock = Instant::now();
    let server = Raft::<Texts>::options().snapshot_after(u64::MAX).open(&folder).expect("it starts");
    let opened = clock.elapsed();
    let count = server.read(|texts, _| texts.0.values().filter(|text| text.starts_with('y')).count());
    assert_eq!(count.wait(), Ok(1_000_000));
    let served = clock.elapsed();
    println!("{bytes} bytes: read in {read:?}, opened in {opened:?}, first answer after {served:?}");
    server.stop().wait().expect("it stops");
}

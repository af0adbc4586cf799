//! A program replays the local times that it has answered in another time zone.
//!
//! A process has only one zone, so the test starts itself again for each run of the server. A run that ends without stopping its
//! server is a crash.

use std::path::Path;
use std::{env, process};

use chrono::{DateTime, Local};
use raftarium::{At, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, wait_for};
use serde::{Deserialize, Serialize};

use crate::line;

/// The variables with which the test tells a run its folder and its number.
const FOLDER: &str = "RAFTARIUM_ZONES_FOLDER";
const RUN: &str = "RAFTARIUM_ZONES_RUN";

/// Keeps only the timestamps, which are the same in all zones.
#[derive(Default, Serialize, Deserialize)]
struct Bookings<const VERSION: u32>(Vec<i64>);

#[derive(Serialize, Deserialize)]
#[serde(tag = "op")]
enum Command {
    Book { at: DateTime<Local> },
}

impl<const VERSION: u32> StateMachine for Bookings<VERSION> {
    type Command = Command;
    type Answer = Vec<i64>;

    const VERSION: u32 = VERSION;

    fn apply(&mut self, Command::Book { at }: Command, _: At) -> Vec<i64> {
        self.0.push(at.timestamp());
        self.0.clone()
    }
}

/// Starts the server, and books the second with the number of this run.
fn book<const VERSION: u32>(folder: &Path, run: i64) -> Raft<Bookings<VERSION>> {
    let server = Raft::options().call_timeout(LIMIT).open(folder).expect("it starts");
    server.read(|_, _| ()).wait().expect("it replays its log");
    wait_for("its version is in force", || server.status().wait().expect("it runs").version == VERSION);

    let at = DateTime::from_timestamp(run, 0).expect("in 1970").into();
    assert_eq!(server.apply(Command::Book { at }).wait(), Ok(Vec::from_iter(0..=run)));
    server
}

#[test]
fn local_times_of_two_zones_are_replayed_saved_and_upgraded() {
    if let (Some(folder), Ok(run)) = (env::var_os(FOLDER), env::var(RUN)) {
        let folder = Path::new(&folder);
        match run.parse().expect("a number") {
            run @ (0 | 1) => std::mem::forget(book::<0>(folder, run)),
            2 => _ = book::<0>(folder, 2).snapshot().wait().expect("a snapshot"),
            run => _ = book::<1>(folder, run),
        }
        return;
    }

    let folder = Folder::new("zones");
    raftarium::create(folder.join("1"), &line(&folder, 1)).expect("a new server");
    for (run, zone) in ["CET-1", "UTC0", "CET-1", "UTC0"].into_iter().enumerate() {
        let mut test = process::Command::new(env::current_exe().expect("this program"));
        test.args(["--exact", "zones::local_times_of_two_zones_are_replayed_saved_and_upgraded"]);
        let output =
            test.env(FOLDER, folder.join("1")).env(RUN, run.to_string()).env("TZ", zone).output().expect("it runs");

        let report = String::from_utf8_lossy(&output.stdout);
        assert!(report.contains("ok. 1 passed"), "run {run} in {zone}: {report}");
    }
}

//! Proves that the lock service loses no lock.
//!
//! Eight clients work while the servers are killed, paused, cut off, lost and replaced. Then a linearizability check judges
//! all answers. These variables of the environment change the run:
//!
//! - `RAFTARIUM_SECONDS`: its duration. The default is 20 seconds
//! - `RAFTARIUM_SEEDS`: its first seed repeats the order of the faults, but not the timing of the processes
//!
//! ```text
//! RAFTARIUM_SECONDS=3600 cargo test --release -p raftarium-locks --test chaos no_lock -- --ignored --nocapture
//! ```

mod check;
mod clients;
mod clock;
mod cluster;
mod faults;
mod history;
mod http;
mod mock;
mod protocol;
mod relay;
mod upgrade;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::sync::atomic::Ordering;
use std::thread;
use std::time::Duration;

use clients::Clients;
use cluster::Cluster;
use faults::{Faults, Summary};
use protocol::Lock;
use raftarium_kit::{Random, until};

/// The program of this checkout.
const PROGRAM: &str = env!("CARGO_BIN_EXE_locks");
/// The longest time between two checks of all answers.
const ROUND: Duration = Duration::from_secs(300);

/// Returns a number from the environment.
fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |value| value.parse().unwrap_or_else(|_| panic!("{name} must be a number")))
}

/// Returns a generator whose numbers depend on all of `words`.
fn random(words: &[u64]) -> Random {
    Random::chained(raftarium_core::random::draw(words))
}

/// Prints the violations if a test fails for any reason.
struct Judge<'a>(&'a Clients);

impl Drop for Judge<'_> {
    fn drop(&mut self) {
        if thread::panicking() {
            self.0.violations().iter().take(100).for_each(|violation| println!("{violation}"));
        }
    }
}

/// Returns a running cluster.
fn cluster(name: &str) -> Cluster {
    Cluster::new(Path::new(PROGRAM), name, None)
}

/// Returns the locks of a cluster that never end during a test.
fn lasting_locks(cluster: &Cluster) -> BTreeMap<String, Lock> {
    let clients = Clients::default();
    clients.meet(cluster);

    let mut locks = clients.list().expect("the servers run");
    locks.retain(|name, _| !name.starts_with("short"));
    locks
}

/// Restores a backup of the server `id` with `program`, and returns the new cluster, which must have the same locks. No client
/// may be working.
fn restored(original: &Cluster, id: u64, program: &Path) -> Cluster {
    // The last command of a client that has disappeared can still arrive.
    let (backup, locks) = until("no lock changes during a backup", || {
        let (before, backup) = (lasting_locks(original), original.back_up(id));
        (lasting_locks(original) == before).then_some((backup, before))
    });
    assert!(!locks.is_empty());

    let new = Cluster::new(program, "restored", Some(&backup));
    assert_eq!(lasting_locks(&new), locks);
    new
}

#[test]
#[ignore = "slow"]
fn no_lock_is_lost() {
    if !raftarium_kit::on_unix("the chaos run of `locks`") {
        return;
    }

    let (seconds, seed) = (setting("RAFTARIUM_SECONDS", 20), raftarium_kit::seeds(1..2).start);
    let command = "cargo test -p raftarium-locks no_lock -- --ignored";
    println!("to repeat this: RAFTARIUM_SEEDS={seed} RAFTARIUM_SECONDS={seconds} {command}");
    let mut cluster = cluster("chaos");
    let (clients, mut counts) = (Clients::default(), BTreeMap::new());
    let _judge = Judge(&clients);
    clients.meet(&cluster);
    let end = clock::now() + Duration::from_secs(seconds);
    for round in 0.. {
        let pause = end.min(clock::now() + ROUND);
        thread::scope(|scope| {
            let stop = clients.start(seed + round, scope);
            let random = random(&[seed, round]);
            let mut faults = Faults { random, cluster: &mut cluster, clients: &clients, counts: &mut counts };
            clients.wait_for_answers("the start");
            while clock::now() < pause {
                faults.inject();
            }
            drop(stop);
        });
        let locks = clients.list().map_or(0, |locks| locks.len());
        let violations = clients.violations();
        println!(
            "{} s: {} answers, the slowest after {:.1} s, {} repeated attempts, {locks} locks; {}; {} violations",
            clock::now().as_secs(),
            clients.answered(),
            clients.slowest().as_secs_f32(),
            clients.failures.load(Ordering::Relaxed),
            Summary(&counts),
            violations.len()
        );
        assert!(violations.is_empty(), "there are violations");
        if clock::now() >= end {
            break;
        }
    }
}

#[test]
fn the_check_notices_servers_that_forget_their_last_commands() {
    let mut cluster = cluster("old-files");
    let clients = Clients::default();
    clients.meet(&cluster);
    clients.work(1, 100);
    let copy = |folder: &Path| folder.with_extension("old");
    cluster.restart_with(|folder| raftarium_kit::copy(folder, &copy(folder)));
    clients.work(2, 100);
    assert_eq!(clients.violations(), [""; 0]);
    cluster.restart_with(|folder| {
        fs::remove_dir_all(folder).expect("its folder");
        fs::rename(copy(folder), folder).expect("the copy");
    });
    clients.work(3, 100);
    assert!(!clients.violations().is_empty());
}

#[test]
fn a_backup_has_all_locks() {
    let old = cluster("old");
    let clients = Clients::default();
    clients.meet(&old);
    clients.work(1, 200);

    let new = restored(&old, 1, Path::new(PROGRAM));

    clients.meet(&new);
    clients.work(2, 200);
    assert_eq!(clients.violations(), [""; 0]);
}

#[test]
fn a_server_keeps_ignoring_sighup_and_sigint() {
    use std::process::Command;

    use raftarium_kit::{Folder, Process, free_address, output, skip, wait_for};

    if !cfg!(target_os = "linux") {
        return skip("a server under nohup", "only Linux shows ignored signals in /proc");
    }

    let (program, folder) = (PROGRAM, Folder::new("nohup"));
    let run = |words: &[&str]| output(Command::new(program).args(words).current_dir(&folder));
    let line = run(&["key", "data", "1", &free_address().to_string(), &free_address().to_string()]).stdout;
    fs::write(folder.join("servers"), line).expect("our folder");
    assert!(run(&["create", "data", "servers"]).status.success());
    // A script starts its background jobs like this.
    let script = ["-c", "trap '' INT; exec nohup \"$0\" serve data", program];
    let server = Process::spawn(Command::new("sh").args(script).current_dir(&folder));
    wait_for("the server runs", || run(&["status", "data"]).status.success());
    let status = fs::read_to_string(format!("/proc/{}/status", server.id())).expect("it runs");
    let ignored = status.lines().find_map(|line| u64::from_str_radix(line.strip_prefix("SigIgn:")?.trim(), 16).ok());
    assert_eq!(ignored.map(|signals| signals & 3), Some(3), "the lowest bits are SIGHUP and SIGINT");
}

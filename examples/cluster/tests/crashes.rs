//! Clients notice nothing but delays when servers crash.

use std::collections::BTreeMap;
use std::process::Command;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;

use raftarium_cluster::processes::Shell;
use raftarium_kit::{Process, until, wait_for};

use crate::{Stop, cluster};

/// A short run of `cluster chaos 600`.
#[test]
#[ignore = "slow"]
fn clients_notice_only_delays_during_chaos() {
    if !raftarium_kit::has_shell("the chaos run of `cluster`") {
        return;
    }

    let status = Process::spawn(Command::new(env!("CARGO_BIN_EXE_cluster")).args(["chaos", "20"])).wait();
    assert!(status.success(), "the violations are above");
}

/// The acknowledged commands of a client. It repeats each command until it gets an answer, so all of them are
/// acknowledged.
#[derive(Default)]
struct Acknowledged {
    puts: BTreeMap<String, String>,
    increments: i64,
}

fn work(mut shell: Shell, name: usize, stop: &AtomicBool, count: &AtomicUsize) -> Acknowledged {
    let mut acknowledged = Acknowledged::default();
    let mut before = 0;
    for number in 0.. {
        if stop.load(Ordering::Relaxed) {
            break;
        }
        if number % 3 == 0 {
            let (key, value) = (format!("c{name}.{}", number % 30), number.to_string());
            assert_eq!(shell.say(&format!("put {key} {value}")), "ok");
            acknowledged.puts.insert(key, value);
        } else {
            let total: i64 = shell.say("incr total").parse().expect("a number");
            acknowledged.increments += 1;
            assert!(total > before && total >= acknowledged.increments, "C{name}: {total} comes after {before}");
            before = total;
        }
        count.fetch_add(1, Ordering::Relaxed);
    }
    shell.close();
    acknowledged
}

#[test]
fn acknowledged_commands_survive_crashes_and_are_applied_once_8() {
    let mut cluster = cluster("killed", 40);
    cluster.start_all();
    let (stop, count) = (AtomicBool::new(false), AtomicUsize::new(0));
    let acknowledged = thread::scope(|scope| {
        let (stop, count) = (&stop, &count);
        let end = Stop(stop);
        let client = |name| {
            let shell = cluster.shell();
            scope.spawn(move || work(shell, name, stop, count))
        };
        let clients: Vec<_> = (1..=4).map(client).collect();
        let progress = |more| {
            let goal = count.load(Ordering::Relaxed) + more;
            wait_for("the clients get on", || count.load(Ordering::Relaxed) >= goal);
        };
        progress(20);
        for round in 0..6 {
            let leader = cluster.leader();
            let other = leader % 3 + 1;
            match round % 3 {
                // Kill the leader while it works. It stays down until the others' snapshots cover its missing entries.
                0 => {
                    cluster.kill(leader);
                    progress(150);
                    cluster.start(leader);
                }
                // Kill a follower, then the leader before that follower has caught up.
                1 => {
                    cluster.kill(other);
                    progress(60);
                    cluster.kill(leader);
                    cluster.start(other);
                    progress(20);
                    cluster.start(leader);
                }
                // Kill all servers at once.
                _ => {
                    cluster.kill_all();
                    cluster.start_all();
                }
            }
            progress(20);
        }
        drop(end);
        clients.into_iter().map(|client| client.join().expect("no client fails")).collect::<Vec<_>>()
    });

    let mut expected = BTreeMap::new();
    let total: i64 = acknowledged.iter().map(|client| client.increments).sum();
    acknowledged.iter().for_each(|client| expected.extend(client.puts.clone()));
    expected.insert("total".into(), total.to_string());
    let values: String = expected.iter().map(|(key, value)| format!(" {key}={value}")).collect();
    assert_eq!(cluster.say(&["get", "total"]), total.to_string());
    for id in 1..=3 {
        let dump = until("all servers have all of it", || cluster.dump(id).filter(|dump| dump.ends_with(&values)));
        assert!(dump.contains("voters S1,S2,S3"), "{dump}");
        wait_for(&format!("S{id} has a snapshot"), || !cluster.snapshots(id).is_empty());
    }
    println!("{} commands were acknowledged, {total} of them increments", count.load(Ordering::Relaxed));
}

#[test]
fn a_server_stops_when_its_disk_is_full_and_can_restart_later() {
    if !raftarium_kit::has_shell("a server with a full disk") {
        return;
    }

    let mut cluster = cluster("full", 1_000);
    cluster.start_all();
    assert_eq!(cluster.say(&["put", "long", &"v".repeat(40_000)]), "ok");
    cluster.kill(1);
    cluster.serve_with_full_disk(1);
    cluster.start(1);
    until("S1 has all of it", || cluster.dump(1).filter(|dump| dump.ends_with("vvv")));
}

#[test]
#[ignore = "slow"]
fn a_server_that_was_down_gets_a_snapshot_only_if_it_lacks_many_entries() {
    let mut cluster = cluster("behind", 5);
    cluster.start(1);
    cluster.start(2);
    let mut shell = cluster.shell();
    // S3 takes no snapshots of its own.
    cluster.snapshot_after = 10_000;
    for (total, snapshots) in [(50, 0), (1_000, 1)] {
        while shell.say("incr n") != total.to_string() {}
        cluster.start(3);
        until("S3 has all of it", || cluster.dump(3).filter(|dump| dump.ends_with(&format!(" n={total}"))));
        assert_eq!(cluster.snapshots(3).len(), snapshots, "after {total} entries");
        cluster.kill(3);
    }
}

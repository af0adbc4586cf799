//! Members join, leave and get new settings while the cluster runs.

use std::fs;
use std::process::Command;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::thread;

use raftarium_cluster::processes::{Cluster, output_at_end};
use raftarium_kit::{until, wait_for};

use crate::{SAME, Stop, cluster, compared};

/// Runs a program that must fail, and say why.
fn refused(command: Command, why: &str) {
    let output = output_at_end(command);
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && said.contains(why), "{said}, and not {why}");
}

/// Gives the server `next` the highest priority, and checks that it takes over when the leader dies. Returns the killed
/// leader, or `None` if `next` has already won an election.
fn fail_over(cluster: &mut Cluster, servers: u64, next: u64, priority: u32) -> Option<u64> {
    let words = ["prioritize", &next.to_string(), &priority.to_string()];
    wait_for("the server has its priority", || output_at_end(cluster.command(&words)).status.success());
    // A longer log would count more than the priority.
    let log_of = |id| cluster.dump(id).and_then(|dump| Some(dump.split_once(", ")?.1.to_owned()));
    let leader = until("all logs are equal", || {
        let (leader, log) = (cluster.leader(), log_of(1)?);
        ((2..=servers).all(|id| log_of(id).as_ref() == Some(&log)) && cluster.leader() == leader).then_some(leader)
    });
    if leader == next {
        return None;
    }
    cluster.kill(leader);
    assert_eq!(cluster.leader(), next, "priority {priority}");
    Some(leader)
}

#[test]
#[ignore = "slow"]
fn a_server_that_lost_its_files_returns_under_a_new_id() {
    let mut cluster = cluster("wiped", 1_000);
    let log = cluster.file(3, "log");
    fs::remove_file(&log).expect("it was there");
    refused(cluster.serve(3), "must come back under a new id");
    refused(cluster.command(&["init", "1"]), "S1 exists already");
    fs::copy(cluster.file(2, "log"), &log).expect("a file");
    refused(cluster.serve(3), "belongs to S2, and this is S3");
    fs::remove_file(&log).expect("it was there");

    cluster.start(1);
    cluster.start(2);
    assert_eq!(cluster.say(&["incr", "n"]), "1");
    cluster.say(&["init", "4"]);
    cluster.start(4);
    cluster.say(&["add", "4", &cluster.address(4).to_string()]);
    cluster.say(&["remove", "3"]);
    assert_eq!(cluster.say(&["incr", "n"]), "2");
    until("S4 has all of it", || {
        cluster.dump(4).filter(|dump| dump.contains("voters S1,S2,S4") && dump.ends_with(" n=2"))
    });
}

/// Only the membership tells the first three servers the address of S4. They need it to vote for S4.
#[test]
fn a_server_that_was_added_can_lead() {
    let mut cluster = cluster("added", 1_000);
    cluster.say(&["init", "4"]);
    (1..=4).for_each(|id| cluster.start(id));
    cluster.say(&["add", "4", &cluster.address(4).to_string()]);
    until("S4 is a voter", || cluster.dump(4).filter(|dump| dump.contains("voters S1,S2,S3,S4")));
    let killed = fail_over(&mut cluster, 4, 4, 1);

    // A client that knows only a follower learns the address from it.
    let follower = killed.map_or(1, |killed| killed % 3 + 1);
    let mut client = cluster.command(&["incr", "n"]);
    client.args(["--servers", &format!("{follower}={}", cluster.address(follower))]);
    assert_eq!(output_at_end(client).stdout, b"1\n");
}

#[test]
fn one_command_replaces_a_dead_server_while_a_client_writes() {
    let mut cluster = cluster("dead", 1_000);
    cluster.start_all();
    let dead = cluster.leader() % 3 + 1;
    cluster.kill(dead);
    replace_while_writing(&mut cluster, dead);
    refused(cluster.command(&["replace", "4", "4", "127.0.0.1:1"]), "a server cannot replace itself");
}

#[test]
fn one_command_replaces_the_leader_while_a_client_writes() {
    let mut cluster = cluster("led", 1_000);
    cluster.start_all();
    let leader = cluster.leader();
    replace_while_writing(&mut cluster, leader);
}

/// Replaces a server with S4.
fn replace_while_writing(cluster: &mut Cluster, old: u64) {
    cluster.say(&["init", "4"]);
    cluster.start(4);
    let (done, written) = (AtomicBool::new(false), AtomicU32::new(0));
    thread::scope(|scope| {
        let writer = scope.spawn(|| {
            let mut client = cluster.shell();
            for total in (1..).take_while(|_| !done.load(Ordering::Relaxed)) {
                assert_eq!(client.say("incr n"), total.to_string());
                written.store(total, Ordering::Relaxed);
            }
        });
        let end = Stop(&done);
        wait_for("the client writes", || written.load(Ordering::Relaxed) > 0 || writer.is_finished());
        let replace = || cluster.say(&["replace", &old.to_string(), "4", &cluster.address(4).to_string()]);
        let said = compared(replace, SAME);
        let voters: Vec<_> = (1..=4).filter(|id| *id != old).map(|id| format!("S{id}")).collect();
        assert_eq!(said, format!("The voters are {}. {SAME}", voters.join(", ")));
        assert_eq!(compared(replace, SAME), said, "a repeated command changes nothing");
        drop(end);
        writer.join().expect("every write is answered, and counts once");
    });
    let written = written.into_inner();
    until("S4 has all writes", || cluster.dump(4).filter(|dump| dump.ends_with(&format!(" n={written}"))));
}

#[test]
fn a_server_that_was_down_learns_of_its_removal() {
    let mut cluster = cluster("removed", 1_000);
    cluster.start_all();
    cluster.kill(3);
    cluster.say(&["remove", "3"]);
    cluster.start(3);
    until("S3 knows of its removal", || cluster.dump(3).filter(|dump| dump.starts_with("removed")));
}

#[test]
fn priorities_change_while_the_servers_run() {
    let mut cluster = cluster("priority", 1_000);
    cluster.start_all();
    let mut priorities = 1..;
    for _ in 0..4 {
        let killed = until("a priority decides an election", || {
            let next = cluster.leader() % 3 + 1;
            fail_over(&mut cluster, 3, next, priorities.next()?)
        });
        cluster.start(killed);
    }
}

#[test]
fn the_session_limit_changes_while_the_servers_run() {
    let mut cluster = cluster("sessions", 1_000);
    cluster.start_all();
    let mut old = cluster.shell();
    assert_eq!(old.say("incr n"), "1");
    assert_eq!(cluster.say(&["limit-sessions", "1"]), "ok");
    let said = old.say("incr n");
    assert!(said.starts_with("error: session ") && said.contains(" is not open"), "{said}");
}

#[test]
fn a_survivor_of_a_lost_majority_continues_as_a_new_cluster() {
    let mut cluster = cluster("recovered", 5);
    cluster.start_all();
    (1..=10).for_each(|total: u32| assert_eq!(cluster.say(&["incr", "n"]), total.to_string()));
    until("S3 has all of it", || cluster.dump(3).filter(|dump| dump.ends_with(" n=10")));
    cluster.kill_all();
    let said = cluster.say(&["recover", "3"]);
    assert!(said.starts_with("S3 keeps all entries up to "), "{said}");

    // The old servers return by accident, and elect a leader that sends messages to S3.
    cluster.start(1);
    cluster.start(2);
    assert_ne!(cluster.leader(), 3);
    cluster.number = 1;
    cluster.start_with_log(3);
    cluster.say(&["init", "4"]);
    cluster.start(4);
    let client = |words: &[&str]| {
        let mut client = cluster.command(words);
        client.args(["--servers", &format!("3={}", cluster.address(3))]);
        String::from_utf8_lossy(&output_at_end(client).stdout).trim().to_owned()
    };
    let said = compared(|| client(&["add", "4", &cluster.address(4).to_string()]), SAME);
    assert_eq!(said, format!("The voters are S3, S4. {SAME}"));
    assert_eq!(client(&["incr", "n"]), "11");
    until("S4 has all of it", || {
        cluster.dump(4).filter(|dump| dump.contains("voters S3,S4") && dump.ends_with(" n=11"))
    });
    // Each attempt of the old servers is a chance to learn the new term and depose the leader.
    let refusals = || cluster.log(3).matches("a connection was refused").count();
    let before = refusals();
    wait_for("S3 refuses the old servers", || refusals() >= before + 10);
    assert_eq!(client(&["incr", "n"]), "12");
}

#[test]
#[ignore = "slow"]
fn a_comparison_names_a_missing_server() {
    let mut cluster = cluster("compared", 1_000);
    cluster.start_all();
    cluster.say(&["put", "color", "blue"]);
    assert_eq!(compared(|| cluster.say(&["compare"]), SAME), format!("The voters are S1, S2, S3. {SAME}"));
    let follower = cluster.leader() % 3 + 1;
    cluster.kill(follower);
    compared(
        || cluster.say(&["compare"]),
        &format!("Cannot tell whether all data is the same, because of S{follower}."),
    );
}

#[test]
#[ignore = "slow"]
fn a_server_that_moves_gets_its_new_address() {
    let mut cluster = cluster("moved", 1_000);
    cluster.start_all();
    let (follower, address) = (cluster.leader() % 3 + 1, cluster.address(4).to_string());
    let follower = follower.to_string();
    // No server listens at the new address yet.
    compared(|| cluster.say(&["add", &follower, &address]), &format!("because of S{follower}."));
    let address = cluster.address(follower.parse().expect("a number")).to_string();
    compared(|| cluster.say(&["add", &follower, &address]), SAME);
}

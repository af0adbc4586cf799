//! Unless the program sets a limit, the work for snapshots stays proportional to what clients write.

use std::sync::atomic::{AtomicU64, Ordering};

use raftarium::{At, Call, Options, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::{crash, line};

const STATE_MEGABYTES: usize = 8;
/// More than the usual limit of 10,000 entries. Together, they have less than a tenth of the bytes of the state.
const SMALL_COMMANDS: usize = 11_000;

#[derive(Default, Serialize, Deserialize)]
struct Archive(Vec<String>);

#[derive(Serialize, Deserialize)]
enum Command {
    Fill,
    /// Only the log gets this text.
    Touch(String),
    /// Each server stores another text.
    Diverge,
}

impl StateMachine for Archive {
    type Command = Command;
    type Answer = ();

    fn apply(&mut self, command: Command, _: At) {
        static CALLS: AtomicU64 = AtomicU64::new(0);
        match command {
            Command::Fill => self.0 = vec!["x".repeat(1 << 20); STATE_MEGABYTES],
            Command::Touch(_) => {}
            Command::Diverge => self.0.push(CALLS.fetch_add(1, Ordering::Relaxed).to_string()),
        }
    }
}

fn options() -> Options<Archive> {
    Raft::options().call_timeout(LIMIT)
}

/// Starts a single server, and lets it take a snapshot of a large state. Returns the last entry in that snapshot, too.
fn filled(folder: &Folder, options: Options<Archive>) -> (Raft<Archive>, u64) {
    raftarium::create(folder.join("1"), &line(folder, 1)).expect("a new server");
    let server = options.open(folder.join("1")).expect("it starts");
    server.apply(Command::Fill).wait().expect("an answer");
    let snapshot = server.snapshot().wait().expect("a snapshot");
    (server, snapshot)
}

fn send_small_commands(server: &Raft<Archive>) {
    let calls = Vec::from_iter((0..SMALL_COMMANDS).map(|_| server.apply(Command::Touch(String::new()))));
    calls.into_iter().try_for_each(Call::wait).expect("an answer");
}

fn snapshot_of(server: &Raft<Archive>) -> u64 {
    server.status().wait().expect("it runs").snapshot
}

#[test]
fn a_large_state_is_written_again_only_after_the_log_has_a_quarter_of_its_size() {
    let folder = Folder::new("pace");
    let (server, first) = filled(&folder, options());
    send_small_commands(&server);

    // A restart must not forget the size of the snapshot.
    crash(&server, &folder.join("1"));
    let server = options().open(folder.join("1")).expect("it starts");
    server.apply(Command::Touch(String::new())).wait().expect("an answer");
    let end_of_small_commands = server.status().wait().expect("it runs").last;

    server.apply(Command::Touch("x".repeat((STATE_MEGABYTES << 20) / 4))).wait().expect("an answer");
    let second = until("a second snapshot follows", || Some(snapshot_of(&server)).filter(|index| *index > first));
    assert!(second > end_of_small_commands, "the small commands have caused a snapshot at entry {second}");
    server.stop().wait().expect("it stops");
}

#[test]
fn the_limit_of_the_program_holds_for_a_large_state() {
    let folder = Folder::new("pace");
    let (server, first) = filled(&folder, options().snapshot_after(10_000));
    send_small_commands(&server);

    wait_for("a second snapshot follows", || snapshot_of(&server) > first);
    server.stop().wait().expect("it stops");
}

#[test]
fn a_follower_gets_a_new_snapshot_while_the_log_is_small() {
    let folder = Folder::new("pace");
    let (leader, first) = filled(&folder, options());
    line(&folder, 2);
    raftarium::join(folder.join("2"), &leader.servers().wait().expect("it runs")).expect("a new server");
    let learner = options().open(folder.join("2")).expect("it starts");
    leader.add_learner(2, learner.me().clone()).wait().expect("it runs");
    learner.apply(Command::Touch(String::new())).wait().expect("an answer");

    learner.rebuild().wait().expect("the leader takes a snapshot for it");
    assert!(snapshot_of(&learner) > first);
    [learner, leader].iter().for_each(|server| server.stop().wait().expect("it stops"));
}

#[test]
fn a_dispute_postpones_the_snapshot_of_a_large_state_until_the_log_has_ten_times_its_usual_size() {
    let folder = Folder::new("pace");
    let lines = [1, 2].map(|id| line(&folder, id)).join("\n");
    let servers = ["1", "2"].map(|id| {
        raftarium::create(folder.join(id), &lines).expect("a new server");
        options().open(folder.join(id)).expect("it starts")
    });
    let server = &servers[0];
    server.apply(Command::Fill).wait().expect("an answer");
    let first = server.snapshot().wait().expect("a snapshot");
    server.apply(Command::Diverge).wait().expect("an answer");
    wait_for("the dispute begins", || {
        server.compare().wait().expect("both servers run");
        !server.status().wait().expect("it runs").differing_members.is_empty()
    });

    // The log passes ten times the usual number of entries, and then the size at which this snapshot is due.
    let send_quarter =
        || server.apply(Command::Touch("x".repeat((STATE_MEGABYTES << 20) / 4))).wait().expect("an answer");
    (0..10).for_each(|_| send_small_commands(server));
    (0..4).for_each(|_| send_quarter());
    let too_early = server.status().wait().expect("it runs").last;

    (0..6).for_each(|_| send_quarter());
    let second = until("a second snapshot follows", || Some(snapshot_of(server)).filter(|index| *index > first));
    assert!(second > too_early, "the snapshot at entry {second} has not waited");
    servers.iter().for_each(|server| server.stop().wait().expect("it stops"));
}

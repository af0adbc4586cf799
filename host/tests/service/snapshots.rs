//! Unless the program sets a limit, the work for snapshots stays proportional to what clients write.

use raftarium::{At, Call, Options, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::line;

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
}

impl StateMachine for Archive {
    type Command = Command;
    type Answer = ();

    fn apply(&mut self, command: Command, _: At) {
        if matches!(command, Command::Fill) {
            self.0 = vec!["x".repeat(1 << 20); STATE_MEGABYTES];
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
    server.stop().wait().expect("it stops");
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

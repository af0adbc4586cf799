//! Servers at their limits: long commands and answers, floods, panics, other fields, and wrong calls.

use std::fs;
use std::path::Path;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};

use raftarium::{Agreement, At, Error, Options, Peer, Raft, SessionLimits, StateMachine};
use raftarium_kit::{Folder, LIMIT, copy, free_address, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::line;

#[derive(Default, Serialize, Deserialize)]
struct Sum(u64);

#[derive(Serialize, Deserialize)]
enum Command {
    Add(u64),
    /// The answer has this many bytes.
    Long(String, usize),
    /// It has another effect on each server.
    Drift,
    Panic,
    /// It waits for the gate.
    Wait,
}

static GATE: Mutex<()> = Mutex::new(());

impl StateMachine for Sum {
    type Command = Command;
    type Answer = String;

    fn apply(&mut self, command: Command, _: At) -> String {
        static DRIFT: AtomicU64 = AtomicU64::new(0);
        match command {
            Command::Add(number) => self.0 += number,
            Command::Long(_, length) => return "x".repeat(length),
            Command::Drift => self.0 += DRIFT.fetch_add(1, Ordering::Relaxed),
            Command::Panic => panic!("this command always panics"),
            Command::Wait => drop(GATE.lock()),
        }
        self.0.to_string()
    }

    fn session_limits() -> SessionLimits {
        SessionLimits::default()
    }
}

/// Creates the files of a cluster.
fn create(size: u64) -> Folder {
    let folder = Folder::new("limits");
    let lines = Vec::from_iter((1..=size).map(|id| line(&folder, id))).join("\n");
    (1..=size).for_each(|id| raftarium::create(folder.join(id.to_string()), &lines).expect("a new server"));
    folder
}

fn options<M: StateMachine>() -> Options<M> {
    Raft::options().call_timeout(LIMIT)
}

/// Starts a leader and a follower.
fn pair(folder: &Folder) -> [Raft<Sum>; 2] {
    let timeouts = [("1", LIMIT / 60), ("2", LIMIT * 10)];
    timeouts.map(|(id, timeout)| options().election_timeout(timeout).open(folder.join(id)).expect("it starts"))
}

#[test]
fn a_follower_refuses_a_long_command_and_gets_a_long_answer() {
    let folder = create(2);
    let [_leader, follower] = pair(&folder);
    let long = follower.apply(Command::Long("x".repeat(8 << 20), 0)).wait();
    assert!(matches!(&long, Err(Error::Refused(why)) if why.contains("the limit is")), "{long:?}");
    assert_eq!(follower.apply(Command::Long(String::new(), 10 << 20)).wait().map(|text| text.len()), Ok(10 << 20));
}

#[test]
fn each_comparison_looks_at_the_data_of_its_own_time() {
    let folder = create(2);
    let [leader, _follower] = pair(&folder);
    assert_eq!(leader.compare().wait().map(|changed| changed.agreement), Ok(Agreement::Same));
    leader.apply(Command::Drift).wait().expect("a leader");
    assert!(matches!(leader.compare().wait().map(|changed| changed.agreement), Ok(Agreement::Different(..))));
}

#[test]
fn more_commands_than_a_session_has_answers_succeed() {
    let folder = create(1);
    let server = options::<Sum>().open(folder.join("1")).expect("it starts");
    let calls = Vec::from_iter((0..200).map(|_| server.apply(Command::Add(1))));
    assert_eq!(calls.into_iter().filter_map(|call| call.wait().err()).next(), None);
}

#[test]
fn calls_beyond_the_limits_are_busy_at_once() {
    let folder = create(2);
    let alone = options::<Sum>().waiting_max(3, 1_000).open(folder.join("1")).expect("it starts");
    let text = |length| alone.apply(Command::Long("x".repeat(length), 0));
    let first = text(900);
    assert!(matches!(text(200).wait(), Err(Error::Busy(_))));
    let others = [text(1), text(1)];
    assert!(matches!(alone.read(|_, _| ()).wait(), Err(Error::Busy(_))));
    let _second = options::<Sum>().open(folder.join("2")).expect("it starts");
    assert!(others.into_iter().chain([first]).all(|call| call.wait().is_ok()) && text(900).wait().is_ok());
}

#[test]
fn a_leader_with_a_busy_state_machine_does_not_miss_a_leader() {
    let folder = create(1);
    let server = options::<Sum>().call_timeout(LIMIT / 600).open(folder.join("1")).expect("it starts");
    wait_for("a first command", || server.apply(Command::Add(1)).wait().is_ok());
    let _closed = GATE.lock().expect("nobody has panicked");
    // A session has space for only some of them.
    let calls = Vec::from_iter((0..100).map(|_| server.apply(Command::Wait)));
    for late in calls.into_iter().map(|call| call.wait().expect_err("the gate is closed")) {
        assert!(matches!(&late, Error::Unknown(why) if !why.contains("no leader")), "{late}");
    }
}

#[test]
fn wrong_calls_are_refused_and_change_nothing() {
    let folder = create(1);
    let server = options::<Sum>().open(folder.join("1")).expect("it starts");
    server.apply(Command::Add(1)).wait().expect("a leader");
    let before = server.status().wait().expect("it runs").last;
    assert!(matches!(server.apply_once(0, 1, Command::Add(1)).wait(), Err(Error::Session(_))));
    let own = server.me().clone();
    for (id, peer) in [(1, Peer { info: "two\nlines".into(), ..own.clone() }), (0, own.clone()), (2, own)] {
        assert!(matches!(server.add(id, peer).wait(), Err(Error::Refused(_))), "S{id}");
    }
    assert_eq!(server.status().wait().map(|status| status.last), Ok(before));
}

/// Waits until a server fails, and skips the entry.
fn skip_failed(server: &Raft<Sum>, folder: &Path) {
    assert!(server.ended().is_err());
    let entry = fs::read_to_string(folder.join("failed")).expect("it has failed").parse().expect("an entry");
    raftarium::skip(folder, entry).expect("it has failed there");
}

#[test]
fn a_server_that_joins_later_learns_of_a_skip() {
    let folder = create(1);
    let start = |id: &str| options::<Sum>().open(folder.join(id)).expect("it starts");
    let first = start("1");
    assert!(first.apply(Command::Panic).wait().is_err());
    skip_failed(&first, &folder.join("1"));
    let first = start("1");
    assert_eq!(first.apply(Command::Add(1)).wait(), Ok("1".into()));

    raftarium::key(folder.join("2"), 2, free_address().into(), "").expect("a folder");
    raftarium::join(folder.join("2"), &first.servers().wait().expect("it runs")).expect("a new server");
    let second = start("2");
    assert_eq!(first.add(2, second.me().clone()).wait().map(|changed| changed.agreement), Ok(Agreement::Same));
    second.stop().wait().expect("it stops");
    assert_eq!(fs::read(folder.join("2/skipped")).ok(), fs::read(folder.join("1/skipped")).ok());
}

#[test]
fn the_status_names_the_server_that_delays_a_version() {
    #[derive(Default, Serialize, Deserialize)]
    struct Newer(Sum);
    impl StateMachine for Newer {
        type Command = Command;
        type Answer = String;

        const VERSION: u32 = 1;

        fn apply(&mut self, command: Command, at: At) -> String {
            self.0.apply(command, at)
        }
    }
    let folder = create(2);
    let newer = options::<Newer>().open(folder.join("1")).expect("it starts");
    let _older = options::<Sum>().election_timeout(LIMIT * 10).open(folder.join("2")).expect("it starts");
    let status = until("S2 is marked", || newer.status().wait().ok().filter(|status| status.older_members == [2]));
    let marked =
        Vec::from_iter(status.to_string().lines().filter(|line| line.contains("(older program)")).map(str::to_owned));
    assert!(status.version == 0 && marked.len() == 1 && marked[0].starts_with("S2"), "{status}");
}

#[test]
fn an_operator_skips_a_command_that_panics() {
    let folder = create(1);
    let (own, start) = (folder.join("1"), || options::<Sum>().open(folder.join("1")).expect("it starts"));
    let server = start();
    let session = server.open_session().wait().expect("a leader");
    server.apply_once(session, 1, Command::Add(5)).wait().expect("a leader");
    let entry = server.status().wait().expect("it runs").last + 1;
    assert!(raftarium::skip(&own, entry).is_err(), "nothing has failed so far");
    assert!(server.apply_once(session, 2, Command::Panic).wait().is_err());
    // Each start fails again.
    for ended in [server.ended(), start().ended()] {
        let said = ended.expect_err("it panics").to_string();
        assert!(said.contains("always panics") && said.contains(&format!("`skip FOLDER {entry}`")), "{said}");
    }
    assert!(raftarium::skip(&own, entry - 1).is_err());
    raftarium::skip(&own, entry).expect("it has failed there");
    let server = start();
    assert!(matches!(server.apply_once(session, 2, Command::Panic).wait(), Err(Error::Refused(_))), "a repetition");
    assert_eq!(server.apply_once(session, 3, Command::Add(0)).wait(), Ok("5".into()), "the session continues");
    assert_eq!(server.apply(Command::Add(1)).wait(), Ok("6".into()));
}

#[test]
fn the_sample_of_a_restored_server_with_a_skipped_command_opens_whole() {
    let sample =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released").join("data/server-folders/0.1.2-early-sum");
    let [whole, cut] = ["sample", "cut"].map(Folder::new);
    for folder in [&whole, &cut] {
        copy(&sample, folder);
    }
    // The file `end` shows the loss.
    let log = fs::read(cut.join("log")).expect("a log");
    fs::write(cut.join("log"), &log[..log.len() - 1]).expect("our folder");
    assert!(raftarium::recover::<Sum>(&cut).is_err());

    let failed = fs::read_to_string(sample.join("failed")).expect("a sample").parse().expect("an entry");
    raftarium::skip(&cut, failed).expect("it has failed there");
    // The addresses in the sample may belong to other programs now.
    raftarium::recover::<Sum>(&whole).expect("S2 is lost");
    let server = options::<Sum>().listen(free_address().into()).open(&whole).expect("it starts");
    assert_eq!(server.apply(Command::Add(0)).wait(), Ok("6".into()));
}

#[test]
fn a_state_with_other_fields_and_no_new_version_is_refused() {
    #[derive(Default, Serialize, Deserialize)]
    struct Wider(u64, u64);
    impl StateMachine for Wider {
        type Command = Command;
        type Answer = String;

        fn apply(&mut self, _: Command, _: At) -> String {
            String::new()
        }
    }
    let folder = create(1);
    let own = folder.join("1");
    let server = options::<Sum>().snapshot_after(1).open(&own).expect("it starts");
    wait_for("a snapshot has a command", || {
        server.apply(Command::Add(1)).wait().expect("a leader");
        server.status().wait().expect("it runs").snapshot > 3
    });
    server.stop().wait().expect("it stops");

    let said = options::<Wider>().open(&own).err().expect("it doesn't start").to_string();
    assert!(said.contains("needs a new `VERSION`"), "{said}");
}

//! Skips, stuck leaders and failed migrations. The simulated world combines such faults with all others.

use std::cell::Cell;
use std::path::Path;
use std::process::{self, Command};
use std::sync::mpsc;
use std::time::Duration;
use std::{env, fs};

use raftarium::{At, Error, Migration, Options, Raft, SessionLimits, StateMachine};
use raftarium_kit::{Folder, LIMIT, output, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::{Cluster, crash, line};

/// A sum. The program panics at the number `POISON`.
#[derive(Default, Serialize, Deserialize)]
struct Sum<const POISON: u64>(u64);

type Correct = Sum<{ u64::MAX }>;
type Faulty = Sum<13>;

impl<const POISON: u64> StateMachine for Sum<POISON> {
    type Command = u64;
    type Answer = u64;

    fn apply(&mut self, number: u64, _: At) -> u64 {
        assert!(number != POISON, "this number meets a bug");
        self.0 += number;
        self.0
    }
}

fn options<M: StateMachine>() -> Options<M> {
    Raft::options().call_timeout(LIMIT)
}

fn open<M: StateMachine>(folder: impl AsRef<Path>) -> Raft<M> {
    options().open(folder).expect("it starts")
}

fn single(name: &str) -> Folder {
    let folder = Folder::new(name);
    raftarium::create(folder.join("1"), &line(&folder, 1)).expect("a new server");
    folder
}

/// Waits for the panic of a server. Returns its message and its entry.
fn failure<M: StateMachine>(server: &Raft<M>, folder: &Path) -> (String, u64) {
    let why = server.ended().expect_err("it panics").to_string();
    (why, fs::read_to_string(folder.join("failed")).expect("it has failed").parse().expect("an entry"))
}

#[test]
fn a_panic_of_the_state_machine_stops_the_server_with_the_reason() {
    let folder = single("panics");
    let server = open::<Faulty>(folder.join("1"));
    assert!(matches!(server.apply(13).wait(), Err(Error::Stopped(_))));

    let ended = server.ended().expect_err("it has failed").to_string();
    assert!(ended.contains("the state machine has panicked"), "{ended}");
}

#[test]
fn an_answered_command_cannot_be_skipped() {
    let folder = single("answered");
    let (own, server) = (folder.join("1"), open::<Correct>(folder.join("1")));
    assert_eq!(server.apply(13).wait(), Ok(13));
    crash(&server, &own);

    let (why, entry) = failure(&open::<Faulty>(&own), &own);
    assert!(why.contains("restore a backup") && !why.contains("`skip"), "{why}");
    let refusal = raftarium::skip(&own, entry).expect_err("it has an answer").to_string();
    assert!(refusal.contains("Start the earlier program"), "{refusal}");
    assert_eq!(open::<Correct>(&own).apply(0).wait(), Ok(13));
}

#[test]
fn a_skip_is_refused_if_another_server_has_applied_the_command() {
    let cluster = Cluster::create();
    let (others, faulty) = ([2, 3].map(|id| open::<Correct>(cluster.server(id))), open::<Faulty>(cluster.server(1)));
    assert_eq!(others[0].apply(13).wait(), Ok(13));
    let (_, entry) = failure(&faulty, &cluster.server(1));
    raftarium::skip(cluster.server(1), entry).expect("it can't know better so far");

    let (why, _) = failure(&open::<Faulty>(cluster.server(1)), &cluster.server(1));
    assert!(why.contains("can't be skipped"), "{why}");
    assert_eq!(open::<Correct>(cluster.server(1)).read(|sum, _| sum.0).wait(), Ok(13));
}

#[test]
fn a_skip_waits_for_a_silent_member_until_it_is_removed() {
    let cluster = Cluster::create();
    let servers = [1, 2].map(|id| open::<Faulty>(cluster.server(id)));
    assert_eq!(servers[0].apply(5).wait(), Ok(5));
    drop(servers[0].apply(13));

    // A follower learns of the commit only from a leader, and that may end before.
    let mut servers = servers.map(Some);
    let mut has_request = [false; 2];
    wait_for("both servers have failed", || {
        for (place, folder) in [1, 2].map(|id| cluster.server(id)).iter().enumerate() {
            if let Some(server) = servers[place].take_if(|server| server.status().wait().is_err()) {
                raftarium::skip(folder, failure(&server, folder).1).expect("it has failed there");
                (servers[place], has_request[place]) = (Some(open(folder)), true);
            }
        }
        has_request == [true; 2]
    });

    let servers = servers.map(|server| server.expect("it runs"));
    let why = until("S1 waits", || servers[0].status().wait().expect("it runs").halted);
    assert!(why.contains("until all members agree") && why.contains("`remove`"), "{why}");
    assert_eq!(servers[0].remove(3).wait().map(|changed| changed.voters), Ok(vec![1, 2]));
    assert_eq!(servers[1].apply(1).wait(), Ok(6));
}

/// The child process is this test, with a folder in the variable.
#[test]
fn a_panic_that_aborts_can_be_skipped() {
    const FOLDER: &str = "RAFTARIUM_ABORTING_SERVER";
    if let Some(folder) = env::var_os(FOLDER) {
        std::panic::set_hook(Box::new(|_| process::exit(134)));
        return drop(open::<Faulty>(folder).apply(13).wait());
    }

    let folder = single("abort");
    let mut child = Command::new(env::current_exe().expect("this program"));
    child.arg("a_panic_that_aborts_can_be_skipped").env(FOLDER, folder.join("1"));
    for _ in 0..2 {
        assert_eq!(output(&mut child).status.code(), Some(134));
    }

    // An election, the first version and a session come before the command.
    raftarium::skip(folder.join("1"), 4).expect("it has ended there");
    assert_eq!(open::<Faulty>(folder.join("1")).apply(1).wait(), Ok(1));
}

#[test]
#[ignore = "slow"]
fn a_leader_with_a_stuck_state_machine_hands_over() {
    let cluster = Cluster::start();
    let leader = cluster.leader();
    let (_release, stuck) = mpsc::channel::<()>();
    drop(cluster.servers[leader].read_here(move |_, _| stuck.recv()));
    assert_eq!(cluster.servers[(leader + 1) % 3].apply("n".into()).wait(), Ok(1));
}

#[test]
#[ignore = "slow"]
fn the_autopilot_works_with_rare_heartbeats() {
    let mut cluster = Cluster::create();
    let rare = || crate::options().election_timeout(Duration::from_secs(8)).autopilot(Duration::from_secs(5));
    cluster.run(rare);
    let leader = cluster.servers[cluster.leader()].clone();
    line(&cluster.folder, 4);
    raftarium::join(cluster.server(4), &leader.servers().wait().expect("a list")).expect("a new server");
    let spare = rare().spare().open(cluster.server(4)).expect("it starts");
    leader.add_learner(4, spare.me().clone()).wait().expect("it joins");

    cluster.servers[leader.id() as usize % 3].stop().wait().expect("it stops");
    cluster.servers.push(spare);
    let has_vote = || leader.status().wait().expect("it runs").members.iter().any(|it| it.id == 4 && it.is_voter);
    wait_for("the spare has a vote", has_vote);
}

#[test]
fn a_panic_in_the_migration_of_a_received_snapshot_halts_the_server() {
    #[derive(Default, Serialize, Deserialize)]
    struct Newer;
    impl StateMachine for Newer {
        type Command = u64;
        type Answer = u64;

        const VERSION: u32 = 1;

        fn migrate(_: &mut Migration<'_>) -> raftarium::Result<Self> {
            panic!("the migration meets a bug");
        }

        fn apply(&mut self, _: u64, _: At) -> u64 {
            0
        }
    }

    // After a restart, the log begins at the snapshot.
    let folder = single("migration");
    let leader = open::<Correct>(folder.join("1"));
    leader.apply(1).wait().and_then(|_| leader.snapshot().wait()).and_then(|_| leader.stop().wait()).expect("it works");
    let leader = open::<Correct>(folder.join("1"));

    line(&folder, 2);
    raftarium::join(folder.join("2"), &leader.servers().wait().expect("a list")).expect("a new server");
    let newer = open::<Newer>(folder.join("2"));
    drop(leader.add_learner(2, newer.me().clone()));
    let why = until("it halts", || newer.status().wait().expect("it runs").halted);
    assert!(why.contains("the migration meets a bug"), "{why}");
}

#[test]
fn a_start_hashes_the_state_only_for_the_last_entries() {
    /// Counts how often this process has written it.
    #[derive(Default, Deserialize)]
    struct Counted(#[serde(skip)] Cell<u64>, ());
    impl Serialize for Counted {
        fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            self.0.set(self.0.get() + 1);
            serializer.serialize_unit()
        }
    }
    impl StateMachine for Counted {
        type Command = ();
        type Answer = u64;

        fn apply(&mut self, (): (), _: At) -> u64 {
            self.0.get()
        }
    }

    // Each command lies in another period.
    let folder = single("replay");
    let start = || {
        options::<Counted>().compare_every(Some(Duration::from_micros(1))).open(folder.join("1")).expect("it starts")
    };
    let server = start();

    // A server rests after a slow hash, so a busy machine needs more commands for the same number of hashes.
    let mut counts = (0..100_000).map(|_| server.apply(()).wait().expect("an answer"));
    assert!(counts.any(|hashes| hashes > 100));
    crash(&server, &folder.join("1"));

    let hashes = start().apply(()).wait().expect("an answer");
    assert!(hashes < 50, "{hashes} hashes");
}

#[test]
fn a_lowered_limit_of_answers_fails_no_call() {
    #[derive(Default, Serialize, Deserialize)]
    struct Narrow(u64);
    impl StateMachine for Narrow {
        type Command = u32;
        type Answer = u64;

        fn apply(&mut self, _: u32, _: At) -> u64 {
            self.0 += 1;
            self.0
        }

        fn limit_sessions(answers: &u32, limits: &mut SessionLimits) {
            limits.answers_max = (*answers).try_into().expect("not zero");
        }
    }

    let folder = single("narrow");
    let server = open::<Narrow>(folder.join("1"));
    let calls = Vec::from_iter((0..50).map(|_| server.apply(2)));
    let answers: Result<Vec<u64>, Error> = calls.into_iter().map(|call| call.wait()).collect();
    assert_eq!(answers.map(|answers| answers.into_iter().max()), Ok(Some(50)));
}

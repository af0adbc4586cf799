//! A changed program with the same `VERSION` changes no answered value, neither after a graceful stop nor after a crash.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, UNIX_EPOCH};

use raftarium::{Agreement, At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, copy, until, until_ok, wait_for};
use serde::{Deserialize, Serialize};

use crate::{crash, line};

/// Adds `BONUS` to each amount.
#[derive(Default, Serialize, Deserialize)]
struct Counter<const BONUS: u64>(u64);

impl<const BONUS: u64> StateMachine for Counter<BONUS> {
    type Command = u64;
    type Answer = u64;

    fn apply(&mut self, amount: u64, _: At) -> u64 {
        self.0 += amount + BONUS;
        self.0
    }
}

fn open<M: StateMachine>(folder: &Path) -> Raft<M> {
    Raft::options().call_timeout(LIMIT).open(folder).expect("it starts")
}

fn open_all<M: StateMachine>(folders: &[PathBuf]) -> Vec<Raft<M>> {
    folders.iter().map(|folder| open(folder)).collect()
}

fn stop_all<M: StateMachine>(servers: &[Raft<M>]) {
    servers.iter().for_each(|server| server.stop().wait().expect("it stops"));
}

fn create(folder: &Folder, size: u64) -> Vec<PathBuf> {
    let lines = Vec::from_iter((1..=size).map(|id| line(folder, id))).join("\n");
    let folders = Vec::from_iter((1..=size).map(|id| folder.join(id.to_string())));
    folders.iter().for_each(|folder| raftarium::create(folder, &lines).expect("a new server"));
    folders
}

fn assert_sums<const BONUS: u64>(servers: &[Raft<Counter<BONUS>>], sum: u64) {
    for server in servers {
        assert_eq!(server.read(|counter, _| counter.0).wait(), Ok(sum), "S{}", server.id());
    }
}

/// Starts a new cluster, which counts to 100.
fn counted(folders: &[PathBuf]) -> Vec<Raft<Counter<0>>> {
    let servers = open_all(folders);
    let calls = Vec::from_iter((0..100).map(|_| servers[0].apply(1)));
    calls.into_iter().for_each(|call| _ = call.wait().expect("an answer"));
    assert_sums(&servers, 100);
    servers
}

/// Lets the servers hash their states. Returns copies of their folders, as `kill -9` would leave them.
fn killed<M: StateMachine>(servers: &[Raft<M>], folders: &[PathBuf]) -> Vec<PathBuf> {
    assert_eq!(servers[0].compare().wait().map(|changed| changed.agreement), Ok(Agreement::Same));
    let copies = Vec::from_iter(folders.iter().map(|folder| folder.with_extension("killed")));
    folders.iter().zip(&copies).for_each(|(from, to)| copy(from, to));
    stop_all(servers);
    copies
}

/// Starts the changed program, which must show its state to nobody.
fn halted(folder: &Path) -> Raft<Counter<1>> {
    let server = open::<Counter<1>>(folder);
    for read in [server.read_here(|counter, _| counter.0), server.read(|counter, _| counter.0)] {
        let read = read.wait();
        assert!(matches!(&read, Err(Error::Stopped(why)) if why.contains("Start the previous program")), "{read:?}");
    }
    server
}

#[test]
fn after_a_graceful_stop_the_next_program_repeats_no_command() {
    for size in [1, 3] {
        let folder = Folder::new("stop");
        let folders = create(&folder, size);
        stop_all(&counted(&folders));

        let servers = open_all::<Counter<1>>(&folders);
        assert_sums(&servers, 100);
        stop_all(&servers);
    }
}

#[test]
fn a_stop_under_load_keeps_each_answer() {
    let folder = Folder::new("stop");
    let folders = create(&folder, 1);
    let old = counted(&folders).remove(0);
    let mut calls = Vec::from_iter((0..2_000).map(|_| old.apply(1)));
    let first = calls.remove(0).wait().expect("an answer");
    old.stop().wait().expect("it stops");
    let answered = calls.into_iter().filter_map(|call| call.wait().ok()).fold(first, u64::max);

    // The commands that were never applied can follow the snapshot.
    let new = open::<Counter<1>>(&folders[0]);
    let sum = new.read(|counter, _| counter.0).wait().expect("it serves");
    assert!((answered..=answered + 2 * (2_100 - answered)).contains(&sum), "{sum} after the answer {answered}");
    stop_all(&[new]);
}

#[test]
fn a_replay_that_contradicts_the_hash_halts_until_the_previous_program_returns() {
    for size in [1, 3] {
        let folder = Folder::new("replay");
        let folders = create(&folder, size);
        let folders = killed(&counted(&folders), &folders);

        // Neither a stop nor another start makes the server forget.
        for _ in 0..2 {
            let servers = Vec::from_iter(folders.iter().map(|folder| halted(folder)));
            assert!(servers[0].snapshot().wait().is_err());
            stop_all(&servers);
        }

        let previous = open_all::<Counter<0>>(&folders);
        assert_sums(&previous, 100);
        stop_all(&previous);
        let servers = open_all::<Counter<1>>(&folders);
        assert_sums(&servers, 100);
        stop_all(&servers);
    }
}

#[test]
fn without_the_previous_program_one_server_accepts_its_replay_and_the_others_rebuild() {
    let folder = Folder::new("replay");
    let folders = create(&folder, 3);
    let folders = killed(&counted(&folders), &folders);
    let mut servers = Vec::from_iter(folders.iter().map(|folder| halted(folder)));

    stop_all(&servers[..1]);
    fs::remove_file(folders[0].join("hash")).expect("the message names it");
    servers[0] = open(&folders[0]);
    for server in &servers[1..] {
        until_ok("the server has the data of S1", || server.rebuild().wait());
    }
    assert_sums(&servers, 200);

    servers.iter().zip(&folders).for_each(|(server, folder)| crash(server, folder));
    let servers = open_all::<Counter<1>>(&folders);
    assert_sums(&servers, 200);
    stop_all(&servers);
}

#[test]
#[expect(clippy::disallowed_types, reason = "the time comes from the command")]
fn a_replay_whose_state_has_no_hash_halts() {
    /// `serde` can't write a time before 1970.
    #[derive(Default, Serialize, Deserialize)]
    struct Due<const IS_EARLY: bool>(Option<std::time::SystemTime>);
    impl<const IS_EARLY: bool> StateMachine for Due<IS_EARLY> {
        type Command = Duration;
        type Answer = ();

        fn apply(&mut self, time: Duration, _: At) {
            self.0 = Some(if IS_EARLY { UNIX_EPOCH - time } else { UNIX_EPOCH + time });
        }
    }

    let folder = Folder::new("replay");
    let folders = create(&folder, 1);
    let servers = open_all::<Due<false>>(&folders);
    servers[0].apply(Duration::from_secs(100)).wait().expect("an answer");

    let changed = open::<Due<true>>(&killed(&servers, &folders)[0]);
    let refusal = changed.read(|due, _| due.0).wait().expect_err("it would read another time").to_string();
    assert!(refusal.contains("its replay of the log gives other data"), "{refusal}");
    stop_all(&[changed]);
}

#[test]
fn both_halts_for_other_data_name_the_types_that_do_not_store_all_of_their_state() {
    /// Like a `Slab`, it gives out other keys after it was read from a snapshot.
    #[derive(Default, Serialize, Deserialize)]
    struct Keys {
        given: Vec<u8>,
        #[serde(skip)]
        next: u8,
    }
    impl StateMachine for Keys {
        type Command = ();
        type Answer = ();

        fn apply(&mut self, (): (), _: At) {
            self.next += 1;
            self.given.push(self.next);
        }
    }
    let assert_halts = |server: &Raft<Keys>, halt: &str| {
        let why = until("the server halts", || server.status().wait().expect("it runs").halted);
        assert!(why.contains(halt) && why.contains("doesn't store all of its state"), "{why}");
    };

    let folder = Folder::new("keys");
    let folders = create(&folder, 3);
    let mut servers = open_all::<Keys>(&folders);
    servers[2].apply(()).wait().expect("an answer");
    servers[2].read(|_, _| ()).wait().expect("S3 has applied the command");
    servers[2].snapshot().wait().expect("a snapshot");
    servers[2].apply(()).wait().expect("an answer");
    let killed = killed(&servers, &folders);

    servers = open_all(&killed);
    assert_halts(&servers[2], "its replay of the log gives other data");
    stop_all(&servers[2..]);
    fs::remove_file(killed[2].join("hash")).expect("the halt names it");
    servers[2] = open(&killed[2]);
    until_ok("S3 has caught up", || servers[2].read(|_, _| ()).wait());
    servers[0].compare().wait().expect("all run");
    assert_halts(&servers[2], "its data differs");
    stop_all(&servers);
}

#[test]
fn a_stop_whose_snapshot_fails_leaves_a_hash() {
    let folder = Folder::new("replay");
    let folders = create(&folder, 1);
    let server = counted(&folders).remove(0);
    fs::create_dir(folders[0].join("log.new")).expect("our folder");
    assert_eq!(server.stop().wait(), Ok(()));
    fs::remove_dir(folders[0].join("log.new")).expect("our folder");

    stop_all(&[halted(&folders[0])]);
    let previous = open_all::<Counter<0>>(&folders);
    assert_sums(&previous, 100);
    stop_all(&previous);
}

#[test]
fn a_replay_may_give_another_order_and_another_version_may_give_another_state() {
    #[derive(Default, Serialize, Deserialize)]
    struct List<const IS_REVERSED: bool>(Vec<u8>);
    impl<const IS_REVERSED: bool> StateMachine for List<IS_REVERSED> {
        type Command = u8;
        type Answer = ();

        fn apply(&mut self, item: u8, _: At) {
            self.0.insert(if IS_REVERSED { 0 } else { self.0.len() }, item);
        }
    }
    #[derive(Default, Serialize, Deserialize)]
    struct Count(u8);
    impl StateMachine for Count {
        type Command = u8;
        type Answer = ();

        const VERSION: u32 = 1;

        fn apply(&mut self, _: u8, _: At) {
            self.0 += 1;
        }
    }

    let folder = Folder::new("replay");
    let folders = create(&folder, 1);
    let servers = open_all::<List<false>>(&folders);
    (1..=2).for_each(|item| servers[0].apply(item).wait().expect("an answer"));
    let own = killed(&servers, &folders).remove(0);

    let reversed = open::<List<true>>(&own);
    assert_eq!(reversed.read(|list, _| list.0.clone()).wait(), Ok(vec![2, 1]));
    crash(&reversed, &own);

    let newer = open::<Count>(&own);
    wait_for("the cluster switches", || newer.status().wait().expect("it runs").version == 1);
    assert_eq!(until("it serves", || newer.read(|count, _| count.0).wait().ok()), 2);
    stop_all(&[newer]);
}

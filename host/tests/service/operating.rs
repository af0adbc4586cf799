//! Watches, notices, and the care for a running cluster.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::Duration;

use raftarium::{At, Error, Raft, StateMachine};
use raftarium_kit::{Folder, LIMIT, free_address, until, wait_for};
use serde::{Deserialize, Serialize};

use crate::{Cluster, Counters, options};

fn count(counters: &Counters, _: At) -> u64 {
    counters.0.get("n").copied().unwrap_or(0)
}

#[test]
fn a_follower_sees_each_commit_without_a_heartbeat() {
    let mut cluster = Cluster::start();
    cluster.servers[0].apply("n".into()).wait().expect("an answer");
    let leader = cluster.leader();
    // Only the leader has a timer that is short enough to matter.
    for place in (0..3).filter(|place| *place != leader) {
        cluster.servers[place].stop().wait().expect("it stops");
        let options = options().election_timeout(100 * LIMIT);
        cluster.servers[place] = options.open(cluster.server(place as u64 + 1)).expect("it starts");
    }
    let follower = (leader + 1) % 3;
    assert_eq!(cluster.servers[leader].hand_over(Some(follower as u64 + 1)).wait(), Ok(follower as u64 + 1));
    let watcher = &cluster.servers[(leader + 2) % 3];
    let mut watch = watcher.watch(count);
    assert_eq!(watch.wait(), Ok(1));
    for nth in 2..6 {
        let waiting = watcher.wait_until(LIMIT, move |counters, at| (count(counters, at) == nth).then_some(nth));
        cluster.servers[follower].apply("n".into()).wait().expect("an answer");
        assert_eq!((waiting.wait(), smol::block_on(watch.changed())), (Ok(Some(nth)), Ok(nth)));
    }
    assert_eq!(watcher.wait_until(Duration::from_millis(10), |_, _| None::<()>).wait(), Ok(None));

    // The leader's stop doesn't wait for its timers either, although its successors have just left.
    for place in [leader, (leader + 2) % 3, follower] {
        let mut stop = cluster.servers[place].stop();
        assert_eq!(until("it stops", || smol::block_on(smol::future::poll_once(&mut stop))), Ok(()));
    }
    watcher.stop().wait().expect("it stops");
    assert!(matches!(watch.wait(), Err(Error::Stopped(_))));
}

#[test]
fn a_watch_ends_when_its_server_is_removed() {
    let cluster = Cluster::start();
    let leader = cluster.leader();
    let follower = &cluster.servers[(leader + 1) % 3];
    let mut watch = follower.watch(count);
    assert_eq!(watch.wait(), Ok(0));

    cluster.servers[leader].remove(follower.id()).wait().expect("it is possible");
    let end = until("the watch ends", || smol::block_on(smol::future::poll_once(watch.changed())));
    assert_eq!(end, Err(Error::Stopped("the cluster has removed it".into())));
}

#[test]
fn a_condition_ends_in_its_own_time_without_a_leader() {
    let cluster = Cluster::create();
    let alone = options().call_timeout(100 * LIMIT).open(cluster.server(1)).expect("it starts");
    let mut call = alone.wait_until(Duration::from_millis(10), |_, _| None::<()>);
    let end = until("it ends", || smol::block_on(smol::future::poll_once(&mut call)));
    assert!(matches!(end, Err(Error::Unknown(_))), "{end:?}");
}

#[test]
fn notices_follow_a_handover() {
    let cluster = Cluster::start();
    let next = &cluster.servers[(cluster.leader() + 1) % 3];
    let mut notices = next.notices();
    assert_eq!(notices.wait().expect("a notice").voters, [1, 2, 3]);
    assert_eq!(next.hand_over(Some(next.id())).wait(), Ok(next.id()));
    until("a notice says that it leads", || notices.wait().expect("a notice").leads.then_some(()));
    assert_eq!(next.hand_over(Some(9)).wait(), Err(Error::Refused("S9 is no voter".into())));
}

/// Its readers ignore the time.
#[derive(Default, Serialize, Deserialize)]
struct Timeless(u64);

impl StateMachine for Timeless {
    type Command = u64;
    type Answer = ();

    fn apply(&mut self, number: u64, _: At) {
        self.0 = number;
    }

    fn next_expiry(&self, _: At) -> Option<u64> {
        None
    }
}

#[test]
fn readers_of_a_state_without_times_append_nothing() {
    let folder = Folder::new("timeless");
    let line = raftarium::key(&folder, 1, free_address().into(), "").expect("a new folder");
    raftarium::create(&folder, &line).expect("a new server");
    let raft = Raft::<Timeless>::options().call_timeout(LIMIT).open(&folder).expect("it starts");
    // The cluster has no time yet, so this read would otherwise fetch one.
    assert_eq!(raft.read(|state, _| state.0).wait(), Ok(0));
    assert_eq!((raft.watch(|state, _| state.0).wait(), raft.alive().wait()), (Ok(0), Ok(())));
    wait_for("it is ready", || raft.ready().wait().is_ok());
    assert_eq!(raft.status().wait().expect("a status").last, 1, "only the entry of the election");

    raft.apply(7).wait().expect("an answer");
    assert_eq!(raft.snapshot().wait(), Ok(4), "an election, the first version, a session and the command");
    let metrics = raft.metrics().wait().expect("metrics");
    for line in ["snapshot_index 4", "snapshot_duration_seconds_count 1", "commit_duration_seconds_count 2"] {
        assert!(metrics.contains(&format!("\nraftarium_{line}\n")), "{line}: {metrics}");
    }
    assert!(matches!(raft.rebuild().wait(), Err(Error::Refused(_))), "it is the only voter");
    raft.stop().wait().expect("it stops");
}

/// The number of snapshots of a leader that a [`Large`] state was read from.
static INSTALLED: AtomicUsize = AtomicUsize::new(0);

/// Reading it takes as long as for a large state.
#[derive(Default, Serialize, Deserialize)]
#[serde(from = "u8")]
struct Large(u8);

impl From<u8> for Large {
    fn from(number: u8) -> Self {
        if thread::current().name() == Some("raft-disk") {
            INSTALLED.fetch_add(1, Ordering::Relaxed);
            thread::sleep(Duration::from_millis(600));
        }
        Self(number)
    }
}

impl StateMachine for Large {
    type Command = u8;
    type Answer = ();

    fn apply(&mut self, number: u8, _: At) {
        self.0 = number;
    }
}

#[test]
fn a_rebuild_fetches_one_snapshot_however_long_its_installation_takes() {
    let folder = Folder::new("rebuild");
    let open = |id: u64| Raft::<Large>::options().call_timeout(LIMIT).open(folder.join(id.to_string()));
    raftarium::create(folder.join("1"), &crate::line(&folder, 1)).expect("a new server");
    let leader = open(1).expect("it starts");
    crate::line(&folder, 2);
    raftarium::join(folder.join("2"), &leader.servers().wait().expect("a list")).expect("a new server");
    let learner = open(2).expect("it starts");
    leader.add_learner(2, learner.me().clone()).wait().expect("it joins");
    learner.apply(7).wait().expect("an answer");
    assert_eq!(learner.rebuild().wait(), Ok(()));
    leader.apply(8).wait().expect("an answer");
    assert_eq!((learner.read(|large, _| large.0).wait(), INSTALLED.load(Ordering::Relaxed)), (Ok(8), 1));
    [learner, leader].iter().for_each(|server| server.stop().wait().expect("it stops"));
}

#[test]
fn a_moved_server_starts_with_its_new_line() {
    let (folder, address) = (Folder::new("moved"), free_address());
    let line = raftarium::key(&folder, 1, free_address().into(), "old").expect("a new folder");
    raftarium::create(&folder, &line).expect("a new server");
    raftarium::key(&folder, 1, address.into(), "new").expect("its own folder");
    let raft = options().listen(address.into()).open(&folder).expect("it starts");
    assert_eq!(raft.me().info, "new");
    raft.stop().wait().expect("it stops");
}

#[test]
fn a_damaged_snapshot_is_fetched_again() {
    let mut cluster = Cluster::start();
    cluster.servers[0].apply("n".into()).wait().expect("an answer");
    cluster.servers[0].read(count).wait().expect("it is up to date");
    cluster.servers[0].snapshot().wait().expect("a snapshot");
    cluster.servers[0].stop().wait().expect("it stops");
    let files = std::fs::read_dir(cluster.server(1)).expect("its folder").flatten();
    let mut snapshots = files.filter(|file| file.file_name().to_string_lossy().starts_with("snapshot-"));
    std::fs::write(snapshots.next().expect("a snapshot").path(), "damaged").expect("our file");
    cluster.servers[0] = options().open(cluster.server(1)).expect("it starts");
    let read = until("it serves again", || match cluster.servers[0].read(count).wait() {
        Err(Error::Stopped(why)) if why.contains("waits for a snapshot") && !why.contains("Remove") => None,
        read => Some(read),
    });
    assert_eq!(read, Ok(1));
}

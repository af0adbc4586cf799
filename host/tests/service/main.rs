//! Clusters in one process, used as a service uses them.

mod backups;
mod conflicts;
mod corrections;
mod halted;
#[path = "../limits.rs"]
mod limits;
mod operating;
mod order;
mod problems;
mod repairs;
mod snapshots;
mod start;
mod stops;
mod types;
mod upgrades;
mod values;
mod versions;
mod zones;

use std::collections::BTreeMap;
use std::future::Future;
use std::path::{Path, PathBuf};
use std::time::Duration;

use raftarium::{Agreement, At, Error, Options, Peer, Raft, Role, SessionError, StateMachine};
use raftarium_kit::{Folder, LIMIT, free_address, until, wait_for};
use serde::{Deserialize, Serialize};

/// Counts the commands of each caller.
#[derive(Default, Serialize, Deserialize)]
struct Counters(BTreeMap<String, u64>);

impl StateMachine for Counters {
    type Command = String;
    type Answer = u64;

    fn apply(&mut self, name: String, at: At) -> u64 {
        assert!(at.time_ms > 1_700_000_000_000, "the leader writes its clock into each command");
        let count = self.0.entry(name).or_default();
        *count += 1;
        *count
    }
}

/// The folder and the servers of a cluster. Its files go away at the end.
struct Cluster {
    folder: Folder,
    lines: String,
    servers: Vec<Raft<Counters>>,
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.stop();
    }
}

fn line(folder: &Path, id: u64) -> String {
    raftarium::key(folder.join(id.to_string()), id, free_address().into(), "").expect("a new folder")
}

/// Ends a server without the snapshot of a graceful stop, so that the next start replays its log as after a crash.
///
/// A copy of its folder would also do that, but it would lack the entries that the server acknowledges until its end.
fn crash<M: StateMachine>(server: &Raft<M>, folder: &Path) {
    // A snapshot begins with a new log, which can't be written while a folder has its name.
    let obstacle = folder.join("log.new");
    wait_for("no new log is being written", || std::fs::create_dir(&obstacle).is_ok());
    // A snapshot that was already due ends the server with an error.
    let _ = server.stop().wait();
    std::fs::remove_dir(obstacle).expect("our folder");
}

fn options() -> Options<Counters> {
    Raft::options().call_timeout(LIMIT)
}

impl Cluster {
    /// Creates the files of three servers.
    fn create() -> Self {
        let folder = Folder::new("service");
        let lines: Vec<_> = (1..=3).map(|id| line(&folder, id)).collect();
        let cluster = Self { folder, lines: lines.join("\n"), servers: vec![] };
        (1..=3).for_each(|id| raftarium::create(cluster.server(id), &cluster.lines).expect("a new server"));
        cluster
    }

    fn start() -> Self {
        let mut cluster = Self::create();
        cluster.run(options);
        cluster
    }

    fn server(&self, id: u64) -> PathBuf {
        self.folder.join(id.to_string())
    }

    fn run(&mut self, options: fn() -> Options<Counters>) {
        self.servers = (1..=3).map(|id| options().open(self.server(id)).expect("it starts")).collect();
    }

    fn stop(&mut self) {
        let stops: Vec<_> = self.servers.drain(..).map(|server| server.stop()).collect();
        for stop in stops {
            let _ = stop.wait();
        }
    }

    fn leader(&self) -> usize {
        let leads = |server: &Raft<_>| server.status().wait().is_ok_and(|status| status.role == Role::Leader);
        until("a server leads", || self.servers.iter().position(leads))
    }
}

#[test]
fn every_call_works_on_every_server() {
    let cluster = Cluster::start();
    for (nth, server) in (1..).zip(&cluster.servers) {
        assert_eq!(server.apply("n".into()).wait(), Ok(nth));
    }
    for server in &cluster.servers {
        assert_eq!(server.read(|counters, _| counters.0["n"]).wait(), Ok(3), "S{}", server.id());
    }
}

#[test]
fn a_command_of_a_session_is_applied_once_wherever_it_is_repeated() {
    let cluster = Cluster::start();
    let session = cluster.servers[0].open_session().wait().expect("a session");
    for server in &cluster.servers {
        assert_eq!(server.apply_once(session, 1, "n".into()).wait(), Ok(1), "S{}", server.id());
    }
    assert_eq!(cluster.servers[1].apply_once(session, 2, "n".into()).wait(), Ok(2));
    // The client has confirmed the first answer, so nobody stores it.
    let old = cluster.servers[2].apply_once(session, 1, "n".into()).wait();
    assert!(matches!(old, Err(Error::Refused(_))), "{old:?}");
    cluster.servers[2].close_session(session).wait().expect("it was open");
    let closed = cluster.servers[0].apply_once(session, 3, "n".into()).wait();
    assert!(matches!(closed, Err(Error::Session(SessionError::NotOpen { .. }))), "{closed:?}");
    assert_eq!(cluster.servers[0].read(|counters, _| counters.0["n"]).wait(), Ok(2));
}

#[test]
fn calls_go_on_while_the_leader_hands_over_and_stops() {
    let mut cluster = Cluster::start();
    let leader = cluster.leader();
    let other = cluster.servers[(leader + 1) % 3].clone();
    let calls: Vec<_> = (0..2_000).map(|_| other.apply("n".into())).collect();
    cluster.servers.remove(leader).stop().wait().expect("it stops");
    let mut answers: Vec<_> = calls.into_iter().map(|call| call.wait().expect("another server leads")).collect();
    answers.sort_unstable();
    assert_eq!(answers, (1..=2_000).collect::<Vec<u64>>(), "each command counts once");
}

#[test]
fn calls_without_a_majority_end() {
    let cluster = Cluster::create();
    let alone = options().call_timeout(Duration::from_millis(100)).open(cluster.server(1)).expect("it starts");
    let failures = [
        alone.apply("n".into()).wait().map(drop),
        alone.open_session().wait().map(drop),
        alone.apply_once(1, 1, "n".into()).wait().map(drop),
        alone.read(|_, _| ()).wait(),
        alone.remove(2).wait().map(drop),
        alone.backup().wait().map(drop),
    ];
    for (nth, failure) in failures.into_iter().enumerate() {
        assert!(matches!(failure, Err(Error::Unknown(_))), "call {nth}: {failure:?}");
    }
    assert_eq!(alone.read_here(|counters, _| counters.0.len()).wait(), Ok(0));
    assert_eq!(alone.status().wait().map(|status| status.leader), Ok(None));
    alone.stop().wait().expect("it stops without a leader");
}

#[test]
fn servers_start_again_with_all_data_and_with_snapshots() {
    let mut cluster = Cluster::create();
    cluster.run(|| options().snapshot_after(20));
    let session = cluster.servers[0].open_session().wait().expect("a session");
    for number in 1..=100 {
        assert_eq!(cluster.servers[0].apply_once(session, number, "n".into()).wait(), Ok(number));
    }
    // Snapshots are written in the background, and only a new entry starts the next one.
    wait_for("S1 has a recent snapshot", || {
        cluster.servers[0].keep_session(session).wait().expect("it is open");
        cluster.servers[0].status().wait().expect("it runs").snapshot >= 80
    });
    let time = cluster.servers[0].read(|_, at| at.time_ms).wait().expect("a leader");
    cluster.stop();
    cluster.run(options);
    assert_eq!(cluster.servers[1].apply_once(session, 100, "n".into()).wait(), Ok(100), "snapshots have the sessions");
    assert_eq!(cluster.servers[2].apply("n".into()).wait(), Ok(101));
    let (count, later) =
        cluster.servers[2].read(|counters, at| (counters.0["n"], at.time_ms)).wait().expect("a leader");
    assert!(count == 101 && later >= time, "{count} commands, {later} ms after {time} ms");
    let snapshot = cluster.servers[0].status().wait().expect("it runs").snapshot;
    assert!(snapshot >= 80, "the snapshot ends at {snapshot}");
}

#[test]
fn a_new_server_replaces_the_leader() {
    let mut cluster = Cluster::start();
    assert_eq!(cluster.servers[0].apply("n".into()).wait(), Ok(1));
    let leader = cluster.leader();
    let members = cluster.servers[leader].servers().wait().expect("it runs");
    let new = line(&cluster.folder, 4);
    raftarium::join(cluster.server(4), &members).expect("a new server");
    let new_server = options().open(cluster.server(4)).expect("it starts");

    let (old, peer) = (leader as u64 + 1, new.split_once(' ').expect("a number first").1.parse::<Peer>());
    let changed =
        cluster.servers[(leader + 1) % 3].replace(old, 4, peer.expect("valid")).wait().expect("it is possible");
    let voters: Vec<_> = (1..=4).filter(|id| *id != old).collect();
    assert_eq!((changed.voters, changed.agreement), (voters, Agreement::Same));
    assert_eq!(new_server.apply("n".into()).wait(), Ok(2));
    cluster.servers.push(new_server);
}

#[test]
fn a_removed_server_ends_its_calls_at_once() {
    let cluster = Cluster::start();
    let removed = (cluster.leader() + 1) % 3;
    // This server may still get the answer, or learn of its removal first.
    let _ = cluster.servers[removed].remove(removed as u64 + 1).wait();
    wait_for("it knows of its removal", || cluster.servers[removed].status().wait().expect("it runs").is_removed);
    let late = cluster.servers[removed].apply("n".into()).wait();
    assert!(matches!(&late, Err(Error::Stopped(why)) if why.contains("has removed it")), "{late:?}");
    assert_eq!(cluster.servers[(removed + 1) % 3].apply("n".into()).wait(), Ok(1));
}

#[test]
fn a_new_cluster_starts_from_a_backup() {
    let cluster = Cluster::start();
    let session = cluster.servers[0].open_session().wait().expect("a session");
    assert_eq!(cluster.servers[0].apply_once(session, 1, "n".into()).wait(), Ok(1));
    let backup = cluster.servers[1].backup().wait().expect("a leader");
    drop(cluster);

    let mut copy = Cluster::create();
    for id in 1..=3 {
        let folder = copy.server(id);
        std::fs::remove_file(folder.join("log"))
            .and_then(|()| std::fs::remove_file(folder.join("servers")))
            .expect("ours");
        let damaged = [&backup[..backup.len() - 1], &[backup[backup.len() - 1] ^ 1]].concat();
        let error = raftarium::restore::<Counters>(&folder, &copy.lines, &damaged).expect_err("damaged");
        assert!(error.to_string().contains("its checksum is wrong"), "{error}");
        raftarium::restore::<Counters>(folder, &copy.lines, &backup).expect("a good backup");
    }
    copy.run(options);
    assert_eq!(copy.servers[2].apply_once(session, 1, "n".into()).wait(), Ok(1), "the client repeats its command");
    assert_eq!(copy.servers[0].apply("n".into()).wait(), Ok(2));
}

#[test]
fn a_survivor_goes_on_alone_after_a_lost_majority() {
    let mut cluster = Cluster::start();
    assert_eq!(cluster.servers[0].apply("n".into()).wait(), Ok(1));
    cluster.servers[2].read(|_, _| ()).wait().expect("S3 has the entry");
    cluster.stop();
    let said = raftarium::recover::<Counters>(cluster.server(3)).expect("its files are whole");
    assert!(said.starts_with("S3 keeps all entries up to "), "{said}");
    let survivor = options().open(cluster.server(3)).expect("it starts");
    assert_eq!(survivor.apply("n".into()).wait(), Ok(2));
    let status = survivor.status().wait().expect("it runs");
    assert_eq!(status.members.iter().map(|member| member.id).collect::<Vec<_>>(), [3]);
    cluster.servers.push(survivor);
}

#[test]
fn a_folder_without_a_server_is_refused_and_none_is_created_twice() {
    let cluster = Cluster::create();
    let refused = |result: raftarium::Result<()>, why: &str| {
        let error = result.expect_err(why).to_string();
        assert!(error.contains(why), "{error}, and not: {why}");
    };
    let open = |folder: PathBuf| Raft::<Counters>::open(folder).map(drop);
    refused(open(cluster.folder.join("9")), "not found. `create` or `join` makes a new server");
    refused(raftarium::create(cluster.folder.join("9"), &cluster.lines), "has no key. Create it with `key`");
    refused(raftarium::create(cluster.server(1), &cluster.lines), "S1 exists already");
    std::fs::remove_file(cluster.server(1).join("log")).expect("ours");
    refused(open(cluster.server(1)), "not found");
    refused(raftarium::create(cluster.server(1), &cluster.lines), "must come back under a new number");
    let new = line(&cluster.folder, 4);
    refused(raftarium::join(cluster.server(4), &cluster.lines), "`status FOLDER --servers` prints a complete list");
    refused(raftarium::create(cluster.server(4), &cluster.lines), "S4 is not in the list");
    refused(
        raftarium::create(cluster.server(4), &new.replace(&new[new.len() - 4..], "0000")),
        "another key in the list",
    );
}

#[test]
fn calls_work_in_every_runtime() {
    async fn count(server: &Raft<Counters>) -> Result<u64, Error> {
        let (first, second) = (server.apply("n".into()), server.apply("n".into()));
        Ok(second.await?.max(first.await?))
    }
    fn check(run: impl FnOnce(&Raft<Counters>) -> Result<u64, Error>) {
        let cluster = Cluster::start();
        assert_eq!(run(&cluster.servers[0]), Ok(2));
    }
    fn is_send<T: Future + Send>(future: T) -> T {
        future
    }
    check(|server| smol::block_on(is_send(count(server))));
    check(|server| tokio::runtime::Builder::new_current_thread().build().expect("a thread").block_on(count(server)));
}

#[test]
fn a_panic_of_a_reader_ends_only_its_call() {
    let cluster = Cluster::start();
    let read = cluster.servers[0].read(|_, _| assert_eq!(1, 2, "this reader always panics")).wait();
    assert!(matches!(read, Err(Error::Stopped(_))), "{read:?}");
    assert_eq!(cluster.servers[0].apply("n".into()).wait(), Ok(1));
}

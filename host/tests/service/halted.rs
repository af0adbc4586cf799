//! Servers that apply no more entries.

use std::time::Duration;

use raftarium::{Agreement, At, Peer, Raft, StateMachine, Status};
use raftarium_kit::{LIMIT, until, wait_for};
use serde::{Deserialize, Serialize};

use super::{Cluster, Counters, line, options};

fn status<M: StateMachine>(server: &Raft<M>) -> Status {
    server.status().wait().expect("it runs")
}

/// Creates the server 4. Returns a function that starts it, and its line.
fn newcomer<M: StateMachine>(cluster: &Cluster) -> (impl Fn() -> Raft<M> + use<M>, Peer) {
    let (new, folder) = (line(&cluster.folder, 4), cluster.server(4));
    raftarium::join(&folder, &cluster.servers[0].servers().wait().expect("it runs")).expect("a new server");
    let start = move || Raft::options().call_timeout(LIMIT).open(&folder).expect("it starts");
    (start, new.split_once(' ').expect("a number first").1.parse().expect("valid"))
}

#[test]
fn a_halted_server_gets_no_vote_until_it_has_the_right_program() {
    /// It can't read the names that [`Counters`] get.
    #[derive(Default, Serialize, Deserialize)]
    struct Other;
    impl StateMachine for Other {
        type Command = bool;
        type Answer = u64;

        fn apply(&mut self, _: bool, _: At) -> u64 {
            0
        }
    }
    let mut cluster = Cluster::create();
    cluster.run(|| options().call_timeout(Duration::from_millis(300)));
    until("a command is applied", || cluster.servers[0].apply("name".into()).wait().ok());
    let (start, peer) = newcomer::<Other>(&cluster);
    let add = || cluster.servers[0].change_members(None, Some((4, peer.clone()))).wait();
    let has_vote = || status(&cluster.servers[0]).members.iter().find(|it| it.id == 4).map(|it| it.is_voter);
    wait_for("S4 is a learner", || add().is_err() && has_vote().is_some());

    let wrong = start();
    wait_for("the leader knows that S4 has halted", || {
        status(&cluster.servers[cluster.leader()]).halted_members == [4]
    });
    wait_for("the refusal names the cause", || add().expect_err("no vote").to_string().contains("gets no vote"));
    assert_eq!(has_vote(), Some(false));

    wrong.stop().wait().expect("it stops");
    let right = options().open(cluster.server(4)).expect("it starts");
    assert_eq!(until("S4 gets a vote", || add().ok()), [1, 2, 3, 4]);
    cluster.servers.push(right);
}

/// Follows `docs/rust.md` after only S1 has skipped a command.
#[test]
fn a_leader_in_the_minority_can_be_replaced() {
    /// Like [`Counters`], but each command panics.
    #[derive(Default, Serialize, Deserialize)]
    struct Faulty(Counters);
    impl StateMachine for Faulty {
        type Command = String;
        type Answer = u64;

        fn apply(&mut self, _: String, _: At) -> u64 {
            panic!("this state machine always panics");
        }
    }
    let mut cluster = Cluster::create();
    let open = |id, shortest| options().election_timeout(shortest).snapshot_after(5).open(cluster.server(id));
    let (usual, never) = (Duration::from_millis(200), Duration::from_secs(3_600));
    let others = [2, 3].map(|id| open(id, usual).expect("it starts"));
    let faulty = Raft::<Faulty>::open(cluster.server(1)).expect("it starts");
    assert_eq!(others[0].apply("n".into()).wait(), Ok(1));
    let why = faulty.ended().expect_err("it has panicked").to_string();
    let entry = why.split_once("at entry ").and_then(|(_, rest)| rest.split(':').next()?.parse().ok()).expect(&why);
    // After a snapshot, a server can't adopt the skip any more.
    wait_for("snapshots cover the command", || {
        others[0].open_session().wait().is_ok() && others.iter().all(|server| status(server).snapshot >= entry)
    });
    others[1].stop().wait().expect("it stops");
    raftarium::skip(cluster.server(1), entry).expect("it has failed there");
    let skipper = open(1, usual).expect("it starts");
    // With this entry, S1 can get the vote of S3.
    others[0].open_session().wait().expect("S1 and S2 are a majority");
    [&skipper, &others[0]].iter().for_each(|server| server.stop().wait().expect("it stops"));

    let servers = [(1, usual), (2, never), (3, never)].map(|(id, shortest)| open(id, shortest).expect("it starts"));
    wait_for("the majority halts", || servers[1..].iter().all(|server| status(server).halted.is_some()));
    assert_eq!(status(&servers[0]).leader, Some(1));

    servers.iter().for_each(|server| server.stop().wait().expect("it stops"));
    cluster.servers = [2, 3].map(|id| open(id, usual).expect("it starts")).into();
    let (start, peer) = newcomer::<Counters>(&cluster);
    cluster.servers.push(start());
    let changed = cluster.servers[0].replace(1, 4, peer).wait().expect("it is possible");
    assert_eq!((changed.voters, changed.agreement), (vec![2, 3, 4], Agreement::Same));
    assert_eq!(cluster.servers[2].apply("n".into()).wait(), Ok(2));
}

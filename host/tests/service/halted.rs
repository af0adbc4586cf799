//! Servers that apply no more entries.

use std::time::Duration;

use raftarium::{At, Peer, Raft, StateMachine, Status};
use raftarium_kit::{LIMIT, until, wait_for};
use serde::{Deserialize, Serialize};

use super::{Cluster, line, options};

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

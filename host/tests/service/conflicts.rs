//! A majority that has lost answered commands meets the last server that has them.

use std::fs;
use std::path::{Path, PathBuf};

use raftarium::{Error, Raft, Status};
use raftarium_kit::{copy, until, wait_for};

use crate::{Cluster, Counters, options};

const ANSWERED: u64 = 50;

fn status(server: &Raft<Counters>) -> Status {
    server.status().wait().expect("it runs")
}

fn open(folder: &Path) -> Raft<Counters> {
    options().open(folder).expect("it starts")
}

fn count(server: &Raft<Counters>, name: &str, times: u64) {
    (0..times).for_each(|_| _ = server.apply(name.into()).wait().expect("a majority runs"));
}

/// A cluster whose two running servers lack commands that the third server has answered.
struct Loss {
    cluster: Cluster,
    /// The folders of the running servers.
    others: [PathBuf; 2],
    /// The folder of the third server, as a kill has left it.
    keeper: PathBuf,
}

impl Loss {
    /// `before_kill` gets the third server after its last answer.
    fn new(before_kill: fn(&Raft<Counters>)) -> Self {
        let mut cluster = Cluster::start();
        count(&cluster.servers[0], "shared", 1);
        let leader = cluster.servers.remove(cluster.leader());
        let (absent, follower) = (cluster.servers.remove(0), cluster.servers.remove(0));
        let (older, keeper) = (cluster.folder.join("older"), cluster.folder.join("keeper"));
        absent.stop().wait().expect("it stops");
        follower.read(|_, _| ()).wait().expect("a majority runs");
        copy(&cluster.server(follower.id()), &older);

        count(&leader, "answered", ANSWERED);
        before_kill(&leader);
        let term = status(&leader).term;
        copy(&cluster.server(leader.id()), &keeper);
        [follower, leader].iter().for_each(|server| server.stop().wait().expect("it stops"));

        let others = [older, cluster.server(absent.id())];
        cluster.servers.extend(others.iter().map(|folder| open(folder)));
        // After an unplanned election, the two histories could otherwise end in the same term.
        while status(&cluster.servers[cluster.leader()]).term <= term {
            cluster.servers[0].hand_over(None).wait().expect("a majority runs");
        }
        count(&cluster.servers[0], "later", 1);
        Self { cluster, others, keeper }
    }

    /// Starts the third server, and checks that it halts alone.
    fn expect_halt(&mut self) {
        let keeper = open(&self.keeper);
        let problem = until("the server reports the conflict", || {
            status(&keeper).problems.into_iter().find(|problem| problem.kind == "halted")
        });
        assert!(problem.text.contains("`recover FOLDER`"), "{}", problem.text);
        assert!(matches!(keeper.apply("later".into()).wait(), Err(Error::Stopped(_))));
        assert!(matches!(keeper.rebuild().wait(), Err(Error::Refused(_))));

        count(&self.cluster.servers[0], "later", 1);
        let leader = until("the leader reports the halt", || {
            Some(status(&self.cluster.servers[self.cluster.leader()])).filter(|it| it.halted_members == [keeper.id()])
        });
        let member = leader.members.iter().find(|member| member.id == keeper.id()).expect("it is a member");
        assert_ne!(member.behind, Some(0), "it has acknowledged the other history");
        keeper.stop().wait().expect("it stops");
    }

    /// Follows the remedy, and checks that it saves all answered commands.
    fn expect_recovery(mut self) {
        self.cluster.stop();
        let alone = open(&self.keeper);
        wait_for("the halt outlasts a restart", || status(&alone).halted.is_some());
        alone.stop().wait().expect("it stops");

        raftarium::recover::<Counters>(&self.keeper).expect("no other server runs");
        self.cluster.servers.push(open(&self.keeper));
        assert_eq!(self.cluster.servers[0].apply("answered".into()).wait(), Ok(ANSWERED + 1));
        assert_eq!(status(&self.cluster.servers[0]).halted, None);
    }
}

#[test]
fn a_conflicting_log_replaces_no_applied_entry() {
    let mut loss = Loss::new(|_| ());
    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn a_conflicting_log_is_noticed_behind_the_own_snapshot() {
    let mut loss = Loss::new(|server| _ = server.snapshot().wait().expect("a snapshot"));
    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn a_conflicting_snapshot_replaces_no_applied_entry() {
    let mut loss = Loss::new(|_| ());
    // After a restart, a leader has no entries from before its snapshot.
    loss.cluster.servers.iter().for_each(|server| _ = server.snapshot().wait().expect("a snapshot"));
    loss.cluster.stop();
    loss.cluster.servers.extend(loss.others.iter().map(|folder| open(folder)));
    count(&loss.cluster.servers[0], "later", 2 * ANSWERED);
    // A new leader begins at the end of its log, which proves nothing.
    loss.cluster.servers[0].hand_over(None).wait().expect("a majority runs");

    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn the_first_start_of_an_earlier_release_leaves_a_proof() {
    let mut loss = Loss::new(|_| ());
    _ = fs::remove_file(loss.keeper.join("last-applied"));
    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn the_cluster_can_replace_the_server_instead() {
    let mut loss = Loss::new(|_| ());
    loss.expect_halt();

    let (keeper, member) = (open(&loss.keeper), loss.cluster.servers[0].clone());
    crate::line(&loss.cluster.folder, 4);
    raftarium::join(loss.cluster.server(4), &member.servers().wait().expect("it runs")).expect("a new server");
    let new = open(&loss.cluster.server(4));
    member.replace(keeper.id(), 4, new.me().clone()).wait().expect("a majority runs");
    assert_eq!(new.apply("later".into()).wait(), Ok(3));
    loss.cluster.servers.extend([keeper, new]);
}

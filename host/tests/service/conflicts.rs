//! A majority that has lost answered commands meets the last server that has them.

use std::fs;
use std::path::{Path, PathBuf};

use raftarium::{Error, Raft, Status};
use raftarium_kit::{copy, until, wait_for};

use crate::{Cluster, Counters, crash, options};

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

    /// Restarts the running servers gracefully. Afterwards, they have no entries from before their snapshots.
    fn restart(&mut self) {
        self.cluster.stop();
        self.cluster.servers.extend(self.others.iter().map(|folder| open(folder)));
    }

    /// Starts a fourth server, which is no member yet.
    fn join(&self) -> Raft<Counters> {
        crate::line(&self.cluster.folder, 4);
        let servers = self.cluster.servers[0].servers().wait().expect("it runs");
        raftarium::join(self.cluster.server(4), &servers).expect("a new server");
        open(&self.cluster.server(4))
    }

    /// Starts the third server, and checks that it halts alone.
    fn expect_halt(&mut self) {
        let keeper = open(&self.keeper);
        let problem = until("the server reports the conflict", || {
            status(&keeper).problems.into_iter().find(|problem| problem.kind == "halted")
        });
        assert!(problem.text.contains("`recover FOLDER`"), "{}", problem.text);
        assert!(problem.text.ends_with("fencing tokens can repeat"), "{}", problem.text);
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
    loss.restart();
    count(&loss.cluster.servers[0], "later", 2 * ANSWERED);
    // A new leader begins at the end of its log, which proves nothing.
    loss.cluster.servers[0].hand_over(None).wait().expect("a majority runs");

    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn a_snapshot_beyond_the_lost_commands_replaces_no_applied_entry() {
    for before_kill in [|_: &Raft<Counters>| (), |server: &Raft<Counters>| _ = server.snapshot().wait()] {
        let mut loss = Loss::new(before_kill);
        count(&loss.cluster.servers[0], "later", 2 * ANSWERED);
        loss.restart();
        // The next snapshot begins with a log that no longer shows where the histories part.
        count(&loss.cluster.servers[0], "later", 1);
        loss.restart();

        loss.expect_halt();
        loss.expect_recovery();
    }
}

#[test]
fn a_leader_that_got_its_state_from_a_snapshot_shows_the_conflict_after_a_crash() {
    let mut loss = Loss::new(|_| ());
    count(&loss.cluster.servers[0], "later", 2 * ANSWERED);
    loss.restart();

    let new = loss.join();
    loss.cluster.servers[0].add(4, new.me().clone()).wait().expect("a majority runs");
    assert!(status(&new).snapshot > 2 * ANSWERED);
    crash(&new, &loss.cluster.server(4));
    loss.cluster.servers.push(open(&loss.cluster.server(4)));
    until("the new server leads", || loss.cluster.servers[0].hand_over(Some(4)).wait().ok());

    loss.expect_halt();
    loss.expect_recovery();
}

#[test]
fn a_server_that_has_only_missed_some_terms_takes_the_snapshot() {
    let mut cluster = Cluster::start();
    count(&cluster.servers[2], "n", 1);
    cluster.servers.remove(2).stop().wait().expect("it stops");
    for _ in 0..2 {
        count(&cluster.servers[0], "n", 2);
        cluster.stop();
        cluster.servers.extend([1, 2].map(|id| open(&cluster.server(id))));
    }

    cluster.servers.push(open(&cluster.server(3)));
    assert_eq!(cluster.servers[2].read(|counters, _| counters.0["n"]).wait(), Ok(5));
}

#[test]
fn the_halt_is_the_first_problem_and_no_other_remedy_contradicts_it() {
    let mut loss = Loss::new(|_| ());
    let keeper = open(&loss.keeper);
    let about_keeper = |status: &Status| {
        let problems = status.problems.iter().filter(|problem| problem.server == keeper.id());
        Vec::from_iter(problems.map(|problem| problem.kind.clone()))
    };
    let own = until("it halts", || Some(status(&keeper)).filter(|it| it.halted.is_some() && it.leader.is_none()));
    assert_eq!((own.problems.len(), about_keeper(&own)), (1, vec!["halted".into()]));

    let leader = || status(&loss.cluster.servers[loss.cluster.leader()]);
    let waiting = until("the leader has long had no answer", || {
        let is_silent = |it: &Status| it.members.iter().any(|it| it.id == keeper.id() && it.silent_ms > Some(3_000));
        Some(leader()).filter(|it| is_silent(it) && it.halted_members == [keeper.id()])
    });
    assert_eq!((waiting.problems[0].kind.as_str(), about_keeper(&waiting)), ("halted", vec!["halted".into()]));
    assert!(!waiting.to_string().contains("silent"), "{waiting}");

    // The remedy begins with a stop.
    keeper.stop().wait().expect("it stops");
    let silent = until("it is silent", || leader().problems.into_iter().find(|problem| problem.kind == "silent"));
    assert!(silent.text.contains("had halted") && !silent.text.contains("Start it"), "{}", silent.text);
    loss.cluster.stop();
}

#[test]
fn the_halted_server_refuses_a_backup() {
    let loss = Loss::new(|_| ());
    let keeper = open(&loss.keeper);
    // After `Error::Stopped`, the command `backup` would ask another server.
    let refusal = keeper.backup().wait();
    assert!(matches!(&refusal, Err(Error::Refused(why)) if why.contains("copy its folder")), "{refusal:?}");
    keeper.stop().wait().expect("it stops");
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
    let new = loss.join();
    member.replace(keeper.id(), 4, new.me().clone()).wait().expect("a majority runs");
    assert_eq!(new.apply("later".into()).wait(), Ok(3));
    loss.cluster.servers.extend([keeper, new]);
}

//! The problems that real servers report in their status and in their metrics.

use raftarium::{Raft, Status};
use raftarium_kit::{copy, until, wait_for};

use crate::{Cluster, Counters, options};

fn status(server: &Raft<Counters>) -> Status {
    server.status().wait().expect("it runs")
}

fn reports(status: &Status, kind: &str, server: u64) -> bool {
    status.problems.iter().any(|problem| problem.kind == kind && problem.server == server)
}

/// Returns the row of a member in the table of `status`.
fn row(status: &Status, id: u64) -> String {
    let table = status.to_string();
    table.lines().find(|line| line.starts_with(&format!("S{id} "))).expect("it is a member").into()
}

#[test]
fn a_dead_former_leader_is_silent_until_it_returns() {
    let mut cluster = Cluster::start();
    let dead = cluster.servers.remove(cluster.leader());
    dead.stop().wait().expect("it stops");
    // After a crash, the next leader never hears from the dead server. Two more handovers give the same situation.
    for server in &cluster.servers {
        server.hand_over(Some(server.id())).wait().expect("a majority runs");
    }

    let metrics = until("the leader reports the dead server", || {
        let leader = &cluster.servers[cluster.leader()];
        let (status, metrics) = (status(leader), leader.metrics().wait().expect("it runs"));
        let is_counted = metrics.contains("raftarium_problems{kind=\"silent\"} 1\n");
        let has_silence = status.members.iter().any(|member| member.id == dead.id() && member.silent_ms >= Some(1_000));
        (reports(&status, "silent", dead.id()) && has_silence && is_counted).then_some(metrics)
    });
    assert!(metrics.contains(&format!("raftarium_member_silent_seconds{{server=\"{}\"}} ", dead.id())), "{metrics}");
    assert!(metrics.contains("raftarium_problems{kind=\"lost_data\"} 0\n"), "{metrics}");

    cluster.servers.push(options().open(cluster.server(dead.id())).expect("it starts"));
    wait_for("a leader reports no silent member", || {
        let status = status(&cluster.servers[cluster.leader()]);
        status.leader == Some(status.id) && status.problems.iter().all(|problem| problem.kind != "silent")
    });
}

/// Starts a follower from a copy of its folder that lacks an acknowledged entry. Returns the cluster, the follower's number and
/// the leader's status, or `None` if an election intervenes. A new leader doesn't know what the follower has acknowledged.
fn roll_back_follower() -> Option<(Cluster, u64, Status)> {
    let mut cluster = Cluster::start();
    let place = cluster.leader();
    let leader = cluster.servers[place].clone();
    let (term, follower) = (status(&leader).term, cluster.servers.remove((place + 1) % 3));
    let (id, folder, older) = (follower.id(), cluster.server(follower.id()), cluster.folder.join("older"));
    follower.stop().wait().expect("it stops");
    copy(&folder, &older);

    let follower = options().open(&folder).expect("it starts");
    leader.apply("n".into()).wait().expect("a majority runs");
    wait_for("all followers have acknowledged the command", || {
        let status = status(&leader);
        status.term != term || status.members.iter().all(|member| member.behind == Some(0))
    });
    follower.stop().wait().expect("it stops");
    cluster.servers.push(options().open(&older).expect("it starts"));

    let status = until("the leader reports the loss", || {
        Some(status(&leader)).filter(|status| status.term != term || reports(status, "lost_data", id))
    });
    (status.term == term).then_some((cluster, id, status))
}

#[test]
fn a_follower_from_an_older_copy_has_lost_data() {
    let (_, id, status) = until("a leader stays in office", roll_back_follower);

    assert!(!row(&status, id).contains("up to date"), "{status}");
    let problem = status.problems.iter().find(|problem| problem.kind == "lost_data").expect("it is reported");
    assert!(status.to_string().contains(&problem.text), "{status}");
}

#[test]
fn lost_data_outlasts_its_leader_and_restarts() {
    let (mut cluster, id, leader) = until("a leader stays in office", roll_back_follower);
    wait_for("all servers know of the loss", || cluster.servers.iter().all(|it| reports(&status(it), "lost_data", id)));
    cluster.stop();

    let healthy = (1..=3).find(|other| ![id, leader.id].contains(other)).expect("a third server");
    let folders = [cluster.server(healthy), cluster.folder.join("older")];
    cluster.servers.extend(folders.map(|folder| options().open(folder).expect("it starts")));
    assert!(reports(&status(&cluster.servers[cluster.leader()]), "lost_data", id));
}

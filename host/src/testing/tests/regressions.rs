//! Rare situations that random seeds seldom reach. Each script asserts that its situation has occurred.

use std::time::Duration;

use super::{Sum, THREE, run, status, write};
use crate::error::Error;
use crate::status::{Member, ProblemKind, Status};
use crate::sys::simulated::{self, MachineId};
use crate::testing::clients::label;
use crate::testing::cluster::{Checked, Cluster, SOON, Shape};
use crate::testing::operator::put;

fn member(status: &Status, id: MachineId) -> &Member {
    status.members.iter().find(|member| member.id == id).expect("it is a member")
}

#[test]
fn a_late_reply_does_not_count_a_dead_server_for_a_change() {
    run::<Sum>(THREE, |cluster, roles| {
        let (leader, dead, other) = (roles.leader, roles.followers[0], roles.followers[1]);
        let is_silent = |status: &Status| member(status, dead).silent_ms >= Some(1_000);

        // A follower dies while the network is still repeating its last reply, which arrives more than a second later.
        simulated::with(|world| world.network.cuts.insert((dead, leader)));
        cluster.pass(Duration::from_millis(100))?;
        cluster.kill(dead, |_| ());
        cluster.until(leader, SOON, "miss the dead server", is_silent)?;
        cluster.end_faults()?;
        cluster.until(leader, SOON, "get the late reply", |status| !is_silent(status))?;

        // The operator gives the other follower a wrong address. Without the dead server, that would cost the majority.
        put(leader, "/server", cluster.machines[&other].line.replacen(":", "9:", 1));
        let _ = cluster.command(leader, "add FOLDER /server", Duration::from_secs(2));

        assert_eq!(member(&status(cluster, leader), other).address, cluster.machines[&other].address);
        write(cluster, leader)
    });
}

/// Silences each link that becomes idle within a second. Returns how many of these links the leader had opened.
fn silence_idle_links(cluster: &mut Cluster, leader: MachineId) -> Checked<usize> {
    let mut count = 0;
    for _ in 0..10 {
        cluster.pass(Duration::from_millis(100))?;
        let openers = simulated::with(|world| world.silence_idle(Duration::from_millis(300)));
        count += openers.iter().filter(|opener| **opener == leader).count();
    }
    Ok(count)
}

#[test]
fn an_idle_link_that_falls_silent_is_replaced() {
    run::<Sum>(THREE, |cluster, roles| {
        // The links of the start become idle first, so that only those of the large command are counted.
        silence_idle_links(cluster, roles.leader)?;
        cluster.send_large_to(roles.leader)?;
        let silenced = silence_idle_links(cluster, roles.leader)?;
        assert_eq!(silenced, roles.followers.len(), "the link for urgent heartbeats to each follower is silent");

        cluster.pass(Duration::from_secs(5))?;
        cluster.send_large_to(roles.leader)
    });
}

#[test]
fn a_postponed_snapshot_follows_soon() {
    const SNAPSHOT_AFTER: u64 = 30;
    run::<Sum>(Shape { snapshot_after: SNAPSHOT_AFTER, ..THREE }, |cluster, roles| {
        let (leader, flipped, absent) = (roles.leader, roles.followers[0], roles.followers[1]);

        // Two voters have different data while the third one is down, so both postpone their snapshots.
        cluster.all_serve()?;
        cluster.stop(absent)?;
        cluster.server(flipped).expect("it runs").served.flip(1)(SOON);
        write(cluster, leader)?;
        cluster.expect_problem(ProblemKind::Differs, leader)?;
        (0..SNAPSHOT_AFTER).try_for_each(|_| write(cluster, leader))?;

        // The node repeats its request after 6, 18, 42 and 90 s, so the dispute ends long before the next request.
        cluster.pass(Duration::from_secs(45))?;
        assert_eq!(status(cluster, leader).snapshot, 0, "the snapshot is postponed");
        cluster.start(absent)?;
        cluster.until(leader, SOON, "win the dispute", |status| !status.reports(ProblemKind::Differs, leader))?;

        cluster.until(leader, Duration::from_millis(500), "take its snapshot", |status| status.snapshot > 0)
    });
}

#[test]
fn a_follower_from_an_older_copy_gets_no_replies_to_earlier_requests() {
    run::<Sum>(THREE, |cluster, roles| {
        assert!(cluster.roll_back(roles.followers[0])?, "the follower runs with the older copy");

        // The leader has kept the replies of the follower's previous start. The client checks that the answer is its own.
        let server = cluster.server(roles.followers[0]).expect("it runs");
        server.apply(label(&mut cluster.dice)).map_err(|why| why.to_string())
    });
}

#[test]
fn a_condition_ends_with_its_server() {
    run::<Sum>(THREE, |cluster, roles| {
        // The client keeps its handle of the server.
        let server = cluster.server(roles.followers[0]).expect("it runs");
        let condition = server.served.wait_until(u64::MAX);
        server.read().expect("the server has a leader");
        cluster.pass(Duration::from_millis(100))?;
        assert_eq!(status(cluster, server.id).waiting, 0, "the condition has seen the state, and waits for a change");

        cluster.kill(server.id, |_| ());

        let end = condition(SOON).map(Result::err);
        assert!(matches!(end, Some(Some(Error::Stopped(_)))), "{end:?}");
        Ok(())
    });
}

#[test]
fn a_stop_during_a_dispute_keeps_the_log() {
    run::<Sum>(THREE, |cluster, roles| {
        let (leader, flipped, absent) = (roles.leader, roles.followers[0], roles.followers[1]);
        cluster.all_serve()?;
        cluster.stop(absent)?;
        cluster.server(flipped).expect("it runs").served.flip(1)(SOON);
        write(cluster, leader)?;
        cluster.expect_problem(ProblemKind::Differs, leader)?;

        cluster.stop(leader)?;
        [leader, absent].into_iter().try_for_each(|id| cluster.start(id))?;
        assert_eq!(status(cluster, leader).snapshot, 0);
        assert!(status(cluster, absent).snapshot > 0, "it has stopped before the dispute");
        Ok(())
    });
}

//! The plans of `raftarium-ops`, carried out in a simulated cluster while servers crash.
//!
//! `RAFTARIUM_SEEDS=0..10000 cargo test --release -p raftarium-tests --test together plans` runs more of them.

use raftarium_ops::{ClusterStatus, ServerStatus, Step};
use raftarium_sim::core::{Membership, NodeId, random};
use raftarium_sim::swarm::operator::Goal;
use raftarium_sim::swarm::rehearsal::Rehearsal;

const SERVERS: u64 = 6;

fn pick(seed: u64, what: u64, below: u64) -> u64 {
    random::mix(seed.wrapping_mul(1_000_003) ^ what) % below
}

fn members(bits: u64) -> Membership {
    let ids = (0..SERVERS).filter(|bit| bits & 1 << bit != 0).map(|bit| NodeId(bit + 1));
    Membership::new(ids).expect("voters")
}

/// Carries out a plan between two random memberships. If it promises to survive the crash of a server, one crashes.
fn replace(seed: u64) {
    let all = (1 << SERVERS) - 1;
    let (now, wanted) = (members(pick(seed, 1, all) + 1), members(pick(seed, 2, all) + 1));
    let servers = (1..=SERVERS).map(|id| ServerStatus::new(NodeId(id), ""));
    let plan = ClusterStatus::new(now.clone(), servers).plan(&wanted).expect("all servers are up");
    let crashes = u32::from(plan.spare > 0);
    let rehearsed =
        Rehearsal { members: now, goal: Goal::Members(wanted), down: vec![], crashes }.run(seed).expect("valid");
    assert!(rehearsed.done, "seed {seed}, {plan:?}: {:?}", rehearsed.steps);
    assert_eq!(rehearsed.broken, None, "seed {seed}");
}

#[test]
fn every_plan_keeps_the_cluster_working_while_a_server_crashes() {
    raftarium_kit::seeds(0..150).for_each(replace);
}

#[test]
fn a_rehearsal_without_a_spare_server_shows_the_danger() {
    let (now, wanted) = (members(0b11), members(0b101));
    let runs = (0..20).map(|seed| {
        let rehearsal =
            Rehearsal { members: now.clone(), goal: Goal::Members(wanted.clone()), down: vec![], crashes: 1 };
        rehearsal.run(seed).expect("valid")
    });
    let stopped = runs.filter(|rehearsed| !rehearsed.done).count();
    assert!((1..20).contains(&stopped), "{stopped}");
}

#[test]
fn all_servers_restart_while_one_crashes() {
    for seed in 0..30 {
        let (members, all) = (members(0b1_1111), (1..=5).map(NodeId).collect());
        let rehearsal = Rehearsal { members, goal: Goal::Restarts(all), down: vec![], crashes: 1 };
        let rehearsed = rehearsal.run(seed).expect("valid");
        assert!(rehearsed.done && rehearsed.broken.is_none(), "seed {seed}: {:?}", rehearsed.steps);
        let restarts = rehearsed.steps.iter().filter(|taken| matches!(taken.step, Step::Restart(_)));
        assert_eq!(restarts.count(), 5, "seed {seed}: {:?}", rehearsed.steps);
    }
}

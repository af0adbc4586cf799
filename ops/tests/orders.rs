//! Compares plans with every other order of their changes: all clusters of up to five voters in three zones, with any
//! set of dead servers.

use std::ops::RangeInclusive;

use raftarium_core::{Membership, NodeId};
use raftarium_ops::{ClusterStatus, ServerStatus, Step};

const ZONES: [&str; 3] = ["a", "b", "c"];

/// A voter, and the operator's wish for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Voter {
    zone: usize,
    is_dead: bool,
    wish: Wish,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Wish {
    Stay,
    Leave,
    /// A new server in the same zone replaces it.
    ReplaceHere,
    /// A new server in the next zone replaces it.
    ReplaceThere,
}

/// Returns all voters of one kind each. Servers of the same kind are interchangeable.
fn kinds() -> Vec<Voter> {
    let wishes = [Wish::Stay, Wish::Leave, Wish::ReplaceHere, Wish::ReplaceThere];
    let zones = (0..3).flat_map(|zone| [false, true].map(|is_dead| (zone, is_dead)));
    zones.flat_map(|(zone, is_dead)| wishes.map(|wish| Voter { zone, is_dead, wish })).collect()
}

/// Calls `check` for all clusters of up to `left` more voters, each once.
fn each_cluster(kinds: &[Voter], left: usize, voters: &mut Vec<Voter>, check: &mut impl FnMut(&[Voter])) {
    if !voters.is_empty() {
        check(voters);
    }
    for first in (0..kinds.len()).filter(|_| left > 0) {
        voters.push(kinds[first]);
        each_cluster(&kinds[first..], left - 1, voters, check);
        voters.pop();
    }
}

/// The servers of a test. A set of servers is a number with one bit for each of them.
struct Servers {
    count: usize,
    alive: u32,
    /// The servers in each zone.
    zones: [u32; 3],
}

impl Servers {
    fn new(servers: &[ServerStatus]) -> Self {
        let set = |test: &dyn Fn(&ServerStatus) -> bool| {
            servers.iter().zip(0..).filter(|(server, _)| test(server)).map(|(_, bit)| 1 << bit).sum()
        };
        let zones = ZONES.map(|zone| set(&|server| server.zone == zone));
        Self { count: servers.len(), alive: set(&|server| server.reachable), zones }
    }

    /// Returns the safety of a cluster with these voters: the number of servers that may fail, and minus the number of
    /// zones that may not. `None` if writes stop.
    fn safety(&self, voters: u32) -> Option<(u32, i32)> {
        let needed = voters.count_ones() / 2 + 1;
        let alive = voters & self.alive;
        let fatal = self.zones.into_iter().filter(|zone| (alive & !zone).count_ones() < needed).count();
        Some((alive.count_ones().checked_sub(needed)?, -(fatal as i32)))
    }

    /// Returns the safest worst moment between `from` and `to`, by trying all orders.
    fn best(&self, from: u32, to: u32) -> Option<(u32, i32)> {
        const SAFE: (u32, i32) = (u32::MAX, 0);
        let mut known = vec![None; 1 << self.count];
        known[from as usize] = Some(SAFE);
        let mut open = vec![from];
        while let Some(set) = open.pop() {
            let here = known[set as usize].expect("a reached set");
            for bit in (0..self.count).map(|place| 1 << place).filter(|bit| (set ^ to) & bit != 0) {
                let next = set ^ bit;
                let Some(safety) = (if next == to { Some(SAFE) } else { self.safety(next) }) else { continue };
                let safety = Some(safety.min(here));
                if safety > known[next as usize] {
                    known[next as usize] = safety;
                    open.push(next);
                }
            }
        }
        known[to as usize]
    }
}

#[test]
fn no_order_has_a_safer_worst_moment() {
    assert!(compare_orders(1..=3) > 0);
}

#[test]
#[ignore = "slow"]
fn no_order_has_a_safer_worst_moment_in_larger_clusters() {
    let plans = compare_orders(4..=5);
    assert!(plans > 10_000, "{plans}");
}

/// Compares the plan of each cluster with so many voters with all other orders. Returns the number of plans.
fn compare_orders(sizes: RangeInclusive<usize>) -> usize {
    let mut plans = 0;
    each_cluster(&kinds(), *sizes.end(), &mut Vec::new(), &mut |voters| {
        // The zones are interchangeable, so the first voter can be in zone a, and no zone can have more voters.
        let count = |zone| voters.iter().filter(|voter| voter.zone == zone).count();
        if !sizes.contains(&voters.len()) || voters[0].zone != 0 || count(0) < count(1).max(count(2)) {
            return;
        }
        let new = voters.iter().filter_map(|voter| match voter.wish {
            Wish::Stay | Wish::Leave => None,
            Wish::ReplaceHere => Some((voter.zone, false)),
            Wish::ReplaceThere => Some(((voter.zone + 1) % 3, false)),
        });
        let all = voters.iter().map(|voter| (voter.zone, voter.is_dead)).chain(new).zip(1..);
        let status = |((zone, is_dead), id): ((usize, bool), u64)| ServerStatus {
            reachable: !is_dead,
            ..ServerStatus::new(NodeId(id), ZONES[zone])
        };
        let status: Vec<_> = all.map(status).collect();
        let servers = Servers::new(&status);
        let from = (1 << voters.len()) - 1;
        let stay = (0..voters.len()).filter(|&place| voters[place].wish == Wish::Stay).map(|place| 1 << place);
        let to = stay.sum::<u32>() | ((1 << servers.count) - 1) & !from;
        let members = |set: u32| (0..10).filter(move |bit| set & 1 << bit != 0).map(|bit| NodeId(bit + 1));
        let (Ok(now), Ok(wanted)) = (Membership::new(members(from)), Membership::new(members(to))) else { return };
        let cluster = ClusterStatus::new(now, status);
        let possible = servers.safety(from).is_some() && servers.safety(to).is_some();
        let Ok(plan) = cluster.plan(&wanted) else {
            assert!(!possible, "{cluster:?}");
            return;
        };
        plans += 1;
        let (mut set, mut worst) = (from, (u32::MAX, 0));
        for step in &plan.steps {
            match *step {
                Step::Promote(id) | Step::Remove(id) => set ^= 1 << (id.0 - 1),
                _ => continue,
            }
            if set != to {
                worst = worst.min(servers.safety(set).expect("writes go on"));
            }
        }
        assert_eq!((set, Some(worst)), (to, servers.best(from, to)), "{cluster:?}: {plan:?}");
    });
    plans
}

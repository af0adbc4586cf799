//! Random schedules: hosts take several inputs before they poll, disks are slow, and old messages come back. After each
//! step, `harness::safety` checks the paper's guarantees. At the end, all servers must agree.
//!
//! `RAFTARIUM_SEEDS=0..100000 cargo test --release -p raftarium-core --test behaviour schedules` runs more of them.

use core::num::NonZeroU64;
use std::panic::catch_unwind;

use raftarium_core::{Change, Message, Node, NodeId, ReadMode, Role, Settings, Transition, random};
use raftarium_kit::{Part, Random, test_in_two_parts};

use crate::harness::Cluster;

const STEPS: u32 = 1_500;

struct Schedule {
    dice: Random,
    cluster: Cluster,
    /// The number of voters and joiners.
    size: u64,
    joiners: u64,
    leases: bool,
    /// Copies of messages that arrive much later.
    old: Vec<Message>,
}

impl Schedule {
    fn new(seed: u64) -> Self {
        let mut dice = Random::chained(random::draw(&[seed, 7]));
        let (voters, joiners) = (dice.choose(&[3, 3, 4, 5]), dice.below(3));
        // Without PreVote and stickiness, a removed server disturbs the others for ever (§4.2.3 of the dissertation).
        let plain = dice.one_in(4) && joiners == 0;
        let leases = dice.one_in(4) && !plain;
        let settings = Settings {
            max_append_entries: 1 + dice.below(4) as u32,
            max_in_flight_appends: 1 + dice.below(4) as u32,
            snapshot_after_entries: NonZeroU64::new(2 + dice.below(12)),
            keep_compacted_entries: dice.choose(&[0, 0, 3, 500]),
            leases,
            seed,
            ..if plain { Settings::plain() } else { Settings::default() }
        };
        let mut cluster = Cluster::with_joiners(voters, joiners, |_, of_server| *of_server = settings.clone());
        cluster.chunk_size = dice.choose(&[16, 40, 64, 4_000]);
        Self { dice, cluster, size: voters + joiners, joiners, leases, old: vec![] }
    }

    fn server(&mut self) -> u64 {
        1 + self.dice.below(self.size)
    }

    /// Takes one of 100 random actions, or none if that action is impossible now.
    fn step(&mut self, step: u32) {
        let (kind, number) = (self.dice.below(100), self.server());
        if step.is_multiple_of(10) && self.cluster.is_up(number) {
            assert_resumes(self.cluster.node(number));
        }
        match kind {
            0..=54 => return self.deliver(),
            55..=56 if !self.old.is_empty() => {
                let place = self.dice.below(self.old.len() as u64) as usize;
                return self.cluster.wire.insert(0, self.old.swap_remove(place));
            }
            57..=59 => return self.wake_next(),
            60 if self.dice.one_in(5) && !self.cluster.is_up(number) => return self.cluster.restart(number),
            61 if self.cluster.server(number).disk.held && !self.cluster.is_up(number) => {
                self.cluster.server_mut(number).disk.held = false;
            }
            _ => {}
        }
        let (dice, cluster) = (&mut self.dice, &mut self.cluster);
        if !cluster.is_up(number) {
            return;
        }
        // A request may be refused. The harness checks the answers.
        match kind {
            60 if dice.one_in(5) => cluster.crash(number),
            61 if cluster.server(number).disk.held => cluster.release_disk(number),
            61 => cluster.hold_disk(number),
            62..=76 => cluster.run(number),
            77..=81 => cluster.serve_some(number, dice.below(4) as usize),
            82..=84 => _ = cluster.write_one(number),
            85..=93 => _ = cluster.propose(cluster.leader().unwrap_or(number), &format!("{step}")),
            94 if cluster.node(number).role() == Role::Follower => _ = cluster.try_forward(number, &format!("{step}")),
            95 => {
                _ = cluster.read(number, if self.leases && dice.one_in(2) { ReadMode::Lease } else { ReadMode::Quorum })
            }
            96 if dice.one_in(16) => _ = cluster.lose_state(number),
            97 if dice.one_in(4) => _ = cluster.transfer(number, 1 + dice.below(self.size)),
            98 => {
                let node = cluster.node(number);
                let (base, applied) = (node.log().snapshot().index.0, node.applied_index().0);
                if applied > base && !node.waits_for_snapshot() {
                    let _ = cluster.compact(number, base + 1 + dice.below(applied - base));
                }
            }
            99 if self.joiners > 0 => {
                let node = NodeId(number);
                let changes =
                    [Change::AddVoter(node), Change::AddVoter(node), Change::AddLearner(node), Change::Remove(node)];
                let other = Change::AddVoter(NodeId(1 + dice.below(self.size)));
                let changes = [dice.choose(&changes), other];
                if let Some(leader) = cluster.leader() {
                    let _ = cluster.change(leader, &changes[..1 + dice.below(2) as usize], Transition::Auto);
                }
            }
            _ => {}
        }
    }

    /// Delivers a message, mostly the oldest. Its receiver may accept more messages before its host polls.
    fn deliver(&mut self) {
        let (dice, cluster) = (&mut self.dice, &mut self.cluster);
        if cluster.wire.is_empty() {
            return;
        }
        let place = if dice.one_in(4) { dice.below(cluster.wire.len().min(12) as u64) } else { 0 };
        let message = cluster.wire.remove(place as usize);
        if dice.one_in(12) && self.old.len() < 40 {
            self.old.push(message.clone());
        }
        let to = message.to.0;
        if dice.one_in(30) || !cluster.is_up(to) {
            return;
        }
        cluster.input(to, |node, now| node.receive(now, message)).expect("servers accept what servers send");
        if dice.one_in(3) {
            cluster.run(to);
        }
    }

    /// Advances the clock to the next deadline and wakes that server.
    fn wake_next(&mut self) {
        let up = (1..=self.size).filter(|&number| self.cluster.is_up(number));
        let next = up.filter_map(|number| Some((self.cluster.node(number).deadline()?.at, number))).min();
        if let Some((at, number)) = next {
            self.cluster.now = self.cluster.now.max(at);
            self.cluster.step(number, Node::wake);
        }
    }

    /// Ends all faults. Soon after, all members must have the same log and the same state.
    fn recover(mut self) {
        let cluster = &mut self.cluster;
        for number in 1..=self.size {
            cluster.server_mut(number).disk.held = false;
            if cluster.is_up(number) { cluster.run(number) } else { cluster.restart(number) }
        }
        cluster.pass(6_000);
        let leader = cluster.leader().expect("a leader, 6 s after the last fault");
        cluster.propose(leader, "last").expect("it leads");
        cluster.pass(3_000);
        let members = cluster.node(leader).membership().clone();
        for number in (1..=self.size).filter(|&number| members.has(NodeId(number))) {
            assert_eq!(cluster.commit(number), cluster.commit(leader), "S{number} stays behind S{leader}");
            // A server that has lost its state may wait for ever if all others have lost theirs, too.
            if [number, leader].iter().all(|&number| !cluster.node(number).waits_for_snapshot()) {
                cluster.assert_states_equal(&[number, leader]);
            }
        }
    }
}

/// Checks that a node can continue from its checkpoint, if it has one now.
fn assert_resumes(node: &Node) {
    let Some(checkpoint) = node.checkpoint() else { return };
    let resumed = checkpoint.resume(node.config().clone(), node.log().entries().to_vec());
    let resumed = resumed.unwrap_or_else(|why| panic!("{why}: {:?}", node.checkpoint()));
    assert_eq!((resumed.checkpoint(), resumed.status()), (node.checkpoint(), node.status()));
}

fn servers_agree_after_any_schedule(part: Part) {
    let fails = |&seed: &u64| {
        let run = || {
            let mut schedule = Schedule::new(seed);
            (0..STEPS).for_each(|step| schedule.step(step));
            schedule.recover();
        };
        let failed = catch_unwind(run).is_err();
        if failed {
            eprintln!(
                "replay it: RAFTARIUM_SEEDS={seed}..{} cargo test -p raftarium-core --test behaviour schedules",
                seed + 1
            );
        }
        failed
    };
    let failed: Vec<_> = part.seeds(0..300, 30).filter(fails).take(8).collect();
    assert_eq!(failed, [0; 0], "the seeds that failed, at most 8");
}
test_in_two_parts!(servers_agree_after_any_schedule);

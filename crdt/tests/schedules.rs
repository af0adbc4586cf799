//! Random schedules with partitions, lost, repeated and late messages, and restarts.
//!
//! `RAFTARIUM_SEEDS=0..100000 cargo test --release -p raftarium-crdt` runs more of them.

use std::collections::BTreeSet;

use crdts::{CmRDT, CvRDT};
use raftarium_crdt::{Acknowledgement, Counter, Id, Join, Map, Message, Replica, Set, Stock};
use raftarium_kit::{Part, Random, test_in_two_parts};

const REPLICAS: u64 = 4;
const TICKETS: u64 = 12;

/// One value of each type.
#[derive(Clone, Debug, Default, PartialEq)]
struct All {
    counter: Counter,
    stock: Stock,
    set: Set<u64>,
    map: Map<u64, u64>,
}

impl Join for All {
    fn join(&mut self, other: &Self) {
        self.counter.join(&other.counter);
        self.stock.join(&other.stock);
        self.set.join(&other.set);
        self.map.join(&other.map);
    }

    fn news(&self, other: &Self) -> Self {
        Self {
            counter: self.counter.news(&other.counter),
            stock: self.stock.news(&other.stock),
            set: self.set.news(&other.set),
            map: self.map.news(&other.map),
        }
    }
}

enum Packet {
    Changes(Box<Message<All>>),
    Answer(Acknowledgement),
}

struct World {
    replicas: Vec<Replica<All>>,
    packets: Vec<Packet>,
    /// The tickets that were sold.
    sold: u64,
    /// The same sum without any replication.
    sum: i128,
}

impl World {
    fn deliver(&mut self, packet: &Packet) {
        match packet {
            Packet::Changes(message) => {
                let answer = self.replicas[message.to as usize].receive(message);
                self.packets.push(Packet::Answer(answer));
            }
            Packet::Answer(answer) => self.replicas[answer.to as usize].acknowledge(*answer),
        }
    }

    fn act(&mut self, dice: &mut Random) {
        let id: Id = dice.below(REPLICAS);
        let replica = &mut self.replicas[id as usize];
        let state = replica.state();
        let mut change = All::default();
        match dice.below(6) {
            0 => {
                let by = dice.below(9) as i64 - 4;
                self.sum += i128::from(by);
                change.counter = state.counter.add(id, by);
            }
            1 => {
                let Ok(taken) = state.stock.take(id, 1) else { return };
                self.sold += 1;
                change.stock = taken;
            }
            2 => change.stock = state.stock.give(id, dice.below(REPLICAS), 1).unwrap_or_default(),
            3 => change.set = state.set.add(id, dice.below(5)),
            4 => change.set = state.set.remove(&dice.below(5)),
            _ => change.map = state.map.set(id, dice.below(3), dice.below(4).checked_sub(1)),
        }
        replica.change(&change);
    }

    fn states(&self) -> impl Iterator<Item = &All> {
        self.replicas.iter().map(Replica::state)
    }
}

fn play(seed: u64) {
    let mut dice = Random::new(seed);
    let start = All { stock: Stock::new((0..REPLICAS).map(|id| (id, TICKETS / REPLICAS))), ..All::default() };
    let replicas = (0..REPLICAS).map(|id| Replica::new(id, 1, start.clone())).collect();
    let mut world = World { replicas, packets: vec![], sold: 0, sum: 0 };
    let mut boots = 1;
    for _ in 0..dice.below(150) {
        match dice.below(10) {
            0..=3 => world.act(&mut dice),
            4..=5 => {
                let (from, to) = (dice.below(REPLICAS), dice.below(REPLICAS));
                let message = world.replicas[from as usize].message(to);
                world.packets.push(Packet::Changes(message.into()));
            }
            6..=8 if !world.packets.is_empty() => {
                // Packets overtake each other. Some arrive twice, and some never.
                let place = dice.index(world.packets.len());
                let packet = world.packets.swap_remove(place);
                match dice.below(5) {
                    0 => {}
                    1 => {
                        world.deliver(&packet);
                        world.packets.push(packet);
                    }
                    _ => world.deliver(&packet),
                }
            }
            9 if dice.below(5) == 0 => {
                let id = dice.below(REPLICAS);
                boots += 1;
                let state = world.replicas[id as usize].state().clone();
                world.replicas[id as usize] = Replica::new(id, boots, state);
            }
            _ => {}
        }
        let left = world.states().map(|state| state.stock.left()).min().expect("replicas");
        assert!(world.sold <= TICKETS && left + world.sold >= TICKETS, "seed {seed}: {} sold", world.sold);
    }
    // The partition ends. Old packets still arrive.
    for _ in 0..3 {
        for from in 0..REPLICAS {
            for to in (0..REPLICAS).filter(|to| *to != from) {
                let message = world.replicas[from as usize].message(to);
                world.deliver(&Packet::Changes(message.into()));
            }
            while let Some(packet) = world.packets.pop() {
                world.deliver(&packet);
            }
        }
    }
    let last = world.states().next().expect("replicas").clone();
    assert!(world.states().all(|state| *state == last), "seed {seed}: {:#?}", world.states().collect::<Vec<_>>());
    assert_eq!((last.counter.value(), last.stock.left()), (world.sum, TICKETS - world.sold), "seed {seed}");
    let quiet = (0..REPLICAS).all(|to| world.replicas[0].message(to).changes.is_none() || to == 0);
    assert!(quiet, "seed {seed}: nothing is left to send");
}

fn all_replicas_become_equal_and_never_oversell(part: Part) {
    part.seeds(0..3_000, 200).for_each(play);
}
test_in_two_parts!(all_replicas_become_equal_and_never_oversell);

/// Two replicas apply the same operations to our set and to that of another crate, and merge at random.
fn the_set_agrees_with_another_implementation(part: Part) {
    for seed in part.seeds(0..2_000, 200) {
        let mut dice = Random::new(seed);
        let mut ours = [Set::default(), Set::default(), Set::default()];
        let mut theirs = [crdts::Orswot::new(), crdts::Orswot::new(), crdts::Orswot::new()];
        for _ in 0..60 {
            let (one, other, element) = (dice.index(3), dice.index(3), dice.below(4));
            match dice.below(3) {
                0 => {
                    let change = ours[one].add(one as u64, element);
                    ours[one].join(&change);
                    let add = theirs[one].add(element, theirs[one].read_ctx().derive_add_ctx(one as u64));
                    theirs[one].apply(add);
                }
                1 => {
                    let change = ours[one].remove(&element);
                    ours[one].join(&change);
                    let remove = theirs[one].rm(element, theirs[one].contains(&element).derive_rm_ctx());
                    theirs[one].apply(remove);
                }
                _ => {
                    let (change, merged) = (ours[other].clone(), theirs[other].clone());
                    ours[one].join(&change);
                    theirs[one].merge(merged);
                }
            }
            let expected: BTreeSet<u64> = theirs[one].read().val.into_iter().collect();
            assert_eq!(ours[one].iter().copied().collect::<BTreeSet<_>>(), expected, "seed {seed}");
        }
    }
}
test_in_two_parts!(the_set_agrees_with_another_implementation);

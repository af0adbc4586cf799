//! Services in the simulated world.
//!
//! `RAFTARIUM_SEEDS=0..10000 cargo test --release -p raftarium --test world many -- --ignored` runs more seeds.

mod long_lives;
mod machines;

use std::any::type_name;
use std::ops::Range;

use machines::{
    Clocked, Deaf, Forgetful, Hashed, Hidden, Quota, Recent, Second, Shop, Shuffled, Sum, Undeclared, Unsent, accounts,
    add, later, later_accounts, order, size,
};
use raftarium::StateMachine;
use raftarium::testing::{Fault, Test};

/// Runs these seeds with correct services. Only the seed chooses the services, so a single seed replays its failure.
fn check(seeds: Range<u64>, faults: &[Fault]) {
    fn run<M: StateMachine>(test: Test<M>, seed: u64, faults: &[Fault]) {
        test.seeds(seed..seed + 1).faults(faults).run();
    }

    for seed in seeds {
        match seed % 4 {
            0 => {
                run(Test::<Sum>::new(add), seed, faults);
                run(Test::<Hidden>::new(|dice| dice.below(12)), seed, faults);
                run(Test::<Recent>::new(|dice| dice.below(900)), seed, faults);
            }
            1 => {
                let changed_types = Test::<later_accounts::Accounts>::new(later_accounts::user);
                run(changed_types.previous::<accounts::Accounts>(accounts::user), seed, faults);
                run(Test::<Shop>::new(order), seed, faults);
            }
            2 => {
                run(Test::<Second<true>>::new(later).previous::<Sum>(add), seed, faults);
                run(Test::<Quota<1>>::new(size).previous::<Quota<0>>(size), seed, faults);
            }
            _ => run(Test::<Undeclared>::new(later).previous::<Sum>(add), seed, faults),
        }
    }
}

#[test]
fn services_keep_their_promises() {
    check(0..4, Fault::ALL);
}

#[test]
fn a_seed_always_tells_the_same_story() {
    let test = Test::<Sum>::new(add).faults(&[Fault::PowerCut, Fault::Cut, Fault::Members]);
    let story = test.story(1);
    assert!(story.iter().any(|line| line.contains("leads in term")), "{story:?}");
    assert_eq!(story, test.story(1));
    assert_ne!(story, test.story(2));
}

#[test]
fn the_usual_mistakes_are_found_with_their_first_difference() {
    fn find<M: StateMachine>(test: Test<M>, words: &str) {
        let test = test.faults(&[Fault::Restart]);
        let failure = test.failures().next().unwrap_or_else(|| panic!("{} passes", type_name::<M>()));
        assert!(failure.what.contains(words), "{failure}");
        assert!(failure.to_string().starts_with(&format!("seed {}: ", failure.seed)), "{failure}");
    }
    find(Test::<Hashed>::new(|dice| dice.below(1_000)), "different");
    find(Test::<Clocked>::new(|_| 0), "different answers");
    find(Test::<Forgetful>::new(|dice| 1 + dice.below(9)), "different answers");
    find(Test::<Second<false>>::new(later).previous::<Sum>(add), "different answers");
    find(Test::<Shuffled>::new(|_| 0), "`.queue[");
    find(Test::<Deaf>::new(|_| Unsent { number: 5 }), "`.sum` is `0` instead of `5`");
    find(Test::<Sum>::new(add).invariant(|sum| sum.0 < 20), "the invariant is false");
}

//! Services in the simulated world.
//!
//! `RAFTARIUM_WORLDS=0..10000 cargo test --release -p raftarium --test world many -- --ignored` runs more seeds.

mod machines;

use std::any::type_name;
use std::ops::Range;

use machines::{Clocked, Forgetful, Hashed, Recent, Second, Sum, Tagged, Undeclared, add, later};
use raftarium::StateMachine;
use raftarium::testing::{Fault, Test};

/// Runs the seeds of each right service.
fn check(seeds: Range<u64>, faults: &[Fault]) {
    let quarter = |nth: u64| {
        let at = |nth: u64| seeds.start + (seeds.end - seeds.start) * nth / 4;
        at(nth)..at(nth + 1)
    };
    Test::<Sum>::new(add).seeds(quarter(0)).faults(faults).run();
    Test::<Tagged>::new(|dice| dice.below(9)).seeds(quarter(1)).faults(faults).run();
    Test::<Second<true>>::new(later).previous::<Sum>(add).seeds(quarter(2)).faults(faults).run();
    Test::<Undeclared>::new(later).previous::<Sum>(add).seeds(quarter(3)).faults(faults).run();
    Test::<Recent>::new(|dice| dice.below(900)).seeds(quarter(0)).faults(faults).run();
}

#[test]
fn services_keep_their_promises() {
    check(0..8, Fault::ALL);
}

#[test]
#[ignore = "slow"]
fn services_keep_their_promises_with_many_seeds() {
    check(raftarium_kit::seeds("RAFTARIUM_WORLDS", 8..108), Fault::ALL);
}

#[test]
#[ignore = "slow"]
fn the_operator_gets_advice_that_works() {
    for (fault, advice) in [(Fault::Mistake, "run `add`"), (Fault::Panic, "runs `skip")] {
        let test = Test::<Sum>::new(add).faults(&[fault]);
        let seed = (0..30).find(|seed| test.story(*seed).iter().any(|line| line.contains(advice))).expect(advice);
        test.seeds(seed..seed + 1).run();
    }
}

/// In these seeds, a new server is killed just after it has heard of a skip.
#[test]
#[ignore = "slow"]
fn a_new_server_keeps_a_skip() {
    for seed in [39, 108] {
        Test::<Sum>::new(add).faults(&[Fault::Panic, Fault::Members]).seeds(seed..seed + 1).run();
    }
}

/// In this seed, a server postpones its first snapshot for an upgrade, and the node waits long before it asks again.
#[test]
#[ignore = "slow"]
fn a_postponed_snapshot_follows_soon() {
    Test::<Second<true>>::new(later).previous::<Sum>(add).seeds(5_038_929..5_038_930).run();
}

/// In this seed, a restarting server looks like an earlier release, and the link without receipts falls silent.
#[test]
fn a_link_to_a_restarting_server_is_replaced_soon() {
    Test::<Sum>::new(add).seeds(6_039_027..6_039_028).run();
}

/// In this seed, an idle link falls silent between two large commands.
#[test]
#[ignore = "slow"]
fn an_idle_link_that_falls_silent_is_replaced() {
    Test::<Sum>::new(add).faults(&[Fault::LargeCommand]).seeds(8..9).run();
}

/// In this seed, a server dies while a client waits for a condition there.
#[test]
#[ignore = "slow"]
fn a_condition_ends_with_its_server() {
    Test::<Sum>::new(add).seeds(1_024..1_025).run();
}

/// Floods, crowds and large commands take most of the time of a seed.
#[test]
#[ignore = "slow"]
fn services_keep_their_promises_without_overload() {
    let is_quick = |fault: &Fault| !matches!(fault, Fault::Crowd | Fault::Flood | Fault::LargeCommand);
    check(108..300, &Vec::from_iter(Fault::ALL.iter().copied().filter(is_quick)));
}

#[test]
#[ignore = "slow"]
fn a_cluster_looks_after_itself() {
    check(
        raftarium_kit::seeds("RAFTARIUM_WORLDS", 0..40),
        &[Fault::Flip, Fault::Loss, Fault::Upkeep, Fault::Damage, Fault::Cut],
    );
}

#[test]
#[ignore = "slow"]
fn routine_work_succeeds() {
    Test::<Sum>::new(add).faults(&[Fault::Upkeep]).seeds(raftarium_kit::seeds("RAFTARIUM_WORLDS", 0..20)).run();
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
    find(Test::<Sum>::new(add).invariant(|sum| sum.0 < 20), "the invariant is false");
}

//! The slow tests.

use raftarium::testing::{Fault, Test};
use raftarium_kit::seeds;

use crate::check;
use crate::machines::{Sum, add};

#[test]
#[ignore = "slow"]
fn services_keep_their_promises_with_many_seeds() {
    check(seeds(4..108), Fault::ALL);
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

#[test]
#[ignore = "slow"]
fn the_cluster_survives_its_operator() {
    Test::<Sum>::new(add).faults(&[Fault::Mistake]).seeds(seeds(0..20)).run();
}

#[test]
#[ignore = "slow"]
fn repairs_lose_nothing() {
    let faults = [Fault::Panic, Fault::Dispute, Fault::Rebuild, Fault::BadUpgrade, Fault::RestartAll, Fault::Members];
    check(seeds(0..80), &faults);
}

#[test]
#[ignore = "slow"]
fn a_slow_link_carries_each_command_once() {
    Test::<Sum>::new(add).faults(&[Fault::SlowLink]).seeds(0..4).run();
}

/// Floods, crowds and large commands take most of the time of a seed.
fn without_overload() -> Vec<Fault> {
    let is_quick =
        |fault: &Fault| !matches!(fault, Fault::Crowd | Fault::Flood | Fault::LargeCommand | Fault::SlowLink);
    Fault::ALL.iter().copied().filter(is_quick).collect()
}

#[test]
#[ignore = "slow"]
fn services_keep_their_promises_without_overload() {
    check(seeds(108..300), &without_overload());
}

#[test]
#[ignore = "slow"]
fn a_cluster_looks_after_itself() {
    check(seeds(0..40), &[Fault::Flip, Fault::Loss, Fault::Upkeep, Fault::Damage, Fault::Cut]);
}

#[test]
#[ignore = "slow"]
fn lasting_faults_raise_the_alert() {
    let faults = [Fault::Lasting, Fault::OldCopy, Fault::Cut, Fault::Silence, Fault::Members];
    check(seeds(0..40), &faults);
}

#[test]
#[ignore = "slow"]
fn routine_work_succeeds() {
    Test::<Sum>::new(add).faults(&[Fault::Upkeep]).seeds(seeds(0..20)).run();
}

//! Compares the linearizability checks with each other and with an exhaustive search.

mod generate;
mod oracle;
mod table;
mod whole;

use std::ops::Range;

use generate::{Event, Shape};
use oracle::{is_linearizable, online, operations, searched, tell, tried};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftarium_kit::{Part, test_in_two_parts};
use raftarium_sim::linear::{KeyCheck, Search, Verdict};

/// Returns a configuration with the same cases in every run, unless `RAFTARIUM_SEEDS` is set.
fn config(cases: u32) -> ProptestConfig {
    config_with(raftarium_kit::seeds(0..cases.into()))
}

/// Like [`config`], for one part of a long test. The quick part has a tenth of the cases, and the rest has another seed.
fn config_of(part: Part, cases: u32) -> ProptestConfig {
    config_with(part.seeds(0..cases.into(), (cases / 10).into()))
}

/// Proptest draws all cases from one seed, so the range gives that seed and the number of cases.
fn config_with(seeds: Range<u64>) -> ProptestConfig {
    let cases = u32::try_from(seeds.end - seeds.start).expect("few cases");
    let rng_seed = RngSeed::Fixed(seeds.start + 1);
    ProptestConfig {
        cases,
        rng_seed,
        failure_persistence: None,
        max_shrink_iters: 20_000,
        max_global_rejects: cases / 10,
        ..ProptestConfig::default()
    }
}

fn mix() -> impl Strategy<Value = [u64; 5]> {
    let one = || prop_oneof![1 => Just(0_u64), 3 => 1..6_u64];
    [one(), one(), one(), one(), one()].prop_map(|mix| if mix.iter().sum::<u64>() == 0 { [1; 5] } else { mix })
}

fn shape(clients: Range<usize>, ops: Range<u32>) -> impl Strategy<Value = Shape> {
    let unknown = prop_oneof![2 => Just(0), 1 => 1..30_u64];
    let never = prop_oneof![2 => Just(0), 1 => 1..20_u64];
    (clients, ops, 0..5_u64, unknown, never, mix()).prop_map(|(clients, ops, values, unknown, never, mix)| Shape {
        clients,
        ops,
        values,
        unknown,
        never,
        mix,
    })
}

/// Whether an operation was answered after it had ended as unknown.
fn is_late(events: &[Event]) -> bool {
    let given_up = |id| events.iter().any(|event| matches!(event, Event::Unknown(unknown) if *unknown == id));
    events.iter().any(|event| match event {
        Event::Return(id, _) | Event::Never(id) => given_up(*id),
        Event::Call(..) | Event::Apply(..) | Event::Unknown(_) => false,
    })
}

proptest! {
    #![proptest_config(config(1_500))]

    /// After every event of a small history, damaged or not, the incremental check, the search and the exhaustive
    /// search agree.
    ///
    /// There is one exception. The incremental check does not distinguish equal operations that ended as unknown, so it
    /// may accept a late answer to one of them.
    #[test]
    fn all_checks_agree_with_an_exhaustive_search(seed in any::<u64>(), shape in shape(1..5, 1..7), damaged in 0..3_u64) {
        let mut events = generate::history(seed, &shape);
        (0..damaged).for_each(|more| generate::damage(seed + more, &shape, &mut events));
        let mut check = KeyCheck::default();
        for (place, event) in events.iter().enumerate() {
            tell(&mut check, event);
            if matches!(event, Event::Return(..) | Event::Never(_)) {
                let ops = operations(&events[..=place]);
                let right = is_linearizable(&ops);
                if !right && check.verdict() == Verdict::Linearizable && is_late(&events[..=place]) {
                    break;
                }
                let expected = if right { Verdict::Linearizable } else { Verdict::Violated };
                prop_assert_eq!(check.verdict(), expected, "after event {} of {:?}", place, &events[..=place]);
                prop_assert_eq!(searched(&events[..=place]).is_none(), right);
                if !right {
                    break;
                }
            }
        }
    }
}

proptest! {
    #![proptest_config(config(150))]

    /// For a history without refusals, the search and the incremental check name the same return.
    #[test]
    fn the_search_and_the_check_find_the_same_return(seed in any::<u64>(), shape in shape(1..6, 10..60), damaged in 0..4_u64) {
        let shape = Shape { never: 0, ..shape };
        let mut events = generate::history(seed, &shape);
        (0..damaged).for_each(|more| generate::damage(seed + more, &shape, &mut events));
        let (verdict, violation) = online(&events);
        // Both report histories that are too difficult. Another test counts those of the incremental check.
        prop_assume!(!matches!(verdict, Verdict::Inconclusive(_)));
        let tried = tried(&events);
        prop_assume!(tried.is_some());
        let searched = match tried {
            Some(Search::Violated(witness)) => Some(witness.place),
            Some(Search::Linearizable { .. } | Search::GaveUp) | None => None,
        };
        prop_assert!(violation == searched || violation > searched && is_late(&events), "{:?} {:?}", violation, searched);
    }
}

fn histories_of_an_atomic_key_are_linearizable(part: Part) {
    proptest!(config_of(part, 150), |(seed in any::<u64>(), shape in shape(1..9, 10..120))| {
        let events = generate::history(seed, &shape);
        let (verdict, violation) = online(&events);
        prop_assert_eq!(violation, None, "{:?}", &events);
        prop_assert_ne!(verdict, Verdict::Violated);
    });
}
test_in_two_parts!(histories_of_an_atomic_key_are_linearizable);

/// Few histories are too difficult for the incremental check, even if a tenth of the operations end as unknown. The
/// exception is a key that many clients write, compare and increment at the same time.
fn few_histories_are_inconclusive(part: Part) {
    let mut wrong = Vec::new();
    let cases = [
        (4, 0, [1, 1, 1, 1, 1], 0),
        (8, 0, [1, 1, 1, 1, 0], 0),
        (8, 0, [1, 0, 0, 0, 1], 0),
        (8, 0, [1, 1, 1, 1, 1], 2),
        (5, 10, [2, 2, 0, 0, 0], 0),
        (5, 10, [2, 2, 1, 1, 0], 0),
        (5, 10, [1, 0, 0, 0, 1], 0),
        (5, 10, [1, 1, 1, 1, 1], 4),
        (5, 30, [2, 2, 1, 1, 0], 0),
    ];
    for (clients, unknown, mix, most) in part.sample(cases, 6) {
        let shape = Shape { clients, ops: 100, values: 0, unknown, never: 0, mix };
        let verdicts = (0..40).map(|seed| online(&generate::history(seed, &shape)).0);
        let inconclusive: Vec<Verdict> =
            verdicts.filter(|verdict| matches!(verdict, Verdict::Inconclusive(_))).collect();
        if inconclusive.len() > most {
            wrong.push((
                clients,
                unknown,
                mix,
                inconclusive.len(),
                inconclusive[0],
                inconclusive[inconclusive.len() - 1],
            ));
        }
    }
    assert_eq!(wrong, []);
}
test_in_two_parts!(few_histories_are_inconclusive);

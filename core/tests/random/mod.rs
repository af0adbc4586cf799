//! The configuration of random tests.

use std::ops::Range;

use proptest::prelude::ProptestConfig;
use proptest::test_runner::RngSeed;
use raftarium_kit::Part;

/// Returns a configuration with the same cases in every run, unless `RAFTARIUM_SEEDS` is set.
pub(crate) fn config(cases: u32) -> ProptestConfig {
    config_with(raftarium_kit::seeds(0..cases.into()))
}

/// Like [`config`], for one part of a long test. The quick part has a tenth of the cases, and the rest has another seed.
pub(crate) fn config_of(part: Part, cases: u32) -> ProptestConfig {
    config_with(part.seeds(0..cases.into(), (cases / 10).into()))
}

/// Proptest draws all cases from one seed, so the range gives that seed and the number of cases.
fn config_with(seeds: Range<u64>) -> ProptestConfig {
    let cases = u32::try_from(seeds.end - seeds.start).expect("few cases");
    let rng_seed = RngSeed::Fixed(seeds.start + 1);
    ProptestConfig { cases, rng_seed, failure_persistence: None, max_shrink_iters: 20_000, ..ProptestConfig::default() }
}

//! The configuration of random tests.

use proptest::prelude::ProptestConfig;
use proptest::test_runner::RngSeed;
use raftarium_kit::Part;

/// Runs the same cases every time. `PROPTEST_RNG_SEED` selects another seed, and `PROPTEST_CASES` another number of
/// cases.
pub(crate) fn config(cases: u32) -> ProptestConfig {
    let asked = |name| std::env::var(name).ok();
    let cases = asked("PROPTEST_CASES").and_then(|cases| cases.parse().ok()).unwrap_or(cases);
    let seed = asked("PROPTEST_RNG_SEED").and_then(|seed| seed.parse().ok()).unwrap_or(1);
    let rng_seed = RngSeed::Fixed(seed);
    ProptestConfig { cases, rng_seed, failure_persistence: None, max_shrink_iters: 20_000, ..ProptestConfig::default() }
}

/// Like [`config`], for one part of a long test. The quick part has a tenth of the cases, and the rest has another seed.
pub(crate) fn config_of(part: Part, cases: u32) -> ProptestConfig {
    let own = part.count("PROPTEST_CASES", cases.into(), (cases / 10).into());
    let mut config = config(u32::try_from(own.end - own.start).expect("few cases"));
    if let RngSeed::Fixed(seed) = &mut config.rng_seed {
        *seed = seed.wrapping_add(own.start);
    }
    config
}

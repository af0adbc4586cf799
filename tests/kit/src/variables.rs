//! The two environment variables that all tests share: one chooses the seeds, and the other regenerates files.

use std::env;
use std::ops::Range;

/// Returns the seeds that `RAFTARIUM_SEEDS` names, such as `7` or `0..1000`, or else the default.
#[must_use]
pub fn seeds(default: Range<u64>) -> Range<u64> {
    let Ok(text) = env::var("RAFTARIUM_SEEDS") else { return default };
    parse_seeds(&text).unwrap_or_else(|| panic!("RAFTARIUM_SEEDS is `{text}`, but must name seeds, as in 7 or 0..1000"))
}

/// Returns whether `RAFTARIUM_UPDATE=1` asks the tests to write their generated files before they compare them.
///
/// The name of such a test begins with `generated_`, which is how `cargo xtask generate` finds it.
#[must_use]
pub fn should_update() -> bool {
    env::var_os("RAFTARIUM_UPDATE").is_some_and(|value| value == "1")
}

fn parse_seeds(text: &str) -> Option<Range<u64>> {
    let seeds = if let Some((start, end)) = text.split_once("..") {
        start.parse().ok()?..end.parse().ok()?
    } else {
        let seed: u64 = text.parse().ok()?;
        seed..seed.checked_add(1)?
    };

    // A test without seeds would pass without checking anything.
    (!seeds.is_empty()).then_some(seeds)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_variable_names_one_seed_or_a_range_that_is_not_empty() {
        assert_eq!(parse_seeds("7"), Some(7..8));
        assert_eq!(parse_seeds("5..1000"), Some(5..1000));

        for text in ["", "7..7", "9..3", "..3", "many", "18446744073709551615"] {
            assert_eq!(parse_seeds(text), None, "{text}");
        }
    }
}

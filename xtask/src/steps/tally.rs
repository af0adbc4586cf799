//! Reads the results of tests from the output of cargo's and Node's test runners.

use std::collections::BTreeSet;

use crate::log;

/// Tests and steps begin a line with this word when they leave something out.
const SKIPPED: &str = "skipped: ";

/// Notes for the summary that the running step leaves something out.
pub(super) fn skip(what: &str) {
    log::write(&format!("{SKIPPED}{what}"));
}

/// The results in the log of a step.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Tally {
    pub(super) passed: usize,
    pub(super) failed: usize,
    /// The names of the failed tests.
    pub(super) failures: BTreeSet<String>,
    /// The number of native tests that only `--slow` runs.
    pub(super) slow: usize,
    /// Everything else that was left out, with its reason.
    pub(super) skipped: BTreeSet<String>,
}

impl Tally {
    pub(super) fn of(log: &str) -> Self {
        let mut tally = Self::default();
        for line in log.lines().map(str::trim) {
            // Another test may have begun this line.
            if let Some((_, what)) = line.split_once(SKIPPED) {
                tally.skipped.insert(what.to_owned());
            }
            tally.read_cargo(line);
            tally.read_node(line);
        }
        tally
    }

    fn read_cargo(&mut self, line: &str) {
        if let Some(counts) = line.strip_prefix("test result:") {
            let words: Vec<_> = counts.split([' ', ';']).collect();
            for pair in words.windows(2) {
                self.count(pair[1], pair[0]);
            }
        } else if let Some((name, result)) = line.strip_prefix("test ").and_then(|test| test.split_once(" ... ")) {
            if result == "FAILED" {
                self.failures.insert(name.to_owned());
            } else if result == "ignored, slow" {
                self.slow += 1;
            } else if let Some(reason) = result.strip_prefix("ignored") {
                self.skipped.insert(format!("{name}{reason}"));
            }
        }
    }

    fn read_node(&mut self, line: &str) {
        let name = |test: &str| test.rsplit_once(" (").map(|(name, _time)| name.to_owned());
        if let Some((kind, number)) = line.strip_prefix("ℹ ").and_then(|count| count.split_once(' ')) {
            self.count(kind, number);
        } else if let Some(test) = line.strip_prefix("✖ ") {
            self.failures.extend(name(test));
        } else if let Some((test, reason)) = line.strip_prefix("﹣ ").and_then(|test| test.split_once(" # ")) {
            self.skipped.insert(format!("{}, {reason}", name(test).as_deref().unwrap_or(test)));
        }
    }

    fn count(&mut self, kind: &str, number: &str) {
        let number = number.parse().unwrap_or(0);
        match kind {
            "passed" | "pass" => self.passed += number,
            "failed" | "fail" | "cancelled" => self.failed += number,
            _other => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names<const N: usize>(names: [&str; N]) -> BTreeSet<String> {
        names.map(str::to_owned).into()
    }

    #[test]
    fn the_results_of_cargo() {
        let log = "running 5 tests
            test a::good ... ok
            test a::bad ... FAILED
            test a::long ... ignored, slow
            test a::by_hand_speed ... ignored, it measures
            test a::scripts ... skipped: the scripts, because X is not set
            test result: FAILED. 2 passed; 1 failed; 2 ignored; 0 measured; 0 filtered out; finished in 0.1s
            test result: ok. 12 passed; 0 failed; 0 ignored";
        let skipped = names(["a::by_hand_speed, it measures", "the scripts, because X is not set"]);
        assert_eq!(Tally::of(log), Tally { passed: 14, failed: 1, failures: names(["a::bad"]), slow: 1, skipped });
    }

    #[test]
    fn the_results_of_node() {
        let log = "✔ good (0.9ms)
            ✖ bad (really) (1.2ms)
            ﹣ elsewhere (0.1ms) # no Deno
            ℹ tests 3
            ℹ pass 1
            ℹ fail 1
            ℹ cancelled 1
            ✖ failing tests:
            ✖ bad (really) (1.2ms)";
        let (failures, skipped) = (names(["bad (really)"]), names(["elsewhere, no Deno"]));
        assert_eq!(Tally::of(log), Tally { passed: 1, failed: 2, failures, slow: 0, skipped });
    }
}

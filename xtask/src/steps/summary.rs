//! The summary of `cargo xtask test`: each step, each failed test, and everything that did not run.

use clap::ValueEnum;

use super::Outcome;
use super::step::{Part, Step};
use crate::say;

/// Returns the summary. Its last line has the totals.
pub(super) fn of(plan: &[(Step, Part)], outcomes: &[Outcome]) -> String {
    let mut lines = Vec::new();
    let (mut all_passed, mut all_failed) = (0, 0);
    for outcome @ Outcome { step, time, .. } in outcomes {
        let (verdict, passed, failed) = count(outcome);
        lines.push(format!("{step:12} {verdict:7} {:>12} {passed:>5} passed {failed:>3} failed", say::duration(*time)));
        all_passed += passed;
        all_failed += failed;
    }
    for Outcome { step, tally, .. } in outcomes {
        lines.extend(tally.failures.iter().map(|name| format!("failed in {step}: {name}")));
    }
    for Outcome { step, tally, .. } in outcomes {
        lines.extend(tally.skipped.iter().map(|what| format!("skipped in {step}: {what}")));
        if tally.slow > 0 {
            lines.push(format!("skipped in {step}: {} slow tests", tally.slow));
        }
    }
    for (step, _) in plan.iter().filter(|(step, _)| outcomes.iter().all(|outcome| outcome.step != *step)) {
        lines.extend(step.needs().map(|needed| format!("skipped: {step}, because {needed} failed")));
    }
    for (part, command) in [(Part::Quick, "cargo xtask test"), (Part::Slow, "cargo xtask test --slow")] {
        let is_left = |step: &&Step| step.parts().contains(&part) && !plan.contains(&(**step, part));
        let left: Vec<_> = Step::value_variants().iter().filter(is_left).map(Step::to_string).collect();
        if !left.is_empty() {
            lines.push(format!("left for `{command}`: {}", left.join(", ")));
        }
    }
    lines.push(format!("{all_passed} passed, {all_failed} failed\n"));
    lines.join("\n")
}

/// Returns the verdict, and the numbers of passed and failed tests. A check without tests counts as one test.
fn count(Outcome { tally, failure, .. }: &Outcome) -> (&'static str, usize, usize) {
    match failure {
        Some(_) => ("FAILED", tally.passed, tally.failed.max(1)),
        None if tally.passed == 0 && !tally.skipped.is_empty() => ("skipped", 0, 0),
        None => ("ok", tally.passed.max(1), 0),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::error::Error;
    use crate::steps::tally::Tally;
    use crate::steps::tests::plan_of;

    #[test]
    fn the_summary_names_all_failures_and_gaps() {
        let native = "test a ... FAILED\ntest b ... ignored, slow\ntest result: FAILED. 3 passed; 1 failed";
        let outcomes = [
            (Step::Native, native, Some(Error::Steps(1))),
            (Step::Msrv, "skipped: Rust 1.100, because it is missing", None),
            (Step::Page, "", Some(Error::Steps(1))),
        ]
        .map(|(step, log, failure)| Outcome { step, tally: Tally::of(log), failure, time: Duration::ZERO });
        let expected = "\
native       FAILED         0.0 s     3 passed   1 failed
msrv         skipped        0.0 s     0 passed   0 failed
page         FAILED         0.0 s     0 passed   1 failed
failed in native: a
skipped in native: 1 slow tests
skipped in msrv: Rust 1.100, because it is missing
skipped: browser, because page failed
left for `cargo xtask test`: fmt, clippy, no-std, swarm, scripts, serve, npm
left for `cargo xtask test --slow`: clippy, native, doc, peers, semver, projects, swarm, page, site, weight, npm, environments, browser
3 passed, 2 failed
";
        assert_eq!(of(&plan_of("--only native,msrv,page,browser"), &outcomes), expected);
    }
}

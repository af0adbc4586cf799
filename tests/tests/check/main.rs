//! `raftarium check` sees runs of the simulator only from outside.

mod calls;
mod dialects;
#[path = "../../../web/check/src/figure2.rs"]
mod figure2;
mod record;

use std::time::Duration;

use raftarium_core::Mistake;
use raftarium_kit::seeds;
use raftarium_observe::check::{Finding, Recording};
use raftarium_sim::swarm::{self, Profile};
use record::record;

const FAULTS: Duration = Duration::from_secs(10);

fn check(text: &str) -> Option<Finding> {
    Recording::read(text).expect("a recording").tests[0].check().broken
}

#[test]
#[ignore = "slow"]
fn correct_servers_cause_no_alarm() {
    let alarm = |seed| {
        let (text, _) = record(&swarm::trial(seed, Profile::Chaos, FAULTS));
        let finding = check(&text)?;
        let path = format!("{}/alarm-{seed}.jsonl", env!("CARGO_TARGET_TMPDIR"));
        std::fs::write(&path, text).expect("our folder");
        Some(format!("raftarium check {path}: line {}: {}", finding.line, finding.story))
    };
    let alarms: Vec<_> = seeds(0..40).filter_map(alarm).take(10).collect();
    assert!(alarms.is_empty(), "{alarms:#?}");
}

/// Asserts that each dialect of a recording has the same finding, or none.
fn assert_same_in_all_dialects(text: &str, run: &str) {
    let verdict = |text: &str| check(text).map(|finding| (finding.rule, finding.line));
    // Short recordings keep the rewriting quick.
    let end = verdict(text).map_or(0, |(_, line)| line) + 1_500;
    let text: String = text.split_inclusive('\n').take(end).collect();
    let expected = verdict(&text);
    for (name, dialect) in dialects::DIALECTS {
        assert_eq!(verdict(&dialects::rewrite(&text, dialect)), expected, "{run} with {name}");
    }
}

#[test]
fn a_dialect_does_not_change_the_verdict_of_correct_servers() {
    for seed in seeds(0..3) {
        let (text, _) = record(&swarm::trial(seed, Profile::Chaos, FAULTS / 4));
        assert_same_in_all_dialects(&text, &format!("seed {seed}"));
    }
}

#[test]
#[ignore = "slow"]
fn a_dialect_does_not_change_the_verdict_of_any_mistake() {
    for mistake in Mistake::ALL {
        for seed in seeds(0..1) {
            let (text, _) = record(&swarm::trial_with(seed, mistake, FAULTS / 4));
            assert_same_in_all_dialects(&text, &format!("{}, seed {seed}", mistake.name()));
        }
    }
}

/// Asserts that a recording of the lab has the same finding in each dialect, and with killed instances. Returns whether it
/// has one, and whether an instance was killed.
fn assert_same_as_calls(text: &str, run: &str) -> [bool; 2] {
    let text: String = text.split_inclusive('\n').take(1_500).collect();
    // A single server makes no calls.
    if text.lines().count() == 1 {
        return [false; 2];
    }
    assert_same_in_all_dialects(&text, run);
    let verdict = |text: &str| check(text).map(|finding| (finding.rule, finding.story));
    let (expected, with_killed) = (verdict(&text), dialects::with_killed_instances(&text));
    assert_eq!(verdict(&with_killed), expected, "{run} with killed instances");
    [expected.is_some(), with_killed != text]
}

#[test]
fn correct_servers_are_clean_as_calls_of_the_lab() {
    let mut has_killed = false;
    for (seed, profile) in seeds(0..4).zip([Profile::Crashes, Profile::Partitions].into_iter().cycle()) {
        let text = calls::record(&swarm::trial(seed, profile, FAULTS / 4));
        let [is_broken, was_killed] = assert_same_as_calls(&text, &format!("seed {seed}"));
        assert!(!is_broken, "seed {seed}: {:?}", check(&text));
        has_killed |= was_killed;
    }
    assert!(has_killed);
}

#[test]
#[ignore = "slow"]
fn calls_of_the_lab_keep_the_verdict_of_any_mistake() {
    let mut broken = 0;
    for mistake in Mistake::ALL {
        for seed in seeds(0..1) {
            let text = calls::record(&swarm::trial_with(seed, mistake, FAULTS / 4));
            broken += u32::from(assert_same_as_calls(&text, &format!("{}, seed {seed}", mistake.name()))[0]);
        }
    }
    assert!(broken > 0);
}

/// Prints the rows of the table in `docs/contributing/accuracy.md`.
#[test]
#[ignore = "takes minutes"]
fn by_hand_mistakes_are_counted_from_inside_and_outside() {
    for mistake in Mistake::ALL {
        let (mut inside, mut outside) = (0, 0);
        for seed in seeds(0..100) {
            let (text, is_broken) = record(&swarm::trial_with(seed, mistake, FAULTS));
            inside += u32::from(is_broken);
            outside += u32::from(check(&text).is_some());
        }
        println!("| {} | {inside} | {outside} |", mistake.name());
    }
}

#[test]
#[ignore = "slow"]
fn mistakes_are_found_from_outside() {
    for name in [
        "vote-before-durable",
        "acknowledge-before-term-durable",
        "truncate-on-every-append",
        "match-what-was-sent",
        "skip-up-to-date-check",
        "drop-corrupt-tail",
        "leave-joint-twice",
        "transfer-to-laggard",
        "forget-vote-on-step-down",
        "commit-without-majority",
        "win-without-majority",
        "skip-previous-entry",
        "obey-earlier-terms",
    ] {
        let mistake = Mistake::from_name(name).expect("a mistake");
        let found = (0..100).find_map(|seed| check(&record(&swarm::trial_with(seed, mistake, FAULTS)).0));
        let finding = found.unwrap_or_else(|| panic!("{name} is not found"));
        assert!(finding.mistake.is_none_or(|name| Mistake::from_name(name).is_some()), "{finding:?}");
    }
}

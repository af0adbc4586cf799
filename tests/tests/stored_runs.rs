//! Runs that a release has stored play as they did, or this version says that they don't.
//! `tests/released/links/README.md` describes the samples.

#[path = "../released/links/outcome.rs"]
mod outcome;

use raftarium_sim::core::Event;
use raftarium_sim::{Comparison, Likeness, RUN_END, Stored, TraceEvent};

use crate::released::{samples, text};

/// The links that a bug fix has changed, with their outcome after the fix.
const FIXED: &str = "links/fixed.tsv";

fn link_of(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}

fn assert_outcomes_stay(name: &str) {
    let (recorded, fixed) = (text(name), text(FIXED));
    assert_eq!(recorded.lines().count(), 200, "{name}");
    let mut changed = Vec::new();
    for (number, line) in (1..).zip(recorded.lines()) {
        let link = link_of(line);
        let then = fixed.lines().find(|other| link_of(other) == link).unwrap_or(line);
        let now = format!("{link}\t{}", outcome::outcome(link).join("\t"));
        if now != then {
            changed.push(format!("line {number}\nthen: {then}\nnow:  {now}"));
        }
    }
    let rule = "docs/reference/formats.md has the rule for changes of behaviour";
    assert!(
        changed.is_empty(),
        "{} links of {name} play differently; {rule}. The first is in {}",
        changed.len(),
        changed[0]
    );
}

#[test]
fn links_of_each_release_keep_their_leaders_entries_and_answers() {
    std::thread::scope(|scope| {
        for name in samples("links/*.tsv").into_iter().filter(|name| name != FIXED) {
            scope.spawn(move || assert_outcomes_stay(&name));
        }
    });
}

fn opened(name: &str) -> (Stored, Comparison) {
    let text = text(name);
    let stored = if name.ends_with(".json") { Stored::from_json(&text) } else { Stored::from_link(text.trim()) };
    let stored = stored.unwrap_or_else(|error| panic!("{name}: {error}"));
    let comparison = stored.compare(RUN_END).expect("a valid run");
    (stored, comparison)
}

#[test]
fn old_failures_and_traces_tell_whether_they_have_changed() {
    for (name, likeness, words) in [
        ("data/runs/0.1.0-replay.json", Likeness::Same, "plays the run as it was saved"),
        ("data/traces/0.1.0.json", Likeness::Same, "plays the run as it was saved, up to 0.130 s"),
        ("data/runs/0.1.2.json", Likeness::Same, "plays the run as it was saved"),
        ("data/runs/0.1.2-replay.json", Likeness::Same, "plays the run as it was saved"),
        ("data/traces/0.1.2.json", Likeness::Same, "plays the run as it was saved"),
        ("data/runs/0.1.0-changed.json", Likeness::Different, "do not have the saved hash"),
        ("data/traces/0.1.0-changed.json", Likeness::Different, "The trace has an event at"),
        ("data/run-links/0.1.0-changed.txt", Likeness::Different, "It was saved as a failure, and now breaks no rule."),
        ("data/run-links/0.1.0-failing.txt", Likeness::Unknown, "It still fails at"),
    ] {
        let (stored, comparison) = opened(name);
        assert_eq!((comparison.likeness, comparison.warns), (likeness, likeness != Likeness::Same), "{name}");
        assert!(comparison.words.contains(words), "{name}: {}", comparison.words);

        // The page writes this link into its address.
        let continued = stored.continued(stored.shared.clone(), None, || likeness == Likeness::Same);
        let link = continued.to_link().expect("it is short");
        let again = Stored::from_link(&link).expect("just written").compare(RUN_END).expect("a valid run");
        assert_eq!(again.likeness, likeness, "the link to {name}");
    }
}

#[test]
fn an_ordinary_link_without_a_check_is_not_called_the_same() {
    let stored = Stored::from_link(link_of(&text(FIXED))).expect("a valid link");
    assert_eq!(stored.compare(RUN_END).expect("a valid run").likeness, Likeness::Unknown);
}

#[test]
fn a_changed_trace_has_its_own_events() {
    let (stored, comparison) = opened("data/traces/0.1.0-changed.json");
    let records = stored.records().expect("a trace");
    let missing = records.iter().find(|record| Some(record.id) == comparison.first_missing).expect("a difference");
    assert!(matches!(missing.what, TraceEvent::Node { event: Event::Removed { .. }, .. }), "{missing:?}");
}

//! Runs that a release has stored play as they did, or this version says that they don't.
//! `tests/released/links/README.md` describes the samples.

#[path = "../released/links/outcome.rs"]
mod outcome;

use raftarium_sim::core::Event;
use raftarium_sim::{Comparison, Likeness, RUN_END, Stored, TraceEvent};

fn text(name: &str) -> String {
    let path = format!("{}/released/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn link_of(line: &str) -> &str {
    line.split('\t').next().unwrap_or_default()
}

fn assert_outcomes_stay(release: &str) {
    let (recorded, fixed) = (text(&format!("links/{release}.tsv")), text("links/fixed.tsv"));
    assert_eq!(recorded.lines().count(), 200);
    let mut changed = Vec::new();
    for (number, line) in (1..).zip(recorded.lines()) {
        let link = link_of(line);
        let then = fixed.lines().find(|other| link_of(other) == link).unwrap_or(line);
        let now = format!("{link}\t{}", outcome::outcome(link).join("\t"));
        if now != then {
            changed.push(format!("line {number}\nthen: {then}\nnow:  {now}"));
        }
    }
    let rule = "docs/formats.md has the rule for changes of behaviour";
    assert!(changed.is_empty(), "{} links play differently; {rule}. The first is in {}", changed.len(), changed[0]);
}

#[test]
fn links_of_0a97f14_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("0a97f14");
}

#[test]
fn links_of_d300d15e_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("d300d15e");
}

#[test]
fn links_of_202da6da_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("202da6da");
}

#[test]
fn links_of_70059bb6_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("70059bb6");
}

#[test]
fn links_of_2d3de3e0_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("2d3de3e0");
}

#[test]
fn links_of_496930bf_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("496930bf");
}

#[test]
fn links_of_c65c9103_keep_their_leaders_entries_and_answers() {
    assert_outcomes_stay("c65c9103");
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
        ("replay.json", Likeness::Same, "plays the run as it was saved"),
        ("trace.json", Likeness::Same, "plays the run as it was saved, up to 0.130 s"),
        ("202da6da/run.json", Likeness::Same, "plays the run as it was saved"),
        ("202da6da/replay.json", Likeness::Same, "plays the run as it was saved"),
        ("202da6da/trace.json", Likeness::Same, "plays the run as it was saved"),
        ("links/changed-replay.json", Likeness::Different, "do not have the saved hash"),
        ("links/changed-trace.json", Likeness::Different, "The trace has an event at"),
        ("links/changed-link.txt", Likeness::Different, "It was saved as a failure, and now breaks no rule."),
        ("links/failing-link.txt", Likeness::Unknown, "It still fails at"),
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
    let stored = Stored::from_link(link_of(&text("links/fixed.tsv"))).expect("a valid link");
    assert_eq!(stored.compare(RUN_END).expect("a valid run").likeness, Likeness::Unknown);
}

#[test]
fn a_changed_trace_has_its_own_events() {
    let (stored, comparison) = opened("links/changed-trace.json");
    let records = stored.records().expect("a trace");
    let missing = records.iter().find(|record| Some(record.id) == comparison.first_missing).expect("a difference");
    assert!(matches!(missing.what, TraceEvent::Node { event: Event::Removed { .. }, .. }), "{missing:?}");
}

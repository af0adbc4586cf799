//! The program says when it plays a stored run differently.

use raftarium_kit::Folder;
use serde_json::Value;

use crate::program::{here, raftarium, sample};

const DIFFERENT: &str = "This version plays the run differently.";
const CHANGED_FILE: &str = "../tests/released/data/runs/0.1.0-changed.json";

fn likeness(run: &str) -> Value {
    raftarium(here(), &["replay", run, "--json"]).objects()[0]["saved"]["likeness"].clone()
}

#[test]
fn changed_runs_of_the_first_release_get_a_warning() {
    let link = sample("tests/released/data/run-links/0.1.0-changed.txt");
    for run in [CHANGED_FILE, link.trim()] {
        assert!(raftarium(here(), &["replay", run]).stdout.contains(DIFFERENT), "{run}");
        assert_eq!(likeness(run), "different", "{run}");
    }
    let converted = raftarium(here(), &["scenario", CHANGED_FILE]);
    assert!(converted.stderr.contains(DIFFERENT) && !converted.stdout.contains(DIFFERENT), "{}", converted.stderr);
}

#[test]
fn a_run_without_a_check_is_never_called_the_same() {
    assert_eq!(likeness("seed=42"), "unknown");
    assert!(!raftarium(here(), &["replay", "seed=42"]).text().contains("This version"));
}

#[test]
fn a_trace_opens_and_shows_its_own_events() {
    let ended = raftarium(here(), &["replay", "../tests/released/data/traces/0.1.0-changed.json"]);
    let (_, saved) = ended.stdout.split_once("The saved events").unwrap_or_else(|| panic!("{}", ended.text()));
    assert!(
        ended.stdout.contains(DIFFERENT) && saved.lines().last().is_some_and(|line| line.contains("removed")),
        "{saved}"
    );
    assert_eq!(likeness("../tests/released/data/traces/0.1.0.json"), "same");
}

#[test]
fn files_and_links_of_the_fuzzer_have_a_check() {
    let folder = Folder::new("stored");
    let fuzz = "fuzz --mistake skip-up-to-date-check --time 3s --stop-after 1 --tries 40 --json";
    let found = raftarium(&folder, &fuzz.split(' ').collect::<Vec<_>>()).objects();
    let file = folder.join(found[0]["file"].as_str().expect("a file"));
    let saved: Value = serde_json::from_str(&std::fs::read_to_string(&file).expect("it was written")).expect("JSON");
    assert!(saved["found"]["check"].is_string(), "{saved}");
    let file = file.to_str().expect("text");
    let told = raftarium(here(), &["replay", file]).stdout;
    let link = told.lines().find_map(|line| line.strip_prefix("See it:")).expect("a link").trim();
    assert_eq!([likeness(file), likeness(link)], ["same", "same"]);
}

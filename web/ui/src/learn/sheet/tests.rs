//! Checks the sheet against Figure 2 of the paper, against the attacks, and against the core.

use std::fs;

use raftarium_sim::levels::Level;
use raftarium_sim::notation::Row;

use super::ATTACKS;
use super::file::{self, Rule, Topic};
use crate::fixture::in_static;

/// Each line of Figure 2 on which safety depends, with the rule of the sheet and the words that state it.
///
/// The figure's other lines only make the cluster progress: timeouts, heartbeats, `nextIndex` with its retries, and a
/// candidate's return to follower when its own term has a leader.
const FIGURE_2: [[&str; 3]; 22] = [
    ["State: currentTerm is persistent", "Saving the term and the vote", "saves its current term"],
    ["State: votedFor is persistent", "Saving the term and the vote", "its vote to disk before it replies"],
    ["State: the log is persistent", "Durability", "to disk before it acknowledges"],
    ["State: an entry has the leader's term", "Leaders only append", "marked with its current term"],
    ["State: an election resets matchIndex", "Commitment by a majority", "acknowledged in this term"],
    ["AppendEntries 1", "Terms", "rejects every request from a lower term"],
    ["AppendEntries 2", "The consistency check", "unless its own log has an entry with that index and term"],
    ["AppendEntries 3", "Conflicting entries", "deletes its entry and all later entries"],
    ["AppendEntries 4", "Conflicting entries", "keeps matching entries and appends what is missing"],
    ["AppendEntries 5", "Applying entries", "never past the last entry"],
    ["RequestVote 1", "Terms", "rejects every request from a lower term"],
    ["RequestVote 2: votedFor", "One vote per term", "at most one candidate in each term"],
    ["RequestVote 2: the log", "The election restriction", "at least as up to date"],
    ["All servers: lastApplied", "Applying entries", "only committed entries, in log order"],
    ["All servers: a higher term", "Terms", "request or reply, it adopts that term and becomes a follower"],
    ["Candidates: the start", "Election by a majority", "starts a new term and votes for itself"],
    ["Candidates: the win", "Election by a majority", "a majority of all servers has voted for it in that term"],
    ["Leaders: a command", "Leaders only append", "appends each write"],
    ["Leaders: the response", "Applying entries", "then answers the client"],
    ["Leaders: matchIndex", "Commitment by a majority", "copies that followers have acknowledged"],
    ["Leaders: N on a majority", "Commitment by a majority", "once a majority has stored it"],
    ["Leaders: N of currentTerm", "The commit rule", "never commits an entry of an earlier term"],
];

fn text() -> String {
    fs::read_to_string(in_static(file::PATH)).expect("the file of the rules")
}

fn rules() -> Vec<Rule> {
    file::read(&text()).expect("all examples play").into_iter().flat_map(|topic| topic.rules).collect()
}

fn named<'a>(rules: &'a [Rule], name: &str) -> &'a Rule {
    rules.iter().find(|rule| rule.example.title == name).unwrap_or_else(|| panic!("the sheet lacks “{name}”"))
}

fn terms(row: &Row) -> Vec<u64> {
    row.cells.iter().filter_map(|cell| Some(cell.tile.as_ref()?.term.0)).collect()
}

#[test]
fn the_sheet_states_each_safety_rule_of_figure_2() {
    let rules = rules();
    for [line, name, words] in FIGURE_2 {
        assert!(named(&rules, name).says.contains(words), "“{name}” doesn't state {line}");
    }
}

#[test]
fn the_core_does_what_each_example_claims() {
    let topics: Vec<Topic> = serde_json::from_str(&text()).expect("a list of topics");

    let mut failures = Vec::new();
    for Rule { example, .. } in topics.iter().flat_map(|topic| &topic.rules) {
        assert!(!example.end.is_empty(), "“{}” claims nothing", example.title);
        if let Err(failure) = example.play() {
            failures.push(format!("{}: {failure}", example.title));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn the_election_restriction_shows_a_longer_log_that_loses() {
    let rules = rules();
    let (candidate, voters) = named(&rules, "The election restriction").picture.rows.split_first().expect("logs");

    assert_eq!((candidate.facts[0].as_str(), voters.len()), ("candidate", 2));
    for voter in voters {
        assert!(terms(candidate).len() > terms(voter).len());
        assert!(terms(candidate).last() < terms(voter).last());
    }
}

#[test]
fn each_attack_stands_beside_the_rule_that_it_removes() {
    let rules = rules();
    let mut found = 0;
    for entry in fs::read_dir(in_static("attacks")).expect("the attacks") {
        let path = entry.expect("a file").path();
        if path.extension().is_none_or(|extension| extension != "json") {
            continue;
        }

        let level = Level::read(&fs::read_to_string(path).expect("a text")).expect("a level");
        if let Some(off) = &level.off {
            assert_eq!(named(&rules, &off.name).attack, Some(level.number));
            found += 1;
        }
    }
    assert_eq!(found, ATTACKS);
}

//! "Can these logs arise?", against searches that try everything.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{env, fs};

use raftarium_kit::{Part, Random, skip, test_in_two_parts};
use raftarium_sim::outlook::Fate;
use serde_json::{Value, json};

use super::{Terms, check_history, random_logs, text, whiteboard};

fn wins(logs: &[Terms], candidate: usize) -> bool {
    let rank = |log: &Terms| (log.last().copied(), log.len());
    2 * logs.iter().filter(|voter| rank(voter) <= rank(&logs[candidate])).count() > logs.len()
}

/// Returns all logs after some terms, apart from their order. In a term, a winner appends any number of entries, and each other
/// server gets any prefix of its log.
pub(super) fn reachable(servers: usize, terms: u64, length_max: usize) -> BTreeSet<Vec<Terms>> {
    let mut states = BTreeSet::from([vec![Terms::new(); servers]]);
    for term in 1..=terms {
        for logs in states.clone() {
            for leader in (0..servers).filter(|&server| wins(&logs, server)) {
                for appends in 0..=length_max - logs[leader].len() {
                    let mut logs = logs.clone();
                    logs[leader].extend(vec![term; appends]);
                    spread(&mut logs, leader, 0, &mut states);
                }
            }
        }
    }
    states
}

/// Adds each way in which the servers from `follower` on can get the leader's log.
fn spread(logs: &mut Vec<Terms>, leader: usize, follower: usize, states: &mut BTreeSet<Vec<Terms>>) {
    let Some(own) = logs.get(follower).cloned() else {
        let mut sorted = logs.clone();
        sorted.sort();
        states.insert(sorted);
        return;
    };

    spread(logs, leader, follower + 1, states);
    for length in 1..=logs[leader].len() {
        if !own.starts_with(&logs[leader][..length]) {
            logs[follower] = logs[leader][..length].to_vec();
            spread(logs, leader, follower + 1, states);
        }
    }
    logs[follower] = own;
}

fn the_answer_is_that_of_a_search_through_all_runs(part: Part) {
    // The searches allow one more entry than the boards have, so entries that are gone can play a part.
    let sizes = [(2, 4, 2), (3, 4, 2), (3, 6, 3), (4, 5, 2), (5, 4, 2), (6, 4, 1), (7, 4, 1)];
    for place in part.range(0..sizes.len() as u64, 2) {
        let (servers, terms, length_max) = sizes[place as usize];
        let states = reachable(servers, terms, length_max + 1);

        let mut answers = BTreeSet::new();
        for seed in 0..if part == Part::Quick { 300 } else { 3_000 } {
            let mut logs = random_logs(&mut Random::new(seed), servers, terms, length_max);
            let board = text(&logs, &format!("currentTerm {terms}"));
            let possible = whiteboard(&board).answer().possible;

            logs.sort();
            assert!(
                possible == Some(states.contains(&logs)) || possible.is_none() && servers > 5,
                "{possible:?}\n{board}"
            );
            answers.insert(possible);
        }
        assert!(answers.contains(&Some(true)) && answers.contains(&Some(false)), "{servers} servers: {answers:?}");
    }
}
test_in_two_parts!(the_answer_is_that_of_a_search_through_all_runs);

fn small_boards_always_get_an_answer(part: Part) {
    for seed in part.seeds(0..10_000, 300) {
        let mut random = Random::new(seed);
        let (servers, terms) = (random.choose(&[2, 3, 4, 5, 5, 5]), random.choose(&[3, 6, 12, 30]));
        let board = text(&random_logs(&mut random, servers, terms, 6), "");

        let answer = whiteboard(&board).answer();
        assert!(answer.possible.is_some() && answer.entries.iter().all(|entry| entry.fate != Fate::Unknown), "{board}");
    }
}
test_in_two_parts!(small_boards_always_get_an_answer);

#[test]
fn each_broken_rule_is_named_with_its_entries() {
    let cases = [
        ("S1: 2 1\nS2: 2", "terms never decrease", 2),
        ("S1: 1 3\nS2: 2 3", "Log Matching", 4),
        ("S1: 1(x=1)\nS2: 1(x=2)", "different commands", 2),
        ("S1: 1 2\nS2: 2", "begin at index 2 on S1, and at index 1 on S2", 2),
        ("S1: 1 3 term 2\nS2: 1", "is in term 2, but has entry 2 of term 3", 1),
        ("S1: 1 2 3\nS2: 4\nS3: 1 2 5", "leader of term 5", 3),
        ("S1: 1 2\nS2: 1 term 1\nS3: 1 term 1", "S2 and S3 are still in an earlier term", 1),
        ("S1: 1 leader, term 2\nS2: 1 leader, term 2\nS3: 1", "Election Safety", 0),
        ("S1: 1 leader, term 1\nS2: 1 1\nS3: 1", "Leader Append-Only", 1),
        ("S1: 1 2 commit 2\nS2: 1\nS3: 1", "Leader Completeness", 1),
        ("S1: 1 leader, term 2\nS2: 1 1 term 2\nS3: 1 1 term 2", "At the election of term 2", 2),
    ];
    for (board, words, entries) in cases {
        let answer = whiteboard(board).answer();
        assert!(answer.possible == Some(false) && answer.origin.reason.contains(words), "{board}\n{:?}", answer.origin);
        assert_eq!(answer.origin.entries.len(), entries, "{board}");
    }
}

#[test]
fn a_term_after_all_entries_can_be_necessary() {
    let logs = [vec![2, 2, 3], vec![2, 2], vec![2, 4, 5]];
    assert_eq!(whiteboard(&text(&logs, "term 5")).answer().possible, Some(false));

    let answer = whiteboard(&text(&logs, "")).answer();
    assert!(answer.origin.history.is_some_and(|history| history.contains("S1 wins term 6")));
    assert_eq!(answer.assumptions[0].text, "All servers are in term 6.");
    check_history(&text(&logs, ""));
}

#[test]
fn a_leader_with_an_old_log_can_only_be_a_deposed_one() {
    let answer = whiteboard("S1: 1 leader\nS2: 1 1\nS3: 1 1").answer();
    assert!(
        answer.origin.reason.ends_with("S1 is then a deposed leader, and hasn't heard of term 3."),
        "{:?}",
        answer.origin
    );
}

#[test]
fn nothing_is_claimed_while_the_members_change() {
    let answer = whiteboard("members are changing\nS1: 1 1\nS2: 1\nS3: 1").answer();
    assert_eq!((answer.possible, answer.can_win.len()), (None, 0));
    assert!(answer.entries.iter().all(|entry| entry.fate == Fate::Unknown && entry.reason.contains("members")));
}

/// Returns the fields that a case has.
fn essence(answer: &Value) -> Value {
    let entry = |entry: &Value| json!([entry["index"], entry["term"], entry["fate"]]);
    match answer["entries"].as_array().filter(|_| answer["possible"] == true) {
        Some(entries) => json!([answer["can_win"], Vec::from_iter(entries.iter().map(entry))]),
        None => answer["possible"].clone(),
    }
}

/// The cases come from a search through five terms of three servers, and four terms of five servers.
fn the_cases_of_another_search_get_its_answers(part: Part) {
    let Some(folder) = env::var_os("RAFTARIUM_WHITEBOARD").map(PathBuf::from) else {
        return skip("the cases of another search", "RAFTARIUM_WHITEBOARD is not set");
    };
    let cases = fs::read_to_string(folder.join("cases.jsonl")).expect("a file with cases");
    let ask = |board: &str| essence(&serde_json::to_value(whiteboard(board).answer()).expect("plain data"));

    for case in part.sample(cases.lines(), 50).map(|line| serde_json::from_str::<Value>(line).expect("JSON")) {
        let board = case["text"].as_str().expect("a text");
        let last_term = if board.lines().count() == 3 { 5 } else { 4 };
        let bounded: String = board.lines().map(|row| format!("{row} currentTerm {last_term}\n")).collect();
        assert_eq!(ask(&bounded), essence(&case), "{bounded}");

        // Without that bound, only a run of the core may contradict the case.
        assert!(ask(board) == essence(&case) || case["possible"] == false && ask(board).is_array(), "{board}");
        check_history(board);
        super::proofs::check_promises(board);
    }
}
test_in_two_parts!(the_cases_of_another_search_get_its_answers);

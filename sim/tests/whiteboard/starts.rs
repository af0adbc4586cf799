//! The start of a run: its votes and commit indexes come from a history, and all flaws are marked.

use std::collections::BTreeSet;

use raftarium_kit::Random;
use raftarium_sim::whiteboard::{Outcome, read};

use super::{logs, played, random_logs, whiteboard};

#[test]
fn a_term_with_entries_gets_no_second_leader() {
    let board = whiteboard("S1: 1 2(x) term 2, down\nS2: 1 term 2\nS3: 1 term 1\nS3 wins term 2 with S2");
    let answer = board.answer();
    assert_eq!((answer.servers[1].state.vote, answer.steps[0].outcome), (Some(0), Outcome::Impossible));
}

#[test]
fn votes_and_commit_indexes_are_part_of_the_verdict() {
    let cases = [
        ("S1: 1 2 term 2, voted for S1\nS2: 1 2 term 2, voted for S2\nS3: 1 term 2, voted for S3", Some(false)),
        ("S1: 1 2 term 2, voted for S1\nS2: 1 2 term 2, voted for S2\nS3: 1 term 2, voted for S2", Some(true)),
        ("S1: 1 1 leader, commit 2\nS2: 1 1\nS3: 1\nS4: 1", Some(false)),
        ("S1: 1 2 commit 1\nS2: 1 commit 1\nS3: 1", Some(true)),
        ("S1: 1 1 term 2, voted for S3\nS2: 1 1 term 1\nS3: 1 term 2", None),
    ];
    for (board, possible) in cases {
        assert_eq!(whiteboard(board).answer().possible, possible, "{board}");
    }
}

#[test]
#[ignore = "slow"]
fn the_core_casts_each_stated_vote_and_commits_each_stated_entry_in_the_history() {
    let mut checked = 0;
    for seed in raftarium_kit::seeds(0..600) {
        let mut random = Random::new(seed);
        let servers = random.choose(&[3, 3, 4, 5]);
        let mut rows = Vec::new();
        for (number, log) in (1..).zip(random_logs(&mut random, servers, 3, 3)) {
            let fact = match random.below(6) {
                0 | 1 => format!(", voted for S{}", 1 + random.index(servers)),
                2 => format!(", commit {}", random.index(log.len() + 1)),
                3 if random.one_in(2) => ", leader".into(),
                _ => String::new(),
            };
            rows.push(format!("S{number}: {log:?} currentTerm {}{fact}", 3 + random.below(2)));
        }

        let text = rows.join("\n");
        let board = whiteboard(&text);
        let start = board.answer();
        let Some(history) = &start.origin.history else { continue };
        assert_eq!(board.to_scenario().map(|scenario| scenario.broken), Ok(Vec::new()), "{text}");

        let end = played(history);
        assert_eq!(logs(&end), logs(&start), "{text}\n{history}");
        for (stated, server) in read(&text).expect("a board").servers.iter().zip(&end.servers) {
            let state = &server.state;
            if let Some(vote) = stated.vote {
                assert_eq!(
                    (Some(state.term), state.vote),
                    (stated.term, Some(vote.0 as usize - 1)),
                    "{text}\n{history}"
                );
            }
            assert!(
                state.log.iter().all(|cell| cell.is_committed || Some(cell.index) > stated.commit),
                "{text}\n{history}"
            );
        }
        checked += 1;
    }
    assert!(checked > 100, "only {checked} boards can arise");
}

#[test]
fn each_impossible_follower_is_marked() {
    let answer = whiteboard("L: 1 1 2 3 leader, term 3\nA: 1 2 1\nB: 1 1\nC: 1 2 2\nD: 1 1 2 3 3").answer();
    let rows = BTreeSet::from_iter(answer.origin.entries.iter().map(|place| place.server));
    assert_eq!(rows, BTreeSet::from([0, 1, 3, 4]), "{}", answer.origin.reason);
}

#[test]
fn two_rows_that_need_a_larger_cluster_suggest_one() {
    let suggests = |board: &str| whiteboard(board).answer().origin.reason.contains("“5 servers”");
    let rows = "leader for term 5: 1 2 2\nfollower: 1 3 3 3";

    assert!(suggests(rows) && !suggests("S1: 2 1\nS2: 2"));
    assert_eq!(whiteboard(&format!("5 servers\n{rows}")).answer().possible, Some(true));
    assert_eq!(whiteboard("5 servers\nS1: 1 commit 1\nS2: 1").answer().possible, None);
}

//! The whiteboard, and the outlook of entries.

mod changes;
mod copy;
mod handing_in;
mod harm;
mod histories;
mod letting_run;
mod moves;
mod names;
mod paper;
mod practice;
mod prediction;
mod present;
mod proofs;
mod questions;
mod reading;
mod runs;
mod situations;
mod starts;
mod stories;
mod unread;
mod verdicts;
mod wordings;

use raftarium_kit::Random;
use raftarium_sim::whiteboard::{Answer, Outcome, Whiteboard, read};

/// The terms of the entries of a log.
type Terms = Vec<u64>;

fn whiteboard(text: &str) -> Whiteboard {
    Whiteboard::new(read(text).unwrap_or_else(|error| panic!("{error}\n{text}")))
}

/// Returns the answer after all steps, which must be possible.
fn played(text: &str) -> Answer {
    let answer = whiteboard(text).answer();
    assert_played(&answer, text);
    answer
}

fn assert_played(answer: &Answer, text: &str) {
    let failed = answer
        .steps
        .iter()
        .find(|step| step.outcome != Outcome::Played || step.sentences.concat().contains("is broken"));
    assert!(failed.is_none(), "{failed:?}\n{text}");
}

fn logs(answer: &Answer) -> Vec<Terms> {
    answer.servers.iter().map(|server| server.state.log.iter().map(|cell| cell.term.0).collect()).collect()
}

/// Returns a board with these logs, and the same `facts` after each.
fn text(logs: &[Terms], facts: &str) -> String {
    let row = |(number, log): (u64, &Terms)| format!("S{number}: {log:?} {facts}\n");
    (1..).zip(logs).map(row).collect()
}

/// Returns logs that fit each other, whether or not elections can produce them.
fn random_logs(random: &mut Random, servers: usize, terms: u64, length_max: usize) -> Vec<Terms> {
    let mut known: Vec<Terms> = vec![Vec::new()];
    let branches = random.choose(&[0, 30, 100]);
    for term in 1..=terms {
        let mut log = if random.percent(branches) {
            random.choose(&known)
        } else {
            known[known.len() - 1 - random.index(known.len().min(3))].clone()
        };
        let appends = if random.one_in(5) { 0 } else { 1 + random.index(length_max.div_ceil(3)) };
        for _ in 0..appends.min(length_max - log.len()) {
            log.push(term);
            known.push(log.clone());
        }
    }
    (0..servers).map(|_| known[random.index(known.len()).max(random.index(known.len()))].clone()).collect()
}

/// Plays the history in an answer, and checks that it ends with the logs at the start.
fn check_history(board: &str) {
    let start = Whiteboard::at(read(board).expect("a board"), 0).answer();
    assert_eq!(
        start.origin.history.is_some(),
        start.possible == Some(true) && !start.origin.reason.is_empty(),
        "{board}"
    );

    if let Some(history) = &start.origin.history {
        assert_eq!(logs(&played(history)), logs(&start), "{board}\n{history}");
    }
}

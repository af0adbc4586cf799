//! Reads the facts about a server: its role, term, vote and commit index.
//!
//! Facts can stand anywhere in a row, so they are taken out first. The name and the log remain.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::brackets;
use super::words::{is_digit, is_in_word, keyed};
use crate::whiteboard::board::Status;
use crate::whiteboard::names::after_any;

const TERM: [&str; 5] = ["currentTerm", "current term", "current_term", "curTerm", "in term"];
const COMMIT: [&str; 8] = [
    "committed up to",
    "committed through",
    "commitIndex",
    "commit index",
    "commit_index",
    "committed",
    "commit",
    "commitIdx",
];
/// This number changes no answer.
const APPLIED: [&str; 2] = ["lastApplied", "last applied"];
const VOTE: [&str; 6] = ["voted for", "votedFor", "voted_for", "voteFor", "voted", "vote"];
const STATUSES: [(Status, &[&str]); 3] = [
    (Status::Down, &["down", "crashed", "dead", "offline", "failed", "宕机"]),
    (Status::Leader, &["leader", "leads"]),
    (Status::Follower, &["follower", "candidate"]),
];
/// Words that announce a log.
const LOG: [&str; 6] = ["log entries", "log terms", "logs", "log", "entries", "日志"];
const EMPTY: [&str; 5] = ["empty", "nothing", "none", "nil", "∅"];
/// Words that can stand between the facts of a sentence.
const FILLERS: [&str; 12] = ["", "is", "the", "of", "has", "for", "now", "a", "current", "with", "and", "in"];

/// The facts about one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Facts {
    pub(super) status: Option<Status>,
    /// The stated role. It stays when the server is down.
    pub(super) leads: Option<bool>,
    pub(super) term: Option<u64>,
    pub(super) commit: Option<u64>,
    /// The text that begins with the name of the candidate.
    pub(super) vote: Option<String>,
    pub(super) last_index: Option<u64>,
    pub(super) last_term: Option<u64>,
    pub(super) is_empty: bool,
}

/// The meaning of a row's only "term 3".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum LoneTerm {
    #[default]
    CurrentTerm,
    /// Other rows spell each entry like this.
    Entry,
}

impl Facts {
    /// Reads a text that has only facts, such as "is the leader of term 4". "behind the leader" gives `None`.
    pub(super) fn of_phrase(text: &str) -> Option<Self> {
        let mut facts = Self::default();
        let rest = facts.take_from(&format!(" {text}"), LoneTerm::CurrentTerm);

        let is_whole = rest.split([' ', '\t', ',', '.', '(', ')', ':']).all(|word| FILLERS.contains(&word));
        (is_whole && facts != Self::default()).then_some(facts)
    }

    /// Adds the facts in a row, and returns the row without them.
    pub(super) fn take_from(&mut self, row: &str, lone_term: LoneTerm) -> String {
        let own_term = own_term(row, lone_term);
        let commands = commands(row);

        let mut rest = String::new();
        let mut at = 0;
        while let Some(letter) = row[at..].chars().next() {
            // The first word always stays, because it can be a name such as "leader".
            let begins_word = at > 0 && (letter.is_alphabetic() || letter == '∅') && !row[..at].ends_with(is_in_word);
            let term_keys: &[&str] = if own_term == Some(at) { &["term"] } else { &TERM };

            if begins_word
                && !commands.iter().any(|command| command.contains(&at))
                && let Some(after) = self.read_one(&row[at..], term_keys)
            {
                // A tab after the fact separates cells, so it stays.
                at = row[..row.len() - after.len()].trim_end().len();
                rest.push(' ');
            } else {
                at += letter.len_utf8();
                rest.push(letter);
            }
        }
        rest
    }

    /// Adds further facts, which win where both say something.
    pub(super) fn add(&mut self, newer: Self) {
        self.status = newer.status.or(self.status);
        self.leads = newer.leads.or(self.leads);
        self.term = newer.term.or(self.term);
        self.commit = newer.commit.or(self.commit);
        self.vote = newer.vote.or(self.vote.take());
        self.last_index = newer.last_index.or(self.last_index);
        self.last_term = newer.last_term.or(self.last_term);
        self.is_empty |= newer.is_empty;
    }

    pub(super) const fn has_last_entry(&self) -> bool {
        self.last_index.is_some() || self.last_term.is_some()
    }

    /// Reads a fact at the start of a text, and returns the rest.
    fn read_one<'a>(&mut self, text: &'a str, term_keys: &[&str]) -> Option<&'a str> {
        let numbers: [(&[&str], &mut Option<u64>); 5] = [
            (term_keys, &mut self.term),
            (&COMMIT, &mut self.commit),
            (&["lastLogIndex"], &mut self.last_index),
            (&["lastLogTerm"], &mut self.last_term),
            (&APPLIED, &mut None),
        ];
        for (keys, fact) in numbers {
            if let Some((number, rest)) = keyed(text, keys) {
                *fact = Some(number);
                return Some(rest);
            }
        }

        if let Some(rest) = after_any(text, &VOTE) {
            let rest = rest.trim_start_matches([':', '=', ' ']);
            let (candidate, rest) = rest.split_at(end_of_vote(rest));
            self.vote = Some(candidate.into());
            return Some(rest);
        }

        for (status, words) in STATUSES {
            let Some(rest) = after_any(text, words) else { continue };
            if self.status != Some(Status::Down) {
                self.status = Some(status);
            }
            if status != Status::Down {
                self.leads = Some(status == Status::Leader);
            }
            return Some(rest);
        }

        if let Some(rest) = after_any(text, &EMPTY) {
            self.is_empty = true;
            return Some(rest);
        }
        after_any(text, &LOG)
    }
}

/// Whether a text is a word such as "leader" or "crashed".
pub(crate) fn is_status(text: &str) -> bool {
    STATUSES.iter().any(|(_, words)| after_any(text, words) == Some(""))
}

/// Finds the end of the name after "voted for". The names aren't known yet, and can have spaces.
fn end_of_vote(text: &str) -> usize {
    let mut end = brackets::find(text, &[',', ';', '|', '\t', ']', '}']).unwrap_or(text.len());
    for next_fact in ["  ", " commit", " log", " term", " current"] {
        end = text[..end].find(next_fact).unwrap_or(end);
    }

    // The bracket ends `(voted for S1)`, but belongs to the name in `voted for (a)`.
    if text.starts_with('(') { end } else { text[..end].find(')').unwrap_or(end) }
}

/// Returns the positions at which a text has "term" with a number.
pub(super) fn spelled_terms(row: &str) -> Vec<usize> {
    let mut positions = Vec::new();
    for (at, _) in row.match_indices(['t', 'T']) {
        if !row[..at].ends_with(is_in_word) && keyed(&row[at..], &["term"]).is_some() {
            positions.push(at);
        }
    }
    positions
}

/// Returns the position of the "term 3" that belongs to the server, and not to an entry.
fn own_term(row: &str, lone_term: LoneTerm) -> Option<usize> {
    let positions = spelled_terms(row);
    let first = *positions.first()?;
    let (before, after) = row.split_at(first);
    let list_start = row.find(['[', '{']);

    // `S1 term 3 [1, 2]` or `S1 (term 3): 1 2`
    let is_before_list = list_start.is_some_and(|start| first < start);
    let is_beside_name = row.starts_with(char::is_alphabetic) && before.ends_with('(') && !before.contains(':');
    if is_before_list || is_beside_name {
        return Some(first);
    }

    // `S1: 1 2 term 3`, but not `S1: [term 3]`
    let is_enclosed = brackets::outside(row).iter().all(|(at, _)| *at != first);
    let is_in_list = list_start.is_some() && is_enclosed && after.contains([']', '}']);
    (positions.len() == 1 && lone_term == LoneTerm::CurrentTerm && !is_in_list).then_some(first)
}

/// Finds the commands in cells such as `2(commit 1)`, whose words aren't facts. `2(leader)` does state a fact.
fn commands(row: &str) -> Vec<Range<usize>> {
    let mut commands = Vec::new();
    let mut opened = None;
    for (at, letter) in brackets::outside(row).into_iter().skip_while(|(_, letter)| *letter != ':') {
        if let Some(start) = opened.take() {
            commands.push(start..at);
        } else if letter == '(' && row[..at].ends_with(is_digit) {
            let first_words = row[at + 1..].split([')', ',']).next().unwrap_or_default();
            opened = (!is_status(first_words)).then_some(at);
        }
    }
    commands
}

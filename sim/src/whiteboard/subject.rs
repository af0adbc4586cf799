//! Finds what a question asks about: an entry, a server, or a property of all entries.
//!
//! These words only choose which answer comes first. They never change an answer.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};
use serde::{Deserialize, Serialize};

use super::answer::Answer;
use super::board::Board;
use super::names::{after_any, take_number};
use super::read::{asks, command, is_in_word, sentences};
use crate::model::address::position;
use crate::model::order::Order;

/// As in "Who can win?" and "Why is there no leader?".
const ELECTION_WORDS: [&str; 8] =
    ["win", "wins", "elected", "no leader", "next leader", "new leader", "become leader", "become the leader"];
/// The first property with a word in the question counts, so "Can a committed entry be lost?" is about losses.
const PROPERTIES: [(Property, &[&str]); 3] = [
    (Property::CanBeLost, &["lost", "lose", "overwritten", "replaced", "doomed"]),
    (Property::Committed, &["commit", "committed", "commitindex", "apply", "applied"]),
    (Property::Safe, &["safe", "survive"]),
];

/// What a question wants to know about entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Property {
    /// Whether they are committed, or may be applied.
    Committed,
    /// Whether every later leader has them.
    Safe,
    /// Whether they can be lost.
    CanBeLost,
}

/// One sentence that asks something.
#[derive(Clone, Copy)]
pub(super) struct Question<'a> {
    board: &'a Board,
    sentence: &'a str,
}

#[doc(hidden)]
impl Board {
    /// Returns the questions for a heading. The other sentences around the logs are in `unused`.
    #[must_use]
    pub fn asks(&self) -> Option<String> {
        let sentences = self.questions().into_iter().map(|question| question.sentence);
        let questions = Vec::from_iter(sentences.filter(|sentence| asks(sentence)));
        (!questions.is_empty()).then(|| questions.join(" "))
    }

    /// Whether the text has a question, or a task such as "List the servers that can win."
    #[must_use]
    pub fn has_question(&self) -> bool {
        !self.questions().is_empty()
    }

    /// Returns the property of entries in the first question that names one.
    #[must_use]
    pub fn asked_property(&self) -> Option<Property> {
        self.questions().into_iter().find_map(Question::property)
    }

    /// Whether the question is about commits, and not about losses.
    #[must_use]
    pub fn asks_about_commit(&self) -> bool {
        self.asked_property() == Some(Property::Committed)
    }

    /// Returns the position of the server that the question asks about.
    #[must_use]
    pub fn asked_server(&self) -> Option<usize> {
        self.questions().into_iter().find_map(Question::server)
    }

    /// Returns the first term that the question names.
    pub(super) fn asked_term(&self) -> Option<Term> {
        self.questions().into_iter().flat_map(Question::tails).find_map(leading_term)
    }

    /// Returns the sentences with a question mark. An exercise without any ends with its task, such as "List the servers
    /// that can win.", and a story can have its question below the last step.
    pub(super) fn questions(&self) -> Vec<Question<'_>> {
        let question = |sentence| Question { board: self, sentence };
        let mut questions = Vec::from_iter(self.sentences().filter(|sentence| asks(sentence)).map(question));
        if !questions.is_empty() {
            return questions;
        }

        let last_step = self.lines.iter().rposition(|line| line.step.is_some());
        let below = self.lines[last_step.map_or(0, |last| last + 1)..].iter().flat_map(|line| sentences(&line.note));
        questions.extend(below.filter(|sentence| asks(sentence)).map(question));
        if questions.is_empty() && last_step.is_none() {
            let tasks = self.sentences().map(question);
            questions.extend(tasks.filter(|task| task.is_about_election() || task.property().is_some()).last());
        }
        questions
    }

    fn sentences(&self) -> impl Iterator<Item = &str> {
        self.question.iter().flat_map(|passage| sentences(passage))
    }
}

impl<'a> Question<'a> {
    /// Whether the sentence has one of these phrases, as whole words.
    pub(super) fn has(self, phrases: &[&str]) -> bool {
        let words = self.sentence.to_ascii_lowercase().replace(|letter: char| !letter.is_ascii_alphanumeric(), " ");
        let words = format!(" {words} ");
        phrases.iter().any(|phrase| words.contains(&format!(" {phrase} ")))
    }

    pub(super) fn property(self) -> Option<Property> {
        PROPERTIES.into_iter().find(|(_, words)| self.has(words)).map(|(property, _)| property)
    }

    pub(super) fn is_about_election(self) -> bool {
        self.has(&ELECTION_WORDS)
    }

    pub(super) fn is_about_entries(self) -> bool {
        self.property().is_some() || self.has(&["entries"])
    }

    pub(super) fn is_about_all_entries(self) -> bool {
        self.has(&["which entries", "what entries", "which log entries"])
    }

    /// Returns the server after a verb such as "can", or else the only server. "If S1 crashes, can S2 win?" is about S2.
    pub(super) fn server(self) -> Option<usize> {
        let names = self.board.names();
        // Other spellings of "(a)" and "Leader" are ordinary words, and "(a) Who wins?" is a part of an exercise.
        let exact = |words: &str| {
            let (server, rest) = names.take(words)?;
            (words.starts_with(names.of(server)) && !rest.starts_with(char::is_uppercase)).then_some(position(server))
        };
        let after_verb = |words| exact(after_any(words, &["can", "could", "will", "would"])?);
        let only = self.tails().find_map(exact).filter(|first| self.tails().filter_map(exact).all(|it| it == *first));
        self.tails().find_map(after_verb).or(only)
    }

    /// Returns each different entry that fits the words "entry 2", "index 2 of term 3" or "x=1", at the start or now. The
    /// sentence may narrow its subject in ways that we don't read, as in "S5's entry at index 2". The error is a sentence
    /// which says that no log has such an entry.
    pub(super) fn entries_in(self, answer: &Answer) -> Option<Result<Vec<EntryId>, String>> {
        if self.is_about_all_entries() {
            return None;
        }
        let Some((index, term)) = self.tails().find_map(index_and_term) else { return self.entries_by_command(answer) };

        let at_start = self.board.servers.iter().flat_map(|server| server.entries().skip(self.board.hidden()));
        let now = answer.entries.iter().map(|entry| EntryId::new(entry.index, entry.term));
        let fits = |id: &EntryId| id.index == LogIndex(index) && term.is_none_or(|term| id.term == term);
        let entries = different(at_start.map(|(id, _)| id).chain(now).filter(fits));

        let of_term = term.map(|term| format!(" of term {term}")).unwrap_or_default();
        Some(if entries.is_empty() { Err(format!("No log shows entry {index}{of_term}.")) } else { Ok(entries) })
    }

    /// Finds the entries with the command in "Is x=1 committed?".
    fn entries_by_command(self, answer: &Answer) -> Option<Result<Vec<EntryId>, String>> {
        // "Can a client read x=1?" is not about the fate of an entry.
        if !self.is_about_entries() {
            return None;
        }

        for words in self.tails().map(command) {
            let word = words.split(' ').next().unwrap_or_default().trim_matches(|letter| !is_in_word(letter));
            let Some((key, _)) = word.split_once(['=', '←', '<']) else { continue };

            let cells = answer.servers.iter().flat_map(|server| &server.state.log);
            let copies = cells.filter(|cell| cell.command.split(' ').any(|own| own == word));
            let entries = different(copies.map(|cell| EntryId::new(cell.index, cell.term)));
            if !entries.is_empty() {
                return Some(Ok(entries));
            }
            // A longer key may be one of Raft's variables, as in "commitIndex=2".
            if key.len() == 1 {
                return Some(Err(format!("No log shows an entry with “{word}”.")));
            }
        }
        None
    }

    /// Returns the rest of the sentence from each of its words on. The words before a colon are only a title.
    fn tails(self) -> impl Iterator<Item = &'a str> {
        let words = self.sentence.rsplit(':').next().unwrap_or_default();
        [0].into_iter().chain(words.match_indices(' ').map(|(space, _)| space + 1)).map(|start| &words[start..])
    }
}

/// Returns each entry once, by index and term.
fn different(entries: impl Iterator<Item = EntryId>) -> Vec<EntryId> {
    let mut entries = Vec::from_iter(entries);
    entries.order_by_key(|id| (id.index, id.term));
    entries.dedup();
    entries
}

/// Reads "entry 2" or "index 2 of term 3" at the start of a text.
fn index_and_term(words: &str) -> Option<(u64, Option<Term>)> {
    let (index, rest) = take_number(after_any(words, &["entry", "index"])?.trim_start_matches(['=', '#']))?;
    Some((index, leading_term(rest)))
}

fn leading_term(words: &str) -> Option<Term> {
    let (term, _) = take_number(after_any(words, &["of term", "with term", "from term", "(term", "term"])?)?;
    Some(Term(term))
}

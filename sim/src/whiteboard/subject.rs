//! Finds the entry and the server that a question names.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};

use super::answer::Answer;
use super::board::Board;
use super::names::{after_any, take_number};
use super::read::{command, is_in_word};
use crate::model::address::position;

/// As in "Which entries are safe?".
pub(super) const ENTRY_WORDS: [&str; 7] = ["entries", "lost", "safe", "commit", "committed", "doomed", "overwritten"];
/// As in "Is entry 7 committed?" and "Which entries may S2 apply?".
const COMMIT_WORDS: [&str; 5] = ["commit", "committed", "commitindex", "apply", "applied"];

#[doc(hidden)]
impl Board {
    /// Whether the question is about commits, and not about losses.
    #[must_use]
    pub fn asks_about_commit(&self) -> bool {
        self.asks_with(&COMMIT_WORDS) && !self.asks_with(&["lost", "lose", "overwritten", "replaced"])
    }

    /// Returns the entry in words such as "entry 2" or "index 2 of term 3". Of several entries at that index, it takes the one
    /// with the most copies. `None` if the question names no entry of the logs.
    #[doc(hidden)]
    #[must_use]
    pub fn asked_entry(&self) -> Option<EntryId> {
        self.asked_words().into_iter().find_map(|words| {
            let (index, term) = index_and_term(words)?;
            let copies =
                self.servers.iter().filter_map(|server| server.log.get(usize::try_from(index).ok()?.checked_sub(1)?));
            let terms =
                Vec::from_iter(copies.map(|entry| entry.term).filter(|own| term.is_none_or(|term| *own == term)));
            let most = terms.iter().max_by_key(|term| terms.iter().filter(|other| other == term).count())?;
            Some(EntryId::new(LogIndex(index), *most))
        })
    }

    /// Like [`asked_entry`](Self::asked_entry), but also finds the entries of steps, and an entry by its command. The error
    /// is a sentence which says that the named entry is in no log.
    #[must_use]
    pub fn asked_entry_in(&self, answer: &Answer) -> Option<Result<EntryId, String>> {
        // A later question about one entry doesn't displace "Which entries are committed?".
        if self.asks_first_about_all_entries() {
            return None;
        }
        let Some((index, term)) = self.asked_words().into_iter().find_map(index_and_term) else {
            return self.asked_command(answer);
        };

        let at_start = self.asked_entry().filter(|entry| entry.index.0 == index && index >= self.first_index);
        let fitting =
            answer.entries.iter().filter(|entry| entry.index.0 == index && term.is_none_or(|term| entry.term == term));
        let current =
            fitting.max_by_key(|entry| entry.holders.len()).map(|entry| EntryId::new(entry.index, entry.term));

        let of_term = term.map(|term| format!(" of term {term}")).unwrap_or_default();
        Some(at_start.or(current).ok_or_else(|| format!("No log shows entry {index}{of_term}.")))
    }

    /// Whether the first question is "Which entries …?".
    pub(super) fn asks_first_about_all_entries(&self) -> bool {
        let first = self.sentences().find(|sentence| sentence.ends_with('?')).unwrap_or_default().to_ascii_lowercase();
        first.contains("which entries") || first.contains("what entries")
    }

    /// Finds the newest entry with the command in "Is x=1 committed?".
    fn asked_command(&self, answer: &Answer) -> Option<Result<EntryId, String>> {
        // "Can a client read x=1?" is not about the fate of an entry.
        if !self.asks_with(&ENTRY_WORDS) {
            return None;
        }

        for words in self.asked_words().into_iter().map(command) {
            let word = words.split(' ').next().unwrap_or_default().trim_matches(|letter| !is_in_word(letter));
            let Some((key, _)) = word.split_once(['=', '←', '<']) else { continue };

            let cells = answer.servers.iter().flat_map(|server| &server.state.log);
            let copies = cells.filter(|cell| cell.command.split(' ').any(|own| own == word));
            if let Some(cell) = copies.max_by_key(|cell| (cell.term, cell.index)) {
                return Some(Ok(EntryId::new(cell.index, cell.term)));
            }
            // A longer key may be one of Raft's variables, as in "commitIndex=2".
            if key.len() == 1 {
                return Some(Err(format!("No log shows an entry with “{word}”.")));
            }
        }
        None
    }

    /// Returns the first term that the question names.
    pub(super) fn asked_term(&self) -> Option<Term> {
        self.asked_words().into_iter().find_map(leading_term)
    }

    /// Whether a sentence with a question mark has one of these phrases, as whole words.
    pub(super) fn asks_with(&self, phrases: &[&str]) -> bool {
        let mut words = String::from(" ");
        for sentence in self.sentences().filter(|sentence| sentence.ends_with('?')) {
            words += &sentence.to_ascii_lowercase().replace(|letter: char| !letter.is_ascii_alphanumeric(), " ");
        }
        phrases.iter().any(|phrase| words.contains(&format!(" {phrase} ")))
    }

    pub(super) fn sentences(&self) -> impl Iterator<Item = &str> {
        self.question.iter().flat_map(|line| line.split_inclusive(['.', '?']))
    }

    /// Returns the position of the first server that the question names.
    #[doc(hidden)]
    #[must_use]
    pub fn asked_server(&self) -> Option<usize> {
        let names = self.names();
        // Other spellings of "(a)" and "Leader" are ordinary words.
        let exact = |words: &str| {
            names.take(words).map(|(server, _)| server).filter(|server| words.starts_with(names.of(*server)))
        };
        self.asked_words().into_iter().find_map(exact).map(position)
    }

    /// Returns the rest of each sentence with a question mark, from each of its words on.
    fn asked_words(&self) -> Vec<&str> {
        let sentences = self.question.iter().flat_map(|line| line.split_inclusive(['.', '?', '？', ':']));
        let questions = sentences.filter(|sentence| sentence.ends_with(['?', '？']));
        let starts = |question: &str| {
            Vec::from_iter([0].into_iter().chain(question.match_indices(' ').map(|(space, _)| space + 1)))
        };
        questions.flat_map(|question| starts(question).into_iter().map(move |start| &question[start..])).collect()
    }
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

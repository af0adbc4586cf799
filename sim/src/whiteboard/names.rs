//! The names that people give their servers.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::NodeId;

use super::board::id_of;
use crate::model::address::position;
use crate::model::naming::Naming;

/// The names of S1, S2 and so on.
#[derive(Clone, Debug, Default)]
pub(super) struct Names(Vec<String>);

impl Names {
    pub(super) const fn new(names: Vec<String>) -> Self {
        Self(names)
    }

    pub(super) fn all(&self) -> &[String] {
        &self.0
    }

    pub(super) fn of(&self, server: NodeId) -> &str {
        self.0.get(position(server)).map_or("?", String::as_str)
    }

    /// Returns the names for the wording that the whiteboard shares with the lab.
    pub(super) fn naming(&self) -> Naming<'_> {
        Naming(&self.0)
    }

    /// Adds a server, and returns its ID.
    pub(super) fn add(&mut self, name: &str) -> NodeId {
        self.0.push(name.into());
        id_of(self.0.len() - 1)
    }

    /// Returns the servers that a text names, in the order of the text.
    pub(super) fn mentioned(&self, text: &str) -> Vec<NodeId> {
        let mut servers = Vec::new();
        for (at, letter) in text.char_indices() {
            let begins_word = !letter.is_whitespace() && !text[..at].ends_with(char::is_alphanumeric);
            let is_article = at > 0 && text[at..].starts_with("a ");
            if begins_word
                && !is_article
                && let Some((server, _)) = self.take(&text[at..])
                && !servers.contains(&server)
            {
                servers.push(server);
            }
        }
        servers
    }

    /// Reads the longest name at the start of a text, in any case. `(a)` can be written as `a`. Also returns the rest.
    pub(super) fn take<'a>(&self, text: &'a str) -> Option<(NodeId, &'a str)> {
        let text = text.trim_start();
        let spellings = self.0.iter().enumerate().flat_map(|(server, name)| {
            [name.as_str(), name.trim_matches(['(', ')'])].map(|spelling| (id_of(server), spelling))
        });
        let found = spellings.filter_map(|(server, spelling)| Some((server, after_word(text, spelling)?)));
        found.min_by_key(|(_, rest)| rest.len())
    }
}

/// Returns the text after a whole word or phrase at its start, in any case.
pub(super) fn after_word<'a>(text: &'a str, word: &str) -> Option<&'a str> {
    let (start, rest) = text.trim_start().split_at_checked(word.len())?;
    let is_letter = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let goes_on = word.ends_with(is_letter) && rest.starts_with(is_letter);
    (start.eq_ignore_ascii_case(word) && !goes_on).then(|| rest.trim_start())
}

/// Like [`after_word`], for the first of several words that fits.
pub(super) fn after_any<'a>(text: &'a str, words: &[&str]) -> Option<&'a str> {
    words.iter().find_map(|word| after_word(text, word))
}

/// Reads the digits at the start of a text. Too many of them give [`u64::MAX`], which every limit refuses.
pub(super) fn take_number(text: &str) -> Option<(u64, &str)> {
    let text = text.trim_start();
    let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
    (!digits.is_empty()).then(|| (digits.parse().unwrap_or(u64::MAX), rest))
}

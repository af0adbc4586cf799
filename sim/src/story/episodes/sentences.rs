//! The sentences of a line as parts, from which its text is written.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The parts of the text of a [`Line`](super::Line).
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sentences {
    /// What has happened, as a sentence that can stand alone.
    pub(super) statement: String,
    /// The clauses that continue the statement, such as "so the majority is back".
    pub(super) clauses: Vec<String>,
    /// The sentences after the first one.
    pub(super) details: Vec<String>,
}

impl Sentences {
    pub(super) fn new(statement: String, detail: Option<String>) -> Self {
        Self { statement, clauses: Vec::new(), details: Vec::from_iter(detail) }
    }

    /// Returns the first sentence: the statement with its clauses.
    pub(super) fn lead(&self) -> String {
        if self.clauses.is_empty() {
            return self.statement.clone();
        }
        let main_clause = self.statement.strip_suffix('.').unwrap_or(&self.statement);
        format!("{main_clause}, {}.", self.clauses.join(", "))
    }

    /// Returns the sentences after the first one.
    pub(super) fn detail(&self) -> String {
        self.details.join(" ")
    }

    /// Returns all sentences.
    pub(super) fn text(&self) -> String {
        if self.details.is_empty() { self.lead() } else { format!("{} {}", self.lead(), self.detail()) }
    }
}

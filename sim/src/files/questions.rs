//! The library of questions, as the files in `static/questions` describe it.
//!
//! An entry adds no new kind of run. It points at one moment of a scenario, a mistake or a whiteboard. The files also
//! state facts about each moment, which only the tests read, so these types ignore unknown fields.

use alloc::string::String;
use alloc::vec::Vec;

use serde::Deserialize;

/// The questions about one subject. Each group has its own file.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Group {
    /// The heading.
    pub title: String,
    /// The questions, with the basic ones first.
    pub entries: Vec<Entry>,
}

/// A question with its answer. All texts are plain text.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Entry {
    /// The name in addresses, such as `figure-8`.
    pub id: String,
    /// The question.
    pub question: String,
    /// Other wordings of the question.
    pub also: Vec<String>,
    /// Further words for the search, separated by spaces.
    pub keywords: String,
    /// The answer. It begins with a whole statement, which is right for each wording of the question.
    pub answer: String,
    /// The source, such as `§5.4.2` of the paper or `dissertation §6.4`.
    pub section: String,
    /// The runs that show the answer, with the main one first. Links name a run by its position, so no run ever moves.
    pub runs: Vec<Showing>,
}

impl Entry {
    /// Returns the runs that the entry offers to its readers, with their positions.
    pub fn listed_runs(&self) -> impl DoubleEndedIterator<Item = (usize, &Showing)> {
        self.runs.iter().enumerate().filter(|(_, run)| !run.is_unlisted)
    }
}

/// The moment of a run that shows an answer.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Showing {
    /// The label of the link.
    pub title: String,
    /// What the reader can see at this moment. The picture shows the variables that this text names.
    pub see: String,
    /// For a scenario or a mistake, the number of the beat, from 1. For a whiteboard, the number of played lines, or
    /// `None` for all of them.
    pub step: Option<usize>,
    /// Whether only its address opens the run, because the entry no longer offers it.
    #[serde(default, rename = "unlisted")]
    pub is_unlisted: bool,
    /// The run.
    #[serde(flatten)]
    pub source: Source,
}

/// Where a run comes from.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Source {
    /// A file in `static/scenarios`, without its extension.
    Scenario(String),
    /// A file in `static/mistakes`, without its extension.
    Mistake(String),
    /// The name of one of the whiteboard's [examples](crate::whiteboard::EXAMPLES).
    Example(String),
    /// The lines of a whiteboard.
    Board(Vec<String>),
}

//! What a board asks a class: which of the answers its question means, and the servers or entries that the class can pick.
//!
//! The author's words only choose the topic, and they may ask for the opposite, as in "Which servers cannot win?". So a
//! class picks for a question in our own words. The right choices are read from the [`Answer`], so the class is judged by
//! the same facts that the headline states.

use alloc::string::String;
use alloc::vec::Vec;

use raftarium_core::EntryId;
use serde::{Deserialize, Serialize};

use super::answer::{Answer, EntryAnswer, ServerAnswer};
use super::subject::Question;
use super::{Property, Subject, Whiteboard};
use crate::outlook::Fate;
use crate::pictures::notation::Pick;

/// One of the answers that a board can show.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Topic {
    /// Who can win.
    Election,
    /// Which entries are committed or safe.
    Entries,
    /// Whether the logs can arise.
    Origin,
    /// What the steps lead to.
    Steps,
}

/// Something that a class can pick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Choice {
    /// The server at this position.
    Server(usize),
    /// An entry, with all its copies.
    Entry(EntryId),
}

/// A choice, and whether it belongs to the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    /// The server or the entry.
    pub choice: Choice,
    /// `None` if the whiteboard can't tell.
    pub is_right: Option<bool>,
}

/// The question of a board at one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Asked {
    /// `None` if nothing on the board selects an answer.
    pub topic: Option<Topic>,
    /// The different entries that fit the words of the question.
    pub entries: Vec<EntryId>,
    /// A sentence, if no log has the entry that the question names.
    pub absence: Option<String>,
    /// The property, if the question is about all entries.
    pub property: Option<Property>,
    /// The server, if the question is about a single candidate.
    pub candidate: Option<usize>,
    /// Empty if the question has nothing to pick, as in "Can S5 win?".
    pub choices: Vec<Offer>,
}

impl Asked {
    /// Returns the question of a whiteboard. `answer` is the answer at its current step.
    #[must_use]
    pub fn of(whiteboard: &Whiteboard, answer: &Answer) -> Self {
        let about = |topic| Self { topic: Some(topic), ..Self::default() };
        match whiteboard.asked(answer) {
            // A story is asked about its end, although the same words would ask about the logs before its first step.
            Subject::Entries | Subject::EntriesWith(_) | Subject::AbsentEntry if whiteboard.awaits_story() => {
                about(Topic::Steps)
            }
            // "Which entries are missing?" is about entries, but not about any of our answers.
            Subject::Asked | Subject::All | Subject::Entries => Self::default(),
            Subject::Elections => Self { choices: servers(answer), ..about(Topic::Election) },
            Subject::Candidate(server) => Self { candidate: Some(server), ..about(Topic::Election) },
            Subject::EntriesWith(property) => {
                Self { property: Some(property), choices: entries(answer, property), ..about(Topic::Entries) }
            }
            Subject::Entry(_) | Subject::NamedEntries | Subject::AbsentEntry => {
                match whiteboard.named_entries(answer).unwrap_or(Ok(Vec::new())) {
                    Ok(entries) => Self { entries, ..about(Topic::Entries) },
                    Err(absence) => Self { absence: Some(absence), ..about(Topic::Entries) },
                }
            }
            Subject::Origin => about(Topic::Origin),
            Subject::Steps => about(Topic::Steps),
        }
    }

    /// Returns the question for which the picks are judged. `None` if there is nothing to pick.
    #[must_use]
    pub fn invitation(&self) -> Option<&'static str> {
        Some(match (self.choices.first()?.choice, self.property) {
            (Choice::Server(_), _) => "Pick the servers that can win.",
            (Choice::Entry(_), Some(Property::Committed)) => "Pick the entries that are committed.",
            (Choice::Entry(_), Some(Property::Safe)) => "Pick the entries that are safe.",
            (Choice::Entry(_), Some(Property::CanBeLost) | None) => "Pick the entries that can be lost.",
        })
    }

    /// Whether a class can pick this server or entry.
    #[must_use]
    pub fn offers(&self, choice: Choice) -> bool {
        self.choices.iter().any(|offer| offer.choice == choice)
    }

    /// Returns the mark of a choice beside the answer. A pick that the whiteboard can't judge stays a plain pick.
    #[must_use]
    pub fn judge(&self, choice: Choice, picks: &[Choice]) -> Pick {
        let is_right = self.choices.iter().find(|offer| offer.choice == choice).and_then(|offer| offer.is_right);
        match (picks.contains(&choice), is_right) {
            (true, Some(true)) => Pick::Right,
            (true, Some(false)) => Pick::Wrong,
            (true, None) => Pick::Picked,
            (false, Some(true)) => Pick::Missed,
            (false, _) => Pick::Unpicked,
        }
    }
}

impl Whiteboard {
    /// Whether the board has steps that haven't been played yet, and no question about all entries.
    fn awaits_story(&self) -> bool {
        let has_steps = self.board.lines[self.step..].iter().any(|line| line.step.is_some());
        has_steps && !self.board.questions().into_iter().any(Question::is_about_all_entries)
    }
}

fn servers(answer: &Answer) -> Vec<Offer> {
    let offer = |(position, server): (usize, &ServerAnswer)| {
        // A candidate that has lost its term only has to time out again.
        let is_right = if answer.can_win_now.contains(&server.name) { Some(true) } else { server.now.can_win };
        Offer { choice: Choice::Server(position), is_right }
    };
    answer.servers.iter().enumerate().map(offer).collect()
}

fn entries(answer: &Answer, property: Property) -> Vec<Offer> {
    let offer = |entry: &EntryAnswer| {
        let is_safe = (entry.fate != Fate::Unknown).then_some(entry.fate == Fate::Safe);
        let is_right = match property {
            Property::Committed => (!entry.may_be_committed).then_some(entry.committed),
            Property::Safe => is_safe,
            Property::CanBeLost => is_safe.map(|is_safe| !is_safe),
        };
        Offer { choice: Choice::Entry(EntryId::new(entry.index, entry.term)), is_right }
    };
    answer.entries.iter().filter(|entry| entry.index.0 >= answer.first_index).map(offer).collect()
}

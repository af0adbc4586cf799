//! States what a verdict holds for, as in "With S1 crashed and the others connected, S2 can win."
//!
//! The whiteboard doesn't interpret prose, so a sentence of the text may describe another cluster than the logs do. On a
//! board with any prose, each headline therefore names the facts on which it depends.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::Term;
use serde::{Deserialize, Serialize};

use super::Whiteboard;
use super::answer::{Role, State};
use super::board::{Board, Server};
use crate::model::text::list;

const NUMBERS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// The servers at one step. On a board without prose, all its phrases are empty.
pub(super) struct Situation<'a> {
    board: &'a Board,
    states: &'a [State],
    step: usize,
    is_stated: bool,
}

/// The situation of each kind of answer as a sentence, for a page that shows it below the verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Situations {
    /// For who can win.
    pub election: String,
    /// For the fates of entries.
    pub entries: String,
    /// For whether the logs can arise.
    pub origin: String,
    /// For what the steps lead to.
    pub steps: String,
}

impl Whiteboard {
    /// Returns the situations at the current step, also for a board without prose.
    #[doc(hidden)]
    #[must_use]
    pub fn situations(&self) -> Situations {
        let [now, start] = [self.situation(), self.situation_at_start()].map(|it| Situation { is_stated: true, ..it });
        let sentence = |words: &str| capitalized(words.trim_start()) + ".";
        Situations {
            election: sentence(&now.of_election().words),
            entries: sentence(&now.of_entries().words),
            origin: sentence(&start.of_origin()),
            steps: start.of_story().trim_start().into(),
        }
    }
}

/// The situation in a headline.
#[derive(Default)]
pub(super) struct Preface {
    /// As in "with all five servers running". Empty on a board without prose.
    words: String,
    /// The situation comes first, unless the only prose is a question, which gets its answer first.
    comes_first: bool,
}

impl Preface {
    /// Returns a headline whose statement begins with a name, which keeps its case.
    pub(super) fn before_name(&self, statement: &str) -> String {
        match &*self.words {
            "" => statement.into(),
            words if self.comes_first => format!("{}, {statement}", capitalized(words)),
            words => format!("{statement} This holds {words}."),
        }
    }

    /// Returns a headline whose statement begins with an ordinary word in lower case.
    pub(super) fn before_word(&self, statement: &str) -> String {
        if self.comes_first && !self.words.is_empty() {
            self.before_name(statement)
        } else {
            self.before_name(&capitalized(statement))
        }
    }
}

pub(super) fn capitalized(statement: &str) -> String {
    let mut sentence = String::from(statement);
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    sentence
}

#[doc(hidden)]
impl Board {
    /// Whether the text has words that the whiteboard doesn't interpret, so that its headlines state their situation.
    #[must_use]
    pub fn has_prose(&self) -> bool {
        // In `S2: 1 (cut off)`, the words are read as a command.
        let ends_with_words = |server: &Server| {
            server.log.last().is_some_and(|last| !last.command.is_empty() && !last.command.contains('='))
        };
        let has_words = !self.question.is_empty()
            || self.lines.iter().any(|line| !line.note.is_empty())
            || self.servers.iter().any(ends_with_words);
        has_words && !self.is_prose_checked
    }
}

impl<'a> Situation<'a> {
    /// `states` has the servers after `step` lines.
    pub(super) fn new(board: &'a Board, states: &'a [State], step: usize) -> Self {
        Self { board, states, step, is_stated: board.has_prose() }
    }

    /// Returns the words that all situations share: the step, and the servers that run.
    pub(super) fn phrase(&self) -> String {
        capitalized(&self.preface("").words)
    }

    /// Returns the preface for a verdict on an election, which also depends on the network.
    pub(super) fn of_election(&self) -> Preface {
        self.preface(&self.network())
    }

    /// Returns the preface for a verdict on entries. A leader shows what is committed, and no partition changes a fate.
    pub(super) fn of_entries(&self) -> Preface {
        match (self.crashed_leader(), &self.names_where(|state| state.role == Role::Down)[..]) {
            (Some((_, term)), [_]) => self.preface(&format!(" as the leader of term {term}")),
            _ => self.preface(&format!(" and {}", self.leaders())),
        }
    }

    /// Returns the words after "These logs can arise".
    pub(super) fn of_origin(&self) -> String {
        match self.names_where(|state| state.role == Role::Leader)[..] {
            _ if !self.is_stated => String::new(),
            [] if self.crashed_leader().is_none() => format!(" in a cluster of {}", self.size()),
            _ => format!(" in a cluster of {} with {}", self.size(), self.leaders()),
        }
    }

    /// Returns the sentence after a verdict on the steps.
    pub(super) fn of_story(&self) -> String {
        if self.is_stated {
            format!(" The steps begin with {}{}.", self.running(), self.network())
        } else {
            String::new()
        }
    }

    fn preface(&self, further: &str) -> Preface {
        let words = match self.step {
            _ if !self.is_stated => String::new(),
            step if self.has_played() => format!("after step {step}, with {}{further}", self.running()),
            _ => format!("with {}{further}", self.running()),
        };
        Preface { words, comes_first: !self.board.unused.is_empty() || self.board.asks().is_none() }
    }

    fn has_played(&self) -> bool {
        self.board.lines[..self.step].iter().any(|line| matches!(line.step, Some(Ok(_))))
    }

    fn running(&self) -> String {
        match (&self.names_where(|state| state.role == Role::Down)[..], self.states.len()) {
            ([], 1) => "the only server running".into(),
            ([], 2) => "both servers running".into(),
            ([], _) => format!("all {} running", self.size()),
            (crashed, _) => format!("{} crashed", list(crashed)),
        }
    }

    fn network(&self) -> String {
        let sides = self.states.iter().filter_map(|state| state.group).max().map_or(0, |last| last + 1);
        let sides = (0..sides).map(|side| self.names_where(|state| state.group == Some(side)));
        let sides = Vec::from_iter(sides.filter(|side| !side.is_empty()));
        let running = self.states.iter().filter(|state| state.role != Role::Down).count();

        match &sides[..] {
            [one, other] => format!(" and {} cut off", list(if one.len() <= other.len() { one } else { other })),
            [_, _, ..] => format!(" and the network split into {} parts", spelled(sides.len())),
            _ if running < 2 => String::new(),
            _ if running < self.states.len() => " and the others connected".into(),
            _ => " and connected".into(),
        }
    }

    fn leaders(&self) -> String {
        match &self.names_where(|state| state.role == Role::Leader)[..] {
            [] if self.has_played() => "no leader".into(),
            [] if let Some((name, term)) = self.crashed_leader() => format!("{name} as the leader of term {term}"),
            [] => "no leader marked".into(),
            [leader] => format!("{leader} leading"),
            leaders => format!("{} as leaders", list(leaders)),
        }
    }

    /// Returns the name and the term of the last marked leader at the start, if it has crashed and no other server leads.
    fn crashed_leader(&self) -> Option<(&str, Term)> {
        let marked = self.board.servers.iter().zip(self.states).filter(|(server, _)| server.has_led);
        let (server, state) = marked.max_by_key(|(_, state)| state.term)?;
        let is_last = !self.has_played() && self.states.iter().all(|state| state.role != Role::Leader);
        is_last.then_some((&server.name, state.term))
    }

    fn size(&self) -> String {
        let servers = self.states.len();
        if servers == 1 { "one server".into() } else { format!("{} servers", spelled(servers)) }
    }

    fn names_where(&self, fits: impl Fn(&State) -> bool) -> Vec<String> {
        let names = self.board.names();
        self.states.iter().zip(names.all()).filter(|(state, _)| fits(state)).map(|(_, name)| name.clone()).collect()
    }
}

fn spelled(number: usize) -> String {
    NUMBERS.get(number.wrapping_sub(2)).map_or_else(|| number.to_string(), |word| (*word).into())
}

//! The one thing that a step of a decision shows in large: a message, or two compared values.

use raftarium_sim::View;
use raftarium_sim::core::{LogIndex, NodeId, Role, Term};

use crate::state::learn::attack::damage::server;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Card {
    Exchange { from: Actor, arrow: Arrow, words: String, to: Actor },
    Comparison { left: Value, sign: &'static str, right: Value },
}

/// One end of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Actor {
    Client,
    Server { id: NodeId, role: Option<Role>, term: Term, is_old_leader: bool },
}

/// The meaning of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrow {
    Rejected,
    VoteRefused,
    /// No message leaves yet.
    Wait,
}

/// A compared value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Value {
    pub(crate) label: String,
    pub(crate) unit: Option<&'static str>,
    pub(crate) number: String,
    /// The term whose colour the value has. Term 0 is grey.
    pub(crate) colour: Term,
}

pub(super) fn exchange(from: Actor, arrow: Arrow, words: &str, to: Actor) -> Card {
    Card::Exchange { from, arrow, words: words.to_owned(), to }
}

pub(super) const fn compare(left: Value, sign: &'static str, right: Value) -> Card {
    Card::Comparison { left, sign, right }
}

impl Actor {
    pub(super) fn of(view: &View, id: NodeId) -> Self {
        let found = server(view, id);
        Self::Server {
            id,
            role: found.and_then(|it| it.role),
            term: found.map_or(Term(0), |it| it.term),
            is_old_leader: found.is_some_and(|it| view.is_old_leader(it)),
        }
    }
}

impl Value {
    pub(super) fn plain(label: &str, number: &dyn ToString) -> Self {
        Self { label: label.to_owned(), unit: None, number: number.to_string(), colour: Term(0) }
    }

    pub(super) fn term(label: &str, term: Term) -> Self {
        Self { unit: Some("term"), colour: term, ..Self::plain(label, &term) }
    }

    pub(super) fn index(label: &str, index: LogIndex) -> Self {
        Self { unit: Some("index"), ..Self::plain(label, &index) }
    }
}

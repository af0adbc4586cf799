//! The picture of a question or of a scene, as plain data.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raftarium_core::{EntryId, LogIndex, Term};

use crate::pictures::notation::Owner;
use crate::whiteboard::{Board, Role, State, id_of};

/// Some named values above some logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Picture {
    /// The owner of the values, such as `RequestVote from S2`. Empty without values.
    pub caption: String,
    /// The fields of a message, or the variables of a server.
    pub values: Vec<Value>,
    /// The logs.
    pub rows: Vec<Row>,
}

/// A field or a variable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Value {
    /// The name in the paper, such as `prevLogIndex`.
    pub name: String,
    /// The value.
    pub text: String,
    /// The different value before this scene.
    pub replaces: Option<String>,
    /// The position of its choice, if people can mark it.
    pub choice: Option<usize>,
}

/// A log, or the entries of a message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The name, such as `S3`.
    pub name: String,
    /// The look of the server's disc. Its term is 0 if the question doesn't tell it. `None` if the row is no server.
    pub owner: Option<Owner>,
    /// Short facts, such as `term 3` and `voted for S2`.
    pub facts: Vec<String>,
    /// The entries, by rising index.
    pub tiles: Vec<Tile>,
    /// The server's reply or result in a scene.
    pub outcome: Option<Outcome>,
    /// Whether another sort of rows begins here.
    pub begins_group: bool,
    /// Whether the scene is about other rows.
    pub is_aside: bool,
    /// The position of its choice, if people can mark it.
    pub choice: Option<usize>,
}

/// A reply, or the result of an election.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// Whether it is a success.
    pub is_yes: bool,
    /// A few words.
    pub text: String,
}

/// An entry in a row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tile {
    /// The index.
    pub index: LogIndex,
    /// The term.
    pub term: Term,
    /// The command. It is empty where it doesn't matter.
    pub command: String,
    /// Its part in the picture.
    pub look: Look,
    /// The term of the entry that this one has just replaced.
    pub replaces: Option<Term>,
    /// The position of its choice, if people can mark it. The copies of an entry can share a choice.
    pub choice: Option<usize>,
}

/// The part of an entry in a picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Look {
    /// The picture says nothing about it, not even whether it is committed.
    #[default]
    Plain,
    /// Its server knows that it is committed.
    Committed,
    /// A snapshot has replaced it.
    InSnapshot,
    /// It has just arrived.
    New,
    /// The scene is about it.
    Watched,
    /// It breaks a rule.
    Broken,
    /// It has just been deleted.
    Deleted,
}

impl Picture {
    pub(super) fn of(rows: Vec<Row>) -> Self {
        Self { rows, ..Self::default() }
    }

    /// Returns the logs of a board, without any facts.
    pub(super) fn of_board(board: &Board) -> Self {
        let rows = board.servers.iter().map(|server| Row::new(&server.name, server.log.iter().map(|entry| entry.term)));
        Self::of(rows.collect())
    }

    /// Returns the servers with their roles and terms, and marks the changes of their logs.
    pub(super) fn of_step(before: &[State], after: &[State]) -> Self {
        let row = |position: usize, state: &State| {
            let role = match state.role {
                Role::Follower => None,
                Role::Candidate => Some("candidate"),
                Role::Leader => Some("leader"),
                Role::Down => Some("crashed"),
            };
            let facts = role.map(String::from).into_iter().chain([format!("term {}", state.term)]).collect();
            Row {
                owner: Some(state.owner()),
                facts,
                ..Row::new(&id_of(position), state.log.iter().map(|cell| cell.term))
            }
        };
        let rows = (0..after.len()).map(|at| row(at, &after[at]).after(&row(at, &before[at])));
        Self::of(rows.collect())
    }

    pub(super) fn tiles(&mut self) -> impl Iterator<Item = &mut Tile> {
        self.rows.iter_mut().flat_map(|row| &mut row.tiles)
    }
}

impl Value {
    pub(super) fn new(name: &str, value: &dyn ToString) -> Self {
        Self { name: name.into(), text: value.to_string(), ..Self::default() }
    }
}

impl Row {
    pub(super) fn new(name: &dyn ToString, terms: impl IntoIterator<Item = Term>) -> Self {
        let tiles = (1..).zip(terms).map(|(index, term)| Tile { index: LogIndex(index), term, ..Tile::default() });
        let owner = Owner { term: Term(0), role: Some(raftarium_core::Role::Follower) };
        Self { name: name.to_string(), owner: Some(owner), tiles: tiles.collect(), ..Self::default() }
    }

    /// Marks the entries that have come or gone since `before`.
    pub(super) fn after(mut self, before: &Self) -> Self {
        for (place, tile) in self.tiles.iter_mut().enumerate() {
            let old = before.tiles.get(place).map(|old| old.term);
            if old != Some(tile.term) {
                (tile.look, tile.replaces) = (Look::New, old);
            }
        }

        let gone = before.tiles.iter().skip(self.tiles.len());
        self.tiles.extend(gone.map(|tile| Tile { look: Look::Deleted, ..tile.clone() }));
        self
    }

    /// Changes the look of the entry at an index, if there is one.
    pub(super) fn show(&mut self, index: LogIndex, look: Look) {
        self.tiles.iter_mut().filter(|tile| tile.index == index).for_each(|tile| tile.look = look);
    }
}

impl Tile {
    pub(super) const fn id(&self) -> EntryId {
        EntryId::new(self.index, self.term)
    }
}

//! The marks of a picture and their meanings.
//!
//! Both the drawing and the legend ask [`Tile::has`], so a legend can't disagree with its picture.

use alloc::vec::Vec;

use super::{Cell, Commitment, Picture, Pin, Row, Storage, Tile};
use crate::outlook::Fate;

/// A visible sign with one meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A pin that ends after an entry.
    MatchIndex,
    /// A pin that begins before an entry.
    NextIndex,
    /// A tick after the term.
    Applied,
    /// A solid edge and a fill.
    Committed,
    /// A dashed edge.
    NotCommitted,
    /// A thick red edge. No other mark is red.
    Harm,
    /// A shield.
    Safe,
    /// A grey diagonal stroke.
    Doomed,
    /// A question mark.
    UnknownFate,
    /// Text that is struck out.
    Deleted,
    /// A bar after an entry.
    CommitIndex,
    /// A dotted edge.
    NotOnDisk,
    /// A double edge.
    InSnapshot,
    /// A dot on the upper left corner.
    Changed,
    /// A blue ring.
    Chosen,
    /// An edge only at the bottom.
    Unstated,
    /// The bold number.
    Term,
}

impl Mark {
    /// All marks, in the order of a legend. The first three appear only on request, so a short legend must keep them.
    pub const ALL: [Self; 17] = [
        Self::MatchIndex,
        Self::NextIndex,
        Self::Applied,
        Self::Committed,
        Self::NotCommitted,
        Self::Harm,
        Self::Safe,
        Self::Doomed,
        Self::UnknownFate,
        Self::Deleted,
        Self::CommitIndex,
        Self::NotOnDisk,
        Self::InSnapshot,
        Self::Changed,
        Self::Chosen,
        Self::Unstated,
        Self::Term,
    ];

    /// Returns the meaning, for legends and screen readers.
    #[must_use]
    pub const fn words(self) -> &'static str {
        match self {
            Self::MatchIndex => "match index",
            Self::NextIndex => "next index",
            Self::Applied => "applied",
            Self::Committed => "committed",
            Self::NotCommitted => "not committed",
            Self::Harm => "lost or wrong",
            Self::Safe => "safe",
            Self::Doomed => "doomed",
            Self::UnknownFate => "can’t tell",
            Self::Deleted => "deleted",
            Self::CommitIndex => "commit index",
            Self::NotOnDisk => "not on disk yet",
            Self::InSnapshot => "in a snapshot",
            Self::Changed => "just changed",
            Self::Chosen => "in question",
            Self::Unstated => "may be committed",
            Self::Term => "term",
        }
    }
}

impl Picture {
    /// Returns the marks that occur in this picture.
    #[must_use]
    pub fn legend(&self) -> Vec<Mark> {
        Self::legend_of_all(core::slice::from_ref(self))
    }

    /// Returns the marks that occur in any of these pictures.
    #[must_use]
    pub fn legend_of_all(pictures: &[Self]) -> Vec<Mark> {
        let occurs = |mark| pictures.iter().any(|picture| picture.rows.iter().any(|row| row.has(mark)));

        let mut marks = Vec::new();
        for mark in Mark::ALL {
            let is_listed = match mark {
                // These two explain each other, and would otherwise come and go with every write.
                Mark::Committed => occurs(mark) || occurs(Mark::NotCommitted),
                Mark::NotCommitted => occurs(mark) || occurs(Mark::Committed) && !occurs(Mark::Unstated),
                _ => occurs(mark),
            };
            if is_listed {
                marks.push(mark);
            }
        }
        marks
    }
}

impl Row {
    fn has(&self, mark: Mark) -> bool {
        match mark {
            Mark::MatchIndex => self.pins.iter().any(|pin| matches!(pin, Pin::Match(_))),
            Mark::NextIndex => self.pins.iter().any(|pin| matches!(pin, Pin::Next(_))),
            Mark::CommitIndex => {
                let ends_snapshot = self.snapshot.is_some_and(|snapshot| self.commit == Some(snapshot.last.index));
                ends_snapshot || self.cells.iter().any(|cell| self.commit == Some(cell.index))
            }
            Mark::Applied if !self.shows_applied => false,
            Mark::InSnapshot if self.snapshot.is_some() => true,
            Mark::Changed if self.has_changed => true,
            _ => self.cells.iter().any(|cell| cell.has(mark)),
        }
    }
}

impl Cell {
    fn has(&self, mark: Mark) -> bool {
        match (mark, &self.deleted) {
            (Mark::Deleted, Some(_)) => true,
            (Mark::Harm, Some(deleted)) if deleted.is_harmed => true,
            _ => self.tile.as_ref().is_some_and(|tile| tile.has(mark)),
        }
    }
}

impl Tile {
    /// Whether the entry carries a mark.
    #[must_use]
    pub fn has(&self, mark: Mark) -> bool {
        let is_committed = self.commitment == Commitment::Committed;
        match mark {
            Mark::Committed => is_committed,
            Mark::NotCommitted => self.commitment == Commitment::NotCommitted,
            Mark::Unstated => self.commitment == Commitment::Unstated,
            // A committed entry is safe by Raft's promise, so it needs no shield.
            Mark::Safe => self.fate == Some(Fate::Safe) && !is_committed,
            Mark::UnknownFate => self.fate == Some(Fate::Unknown) && !is_committed,
            Mark::Doomed => self.fate == Some(Fate::Doomed),
            Mark::NotOnDisk => self.storage == Storage::Memory,
            Mark::InSnapshot => self.storage == Storage::Snapshot,
            Mark::Applied => self.is_applied,
            Mark::Harm => self.is_harmed,
            Mark::Changed => self.has_changed,
            Mark::Chosen => self.is_chosen,
            Mark::Term => true,
            Mark::MatchIndex | Mark::NextIndex | Mark::CommitIndex | Mark::Deleted => false,
        }
    }
}

//! Stops the whiteboard at the first line that is not understood, because every later step could depend on it.

use raftarium_sim::whiteboard::{Board, ReadError};

use super::{Draft, Editor};

/// A way to get past the first line that is not understood.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Repair {
    UseNearest,
    MakeNote,
    /// Also turns the later lines that are not understood into notes.
    MakeAllNotes,
}

impl Editor {
    pub(crate) fn is_understood(&self) -> bool {
        self.error.is_none() && self.board.unread.is_empty()
    }

    /// Whether the text has sentences, but no logs, steps or changed rules.
    pub(crate) fn has_only_question(&self) -> bool {
        self.error.as_ref().is_some_and(ReadError::is_only_question)
    }

    /// Returns the board's caveats. They count a line from the top of its field, as the message below the field does.
    pub(crate) fn caveats(&self) -> Vec<String> {
        let mut board = Board::clone(&self.board);
        for unread in &mut board.unread {
            unread.line = self.draft.locate(unread.line).line;
        }
        board.caveats()
    }

    /// Returns the last step that can be displayed. It can be a line that is not understood.
    pub(crate) fn last_step(&self) -> usize {
        let Some(unread) = self.board.unread.first() else { return self.board.lines.len() };
        let line = self.board.lines.get(unread.step);
        let is_step = line.is_some_and(|line| line.number == unread.line);
        unread.step + usize::from(is_step)
    }

    /// Returns the number of lines that the core plays for the displayed step.
    pub(crate) fn understood_steps(&self) -> usize {
        self.board.unread.first().map_or(self.draft.step, |unread| unread.step.min(self.draft.step))
    }

    /// Whether the displayed step has reached a line that is not understood.
    pub(crate) fn is_stopped(&self) -> bool {
        !self.board.unread.is_empty() && self.draft.step == self.last_step()
    }

    /// Changes the text, and plays it as far as it is understood now.
    pub(super) fn repair(&mut self, repair: Repair) {
        let Some(first) = self.board.unread.first() else { return };
        let text = self.draft.text();
        let repaired = match repair {
            Repair::UseNearest => first.use_nearest(&text),
            Repair::MakeNote => first.make_note(&text),
            Repair::MakeAllNotes => self.board.unread.iter().fold(text, |text, unread| unread.make_note(&text)),
        };
        self.replace(Draft { step: usize::MAX, chosen: self.draft.chosen, ..Draft::of(&repaired) });
    }
}

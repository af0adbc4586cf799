//! The lines that the reader doesn't use, and the two edits that resolve a line that it didn't understand.

use alloc::format;
use alloc::string::String;

use serde::{Deserialize, Serialize};

use super::clean::{self, Plain};

/// A line that was not understood. No answer takes it into account, so the fates of all entries are unknown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Unread {
    /// The number of the line in the text, from 1.
    pub line: usize,
    /// The words of the line, without its note.
    pub text: String,
    /// Why the line was not understood, in whole sentences.
    pub reason: String,
    /// A valid line with almost the same spelling. It is a guess that the author must confirm.
    pub nearest: Option<String>,
    /// The number of steps and notes before the line. It is 0 for a line among the logs.
    pub step: usize,
}

/// Prose that the whiteboard doesn't interpret, such as the introduction of an exercise. It changes and blocks no answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Unused {
    /// The number of its first line in the text, from 1.
    pub line: usize,
    /// Its sentences, without those that are questions.
    pub text: String,
}

/// Why the reader doesn't take a line, and what its author may have meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Doubt {
    pub(super) reason: String,
    pub(super) nearest: Option<String>,
}

impl Doubt {
    pub(super) fn because(reason: &str) -> Self {
        Self { reason: reason.into(), nearest: None }
    }
}

#[doc(hidden)]
impl Unread {
    /// Turns this line into a note. `text` is the whole text that was read.
    #[must_use]
    pub fn make_note(&self, text: &str) -> String {
        self.edit(text, None)
    }

    /// Replaces this line by [`nearest`](Self::nearest), if there is one. `text` is the whole text that was read.
    #[must_use]
    pub fn use_nearest(&self, text: &str) -> String {
        match &self.nearest {
            Some(nearest) => self.edit(text, Some(nearest)),
            None => text.into(),
        }
    }

    fn edit(&self, text: &str, words: Option<&str>) -> String {
        let mut lines = clean::raw_lines(text);
        if let Some(raw) = lines.get_mut(self.line.wrapping_sub(1)) {
            let line = clean::plain(self.line, raw);
            *raw = match words {
                Some(words) => with_words(&line, words),
                None => as_note(&line),
            };
        }
        lines.join("\n")
    }
}

/// Returns a note with all the text of a line.
pub(super) fn as_note(line: &Plain) -> String {
    format!("# {} {}", line.written, line.note).trim_end().into()
}

/// Returns a line with other words and the same note.
pub(super) fn with_words(line: &Plain, words: &str) -> String {
    if line.note.is_empty() { words.into() } else { format!("{words}   # {}", line.note) }
}

//! The text of a whiteboard in its two fields, with the displayed step and the selection.

use raftarium_sim::core::EntryId;
use raftarium_sim::whiteboard::{Board, EXAMPLES, Example, Property, ReadError, read};
use yew::AttrValue;

/// Everything that a link to a whiteboard contains, and that Undo restores.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Draft {
    pub(crate) logs: AttrValue,
    pub(crate) then: AttrValue,
    /// The number of steps and notes up to the displayed one. The last of them may be impossible.
    pub(crate) step: usize,
    pub(crate) chosen: Chosen,
}

/// A text field of the whiteboard.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Logs,
    Then,
}

/// A line of a field, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FieldLine {
    pub(crate) field: Field,
    pub(crate) line: usize,
}

/// The subjects of the answers. Without a choice, the page takes the most interesting subject.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Chosen {
    pub(crate) entry: Option<EntryId>,
    /// The candidate, as a position in the list of servers.
    pub(crate) server: Option<usize>,
    /// The server whose vote for the candidate is explained.
    pub(crate) voter: Option<usize>,
    /// The question of the last choice.
    pub(crate) question: Option<Question>,
}

/// One of the questions that a whiteboard answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    Election,
    /// The fate of single entries.
    Entry,
    /// Which entries have this property.
    Entries(Property),
    Origin,
    /// "What goes wrong?"
    Harm,
}

/// A paste into a field.
pub(crate) struct Paste<'a> {
    pub(crate) field: Field,
    pub(crate) text: &'a str,
    /// The field's text before the selection.
    pub(crate) before: &'a str,
    /// The field's text after the selection.
    pub(crate) after: &'a str,
}

impl Paste<'_> {
    /// Whether the paste replaces a text that its visitor didn't write. A single row is added to that text instead.
    pub(crate) fn replaces_example(&self) -> bool {
        self.field == Field::Logs && self.text.trim().contains(['\n', '?'])
    }
}

impl Field {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Logs => "Logs",
            Self::Then => "Then",
        }
    }
}

impl Draft {
    /// Divides a text at its first step or note, and keeps the author's words. An unreadable text stays in "Logs".
    pub(crate) fn of(text: &str) -> Self {
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        let Ok(board) = read(&text) else { return Self::with_texts(&text, "") };
        // The reader ignores all text outside of such a block, so further steps would have no effect.
        if text.contains("```raft") {
            return Self::of_board(&board);
        }

        let lines = Vec::from_iter(text.lines());
        let first_step = board.lines.first().map_or(lines.len(), |line| line.number - 1);
        let (logs, then) = lines.split_at(first_step.min(lines.len()));
        Self::with_texts(&logs.join("\n"), &then.join("\n"))
    }

    pub(crate) fn of_board(board: &Board) -> Self {
        Self::with_texts(&board.logs_text(), &board.steps_text())
    }

    fn with_texts(logs: &str, then: &str) -> Self {
        Self { logs: logs.trim_end().to_owned().into(), then: then.trim_end().to_owned().into(), ..Self::default() }
    }

    /// Returns both fields as one text, with an empty line between them.
    pub(crate) fn text(&self) -> String {
        if self.then.is_empty() { self.logs.to_string() } else { format!("{}\n\n{}", self.logs, self.then) }
    }

    pub(crate) fn read(&self) -> Result<Board, ReadError> {
        read(&self.text())
    }

    /// Whether the text has the servers, the rules and the prose of `board`. Editing other lines can change them, because
    /// rules and prose can stand below the steps, and because a text without logs takes its servers from the steps.
    pub(super) fn starts_like(&self, board: &Board) -> bool {
        self.read().is_ok_and(|own| {
            own.servers == board.servers && own.changes == board.changes && own.question == board.question
        })
    }

    pub(crate) const fn field(&self, field: Field) -> &AttrValue {
        match field {
            Field::Logs => &self.logs,
            Field::Then => &self.then,
        }
    }

    /// Finds a line of [`text`](Self::text) in the fields.
    pub(crate) fn locate(&self, line: usize) -> FieldLine {
        match line.checked_sub(self.lines_before_then()) {
            Some(line @ 1..) => FieldLine { field: Field::Then, line },
            _ => FieldLine { field: Field::Logs, line },
        }
    }

    pub(super) fn lines_before_then(&self) -> usize {
        self.logs.split('\n').count() + 1
    }

    /// Returns the example that has exactly this text.
    pub(crate) fn example(&self) -> Option<&'static Example> {
        let text = self.text();
        EXAMPLES.iter().find(|example| example.text.trim_end() == text)
    }

    /// Whether the logs and their prose are those of an example, whatever steps follow them.
    pub(crate) fn begins_like_example(&self) -> bool {
        let begins_with_logs = |text: &str| {
            text.strip_prefix(&*self.logs).is_some_and(|rest| rest.trim().is_empty() || rest.starts_with("\n\n"))
        };
        EXAMPLES.iter().any(|example| begins_with_logs(example.text))
    }

    /// Whether a paste is a whiteboard of its own, and no addition to this one.
    pub(crate) fn is_replaced_by(&self, paste: &Paste<'_>) -> bool {
        if paste.replaces_example() && self.example().is_some() {
            return true;
        }

        let Paste { field, text, before, after } = paste;
        let replaces_logs = *field == Field::Logs && before.trim().is_empty() && after.trim().is_empty();
        let pasted = match read(text) {
            Ok(pasted) if has_logs(text, &pasted) => pasted,
            Ok(_) => return replaces_logs,
            Err(error) => return replaces_logs && error.is_only_question(),
        };
        let is_cluster = pasted.servers.len() > 1;
        match field {
            Field::Then => is_cluster || !pasted.lines.is_empty(),
            Field::Logs if replaces_logs => true,
            Field::Logs => !pasted.lines.is_empty() || is_cluster && read(&format!("{before}{text}{after}")).is_err(),
        }
    }
}

/// Whether the text of `board` states its servers. Steps and changed rules alone are a board, too.
fn has_logs(text: &str, board: &Board) -> bool {
    let mut rest = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let is_step = board.lines.iter().any(|step| step.number == number);
        if !is_step && !board.change_lines.contains(&number) {
            rest.push(line);
        }
    }
    read(&rest.join("\n")).is_ok()
}

//! The whiteboard, a view of the lab: its text, the earlier versions of that text, and the ways to and from the run.
//!
//! The text is the only source, and each click changes it. This part only reads the text, which is quick. The answers
//! take longer, so the view gets them from a worker.

mod draft;
mod edit;
mod link;
mod prediction;
#[cfg(test)]
mod tests;
mod unread;
mod versions;
mod walk;
mod what_if;

use std::rc::Rc;

use raftarium_sim::core::{EntryId, Mistakes};
use raftarium_sim::whiteboard::prediction::Choice;
use raftarium_sim::whiteboard::{Board, Harm, Marks, ReadError, mark, read};

pub(crate) use self::draft::{Chosen, Draft, Field, FieldLine, Paste, Question};
pub(crate) use self::edit::Edit;
pub(crate) use self::link::WHITEBOARD;
pub(crate) use self::prediction::Audience;
use self::prediction::Prediction;
pub(crate) use self::unread::Repair;
pub(crate) use self::versions::Versions;
pub(crate) use self::walk::Extent;
use self::walk::Walk;
use self::what_if::Finding;
pub(crate) use self::what_if::Rules;
use crate::widgets::count;

/// The most versions that Undo can restore. With the longest texts, they take 20 MB.
const VERSIONS_MAX: usize = 200;

/// The whiteboard's data. It outlasts runs and places, so that no typed text gets lost.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Editor {
    pub(crate) draft: Draft,
    /// The board of the last readable text.
    pub(crate) board: Rc<Board>,
    /// The reason why the current text is unreadable.
    pub(crate) error: Option<ReadError>,
    /// Whether the steps advance by themselves.
    pub(crate) is_playing: bool,
    /// A sentence about text that the last change has replaced.
    pub(crate) loss: Option<String>,
    /// While "What goes wrong?" searches, the number of lines after which the search has begun.
    pub(crate) search: Option<usize>,
    /// `None` unless a class looks at the board, on a projector or in a lecture.
    pub(crate) prediction: Option<Prediction>,
    /// The last result of that search, which may be about another text.
    finding: Option<Rc<Finding>>,
    walk: Walk,
    earlier: Vec<Draft>,
    later: Vec<Draft>,
    /// The line of the last change, if that was typed. Undo removes all typing in one line together.
    typed: Option<FieldLine>,
}

/// A change of the whiteboard, or a move between it and the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum BoardAction {
    /// Shows the whiteboard with another text.
    Open(Draft),
    /// Shows the whiteboard with its last text, or with the first example.
    Resume,
    /// Shows the whiteboard with the current moment of the run, and selects an entry.
    TakeMoment(Option<EntryId>),
    /// Returns to the run, as it was.
    Close,
    /// Continues the displayed step as a run, with timers and messages.
    LetItRun,
    /// A field has a new text, and the caret is in this line.
    Type(FieldLine, String),
    /// Changes the server at a position.
    Edit(usize, Edit),
    /// Marks the server at a position as crashed, as the leader, as both or as neither, and keeps the other words of the text.
    Mark(usize, Marks),
    AddServer,
    /// Inserts a line after this number of steps, and goes there.
    Insert(usize, String),
    /// Replaces the lines after this number of steps, and goes to the first new one.
    Prove(usize, Vec<String>),
    Repair(Repair),
    /// Replaces all changed rules.
    ChangeRules(Mistakes),
    /// Starts over with this number of empty servers.
    StartEmpty(usize),
    /// Asks "What goes wrong?" at the displayed step.
    Search,
    CancelSearch,
    Searched(Rc<Harm>),
    /// Shows the decisive step of the harmful run.
    PlayFinding(Rules),
    Choose(Chosen),
    /// Adds a choice of the class, or takes it back.
    Pick(Choice),
    /// Shows the end of a step.
    GoTo(usize),
    /// Goes to the next move, which may be the first move of the next step.
    Next,
    Back,
    /// Goes to the next move, and keeps playing.
    Advance,
    /// The answer for the displayed step has arrived.
    Measured(Extent),
    Play,
    Pause,
    Undo,
    Redo,
}

impl Editor {
    pub(in crate::state) fn new(draft: Draft) -> Self {
        let mut editor = Self {
            draft: Draft::default(),
            board: Rc::new(read("3 servers").expect("a number of servers is a board")),
            error: None,
            is_playing: false,
            loss: None,
            search: None,
            prediction: None,
            finding: None,
            walk: Walk::default(),
            earlier: Vec::new(),
            later: Vec::new(),
            typed: None,
        };
        let question = draft.chosen.question;
        editor.show(draft);
        editor.answer_link(question);
        editor
    }

    pub(crate) const fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    pub(crate) const fn can_redo(&self) -> bool {
        !self.later.is_empty()
    }

    /// Whether the last change came from typing.
    pub(crate) const fn is_typed(&self) -> bool {
        self.typed.is_some()
    }

    /// Applies an action that stays on the whiteboard.
    pub(in crate::state) fn apply(&mut self, action: BoardAction) {
        match action {
            BoardAction::Type(caret, text) => self.type_in(caret, text),
            BoardAction::Choose(chosen) => self.draft.chosen = chosen,
            BoardAction::Pause => self.is_playing = false,
            BoardAction::Undo => self.undo(),
            BoardAction::Redo => self.redo(),
            BoardAction::StartEmpty(servers) => self.start_empty(servers),
            BoardAction::CancelSearch => self.search = None,

            // The other actions work on the last readable board, and would overwrite the unreadable text.
            _ if self.error.is_some() => {}
            BoardAction::Edit(server, edit) => self.edit_server(server, edit),
            BoardAction::Mark(server, marks) => self.mark(server, marks),
            BoardAction::Pick(choice) => self.pick(choice),
            BoardAction::AddServer => self.edit(Board::add_server),
            BoardAction::Insert(step, line) => self.splice(step, 0, &[line]),
            BoardAction::Prove(step, lines) => self.prove(step, &lines),
            BoardAction::Repair(repair) => self.repair(repair),
            BoardAction::ChangeRules(changes) => self.change_rules(changes),
            BoardAction::Search => self.search_from(self.draft.step),
            BoardAction::Searched(harm) => self.take_result(harm),
            BoardAction::PlayFinding(rules) => self.play_finding(rules),
            BoardAction::GoTo(step) => self.go_to(step),
            BoardAction::Next => self.present_next(),
            BoardAction::Back => self.present_previous(),
            BoardAction::Advance => self.advance(),
            BoardAction::Measured(extent) => self.measure(extent),
            BoardAction::Play => self.play(),

            // These move between the whiteboard and the run, which is the reducer's job.
            BoardAction::Open(_)
            | BoardAction::Resume
            | BoardAction::TakeMoment(_)
            | BoardAction::Close
            | BoardAction::LetItRun => {}
        }
    }

    /// Shows a draft, and leaves the versions as they are.
    fn show(&mut self, draft: Draft) {
        self.error = draft.read().map(|board| self.board = Rc::new(board)).err();
        self.draft = draft;
        (self.loss, self.typed, self.search) = (None, None, None);
        self.go_to(self.draft.step);

        // Otherwise, a link to the changed text would start a search that nobody has asked for.
        if self.draft.chosen.question == Some(Question::Harm) && self.rules_of_finding() != Some(Rules::Changed) {
            self.draft.chosen.question = None;
        }
    }

    /// Shows a draft, and keeps the current one for Undo.
    fn replace(&mut self, draft: Draft) {
        if (&draft.logs, &draft.then) != (&self.draft.logs, &self.draft.then) {
            self.earlier.push(self.draft.clone());
            self.earlier.drain(..self.earlier.len().saturating_sub(VERSIONS_MAX));
            self.later.clear();
        }
        self.show(draft);
    }

    pub(in crate::state) fn open(&mut self, draft: Draft) {
        let is_loss = self.draft.example().is_none() && self.draft.text() != draft.text();
        let question = draft.chosen.question;
        self.replace(draft);
        self.answer_link(question);
        self.loss = is_loss.then(|| "Undo restores the previous text.".to_owned());
    }

    /// Takes a typed text, and shows its effect: the start for "Logs", and the caret's step for "Then".
    fn type_in(&mut self, caret: FieldLine, text: String) {
        let mut draft = self.draft.clone();
        match caret.field {
            Field::Logs => draft.logs = text.into(),
            Field::Then => draft.then = text.into(),
        }

        // A choice among the old logs says nothing about a text that replaces them.
        let is_kept = |line: &str| !line.is_empty() && draft.logs.lines().any(|new| new == line);
        if !self.draft.logs.lines().any(is_kept) && self.draft.logs.lines().count() > 1 {
            draft.chosen = Chosen::default();
        }

        if self.typed == Some(caret) {
            self.show(draft)
        } else {
            self.replace(draft)
        }
        self.typed = Some(caret);

        let line = self.draft.lines_before_then() + caret.line;
        self.go_to(match caret.field {
            Field::Logs => 0,
            Field::Then => self.board.lines.partition_point(|step| step.number <= line),
        });
    }

    /// Changes the logs at the start, and rewrites the text.
    fn edit(&mut self, change: impl FnOnce(&mut Board)) {
        let mut board = Board::clone(&self.board);
        change(&mut board);
        self.replace(Draft { chosen: self.draft.chosen, ..Draft::of_board(&board) });
    }

    /// Changes a server, and selects its new entry.
    fn edit_server(&mut self, position: usize, edit: Edit) {
        self.edit(|board| edit.apply(board, position));
        let written = self.board.servers.get(position).and_then(|server| edit.written(server));
        self.draft.chosen.entry = written.or(self.draft.chosen.entry);
    }

    fn mark(&mut self, position: usize, marks: Marks) {
        match mark(&self.draft.text(), position, marks) {
            Some(text) => self.replace(Draft { step: self.draft.step, chosen: self.draft.chosen, ..Draft::of(&text) }),
            None => self.edit_server(position, Edit::Marks(marks)),
        }
    }

    /// Puts lines in the place of `removed` steps after `step`, and plays the first new line.
    fn splice(&mut self, step: usize, removed: usize, lines: &[String]) {
        let logs = Draft::of(&self.draft.text()).logs;
        let mut steps = Vec::from_iter(self.board.lines.iter().map(ToString::to_string));
        let step = step.min(steps.len());
        steps.splice(step..steps.len().min(step + removed), lines.iter().cloned());

        let mut draft = Draft { logs, then: steps.join("\n").into(), step: step + 1, chosen: self.draft.chosen };
        if !draft.starts_like(&self.board) {
            draft.logs = Draft::of_board(&self.board).logs;
        }
        self.replace(draft);
        self.play_step();
    }

    fn prove(&mut self, step: usize, lines: &[String]) {
        let later = self.board.lines.get(step..).unwrap_or_default();
        let is_written = later.len() >= lines.len() && later.iter().zip(lines).all(|(old, new)| old.text == *new);
        if is_written {
            self.go_to(step + 1);
            return self.play_step();
        }

        let removed = later.len();
        self.splice(step, removed, lines);
        let restored = count(removed as u64, "replaced line", "replaced lines");
        self.loss = (removed > 0).then(|| format!("Undo restores {restored}."));
    }

    fn undo(&mut self) {
        if let Some(draft) = self.earlier.pop() {
            self.later.push(self.draft.clone());
            self.show(draft);
        }
    }

    fn redo(&mut self) {
        if let Some(draft) = self.later.pop() {
            self.earlier.push(self.draft.clone());
            self.show(draft);
        }
    }
}

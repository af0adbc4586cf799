//! Moves between the whiteboard and the run.

use std::rc::Rc;

use raftarium_sim::core::EntryId;
use raftarium_sim::whiteboard::{Board, EXAMPLES, Whiteboard};

use crate::state::address::Address;
use crate::state::lab::whiteboard::{Audience, Chosen, Draft, Editor, Question, Versions};
use crate::state::viewpoint::note_of;
use crate::state::{About, BoardAction, Extras, Place, State};
use crate::widgets::list;

impl State {
    pub(in crate::state) fn reduce_whiteboard(&mut self, action: BoardAction) {
        self.run.version += 1;
        if !matches!(action, BoardAction::Measured(_)) {
            self.notice = None;
        }

        match action {
            BoardAction::Open(draft) => self.open_whiteboard(draft),
            BoardAction::Resume => match &self.editor {
                Some(editor) => self.open_whiteboard(editor.draft.clone()),
                None => self.open_whiteboard(Draft::of(EXAMPLES[0].text)),
            },
            BoardAction::TakeMoment(entry) => self.take_moment(entry),
            BoardAction::Close => self.place.lab_mut().into_iter().for_each(|lab| lab.shows_whiteboard = false),
            BoardAction::LetItRun => self.let_it_run(),
            edit => {
                if let Some(editor) = &mut self.editor {
                    Rc::make_mut(editor).apply(edit);
                }
            }
        }
    }

    /// Shows the whiteboard with this draft. The run waits behind it.
    pub(crate) fn open_whiteboard(&mut self, mut draft: Draft) {
        // A pasted story opens at its end, but a class is to watch it from its start.
        if self.visitor.is_projected && draft.step == usize::MAX {
            draft.step = 0;
        }
        match &mut self.editor {
            Some(editor) => Rc::make_mut(editor).open(draft),
            None => self.editor = Some(Rc::new(Editor::new(draft))),
        }
        self.show_board_to(if self.visitor.is_projected { Audience::PickingClass } else { Audience::Author });

        // The cluster of a lesson stays with its lesson.
        if self.place.of_run().is_learn() {
            self.open_in_lab(Self::new(Address::default().setup(), false));
        }
        let mut lab = self.place.lab().cloned().unwrap_or_default();
        lab.shows_whiteboard = true;
        self.place = Place::Lab(lab);
        self.opening.wanted = None;
        self.panels.menu = None;
        self.playback.playing = false;
        self.run.version += 1;
    }

    pub(super) fn show_board_to(&mut self, audience: Audience) {
        self.editor.iter_mut().for_each(|editor| Rc::make_mut(editor).show_to(audience));
    }

    fn take_moment(&mut self, entry: Option<EntryId>) {
        let shown = self.shown();
        let board = match Board::of_moment(&shown.run.timeline.borrow()) {
            Ok(board) => board,
            Err(error) => return self.show_notice(About::Command, error.to_string()),
        };

        // A board with shortened logs has other indexes.
        let longest = board.servers.iter().map(|server| server.log.len() as u64).max().unwrap_or(0);
        let mut entries = shown.run.view.servers.iter().flat_map(|server| &server.log);
        let entry = entry.filter(|_| entries.all(|entry| entry.id.index.0 <= longest));

        let chosen = Chosen { entry, question: entry.map(|_| Question::Entry), ..Chosen::default() };
        self.open_whiteboard(Draft { chosen, ..Draft::of_board(&board) });
    }

    fn let_it_run(&mut self) {
        let Some(editor) = self.editor.clone().filter(|editor| editor.error.is_none()) else { return };
        let shared = match Whiteboard::at(Board::clone(&editor.board), editor.understood_steps()).let_it_run() {
            Ok(shared) => shared,
            Err(reason) => return self.show_notice(About::Command, reason),
        };

        self.open_run(shared.into(), Extras::default(), true);
        if self.whiteboard().is_none() {
            self.place.set_note(note_of(&legend(&editor.board)));
            self.playback.playing = true;
        }
    }

    /// Shows a whiteboard that has these versions.
    pub(crate) fn open_whiteboard_with(&mut self, draft: Draft, versions: Versions) {
        self.resume_whiteboard(Rc::new(Editor::with_versions(draft, versions)));
    }

    /// Shows the text of `editor`. The page takes its versions, too, unless it has newer ones.
    pub(crate) fn resume_whiteboard(&mut self, editor: Rc<Editor>) {
        let draft = editor.draft.clone();
        self.editor.get_or_insert(editor);
        self.open_whiteboard(draft);
    }
}

/// Returns a sentence that tells the names in a run. Empty if the board has the same names.
fn legend(board: &Board) -> String {
    let ids = (1..).map(|number| format!("S{number}"));
    let renamed = ids.zip(&board.servers).filter(|(id, server)| *id != server.name);
    let pairs = Vec::from_iter(renamed.map(|(id, server)| format!("{id} is {}", server.name)));
    if pairs.is_empty() { String::new() } else { format!("From the whiteboard: {}.", list(&pairs)) }
}

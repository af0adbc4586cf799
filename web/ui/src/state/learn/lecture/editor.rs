//! The lecture that a teacher is writing. The browser stores it after each change, and all its tabs share it.

use super::file::{Content, Lecture, MINUTES_MAX, PARTS_MAX, Part};
use super::own::{Own, Text};
use crate::browser::storage;
use crate::state::learn::practice::Generated;
use crate::state::{About, NoticeAction};

const DRAFT: &str = "raftarium-lecture";
/// The key of the draft that another lecture has replaced. Undo restores it even after a reload.
const REPLACED: &str = "raftarium-lecture-replaced";
/// The prefix of the keys of other drafts. The store puts a draft there when it conflicts with the draft in the editor.
const OTHER: &str = "raftarium-lecture-draft:";
/// The most versions that Undo can restore.
const VERSIONS_MAX: usize = 100;

/// The draft and its versions.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct DraftEditor {
    pub(crate) draft: Lecture,
    /// The index of the part that shows its form.
    pub(crate) open: Option<usize>,
    /// Whether the browser has refused to store the draft.
    pub(crate) is_unsaved: bool,
    pub(crate) others: Vec<OtherDraft>,
    earlier: Vec<Lecture>,
    later: Vec<Lecture>,
    /// The field of the last change, if that was typed. Undo removes all typing in one field together.
    typed: Option<Field>,
    /// The stored text, as this tab has last seen it.
    stored: Option<String>,
}

/// A draft from a loaded file or from another tab, which is not in the editor.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OtherDraft {
    pub(crate) key: String,
    /// `None` if this version can't read the draft.
    pub(crate) lecture: Option<Lecture>,
}

/// A text field of the editor. Each number is the index of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Title,
    PartTitle(usize),
    Minutes(usize),
    Whiteboard(usize),
    Question(usize, Text),
}

/// A change of the draft.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Edit {
    /// Takes the stored draft, which another tab may have changed.
    Refresh,
    /// Takes another lecture, and shows the editor.
    Replace(Lecture),
    /// Exchanges the draft and the other draft with this key.
    SwitchTo(String),
    /// Adds a part at the end, and shows the editor.
    Add(Part),
    /// Adds the displayed lesson, attack or whiteboard. In the lab, adds a question about the displayed moment.
    AddShown,
    Remove(usize),
    /// Exchanges the part with this index and the next one.
    Swap(usize),
    Type(Field, String),
    /// Marks an answer as right or wrong.
    ToggleRight {
        part: usize,
        answer: usize,
    },
    /// Switches the picks of the whiteboard with this index on or off.
    TogglePicks(usize),
    /// Puts another generated question in the place of the part with this index.
    Redraw(usize, Generated),
    /// Shows the form of a part, or closes the open one.
    Open(Option<usize>),
    Undo,
    Redo,
}

fn read(text: Option<&str>) -> Option<Lecture> {
    Lecture::read(text?).ok()
}

impl DraftEditor {
    pub(crate) const fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    pub(crate) const fn can_redo(&self) -> bool {
        !self.later.is_empty()
    }

    /// Applies an edit to the newest stored draft, and stores the result. Returns a message for the teacher.
    pub(in crate::state) fn apply(&mut self, edit: Edit) -> Option<NoticeAction> {
        self.refresh();
        let changes_draft = !matches!(edit, Edit::Refresh | Edit::Open(_));

        let mut notice = None;
        match edit {
            Edit::Refresh => self.refresh_others(),
            Edit::Open(index) => self.open = index,
            Edit::Replace(lecture) => notice = self.replace(lecture),
            Edit::SwitchTo(key) => self.switch_to(&key),
            Edit::Add(part) => notice = Some(self.add(part)),
            // The reducer knows what the page shows, and turns this edit into `Add`.
            Edit::AddShown => {}
            Edit::Remove(index) => notice = self.remove(index),
            Edit::Swap(index) => self.swap(index),
            Edit::Type(field, text) => self.change(Some(field), |draft| _ = write(draft, field, text)),
            Edit::ToggleRight { part, answer } => self.change(None, |draft| {
                if let Some(own) = own_mut(draft, part) {
                    own.toggle_right(answer);
                }
            }),
            Edit::TogglePicks(index) => self.change(None, |draft| {
                if let Some(part) = draft.parts.get_mut(index) {
                    part.has_picks = !part.has_picks;
                }
            }),
            Edit::Redraw(index, question) => self.change(None, |draft| {
                if let Some(part) = draft.parts.get_mut(index) {
                    part.content = Content::Generated(question);
                }
            }),
            Edit::Undo => self.undo(),
            Edit::Redo => self.redo(),
        }

        if changes_draft {
            self.store();
        }
        notice
    }

    fn refresh(&mut self) {
        self.is_unsaved &= !storage::is_saved(DRAFT);
        let stored = storage::get(DRAFT);
        if stored == self.stored {
            return;
        }

        let is_first_look = self.stored.is_none();
        if let Some(draft) = read(stored.as_deref()) {
            self.change(None, |own| *own = draft);
        }
        if is_first_look {
            self.earlier = Vec::from_iter(read(storage::get(REPLACED).as_deref()));
        }
        self.stored = stored;
    }

    fn refresh_others(&mut self) {
        self.others.clear();
        for key in storage::keys(OTHER) {
            let lecture = read(storage::get(&key).as_deref());
            if self.others.iter().all(|other| other.lecture != lecture) {
                self.others.push(OtherDraft { key, lecture });
            }
        }
    }

    fn store(&mut self) {
        if let Some(stored) = &self.stored
            && Lecture::read(stored).is_err()
        {
            storage::set_aside(DRAFT, stored);
        }

        self.stored = Some(storage::save(DRAFT, self.stored.as_deref(), &self.draft.to_json()));
        self.is_unsaved = !storage::is_saved(DRAFT);
    }

    fn switch_to(&mut self, key: &str) {
        let Some(other) = read(storage::get(key).as_deref()) else { return };
        if self.draft != other && self.draft != Lecture::default() {
            storage::keep_copy(DRAFT, OTHER, &self.draft.to_json());
        }

        // Undo would replace the opened draft, which has no other copy.
        *self = Self { draft: other, stored: self.stored.take(), ..Self::default() };
        self.store();
        if !self.is_unsaved {
            storage::set(key, None);
        }
        self.refresh_others();
    }

    /// Changes the draft, and keeps the previous one for Undo.
    fn change(&mut self, typed: Option<Field>, change: impl FnOnce(&mut Lecture)) {
        let before = self.draft.clone();
        change(&mut self.draft);
        if before == self.draft {
            return;
        }

        if typed.is_none() || typed != self.typed {
            self.earlier.push(before);
            self.earlier.drain(..self.earlier.len().saturating_sub(VERSIONS_MAX));
        }
        self.later.clear();
        self.typed = typed;
    }

    fn replace(&mut self, lecture: Lecture) -> Option<NoticeAction> {
        let is_loss = !self.draft.parts.is_empty() && self.draft != lecture;
        if is_loss {
            storage::set(REPLACED, Some(&self.draft.to_json()));
        }

        self.change(None, |draft| *draft = lecture);
        self.open = None;
        is_loss.then(|| NoticeAction::Tell("Undo restores your previous lecture.".to_owned()))
    }

    fn add(&mut self, part: Part) -> NoticeAction {
        let index = self.draft.parts.len();
        if index >= PARTS_MAX {
            return NoticeAction::ShowError(About::Command, format!("A lecture can have at most {PARTS_MAX} parts."));
        }

        let heading = part.heading();
        self.open = part.content.is_editable().then_some(index);
        self.change(None, |draft| draft.parts.push(part));
        NoticeAction::Tell(format!("Added “{heading}” as part {}.", index + 1))
    }

    fn remove(&mut self, index: usize) -> Option<NoticeAction> {
        let heading = self.draft.parts.get(index)?.heading();
        self.change(None, |draft| _ = draft.parts.remove(index));
        self.open = None;
        Some(NoticeAction::Tell(format!("Removed “{heading}”. Undo restores it.")))
    }

    fn swap(&mut self, index: usize) {
        if index + 1 < self.draft.parts.len() {
            self.change(None, |draft| draft.parts.swap(index, index + 1));
            self.open = None;
        }
    }

    fn undo(&mut self) {
        if let Some(draft) = self.earlier.pop() {
            self.later.push(std::mem::replace(&mut self.draft, draft));
            self.typed = None;
        }
    }

    fn redo(&mut self) {
        if let Some(draft) = self.later.pop() {
            self.earlier.push(std::mem::replace(&mut self.draft, draft));
            self.typed = None;
        }
    }
}

fn own_mut(draft: &mut Lecture, index: usize) -> Option<&mut Own> {
    if let Content::Own(own) = &mut draft.parts.get_mut(index)?.content { Some(own) } else { None }
}

/// Writes a text into its field. `None` if the draft has no such field.
fn write(draft: &mut Lecture, field: Field, text: String) -> Option<()> {
    match field {
        Field::Title => draft.title = text,
        Field::PartTitle(index) => draft.parts.get_mut(index)?.title = text,
        Field::Minutes(index) => draft.parts.get_mut(index)?.minutes = text.parse::<u32>().ok()?.min(MINUTES_MAX),
        Field::Whiteboard(index) => draft.parts.get_mut(index)?.content = Content::Whiteboard(text),
        Field::Question(index, which) => own_mut(draft, index)?.set_text(which, text),
    }
    Some(())
}

//! The data of the person at the page. It outlasts every run and every place.

use std::rc::Rc;

use yew::AttrValue;

use crate::browser::storage;
use crate::progress::Progress;
use crate::state::news::Voice;
use crate::widgets::accessibility::Accessibility;

/// The key of the progress in the store.
pub(crate) const COURSE: &str = "raftarium-course";

/// The preferences and the achievements of the visitor.
#[derive(Clone, Default)]
pub(crate) struct Visitor {
    /// Which events a screen reader announces.
    pub(crate) voice: Voice,
    pub(crate) accessibility: Accessibility,
    pub(crate) progress: Rc<Progress>,
    /// The progress as this tab has last read it from the store. `None` on a first visit.
    pub(crate) stored_progress: Option<Rc<Progress>>,
    /// Whether this tab has begun with a first visit, whose welcome nobody has dismissed.
    pub(crate) is_new: bool,
    /// Whether the page is the view for a projector.
    pub(crate) is_projected: bool,
    /// The results of a class, as the teacher has pasted them.
    pub(crate) results: AttrValue,
}

/// A change of the data of the visitor.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum VisitorAction {
    /// Chooses which events screen readers announce.
    SetVoice(Voice),
    SetAccessibility(Accessibility),
    /// Saves the progress of this tab, and takes over the work of other tabs.
    SyncWork,
    DismissWelcome,
    /// Deletes all answers in the exam.
    ForgetExam,
    /// Replaces the results of the class.
    SetResults(String),
    AddResults(String),
}

impl Visitor {
    /// Whether the lab says what Raft is. It stops when the visitor has begun the course.
    pub(crate) fn is_welcomed(&self) -> bool {
        self.is_new && *self.progress == Progress::default()
    }

    /// Returns the progress to save. There is none during the welcome, so that the next visit has the welcome too.
    pub(crate) fn progress_to_save(&self) -> Option<Rc<Progress>> {
        (!self.is_welcomed()).then(|| Rc::clone(&self.progress))
    }

    /// Saves the progress of this tab, and takes over the progress of other tabs.
    pub(in crate::state) fn sync_progress(&mut self) {
        let base = self.stored_progress.as_deref();
        let stored = match self.progress_to_save() {
            Some(own) if base != Some(&*own) => {
                Some(storage::save(COURSE, base.map(Progress::to_text).as_deref(), &own.to_text()))
            }
            _ => storage::get(COURSE),
        };

        let is_first_visit = stored.is_none() && base.is_none();
        if !is_first_visit {
            self.progress = Rc::new(Progress::read(&stored.unwrap_or_default()));
            self.stored_progress = Some(Rc::clone(&self.progress));
            self.is_new = self.is_welcomed();
        }
    }
}

//! The data of the person at the page. It outlasts every run and every place.

use std::rc::Rc;

use yew::AttrValue;

use crate::browser::storage;
use crate::facts::ease::Ease;
use crate::facts::progress::Progress;
use crate::state::State;
use crate::state::news::Voice;

/// The key of the progress in the store.
pub(crate) const COURSE: &str = "raftarium-course";

/// The preferences and the achievements of the visitor.
#[derive(Clone, Default)]
pub(crate) struct Visitor {
    /// Which events a screen reader announces.
    pub(crate) voice: Voice,
    pub(crate) ease: Ease,
    pub(crate) progress: Rc<Progress>,
    /// The progress as this tab has last read it from the store. `None` on a first visit.
    pub(crate) stored_progress: Option<Rc<Progress>>,
    /// The results of a class, as the teacher has pasted them.
    pub(crate) results: AttrValue,
}

/// A change of the data of the visitor.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum VisitorAction {
    /// Chooses which events screen readers announce.
    SetVoice(Voice),
    SetEase(Ease),
    /// Saves the progress of this tab, and takes over the work of other tabs.
    SyncWork,
    /// Deletes all answers in the exam.
    ForgetExam,
    /// Replaces the results of the class.
    SetResults(String),
    AddResults(String),
}

impl State {
    pub(super) fn reduce_visitor(&mut self, action: VisitorAction) {
        match action {
            VisitorAction::SetVoice(voice) => self.visitor.voice = voice,
            VisitorAction::SetEase(ease) => self.visitor.ease = ease,
            VisitorAction::SyncWork => {
                self.sync_progress();
                self.refresh_practice();
                self.lectures.answers.refresh();
            }
            VisitorAction::ForgetExam => Rc::make_mut(&mut self.visitor.progress).forget_exam(),
            VisitorAction::SetResults(text) => self.visitor.results = text.into(),
            VisitorAction::AddResults(text) => self.add_results(&text),
        }
    }

    /// Returns the progress to save. `None` until a first visitor has decided how to begin.
    pub(crate) fn progress_to_save(&self) -> Option<Rc<Progress>> {
        let has_decided = !self.place.of_run().attack().is_some_and(|attack| attack.welcomes);
        has_decided.then(|| Rc::clone(&self.visitor.progress))
    }

    fn sync_progress(&mut self) {
        let base = self.visitor.stored_progress.as_deref();
        let stored = match self.progress_to_save() {
            Some(own) if base != Some(&*own) => {
                Some(storage::save(COURSE, base.map(Progress::to_text).as_deref(), &own.to_text()))
            }
            _ => storage::get(COURSE),
        };

        let is_first_visit = stored.is_none() && base.is_none();
        if !is_first_visit {
            self.visitor.progress = Rc::new(Progress::read(&stored.unwrap_or_default()));
            self.visitor.stored_progress = Some(Rc::clone(&self.visitor.progress));
        }
    }
}

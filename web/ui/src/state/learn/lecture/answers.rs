//! The first answers of a student in each lecture.
//!
//! The browser keeps them beyond the tab, because each scan of a QR code opens a new one.

use std::rc::Rc;

use super::Published;
use crate::browser::{IN_BROWSER, location, storage};
use crate::results::{Sent, SentAnswer};

/// This tab's copy of the result that it has last saved, with the ID of its lecture.
#[derive(Clone, Default)]
pub(crate) struct Answers(Option<(u32, Rc<Sent>)>);

fn key(published: &Published) -> String {
    format!("raftarium-lecture-answers:{}", published.id)
}

fn load(published: &Published) -> Option<Sent> {
    Sent::read(&storage::get(&key(published))?)
}

impl Answers {
    /// Returns the result in a lecture so far, without a name.
    pub(crate) fn result(&self, published: &Published) -> Sent {
        let sent = match &self.0 {
            Some((id, sent)) if *id == published.id => Sent::clone(sent),
            _ => load(published).unwrap_or_default(),
        };
        Sent { lecture: published.lecture.heading().to_owned(), ..sent }
    }

    /// Drops this tab's copy, because the store has changed.
    pub(crate) fn refresh(&mut self) {
        self.0 = None;
    }

    /// Keeps an answer, unless its question has one. The answers on a projector belong to no student.
    pub(in crate::state) fn add(&mut self, published: &Published, answer: SentAnswer) {
        if IN_BROWSER && location::page().contains("view=present") {
            return;
        }

        let mut sent = self.result(published);
        let base = (!sent.answers.is_empty()).then(|| sent.to_json());
        sent.add(answer);

        let merged = storage::save(&key(published), base.as_deref(), &sent.to_json());
        self.0 = Sent::read(&merged).map(|sent| (published.id, Rc::new(sent)));
    }

    pub(in crate::state) fn forget(&mut self, published: &Published) {
        self.0 = None;
        storage::set(&key(published), None);
    }
}

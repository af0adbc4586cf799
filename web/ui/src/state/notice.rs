//! The messages of the page to the visitor: a visible notice, and announcements for screen readers.

use std::rc::Rc;

use crate::state::State;
use crate::state::news::{Sentence, Weight};

/// An error message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Notice {
    pub(crate) about: About,
    pub(crate) text: String,
    /// Distinguishes this notice from an earlier one with the same text.
    pub(crate) number: u64,
}

/// The subject of a notice. The notice appears next to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum About {
    Seed,
    Servers,
    Address,
    Command,
    /// Confirms an action.
    Success,
}

/// The latest events, for screen readers.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub(crate) struct News {
    pub(crate) number: u64,
    pub(crate) told: Vec<Sentence>,
}

/// Shows or hides a message.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum NoticeAction {
    /// Shows and announces a success, such as a copied link.
    Tell(String),
    Complain(About, String),
    DismissNotice,
    /// Hides the warning that this version plays the run differently.
    DismissWarning,
}

impl State {
    pub(super) fn reduce_notice(&mut self, action: NoticeAction) {
        match action {
            NoticeAction::Tell(text) => {
                self.complain(About::Success, text.clone());
                self.announce(text);
            }
            NoticeAction::Complain(about, text) => self.complain(about, text),
            NoticeAction::DismissNotice => self.notice = None,
            NoticeAction::DismissWarning => self.run.warns = false,
        }
    }

    pub(crate) fn complain(&mut self, about: About, text: String) {
        self.notice = Some(Rc::new(Notice { about, text, number: self.version }));
    }

    /// Lets screen readers announce `text` before all events.
    pub(super) fn announce(&mut self, text: String) {
        let told = vec![Sentence::new(Weight::First, text)];
        self.news = Rc::new(News { number: self.news.number + 1, told });
    }
}

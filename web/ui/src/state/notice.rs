//! The messages of the page to the visitor: a visible notice, and announcements for screen readers.

use crate::state::news::Sentence;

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
    ShowError(About, String),
    DismissNotice,
    /// Hides the warning that this version plays the run differently.
    DismissWarning,
}

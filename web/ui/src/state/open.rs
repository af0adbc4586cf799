//! The open panel beside the logs, and the open dialog. There is at most one of each.

use std::mem::discriminant;

use crate::state::teaching::Teaching;
use crate::state::{Shelf, State};

/// A panel that takes the place of the inspector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    Events,
    Operate,
    /// The form for a new comparison.
    Compare,
}

/// A dialog above the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialog {
    Palette,
    Library(Shelf),
    Saving,
    /// The saved events of a trace.
    SavedEvents,
    /// The result of the exam.
    Result,
    Teaching(Teaching),
    Help,
}

impl State {
    pub(crate) fn has_open(&self, panel: Panel) -> bool {
        self.panel == Some(panel)
    }

    /// Opens a panel in the place of any other, or closes it.
    pub(crate) fn show_panel(&mut self, panel: Panel, open: bool) {
        if open || self.has_open(panel) {
            self.panel = open.then_some(panel);
        }
    }

    /// Opens a dialog in the place of any other, or closes it. A dialog reports its end late, when its successor may be open.
    pub(crate) fn show_dialog(&mut self, dialog: Dialog, open: bool) {
        if open || self.dialog.is_some_and(|shown| discriminant(&shown) == discriminant(&dialog)) {
            self.dialog = open.then_some(dialog);
        }
    }

    /// Whether a menu or a dialog covers the page. Time stops meanwhile, except behind the help.
    pub(crate) fn is_covered(&self) -> bool {
        self.menu.is_some() || self.dialog.is_some_and(|dialog| dialog != Dialog::Help)
    }
}

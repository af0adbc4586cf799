//! The way from pasted logs to the whiteboard, and from a pasted question to the library.

use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Element};
use yew::prelude::*;

use raftarium_sim::whiteboard::read;

use crate::browser::{document, on_event};
use crate::state::lab::whiteboard::{BoardAction, Draft};
use crate::state::{Action, Dispatch, PanelAction, Place, latest};

/// Stands for a line break in a search field.
const LINE_BREAK: &str = "↵";

/// Returns the action that shows a pasted text after its last step.
pub(crate) fn open_pasted(text: &str) -> BoardAction {
    BoardAction::Open(Draft { step: usize::MAX, ..Draft::of(text) })
}

/// Returns the text of a `paste` event.
pub(crate) fn pasted(event: &Event) -> Option<String> {
    event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()
}

/// Returns the action for a pasted text: the whiteboard if it has logs or steps, and otherwise the similar questions.
fn meaning(text: &str) -> Action {
    // An error with a line is about logs, and the whiteboard shows it there.
    if read(text).err().is_none_or(|error| error.line.is_some()) {
        return open_pasted(text).into();
    }

    PanelAction::SearchQuestions(in_one_line(text)).into()
}

/// Returns a text for a search field, which would drop its line breaks.
pub(crate) fn in_one_line(text: &str) -> String {
    Vec::from_iter(text.trim_end().lines()).join(LINE_BREAK).trim_start_matches(LINE_BREAK).to_owned()
}

/// Returns the text of a search field with its line breaks.
pub(crate) fn in_lines(field: &str) -> String {
    field.replace(LINE_BREAK, "\n")
}

/// Handles a text that somebody pastes into the lab, outside of its fields and dialogs.
#[hook]
pub(crate) fn use_paste(dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        let listener = on_event(document(), "paste", move |event| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let is_in_field = target.is_some_and(|target| matches!(target.closest("input, textarea"), Ok(Some(_))));
            let state = latest();
            if is_in_field || state.panels.dialog.is_some() || !matches!(state.place, Place::Lab(_)) {
                return;
            }

            let Some(text) = pasted(&event).filter(|text| !text.trim().is_empty()) else { return };
            event.prevent_default();
            dispatch.emit(meaning(&text));
        });
        move || drop(listener)
    });
}

//! The way from pasted logs to the whiteboard.

use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, Element};
use yew::prelude::*;

use raftarium_sim::whiteboard::read;

use crate::browser::{document, on_event};
use crate::state::lab::whiteboard::{BoardAction, Draft};
use crate::state::{Dispatch, Place, latest};

/// Returns the action that shows a pasted text after its last step.
pub(crate) fn open_pasted(text: &str) -> BoardAction {
    BoardAction::Open(Draft { step: usize::MAX, ..Draft::of(text) })
}

/// Returns the text of a `paste` event.
pub(crate) fn pasted(event: &Event) -> Option<String> {
    event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()
}

/// Opens the whiteboard when somebody pastes logs into the lab, outside of its fields and dialogs.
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

            // An error with a line is about logs, and the whiteboard shows it there.
            let has_logs = |text: &String| read(text).err().is_none_or(|error| error.line.is_some());
            if let Some(text) = pasted(&event).filter(has_logs) {
                event.prevent_default();
                dispatch.emit(open_pasted(&text).into());
            }
        });
        move || drop(listener)
    });
}

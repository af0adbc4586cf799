//! Knows whether the mouse or a key has moved the focus.

use std::cell::Cell;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Event, KeyboardEvent};

use crate::browser::{document, focus, on_event_first};

thread_local! {
    /// Whether the user last moved the focus with the Tab key, and not with the mouse.
    static TABBED: Cell<bool> = const { Cell::new(false) };
}

/// Whether a click moved the focus. The space bar then belongs to the page, and would otherwise repeat the click.
pub(crate) fn is_clicked() -> bool {
    !TABBED.get()
}

/// Moves the focus with a key to the element with this id.
pub(crate) fn move_to(id: &str) {
    TABBED.set(true);
    focus(id);
}

/// Gives the focus to the element with this id, if no element has it.
pub(crate) fn recover(id: &str) {
    if document().active_element().is_none_or(|element| element.tag_name() == "BODY") {
        focus(id);
    }
}

/// Records how the focus moves, until the listeners are dropped.
pub(crate) fn watch_focus() -> [EventListener; 2] {
    let tabbed = |event: Event| {
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "Tab") {
            TABBED.set(true);
        }
    };
    [on_event_first(document(), "keydown", tabbed), on_event_first(document(), "pointerdown", |_| TABBED.set(false))]
}

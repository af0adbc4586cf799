//! Ignores the second half of a double press whose first half has opened another station of the course.
//!
//! The main button keeps its place, so that half would skip the task or give away the attack that has just opened. Within a
//! station, every press counts. An ignored press doesn't prolong the wait, so a reader who keeps pressing goes on.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::browser::{on_event_first, window};
use crate::picture::steps::StepKey;
use crate::state::history::StopId;
use crate::state::{Page, latest};
use crate::widgets::key_focus::Focus;

/// The longest time between the halves of a double press, in milliseconds. Most systems have this default for a double click.
const DOUBLE_MS: f64 = 500.0;

/// A click, a tap, or a key that leads on.
#[derive(Clone, Copy)]
struct Press {
    /// The stop that the page showed before the press.
    stop: StopId,
    at_ms: f64,
    /// Whether a key repeats because it is held down.
    is_held: bool,
}

impl Press {
    /// Returns the press of an event. `None` for other keys, and for the clicks of scripts.
    fn of(event: &Event, stop: StopId) -> Option<Self> {
        let key = event.dyn_ref::<KeyboardEvent>();
        let is_press = event.is_trusted() && key.is_none_or(|key| leads_on(&key.key()));
        is_press.then(|| Self { stop, at_ms: event.time_stamp(), is_held: key.is_some_and(KeyboardEvent::repeat) })
    }

    /// Whether this press was meant for the screen that the `earlier` press has left.
    fn overshoots(self, earlier: Self) -> bool {
        self.stop != earlier.stop && (self.is_held || self.at_ms - earlier.at_ms < DOUBLE_MS)
    }
}

fn leads_on(key: &str) -> bool {
    matches!(key, "Enter" | " ") || StepKey::of(key, Focus::Nothing).is_some_and(StepKey::is_forward)
}

/// Stops such presses before any other part of the page hears them.
#[hook]
pub(super) fn use_double_press_guard() {
    use_effect_with((), |()| {
        let last = Rc::new(Cell::new(None));
        let hear = move |event: Event| {
            let state = latest();
            let Some(press) = Press::of(&event, state.history.here()) else { return };

            let is_in_course = state.place.is_learn() || state.place.page() == Some(&Page::Map);
            if is_in_course && last.get().is_some_and(|earlier| press.overshoots(earlier)) {
                event.prevent_default();
                event.stop_immediate_propagation();
            } else {
                last.set(Some(press));
            }
        };
        let listeners = ["click", "keydown"].map(|kind| on_event_first(window(), kind, hear.clone()));
        move || drop(listeners)
    });
}

//! Personal settings, stored in the browser.

use crate::browser::{REDUCED_MOTION, document, on_event, prefers_reduced_motion, shape, storage, window};
use crate::progress::Progress;
use crate::state::Accessibility;
use crate::state::news::Voice;
use crate::state::visitor::COURSE;
use gloo_events::EventListener;

const VOICE: &str = "raftarium-voice";
const TYPE: &str = "raftarium-type";
const KEYS: &str = "raftarium-keys";

/// Returns the stored choice of events for screen readers.
pub(crate) fn voice() -> Voice {
    storage::get(VOICE).and_then(|name| Voice::of(&name)).unwrap_or_default()
}

/// Stores the choice of events for screen readers.
pub(crate) fn set_voice(voice: Voice) {
    storage::set(VOICE, Some(voice.name()));
}

/// Returns the stored progress in the course. `None` on the first visit.
pub(crate) fn progress() -> Option<Progress> {
    storage::get(COURSE).map(|text| Progress::read(&text))
}

/// Returns the current accessibility settings.
pub(crate) fn accessibility() -> Accessibility {
    Accessibility { still: prefers_reduced_motion(), large: shape::shape().large }
}

/// Calls `hear` when the system turns reduced motion on or off.
pub(crate) fn listen(hear: impl Fn() + 'static) -> Option<EventListener> {
    let query = window().match_media(REDUCED_MOTION).ok().flatten()?;
    Some(on_event(query, "change", move |_| hear()))
}

/// Turns large type on or off, and stores the choice. `index.html` applies it before the first paint.
pub(crate) fn set_large(large: bool) {
    if let Some(root) = document().document_element() {
        let _ = if large { root.set_attribute("data-large", "") } else { root.remove_attribute("data-large") };
    }
    shape::forget();
    storage::set(TYPE, large.then_some("large"));
}

/// Whether single letters are shortcuts.
pub(crate) fn letter_keys() -> bool {
    storage::get(KEYS).is_none()
}

/// Turns the shortcuts with single letters on or off, and stores the choice.
pub(crate) fn set_letter_keys(on: bool) {
    storage::set(KEYS, (!on).then_some("off"));
}

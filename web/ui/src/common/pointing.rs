//! Finds the object under the pointer or with the focus, anywhere on the page.

use gloo_events::EventListener;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, PointerEvent};

use crate::browser::{document, on_event};
use crate::state::Pointed;

/// The id of the space-time diagram. It draws on a canvas, so it reports the objects under the pointer itself.
pub(crate) const SPEAKS_FOR_ITSELF: &str = "space-time";

/// Calls `hear` for each new object, until the listeners are dropped.
pub(crate) fn listen(hear: impl Fn(Pointed) + 'static) -> [EventListener; 4] {
    let hear = Rc::new(hear);
    let on = |kind: &'static str, meaning: fn(&Event) -> Option<Pointed>| {
        let hear = Rc::clone(&hear);
        on_event(document(), kind, move |event| {
            if let Some(pointed) = meaning(&event) {
                hear(pointed);
            }
        })
    };
    [
        on("pointerover", target),
        on("focusin", target),
        on("focusout", |_| Some(Pointed::Nothing)),
        on("pointerout", left),
    ]
}

fn target(event: &Event) -> Option<Pointed> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    if let Some(word) = element.closest("[data-points]").ok().flatten() {
        return word.get_attribute("data-points").map(|id| Pointed::from_id(&id));
    }
    let named = element.closest("[id]").ok().flatten();
    let id = named.map(|named| named.id()).unwrap_or_default();
    (id != SPEAKS_FOR_ITSELF).then(|| Pointed::from_id(&id))
}

/// Handles a pointer that leaves the page, or a finger that is lifted.
fn left(event: &Event) -> Option<Pointed> {
    let pointer = event.dyn_ref::<PointerEvent>()?;
    pointer.related_target().is_none().then_some(Pointed::Nothing)
}

//! Access to the browser.

pub(crate) mod black_box;
pub(crate) mod canvas;
pub(crate) mod clipboard;
pub(crate) mod fetch;
pub(crate) mod file_kind;
pub(crate) mod files;
pub(crate) mod focus;
pub(crate) mod folders;
pub(crate) mod frames;
pub(crate) mod language;
pub(crate) mod location;
pub(crate) mod picture;
pub(crate) mod random;
pub(crate) mod reader;
pub(crate) mod shape;
pub(crate) mod size;
pub(crate) mod storage;
pub(crate) mod theme;
pub(crate) mod worker;

use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, EventTarget, HtmlElement, MouseEvent, Window};

use crate::widgets::geometry::Point;

/// Whether the program runs in a browser. If not, a test draws the opening view, and nothing is known about the visitor.
pub(crate) const IN_BROWSER: bool = cfg!(target_arch = "wasm32");

/// Returns the page's window.
///
/// # Panics
///
/// Outside of a page. The program runs only in one.
pub(crate) fn window() -> Window {
    web_sys::window().expect("the program runs in a page")
}

/// Returns the page's document.
///
/// # Panics
///
/// Outside of a page. The program runs only in one.
pub(crate) fn document() -> Document {
    window().document().expect("a page has a document")
}

/// Returns the element with this id.
pub(crate) fn element(id: &str) -> Option<Element> {
    document().get_element_by_id(id)
}

/// Moves the focus to the element with this id, if it exists. It may be an SVG element.
pub(crate) fn focus(id: &str) {
    if let Some(found) = element(id) {
        // All elements have this method, but `web-sys` offers it only for HTML elements.
        let _ = found.unchecked_into::<HtmlElement>().focus();
    }
}

/// Scrolls `frame` so that `inner` is in its middle, unless `inner` is visible. The page itself does not move.
pub(crate) fn reveal(frame: &Element, inner: &Element) {
    let (outer, inner) = (frame.get_bounding_client_rect(), inner.get_bounding_client_rect());
    let distance = |[start, end]: [f64; 2], [from, to]: [f64; 2]| {
        if from < start || to > end { (from + to - start - end) / 2.0 } else { 0.0 }
    };
    frame.scroll_by_with_x_and_y(
        distance([outer.left(), outer.right()], [inner.left(), inner.right()]),
        distance([outer.top(), outer.bottom()], [inner.top(), inner.bottom()]),
    );
}

/// Returns the position of the pointer in `element`.
pub(crate) fn place_in(element: &Element, event: &MouseEvent) -> Point {
    let rect = element.get_bounding_client_rect();
    Point::new(f64::from(event.client_x()) - rect.x(), f64::from(event.client_y()) - rect.y())
}

/// Whether the user has asked the system for reduced motion.
pub(crate) fn prefers_reduced_motion() -> bool {
    matches(REDUCED_MOTION)
}

/// Whether the window is as narrow or as low as a phone. The style sheets use the same limits.
pub(crate) fn is_small_window() -> bool {
    matches("(max-width: 759px), (max-height: 520px)")
}

pub(crate) const REDUCED_MOTION: &str = "(prefers-reduced-motion: reduce)";

fn matches(query: &str) -> bool {
    IN_BROWSER && window().match_media(query).ok().flatten().is_some_and(|query| query.matches())
}

/// Calls `hear` for each event of this kind, until the listener is dropped.
pub(crate) fn on_event(
    target: impl Into<EventTarget>,
    kind: &'static str,
    mut hear: impl FnMut(Event) + 'static,
) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&target.into(), kind, options, move |event| hear(event.clone()))
}

/// Like [`on_event`], but receives each event before the elements inside `target`.
pub(crate) fn on_event_first(
    target: impl Into<EventTarget>,
    kind: &'static str,
    mut hear: impl FnMut(Event) + 'static,
) -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(&target.into(), kind, options, move |event| hear(event.clone()))
}

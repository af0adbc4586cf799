//! The shape of the window and the size of the type. The layout of the page depends on them.

use std::cell::Cell;

use yew::prelude::*;

use crate::browser::{IN_BROWSER, document, matches, on_event, window};
use crate::widgets::trig::within;

/// Reading these from the browser in every frame would be slow, so they are kept until something changes them.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Shape {
    /// Whether the type is large, for distant readers.
    pub(crate) large: bool,
    /// Whether the page is for others, such as the readers of a projector.
    pub(crate) view: bool,
    /// Whether a lesson has room for the ring, the logs and a card beside each other.
    pub(crate) wide: bool,
    /// Whether a lesson has room for the logs below a panel.
    pub(crate) tall: bool,
    /// Whether the window is as narrow or as low as a phone's. The cards and the branches are then partly out of sight.
    pub(crate) small: bool,
    /// The size of the type: 1 on a laptop, and more on a wide screen or with large type.
    pub(crate) type_scale: f64,
    /// The pixels of the screen in a pixel of the page.
    pub(crate) sharp: f64,
}

thread_local! {
    static KNOWN: Cell<Option<Shape>> = const { Cell::new(None) };
}

/// Returns the current shape.
pub(crate) fn shape() -> Shape {
    let shape = KNOWN.get().unwrap_or_else(Shape::read);
    KNOWN.set(Some(shape));
    shape
}

/// Must be called after a change that no event reports.
pub(crate) fn forget() {
    KNOWN.set(None);
}

/// Renders the component again when the shape changes.
#[hook]
pub(crate) fn use_shape() -> Shape {
    let seen = use_state_eq(shape);
    let set = seen.setter();
    use_effect_with((), move |()| {
        let listener = on_event(window(), "resize", move |_| {
            forget();
            set.set(shape());
        });
        move || drop(listener)
    });
    shape()
}

impl Shape {
    fn read() -> Self {
        Self {
            large: has("data-large"),
            view: has("data-view"),
            wide: matches("(min-width: 1100px)"),
            tall: matches("(orientation: landscape) and (min-height: 700px)") && !has("data-large"),
            small: matches("(max-width: 759px), (max-height: 520px)"),
            type_scale: type_scale(),
            sharp: if IN_BROWSER { within(window().device_pixel_ratio(), 1.0, 3.0) } else { 1.0 },
        }
    }

    /// Whether the page is a view for a projector or for a frame.
    pub(crate) const fn is_for_others(&self) -> bool {
        self.view
    }
}

/// Whether the root of the page has this attribute.
fn has(attribute: &str) -> bool {
    IN_BROWSER && document().document_element().is_some_and(|root| root.has_attribute(attribute))
}

fn type_scale() -> f64 {
    const USUAL_PX: f64 = 14.0;
    if !IN_BROWSER {
        return 1.0;
    }
    let root = document().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    size.map_or(1.0, |size| within(js_sys::parse_float(&size) / USUAL_PX, 0.5, 4.0))
}

//! Opens menus after a right click, the menu key or a long press.

use gloo_events::EventListener;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, EventTarget, MouseEvent, PointerEvent};

use crate::browser::black_box;
use crate::browser::{document, element, on_event, on_event_first};
use crate::state::{Menu, Side, Subject};

/// The length of a long press, in milliseconds.
const STAYS_MS: u32 = 500;
/// The maximum movement of the finger during a long press, in pixels.
const NEAR: i32 = 10;
/// The attribute that names the subject of an element, if its id does not.
const MARK: &str = "data-subject";

/// Returns the menu for the subject of an element, in the middle of the element.
pub(crate) fn subject_of(target: EventTarget) -> Option<Menu> {
    let (subject, element) = marked(target)?;
    Some(Menu { subject, at: middle(&element) })
}

/// Returns the middle of `subject` on the screen, or the top left corner if the page does not show it.
pub(crate) fn place_of(subject: Subject) -> (i32, i32) {
    element(&subject.mark()).map_or((0, 0), |element| middle(&element))
}

/// Returns the middle of an element.
pub(crate) fn middle_of(target: EventTarget) -> Option<(i32, i32)> {
    target.dyn_into::<Element>().ok().as_ref().map(middle)
}

/// The edges of an element on the screen, in pixels.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Edges {
    pub(crate) left: i32,
    pub(crate) top: i32,
    pub(crate) right: i32,
    pub(crate) bottom: i32,
}

/// Returns the edges of the element that opened a menu at this position. `None` after a click with the right button
/// somewhere on a large element: the menu then belongs to the pointer.
pub(crate) fn opener(at: (i32, i32)) -> Option<Edges> {
    const LARGE: f64 = 240.0;
    let pressed = document().element_from_point(at.0 as f32, at.1 as f32)?;
    let element = pressed.closest("button, [role=button]").ok().flatten()?;
    let rect = element.get_bounding_client_rect();
    let fits = element.tag_name() == "BUTTON" || middle(&element) == at;
    (fits && rect.width().max(rect.height()) < LARGE).then(|| Edges {
        left: rect.left() as i32,
        top: rect.top() as i32,
        right: rect.right() as i32,
        bottom: rect.bottom() as i32,
    })
}

/// Returns the width and the height of the window.
pub(crate) fn window_size() -> (i32, i32) {
    document().document_element().map_or((0, 0), |root| (root.client_width(), root.client_height()))
}

fn marked(target: EventTarget) -> Option<(Subject, Element)> {
    let pressed = target.dyn_into::<Element>().ok()?;
    std::iter::successors(Some(pressed), |element: &Element| element.parent_element()).find_map(|element| {
        let mark = element.get_attribute(MARK).unwrap_or_else(|| element.id());
        Subject::from_mark(Side::without(&mark)).map(|subject| (subject, element))
    })
}

fn middle(element: &Element) -> (i32, i32) {
    let rect = element.get_bounding_client_rect();
    ((rect.x() + rect.width() / 2.0) as i32, (rect.y() + rect.height() / 2.0) as i32)
}

/// The position of a finger, and the timer that opens the menu.
type Stay = ((i32, i32), Timeout);

/// Listens for these gestures until it is dropped.
pub(crate) struct Presses {
    _listeners: [EventListener; 6],
}

impl Presses {
    pub(crate) fn start(hear: impl Fn(Menu) + 'static) -> Self {
        let hear = Rc::new(hear);
        let waits: Rc<RefCell<Option<Stay>>> = Rc::default();
        // Whether to ignore the click that follows a long press.
        let swallow = Rc::new(Cell::new(false));
        let forget = |waits: &Rc<RefCell<Option<Stay>>>| {
            let waits = Rc::clone(waits);
            move |_: Event| drop(waits.borrow_mut().take())
        };
        let menu = {
            let hear = Rc::clone(&hear);
            move |event: Event| {
                let Some((subject, element)) = event.target().and_then(marked) else { return };
                if black_box::has_failed() {
                    return;
                }
                event.prevent_default();
                let event = event.unchecked_ref::<MouseEvent>();
                let at = (event.client_x(), event.client_y());
                // The menu key has no position.
                let at = if event.button() == 2 && at != (0, 0) { at } else { middle(&element) };
                hear(Menu { subject, at });
            }
        };
        let down = {
            let (hear, waits, swallow) = (Rc::clone(&hear), Rc::clone(&waits), Rc::clone(&swallow));
            move |event: Event| {
                swallow.set(false);
                let Some((subject, _)) = event.target().and_then(marked) else { return };
                let event = event.unchecked_ref::<PointerEvent>();
                if event.pointer_type() != "touch" || subject == Subject::Cluster || black_box::has_failed() {
                    return;
                }
                let at = (event.client_x(), event.client_y());
                let (hear, swallow) = (Rc::clone(&hear), Rc::clone(&swallow));
                let timeout = Timeout::new(STAYS_MS, move || {
                    swallow.set(true);
                    // Messages get an element only when they are pressed.
                    let pressed = document().element_from_point(at.0 as f32, at.1 as f32);
                    let found = pressed.and_then(|element| marked(element.into()));
                    hear(Menu { subject: found.map_or(subject, |(subject, _)| subject), at });
                });
                *waits.borrow_mut() = Some((at, timeout));
            }
        };
        let moved = {
            let waits = Rc::clone(&waits);
            move |event: Event| {
                let event = event.unchecked_ref::<PointerEvent>();
                let (x, y) = (event.client_x(), event.client_y());
                let far = |((from_x, from_y), _): &Stay| (x - from_x).abs().max((y - from_y).abs()) > NEAR;
                if waits.borrow().as_ref().is_some_and(far) {
                    waits.borrow_mut().take();
                }
            }
        };
        let click = move |event: Event| {
            if swallow.replace(false) {
                event.prevent_default();
                event.stop_propagation();
            }
        };
        let listeners = [
            on_event(document(), "contextmenu", menu),
            on_event_first(document(), "pointerdown", down),
            on_event_first(document(), "pointermove", moved),
            on_event_first(document(), "pointerup", forget(&waits)),
            on_event_first(document(), "pointercancel", forget(&waits)),
            on_event_first(document(), "click", click),
        ];
        Self { _listeners: listeners }
    }
}

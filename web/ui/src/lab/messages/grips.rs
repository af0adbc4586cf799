//! Mouse and touch input for the diagram: hovering, clicking, dragging, pinching and the wheel.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::browser::{on_event, place_in};
use crate::lab::messages::chart::Stretch;
use crate::lab::messages::{Change, Seen, go};
use crate::state::{PanelAction, Pointed, Selection, State};
use crate::widgets::geometry::Point;

/// If the pointer moves less than this, the person clicks and does not drag.
const DRAGGED: f64 = 5.0;
/// The zoom per pixel that the wheel would scroll.
const WHEEL: f64 = 0.002;

pub(crate) struct Grips {
    pub(crate) down: Callback<PointerEvent>,
    pub(crate) moved: Callback<PointerEvent>,
    pub(crate) up: Callback<PointerEvent>,
    pub(crate) cancel: Callback<PointerEvent>,
    pub(crate) leave: Callback<PointerEvent>,
}

/// The fingers, or the mouse button, that hold the diagram. One finger drags it, and two zoom it.
#[derive(Default)]
struct Held {
    fingers: Vec<(i32, Point)>,
    /// The visible stretch and the position at the last touch.
    start: Option<(Stretch, Point)>,
    dragged: bool,
}

/// The latest state, for the event listeners.
struct Latest {
    seen: Seen,
    state: State,
}

#[hook]
pub(crate) fn use_grips(node: &NodeRef, seen: &Seen, state: &State, change: &Callback<Change>) -> Grips {
    let held = use_mut_ref(Held::default);
    let latest = use_mut_ref(|| Latest { seen: seen.clone(), state: state.clone() });
    *latest.borrow_mut() = Latest { seen: seen.clone(), state: state.clone() };
    {
        let (latest, change) = (Rc::clone(&latest), change.clone());
        use_effect_with(node.clone(), move |node| {
            // Yew's own listeners cannot prevent the page from scrolling.
            let listener = node.cast::<Element>().map(|element| {
                on_event(element, "wheel", move |event| {
                    let Ok(event) = event.dyn_into::<WheelEvent>() else { return };
                    event.prevent_default();
                    let next = wheel(&latest.borrow(), &event);
                    change.emit(Change::Stretch(next));
                })
            });
            move || drop(listener)
        });
    }
    let down = {
        let (held, latest, node) = (Rc::clone(&held), Rc::clone(&latest), node.clone());
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            let (mut held, at) = (held.borrow_mut(), place(&node, &event, latest.borrow().seen.unit));
            held.fingers.push((event.pointer_id(), at));
            held.start = Some((latest.borrow().seen.chart.stretch, at));
            held.dragged = held.fingers.len() > 1;
            if let Some(element) = node.cast::<Element>() {
                let _ = element.set_pointer_capture(event.pointer_id());
            }
        })
    };
    let moved = {
        let (held, latest, change, node) = (Rc::clone(&held), Rc::clone(&latest), change.clone(), node.clone());
        Callback::from(move |event: PointerEvent| {
            let at = place(&node, &event, latest.borrow().seen.unit);
            let latest = latest.borrow();
            let next = drag(&mut held.borrow_mut(), &latest, event.pointer_id(), at);
            let pointed = latest.seen.at(at);
            drop(latest);
            match next {
                Moved::Along(stretch) => change.emit(Change::Stretch(stretch)),
                Moved::Over => change.emit(Change::Do(PanelAction::Point(pointed).into())),
                Moved::Nowhere => {}
            }
        })
    };
    let up = {
        let (held, latest, change, node) = (Rc::clone(&held), Rc::clone(&latest), change.clone(), node.clone());
        Callback::from(move |event: PointerEvent| {
            let pressed = {
                let mut held = held.borrow_mut();
                held.fingers.retain(|(id, _)| *id != event.pointer_id());
                held.start.take().is_some() && !held.dragged
            };
            if pressed {
                let latest = latest.borrow();
                let actions = press(&latest, place(&node, &event, latest.seen.unit));
                drop(latest);
                match actions {
                    Pressed::Select(selection) => change.emit(Change::Do(PanelAction::Select(selection).into())),
                    Pressed::Go(at) => go(&change, at),
                    Pressed::Nothing => {}
                }
            }
        })
    };
    let cancel = {
        let held = Rc::clone(&held);
        Callback::from(move |_: PointerEvent| *held.borrow_mut() = Held::default())
    };
    let leave = {
        let change = change.clone();
        Callback::from(move |_: PointerEvent| change.emit(Change::Do(PanelAction::Point(Pointed::Nothing).into())))
    };
    Grips { down, moved, up, cancel, leave }
}

enum Moved {
    /// The pointer only hovers.
    Over,
    Along(Stretch),
    Nowhere,
}

fn drag(held: &mut Held, latest: &Latest, pointer: i32, at: Point) -> Moved {
    let chart = &latest.seen.chart;
    let Some(finger) = held.fingers.iter_mut().find(|(id, _)| *id == pointer) else { return Moved::Over };
    let before = core::mem::replace(&mut finger.1, at);
    let other = held.fingers.iter().find(|(id, _)| *id != pointer).map(|(_, place)| *place);
    if let Some(other) = other {
        // With two fingers, the point between them stays in place.
        let (was, is) = ((before.x - other.x).abs().max(12.0), (at.x - other.x).abs().max(12.0));
        let part = chart.part((at.x + other.x) / 2.0);
        return Moved::Along(chart.stretch.zoomed(was / is, part, chart.servers));
    }
    let Some((stretch, start)) = held.start else { return Moved::Nowhere };
    if !held.dragged && start.distance(at) < DRAGGED {
        return Moved::Nowhere;
    }
    held.dragged = true;
    Moved::Along(stretch.panned((start.x - at.x) / chart.width(), latest.state.playback.end))
}

enum Pressed {
    Select(Selection),
    Go(raftarium_sim::core::Instant),
    Nothing,
}

/// Handles a click. A click on a message selects it, and a click on the name of a lane selects the server. Any other
/// click goes to its time.
fn press(latest: &Latest, at: Point) -> Pressed {
    let Latest { seen, state } = latest;
    if seen.chart.part(at.x) < 0.0 {
        return match seen.chart.lane(at.y).and_then(raftarium_sim::Address::server) {
            Some(id) => Pressed::Select(Selection::Server(id)),
            None => Pressed::Nothing,
        };
    }
    match seen.at(at) {
        Pointed::Packet(id) => {
            let line = seen.scene.line(id);
            line.map_or(Pressed::Nothing, |line| Pressed::Select(Selection::Packet(line.as_view())))
        }
        Pointed::Nothing | Pointed::Server(_) | Pointed::OtherPacket(_) | Pointed::Entry(_) => {
            Pressed::Go(seen.chart.at(at.x).min(state.playback.end))
        }
    }
}

/// Zooms with the wheel. With the Shift key or a sideways wheel, pans.
fn wheel(latest: &Latest, event: &WheelEvent) -> Stretch {
    const LINE: f64 = 16.0;
    let (chart, end) = (&latest.seen.chart, latest.state.playback.end);
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL { 1.0 } else { LINE };
    let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
    if event.shift_key() || dx.abs() > dy.abs() {
        let along = if dx == 0.0 { dy } else { dx };
        return chart.stretch.panned(along / chart.width(), end);
    }
    let x = event
        .current_target()
        .and_then(|target| target.dyn_into::<Element>().ok())
        .map_or(0.0, |element| place_in(&element, event).x);
    let part = if chart.stretch.follows { 0.82 } else { chart.part(x / latest.seen.unit) };
    let by = 1.0 + (dy.abs() * WHEEL).min(1.0);
    chart.stretch.zoomed(if dy > 0.0 { by } else { 1.0 / by }, part, chart.servers)
}

/// Returns the position of the pointer in the diagram.
fn place(node: &NodeRef, event: &PointerEvent, unit: f64) -> Point {
    node.cast::<Element>().map_or_else(Point::default, |element| {
        let Point { x, y } = place_in(&element, event);
        Point::new(x / unit, y / unit)
    })
}

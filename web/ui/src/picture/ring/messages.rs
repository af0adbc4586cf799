//! Mouse and touch input for the messages. They are drawn on a canvas, so they are found by their positions.

use std::cell::Cell;
use std::rc::Rc;

use raftarium_sim::PacketView;
use raftarium_sim::core::Instant;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

use crate::browser::{document, on_event_first, place_in};
use crate::facts::names;
use crate::facts::pointed::Pointed;
use crate::facts::selection::Selection;
use crate::picture::ring::Input;
use crate::picture::ring::draw::SHORTEST;
use crate::picture::ring::layout::Ring;
use crate::picture::ring::mark::{marks, nearest};
use crate::picture::ring::speech::{Look, ShownMessage};
use crate::picture::use_side;
use crate::widgets::geometry::{Point, px};

/// The maximum distance between the pointer and a message, in pixels.
const REACH: f64 = 14.0;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The element that contains the picture.
    pub(crate) stage: NodeRef,
    pub(crate) ring: Rc<Ring>,
    pub(crate) messages: Rc<[ShownMessage]>,
    pub(crate) is_playing: bool,
    pub(crate) selection: Selection,
    pub(crate) pointed: Pointed,
    pub(crate) oninput: Callback<Input>,
}

/// The latest picture, for the event listeners.
struct Latest {
    ring: Rc<Ring>,
    messages: Rc<[ShownMessage]>,
    now: Instant,
    is_playing: bool,
}

impl Latest {
    /// Returns the message at `point`, unless a server covers it.
    fn at(&self, point: Point) -> Option<PacketView> {
        let Self { ring, messages, now, is_playing } = self;
        if ring.servers.iter().any(|server| server.distance(point) < ring.radius) {
            return None;
        }

        // Heartbeats pass all the time, so a click that hits one while the run plays was meant for its link.
        let targets = marks(messages, ring, *now).filter(|mark| !is_playing || *mark.look != Look::Dot);
        nearest(targets, point, REACH).copied()
    }
}

/// An element for the selected message and the one under the pointer, with their names and menus.
#[component]
pub(crate) fn Messages(props: &Props) -> Html {
    let side = use_side();
    let now = use_context::<Instant>().unwrap_or_default();
    let Props { stage, ring, messages, is_playing, selection, pointed, oninput } = props;
    let current = || Latest { ring: Rc::clone(ring), messages: Rc::clone(messages), now, is_playing: *is_playing };
    let latest = use_mut_ref(current);
    *latest.borrow_mut() = current();
    use_effect_with((stage.clone(), oninput.clone()), move |(stage, oninput)| {
        let oninput = oninput.clone();
        let listeners = stage.cast::<Element>().map(|stage| {
            // Returns the message under the pointer, if it is in this picture.
            let find = move |event: &Event| {
                let target = event.target()?.dyn_into::<Node>().ok()?;
                let here = stage.contains(Some(&target));
                here.then(|| latest.borrow().at(place_in(&stage, event.unchecked_ref())))?
            };
            let find = Rc::new(find);
            // The pressed message and the place, until the press becomes a line. The links and the background below it must
            // not react.
            let pressed = Rc::new(Cell::new(None::<(PacketView, Point)>));
            let place = |event: &Event| {
                let event = event.unchecked_ref::<PointerEvent>();
                Point::new(f64::from(event.client_x()), f64::from(event.client_y()))
            };
            let press = {
                let (oninput, find, pressed) = (oninput.clone(), Rc::clone(&find), Rc::clone(&pressed));
                move |event: Event| {
                    pressed.set(find(&event).map(|packet| (packet, place(&event))));
                    if let Some((packet, _)) = pressed.get() {
                        oninput.emit(Input::Point(Pointed::packet(side, packet.id)));
                    }
                }
            };
            let point = {
                let (oninput, pressed) = (oninput.clone(), Rc::clone(&pressed));
                move |event: Event| {
                    pressed.set(pressed.get().filter(|(_, from)| from.distance(place(&event)) < SHORTEST));
                    if let Some(packet) = find(&event) {
                        oninput.emit(Input::Point(Pointed::packet(side, packet.id)));
                    }
                }
            };
            let release = {
                let pressed = Rc::clone(&pressed);
                move |event: Event| {
                    if let Some((packet, _)) = pressed.get() {
                        event.prevent_default();
                        oninput.emit(Input::Select(Selection::Packet(packet)));
                    }
                }
            };
            let click = move |event: Event| {
                if pressed.take().is_some() {
                    event.stop_propagation();
                }
            };
            // Yew's own listeners come later.
            [
                on_event_first(document(), "pointerdown", press),
                on_event_first(document(), "pointermove", point),
                on_event_first(document(), "pointerup", release),
                on_event_first(document(), "click", click),
            ]
        });
        move || drop(listeners)
    });
    let is_selected = |packet: &PacketView| matches!(selection, Selection::Packet(chosen) if chosen.id == packet.id);
    let is_shown = |packet: &PacketView| is_selected(packet) || *pointed == Pointed::packet(side, packet.id);
    let shown = messages.iter().filter(|message| is_shown(&message.packet));
    let shown = shown.flat_map(|message| marks(std::slice::from_ref(message), ring, now));
    let shown = shown.map(|mark| {
        let (id, Point { x, y }) = (mark.packet.id.0, mark.flight.place);
        let half = Point::new(REACH.max(mark.half.x + 4.0), REACH.max(mark.half.y + 4.0));
        let class = classes!("packet", is_selected(mark.packet).then_some("selected"));
        html! {
            <g key={id} id={side.id(&format!("packet-{id}"))} {class} transform={format!("translate({} {})", px(x), px(y))}>
                <title>{ names::packet(mark.packet) }</title>
                <rect class="hit" x={px(-half.x)} y={px(-half.y)} width={px(2.0 * half.x)} height={px(2.0 * half.y)} rx={px(half.y)} />
            </g>
        }
    });
    html! { <g aria-hidden="true">{ for shown }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;
    use crate::widgets::geometry::Size;

    #[test]
    fn a_heartbeat_takes_a_click_only_while_the_run_is_paused() {
        let mut timeline = fixture::settled(5);
        while timeline.view().packets.is_empty() {
            assert!(timeline.step_forward());
        }
        let packet = timeline.view().packets[0];
        let halfway = packet.sent + packet.arrives.since(packet.sent) / 2;
        let ring = Rc::new(Ring::sample(Size { width: 620.0, height: 430.0 }, 5));

        let cases = [(Look::Dot, false, true), (Look::Dot, true, false), (Look::Word("x=1".into()), true, true)];
        for (look, is_playing, is_taken) in cases {
            let messages: Rc<[ShownMessage]> = Rc::new([ShownMessage { packet, look, wall: 1.0 }]);
            let place = marks(&messages, &ring, halfway).next().expect("the message is visible").flight.place;

            let latest = Latest { ring: Rc::clone(&ring), messages, now: halfway, is_playing };
            assert_eq!(latest.at(place), is_taken.then_some(packet), "{:?}, {is_playing}", latest.messages[0].look);
        }
    }
}

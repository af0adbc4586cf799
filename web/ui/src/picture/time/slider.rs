//! The slider that changes the current time.

use std::rc::Rc;

use raftarium_sim::core::Instant;
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::browser::shape::shape;
use crate::browser::size::use_size;
use crate::browser::{focus, on_event};
use crate::facts::branches::Branches;
use crate::facts::chronicle::Chronicle;
use crate::picture::time::axis::Axis;
use crate::picture::time::band::{Band, Notes, rounded};
use crate::picture::time::input::Input;
use crate::picture::time::lanes::Lanes;
use crate::widgets::seconds;

/// The step of an arrow key, in microseconds.
const SMALL: i64 = 10_000;
/// The step of a page key, in microseconds.
const LARGE: i64 = 250_000;
/// How much two fingers must move apart or together for a step of the zoom.
const PINCH: f64 = 1.4;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) times: Times,
    /// The latest stretch of the chronicle without a verdict. Verdicts are added in place, so only this shows a new one.
    pub(crate) untried: Option<u64>,
    /// Whether the run is a recording, which gets no verdicts.
    pub(crate) is_recorded: bool,
    pub(crate) oninput: Callback<Input>,
}

/// The current moment, and the history around it.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Times {
    pub(crate) now: Instant,
    pub(crate) end: Instant,
    pub(crate) playing: bool,
    pub(crate) chronicle: Rc<Chronicle>,
    pub(crate) branches: Rc<Branches>,
    /// In a comparison: the time of the first difference.
    pub(crate) parting: Option<Instant>,
}

/// The fingers on the track, or the mouse button that holds it.
#[derive(Default)]
struct Held {
    /// The axis, which stays the same while one finger moves the thumb.
    axis: Option<Axis>,
    fingers: Vec<(i32, f64)>,
    /// The distance of two fingers at the last step of the zoom.
    apart: f64,
}

/// What the event listeners need to know about the last rendering.
#[derive(Clone, Copy)]
struct Shown {
    axis: Axis,
    whole: Axis,
}

/// A change of the axis.
#[derive(Clone, Copy, PartialEq)]
enum AxisChange {
    Closer(f64),
    Wider(f64),
    Along(f64),
    Whole,
}

impl Shown {
    /// Returns the axis after a change. `None` for the whole run.
    fn after(self, turn: AxisChange) -> Option<Axis> {
        let Self { axis, whole } = self;
        match turn {
            AxisChange::Closer(part) => axis.zoomed(true, part, whole),
            AxisChange::Wider(part) => axis.zoomed(false, part, whole),
            AxisChange::Along(part) => (axis != whole).then(|| axis.panned(part, whole)),
            AxisChange::Whole => None,
        }
    }
}

/// The band with the leaders, and a thumb at the current time. The wheel, two fingers and buttons zoom.
#[component]
pub(crate) fn Slider(props: &Props) -> Html {
    let Props { times, oninput, .. } = props;
    let track = use_node_ref();
    // The axis does not change while the thumb is dragged.
    let held = use_state_eq(|| None::<Axis>);
    let zoom = use_state_eq(|| None::<Axis>);
    let hands = use_mut_ref(Held::default);
    let (now, end) = (times.now, times.end);
    let whole = Axis::covering(times.branches.end(end));
    let zoomed = zoom.filter(|zoom| zoom.length < whole.length);
    let axis = held.unwrap_or_else(|| zoomed.map_or(whole, |zoom| zoom.showing(now)));
    let shown = use_mut_ref(|| Shown { axis, whole });
    *shown.borrow_mut() = Shown { axis, whole };
    let unit = shape().type_scale;
    let width = use_size(track.clone()).map_or(0.0, |size| size.width / unit);

    let turn = {
        let (shown, zoom) = (Rc::clone(&shown), zoom.setter());
        move |turn: AxisChange| zoom.set(shown.borrow().after(turn))
    };
    {
        let turn = turn.clone();
        use_effect_with(track.clone(), move |track| {
            // Yew's own listeners cannot prevent the page from scrolling.
            let listener = track.cast::<Element>().map(|element| {
                on_event(element.clone(), "wheel", move |event| {
                    let Ok(event) = event.dyn_into::<WheelEvent>() else { return };
                    event.prevent_default();
                    turn(wheel(&element, &event));
                })
            });
            move || drop(listener)
        });
    }
    let seek = {
        let (oninput, hands, track) = (oninput.clone(), Rc::clone(&hands), track.clone());
        move |event: &PointerEvent| {
            if let (Some(axis), Some(part)) = (hands.borrow().axis, part(&track, event)) {
                oninput.emit(Input::PauseAt(axis.at(part).min(end)));
            }
        }
    };
    let onpointerdown = {
        let (hands, held, seek) = (Rc::clone(&hands), held.setter(), seek.clone());
        let track = track.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            if let Some(track) = track.cast::<Element>() {
                let _ = track.set_pointer_capture(event.pointer_id());
            }
            let second = {
                let mut hands = hands.borrow_mut();
                hands.fingers.push((event.pointer_id(), f64::from(event.client_x())));
                let second = hands.fingers.len() > 1;
                hands.axis = (!second).then_some(axis);
                hands.apart = apart(&hands.fingers);
                held.set(hands.axis);
                second
            };
            if !second {
                focus("time-slider");
                seek(&event);
            }
        })
    };
    let onpointermove = {
        let (hands, turn, track) = (Rc::clone(&hands), turn.clone(), track.clone());
        Callback::from(move |event: PointerEvent| {
            let pinched = {
                let mut hands = hands.borrow_mut();
                let moved = hands.fingers.iter_mut().find(|(id, _)| *id == event.pointer_id());
                moved.into_iter().for_each(|(_, x)| *x = event.client_x().into());
                let (before, after) = (hands.apart, apart(&hands.fingers));
                let pinched = match after / before {
                    _ if hands.fingers.len() < 2 => None,
                    PINCH.. => Some(true),
                    ratio if ratio <= 1.0 / PINCH => Some(false),
                    _ => None,
                };
                if pinched.is_some() {
                    hands.apart = after;
                }
                pinched
            };
            match (pinched, part(&track, &event)) {
                (Some(closer), Some(part)) => {
                    turn(if closer { AxisChange::Closer(part) } else { AxisChange::Wider(part) })
                }
                _ => seek(&event),
            }
        })
    };
    let release = {
        let (hands, held) = (Rc::clone(&hands), held.setter());
        Callback::from(move |event: PointerEvent| {
            let mut hands = hands.borrow_mut();
            hands.fingers.retain(|(id, _)| *id != event.pointer_id());
            hands.axis = None;
            held.set(None);
        })
    };
    let onkeydown = {
        let (oninput, turn) = (oninput.clone(), turn.clone());
        let here = axis.percent(now) / 100.0;
        Callback::from(move |event: KeyboardEvent| {
            // These steps are relative, because several keys can arrive before the next frame.
            let by = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => -SMALL,
                "ArrowRight" | "ArrowUp" => SMALL,
                "PageDown" => -LARGE,
                "PageUp" => LARGE,
                "Home" => i64::MIN,
                "End" => i64::MAX,
                key @ ("+" | "=" | "-" | "0") if !event.ctrl_key() && !event.meta_key() => {
                    event.prevent_default();
                    return turn(match key {
                        "-" => AxisChange::Wider(here),
                        "0" => AxisChange::Whole,
                        _ => AxisChange::Closer(here),
                    });
                }
                _ => return,
            };
            event.prevent_default();
            oninput.emit(Input::SeekBy(by));
        })
    };
    let button = |name: &'static str, face: Html, disabled: bool, change: AxisChange| {
        let turn = turn.clone();
        let onclick = Callback::from(move |_: MouseEvent| turn(change));
        html! { <button type="button" class="inside" aria-label={name} title={name} {disabled} {onclick}>{ face }</button> }
    };
    let here = axis.percent(now) / 100.0;
    let percent = px_percent(whole_steps(axis.percent(now)));
    html! {
        <div class="timeline">
            <div class="track" ref={track} {onpointerdown} {onpointermove} onpointerup={release.clone()} onpointercancel={release}>
                <Band {axis} chronicle={Rc::clone(&times.chronicle)} end={if times.playing { rounded(end) } else { end }} {width} untried={props.untried} is_recorded={props.is_recorded} />
                <div class="unknown" style={format!("scale:{} 1", hundredth(100.0 - whole_steps(axis.percent(end))))} />
                if now < end {
                    <div class="later" style={between(axis.percent(now), axis.percent(end))} />
                }
                <div
                    class="thumb"
                    id="time-slider"
                    style={format!("translate:{percent}cqi")}
                    role="slider"
                    tabindex="0"
                    aria-label="Moment"
                    aria-orientation="horizontal"
                    aria-valuemin="0"
                    aria-valuemax={(end.as_micros() / 1_000).to_string()}
                    aria-valuenow={(now.as_micros() / 1_000).to_string()}
                    aria-valuetext={format!("{} of {}", seconds(now), seconds(end))}
                    {onkeydown}
                />
            </div>
            <div class="zoom" role="group" aria-label="Zoom">
                { button("Show less time", html! { "+" }, false, AxisChange::Closer(here)) }
                { button("Show more time", html! { "−" }, axis == whole, AxisChange::Wider(here)) }
            </div>
            <Notes {axis} chronicle={Rc::clone(&times.chronicle)} {width} parting={times.parting} {oninput} />
            <Ticks {axis} />
            if !times.branches.lanes.is_empty() {
                <Lanes {axis} branches={Rc::clone(&times.branches)} {oninput} />
            }
        </div>
    }
}

/// Returns the change for the wheel: zooms around the pointer, or moves along with the Shift key or a sideways wheel.
fn wheel(track: &Element, event: &WheelEvent) -> AxisChange {
    let rect = track.get_bounding_client_rect();
    let part = (f64::from(event.client_x()) - rect.x()) / rect.width().max(1.0);
    let (dx, dy) = (event.delta_x(), event.delta_y());
    if event.shift_key() || dx.abs() > dy.abs() {
        let along = if dx == 0.0 { dy } else { dx };
        return AxisChange::Along(along.signum() * 0.1);
    }
    if dy < 0.0 { AxisChange::Closer(part) } else { AxisChange::Wider(part) }
}

/// Returns the distance of two fingers.
fn apart(fingers: &[(i32, f64)]) -> f64 {
    match fingers {
        [(_, one), (_, other), ..] => (one - other).abs().max(12.0),
        _ => 1.0,
    }
}

/// Returns the position of the pointer on the track, as a part of its length.
fn part(track: &NodeRef, event: &PointerEvent) -> Option<f64> {
    let rect = track.cast::<Element>()?.get_bounding_client_rect();
    (rect.width() > 0.0).then(|| (f64::from(event.client_x()) - rect.x()) / rect.width())
}

/// Rounds a percentage to about one pixel. Smaller moves are invisible, and would cost time in every frame.
fn whole_steps(percent: f64) -> f64 {
    (percent * 10.0).round() / 10.0
}

/// Returns the hundredth part of a percentage, with five decimals.
fn hundredth(percent: f64) -> String {
    let units = (percent * 1_000.0).round() as u64;
    format!("{}.{:05}", units / 100_000, units % 100_000)
}

/// Returns the style that clips a cover to a part of the track. Unlike a new width, clipping needs no new layout.
fn between(from: f64, to: f64) -> String {
    format!("clip-path:inset(0 {}% 0 {}%)", px_percent(100.0 - to), px_percent(from))
}

/// Formats a percentage with three decimals. Formatting it as a float would make the program larger.
pub(crate) fn px_percent(percent: f64) -> String {
    let thousandths = (percent * 1_000.0).round() as u64;
    format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000)
}

#[derive(Properties, PartialEq)]
struct TicksProps {
    axis: Axis,
}

#[component]
fn Ticks(props: &TicksProps) -> Html {
    let axis = props.axis;
    let ticks = axis.ticks().map(|at| {
        let style = format!("left:{}%", px_percent(axis.percent(at)));
        html! { <span key={at.as_micros()} class="tick" {style}>{ axis.label(at) }</span> }
    });
    html! { <div class="ticks" aria-hidden="true">{ for ticks }</div> }
}

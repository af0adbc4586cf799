//! The servers over time. People move through it, zoom, and read the log lines of the chosen moment.

use std::rc::Rc;

use raftarium_observe::Moment;
use raftarium_readers::logs::Report;
use web_sys::{Element, KeyboardEvent, PointerEvent, WheelEvent};
use yew::prelude::*;

use crate::browser::size::use_size;
use crate::yours::details::quotes;
use crate::yours::picture::ReportDrawing;
use crate::yours::window::Window;

/// The number of log lines around the chosen moment.
const LINES: usize = 24;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) report: Rc<Report>,
    /// The place of the chosen incident.
    pub(super) chosen: usize,
    /// All the time of the report.
    pub(super) all: Window,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.report, &other.report) && self.chosen == other.chosen
    }
}

#[component]
pub(super) fn Lanes(props: &Props) -> Html {
    let (report, all) = (&props.report, props.all);
    let chosen = report.incidents.get(props.chosen);
    let first = chosen.map_or(all, |incident| all.around(incident));
    let window = use_state_eq(|| first);
    {
        let window = window.setter();
        use_effect_with(first, move |first| window.set(*first));
    }
    let reads = use_state_eq(|| false);
    let shown = *window;
    let node = use_node_ref();
    let size = use_size(node.clone());
    let set = {
        let window = window.setter();
        move |next: Window| window.set(next)
    };
    let jump = {
        let (report, set) = (Rc::clone(report), set.clone());
        move |forward: bool| {
            let starts = report.incidents.iter().map(|incident| all.ends(incident.from, incident.to).0.0 as f64);
            let next = if forward {
                starts.filter(|start| *start > shown.at + 1.0).min_by(f64::total_cmp)
            } else {
                starts.filter(|start| *start < shown.at - 1.0).max_by(f64::total_cmp)
            };
            if let Some(next) = next {
                set(shown.towards(next, all));
            }
        }
    };
    let onkeydown = {
        let set = set.clone();
        Callback::from(move |event: KeyboardEvent| {
            let step = (shown.to - shown.from) / 50.0;
            match event.key().as_str() {
                "ArrowLeft" => set(shown.towards(shown.at - step, all)),
                "ArrowRight" => set(shown.towards(shown.at + step, all)),
                "Home" => set(shown.towards(all.from, all)),
                "End" => set(shown.towards(all.to, all)),
                "PageUp" | "[" => jump(false),
                "PageDown" | "]" => jump(true),
                "+" | "=" => set(shown.zoomed(0.5, all)),
                "-" => set(shown.zoomed(2.0, all)),
                _ => return,
            }
            event.prevent_default();
        })
    };
    // A drag moves the picture, and a click chooses a moment.
    let drag = use_mut_ref(|| None::<(f64, Window, bool)>);
    let onpointerdown = {
        let drag = Rc::clone(&drag);
        Callback::from(move |event: PointerEvent| {
            let _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            *drag.borrow_mut() = Some((f64::from(event.client_x()), shown, false));
        })
    };
    let width = {
        let node = node.clone();
        move || node.cast::<Element>().map_or(1.0, |element| element.get_bounding_client_rect().width().max(1.0))
    };
    let onpointermove = {
        let (drag, set, width) = (Rc::clone(&drag), set.clone(), width.clone());
        Callback::from(move |event: PointerEvent| {
            let mut drag = drag.borrow_mut();
            let Some((start, before, moved)) = drag.as_mut() else { return };
            let by = f64::from(event.client_x()) - *start;
            *moved |= by.abs() > 4.0;
            if *moved {
                let length = before.to - before.from;
                let from = (before.from - by / width() * length).clamp(all.from, (all.to - length).max(all.from));
                // The chosen moment stays in the picture, and so do its lines.
                set(Window { from, to: from + length, at: before.at.clamp(from, from + length) });
            }
        })
    };
    let onpointerup = {
        let (set, node, reads) = (set.clone(), node.clone(), reads.setter());
        Callback::from(move |event: PointerEvent| {
            let Some((_, before, moved)) = drag.borrow_mut().take() else { return };
            let left = node.cast::<Element>().map_or(0.0, |element| element.get_bounding_client_rect().left());
            if !moved {
                let part = (f64::from(event.client_x()) - left) / width();
                set(before.towards(before.from + part * (before.to - before.from), all));
                reads.set(true);
            }
        })
    };
    let onwheel = {
        let set = set.clone();
        Callback::from(move |event: WheelEvent| {
            // Without a key, the wheel scrolls the page.
            if event.ctrl_key() || event.meta_key() {
                event.prevent_default();
                set(shown.zoomed(if event.delta_y() > 0.0 { 1.25 } else { 0.8 }, all));
            }
        })
    };
    let act = |next: Window| {
        let set = set.clone();
        Callback::from(move |_: MouseEvent| set(next))
    };
    let ontoggle = {
        let reads = reads.setter();
        Callback::from(move |event: Event| reads.set(event.target_unchecked_into::<Element>().has_attribute("open")))
    };
    let moment = Moment(shown.at as i64);
    let picture = ReportDrawing { report, chosen, window: shown, all, width: size.map_or(1_000.0, |size| size.width) };
    html! {
        <section class="lanes" aria-label="Servers over time">
            <div class="picture">
                { picture.names() }
                <div
                    class="time"
                    ref={node}
                    role="slider"
                    tabindex="0"
                    aria-label="Moment. Page up and page down go to the incidents, plus and minus zoom"
                    aria-valuemin="0"
                    aria-valuemax="100"
                    aria-valuenow={format!("{:.0}", (shown.at - all.from) / (all.to - all.from) * 100.0)}
                    aria-valuetext={picture.said(moment)}
                    {onkeydown}
                    {onpointerdown}
                    {onpointermove}
                    {onpointerup}
                    {onwheel}
                >
                    { picture.lanes() }
                    <div class="cursor" style={format!("left:{:.2}%", shown.place(moment).min(99.7))} />
                </div>
            </div>
            <div class="under">
                { picture.legend() }
                <div class="steer">
                    <button type="button" class="button square" aria-label="Zoom out" onclick={act(shown.zoomed(2.0, all))}>{ "−" }</button>
                    <button type="button" class="button square" aria-label="Zoom in" onclick={act(shown.zoomed(0.5, all))}>{ "+" }</button>
                    <button type="button" class="button" onclick={act(Window { at: shown.at, ..all })}>{ "All" }</button>
                </div>
            </div>
            <details open={*reads} {ontoggle}>
                <summary>{ format!("Log lines around {}", moment.clock()) }</summary>
                <div class="near" role="region" tabindex="0" aria-label="Log lines around the moment">{ near(report, moment) }</div>
            </details>
        </section>
    }
}

/// Returns the lines around a moment.
fn near(report: &Report, at: Moment) -> Html {
    let after = report.events.partition_point(|event| event.line.at < at);
    let start = after.saturating_sub(LINES / 3).min(report.events.len().saturating_sub(LINES));
    quotes(report, &Vec::from_iter(report.events.iter().skip(start).take(LINES).map(|event| &event.line)))
}

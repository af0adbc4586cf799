//! The panel of the logs: its size, its scroll position, and its input.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::{LogIndex, NodeId};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser::shape::shape;
use crate::browser::size::use_size;
use crate::browser::{IN_BROWSER, element, focus, window};
use crate::facts::numbering::Numbering;
use crate::facts::overwritten::Overwritten;
use crate::facts::progress::EXAM;
use crate::picture::logs::cell;
use crate::picture::logs::grid::{
    Extent, Frame, Grid, LAPTOP, Metrics, Scroll, Setting, Space, first_in_question, last_index,
};
use crate::picture::logs::legend::legend;
use crate::picture::logs::marks::Marks;
use crate::picture::logs::rows::Rows;
use crate::state::learn::lesson::Taught;
use crate::state::{Entry, PanelAction, Selection, Side, latest, use_dispatch, use_side};
use crate::widgets::geometry::Size;

/// The width of a thin scroll bar, rounded up.
const SCROLL_BAR: f64 = 10.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) view: Rc<View>,
    pub(super) selection: Selection,
    pub(super) gone: Rc<Vec<Overwritten>>,
    pub(super) marks: Marks,
    pub(super) setting: Setting,
}

#[component]
pub(super) fn Table(props: &Props) -> Html {
    let (dispatch, side, redraw) = (use_dispatch(), use_side(), use_force_update());
    let node = use_node_ref();
    let outer = use_size(node.clone()).unwrap_or(Size { width: 540.0, height: 260.0 });
    let window_width = *use_memo(outer, |_| window_width());
    let scroll = use_mut_ref(Scroll::default);
    let current = use_state_eq(|| Entry { server: NodeId(1), index: LogIndex(1) });
    // The entry that was reached with the arrow keys. It gets the focus after it is rendered.
    let wanted = use_mut_ref(|| None::<Entry>);

    let view = &props.view;
    let state = latest();
    let taught = state.place.lesson();
    let is_exercise = taught.is_some_and(|taught| taught.number() >= EXAM || taught.own.is_some());
    let setting = if is_exercise { Setting::Exercise } else { props.setting };
    let metrics = Metrics::of(view, setting, Space { window: window_width, frame: outer }, shape());
    let has_bar = metrics.head + view.servers.len() as f64 * metrics.row > outer.height + 1.0;
    let size = Size { width: outer.width - if has_bar { SCROLL_BAR } else { 0.0 }, ..outer };
    let selected = match props.selection {
        Selection::Entry(entry) => Some(entry),
        Selection::Nothing | Selection::Server(_) | Selection::Link(..) | Selection::Packet(_) => None,
    };
    let (fitting, last) = (metrics.columns_in(size.width), last_index(view));

    // Each beat finds its own entries, wherever the reader has scrolled before.
    let beat = taught.and_then(Taught::shown).filter(|_| last > fitting);
    let subject = beat.and_then(|beat| first_in_question(beat, view));
    use_memo(beat.map(|beat| (beat.from, subject, fitting)), |_| scroll.borrow_mut().follow());
    let extent = Extent { fitting, last, selected: selected.map(|entry| entry.index.0).or(subject) };
    scroll.borrow_mut().fit(extent);

    let frame = Frame { metrics, scroll: *scroll.borrow(), size };
    let hidden = frame.scroll.hidden;
    let grid = Grid::new(view, frame, &props.marks, &props.gone, props.selection.server());
    let reachable = Some(*current)
        .filter(|entry| grid.has(entry.server, entry.index))
        .or_else(|| grid.first().map(|(server, index)| Entry { server, index }));

    // Even reading the position costs the browser a new layout, so this happens only after a change.
    use_effect_with((node.clone(), hidden, metrics.column, outer.width), |(node, hidden, column, _)| {
        if let Some(frame) = node.cast::<Element>().filter(|frame| hidden_in(frame, *column) != *hidden) {
            frame.set_scroll_left((*hidden as f64 * column) as i32);
        }
    });
    let place = selected.map(|entry| Numbering::of(view).place(entry.server));
    use_effect_with((node.clone(), place), move |(node, place)| {
        if let (Some(frame), Some(place)) = (node.cast::<Element>(), place) {
            uncover_row(&frame, metrics, *place);
        }
    });
    use_effect({
        let wanted = Rc::clone(&wanted);
        move || {
            let place = *wanted.borrow();
            if let Some(id) = place.map(|place| side.id(&cell::id(place))).filter(|id| element(id).is_some()) {
                focus(&id);
                *wanted.borrow_mut() = None;
            }
        }
    });

    let onscroll = {
        let (node, scroll, redraw) = (node.clone(), Rc::clone(&scroll), redraw.clone());
        Callback::from(move |_: Event| {
            // With another width, a panel has opened or closed beside the logs, and nobody has scrolled.
            let is_same = |frame: &HtmlElement| (f64::from(frame.offset_width()) - outer.width).abs() <= 2.0;
            let Some(frame) = node.cast::<HtmlElement>().filter(is_same) else { return };

            let mut moved = *scroll.borrow();
            moved.above = (f64::from(frame.scroll_top()) / metrics.row) as usize;
            let hidden = hidden_in(&frame, metrics.column);
            if hidden != moved.hidden {
                moved.move_to(hidden);
            }
            if scroll.replace(moved) != moved {
                redraw.force_update();
            }
        })
    };
    let onclick = {
        let current = current.setter();
        Callback::from(move |event: MouseEvent| {
            if let Some(entry) = pressed(&event) {
                current.set(entry);
                dispatch.emit(PanelAction::Select(Selection::Entry(entry)).into());
            }
        })
    };
    let onkeydown = {
        let (node, view, scroll, redraw) = (node.clone(), Rc::clone(view), Rc::clone(&scroll), redraw.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(to) = pressed(&event).and_then(|from| step(&view, from, &event.key())) else { return };
            event.prevent_default();
            *wanted.borrow_mut() = Some(to);
            scroll.borrow_mut().show(to.index.0);
            if let Some(frame) = node.cast::<Element>() {
                uncover_row(&frame, metrics, Numbering::of(&view).place(to.server));
            }
            current.set(to);
            redraw.force_update();
        })
    };
    let to_newest = Callback::from(move |_: MouseEvent| {
        scroll.borrow_mut().show(last);
        redraw.force_update();
    });

    let legend = legend(&grid);
    let class = classes!(
        "scroll",
        (extent.overflow() == 0).then_some("whole"),
        (hidden > 0).then_some("skips"),
        metrics.is_flat().then_some("flat"),
    );
    html! {
        <section
            class={classes!("panel", "log", side.class())}
            id={side.id("log")}
            style={setting.is_framed().then(|| format!("--logs:{}", view.servers.len()))}
            aria-labelledby={side.id("log-title")}
        >
            <h2 class={(side == Side::Only).then_some("unseen")} id={side.id("log-title")}>{ side.title("Log") }</h2>
            <div
                {class}
                ref={node}
                tabindex="0"
                role="region"
                aria-label={side.name("Log entries")}
                {onscroll}
                {onclick}
                {onkeydown}
            >
                <Rows {grid} {selected} {reachable} {hidden} {extent} />
            </div>
            <div class="below">
                { legend }
                if hidden < extent.overflow() {
                    <button type="button" class="button small" onclick={to_newest}>
                        { format!("Go to entry {last}") }
                    </button>
                }
            </div>
        </section>
    }
}

fn window_width() -> f64 {
    IN_BROWSER.then(|| window().inner_width().ok()?.as_f64()).flatten().unwrap_or(LAPTOP)
}

/// Returns the number of columns that have mostly scrolled out of a frame.
fn hidden_in(frame: &Element, column: f64) -> u64 {
    (f64::from(frame.scroll_left()) / column + 0.5) as u64
}

/// Scrolls as little as possible to show the row at `place`.
fn uncover_row(frame: &Element, metrics: Metrics, place: usize) {
    let top = place as f64 * metrics.row;
    let least = top + metrics.row + metrics.head - f64::from(frame.client_height());
    frame.set_scroll_top(f64::from(frame.scroll_top()).max(least).min(top) as i32);
}

/// Returns the entry whose cell an event came from.
fn pressed(event: &Event) -> Option<Entry> {
    let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
    cell::entry(Side::without(&button.id()))
}

/// Returns the entry that a key leads to. `None` if there is no entry there.
fn step(view: &View, from: Entry, key: &str) -> Option<Entry> {
    let at = Numbering::of(view).place(from.server);
    let (row, index) = match key {
        "ArrowRight" => (at, from.index.0 + 1),
        "ArrowLeft" => (at, from.index.0.saturating_sub(1)),
        "ArrowDown" => (at + 1, from.index.0),
        "ArrowUp" => (at.checked_sub(1)?, from.index.0),
        "Home" => (at, 0),
        "End" => (at, u64::MAX),
        _ => return None,
    };
    let server = view.servers.get(row)?;
    let (first, last) = (server.log.first()?.id.index.0, server.log.last()?.id.index.0);
    let index = if matches!(key, "Home" | "End") { index.clamp(first, last) } else { index };
    (first..=last).contains(&index).then_some(Entry { server: server.id, index: LogIndex(index) })
}

//! The panel of the logs: its size, its scroll position, and its input.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::{LogIndex, NodeId};
use raftarium_sim::gallery::Beat;
use raftarium_sim::notation::first_in_repair;
use raftarium_sim::notation::{Button, Mark, Picture, last_marked};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::data_column::Need;
use super::marks::Marks;
use super::metrics::{Metrics, Setting};
use super::row_ends;
use super::scene::{Detail, LogSource};
use super::subject::{first_in_question, nearest_to_leader};
use super::window::{Extent, Scroll};
use crate::browser::size::use_size;
use crate::browser::{element, focus};
use crate::facts::names;
use crate::facts::numbering::Numbering;
use crate::picture::logs::{Excerpt, KeyPress, LogTable, Spot, legend};
use crate::picture::primer::{Concept, Primer};
use crate::picture::use_side;
use crate::picture::words::Word;
use crate::state::learn::attack::ledger::Ledger;
use crate::state::{Dispatch, LogCell, PanelAction, Selection, Side, Table, use_dispatch};
use crate::widgets::geometry::Size;
use raftarium_sim::notation::cluster::last_index;

/// The width of a thin scroll bar, rounded up.
const SCROLL_BAR: f64 = 10.0;
/// The size before the frame is measured, as in the opening view.
const OPENING: Size = Size { width: 620.0, height: 400.0 };

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) view: Rc<View>,
    pub(super) selection: Selection,
    pub(super) marks: Rc<Marks>,
    pub(super) setting: Setting,
    pub(super) detail: Detail,
    pub(super) data: Need,
    /// The displayed part of a lesson.
    pub(super) beat: Option<Beat>,
    pub(super) ledger: Option<Rc<Ledger>>,
}

#[component]
pub(super) fn Panel(props: &Props) -> Html {
    let (dispatch, side, redraw) = (use_dispatch(), use_side(), use_force_update());
    let node = use_node_ref();
    let outer = use_size(node.clone()).unwrap_or(OPENING);
    let scroll = use_mut_ref(Scroll::default);
    let current = use_state_eq(|| Spot { server: 1, index: Some(LogIndex(1)) });
    // The entry that was reached with the arrow keys. It gets the focus after it is rendered.
    let wanted = use_mut_ref(|| None::<Spot>);

    let view = &props.view;
    let setting = props.setting;
    let ledger = props.ledger.as_deref();
    let rows = view.servers.len() + usize::from(ledger.is_some());
    let metrics = Metrics::of(view, rows, setting, outer, &props.marks.data, props.data);
    let has_bar = metrics.head + rows as f64 * metrics.row > outer.height + 1.0;
    let size = Size { width: outer.width - if has_bar { SCROLL_BAR } else { 0.0 }, ..outer };
    let selected = match props.selection {
        Selection::Entry(entry) => Some(entry),
        Selection::Nothing | Selection::Server(_) | Selection::Link(..) | Selection::Packet(_) => None,
    };
    let (fitting, last) = (metrics.columns_in(size.width), last_index(view));

    // Each beat finds its own entries, wherever the reader has scrolled before.
    let beat = if last > fitting { props.beat.as_ref() } else { None };
    let subject = beat.and_then(|beat| first_in_question(beat, view, fitting));
    let subject = subject.or_else(|| Some(ledger?.subject?.0));
    let repairs = &props.marks.repairs;
    let in_repair =
        if subject.is_none() && selected.is_none() { first_in_repair(repairs, view, fitting) } else { None };
    use_memo(beat.map(|beat| (beat.from, subject, fitting)), |_| scroll.borrow_mut().follow());
    use_memo(in_repair, |_| scroll.borrow_mut().follow_unless_left());

    // A pin or a deleted entry can lie after the longest log.
    let reach =
        repairs.iter().map(|repair| last_marked(repair).max(repair.pin.map(|pin| pin.next).unwrap_or_default()).0);
    let selected_index = selected.map(|entry| entry.index.0).or(subject).or(in_repair);
    let extent = Extent { fitting, last: reach.fold(last, u64::max), selected: selected_index };
    scroll.borrow_mut().fit(extent);

    let hidden = scroll.borrow().hidden;
    let drawn = scroll.borrow().window(metrics, size.height, view.servers.len());
    let excerpt =
        Excerpt { rows_above: drawn.rows.start, rows_below: view.servers.len() - drawn.rows.end, last_index: last };

    let scene = LogSource { view, marks: &props.marks, detail: &props.detail, ledger, selection: props.selection };
    let mut picture = scene.picture(&drawn);
    row_ends::fit(&mut picture, &view.servers[drawn.rows], &props.detail, metrics, hidden, size.width);

    // The tour has no cards that a cell could open, and no words for the controls of long logs.
    let (primer, is_tour) = match &props.detail {
        Detail::Tour(primer) => (primer.clone(), true),
        Detail::Lab | Detail::Lesson(_) | Detail::Exam => (Primer::default(), false),
    };
    let name = |english: &str| if is_tour { primer.words.text(Word::Logs) } else { english }.to_owned();
    if !is_tour {
        add_buttons(&mut picture, *current);
    }
    if let Some(ledger) = ledger {
        picture.rows.insert(0, ledger.saved_row(&picture.columns, &primer.words));
    }

    // Even reading the position costs the browser a new layout, so this happens only after a change.
    use_effect_with((node.clone(), hidden, metrics.column, outer.width), |(node, hidden, column, _)| {
        if let Some(frame) = node.cast::<Element>().filter(|frame| hidden_in(frame, *column) != *hidden) {
            frame.set_scroll_left((*hidden as f64 * column) as i32);
        }
    });
    // Where the rows don't fit, a new leader's log comes into view, and so do a repaired log and a selected entry.
    let leader = names::leader(view).filter(|_| has_bar).map(|leader| leader.id);
    let place = |server| Numbering::of(view).place(server);
    use_visible_row(&node, metrics, leader.map(place));
    use_visible_row(&node, metrics, nearest_to_leader(repairs).filter(|_| has_bar).map(place));
    use_visible_row(&node, metrics, selected.map(|entry| place(entry.server)));
    use_effect({
        let wanted = Rc::clone(&wanted);
        move || {
            let place = *wanted.borrow();
            if let Some(id) = place.map(|place| place.id(&side.id(""))).filter(|id| element(id).is_some()) {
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
    let ondata = (setting == Setting::Lab).then(|| open_data(&dispatch, side));
    let onpress = {
        let current = current.setter();
        Callback::from(move |spot: Spot| {
            if let Some(entry) = entry_of(spot) {
                current.set(spot);
                dispatch.emit(PanelAction::Select(Selection::Entry(entry)).into());
            }
        })
    };
    let onkey = {
        let (node, view, scroll, redraw) = (node.clone(), Rc::clone(view), Rc::clone(&scroll), redraw.clone());
        Callback::from(move |KeyPress { spot, event }| {
            let Some(to) = entry_of(spot).and_then(|from| step(&view, from, &event.key())) else { return };
            event.prevent_default();

            let spot = Spot { server: to.server.0 as usize, index: Some(to.index) };
            *wanted.borrow_mut() = Some(spot);
            scroll.borrow_mut().show(to.index.0);
            if let Some(frame) = node.cast::<Element>() {
                uncover_row(&frame, metrics, Numbering::of(&view).place(to.server));
            }
            current.set(spot);
            redraw.force_update();
        })
    };
    let to_newest = Callback::from(move |_: MouseEvent| {
        scroll.borrow_mut().show(last);
        redraw.force_update();
    });

    let mut marks = picture.legend();
    marks.retain(|mark| *mark != Mark::Term || !metrics.names_terms());
    let legend = metrics.has_legend.then(|| legend(&marks));
    let has_labels = props.detail.names_pins() && picture.rows.iter().any(|row| !row.pins.is_empty());
    // With this width, the first visible column is whole at the end of the scroll bar.
    let beyond = extent.overflow() as f64 * metrics.column;
    let style = format!("width:calc(100% + {beyond}px);--frame:{}px;{}", size.width, metrics.style());
    let style = format!("{style};--term-name:{:?}", primer.words.text(Word::TermKey));
    let class = classes!(
        "scroll",
        (extent.overflow() == 0).then_some("whole"),
        (last == 0 && setting != Setting::Lab).then_some("unwritten"),
        (hidden > 0).then_some("skips"),
        metrics.is_flat().then_some("flat"),
        metrics.names_terms().then_some("named-terms"),
        (!primer.shows(Concept::EntryTerms)).then_some("no-terms"),
        (!metrics.has_words).then_some("terms-only"),
        metrics.has_named_pins().then_some("has-lanes"),
        (has_labels && metrics.has_named_pins()).then_some("named-pins"),
    );
    html! {
        <section
            class={classes!("panel", "log", side.class())}
            id={side.id("log")}
            style={format!("--logs:{rows}")}
            aria-labelledby={side.id("log-title")}
        >
            <h2 class={(side == Side::Only).then_some("unseen")} id={side.id("log-title")}>{ side.title(&name("Log")) }</h2>
            <div
                {class}
                ref={node}
                tabindex="0"
                // The tour has one name for the panel and its table, and two landmarks can't share a name.
                role={if is_tour { "group" } else { "region" }}
                aria-label={side.name(&name("Log entries"))}
                {onscroll}
            >
                <div class="table" {style}>
                    <LogTable
                        picture={Rc::new(picture)}
                        label={name("Logs: one row per server, one column per index")}
                        primer={primer.clone()}
                        ids={side.id("")}
                        {excerpt}
                        {onpress}
                        {onkey}
                        data_title={if is_tour { "" } else { "data" }}
                        {ondata}
                    />
                    { legend }
                </div>
            </div>
            <div class="below">
                if hidden + fitting < last && !is_tour {
                    <button type="button" class="button small" onclick={to_newest}>
                        { format!("Go to entry {last}") }
                    </button>
                }
            </div>
        </section>
    }
}

/// Scrolls to the row at `place` whenever that place changes.
#[hook]
fn use_visible_row(node: &NodeRef, metrics: Metrics, place: Option<usize>) {
    use_effect_with((node.clone(), place, metrics.row), move |(node, place, _)| {
        if let (Some(frame), Some(place)) = (node.cast::<Element>(), place) {
            uncover_row(&frame, metrics, *place);
        }
    });
}

/// Returns the callback that opens the table of all keys. In a comparison, that table shows one side.
fn open_data(dispatch: &Dispatch, side: Side) -> Callback<()> {
    let dispatch = dispatch.clone();
    Callback::from(move |()| {
        if side != Side::Only {
            dispatch.emit(PanelAction::LookInto(side).into());
        }
        dispatch.emit(PanelAction::ShowTable(Table::Data).into());
    })
}

/// Makes each entry a button. Tab stops at the `current` entry, or at the first one if that is not drawn.
fn add_buttons(picture: &mut Picture, current: Spot) {
    let mut tab_stop = None;
    for row in &mut picture.rows {
        for cell in row.cells.iter_mut().filter(|cell| cell.tile.is_some()) {
            let spot = Spot { server: row.number, index: Some(cell.index) };
            let button = cell.button.insert(Button::default());
            if tab_stop.is_none() || spot == current {
                tab_stop = Some(button);
            }
        }
    }
    if let Some(button) = tab_stop {
        button.is_tab_stop = true;
    }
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

fn entry_of(spot: Spot) -> Option<LogCell> {
    Some(LogCell { server: NodeId(spot.server as u64), index: spot.index? })
}

/// Returns the entry that a key leads to. `None` if there is no entry there.
fn step(view: &View, from: LogCell, key: &str) -> Option<LogCell> {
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
    (first..=last).contains(&index).then_some(LogCell { server: server.id, index: LogIndex(index) })
}

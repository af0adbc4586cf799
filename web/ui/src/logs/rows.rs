//! The table of the logs. Each row has its own layout, and is rendered only if it changes. In an HTML table, every new
//! entry would change the layout of all rows.

use std::rc::Rc;

use raftarium_sim::core::LogIndex;
use yew::prelude::*;

use crate::logs::cell::Place;
use crate::logs::grid::{Density, Grid, Metrics, Row, Snapshot};
use crate::state::{Entry, Side, use_side};
use crate::widgets::geometry::px;
use crate::widgets::{keyed, term};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) grid: Grid,
    pub(crate) selected: Option<Entry>,
    /// The only cell in the tab order.
    pub(crate) reachable: Option<Entry>,
    /// The last index that has scrolled out of sight, to the left.
    pub(crate) hidden: LogIndex,
}

/// The visible part of the table. Empty space replaces the other rows.
#[component]
pub(crate) fn Rows(props: &Props) -> Html {
    let side_of = use_side();
    let Grid { metrics, window, count, rows } = &props.grid;
    let width = metrics.left(window.last + 1);
    let Metrics { row, column, side, .. } = *metrics;
    let row_height = row;
    let style = format!("width:{}px;--row:{}px;--column:{}px;--side:{}px", px(width), px(row), px(column), px(side));
    let gap = |rows: usize| {
        let style = format!("height:{}px", px(rows as f64 * row));
        html! { if rows > 0 { <div class="gap" {style} /> } }
    };
    let density = match metrics.density {
        Density::Comfortable => None,
        Density::Dense => Some("dense"),
        Density::Lowest => Some("dense lowest"),
    };
    let index = |index: u64| {
        html! { <span key={index} role="columnheader" aria-colindex={(index + 1).to_string()} style={left(metrics, index)}>{ index }</span> }
    };
    let of = |entry: Option<Entry>, row: &Row| entry.filter(|entry| entry.server == row.id).map(|entry| entry.index);
    let lines = rows.iter().map(|row| {
        let (selected, reachable) = (of(props.selected, row), of(props.reachable, row));
        html! { <Line key={row.id.0} row={Rc::clone(row)} metrics={*metrics} first={*window.columns.start()} {selected} {reachable} /> }
    });
    html! {
        <div class={classes!("table", density)} {style}>
            <div class="names">
                { for rows.iter().enumerate().map(|(at, row)| name(side_of, row, (window.rows.start + at) as f64 * row_height, props.hidden)) }
            </div>
            <div
                role="table"
                aria-label="Logs: one row per server, one column per index"
                aria-rowcount={(count + 1).to_string()}
                aria-colcount={(window.last + 1).to_string()}
            >
                <div class="indexes" role="row" aria-rowindex="1">
                    <span class="servers" role="columnheader" aria-colindex="1"><span class="unseen">{ "Server" }</span></span>
                    { keyed(window.columns.clone().map(index)) }
                </div>
                { gap(window.rows.start) }
                { keyed(lines) }
                { gap(count - window.rows.end) }
            </div>
        </div>
    }
}

/// Returns the position of an index's column, as CSS.
fn left(metrics: &Metrics, index: u64) -> String {
    format!("left:{}px", px(metrics.left(index)))
}

#[derive(Properties, PartialEq)]
struct LineProps {
    row: Rc<Row>,
    metrics: Metrics,
    /// The first index in the table.
    first: u64,
    selected: Option<LogIndex>,
    reachable: Option<LogIndex>,
}

/// The log of one server.
#[component]
fn Line(props: &LineProps) -> Html {
    let side = use_side();
    let LineProps { row, metrics, first, selected, reachable } = props;
    let cells = row.cells.iter().filter(|cell| !cell.is_empty()).map(|one| {
        let this = Entry { server: row.id, index: LogIndex(one.index) };
        let (selected, reachable) = (*selected == Some(this.index), *reachable == Some(this.index));
        html! { <Place key={one.index} {side} {this} cell={one.clone()} left={metrics.left(one.index)} {selected} {reachable} /> }
    });
    html! {
        <div class="row" role="row" aria-rowindex={(row.id.0 + 1).to_string()} aria-owns={side.id(&header(row))}>
            if let Some(snapshot) = &row.snapshot {
                { block(row, snapshot, metrics, *first) }
            }
            { keyed(cells) }
        </div>
    }
}

/// Returns the id of the name of a row.
fn header(row: &Row) -> String {
    format!("row-{}", row.id.0)
}

/// The name of a server, at a distance from the top. All names stay visible together while the logs scroll sideways. If
/// each row kept its own name visible, the browser would need a layer for each.
fn name(side: Side, row: &Row, top: f64, hidden: LogIndex) -> Html {
    let progress = row.progress.map(|(matched, next)| format!("match {matched}, next {next}"));
    html! {
        <div key={row.id.0} class="whose" role="rowheader" aria-colindex="1" id={side.id(&header(row))} title={progress.clone()} style={format!("top:{}px", px(top))}>
            <span class="name">{ row.id.to_string() }</span>
            if row.role != "follower" {
                { " " }<span class="role">{ row.role }</span>
            }
            if (LogIndex(1)..=hidden).contains(&row.end) {
                { " " }<span class="behind">{ format!("ends at index {}", row.end) }</span>
            }
            if let Some(progress) = progress {
                <span class="unseen">{ progress }</span>
            }
        </div>
    }
}

/// The block in place of the entries in a snapshot: `snapshot …8`, or `…8` in a narrow block.
fn block(row: &Row, snapshot: &Snapshot, metrics: &Metrics, first: u64) -> Html {
    let name = format!("{} snapshot up to index {}, term {}", row.id, snapshot.index, snapshot.term);
    let columns = snapshot.columns;
    let style = format!("{};width:{}px", left(metrics, first), px(columns as f64 * metrics.column));
    html! {
        <div class={classes!("place", snapshot.commit.then_some("commit"))} role="cell" aria-colindex={(first + 1).to_string()} aria-colspan={columns.to_string()} {style}>
            <div class={classes!("snapshot", term::class(snapshot.term))} title={name.clone()}>
                <span aria-hidden="true">
                    if snapshot.columns > 1 {
                        { "snapshot " }
                    }
                    { format!("…{}", snapshot.index) }
                </span>
                <span class="unseen">{ name }</span>
            </div>
        </div>
    }
}

//! The table of the logs. Each row has its own layout, and is rendered only if it changes. In an HTML table, every new
//! entry would change the layout of all rows.

use std::ops::Range;
use std::rc::Rc;

use raftarium_sim::core::LogIndex;
use yew::prelude::*;

use crate::picture::logs::cell::Place;
use crate::picture::logs::grid::{Extent, Grid, Metrics, Row, Snapshot};
use crate::picture::logs::head::{Head, pips};
use crate::picture::logs::marks::Remark;
use crate::picture::logs::pins::Pins;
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
    pub(crate) hidden: u64,
    pub(crate) extent: Extent,
}

/// The visible part of the table. Empty space replaces the other rows.
#[component]
pub(crate) fn Rows(props: &Props) -> Html {
    let (side, pins) = (use_side(), use_context::<Pins>().unwrap_or_default());
    let Grid { metrics, window, count, tallies, fresh, rows } = &props.grid;
    let (metrics, first) = (*metrics, *window.columns.start());
    let Metrics { column, row, head, side: names, text, .. } = metrics;
    let sizes = format!("--row:{row}px;--column:{column}px;--head:{head}px;--side:{names}px;font-size:{text}px");
    // With this width, the first visible column is whole at the end of the scroll bar.
    let style = format!("width:calc(100% + {}px);{sizes}", props.extent.overflow() as f64 * column);
    let last = props.extent.last.max(props.extent.fitting);

    let gap = |rows: usize| {
        let style = format!("height:{}px", px(rows as f64 * row));
        html! { if rows > 0 { <div class="gap" {style} /> } }
    };
    let of = |entry: Option<Entry>, row: &Row| entry.filter(|entry| entry.server == row.id).map(|entry| entry.index);
    let lines = rows.iter().map(|row| {
        let (selected, reachable) = (of(props.selected, row), of(props.reachable, row));
        let fresh = fresh.clone();
        html! { <Line key={row.id.0} row={Rc::clone(row)} {metrics} {first} {fresh} {selected} {reachable} /> }
    });
    let names = window.rows.clone().zip(rows).map(|(at, one)| name(side, one, at as f64 * row, props.hidden));

    html! {
        <div class={classes!("table", pins.classes(metrics))} {style}>
            <div class="names">{ for names }</div>
            <div
                role="table"
                aria-label="Logs: one row per server, one column per index"
                aria-rowcount={(count + 1).to_string()}
                aria-colcount={(last + 1).to_string()}
            >
                <Head
                    {metrics}
                    {first}
                    tallies={Rc::clone(tallies)}
                    fresh={fresh.start.max(props.hidden + 1)..fresh.end}
                    {last}
                />
                { gap(window.rows.start) }
                { keyed(lines) }
                { gap(count - window.rows.end) }
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct LineProps {
    row: Rc<Row>,
    metrics: Metrics,
    /// The first index in the table.
    first: u64,
    /// The indexes that were committed a moment ago.
    fresh: Range<u64>,
    selected: Option<LogIndex>,
    reachable: Option<LogIndex>,
}

/// The log of one server.
#[component]
fn Line(props: &LineProps) -> Html {
    let (side, pins) = (use_side(), use_context::<Pins>().unwrap_or_default());
    let LineProps { row, metrics, first, fresh, selected, reachable } = props;
    let letters = metrics.letters_in(metrics.column);
    let cells = row.cells.iter().map(|one| {
        let this = Entry { server: row.id, index: LogIndex(one.index) };
        let (selected, reachable) = (*selected == Some(this.index), *reachable == Some(this.index));
        let fresh = fresh.contains(&one.index) && one.entry.as_ref().is_some_and(|entry| entry.committed);
        let (cell, is_plain) = (one.clone(), pins.is_exam);
        html! { <Place key={one.index} {side} {this} {cell} {letters} {fresh} {is_plain} {selected} {reachable} /> }
    });

    html! {
        <div
            class={classes!("row", row.chosen.then_some("chosen"))}
            style={format!("padding-left:{}px", px(metrics.left(*first)))}
            role="row"
            aria-rowindex={(row.id.0 + 1).to_string()}
            aria-owns={side.id(&header(row))}
        >
            if let Some(snapshot) = &row.snapshot {
                { block(row, snapshot, *metrics, *first) }
            }
            { keyed(cells) }
            { pins.of(row.id, *metrics) }
            if let Some(words) = &row.remark {
                { remark(words, *metrics, row.spare) }
            }
        </div>
    }
}

/// The words after a row: the longest form that fits into `spare` pixels. Screen readers always get the long one.
fn remark(remark: &Remark, metrics: Metrics, spare: f64) -> Html {
    /// The width of the pips, in letters.
    const PIPS: usize = 6;

    // Running text is narrower than the figures in a cell.
    let letters = metrics.letters_in(spare * 1.12).saturating_sub(if remark.tally.is_some() { PIPS } else { 0 });
    let visible = [&remark.long, &remark.short].into_iter().find(|words| words.chars().count() <= letters);
    let is_committed = remark.tally.as_ref().is_some_and(|tally| tally.committed);
    let kind = if remark.is_doomed { Some("doomed") } else { is_committed.then_some("committed") };

    html! {
        <div class={classes!("remark", kind)} role="cell" aria-label={remark.long.clone()}>
            if let Some(words) = visible {
                { remark.tally.as_ref().map(pips) }
                { words.clone() }
            }
        </div>
    }
}

/// Returns the id of the name of a row.
fn header(row: &Row) -> String {
    format!("row-{}", row.id.0)
}

/// The name of a server, at a distance from the top. All names stay visible together while the logs scroll sideways. If
/// each row kept its own name visible, the browser would need a layer for each.
fn name(side: Side, row: &Row, top: f64, hidden: u64) -> Html {
    let progress = row.progress.map(|(matched, next)| format!("match {matched}, next {next}"));
    html! {
        <div
            key={row.id.0}
            class="whose"
            role="rowheader"
            aria-colindex="1"
            id={side.id(&header(row))}
            title={progress.clone()}
            style={format!("top:{}px", px(top))}
        >
            <span class="name" translate="no">{ row.id.to_string() }</span>
            if row.role != "follower" {
                { " " }<span class={classes!("role", row.role)}>{ row.role }</span>
            }
            if (1..=hidden).contains(&row.end.0) {
                { " " }<span class="behind">{ format!("ends at index {}", row.end) }</span>
            }
            if let Some(progress) = progress {
                <span class="unseen">{ progress }</span>
            }
        </div>
    }
}

/// The block in place of the entries in a snapshot: `snapshot …8`, or `…8` in a narrow block.
fn block(row: &Row, snapshot: &Snapshot, metrics: Metrics, first: u64) -> Html {
    /// The length of the long form, with an index of three figures.
    const LETTERS: usize = 13;

    let name = format!("{} snapshot up to index {}, term {}", row.id, snapshot.index, snapshot.term);
    let columns = snapshot.columns;
    let width = columns as f64 * metrics.column;
    let class = classes!("place", snapshot.commit.then_some("commit"));
    html! {
        <div
            {class}
            role="cell"
            aria-colindex={(first + 1).to_string()}
            aria-colspan={columns.to_string()}
            style={format!("width:{}px", px(width))}
        >
            <div class={classes!("snapshot", term::class(snapshot.term))} title={name.clone()}>
                <span aria-hidden="true">
                    if metrics.letters_in(width) >= LETTERS {
                        { "snapshot " }
                    }
                    { format!("…{}", snapshot.index) }
                    if metrics.letters_in(width) >= 2 * LETTERS {
                        { format!(", term {}", snapshot.term) }
                    }
                </span>
                <span class="unseen">{ name }</span>
            </div>
        </div>
    }
}

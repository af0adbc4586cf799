//! The row of indexes. The copies of an entry add up below its index, and a label there marks its commit.

use std::ops::Range;
use std::rc::Rc;

use yew::prelude::*;

use crate::logs::grid::Metrics;
use crate::logs::marks::{Copies, Tally};
use crate::widgets::geometry::px;
use crate::widgets::{keyed, term};

/// The most pips that fit above a column. A larger majority is a bar.
pub(super) const PIPS_MAX: usize = 4;
/// The width of the label "committed", as a multiple of the size of the type.
const LABEL: f64 = 5.2;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) metrics: Metrics,
    /// The first index in the table.
    pub(super) first: u64,
    /// One item for each column.
    pub(super) tallies: Rc<[Option<Tally>]>,
    /// The visible indexes that were committed a moment ago.
    pub(super) fresh: Range<u64>,
    /// The last index of the table.
    pub(super) last: u64,
}

#[component]
pub(super) fn Head(props: &Props) -> Html {
    let indexes = (props.first..=props.last).zip(props.tallies.iter()).map(|(index, tally)| {
        let title = tally.as_ref().map(Tally::short);
        let waits = tally.as_ref().is_some_and(|tally| tally.majorities.is_empty() && !tally.committed);
        html! {
            <span key={index} role="columnheader" aria-colindex={(index + 1).to_string()} {title}>
                { index }
                if waits {
                    <span class="waits">{ "waits" }</span>
                } else {
                    { tally.as_ref().map(pips) }
                }
            </span>
        }
    });
    let skipped = props.metrics.left(props.first) - props.metrics.side;

    html! {
        <div class="indexes" role="row" aria-rowindex="1" style={format!("--skipped:{skipped}px")}>
            <span class="servers" role="columnheader" aria-colindex="1">
                <span class="unseen">{ "Server" }</span>
            </span>
            { keyed(indexes) }
            if !props.fresh.is_empty() {
                <b class="just" aria-hidden="true" style={label_place(props)}>{ "committed" }</b>
            }
        </div>
    }
}

/// Centres the label above its columns. At the end of the table, it covers the index before them as a whole.
fn label_place(Props { metrics, fresh, last, .. }: &Props) -> String {
    let (start, end) = (metrics.left(fresh.start), metrics.left(fresh.end));
    let beyond = (LABEL * metrics.text - (end - start)).max(0.0) / 2.0;
    let (left, right) =
        if fresh.end > *last && beyond > 0.0 { (start - metrics.column, end) } else { (start - beyond, end + beyond) };
    format!("left:{}px;width:{}px", px(left), px(right - left))
}

/// Shows one pip for each copy that an entry needs, and fills those that it has.
pub(super) fn pips(tally: &Tally) -> Html {
    let has_pips = matches!(tally.majorities[..], [only] if only.needed <= PIPS_MAX);
    let majority = |&Copies { saved, needed }: &Copies| {
        if has_pips {
            (0..needed).map(|pip| html! { <i class={(pip < saved).then_some("saved")} /> }).collect()
        } else {
            html! { <i style={format!("--saved:{}%", 100 * saved / needed)} /> }
        }
    };
    html! {
        <span class={classes!(if has_pips { "pips" } else { "bars" }, term::class(tally.term))} aria-hidden="true">
            { for tally.majorities.iter().map(majority) }
        </span>
    }
}

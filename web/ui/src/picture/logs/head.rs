//! The row of indexes. The copies of an entry add up below its index, and the index lights up at its commit.

use std::ops::Range;
use std::rc::Rc;

use yew::prelude::*;

use crate::picture::logs::grid::Metrics;
use crate::picture::logs::marks::{Copies, Tally};
use crate::widgets::{keyed, term};

/// The most pips that fit above a column. A larger majority is a bar.
pub(super) const PIPS_MAX: usize = 4;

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
                <span class={props.fresh.contains(&index).then_some("just")}>{ index }</span>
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
                <span class="unseen">{ "Server" }</span><span aria-hidden="true">{ "Logs" }</span>
            </span>
            { keyed(indexes) }
        </div>
    }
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

//! The row of indexes. The copies of an entry add up below its index, and the index lights up at its commit.

use raftarium_sim::notation::{Column, Copies};
use yew::prelude::*;

use crate::picture::words::{Word, Words};
use crate::widgets::keyed;

/// The most pips that fit above a column. A larger majority is a bar.
const PIPS_MAX: usize = 4;

/// Draws the row. An excerpt leaves room for the `skipped` columns before its first one.
pub(super) fn indexes(columns: &[Column], skipped: Option<u64>, words: &Words) -> Html {
    let indexes = columns.iter().enumerate().map(|(position, column)| {
        let follows_gap = position > 0 && columns[position - 1].index.next() != column.index;
        html! { <Index key={column.index.0} column={column.clone()} {follows_gap} /> }
    });
    let style = skipped.map(|skipped| format!("margin-right:calc({skipped} * var(--column))"));

    html! {
        <div class="indexes" role="row" aria-rowindex="1">
            <span class="index-title" role="columnheader" aria-colindex="1" {style}>
                <span class="unseen">{ words.text(Word::Server) }</span>
                <span aria-hidden="true">{ words.text(Word::Index) }</span>
            </span>
            { keyed(indexes) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    column: Column,
    follows_gap: bool,
}

#[component]
fn Index(Props { column, follows_gap }: &Props) -> Html {
    let class = follows_gap.then_some("after-gap");
    html! {
        <span {class} role="columnheader" aria-colindex={(column.index.0 + 1).to_string()}>
            <span class={column.is_just_committed.then_some("just")}>{ column.index.0 }</span>
            if column.waits {
                <span class="waits">{ "waits" }</span>
            } else if !column.copies.is_empty() {
                { count(&column.copies) }
            }
        </span>
    }
}

/// Shows one pip for each copy that an entry needs, and fills those that it has.
fn count(majorities: &[Copies]) -> Html {
    let counts =
        majorities.iter().map(|copies| format!("on {} of the {} disks that it needs", copies.saved, copies.needed));
    let title = Vec::from_iter(counts).join(" and ");

    match majorities {
        [only] if only.needed <= PIPS_MAX => {
            let pips = (0..only.needed).map(|pip| html! { <i class={(pip < only.saved).then_some("saved")} /> });
            html! { <span class="pips" {title} aria-hidden="true">{ for pips }</span> }
        }
        _ => html! { <span class="bars" {title} aria-hidden="true">{ for majorities.iter().map(bar) }</span> },
    }
}

fn bar(copies: &Copies) -> Html {
    html! { <i style={format!("--saved:{}%", 100 * copies.saved / copies.needed)} /> }
}

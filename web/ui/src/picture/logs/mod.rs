//! The one picture of logs on the page.
//!
//! Each place describes its logs as a [`Picture`], and [`LogTable`] draws it. `log-table.css` has the notation. The
//! style sheet of a place sets only the sizes `--row`, `--column`, `--head` and `--side`.
//!
//! Rows, cells and indexes are components whose properties are their own data, so a write redraws only the cells that
//! it changes. The table consists of `div`s, because in an HTML table each new entry changes the layout of all rows.
//!
//! Whether an entry is committed is a fact about the whole cluster, so it comes from the simulator
//! and not from one server. `<raft-cluster>` and Build draw the same notation with
//! `web/js/element/logs.js`.

mod button;
mod cell;
mod data;
mod head;
mod legend;
mod repair;
mod row;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use raftarium_sim::notation::Picture;
use yew::prelude::*;

pub(crate) use self::button::{Spot, as_button, legend_of_picks, verdict};
pub(crate) use self::cell::single_tile;
pub(crate) use self::legend::{legend, legend_on_paper};
use self::row::{Line, Name};
use crate::picture::primer::Primer;
use crate::widgets::keyed;

/// The position of a picture within logs that are too large to draw whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Excerpt {
    pub(crate) rows_above: usize,
    pub(crate) rows_below: usize,
    /// The last index of the whole table.
    pub(crate) last_index: u64,
}

/// A key that was pressed on a button of the table.
pub(crate) struct KeyPress {
    pub(crate) spot: Spot,
    pub(crate) event: KeyboardEvent,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) picture: Rc<Picture>,
    /// The accessible name.
    pub(crate) label: AttrValue,
    #[prop_or_default]
    pub(crate) primer: Primer,
    /// The prefix for the ids of names and cells. Only a table with callbacks or an excerpt needs ids.
    #[prop_or_default]
    pub(crate) ids: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) excerpt: Option<Excerpt>,
    #[prop_or_default]
    pub(crate) onpress: Callback<Spot>,
    #[prop_or_default]
    pub(crate) onkey: Callback<KeyPress>,
    /// The heading of the column of data.
    #[prop_or_default]
    pub(crate) data_title: &'static str,
    /// Makes that column a button.
    #[prop_or_default]
    pub(crate) ondata: Option<Callback<()>>,
}

/// A table with a row for each log and a column for each index.
#[component]
pub(crate) fn LogTable(props: &Props) -> Html {
    let Props { picture, ids, excerpt, primer, .. } = props;
    let onclick = props.onpress.filter_reform(|event: MouseEvent| Spot::of_event(&event));
    let onkeydown = props.onkey.filter_reform(|event: KeyboardEvent| {
        let spot = Spot::of_event(&event)?;
        Some(KeyPress { spot, event })
    });

    // An excerpt leaves room for the rows and columns that it doesn't draw.
    let above = excerpt.map_or(0, |excerpt| excerpt.rows_above);
    let below = excerpt.map_or(0, |excerpt| excerpt.rows_below);
    let skipped = excerpt.and(picture.columns.first()).map(|first| first.index.0 - 1);

    let lines = picture.rows.iter().zip(above..).map(|(row, position)| {
        html! { <Line key={row.number} row={row.clone()} ids={ids.clone()} primer={primer.clone()} {position} {skipped} /> }
    });

    html! {
        <div
            class="log-table"
            onclick={move |event| _ = onclick.emit(event)}
            onkeydown={move |event| _ = onkeydown.emit(event)}
        >
            if skipped.is_some() {
                { floating_names(props, above) }
            }
            if picture.rows.iter().any(|row| row.data.is_some()) {
                { data::column(&picture.rows, empty_rows(above), props.data_title, &primer.words, props.ondata.as_ref()) }
            }
            <div
                role="table"
                aria-label={&props.label}
                aria-rowcount={(1 + above + picture.rows.len() + below).to_string()}
                aria-colcount={excerpt.map(|excerpt| (excerpt.last_index + 1).to_string())}
            >
                { head::indexes(&picture.columns, skipped, &primer.words) }
                { empty_rows(above) }
                { keyed(lines) }
                { empty_rows(below) }
            </div>
        </div>
    }
}

/// Draws all names in one box, which stays visible while an excerpt scrolls. If each row kept its own name visible,
/// the browser would need a layer for each.
fn floating_names(props: &Props, rows_above: usize) -> Html {
    let names = props.picture.rows.iter().map(|row| {
        let name = row::name_of(row, props.ids.as_deref());
        html! { <Name key={row.number} ..name /> }
    });
    html! { <div class="names">{ empty_rows(rows_above) }{ keyed(names) }</div> }
}

fn empty_rows(count: usize) -> Html {
    html! {
        if count > 0 {
            <span style={format!("display:block;height:calc({count} * var(--row))")} />
        }
    }
}

//! A row of the table: the name, the snapshot, the cells, the pins and the remark.

use raftarium_sim::core::{LogIndex, Role};
use raftarium_sim::notation::{Button, Data, News, Owner, Pin, Remark, Row, Snapshot};
use yew::prelude::*;

use super::button::{Spot, as_button, verdict};
use super::cell::Place;
use super::repair;
use crate::picture::primer::Primer;
use crate::widgets::{keyed, term};

#[derive(Properties, PartialEq)]
pub(super) struct LineProps {
    pub(super) row: Row,
    pub(super) ids: Option<AttrValue>,
    pub(super) primer: Primer,
    /// The number of rows above this one.
    pub(super) position: usize,
    /// In an excerpt, the number of columns before the first one. The name then floats outside of the row.
    pub(super) skipped: Option<u64>,
}

#[component]
pub(super) fn Line(LineProps { row, ids, primer, position, skipped }: &LineProps) -> Html {
    let owner = AttrValue::from(row.name.clone());
    let cells = row.cells.iter().enumerate().map(|(column, cell)| {
        html! {
            <Place
                key={cell.index.0}
                cell={cell.clone()}
                owner={owner.clone()}
                server={row.number}
                ids={ids.clone()}
                primer={primer.clone()}
                is_commit_index={row.commit == Some(cell.index)}
                follows_gap={column > 0 && row.cells[column - 1].index.next() != cell.index}
            />
        }
    });

    let name = name_of(row, ids.as_deref());
    let floating_name = skipped.and(name.id.clone());
    let style = skipped.map(|skipped| format!("padding-left:{}", edge_after(skipped)));
    let class = classes!(
        "log-row",
        row.shows_applied.then_some("shows-applied"),
        row.begins_group.then_some("apart"),
        row.is_aside.then_some("is-aside"),
        repair::classes(row),
    );
    html! {
        <div {class} {style} role="row" aria-rowindex={(position + 2).to_string()} aria-owns={floating_name}>
            if skipped.is_none() {
                <Name ..name />
            }
            { row.snapshot.map(|snapshot| block(row, snapshot)) }
            { keyed(cells) }
            { keyed(row.pins.iter().map(|it| pin(*it, row))) }
            // Yew pairs children from the end, so a missing child here would recreate the cells.
            { row.grants_vote.map(|is_granted| if is_granted { vote("yes") } else { vote("no") }).unwrap_or_default() }
            { row.remark.as_ref().map(remark).unwrap_or_default() }
            { repair::marks(row, primer) }
            { row.data.as_ref().map(flow).unwrap_or_default() }
        </div>
    }
}

/// The part of a row that its header shows.
#[derive(Properties, PartialEq)]
pub(super) struct NameProps {
    id: Option<String>,
    name: String,
    facts: Vec<String>,
    owner: Option<Owner>,
    /// Whether an entry has just arrived. The name then lights up, together with its disc in the ring.
    is_lit: bool,
    pins: Vec<Pin>,
    hidden_end: Option<LogIndex>,
    has_changed: bool,
    button: Option<Button>,
}

pub(super) fn name_of(row: &Row, ids: Option<&str>) -> NameProps {
    NameProps {
        id: ids.map(|prefix| Spot { server: row.number, index: None }.id(prefix)),
        name: row.name.clone(),
        facts: row.facts.clone(),
        owner: row.owner,
        is_lit: row.cells.iter().any(|cell| cell.tile.as_ref().is_some_and(|tile| tile.news == Some(News::Arrived))),
        pins: row.pins.clone(),
        hidden_end: row.hidden_end,
        has_changed: row.has_changed,
        button: row.button,
    }
}

#[component]
pub(super) fn Name(props: &NameProps) -> Html {
    let pins = Vec::from_iter(props.pins.iter().map(|pin| match pin {
        Pin::Match(index) => format!("match {index}"),
        Pin::Next(index) => format!("next {index}"),
        Pin::Commit(index) => format!("commit {index}"),
    }));
    let spoken = pins.join(", ") + props.button.map_or("", verdict);
    let words = html! {
        <>
            <bdi class={props.owner.map(|owner| chip(owner, props.is_lit.then_some("lit")))} translate="no">{ &props.name }</bdi>
            { for props.facts.iter().map(|fact| html! { <>{ " " }<small>{ fact }</small></> }) }
            if let Some(end) = props.hidden_end {
                { " " }<span class="behind">{ format!("ends at index {end}") }</span>
            }
            if !spoken.is_empty() {
                <span class="unseen">{ spoken }</span>
            }
        </>
    };

    let class = classes!("owner", props.owner.map(|_| "has-disc"), props.has_changed.then_some("has-changed"));
    let Some(button) = props.button else {
        let class = classes!("whose", class);
        return html! { <div {class} id={props.id.clone()} role="rowheader" aria-colindex="1">{ words }</div> };
    };

    let mut element = as_button(button, class);
    if let Some(id) = &props.id {
        element.add_attribute("id", id.clone());
    }
    element.add_child(words);
    html! { <div class="whose" role="rowheader" aria-colindex="1">{ Html::from(element) }</div> }
}

/// Returns the classes that make a name look like a small disc of the ring.
fn chip(Owner { term, role }: Owner, lit: Option<&'static str>) -> Classes {
    let role = match role {
        None => Some("is-down"),
        Some(Role::Leader) => Some("leads"),
        Some(Role::Candidate | Role::PreCandidate) => Some("campaigns"),
        Some(Role::Follower) => None,
    };
    classes!("name-disc", term::class(term), role, lit)
}

/// Returns the distance from the start of a row to the end of this many columns, as CSS.
pub(super) fn edge_after(columns: u64) -> String {
    format!("calc(var(--side) + {columns} * var(--column))")
}

/// Draws the block in place of the entries in a snapshot.
fn block(row: &Row, snapshot: Snapshot) -> Html {
    let Snapshot { last, columns } = snapshot;
    let name = format!("{} snapshot up to index {}, term {}", row.name, last.index, last.term);
    let class = classes!("place", (row.commit == Some(last.index)).then_some("commit"));
    let style = format!("width:calc({columns} * var(--column))");

    html! {
        <div {class} {style} role="cell" aria-colspan={columns.to_string()}>
            <div class={classes!("snapshot", term::class(last.term))} title={name.clone()}>
                <span aria-hidden="true">{ snapshot.label() }</span>
                <span class="unseen">{ name }</span>
            </div>
        </div>
    }
}

/// Draws a pin at the border between two entries. `matchIndex` and `commitIndex` end there and `nextIndex` begins
/// there, so two pins of a row never overlap.
fn pin(pin: Pin, row: &Row) -> Html {
    let (name, value, columns_before) = match pin {
        Pin::Match(index) => ("matchIndex", index, index.0),
        Pin::Commit(index) => ("commitIndex", index, index.0),
        Pin::Next(index) => ("nextIndex", index, index.0.saturating_sub(1)),
    };
    let style = format!("--at:{}", edge_after(columns_before));
    let owner = row.repair.as_ref().and_then(|repair| repair.pin_owner).map(|owner| owner.to_string());
    let is_beyond = !row.cells.iter().any(|cell| cell.tile.is_some() && cell.index.0 >= columns_before);
    html! {
        <span key={name} class={classes!("pin", name, is_beyond.then_some("beyond-log"))} {style} translate="no" aria-hidden="true">
            <span data-owner={owner}>{ format!("{name} ") }</span><b>{ value.0 }</b>
        </span>
    }
}

/// Draws the line of the arrow from a log to its data. A crashed server applies nothing, so it has no arrow.
fn flow(data: &Data) -> Html {
    html! {
        if !data.is_down {
            <i class={classes!("flow", data.is_fresh().then_some("is-fresh"))} />
        }
    }
}

fn vote(answer: &'static str) -> Html {
    html! { <div class={classes!("answer-to-vote", answer)} role="cell">{ answer }</div> }
}

fn remark(remark: &Remark) -> Html {
    let class = classes!("remark", remark.is_result.then_some("is-result"));
    html! {
        <div {class} role="cell" aria-label={remark.text.clone()}>
            { remark.abridged.as_ref().unwrap_or(&remark.text) }
        </div>
    }
}

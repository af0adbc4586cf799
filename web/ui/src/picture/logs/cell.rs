//! A cell of the table: an entry with its term on top and its command below, as in Figure 6 of the paper.
//!
//! The style sheet draws the term and the marks from attributes, so an entry needs only two elements.

use raftarium_sim::notation::{Button, Cell, Commitment, Deleted, Mark, News, Tile};
use yew::prelude::*;
use yew::virtual_dom::VTag;

use super::button::{Spot, as_button, verdict};
use super::legend::class_of;
use crate::picture::primer::{Concept, Primer};
use crate::picture::words::{Word, Words};
use crate::widgets::term;

/// The marks of an entry, in the order in which its accessible name lists them.
const SPOKEN: [Mark; 10] = [
    Mark::Committed,
    Mark::NotCommitted,
    Mark::NotOnDisk,
    Mark::Applied,
    Mark::InSnapshot,
    Mark::Safe,
    Mark::Doomed,
    Mark::UnknownFate,
    Mark::Harm,
    Mark::Changed,
];
/// The other marks of an entry. The text beside the picture tells their meaning.
const SILENT: [Mark; 2] = [Mark::Unstated, Mark::Chosen];

/// The number of narrow letters that fit into every column.
const LETTERS_MIN: usize = 4;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) cell: Cell,
    /// The name and the number of the row.
    pub(super) owner: AttrValue,
    pub(super) server: usize,
    pub(super) ids: Option<AttrValue>,
    pub(super) primer: Primer,
    pub(super) is_commit_index: bool,
    /// Whether the table skips indexes before this one.
    pub(super) follows_gap: bool,
}

#[component]
pub(super) fn Place(props: &Props) -> Html {
    let cell = &props.cell;
    let class = classes!(
        "place",
        props.is_commit_index.then_some("commit"),
        props.follows_gap.then_some("after-gap"),
        cell.deleted.is_some().then_some("marked"),
        cell.tile.as_ref().is_some_and(|tile| tile.has_changed).then_some(class_of(Mark::Changed)),
    );
    html! {
        <div {class} role="cell" aria-colindex={(cell.index.0 + 1).to_string()}>
            { content(props) }
            { cell.deleted.as_ref().map(|entry| deleted(entry, &props.primer.words)) }
        </div>
    }
}

/// Draws an entry outside of a table.
pub(crate) fn single_tile(tile: &Tile) -> Html {
    tile_in(tile, "Entry", &Primer::default())
}

/// Like [`single_tile`], for a reader who may not know all concepts. `place` begins its label.
pub(super) fn tile_in(tile: &Tile, place: &str, primer: &Primer) -> Html {
    entry(tile, None, place, primer).into()
}

fn content(Props { cell, owner, server, ids, primer, .. }: &Props) -> Option<Html> {
    let mut element = match &cell.tile {
        Some(tile) => {
            let place = primer.words.fill(Word::Entry, &[("server", owner), ("index", &cell.index)]);
            entry(tile, cell.button, &place, primer)
        }
        None => plus(cell.button?, owner),
    };
    if let Some(prefix) = ids {
        element.add_attribute("id", Spot { server: *server, index: Some(cell.index) }.id(prefix));
    }
    Some(element.into())
}

fn entry(tile: &Tile, button: Option<Button>, place: &str, primer: &Primer) -> VTag {
    // The classes decide the look: the colour of the term, and a filled cell for a committed entry.
    let mut class = classes!("cell", term::class(tile.term));
    class.extend(SPOKEN.into_iter().chain(SILENT).filter(|mark| tile.has(*mark)).map(class_of));
    let is_bare = tile.command.is_empty() && has_term(tile, primer);
    class.push(is_bare.then_some("bare"));
    class.push((tile.commitment == Commitment::Receipt).then_some("is-receipt"));
    class.push(tile.news.map(|news| match news {
        News::Arrived => "just-arrived",
        News::Repaired => "just-repaired",
        News::Committed => "just-committed",
    }));

    // An entry that can be selected is a button. Either way, a screen reader hears its marks in its name.
    let mut element = if let Some(button) = button {
        as_button(button, class)
    } else {
        let mut image = VTag::new("span");
        image.add_attribute("class", class.to_string());
        image.add_attribute("role", "img");
        image
    };
    if has_term(tile, primer) {
        element.add_attribute("data-term", tile.term.to_string());
    }
    element.add_attribute("aria-label", accessible_name(tile, place, primer) + button.map_or("", verdict));

    // The style sheet writes the word "term" into this element, if the cell has room for it.
    if is_bare {
        element.add_child(html! { <small /> });
    }
    if let Some(note) = tile.note {
        element.add_child(html! { <mark>{ note }</mark> });
    }
    if !tile.command.is_empty() {
        element.add_attribute("title", tile.command.clone());
        element.add_child(command(tile));
    }
    element
}

/// No entry is from term 0, so a picture uses that number to leave the term out.
const fn has_term(tile: &Tile, primer: &Primer) -> bool {
    tile.term.0 > 0 && primer.shows(Concept::EntryTerms)
}

fn command(tile: &Tile) -> Html {
    let shown = tile.voters.as_ref().unwrap_or(&tile.command);
    if shown.len() <= LETTERS_MIN && tile.voters.is_none() && shown.bytes().all(is_narrow) {
        return html! { <span translate="no">{ shown }</span> };
    }

    // Shrinking and cutting a text costs time in every frame, so only long commands get this class.
    let style = format!("--length:{}", shown.chars().count());
    html! {
        <span class="cut" {style} translate="no" dir="auto" data-voters={tile.voters.clone()}>
            if tile.voters.is_none() {
                { shown }
            }
        </span>
    }
}

const fn is_narrow(letter: u8) -> bool {
    matches!(letter, b'0'..=b'9' | b'a'..=b'z' | b'=' | b'+' | b'-') && !matches!(letter, b'm' | b'w')
}

/// Returns a name such as `S1 index 3, x=1, term 2, committed, applied`.
fn accessible_name(tile: &Tile, place: &str, primer: &Primer) -> String {
    let words = &primer.words;
    let term = words.fill(Word::Term, &[("term", &tile.term)]);
    let mut parts = vec![place];
    if !tile.command.is_empty() {
        parts.push(&tile.command);
    }
    if has_term(tile, primer) {
        parts.push(&term);
    }
    parts.extend(tile.note);
    for mark in SPOKEN {
        if tile.has(mark) {
            parts.push(words.mark(mark));
        }
    }
    parts.join(", ")
}

fn plus(button: Button, owner: &str) -> VTag {
    let mut element = as_button(button, classes!("plus"));
    element.add_attribute("aria-label", format!("Add an entry to {owner}"));
    element.add_attribute("title", "Add an entry");
    element.add_child("+".into());
    element
}

fn deleted(deleted: &Deleted, words: &Words) -> Html {
    let class = classes!("gone", deleted.is_harmed.then_some(class_of(Mark::Harm)));
    let spoken = format!(" {}", words.mark(Mark::Deleted));
    html! {
        <del {class}><span translate="no">{ &deleted.text }</span><span class="unseen">{ spoken }</span></del>
    }
}

//! A cell in the table of the logs.

use raftarium_sim::core::{LogIndex, NodeId};
use yew::prelude::*;

use crate::logs::grid::{Cell, Shown};
use crate::state::{Entry, Side};
use crate::widgets::geometry::{px, px_hundredths};
use crate::widgets::term;

/// Longer texts may need two lines.
const LONG: usize = 14;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) side: Side,
    pub(crate) this: Entry,
    pub(crate) cell: Cell,
    /// The position of its column, in pixels.
    pub(crate) left: f64,
    pub(crate) selected: bool,
    pub(crate) reachable: bool,
}

/// Shows the entry at an index, the leader's markers for it, and an entry that was just deleted there.
#[component]
pub(crate) fn Place(props: &Props) -> Html {
    let Props { side, this, ref cell, left, selected, reachable } = *props;
    let style = format!("left:{}px", px(left));
    let gone = cell.gone.map(|(term, left)| {
        let class = classes!("gone", term.map_or("t0", term::class));
        let style = format!("--left:{}", px_hundredths(f64::from(left) / 8.0));
        html! { <span {class} {style} aria-hidden="true">{ term.map(|term| term.to_string()) }</span> }
    });
    html! {
        <div class={classes!("place", cell.commit.then_some("commit"))} role="cell" aria-colindex={(cell.index + 1).to_string()} {style}>
            { cell.entry.as_ref().map(|entry| button(side, this, entry, selected, reachable)) }
            if cell.matched {
                <span class="match" aria-hidden="true" />
            }
            if cell.next {
                <span class="next" aria-hidden="true" />
            }
            { gone }
        </div>
    }
}

fn button(side: Side, this: Entry, entry: &Shown, selected: bool, reachable: bool) -> Html {
    let class = classes!(
        "cell",
        term::class(entry.term),
        entry.committed.then_some("committed"),
        (!entry.durable).then_some("volatile"),
        entry.applied.then_some("applied"),
        entry.membership.then_some("membership"),
        (entry.words.chars().count() > LONG).then_some("long"),
        (!is_narrow(&entry.words)).then_some("cut"),
        selected.then_some("selected"),
        entry.words.is_empty().then_some("bare"),
    );
    let term = entry.term.to_string();
    html! {
        <button
            type="button"
            id={side.id(&id(this))}
            {class}
            data-term={term.clone()}
            tabindex={if reachable { "0" } else { "-1" }}
            title={if entry.words.is_empty() { format!("term {term}") } else { entry.words.clone() }}
            aria-label={name(this, entry)}
        >
            <span class="words">{ if entry.words.is_empty() { term } else { breakable(&entry.words) } }</span>
        </button>
    }
}

/// Whether a text certainly fits into its column. The others are cut, which costs time in every frame.
fn is_narrow(words: &str) -> bool {
    let narrow = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'l' | b'n'..=b'v' | b'x'..=b'z' | b'=' | b'-');
    words.len() <= LONG && words.bytes().all(narrow)
}

/// Allows a line break after the equals sign.
fn breakable(words: &str) -> String {
    words.replacen('=', "=\u{200b}", 1)
}

/// Returns the id of an entry's cell.
pub(crate) fn id(entry: Entry) -> String {
    format!("entry-{}-{}", entry.server.0, entry.index.0)
}

/// Returns the entry whose cell has this id.
pub(crate) fn entry(id: &str) -> Option<Entry> {
    let (server, index) = id.strip_prefix("entry-")?.split_once('-')?;
    Some(Entry { server: NodeId(server.parse().ok()?), index: LogIndex(index.parse().ok()?) })
}

/// `S1 index 3, x=1, term 2, committed, applied`.
fn name(this: Entry, entry: &Shown) -> String {
    let committed = if entry.committed { "committed" } else { "not committed" };
    let durable = if entry.durable { "" } else { ", not on disk yet" };
    let applied = if entry.applied { ", applied" } else { "" };
    let words = if entry.words.is_empty() { "no data" } else { &entry.words };
    format!("{} index {}, {words}, term {}, {committed}{durable}{applied}", this.server, this.index, entry.term)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_is_found_by_its_id() {
        let this = Entry { server: NodeId(51), index: LogIndex(1_234) };
        assert_eq!(entry(&id(this)), Some(this));
        for other in ["entry-1", "entry-x-1", "server-1", "entry-1-1-1", ""] {
            assert_eq!(entry(other), None, "{other}");
        }
    }
}

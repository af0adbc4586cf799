//! A cell in the table of the logs.

use raftarium_sim::core::{LogIndex, NodeId};
use yew::prelude::*;

use crate::picture::logs::grid::{Cell, Content, Shown};
use crate::state::{Entry, Side};
use crate::widgets::geometry::px_hundredths;
use crate::widgets::term;

/// The text of a no-op in a narrow cell.
const NOTHING: &str = "–";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) side: Side,
    pub(crate) this: Entry,
    pub(crate) cell: Cell,
    /// The number of letters that fit into it.
    pub(crate) letters: usize,
    /// Whether its entry was committed a moment ago.
    pub(crate) fresh: bool,
    /// Whether its name leaves out the progress of the entry, because the exam asks for it.
    pub(crate) is_plain: bool,
    pub(crate) selected: bool,
    pub(crate) reachable: bool,
}

/// Shows the entry at an index, the leader's markers for it, and an entry that was just deleted there.
#[component]
pub(crate) fn Place(props: &Props) -> Html {
    let cell = &props.cell;
    let gone = cell.gone.map(|(term, left)| {
        let class = classes!("gone", term.map_or("t0", term::class));
        let style = format!("--left:{}", px_hundredths(f64::from(left) / 8.0));
        html! { <span {class} {style} aria-hidden="true">{ term.map(|term| term.to_string()) }</span> }
    });
    let is_marked = cell.matched || cell.next || gone.is_some();
    let class = classes!(
        "place",
        cell.commit.then_some("commit"),
        is_marked.then_some("marked"),
        props.fresh.then_some("fresh")
    );

    html! {
        <div {class} role="cell" aria-colindex={(cell.index + 1).to_string()}>
            if let Some(entry) = &cell.entry {
                { button(props, entry) }
            }
            if cell.matched {
                <span class="match" aria-hidden="true" />
            }
            if cell.next {
                <span class="next" aria-hidden="true" />
            }
            { gone.unwrap_or_default() }
        </div>
    }
}

fn button(props: &Props, entry: &Shown) -> Html {
    let (term, words) = (entry.term.to_string(), entry.words.as_str());
    let fits = words.len() <= props.letters;
    let (kind, text, title) = match &entry.content {
        Content::Bare => (Some("bare"), term.as_str(), format!("term {term}")),
        Content::NoOp => {
            let title = "no-op: the empty entry with which a leader begins its term";
            (Some("no-op"), if fits { words } else { NOTHING }, title.to_owned())
        }
        Content::Members(_) if !fits => (Some("members"), "", words.to_owned()),
        Content::Members(_) | Content::Command => ((!fits).then_some("long"), words, words.to_owned()),
    };
    let text = if text != words || fits && is_narrow(words) {
        html! { text.to_owned() }
    } else {
        html! { <span class="cut">{ text.to_owned() }</span> }
    };

    // Like the term, the number of voters is drawn by the style sheet. The name of the cell lists the members.
    let count = if let Content::Members(count) = &entry.content { Some(count.clone()) } else { None };
    let class = classes!(
        "cell",
        term::class(entry.term),
        kind,
        entry.committed.then_some("committed"),
        (!entry.durable).then_some("volatile"),
        entry.applied.then_some("applied"),
        entry.doomed.then_some("doomed"),
        props.selected.then_some("selected"),
    );
    html! {
        <button
            type="button"
            id={props.side.id(&id(props.this))}
            {class}
            translate="no"
            data-term={term}
            data-count={count}
            tabindex={if props.reachable { "0" } else { "-1" }}
            {title}
            aria-label={name(props, entry)}
            aria-description={entry.doomed.then_some("can never commit")}
        >
            { text }
        </button>
    }
}

/// Whether a text has no wide letters. The others may need to be cut, which costs time in every frame.
fn is_narrow(words: &str) -> bool {
    words.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'l' | b'n'..=b'v' | b'x'..=b'z' | b'=' | b'-'))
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
fn name(props: &Props, entry: &Shown) -> String {
    let this = props.this;
    let committed = if entry.committed { "committed" } else { "not committed" };
    let durable = if entry.durable { "" } else { ", not on disk yet" };
    let applied = if entry.applied { ", applied" } else { "" };
    let words = if entry.words.is_empty() { "no data" } else { &entry.words };
    let name = format!("{} index {}, {words}, term {}", this.server, this.index, entry.term);

    if props.is_plain { name } else { format!("{name}, {committed}{durable}{applied}") }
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

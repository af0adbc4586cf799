//! The line below the ring that names its small marks. It shows only those of the current situation, so that it stays
//! one line.

use raftarium_sim::View;
use raftarium_sim::core::Role;
use yew::prelude::*;

use crate::facts::names;
use crate::picture::ring::disc::Badge;
use crate::picture::ring::packet::{CROSS, Shape};

/// A mark and its meaning.
struct Symbol {
    path: &'static str,
    class: &'static str,
    words: &'static str,
}

const fn symbol(path: &'static str, class: &'static str, words: &'static str) -> Symbol {
    Symbol { path, class, words }
}

const ELECTION: &[Symbol] = &[
    symbol(Shape::Diamond.path(), "solid", "asks for a vote"),
    symbol(Shape::Diamond.path(), "hollow", "vote"),
    symbol("M-4 7L4 -7", "mark", "majority"),
];
const REPLICATION: &[Symbol] = &[
    symbol(Shape::Speck.path(), "solid", "heartbeat"),
    symbol(Shape::Block.path(), "solid", "entries"),
    symbol(Shape::Disc.path(), "hollow", "reply"),
    symbol(Shape::Pill.path(), "request", "request"),
];
const CUTS: &[Symbol] = &[symbol(CROSS, "bad", "lost"), symbol(Badge::CutOff.path(), "bad round", "cut off")];

/// The facts that decide which marks need a name.
#[derive(Clone, Copy, Properties, PartialEq, Eq)]
pub(crate) struct Situation {
    is_electing: bool,
    has_cuts: bool,
}

impl Situation {
    pub(crate) fn of(view: &View) -> Self {
        let has_candidate = view.servers.iter().any(|server| server.role == Some(Role::Candidate));
        Self { is_electing: has_candidate || names::leader(view).is_none(), has_cuts: !view.cuts.is_empty() }
    }
}

/// The names of the marks, and a hint at the next thing to try.
#[component]
pub(crate) fn Key(situation: &Situation) -> Html {
    let messages = if situation.is_electing { ELECTION } else { REPLICATION };
    let symbols = messages.iter().chain(if situation.has_cuts { CUTS } else { &[] }).map(|symbol| {
        html! { <span><svg class={symbol.class} viewBox="-10 -10 20 20"><path d={symbol.path} /></svg>{ symbol.words }</span> }
    });

    html! {
        <p class="hint">
            <span class="symbols" aria-hidden="true">{ for symbols }</span>
            if situation.has_cuts {
                { "Clients still reach both sides of a partition." }
            } else {
                <span class="by-mouse">{ "Click a server or a link. Draw a line to split the network." }</span>
                <span class="by-finger">{ "Tap a server. Swipe sideways to split the network." }</span>
            }
        </p>
    }
}

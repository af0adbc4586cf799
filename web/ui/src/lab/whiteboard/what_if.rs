//! The panel "What if", which changes Raft's rules. It shows the rules of the text, and each control edits a line there.

use raftarium_sim::core::{Comparison, Mistake, Mistakes};
use raftarium_sim::whiteboard::changes::{self, BUGS, COMPARISONS, OMISSIONS, Omission};
use yew::prelude::*;

use super::finding::FINDING;
use super::shown::Shown;
use crate::browser::focus;
use crate::state::lab::whiteboard::BoardAction;
use crate::state::on;
use crate::widgets::choice::Choice;
use crate::widgets::keyed;

/// The id of the button that opens and closes the panel.
const WHAT_IF: &str = "what-if";
/// The id of the button "What goes wrong?".
pub(super) const SEARCH: &str = "what-goes-wrong";
/// The id of the button that lists the rules which can be left out.
const LEAVE_OUT: &str = "leave-out";
/// The sizes for a fresh start. Larger clusters show nothing new, and take much longer to search.
const SIZES: [usize; 3] = [3, 4, 5];

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
    pub(super) is_open: bool,
    pub(super) onopen: Callback<bool>,
}

#[component]
pub(super) fn WhatIf(Props { shown, is_open, onopen }: &Props) -> Html {
    let is_open = *is_open;
    let changes = shown.editor.board.changes;
    let servers = shown.editor.board.servers.len();
    let onchange = shown.dispatch.reform(|changes| BoardAction::ChangeRules(changes).into());
    let lists_all = use_state_eq(|| false);
    let onlist = use_callback(lists_all.setter(), |lists_all, setter| setter.set(lists_all));

    html! {
        <section class="card what-if" aria-label="What if">
            <h2>
                <button
                    id={WHAT_IF}
                    type="button"
                    aria-expanded={is_open.to_string()}
                    onclick={onopen.reform(move |_| !is_open)}
                >
                    { "What if …" }
                    <span>{ if is_open { "Hide" } else { "Change a rule of Raft" } }</span>
                </button>
            </h2>
            if is_open {
                <div class="changes" inert={shown.editor.error.is_some()}>
                    { votes(changes, servers, &onchange) }
                    { copies(changes, servers, &onchange) }
                    { comparison(changes, &onchange) }
                    { omissions(changes, &onchange, *lists_all, &onlist) }
                </div>
                <p class="clause muted">
                    { "Start with" }
                    { for SIZES.map(|size| empty_servers(shown, size)) }
                    { "empty servers" }
                </p>
                <div class="buttons">
                    { search_button(shown, onlist.clone()) }
                    if !changes.is_empty() && shown.editor.error.is_none() {
                        <button type="button" class="ask-why" onclick={onchange.reform(|_| reset())}>
                            { "Reset the rules" }
                        </button>
                    }
                </div>
            }
        </section>
    }
}

/// Returns Raft's own rules, and takes the focus from the button that disappears with the changes.
fn reset() -> Mistakes {
    focus(WHAT_IF);
    Mistakes::NONE
}

fn votes(changes: Mistakes, servers: usize, onchange: &Callback<Mistakes>) -> Html {
    let others = changes.without(Mistake::WinWithoutMajority);
    let onsize = onchange.reform(move |size| others.with_votes_to_win(size));
    html! {
        <p class="clause">
            { "a candidate needs" }
            { quorum("Votes to win", changes::votes_to_win(changes, servers), servers, &onsize) }
            { format!("of {servers} votes") }
        </p>
    }
}

fn copies(changes: Mistakes, servers: usize, onchange: &Callback<Mistakes>) -> Html {
    let others = changes.without(Mistake::CommitWithoutMajority);
    let onsize = onchange.reform(move |size| others.with_copies_to_commit(size));
    html! {
        <p class="clause">
            { "a commit needs" }
            { quorum("Copies to commit", changes::copies_to_commit(changes, servers), servers, &onsize) }
            { format!("of {servers} copies") }
        </p>
    }
}

/// Returns the choice of a quorum. It reports the majority as zero, which `Mistakes` takes for "unchanged".
fn quorum(label: &'static str, size: usize, servers: usize, onsize: &Callback<usize>) -> Html {
    let majority = servers / 2 + 1;
    let numbers = (1..=servers).map(|size| AttrValue::from(size.to_string()));
    let options = Vec::from_iter(numbers.map(|number| (number.clone(), number)));
    let onchoose = onsize.reform(move |value: String| match value.parse() {
        Ok(size) if size != majority => size,
        _ => 0,
    });

    let class = classes!((size != majority).then_some("is-changed"));
    let title = format!("Raft needs a majority, which is {majority}");
    html! { <Choice {label} {title} {class} value={size.to_string()} {options} {onchoose} /> }
}

fn comparison(changes: Mistakes, onchange: &Callback<Mistakes>) -> Html {
    let current = changes::comparison(changes);
    let value = COMPARISONS.iter().find(|(known, _)| *known == current).map_or("", |(_, words)| *words);
    let options = Vec::from(COMPARISONS.map(|(_, words)| (AttrValue::from(words), AttrValue::from(words))));
    let onchoose = onchange.reform(move |value: String| {
        let chosen = COMPARISONS.iter().find(|(_, words)| *words == value);
        chosen.map_or(changes, |(comparison, _)| changes.with_comparison(*comparison))
    });

    let class = classes!((current != Comparison::TermThenLength).then_some("is-changed"));
    html! {
        <p class="clause">
            { "voters compare" }
            <Choice label="Voters compare" {class} {value} {options} {onchoose} />
        </p>
    }
}

/// Returns the rules that are left out, and with `shows_all` the others that can be.
fn omissions(changes: Mistakes, onchange: &Callback<Mistakes>, shows_all: bool, onlist: &Callback<bool>) -> Html {
    // In the short list, a box disappears when it is cleared.
    let onchange = onchange.reform(move |changes| {
        if !shows_all {
            focus(LEAVE_OUT);
        }
        changes
    });
    let offered = OMISSIONS.iter().filter(|omission| shows_all || omission.is_in(changes));
    let typed = BUGS.iter().filter(|bug| bug.is_in(changes));
    let items = offered.chain(typed).map(|omission| omission_box(omission, changes, &onchange));

    html! {
        <>
            <button
                id={LEAVE_OUT}
                type="button"
                class="ask-why"
                aria-expanded={shows_all.to_string()}
                onclick={onlist.reform(move |_| !shows_all)}
            >
                { if shows_all { "Hide the other rules" } else { "Leave out a rule" } }
            </button>
            <ul class={classes!("omissions", shows_all.then_some("shows-all"))}>{ keyed(items) }</ul>
        </>
    }
}

fn omission_box(omission: &Omission, changes: Mistakes, onchange: &Callback<Mistakes>) -> Html {
    let checked = omission.is_in(changes);
    let toggle = if checked { changes::without } else { changes::with };
    let toggled = toggle(changes, omission.change);
    html! {
        <li key={omission.line} class={classes!(checked.then_some("is-chosen"))}>
            <label class="check" title={omission.rule}>
                <input type="checkbox" {checked} onchange={onchange.reform(move |_| toggled)} />
                { omission.line }
            </label>
            <small>{ "In Raft: " }{ omission.rule }</small>
        </li>
    }
}

fn empty_servers(shown: &Shown, size: usize) -> Html {
    html! {
        <button
            type="button"
            class="button small"
            aria-label={format!("Start with {size} empty servers")}
            onclick={on(&shown.dispatch, BoardAction::StartEmpty(size))}
        >
            { size }
        </button>
    }
}

fn search_button(shown: &Shown, onlist: Callback<bool>) -> Html {
    // The found steps appear below the panel, and the long list would push them off the screen.
    let onclick = shown.on_showing(BoardAction::Search, FINDING).reform(move |event: MouseEvent| {
        onlist.emit(false);
        event
    });
    let (class, title) = if shown.editor.is_understood() {
        ("button primary", "Search from the displayed step for the shortest run that does harm")
    } else {
        ("button", "The search needs a text in which every line is understood")
    };
    html! {
        <button id={SEARCH} type="button" {class} {title} disabled={!shown.editor.is_understood()} {onclick}>
            { "What goes wrong?" }
        </button>
    }
}

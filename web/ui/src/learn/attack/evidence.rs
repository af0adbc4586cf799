//! The promise of the cluster, and the logs that keep or break it.
//!
//! Beside the cluster, both are small. For the loss, they fill the picture, and the values in question join them.

use std::rc::Rc;

use raftarium_sim::core::LogIndex;
use raftarium_sim::levels::Receipt;
use raftarium_sim::{ServerView, View};
use yew::prelude::*;

use crate::common::words::with_names;
use crate::facts::slip::Slip;
use crate::state::latest;
use crate::state::learn::attack::damage::Figure;
use crate::state::learn::attack::ledger::{COLUMNS, Cell, Ledger, Stored};
use crate::state::learn::attack::{Attack, Stage};
use crate::widgets::term;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) attack: Attack,
    pub(crate) view: Rc<View>,
}

/// The receipt, and below it the logs. The receipt tears when the cluster has broken its promise.
#[component]
pub(crate) fn Evidence(Props { attack, view }: &Props) -> Html {
    let loss = attack.shown_damage().filter(|_| attack.stage == Stage::Loss);
    let figures = loss.map(|damage| damage.figures(view)).unwrap_or_default();
    let slip = attack.slip(view);

    let class = classes!("panel", "receipt", loss.map(|_| "close-up"), attack.is_first_look().then_some("alone"));
    // Without the cluster, "Skip to the cluster" leads here.
    let (id, rows) = (loss.map(|_| "cluster"), format!("--rows:{}", view.servers.len() + 1));
    html! {
        <section {class} {id} tabindex={id.map(|_| "-1")} style={rows} aria-label="The promise">
            <div class="evidence">
                <div class={classes!("claims", slip.is_torn.then_some("broken"))}>
                    if figures.len() < 2 {
                        { paper(&slip) }
                    }
                    { for figures.iter().map(figure) }
                </div>
                if !attack.is_first_look() {
                    { latest().with_world(|world| logs(&Ledger::new(attack, view, world), view)) }
                }
            </div>
        </section>
    }
}

fn paper(slip: &Slip) -> Html {
    html! {
        <div key="slip" class={classes!("slip", slip.is_torn.then_some("torn"))}>
            <div><p>{ slip.title }</p><p class="write">{ with_names(&slip.promise) }</p></div>
            <div><p class="verdict">{ with_names(&slip.verdict) }</p></div>
        </div>
    }
}

/// A new value gets a new element, so that it falls into its place.
fn figure(Figure { label, value }: &Figure) -> Html {
    html! {
        <div key={format!("{label}{value}")} class="actual">
            <p>{ with_names(label) }</p><p class="write">{ with_names(value) }</p>
        </div>
    }
}

/// Returns the table of the logs. Its first row has the writes that the clients know to be confirmed.
fn logs(ledger: &Ledger<'_>, view: &View) -> Html {
    let indexes = ledger.indexes();
    let skips = |at: usize| at > 0 && indexes.get(at).is_some_and(|index| indexes[at - 1].next() != *index);
    let row = |name: Html, cell: &dyn Fn(LogIndex) -> Html| {
        let cells = (0..COLUMNS).map(|at| {
            html! { <td class={skips(at).then_some("skips")}>{ indexes.get(at).map(|index| cell(*index)) }</td> }
        });
        html! { <tr><th scope="row">{ name }</th>{ for cells }</tr> }
    };

    let receipts = row("Receipts".into(), &|index| ledger.receipt(index).map(confirmed).unwrap_or_default());
    let servers = view.servers.iter().map(|it| row(name(ledger, it), &|index| place(ledger.cell(it, index))));
    html! {
        <table class="ledger">
            <caption>
                <span class="unseen">{ "The confirmed writes, and the log of each server. " }</span>
                { with_names(&ledger.legend()) }
            </caption>
            <thead>{ row("Index".into(), &|index| index.0.to_string().into()) }</thead>
            <tbody>{ receipts }{ for servers }</tbody>
        </table>
    }
}

fn name(ledger: &Ledger<'_>, server: &ServerView) -> Html {
    html! {
        <>
            <span translate="no" data-points={format!("server-{}", server.id.0)}>{ server.id.to_string() }</span>
            if let Some(role) = ledger.role(server) {
                <small>{ format!(" {role}") }</small>
            }
            if let Some(note) = ledger.note(server) {
                <small class="fact">{ with_names(&format!(" {note}")) }</small>
            }
        </>
    }
}

fn confirmed(receipt: &Receipt) -> Html {
    let (class, fate) = if receipt.is_lost { ("told wrong", ", lost") } else { ("told", "") };
    html! { <span {class}><span translate="no">{ &receipt.write }</span><span class="unseen">{ fate }</span></span> }
}

/// An erased write stays in its place, struck out.
fn place(Cell { entry, erased }: Cell) -> Html {
    let erased = erased.map(|write| {
        html! { <><s translate="no">{ write }</s><span class="unseen">{ " is erased" }</span></> }
    });
    match (entry, erased) {
        (Some(entry), erased) => stored(entry, erased),
        (None, Some(erased)) => html! { <span class="erased">{ erased }</span> },
        (None, None) => Html::default(),
    }
}

fn stored(entry: Stored, erased: Option<Html>) -> Html {
    let is_notable = entry.is_notable && erased.is_none();
    let marks = [(entry.is_committed, "solid"), (is_notable, "notable"), (entry.is_wrong, "wrong")];
    let marks: Classes = marks.into_iter().filter_map(|(is_so, class)| is_so.then_some(class)).collect();
    let state = if entry.is_committed { "" } else { ", not committed" };

    html! {
        <span class={classes!("kept", term::class(entry.term), marks)}>
            <span>{ with_names(&entry.write) }</span>
            if let Some(small) = erased.or(entry.tag.map(Html::from)) {
                <small>{ " " }{ small }</small>
            }
            <span class="unseen">{ state }</span>
        </span>
    }
}

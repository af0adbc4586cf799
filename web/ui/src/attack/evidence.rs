//! The promise of the cluster, and the logs that keep or break it.

use std::rc::Rc;

use raftarium_sim::core::{LogIndex, Role};
use raftarium_sim::levels::{Receipt, entry_at, fork, receipts};
use raftarium_sim::{EntryView, Op, ServerView, View};
use yew::prelude::*;

use crate::facts::names;
use crate::facts::slip::{Slip, has};
use crate::state::Side;
use crate::widgets::term;

/// The number of entries that each log shows.
const COLUMNS: usize = 4;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) slip: Slip,
    pub(crate) side: Side,
    /// The view that decides which indexes the logs show. `None` hides the logs.
    pub(crate) columns: Option<Rc<View>>,
}

/// The receipt, and below it the logs. The receipt tears when the cluster has broken its promise.
#[component]
pub(crate) fn Evidence(Props { view, slip, side, columns }: &Props) -> Html {
    let name = match side {
        Side::Only => "The promise",
        Side::A => "The promise with the rule",
        Side::B => "The promise without the rule",
    };
    html! {
        <section class={classes!("panel", "receipt", side.class())} aria-label={name}>
            <div class={classes!("slip", slip.is_torn.then_some("torn"))}>
                <div><p>{ slip.title }</p><p class="write">{ &slip.promise }</p></div>
                <div><p class="verdict">{ &slip.verdict }</p></div>
            </div>
            if let Some(columns) = columns {
                { logs(view, columns, slip) }
            }
        </section>
    }
}

/// Returns the telling entries of all logs. The first row has the writes that the clients know to be confirmed.
fn logs(view: &View, columns: &View, slip: &Slip) -> Html {
    let (indexes, receipts, fork) = (slip.indexes(columns, COLUMNS), receipts(view), fork(view));
    let row = |name: Html, cell: &dyn Fn(LogIndex) -> Html| {
        let cells = (0..COLUMNS).map(|at| {
            let index = indexes.get(at);
            let skips = at > 0 && index.is_some_and(|index| indexes[at - 1].next() != *index);
            html! { <td class={skips.then_some("skips")}>{ index.map(|index| cell(*index)) }</td> }
        });
        html! { <tr><th scope="row">{ name }</th>{ for cells }</tr> }
    };
    let told = |index| {
        let here = || receipts.iter().filter(|receipt| receipt.entry.index == index);
        here().find(|receipt| receipt.is_lost).or_else(|| here().next()).map(confirmed).unwrap_or_default()
    };
    let leader = names::leader(view).map(|leader| leader.id);
    let server = |server: &ServerView| {
        let cell = |index| {
            let Some(entry) = entry_at(server, index) else { return Html::default() };
            let is_lost = receipts.iter().any(|receipt| receipt.is_lost && receipt.entry == entry.id);
            stored(entry, is_lost || Some(index) == fork && is_applied_alone(view, entry))
        };
        let name = html! {
            <>
                <span data-points={format!("server-{}", server.id.0)}>{ server.id.to_string() }</span>
                if server.role == Some(Role::Leader) {
                    <small>{ if leader == Some(server.id) { " leads" } else { " old leader" } }</small>
                }
            </>
        };
        row(name, &cell)
    };
    let lost = || receipts.iter().filter(|receipt| receipt.is_lost);
    let legend = match (lost().next(), lost().any(|lost| view.servers.iter().any(|server| has(server, lost)))) {
        (None, _) if view.servers.iter().any(has_retry) => "Dashed: not committed yet, so the client retries.",
        (None, _) => "Dashed: not committed yet.",
        (Some(_), true) => "Red: a leader lacks it, and will erase it.",
        (Some(_), false) => "Red: confirmed, and erased.",
    };
    html! {
        <table class="ledger">
            <caption><span class="unseen">{ "The confirmed writes, and the log of each server. " }</span>{ legend }</caption>
            <tbody>{ row("Receipts".into(), &told) }{ for view.servers.iter().map(server) }</tbody>
        </table>
    }
}

/// Whether a log ends with two copies of a write that isn't committed.
fn has_retry(server: &ServerView) -> bool {
    let mut open = server.log.iter().rev().take_while(|entry| !entry.committed).map(|entry| entry.op.as_ref());
    open.next().is_some_and(|last| matches!(last, Some(Op::Put { .. })) && open.next() == Some(last))
}

/// Whether most servers have applied another entry in the place of this applied one.
fn is_applied_alone(view: &View, entry: &EntryView) -> bool {
    let others = view.servers.iter().filter_map(|server| entry_at(server, entry.id.index));
    entry.applied && others.filter(|other| other.applied && other.id != entry.id).count() * 2 > view.servers.len()
}

fn confirmed(receipt: &Receipt) -> Html {
    let (class, fate) = if receipt.is_lost { ("told wrong", ", lost") } else { ("told", "") };
    html! { <span {class}>{ &receipt.write }<span class="unseen">{ fate }</span></span> }
}

fn stored(entry: &EntryView, is_wrong: bool) -> Html {
    let class =
        classes!("kept", term::class(entry.id.term), entry.committed.then_some("solid"), is_wrong.then_some("wrong"));
    let state = format!(", term {}{}", entry.id.term, if entry.committed { "" } else { ", not committed" });
    let write = entry.op.as_ref().map_or_else(|| "–".to_owned(), ToString::to_string);
    html! { <span {class}>{ write }<span class="unseen">{ state }</span></span> }
}

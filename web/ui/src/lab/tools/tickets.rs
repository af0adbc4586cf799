//! The last tickets: the same sale with Raft, and with two CRDTs: a plain counter, and shares.
//!
//! With Raft, each buyer draws a number by adding 1 to a key, and the first ten numbers win a ticket. The log puts the
//! buyers in one order, so any number of them can ask at once, and no ticket is sold twice.

use std::num::NonZeroU32;
use std::rc::Rc;

use raftarium_sim::{
    Command, LocalChange, LocalView, Op, Request, RequestStatus, ServerView, TICKETS, Tickets as Way, View,
};
use yew::prelude::*;

use crate::facts::clients::from_free_client;
use crate::state::{Dispatch, RunAction, on, use_dispatch};

/// The key that counts Raft's buyers.
const BUYERS_KEY: &str = "buyers";
/// The key of Raft's stock, which scenarios and stored runs lower directly. Without a value, the stock is complete.
const STOCK_KEY: &str = "tickets";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) clients: u32,
}

/// The sales in the place of the logs, for scenarios and presentations. They have no panel beside the logs.
#[component]
pub(crate) fn Tickets(props: &Props) -> Html {
    let dispatch = use_dispatch();
    html! {
        <section class="panel log machines tickets" aria-labelledby="tickets-title">
            <div class="head">
                <h2 id="tickets-title">{ format!("{TICKETS} tickets, sold with Raft and with two CRDTs") }</h2>
            </div>
            <div class="scroll" tabindex="0" role="region" aria-label="Tickets">
                { sales(&dispatch, &props.view, props.clients) }
            </div>
        </section>
    }
}

/// Returns a table with a row for each server and a column for each way to sell.
pub(crate) fn sales(dispatch: &Dispatch, view: &View, clients: u32) -> Html {
    let shares = i64::try_from(view.merged.unsold_shares).unwrap_or(0);
    let bytes = view.merge_bytes;
    html! {
        <>
            <table>
                <thead>
                    <tr>
                        <th scope="col"><span class="unseen">{ "Server" }</span></th>
                        { way("Raft", left_in_cluster(view), waiting(view).count()) }
                        { way("Counter", view.merged.unsold, 0) }
                        { way("Shares", shares, 0) }
                    </tr>
                </thead>
                <tbody>{ for view.servers.iter().map(|server| row(dispatch, view, clients, server)) }</tbody>
            </table>
            <p class="muted">
                { "Each number counts the tickets that a server can still sell. With shares, it sells only its own. " }
                { format!("Raft counts its buyers in the log ({}), and the first {TICKETS} get a ticket.", purchase()) }
            </p>
            if view.servers.iter().any(|server| hand_over(view, server).is_some()) {
                <p class="muted">{ "A removed server keeps its share until it hands the share over, for which it must run." }</p>
            }
            if bytes.everything > 0 {
                <p class="muted">
                    { format!("To merge their copies, the servers sent {} of changes. ", size(bytes.changes)) }
                    { format!("The same messages have {} with all data, ", size(bytes.everything)) }
                    { format!("or {} with a hash first.", size(bytes.hashes)) }
                </p>
            }
        </>
    }
}

/// The head of a column, with the sum of all sales.
fn way(name: &str, left: i64, waits: usize) -> Html {
    let sold = i64::from(TICKETS) - left;
    html! {
        <th scope="col">
            <span class="name">{ name }</span>
            <span class={classes!("sum", (left < 0).then_some("diverged"))}>
                { format!("{sold} sold") }
                if left < 0 {
                    { format!(": {}\u{a0}too\u{a0}many", -left) }
                }
                if waits > 0 {
                    { format!(", {waits}\u{a0}waiting") }
                }
            </span>
        </th>
    }
}

fn row(dispatch: &Dispatch, view: &View, clients: u32, server: &ServerView) -> Html {
    let (id, local) = (server.id, &server.local);
    let up = server.role.is_some() && !server.paused;
    let change = |from| {
        let change = LocalChange::Sell { from, count: NonZeroU32::MIN };
        vec![Command::ChangeLocally { server: id, change }]
    };
    let cell = |way: &str, words: String, commands: Vec<Command>, possible: bool| {
        let label = format!("Sell a ticket on {id}: {way}");
        let (disabled, onclick) = (!up || !possible, on(dispatch, RunAction::DoAll(commands)));
        html! {
            <td>
                <button type="button" class="button small" aria-label={label} {disabled} {onclick}>{ "Sell" }</button>
                { " " }{ words }
            </td>
        }
    };
    let shares = match hand_over(view, server) {
        Some(give) => html! {
            <td>
                <button type="button" class="button small" disabled={!up} onclick={on(dispatch, RunAction::Do(give))}>
                    { "Hand over" }
                </button>
                { " " }{ local.share }
            </td>
        },
        None => cell("shares", local.share.to_string(), change(Way::Shares), local.share > 0),
    };
    let raft = if up { left(server).to_string() } else { "–".to_owned() };
    html! {
        <tr key={id.0}>
            <th scope="row">
                <span class="name">{ id.to_string() }</span>
                <span class="role">{ other_data(local) }</span>
            </th>
            { cell("Raft", raft, by_raft(view, clients, server), server.leader.is_some() && left(server) > 0) }
            { cell("counter", local.unsold.max(0).to_string(), change(Way::Counter), local.unsold > 0) }
            { shares }
        </tr>
    }
}

/// Returns the command with which a removed server gives its share to the newest of the members with the smallest share.
/// `None` for a member, and for a server without a share.
pub(super) fn hand_over(view: &View, server: &ServerView) -> Option<Command> {
    let members = view.members().in_effect().filter(|members| !members.has(server.id))?;
    let count = NonZeroU32::new(server.local.share.try_into().ok()?)?;
    let heir = view.servers.iter().rev().filter(|it| members.is_voter(it.id)).min_by_key(|it| it.local.share)?;
    Some(Command::ChangeLocally { server: server.id, change: LocalChange::Give { to: heir.id, count } })
}

/// Returns the number of tickets that Raft has not sold, as far as the server knows.
fn left(server: &ServerView) -> i64 {
    let stock = number(server, STOCK_KEY).unwrap_or(TICKETS);
    stock.saturating_sub(number(server, BUYERS_KEY).unwrap_or(0)).into()
}

fn number(server: &ServerView, key: &str) -> Option<u32> {
    server.state.iter().find(|pair| pair.key == key)?.value.parse().ok()
}

/// Returns the number of tickets that Raft has not sold.
pub(super) fn left_in_cluster(view: &View) -> i64 {
    view.servers.iter().max_by_key(|server| server.applied).map_or(TICKETS.into(), left)
}

/// Returns the requests for tickets that have no answer yet.
pub(super) fn waiting(view: &View) -> impl Iterator<Item = &Request> {
    let open = view.requests.iter().filter(|request| request.status == RequestStatus::Waiting);
    open.filter(|request| [BUYERS_KEY, STOCK_KEY].contains(&request.op.key()))
}

/// Returns the request of one buyer.
pub(super) fn purchase() -> Op {
    Op::Increment { key: BUYERS_KEY.into(), by: 1 }
}

/// Returns the commands that sell a ticket through the leader that the server knows.
fn by_raft(view: &View, clients: u32, server: &ServerView) -> Vec<Command> {
    vec![from_free_client(view, clients, |client| Command::Request { client, server: server.leader, op: purchase() })]
}

/// Describes the set and the map.
fn other_data(local: &LocalView) -> String {
    let pairs = local.map.iter().map(|pair| format!("{}={}", pair.key, pair.value));
    let removed = (local.tombstones > 0).then(|| format!("{} removed", local.tombstones));
    local.set.iter().cloned().chain(pairs).chain(removed).collect::<Vec<_>>().join(", ")
}

fn size(bytes: u64) -> String {
    if bytes < 1_000 { format!("{bytes} bytes") } else { format!("{}.{} kB", bytes / 1_000, bytes % 1_000 / 100) }
}

//! The last tickets: the same sale with Raft, and with two CRDTs: a plain counter, and shares.

use std::num::NonZeroU32;
use std::rc::Rc;

use raftarium_sim::{
    Command, LocalChange, LocalView, Op, Request, RequestStatus, ServerView, TICKETS, Tickets as Way, View,
};
use yew::prelude::*;

use crate::facts::clients::from_free_client;
use crate::state::{Dispatch, RunAction, on, use_dispatch};

/// The key of the tickets that Raft has not sold. Without a value, all of them are left.
const KEY: &str = "tickets";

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
    let latest = view.servers.iter().max_by_key(|server| server.applied);
    let raft = latest.map_or(i64::from(TICKETS), left);
    let shares = i64::try_from(view.merged.unsold_shares).unwrap_or(0);
    let bytes = view.merge_bytes;
    html! {
        <>
            <table>
                <thead>
                    <tr>
                        <th scope="col"><span class="unseen">{ "Server" }</span></th>
                        { way("Raft", raft, waiting(view).count()) }
                        { way("Counter", view.merged.unsold, 0) }
                        { way("Shares", shares, 0) }
                    </tr>
                </thead>
                <tbody>{ for view.servers.iter().map(|server| row(dispatch, view, clients, server)) }</tbody>
            </table>
            <p class="muted">
                { "Each number counts the tickets that a server can still sell. With shares, it sells only its own." }
            </p>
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
    let raft = if up { left(server).to_string() } else { "–".to_owned() };
    html! {
        <tr key={id.0}>
            <th scope="row">
                <span class="name">{ id.to_string() }</span>
                <span class="role">{ other_data(local) }</span>
            </th>
            { cell("Raft", raft, by_raft(view, clients, server), server.leader.is_some() && left(server) > 0) }
            { cell("counter", local.unsold.max(0).to_string(), change(Way::Counter), local.unsold > 0) }
            { cell("shares", local.share.to_string(), change(Way::Shares), local.share > 0) }
        </tr>
    }
}

/// Returns the number of tickets that Raft has not sold, as far as the server knows.
pub(crate) fn left(server: &ServerView) -> i64 {
    let value = server.state.iter().find(|pair| pair.key == KEY).and_then(|pair| pair.value.parse().ok());
    value.unwrap_or(TICKETS.into())
}

/// Returns the requests for tickets that have no answer yet.
pub(crate) fn waiting(view: &View) -> impl Iterator<Item = &Request> {
    view.requests.iter().filter(|request| request.status == RequestStatus::Waiting && request.op.key() == KEY)
}

/// Returns the commands that sell a ticket through the leader that the server knows.
pub(crate) fn by_raft(view: &View, clients: u32, server: &ServerView) -> Vec<Command> {
    let now = left(server);
    let expected = server.state.iter().any(|pair| pair.key == KEY).then(|| now.to_string());
    let op = Op::CompareAndSet { key: KEY.into(), expected, value: (now - 1).to_string() };
    vec![from_free_client(view, clients, |client| Command::Request { client, server: server.leader, op })]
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

//! The CRDT synchroniser: tickets are sold on both sides of a split, and the copies merge later.

use std::num::NonZeroU32;

use raftarium_sim::{Command, LocalChange, ServerView, TICKETS, Tickets, View};
use yew::prelude::*;

use crate::lab::tools::task::{Actions, NO_FOLLOWER, Outcome, Task, followers, leader};
use crate::lab::tools::tickets::{by_raft, left, sales, waiting};
use crate::state::{Dispatch, RunAction, State};

/// The number of buyers on each side. Both sides together have more buyers than tickets.
const BUYERS: u32 = TICKETS / 2 + 1;

const SELL: Task = Task { name: "Split, and sell on both sides", actions: sell };
const MERGE: Task = Task { name: "Heal, and merge", actions: |_| Ok(vec![RunAction::Do(Command::HealAll).into()]) };

pub(super) fn panel(dispatch: &Dispatch, state: &State) -> Html {
    let view = &state.run.view;
    html! {
        <>
            <p>{ "A CRDT is data that each server changes alone, without Raft, and merges later." }</p>
            { SELL.first_button(dispatch) }
            { MERGE.button(dispatch) }
            { outcome(view).view() }
            <div class="tickets" role="region" aria-label="Tickets">
                { sales(dispatch, view, state.run.setup.clients) }
            </div>
        </>
    }
}

/// Leaves the leader without a majority, and sells in all three ways.
fn sell(state: &State) -> Actions {
    let (view, status) = (&state.run.view, state.run.view.status());
    let leader = leader(&status)?;
    let mut others = followers(&status);
    let far = others.pop().ok_or(NO_FOLLOWER)?;

    others.truncate((status.membership.voters().len() / 2).saturating_sub(1));
    others.insert(0, leader);
    let mut commands = vec![Command::Partition { groups: vec![others] }];

    for server in view.servers.iter().filter(|server| [leader, far].contains(&server.id)) {
        commands.extend(sale(server, Tickets::Counter, server.local.unsold.try_into().unwrap_or(0)));
        commands.extend(sale(server, Tickets::Shares, server.local.share));
        if server.id == leader && left(server) > 0 {
            commands.extend(by_raft(view, state.run.setup.clients, server));
        }
    }
    Ok(vec![RunAction::DoAll(commands).into()])
}

/// Returns the command that serves as many buyers as possible with `left` tickets. `None` if the server has none.
fn sale(server: &ServerView, from: Tickets, left: u64) -> Option<Command> {
    let count = NonZeroU32::new(left.min(BUYERS.into()) as u32)?;
    Some(Command::ChangeLocally { server: server.id, change: LocalChange::Sell { from, count } })
}

fn outcome(view: &View) -> Outcome {
    let merged = &view.merged;
    let (counter, shares) = (i64::from(TICKETS) - merged.unsold, u64::from(TICKETS) - merged.unsold_shares);
    if counter == 0 && shares == 0 {
        return Outcome::Ahead("Sell the same ten tickets with Raft and with two CRDTs: a counter, and shares.");
    }

    let knows_all = |server: &&ServerView| {
        (server.local.unsold, server.local.unsold_shares) == (merged.unsold, merged.unsold_shares)
    };
    let (informed, all) = (view.servers.iter().filter(knows_all).count(), view.servers.len());
    let sold = format!("The counter sold {counter} of {TICKETS} tickets, and the shares sold {shares}.");
    let raft = if waiting(view).next().is_some() { " Raft’s buyer waits: only a majority may sell." } else { "" };

    let says = match informed {
        0 => format!("{sold} No server knows all sales.{raft}"),
        _ if informed < all => return Outcome::Running(format!("{informed} of {all} servers know all sales.")),
        _ => format!("All copies have merged. {sold}{raft}"),
    };
    if merged.unsold < 0 { Outcome::Bad(says) } else { Outcome::Good(says) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::tools::task::testing::{cluster, done};

    #[test]
    fn a_counter_sells_too_many_during_a_split_and_raft_waits() {
        for (servers, shares) in [(2, 10), (3, 7), (5, 4)] {
            let sold = format!("The counter sold 12 of 10 tickets, and the shares sold {shares}.");

            let split = done(cluster(servers), SELL);
            let apart = format!("{sold} No server knows all sales. Raft’s buyer waits: only a majority may sell.");
            assert_eq!(outcome(&split.run.view), Outcome::Bad(apart));

            let merged = done(split, MERGE);
            assert_eq!(outcome(&merged.run.view), Outcome::Bad(format!("All copies have merged. {sold}")));
            assert_eq!(done(merged, SELL).run.view.merged.unsold, -2, "the counter has no tickets left");
        }
    }
}

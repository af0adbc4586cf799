//! The CRDT synchroniser: tickets are sold on both sides of a partition, and the copies merge later.
//!
//! The comparison is fair only if Raft and both CRDTs get the same buyers, at the same servers and at the same moment.
//! The buyers arrive when the majority has elected its leader.

use std::num::NonZeroU32;

use raftarium_sim::{Answer, Command, LocalChange, Pace, Request, RequestStatus, ServerView, TICKETS, Tickets, View};
use yew::prelude::*;

use crate::facts::aims::{Aim, NO_SELLERS, sellers};
use crate::facts::clients;
use crate::lab::actions::first::split;
use crate::lab::actions::verbs::scene::with_scene;
use crate::lab::tools::task::{Actions, NO_FOLLOWER, Task, TaskStatus, followers, leader};
use crate::lab::tools::tickets::{hand_over, left_in_cluster, purchase, sales, waiting};
use crate::state::{Dispatch, PlaybackAction, RunAction, State};
use crate::widgets::count;

/// The number of buyers on each side. Both sides together have more buyers than tickets.
const BUYERS: u32 = TICKETS / 2 + 1;

/// A server sends its changes to one other server in this time.
const MERGE_MICROS: i64 = 100_000;

pub(super) const SELL: Task = Task { name: "Split, and sell on both sides", stages: &[bequeath, partition, sell] };
pub(super) const MERGE: Task =
    Task { name: "Heal, and merge", stages: &[|state| Ok(vec![with_scene(state, |scene| scene.heal())])] };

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

/// Lets a removed server give its share to a member, and waits until the servers have merged that change.
fn bequeath(state: &State) -> Actions {
    let view = &state.run.view;
    let mut running = view.servers.iter().filter(|server| server.role.is_some() && !server.paused);
    let Some(give) = running.find_map(|server| hand_over(view, server)) else { return Ok(Vec::new()) };

    let merging = MERGE_MICROS * (view.servers.len() as i64 + 1);
    Ok(vec![RunAction::Do(give).into(), PlaybackAction::SeekBy(merging).into()])
}

/// Presses Split, unless the network already has a partition.
fn partition(state: &State) -> Actions {
    let view = &state.run.view;
    if sellers(view).is_some() {
        return Ok(Vec::new());
    }

    let status = view.status();
    leader(&status)?;
    if followers(&status).is_empty() {
        return Err(NO_FOLLOWER);
    }
    Ok(vec![split(view)])
}

/// Sends the buyers of each side to its seller. Each buyer tries all three ways.
fn sell(state: &State) -> Actions {
    let view = &state.run.view;
    let sellers = sellers(view).ok_or(NO_SELLERS)?;

    let mut busy = clients::waiting(view);
    let mut commands = Vec::new();
    for seller in sellers {
        commands.extend(sale(seller, Tickets::Counter, seller.local.unsold.try_into().unwrap_or(0)));
        commands.extend(sale(seller, Tickets::Shares, seller.local.share));

        // The buyers stand in line. Twelve overlapping writes would be too many for the check of linearizability.
        let client = clients::first_free(&busy, state.run.setup.clients);
        let ops = vec![purchase(); BUYERS as usize];
        commands.push(Command::Requests { client, server: Some(seller.id), ops, pace: Pace::Answered });

        // This client now has the shortest wait, so the other side gets another client.
        busy.retain(|other| *other != client);
        busy.push(client);
    }
    Ok(vec![RunAction::Aim(Aim::Sellers, commands).into()])
}

/// Returns the command that serves as many buyers as possible with `left` tickets. `None` if the server has none.
fn sale(server: &ServerView, from: Tickets, left: u64) -> Option<Command> {
    let count = NonZeroU32::new(left.min(BUYERS.into()) as u32)?;
    Some(Command::ChangeLocally { server: server.id, change: LocalChange::Sell { from, count } })
}

fn outcome(view: &View) -> TaskStatus {
    let merged = &view.merged;
    let by_raft = i64::from(TICKETS) - left_in_cluster(view);
    let counter = i64::from(TICKETS) - merged.unsold;
    let shares = u64::from(TICKETS) - merged.unsold_shares;
    if counter == 0 && shares == 0 {
        return TaskStatus::Ahead("Six buyers on each side want one of ten tickets. Each tries Raft and two CRDTs.");
    }

    let knows_all = |server: &&ServerView| {
        (server.local.unsold, server.local.unsold_shares) == (merged.unsold, merged.unsold_shares)
    };
    let (informed, all) = (view.servers.iter().filter(knows_all).count(), view.servers.len());
    let sold = format!("Raft sold {by_raft} of {TICKETS} tickets, the counter {counter}, and the shares {shares}.");
    let raft = unserved(view);

    let says = match informed {
        0 => format!("{sold} No server knows all sales.{raft}"),
        _ if informed < all => return TaskStatus::Running(format!("{informed} of {all} servers know all sales.")),
        _ => format!("All copies have merged. {sold}{raft}"),
    };
    if merged.unsold < 0 { TaskStatus::Bad(says) } else { TaskStatus::Good(says) }
}

/// Tells what becomes of the buyers that Raft doesn't serve. They stay with their server, as those of the CRDTs do.
fn unserved(view: &View) -> String {
    if waiting(view).next().is_some() {
        return " Raft sells nothing on a side without a majority.".to_owned();
    }

    let is_turned_away = |request: &&Request| {
        matches!(
            request.status,
            RequestStatus::Answered { answer: Answer::NotLeader { .. } | Answer::Superseded { .. }, .. }
        )
    };
    match view.requests.iter().filter(|request| request.op == purchase()).filter(is_turned_away).count() {
        0 => String::new(),
        buyers => {
            let buyers = count(buyers as u64, "buyer", "buyers");
            format!(" Raft turned away {buyers} at a server that was not the leader. They must try again.")
        }
    }
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::*;
    use crate::lab::tools::task::testing::{cluster, done};

    #[test]
    fn raft_and_the_crdts_get_the_same_buyers() {
        for servers in [3, 4, 5, 9] {
            let apart = done(cluster(servers), SELL);
            let view = Rc::clone(&apart.run.view);
            let [minority, majority] = sellers(&view).expect("a partition");
            assert_eq!([minority.local.unsold, majority.local.unsold, left_in_cluster(&view)], [4, 4, 4]);
            assert_eq!(Vec::from_iter(waiting(&view).map(|request| request.server)), [minority.id]);

            let merged = done(apart, MERGE);
            let view = &merged.run.view;
            for seller in [minority.id, majority.id] {
                let buyers = view.requests.iter().filter(|request| request.server == seller);
                assert_eq!(buyers.count(), 6, "{seller} of {servers}");
            }
            assert!(view.requests.iter().all(|request| request.op == purchase()));
            assert!(view.violations.is_empty() && view.checks.iter().all(|check| check.undecided == 0));
        }
    }

    #[test]
    fn the_share_of_a_replaced_server_goes_to_its_successor() {
        let replaced = done(cluster(5), crate::lab::tools::quorum::REPLACE);
        let removed = replaced.run.view.servers.iter().position(|it| hand_over(&replaced.run.view, it).is_some());

        let view = Rc::clone(&done(replaced, SELL).run.view);
        assert_eq!([removed.expect("a removed server"), 5].map(|server| view.servers[server].local.share), [0, 2]);
    }

    #[test]
    fn without_a_majority_on_either_side_only_the_crdts_sell() {
        let state = done(cluster(2), SELL);
        let view = &state.run.view;
        assert_eq!((left_in_cluster(view), view.merged.unsold, view.merged.unsold_shares), (10, -2, 0));
    }

    #[test]
    fn only_the_counter_sells_too_many() {
        let merged = done(done(cluster(5), SELL), MERGE);
        let says = "All copies have merged. Raft sold 6 of 10 tickets, the counter 12, and the shares 4. \
            Raft turned away 6 buyers at a server that was not the leader. They must try again.";
        assert_eq!(outcome(&merged.run.view), TaskStatus::Bad(says.to_owned()));

        let again = done(done(merged, SELL), MERGE);
        let view = &again.run.view;
        assert_eq!((left_in_cluster(view), view.merged.unsold), (0, -2));
        assert!(view.violations.is_empty() && view.checks.iter().all(|check| check.undecided == 0));
    }
}

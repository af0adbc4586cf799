//! The details of a server.

use raftarium_sim::core::{EntryId, NodeId, ProgressState, Role, Timer};
use raftarium_sim::outlook::writes::Outcome;
use raftarium_sim::{ServerView, TraceHash, View, World};
use yew::prelude::*;

use crate::common::tried::use_loss;
use crate::facts::chronicle::WriteFate;
use crate::facts::names;
use crate::lab::actions::buttons;
use crate::lab::actions::inspector::{fact, variable};
use crate::lab::actions::verbs::scene::with_scene;
use crate::lab::time_link::time_link;
use crate::picture::ring::disc::Standing;
use crate::picture::ring::machinery;
use crate::state::{Dispatch, State, Subject};
use crate::widgets::term;

/// Shows the state of a server, its next timer, and actions for it.
pub(crate) fn server_facts(dispatch: &Dispatch, state: &State, id: NodeId) -> Html {
    let view = &state.run.view;
    let Some(server) = view.servers.iter().find(|server| server.id == id) else { return Html::default() };
    if state.run.is_tested() {
        // The recording has only the variables.
        return html! {
            <>
                { head(server, view) }
                { buttons(dispatch, state, Subject::Server(id), &id.to_string()) }
                <dl class="facts">{ variables(server) }</dl>
            </>
        };
    }

    let known = view.members().in_effect().unwrap_or(&server.membership);
    let standing = Standing::of(known, id).words();
    let settings = with_scene(state, |scene| scene.world.settings(id).cloned()).unwrap_or_default();
    let now = state.playback.now;
    html! {
        <>
            { head(server, view) }
            { buttons(dispatch, state, Subject::Server(id), &id.to_string()) }
            <dl class="facts">
                { variables(server) }
                { maybe("Lease", machinery::lease(server, &settings, now)) }
                { fact("Disk", machinery::disk(server, &state.run.setup.disk)) }
                { maybe("Clock", machinery::clock(server, view.now)) }
                { maybe("Membership", standing.map(str::to_owned)) }
                if server.role.is_some() && !state.run.with_world(World::is_recorded) {
                    <AfterLoss server={id} moment={view.hash} />
                }
                { fact("Settings", machinery::runs_with(&settings)) }
                { maybe("Mistakes", machinery::breaks(&settings)) }
                { fact("Times started", server.boots.to_string()) }
                { fact("State", values(server)) }
            </dl>
            { waits_for(dispatch, server) }
            { followers(server) }
            { votes(server) }
        </>
    }
}

/// Shows only the state of a server that the paper describes.
pub(super) fn state_facts(state: &State, id: NodeId) -> Html {
    let view = &state.run.view;
    let Some(server) = view.servers.iter().find(|server| server.id == id) else { return Html::default() };
    html! {
        <>
            { head(server, view) }
            <dl class="facts">{ variables(server) }{ fact("State", values(server)) }</dl>
            { followers(server) }
            { votes(server) }
        </>
    }
}

fn head(server: &ServerView, view: &View) -> Html {
    let cut_off = if names::is_cut_off(view, server.id) { ", cut off" } else { "" };
    let paused = if server.paused { ", paused" } else { "" };
    let old = if view.is_old_leader(server) { "old " } else { "" };
    let class = classes!("tag", term::class(server.term));
    html! {
        <div class="head">
            <h2 translate="no">{ server.id.to_string() }</h2>
            <span {class}>{ format!("{old}{}{cut_off}{paused}", names::role(server)) }</span>
        </div>
    }
}

fn variables(server: &ServerView) -> Html {
    let vote = server.vote.map_or_else(|| "nobody".to_owned(), |vote| vote.to_string());
    html! {
        <>
            { variable("Term", "currentTerm", server.term.to_string()) }
            { variable("Voted for", "votedFor", vote) }
            { fact("Known leader", server.leader.map_or_else(|| "none".to_owned(), |leader| leader.to_string())) }
            { variable("Committed", "commitIndex", server.commit.to_string()) }
            { variable("Applied", "lastApplied", server.applied.to_string()) }
            { fact("Last entry", server.log.last().map_or_else(|| "none".to_owned(), |last| last.id.to_string())) }
            if server.base != EntryId::ZERO {
                { fact("Snapshot", format!("up to {}", server.base)) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LossProps {
    server: NodeId,
    /// The hash of the view. It only makes the component follow the run.
    moment: TraceHash,
}

/// A row with the fate of writes without the server.
#[component]
fn AfterLoss(props: &LossProps) -> Html {
    let Some(WriteFate { outcome, cause }) = use_loss(props.server) else { return fact("If it fails", "trying…") };
    let words = match outcome {
        Outcome::GoesOn => "writes go on",
        Outcome::Falters => "writes are slow or need luck",
        Outcome::Stops => "writes stop",
        Outcome::Unknown => "can’t tell",
    };
    fact("If it fails", cause.map_or_else(|| words.to_owned(), |cause| format!("{words}: {cause}")))
}

/// A row in a list of facts, if there is a value.
fn maybe(name: &'static str, words: Option<String>) -> Html {
    words.map_or_else(Html::default, |words| fact(name, words))
}

fn values(server: &ServerView) -> String {
    match (&server.state[..], server.role) {
        (_, None) => "lost until it restarts".to_owned(),
        ([], Some(_)) => "empty".to_owned(),
        (pairs, Some(_)) => {
            let pairs: Vec<String> = pairs.iter().map(|pair| format!("{}={}", pair.key, pair.value)).collect();
            pairs.join(", ")
        }
    }
}

/// Explains the next timer of the server.
fn waits_for(dispatch: &Dispatch, server: &ServerView) -> Html {
    let id = server.id;
    let Some(deadline) = server.deadline else {
        if server.role.is_some() {
            return html! { <p class="why">{ format!("{id} has no vote, so it starts no election. It waits for messages from a leader.") }</p> };
        }
        return html! { <p class="why">{ format!("{id} has crashed. It lost everything that was not on its disk, and reads the rest when it restarts.") }</p> };
    };
    if server.paused {
        return html! { <p class="why">{ format!("{id} is paused, as if its computer stood still. It does nothing until it resumes.") }</p> };
    }
    let at = time_link(dispatch, deadline.at);
    match (deadline.timer, server.role, server.leader) {
        (Timer::Heartbeat, ..) => {
            html! { <p class="why">{ format!("{id} sends the next heartbeat to its followers at ") }{ at }{ "." }</p> }
        }
        (Timer::CheckQuorum, ..) => html! {
            <p class="why">{ "At " }{ at }{ format!(", {id} checks whether a majority has replied. If not, it steps down.") }</p>
        },
        (Timer::Transfer, ..) => html! {
            <p class="why">{ format!("{id} is transferring its leadership. If there is no new leader by ") }{ at }{ ", it continues to lead." }</p>
        },
        (Timer::Read, ..) => html! {
            <p class="why">{ format!("{id} waits for the reply to a read request until ") }{ at }{ "." }</p>
        },
        (Timer::Forward, ..) => html! {
            <p class="why">{ format!("{id} waits for the reply to a forwarded proposal until ") }{ at }{ "." }</p>
        },
        (Timer::Election, Some(Role::PreCandidate), _) => html! {
            <p class="why">{ format!("{id} asks the others whether they would vote for it. If too few agree by ") }{ at }{ ", it asks again. Its term does not change." }</p>
        },
        (Timer::Election, Some(Role::Candidate), _) => html! {
            <p class="why">{ format!("{id} asks the others for votes. If it has too few votes by ") }{ at }{ ", it starts another election in a new term." }</p>
        },
        (Timer::Election, _, Some(leader)) => html! {
            <p class="why">{ format!("If {id} does not hear from the leader, {leader}, by ") }{ at }{ ", it starts an election." }</p>
        },
        (Timer::Election, ..) => html! {
            <p class="why">{ format!("{id} does not know a leader. If it does not hear from one by ") }{ at }{ ", it starts an election." }</p>
        },
    }
}

fn followers(server: &ServerView) -> Html {
    if server.followers.is_empty() {
        return Html::default();
    }
    let rows = server.followers.iter().map(|follower| {
        let in_flight = match follower.state {
            ProgressState::Probe { .. } => format!("{} ?", follower.in_flight),
            ProgressState::Replicate => follower.in_flight.to_string(),
            ProgressState::Snapshot { acknowledged, .. } => format!("snapshot, {acknowledged} B"),
        };
        html! {
            <tr key={follower.id.0}>
                <th scope="row">{ follower.id.to_string() }</th>
                <td>{ follower.matched.0 }</td><td>{ follower.next.0 }</td><td title={names::replication(follower)}>{ in_flight }</td>
            </tr>
        }
    });
    html! {
        <>
            <h3 id="followers-title">{ "Followers" }</h3>
            <table class="followers" aria-labelledby="followers-title">
                <thead><tr><th scope="col">{ "server" }</th><th scope="col">{ "matchIndex" }</th><th scope="col">{ "nextIndex" }</th><th scope="col">{ "in flight" }</th></tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </>
    }
}

fn votes(server: &ServerView) -> Html {
    if !names::is_candidate(server) {
        return Html::default();
    }
    let votes = server.votes.iter().map(|vote| {
        let words = if vote.granted { "yes" } else { "no" };
        html! { <li key={vote.from.0}>{ format!("{}: {words}", vote.from) }</li> }
    });
    html! { <><h3>{ if server.role == Some(Role::Candidate) { "Votes" } else { "Pre-votes" } }</h3><ul class="votes">{ for votes }</ul></> }
}

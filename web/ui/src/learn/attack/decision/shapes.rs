//! The servers, entries and messages of a decision, in the shapes and colours of the lab.

use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::levels::Decision;
use raftarium_sim::notation::{Storage, Tile};
use raftarium_sim::{EntryView, ServerView};
use yew::prelude::*;

use crate::picture::logs::{cluster, single_tile};
use crate::widgets::term;

/// A small drawing. As in the lab, a block carries entries, a diamond is a vote, a hollow shape is a reply, and a
/// crossed shape is a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mark {
    Entries,
    Accepted,
    Refused,
    VoteRequest,
    Vote,
    VoteRefused,
    Clock,
    Tick,
    Cross,
    Play,
    Person,
}

impl Mark {
    pub(super) fn draw(self) -> Html {
        const BLOCK: &str = "M5 5h14v14H5z";
        const DIAMOND: &str = "m12 2 10 10-10 10L2 12z";
        const STRIKE: &str = "m9 9 6 6m0-6-6 6";
        let (class, shape, detail) = match self {
            Self::Entries => ("solid", BLOCK, ""),
            Self::Accepted => ("hollow", BLOCK, ""),
            Self::Refused => ("hollow", BLOCK, STRIKE),
            Self::VoteRequest => ("solid", DIAMOND, ""),
            Self::Vote => ("hollow", DIAMOND, ""),
            Self::VoteRefused => ("hollow", DIAMOND, STRIKE),
            Self::Clock => ("hollow", "M12 2.5a9.5 9.5 0 1 0 .01 0", "M12 7v5l4 2"),
            Self::Tick => ("bare", "m4 13 5 5L20 6", ""),
            Self::Cross => ("bare", "m5 5 14 14M19 5 5 19", ""),
            Self::Play => ("solid", "M7 5v14l11-7z", ""),
            Self::Person => ("bare", "M4 21a8 7 0 0 1 16 0M12 3a4 4 0 1 0 .01 0", ""),
        };
        html! {
            <svg class={classes!("token", class)} viewBox="0 0 24 24" aria-hidden="true">
                <path d={shape} /><path class="detail" d={detail} />
            </svg>
        }
    }
}

/// Returns a server just before the decision.
pub(super) fn server(decision: &Decision, id: NodeId) -> Option<&ServerView> {
    decision.before.servers.iter().find(|server| server.id == id)
}

/// Draws a server as it is just before the decision.
pub(super) fn actor(decision: &Decision, id: NodeId) -> Html {
    server(decision, id).map(|server| actor_as(id, server.role, server.term)).unwrap_or_default()
}

pub(super) fn actor_as(id: NodeId, role: Option<Role>, term: Term) -> Html {
    let (class, role) = match role {
        Some(Role::Leader) => ("leads", "leader"),
        Some(Role::Candidate | Role::PreCandidate) => ("campaigns", "candidate"),
        Some(Role::Follower) => ("follows", "follower"),
        None => ("is-down", "crashed"),
    };
    html! {
        <span class={classes!("actor", class, term::class(term))}>
            <span class="face"><b translate="no">{ id.to_string() }</b><small>{ format!("term {term}") }</small></span>
            <span class="part">{ role }</span>
        </span>
    }
}

pub(super) fn client() -> Html {
    html! {
        <span class="actor is-client t0">
            <span class="face">{ Mark::Person.draw() }</span><span class="part">{ "client" }</span>
        </span>
    }
}

/// Draws an arrow with a message and its words. With the clock, no message leaves.
pub(super) fn flight(mark: Mark, term: Term, words: &str) -> Html {
    let class = classes!("flight", term::class(term), (mark == Mark::Clock).then_some("is-held"));
    html! { <span {class}><span class="arrow">{ mark.draw() }</span><span class="said">{ words }</span></span> }
}

/// Draws a change with its words. Unlike a message, it has a double arrow without a shape.
pub(super) fn change(words: &str) -> Html {
    html! { <span class="flight is-change t0"><span class="arrow" /><span class="said">{ words }</span></span> }
}

/// Draws an entry with its write and its term.
pub(super) fn entry(entry: &EntryView) -> Html {
    single_tile(&tile(entry))
}

/// Describes an entry without the progress of its server, because a decision can show it in the place of another copy.
pub(super) fn tile(entry: &EntryView) -> Tile {
    Tile { storage: Storage::Disk, is_applied: false, ..cluster::tile(entry) }
}

/// Draws the place of a missing entry or vote.
pub(super) fn vacancy() -> Html {
    html! { <span class="brick is-vacant"><span class="unseen">{ "none" }</span></span> }
}

/// Draws a value of the state machine, such as `x=3`.
pub(super) fn pair(text: &str) -> Html {
    html! { <b class="stored" translate="no">{ text }</b> }
}

//! The servers, entries and messages of a decision, in the shapes and colours of the lab.

use raftarium_sim::core::{NodeId, Role, Term};
use raftarium_sim::levels::Decision;
use raftarium_sim::{EntryView, Op, ServerView};
use yew::prelude::*;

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
    Memory,
    Disk,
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
            Self::Memory => ("bare", "M6 6h12v12H6z", "M10 2v4m4-4v4m-4 12v4m4-4v4M2 10h4m-4 4h4m12-4h4m-4 4h4"),
            Self::Disk => ("bare", "M4 6c0-4 16-4 16 0v12c0 4-16 4-16 0z", "M4 6c0 4 16 4 16 0M4 12c0 4 16 4 16 0"),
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
        None => ("is-down", "down"),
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
    entry_after(None, entry)
}

/// Like [`entry`], but tells if a client has sent the write of the `previous` entry again.
pub(super) fn entry_after(previous: Option<&EntryView>, entry: &EntryView) -> Html {
    let is_retry = matches!(entry.op, Some(Op::Put { .. })) && previous.is_some_and(|it| it.op == entry.op);
    let class = classes!("brick", term::class(entry.id.term), entry.committed.then_some("is-committed"));
    html! {
        <span {class}>
            if is_retry {
                <small>{ "retry" }</small>
            } else if let Some(op) = &entry.op {
                <b translate="no">{ op.to_string() }</b>
            } else {
                <small>{ if entry.membership.is_some() { "members" } else { "empty" } }</small>
            }
            <small>{ format!("term {}", entry.id.term) }</small>
        </span>
    }
}

/// Draws the place of a missing entry or vote.
pub(super) fn vacancy() -> Html {
    html! { <span class="brick is-vacant"><span class="unseen">{ "none" }</span></span> }
}

/// Draws a value of the state machine, such as `x=3`.
pub(super) fn pair(text: &str) -> Html {
    html! { <b class="stored" translate="no">{ text }</b> }
}

//! The servers and messages of a decision, in the shapes and colours of the lab.
//!
//! A crossed block refuses entries, a crossed diamond refuses a vote, and a clock stands for a message that waits.

use raftarium_sim::core::{Role, Term};
use yew::prelude::*;

use crate::common::words::with_names;
use crate::state::learn::attack::explanation::card::{Actor, Arrow};
use crate::widgets::term;

const BLOCK: &str = "M5 5h14v14H5z";
const DIAMOND: &str = "m12 2 10 10-10 10L2 12z";
const STRIKE: &str = "m9 9 6 6m0-6-6 6";
const DIAL: &str = "M12 2.5a9.5 9.5 0 1 0 .01 0";
const HANDS: &str = "M12 7v5l4 2";
const PERSON: &str = "M4 21a8 7 0 0 1 16 0M12 3a4 4 0 1 0 .01 0";

pub(super) fn actor(actor: Actor) -> Html {
    let Actor::Server { id, role, term, is_old_leader } = actor else {
        return html! {
            <span class="actor is-client t0">
                <span class="face">{ token(PERSON, "") }</span><span class="part">{ "client" }</span>
            </span>
        };
    };

    let (class, role) = match role {
        Some(Role::Leader) if is_old_leader => ("leads", "old leader"),
        Some(Role::Leader) => ("leads", "leader"),
        Some(Role::Candidate | Role::PreCandidate) => ("campaigns", "candidate"),
        Some(Role::Follower) => ("follows", "follower"),
        None => ("is-crashed", "crashed"),
    };
    html! {
        <span class={classes!("actor", class, term::class(term))}>
            <span class="face"><b translate="no">{ id.to_string() }</b></span><span class="part">{ role }</span>
        </span>
    }
}

/// Draws an arrow with its words, in the colour of its sender.
pub(super) fn flight(from: Actor, arrow: Arrow, words: &str) -> Html {
    let mark = match arrow {
        Arrow::Rejected => token(BLOCK, STRIKE),
        Arrow::VoteRefused => token(DIAMOND, STRIKE),
        Arrow::Wait => token(DIAL, HANDS),
    };
    let colour = if let Actor::Server { term, .. } = from { term } else { Term(0) };

    let class = classes!("flight", term::class(colour), (arrow == Arrow::Wait).then_some("is-held"));
    html! { <span {class}><span class="said">{ with_names(words) }</span><span class="arrow">{ mark }</span></span> }
}

fn token(shape: &'static str, detail: &'static str) -> Html {
    html! {
        <svg class="token" viewBox="0 0 24 24" aria-hidden="true">
            <path d={shape} /><path class="detail" d={detail} />
        </svg>
    }
}

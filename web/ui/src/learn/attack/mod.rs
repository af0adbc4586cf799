//! "Make it lie": the receipt of a client, and the tools to make the cluster lose the confirmed write.
//!
//! The page has a picture and a panel, and the [`Stage`] chooses the content of both. `tools` fills the panel of an
//! open attack, and `outcome` that of all later stages. `evidence` draws the receipt and the logs.

mod decision;
mod evidence;
pub(crate) mod keys;
mod outcome;
mod panel;
mod picker;
mod swap;
mod tools;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::Role;
use yew::prelude::*;

use crate::common::cluster::Cluster;
use crate::common::header::{Tab, places};
use crate::common::share::share;
use crate::facts::progress::LESSONS;
use crate::learn::attack::evidence::Evidence;
use crate::learn::attack::panel::AttackPanel;
use crate::learn::attack::swap::Swap;
use crate::picture::ring::Line;
use crate::state::learn::attack::{Attack, Stage, Topic};
use crate::state::{Dispatch, Pointed, Selection, State};
use crate::widgets::drop::drop_down;

/// Returns the text and the buttons of an attack.
pub(crate) fn attack_panel(state: &State, attack: &Attack) -> Html {
    html! {
        <AttackPanel
            attack={attack.clone()}
            view={Rc::clone(&state.run.view)}
            playing={state.playback.playing}
            notice={state.notice.clone()}
        />
    }
}

/// Returns the bar above an attack.
pub(crate) fn attack_bar(dispatch: &Dispatch, attack: &Attack) -> Html {
    let number = (attack.level.number > 0).then(|| format!("Attack {} of {LESSONS} · ", attack.level.number));
    html! {
        <header class="bar lesson">
            { places(dispatch, Tab::Learn) }
            <p class="place">
                <span><span class="wide-only">{ number }</span><strong>{ &attack.level.title }</strong></span>
            </p>
            <div class="wide-only">{ drop_down("share", "Share", html! { "Share" }, share(dispatch)) }</div>
        </header>
    }
}

/// Returns the picture of an attack: the cluster beside its promise and its logs, or one thing in large.
pub(crate) fn clusters(state: &State, attack: &Attack) -> Html {
    if let Some(step) = attack.shown_step() {
        return decision::picture(attack, step);
    }

    let line = match attack.topic() {
        Topic::Votes | Topic::Terms => Line::Term,
        Topic::Copies => Line::Plain,
        Topic::Disk | Topic::Requests | Topic::Members => Line::Write,
    };
    html! {
        <>
            if attack.stage != Stage::Loss {
                <Cluster
                    view={without_pre_vote(&state.run.view)}
                    setup={Rc::clone(&state.run.setup)}
                    selection={Selection::Nothing}
                    pointed={Pointed::Nothing}
                    ease={state.visitor.ease}
                    is_playing={state.playback.playing}
                    mistaken={Rc::new(Vec::new())}
                    has_hand={attack.is_first_look()}
                    {line}
                />
                if !attack.is_first_look() {
                    <Swap />
                }
            }
            <Evidence attack={attack.clone()} view={Rc::clone(&state.run.view)} />
        </>
    }
}

/// Shows a pre-candidate as a candidate, because only the last lesson explains the difference.
fn without_pre_vote(view: &Rc<View>) -> Rc<View> {
    let mut shown = Rc::clone(view);
    for (position, server) in view.servers.iter().enumerate() {
        if server.role == Some(Role::PreCandidate) {
            Rc::make_mut(&mut shown).servers[position].role = Some(Role::Candidate);
        }
    }
    shown
}

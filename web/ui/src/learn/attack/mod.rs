//! "Make it lie": the receipt of a client, and the tools to make the cluster lose the confirmed write.
//!
//! The page has a picture and a panel, and the [`Stage`] chooses the content of both. `tools` fills the panel of an
//! open attack, and `outcome` that of all later stages. `evidence` draws the receipt and the logs.

pub(crate) mod decision;
mod evidence;
pub(crate) mod keys;
mod outcome;
mod panel;
mod picker;
mod swap;
mod tools;

use std::rc::Rc;

use yew::prelude::*;

use crate::common::cluster::Cluster;
use crate::common::header::{Tab, places};
use crate::common::share::share;
use crate::facts::progress::LESSONS;
use crate::learn::attack::decision::DecisionPicture;
use crate::learn::attack::evidence::Evidence;
use crate::learn::attack::panel::AttackPanel;
use crate::learn::attack::swap::Swap;
use crate::picture::ring::Line;
use crate::state::learn::attack::{Attack, AttackAction, Stage, Topic};
use crate::state::{Dispatch, PlaceAction, Pointed, Selection, Side, State, use_dispatch};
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
            if !attack.welcomes {
                <div class="wide-only">{ drop_down("share", "Share", html! { "Share" }, share(dispatch)) }</div>
            }
        </header>
    }
}

/// Returns the picture of an attack: the cluster beside its promise and its logs, or one thing in large.
pub(crate) fn clusters(state: &State, attack: &Attack) -> Html {
    if let (Stage::Decision, Some(decision)) = (attack.stage, &attack.decision) {
        return html! { <Deciding decision={Rc::clone(decision)} /> };
    }

    let line = match attack.topic() {
        Topic::Votes | Topic::Terms => Line::Term,
        Topic::Copies | Topic::Disk | Topic::Requests | Topic::Members => Line::Write,
    };
    html! {
        <>
            if attack.stage != Stage::Loss {
                <Cluster
                    view={Rc::clone(&state.run.view)}
                    setup={Rc::clone(&state.run.setup)}
                    selection={Selection::Nothing}
                    pointed={Pointed::Nothing}
                    ease={state.visitor.ease}
                    mistaken={Rc::new(Vec::new())}
                    is_attacked=true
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

#[derive(Properties, PartialEq)]
struct DecidingProps {
    decision: Rc<raftarium_sim::levels::Decision>,
}

#[component]
fn Deciding(DecidingProps { decision }: &DecidingProps) -> Html {
    let onplay = use_dispatch().reform(|side| {
        let stage = if side == Side::B { Stage::WithoutRule } else { Stage::WithRule };
        PlaceAction::Attack(AttackAction::Play(stage)).into()
    });

    html! {
        <section class="panel parting" id="cluster" tabindex="-1" aria-labelledby="parting-title">
            <h2 id="parting-title">{ "Both runs are the same until this moment." }</h2>
            <DecisionPicture decision={Rc::clone(decision)} {onplay} />
        </section>
    }
}

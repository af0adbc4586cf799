//! The choice of servers for people who don't draw or click in the picture.

use raftarium_sim::core::NodeId;
use raftarium_sim::levels::Move;
use yew::prelude::*;

use crate::learn::attack::panel::Props;
use crate::state::learn::attack::AttackAction;
use crate::state::{Dispatch, PlaceAction};

/// The tools that need a server.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    Cut,
    Crash,
}

/// Returns the servers to choose from, for people who don't draw or click in the picture.
pub(super) fn picker(
    dispatch: &Dispatch,
    props: &Props,
    open: Tool,
    tool: &UseStateHandle<Option<Tool>>,
    side: &UseStateHandle<Vec<NodeId>>,
) -> Html {
    let strike = |what: Move| {
        let (dispatch, tool, side) = (dispatch.clone(), tool.clone(), side.clone());
        Callback::from(move |_: MouseEvent| {
            tool.set(None);
            side.set(Vec::new());
            dispatch.emit(PlaceAction::Attack(AttackAction::Strike(what.clone())).into());
        })
    };
    let servers = props.view.servers.iter().map(|server| {
        let id = server.id;
        match open {
            Tool::Crash if server.role.is_none() => Html::default(),
            Tool::Crash => choice(id, None, strike(Move::Crash(id))),
            Tool::Cut => {
                let (side, chosen) = (side.clone(), side.contains(&id));
                let onclick = Callback::from(move |_: MouseEvent| {
                    let others = side.iter().copied().filter(|other| *other != id);
                    side.set(others.chain((!chosen).then_some(id)).collect());
                });
                choice(id, Some(chosen.to_string()), onclick)
            }
        }
    });
    let is_valid = !side.is_empty() && side.len() < props.view.servers.len();
    let onclick = strike(Move::Cut(side.to_vec()));
    let (name, verb) = match open {
        Tool::Cut => ("Servers to cut off", "Cut off"),
        Tool::Crash => ("Server to crash", "Crash"),
    };

    html! {
        <div class="picker" role="group" aria-label={name}>
            <span>{ verb }</span>
            { crate::widgets::keyed(servers) }
            if open == Tool::Cut {
                <button type="button" class="button primary" disabled={!is_valid} {onclick}>{ "Cut" }</button>
            }
        </div>
    }
}

fn choice(id: NodeId, pressed: Option<String>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button key={id.0} type="button" class="button" translate="no" aria-pressed={pressed} {onclick}>
            { id.to_string() }
        </button>
    }
}

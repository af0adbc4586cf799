//! The choice of servers for people who don't draw or click in the picture.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::core::NodeId;
use raftarium_sim::levels::Move;
use yew::prelude::*;

use super::buttons::ploy;
use crate::state::learn::attack::AttackAction;
use crate::state::{on, use_dispatch};
use crate::widgets::keyed;

/// The tools that need a server.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tool {
    Cut,
    Crash,
}

impl Tool {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Cut => "Cut",
            Self::Crash => "Crash",
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) tool: Tool,
    pub(super) view: Rc<View>,
}

/// A button for each server. A crash happens at once, and a cut when its side is complete.
#[component]
pub(super) fn Picker(Props { tool, view }: &Props) -> Html {
    let dispatch = use_dispatch();
    let side = use_state_eq(Vec::<NodeId>::new);
    let strike = |what: Move| on(&dispatch, ploy(AttackAction::Strike(what)));

    if *tool == Tool::Crash {
        let running = view.servers.iter().filter(|server| server.role.is_some());
        let servers = running.map(|server| choice(server.id, None, strike(Move::Crash(server.id))));
        return html! { <div class="choices picker" role="group" aria-label="Server to crash">{ keyed(servers) }</div> };
    }

    let servers = view.servers.iter().map(|server| {
        let (id, side) = (server.id, side.clone());
        let is_chosen = side.contains(&id);
        let onclick = Callback::from(move |_: MouseEvent| {
            let others = side.iter().copied().filter(|other| *other != id);
            side.set(others.chain((!is_chosen).then_some(id)).collect());
        });
        choice(id, Some(is_chosen.to_string()), onclick)
    });
    let is_valid = !side.is_empty() && side.len() < view.servers.len();
    let onclick = is_valid.then(|| strike(Move::Cut(side.to_vec())));
    html! {
        <div class="choices picker" role="group" aria-label="Servers to cut off">
            { keyed(servers) }
            <button type="button" class="button" aria-disabled={(!is_valid).then_some("true")} {onclick}>{ "Cut off" }</button>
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

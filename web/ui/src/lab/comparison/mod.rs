//! Two clusters side by side, in lockstep.

pub(crate) mod choose;
pub(crate) mod versus;
pub(crate) mod words;

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use raftarium_sim::{Setup, View};
use yew::prelude::*;

use crate::facts::overwritten::Overwritten;
pub(crate) use crate::lab::comparison::choose::ChooseForm;
pub(crate) use crate::lab::comparison::versus::versus;
use crate::picture::logs::Log;
use crate::picture::ring::Cluster;
use crate::state::{Action, Dispatch, Ease, PanelAction, Pointed, Selection, Side, State, use_dispatch};

/// Returns the ring and the logs of each cluster.
pub(crate) fn halves(state: &State) -> Html {
    let Some(other) = &state.run.other else { return Html::default() };
    let half = |side: Side, of: &State| {
        html! {
            <Half
                {side}
                view={Rc::clone(&of.run.view)}
                setup={Rc::clone(&of.run.setup)}
                selection={state.panels.selection}
                pointed={state.panels.pointed}
                ease={state.visitor.ease}
                gone={Rc::new(of.overwritten())}
                mistaken={Rc::new(of.mistaken())}
            />
        }
    };
    html! { <>{ half(Side::A, state) }{ half(Side::B, &other.state) }</> }
}

#[derive(Properties, PartialEq)]
struct Props {
    side: Side,
    view: Rc<View>,
    setup: Rc<Setup>,
    selection: Selection,
    pointed: Pointed,
    ease: Ease,
    gone: Rc<Vec<Overwritten>>,
    mistaken: Rc<Vec<NodeId>>,
}

/// One of the two clusters. A selection in it also switches the inspector to it.
#[component]
fn Half(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let side = props.side;
    let within: Dispatch = use_callback((dispatch, side), |action: Action, (dispatch, side)| {
        if let Action::Panel(PanelAction::Select(_)) = action {
            dispatch.emit(PanelAction::LookInto(*side).into());
        }
        dispatch.emit(action);
    });
    html! {
        <ContextProvider<Side> context={side}>
            <ContextProvider<Dispatch> context={within}>
                <Cluster view={Rc::clone(&props.view)} setup={Rc::clone(&props.setup)} selection={props.selection} pointed={props.pointed} ease={props.ease} mistaken={Rc::clone(&props.mistaken)} />
                <Log view={Rc::clone(&props.view)} selection={props.selection} gone={Rc::clone(&props.gone)} low=true />
            </ContextProvider<Dispatch>>
        </ContextProvider<Side>>
    }
}

//! Two clusters side by side, in lockstep.

pub(crate) mod choose;
pub(crate) mod versus;
pub(crate) mod words;

use std::rc::Rc;

use yew::prelude::*;

use crate::common::cluster::Cluster;
use crate::common::logs::Log;
pub(crate) use crate::lab::comparison::choose::ChooseForm;
pub(crate) use crate::lab::comparison::versus::versus;
use crate::state::{Action, Dispatch, PanelAction, Side, State, use_dispatch};

/// Returns the rings of both clusters.
pub(crate) fn rings(state: &State) -> Html {
    for_both(state, &|cluster| {
        html! {
            <Cluster
                view={Rc::clone(&cluster.run.view)}
                setup={Rc::clone(&cluster.run.setup)}
                selection={state.panels.selection}
                pointed={state.panels.pointed}
                accessibility={state.visitor.accessibility}
                is_playing={state.playback.playing}
                mistaken={Rc::new(cluster.run.mistaken())}
            />
        }
    })
}

/// Returns the logs of both clusters.
pub(crate) fn logs(state: &State) -> Html {
    for_both(state, &|cluster| {
        html! { <Log view={Rc::clone(&cluster.run.view)} selection={state.panels.selection} /> }
    })
}

fn for_both(state: &State, draw: &dyn Fn(&State) -> Html) -> Html {
    html! {
        if let Some(other) = &state.run.other {
            <Half side={Side::A}>{ draw(state) }</Half>
            <Half side={Side::B}>{ draw(&other.state) }</Half>
        }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    side: Side,
    children: Html,
}

/// A picture of one of the two clusters. A selection in it also switches the inspector to it.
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
                { props.children.clone() }
            </ContextProvider<Dispatch>>
        </ContextProvider<Side>>
    }
}

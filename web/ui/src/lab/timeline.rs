//! Connects the slider of the time bar to the state: tries which leaders can commit, and turns input into actions.

use raftarium_sim::World;
use yew::prelude::*;

use crate::common::tried::use_tried_chronicle;
use crate::picture::time::input::Input;
use crate::picture::time::slider::{Slider, Times};
use crate::state::{Action, PlaybackAction, RunAction, latest, use_dispatch};

/// The slider of the displayed run.
#[component]
pub(crate) fn Timeline(times: &Times) -> Html {
    let dispatch = use_dispatch();
    let oninput = use_callback(dispatch, |input, dispatch| dispatch.emit(action(input)));
    let chronicle = use_tried_chronicle();
    let untried = chronicle.untried().map(|stretch| stretch.event);
    let is_recorded = latest().run.with_world(World::is_recorded);

    html! { <Slider times={Times { chronicle, ..times.clone() }} {untried} {is_recorded} {oninput} /> }
}

fn action(input: Input) -> Action {
    match input {
        Input::PauseAt(at) => PlaybackAction::PauseAt(at).into(),
        Input::SeekBy(micros) => PlaybackAction::SeekBy(micros).into(),
        Input::SwitchBranch(id) => RunAction::SwitchBranch(id).into(),
        Input::RenameBranch(id, name) => RunAction::RenameBranch(id, name).into(),
        Input::DeleteBranch(id) => RunAction::DeleteBranch(id).into(),
    }
}

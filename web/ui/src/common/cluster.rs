//! Connects the ring to the state: adds the facts that a view lacks, and turns input into actions.

use raftarium_sim::{Command, World};
use yew::prelude::*;

use crate::picture::ring::moment::{Moment, moments};
use crate::picture::ring::{ClusterPicture, Input, Scene, Setting};
use crate::state::{About, Action, NoticeAction, PanelAction, RunAction, Side, State, latest, use_dispatch, use_side};

/// The ring of the displayed run. The added facts change only together with the view.
#[component]
pub(crate) fn Cluster(scene: &Scene) -> Html {
    let dispatch = use_dispatch();
    let oninput = use_callback(dispatch, |input, dispatch| dispatch.emit(action(input)));
    let side = use_side();
    let page = latest();
    let state = match &page.run.other {
        Some(other) if side == Side::B => &other.state,
        _ => &page,
    };

    // A label such as "commits x=1" would answer a question of the exam.
    let moments = if state.place.is_examining() { Vec::new() } else { recent_moments(state) };

    let cargo = state.run.cargo();
    let protection = state.run.with_world(World::protection);
    let setting = if page.has_simple_picture() { Setting::Course } else { Setting::Lab };
    html! { <ClusterPicture scene={scene.clone()} {cargo} {moments} {protection} {setting} {oninput} /> }
}

/// Returns what each leader has just achieved.
pub(crate) fn recent_moments(state: &State) -> Vec<Moment> {
    let records = state.run.all_records();
    let count = state.run.record_count() as u64;
    let past = &records[..records.partition_point(|record| record.id.0 < count)];
    moments(&state.run.view, past)
}

fn action(input: Input) -> Action {
    match input {
        Input::Select(selection) => PanelAction::Select(selection).into(),
        Input::Point(pointed) => PanelAction::Point(pointed).into(),
        Input::CutOrHeal(a, b) => RunAction::CutOrHeal(a, b).into(),
        Input::Partition(groups) => RunAction::Do(Command::Partition { groups }).into(),
        Input::Heal => RunAction::Do(Command::HealAll).into(),
        Input::MissedLine => {
            let words = "All servers are on one side of this line. Draw it between them.";
            NoticeAction::Complain(About::Command, words.to_owned()).into()
        }
    }
}

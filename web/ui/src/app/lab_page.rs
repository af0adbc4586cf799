//! Puts the lab together: its header and notes, the stage, the panels and the time bar.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::note::note_bar;
use crate::app::shared_run::Warning;
use crate::app::side::side_panel;
use crate::app::top_bar::TopBar;
use crate::app::welcome::welcome;
use crate::browser::shape::use_shape;
use crate::common::pictures::{RingAndLogs, use_ring_and_logs};
use crate::lab::actions::Repeats;
use crate::lab::actions::first::{self, FirstButtons};
use crate::lab::comparison::{self, versus};
use crate::lab::conditions;
use crate::lab::requests::Clients;
use crate::lab::status::{Checked, Status};
use crate::lab::story::foot::{self, Foot};
use crate::lab::story::{self, Story};
use crate::lab::time_bar::time_bar;
use crate::lab::tools::tickets::Tickets;
use crate::lab::views::views;
use crate::learn::task::line::TaskLine;
use crate::state::{Dispatch, Lab, State, Table, use_dispatch};
use crate::yours::finding::finding;

/// Returns the header, and the notes between it and the cluster.
pub(super) fn header(dispatch: &Dispatch, state: &State, lab: &Lab) -> Html {
    html! {
        <>
            <TopBar
                offer={state.opening.offer.clone()}
                told={lab.told.as_ref().map(|told| AttrValue::from(told.lesson.title.clone()))}
                note={lab.note.clone()}
                voice={state.visitor.voice}
                accessibility={state.visitor.accessibility}
            />
            { welcome(state) }
            if let Some(reopened) = state.run.reopened.as_ref().filter(|_| state.run.warns) {
                <Warning reopened={Rc::clone(reopened)} />
            }
            if let Some(task) = lab.task {
                <TaskLine {task} />
            }
            { note_bar(dispatch, &lab.note) }
            <Repeats schedule={Rc::clone(&state.run.schedule)} chaos={state.run.chaos} />
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) state: Rc<State>,
    /// The state that the panels show. It may be a few frames old.
    pub(super) calm: Rc<State>,
}

/// The main part of the lab, and the time bar.
#[component]
pub(super) fn LabPage(Props { state, calm }: &Props) -> Html {
    let (dispatch, shape) = (use_dispatch(), use_shape());
    let told = use_memo(state.panel_version, |_| story::Props::of(calm));
    let said = use_memo(state.panel_version, |_| foot::said(calm));
    let first = use_memo(state.panel_version, |_| first::Props::of(calm));
    let readings = use_memo(state.panel_version, |_| shows_conditions(calm).then(|| conditions::readings(calm)));
    let RingAndLogs { ring, logs } = use_ring_and_logs(state, calm);
    let now = state.playback.now.as_micros().to_string();

    html! {
        <>
            <main class={classes(state)} data-now={now}>
                <Story ..story::Props::clone(&told) />
                if state.run.other.is_some() {
                    { versus(&dispatch, state) }
                    { comparison::rings(state) }
                    { views(calm, &told, comparison::logs(state)) }
                } else {
                    { ring }
                    if let Some(tickets) = tickets(calm).filter(|_| shape.is_for_others()) {
                        { tickets }
                    } else {
                        { views(calm, &told, logs) }
                    }
                }
                <div class="doing">
                    if state.run.is_simulated() {
                        <FirstButtons ..first::Props::clone(&first) />
                    }
                    if let Some(readings) = &*readings {
                        { conditions::sliders(readings) }
                    }
                    <Foot notice={state.notice.clone()} said={Option::clone(&said)} />
                    if state.run.other.is_none() && state.run.foreign.is_none() {
                        <Status rules={Checked::all(&calm.run.view)} run={calm.run.version} />
                    }
                </div>
                if let Some(foreign) = &state.run.foreign {
                    { finding(&dispatch, foreign) }
                } else if state.panels.requests_open && state.run.is_simulated() {
                    { clients(&calm.shown()) }
                }
                { side_panel(state, calm) }
            </main>
            { time_bar(state, calm) }
        </>
    }
}

/// Returns the tickets, if they take the place of the logs.
pub(super) fn tickets(state: &State) -> Option<Html> {
    let is_shown = state.panels.table == Table::Tickets;
    is_shown.then(|| html! { <Tickets view={Rc::clone(&state.run.view)} clients={state.run.setup.clients} /> })
}

fn shows_conditions(state: &State) -> bool {
    state.panels.conditions_open && state.run.is_simulated()
}

fn classes(state: &State) -> Classes {
    let is_reading = state.panels.table.tab() != Table::Logs;
    let has_card = state.panels.inspects() && state.panels.sheet.is_none() && state.panels.panel.is_none();
    classes!(
        "places",
        "staged",
        is_reading.then_some("reading"),
        state.run.other.is_some().then_some("comparing"),
        state.playback.playing.then_some("playing"),
        state.panels.fills_side().then_some("inspected"),
        has_card.then_some("carded"),
        shows_conditions(state).then_some("adjusting"),
        state.run.foreign.is_some().then_some("recorded"),
        state.opening.awaits_build().then_some("awaiting"),
    )
}

fn clients(state: &State) -> Html {
    html! {
        <Clients
            view={Rc::clone(&state.run.view)}
            clients={state.run.setup.clients}
            focus_count={state.panels.request_focus}
            ask_as={state.panels.ask_as}
        />
    }
}

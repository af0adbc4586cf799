//! The table below the logs: the variables that a beat names, and the answers in lessons about clients.

use raftarium_sim::{Request, ServerView, View};
use yew::prelude::*;

use crate::common::variables::{Value, row};
use crate::facts::request::heard_with_serial_number;
use crate::facts::variables::Variable;
use crate::state::learn::lesson::{LessonState, named_variables};
use crate::state::{State, Table};

/// Returns the table of the displayed beat, if it has one.
pub(super) fn data(state: &State, view: &View) -> Html {
    let mut variables = named_variables(state);

    // The panel "Clients" already has all answers.
    let panel = state.place.lesson().and_then(LessonState::shown).map(|beat| Table::of_panel(beat.panel));
    let has_clients = state.place.has_data() && panel != Some(Table::Clients);

    // The state machine stands beside each log.
    variables.retain(|variable| *variable != Variable::StateMachine);

    html! {
        if has_clients || !variables.is_empty() {
            <dl class="data" aria-label="Data">
                { for variables.iter().map(|variable| values(*variable, view)) }
                if has_clients {
                    <dt>{ "Clients" }</dt>
                    <dd>{ answers(view).join(" · ") }</dd>
                }
            </dl>
        }
    }
}

/// Returns a row with the value of a variable for each server.
fn values(variable: Variable, view: &View) -> Html {
    let value = |server: &ServerView| Value { server: server.id.to_string(), text: variable.value(server, view) };
    row(variable.name(), view.servers.iter().map(value).collect())
}

/// Describes the last answer to each client.
fn answers(view: &View) -> Vec<String> {
    let mut last: Vec<&Request> = Vec::new();
    for request in &view.requests {
        match last.iter_mut().find(|other| other.client == request.client) {
            Some(other) => *other = request,
            None => last.push(request),
        }
    }
    last.iter().map(|request| format!("{}: {}", request.client, heard_with_serial_number(request))).collect()
}

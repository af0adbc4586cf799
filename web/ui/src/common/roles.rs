//! The panel "Roles" for the displayed run.

use raftarium_sim::panel::Subject;
use raftarium_sim::panel::roles::Roles;
use yew::prelude::*;

use crate::picture::panel::Panel;
use crate::state::learn::lesson::LessonState;
use crate::state::{PanelAction, Selection, State, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) state: State,
}

/// Figure 4 of the paper with the servers of the run. It is laid out again only when a role or an arrow changes.
#[component]
pub(crate) fn RolesPanel(Props { state }: &Props) -> Html {
    let draw = use_callback(shown(state), |room, roles| roles.draw(room));
    let dispatch = use_dispatch();
    let onpress = use_callback(dispatch, |subject, dispatch| {
        if let Subject::Server(id) = subject {
            dispatch.emit(PanelAction::Select(Selection::Server(id)).into());
        }
    });
    html! { <Panel name="Roles" {draw} {onpress} /> }
}

/// Returns what the panel shows. Its labels could answer a question that waits.
pub(crate) fn shown(state: &State) -> Roles {
    let roles = state.run.roles(state.playback.now);
    if state.place.lesson().is_some_and(LessonState::has_choice) { roles.without_reasons() } else { roles }
}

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

#[cfg(test)]
mod tests {
    use raftarium_sim::gallery::Lesson;
    use raftarium_sim::panel::Room;

    use super::*;
    use crate::fixture::{after, start};
    use crate::state::learn::lesson::Turn;
    use crate::state::{OpenAction, Opened, PlaceAction};

    const LESSON: &str = r#"{ "version": 1, "title": "Roles", "group": "course", "steps": [
        { "at": 1, "panel": "roles", "say": "One.", "do": [{ "time_out": "S1" }] },
        { "after": 1, "say": "Two.", "ask": { "question": "Why?", "answers": [
            { "text": "Yes", "right": true, "steps": [{ "say": "Right." }] }, { "text": "No" }
        ] } }
    ] }"#;

    #[test]
    fn the_roles_give_no_reason_while_a_question_waits() {
        let has_reason =
            |state: &State| format!("{:?}", shown(state).draw(Room { width: 600, height: 400 })).contains("times out");
        let lesson = Opened { beat: 1, ..Opened::new(Lesson::read(LESSON).expect("a valid lesson")) };

        let asking = after(start(), [OpenAction::OpenLesson(Box::new(lesson)).into()]);

        assert!(!has_reason(&asking));
        assert!(has_reason(&after(asking, [PlaceAction::Learn(Turn::Answer(0)).into()])));
    }
}

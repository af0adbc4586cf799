//! The panel beside the logs.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::shape::shape;
use crate::lab::actions::inspector::Inspector;
use crate::lab::actions::inspector::lesson::LessonCard;
use crate::lab::comparison::ChooseForm;
use crate::lab::new_run::NewRun;
use crate::lab::tools::ToolPanel;
use crate::state::address::Address;
use crate::state::{Panel, Selection, State};

/// Returns the open panel of the lab, the inspector or the tool. `calm` may be a few frames old.
pub(crate) fn side_panel(state: &State, calm: &State) -> Html {
    html! {
        <>
            { above_tool(state, calm) }
            if let Some(tool) = state.panels.tool {
                <ToolPanel {tool} state={calm.clone()} hidden={state.panels.covers_tool()} />
            }
        </>
    }
}

/// The places for the card in a lesson. In neither does it cover the servers or the logs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CardPlace {
    /// In its own column, if the window is wide.
    Beside,
    /// Below the picture, after the answers.
    Below,
}

/// Returns the open card of a lesson, if it belongs into this place.
pub(crate) fn lesson_card(state: &State, place: CardPlace) -> Html {
    let card = state.place.lesson().map_or(Selection::Nothing, |lesson| lesson.card);
    if card == Selection::Nothing {
        return Html::default();
    }

    let fitting = if shape().wide { CardPlace::Beside } else { CardPlace::Below };
    html! {
        if place == fitting {
            <LessonCard view={Rc::clone(&state.run.view)} {card} />
        }
    }
}

fn above_tool(state: &State, calm: &State) -> Html {
    match state.panels.panel {
        Some(Panel::Compare) => html! { <ChooseForm setup={Rc::clone(&state.run.setup)} /> },
        Some(Panel::NewRun) => {
            html! { <NewRun address={Address::of(&state.run.setup)} notice={state.notice.clone()} /> }
        }
        None if state.panels.inspects() => inspector(&calm.shown()),
        None => Html::default(),
    }
}

fn inspector(state: &State) -> Html {
    html! {
        <Inspector
            view={Rc::clone(&state.run.view)}
            selection={state.panels.selection}
            sheet={state.panels.sheet.clone()}
            why={state.panels.why.clone()}
            chaos={state.run.chaos}
        />
    }
}

//! The panel beside the logs.

use std::rc::Rc;

use yew::prelude::*;

use crate::actions::inspector::Inspector;
use crate::compare::ChooseForm;
use crate::explore::ToolPanel;
use crate::facts::numbering::Numbering;
use crate::state::{Panel, State};
use crate::time::events::Events;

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

fn above_tool(state: &State, calm: &State) -> Html {
    match state.panels.panel {
        Some(Panel::Compare) => html! { <ChooseForm setup={Rc::clone(&state.run.setup)} /> },
        Some(Panel::Events) => {
            let shown = calm.shown();
            html! {
                <Events
                    count={shown.record_count()}
                    run={calm.run.version}
                    servers={shown.run.view.servers.len()}
                    numbering={Numbering::of(&shown.run.view)}
                    why={calm.panels.why.clone()}
                />
            }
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

//! The tools around Raft.
//!
//! Each tool is a panel with one sentence and a first task. A task only gives ordinary actions to the displayed run, so
//! the picture shows it, a link contains it, and Undo takes it back. Its outcome is read from the run.

mod benchmarker;
mod checks;
mod crdts;
pub(crate) mod operate;
mod quorum;
mod security;
mod task;
pub(crate) mod tickets;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::browser::{document, focus};
use crate::lab::menus::CLUSTER_BUTTON;
use crate::state::panels::Tool;
use crate::state::{PanelAction, State, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

const TITLE: &str = "tool-title";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) tool: Tool,
    pub(crate) state: State,
    /// Whether a card or another panel has its place. The tool stays on the page, so that its measurements go on.
    pub(crate) hidden: bool,
}

/// The panel of a tool.
#[component]
pub(crate) fn ToolPanel(Props { tool, state, hidden }: &Props) -> Html {
    let dispatch = &use_dispatch();
    use_effect_with(*tool, |_| {
        let opener = document().active_element();
        focus(TITLE);
        move || return_focus(opener)
    });

    let content = match tool {
        Tool::Quorum => quorum::panel(dispatch, state),
        Tool::Benchmarker => benchmarker::panel(dispatch, state),
        Tool::Crdts => crdts::panel(dispatch, state),
        Tool::Security => security::panel(dispatch, state),
    };
    let onclick = on(dispatch, PanelAction::ShowTool(None));
    html! {
        <aside key={tool.name()} class="panel inspector open tool-panel" aria-labelledby={TITLE} hidden={*hidden}>
            <div class="head"><h2 id={TITLE} tabindex="-1">{ tool.name() }</h2></div>
            <button type="button" class="inside close" aria-label="Close this panel" title="Close (Esc)" {onclick}>
                { icon(Picture::Close) }
            </button>
            if state.run.other.is_some() {
                <p class="muted">{ "The tool acts on both clusters, and shows the results of A." }</p>
            }
            { content }
        </aside>
    }
}

/// Gives the focus back to the button that opened the panel, or else to the menu. A focus elsewhere on the page stays.
fn return_focus(opener: Option<Element>) {
    let is = |element: &Element, selector| element.matches(selector).unwrap_or(false);
    if document().active_element().is_some_and(|focused| !is(&focused, "body, .tool-panel *")) {
        return;
    }

    let opener = opener.filter(|opener| is(opener, "body button:not([popover] *, .tool-panel *)"));
    match opener {
        Some(opener) => _ = opener.unchecked_into::<HtmlElement>().focus(),
        None => focus(CLUSTER_BUTTON),
    }
}

/// Presses the button of a random task. `apply` returns the state after an action.
#[cfg(test)]
pub(super) fn press_any_task(dice: &mut raftarium_kit::Random, apply: &mut dyn FnMut(crate::state::Action) -> State) {
    let tasks = [
        quorum::REPLACE,
        quorum::REPLACE,
        quorum::RESTART,
        quorum::WEAKEN,
        crdts::SELL,
        crdts::SELL,
        crdts::MERGE,
        benchmarker::IN_TURN,
        benchmarker::AT_ONCE,
        security::PLAIN,
    ];
    dice.choose(&tasks).perform(apply);
}

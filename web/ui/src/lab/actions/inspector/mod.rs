//! The inspector: details and actions for the selected element, and answers to questions about it.

pub(crate) mod entry;
mod figure;
pub(crate) mod lesson;
pub(crate) mod link;
pub(crate) mod packet;
pub(crate) mod server;
pub(crate) mod why;

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::swarm::Chaos;
use yew::prelude::*;

use crate::forms::Sheet;
use crate::lab::actions::SheetForm;
use crate::lab::actions::inspector::entry::entry_facts;
use crate::lab::actions::inspector::link::link_facts;
use crate::lab::actions::inspector::packet::packet_facts;
use crate::lab::actions::inspector::server::server_facts;
use crate::lab::actions::inspector::why::Answer;
use crate::state::{Explained, PanelAction, Selection, latest, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    pub(crate) selection: Selection,
    /// The open form.
    pub(crate) sheet: Option<Rc<Sheet>>,
    /// The last answer.
    pub(crate) why: Option<Rc<Explained>>,
    pub(crate) chaos: Option<Chaos>,
}

/// Shows the open form, or the selected element and the last answer.
#[component]
pub(crate) fn Inspector(_: &Props) -> Html {
    let dispatch = use_dispatch();
    let state = &latest().shown();
    if let Some(sheet) = &state.panels.sheet {
        return html! {
            <aside class="panel inspector open filled" aria-label="Inspector">
                <button type="button" class="inside close" aria-label="Close form" title="Close without changes (Esc)" onclick={on(&dispatch, PanelAction::CloseForm)}>
                    { icon(Picture::Close) }
                </button>
                <SheetForm sheet={Rc::clone(sheet)} />
            </aside>
        };
    }
    let selected = state.panels.selection != Selection::Nothing;
    let content = match state.panels.selection {
        Selection::Nothing => Html::default(),
        Selection::Server(id) => server_facts(&dispatch, state, id),
        Selection::Link(a, b) => link_facts(&dispatch, state, a, b),
        Selection::Packet(packet) => packet_facts(&dispatch, state, packet),
        Selection::Entry(entry) => entry_facts(&dispatch, state, entry),
    };
    html! {
        <aside class="panel inspector open card-of-selection" aria-label="Inspector" tabindex="0">
            if let Some(told) = &state.panels.why {
                <Answer told={Rc::clone(told)} />
            }
            // An open answer has its own button, and is closed first.
            if selected && state.panels.why.is_none() {
                <button type="button" class="inside close" aria-label="Close inspector" title="Clear the selection (Esc)" onclick={on(&dispatch, PanelAction::Select(Selection::Nothing))}>
                    { icon(Picture::Close) }
                </button>
            }
            { content }
        </aside>
    }
}

/// A row in a list of facts, with the name that Figure 2 of the paper has for it.
pub(crate) fn variable(name: &'static str, in_paper: &'static str, value: String) -> Html {
    html! { <><dt>{ name }<code translate="no">{ in_paper }</code></dt><dd>{ value }</dd></> }
}

/// A row in a list of facts.
pub(crate) fn fact(name: &str, value: impl Into<Html>) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value.into() }</dd></> }
}

//! The clients: a form for requests, and their outcomes.

pub(crate) mod ask;
pub(crate) mod form;
pub(crate) mod list;

use std::rc::Rc;

use raftarium_sim::{ClientId, View};
use yew::prelude::*;

use crate::facts::names;
use crate::lab::requests::form::AskForm;
use crate::lab::requests::list::Requests;
use crate::state::{PanelAction, latest, on, use_dispatch};
use crate::widgets::dialog::close_button;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    /// The number of clients.
    pub(crate) clients: u32,
    /// Increases whenever the form should take the focus.
    pub(crate) focus_count: u32,
    /// The client for the next request, if the user has chosen one.
    pub(crate) ask_as: Option<ClientId>,
}

/// A form for new requests, and all requests as a list.
#[component]
pub(crate) fn Clients(props: &Props) -> Html {
    let Props { view, clients, focus_count, ask_as } = props;
    let wrong = if view.violations.is_empty() { None } else { latest().shown().run.first_wrong() };

    let close: Callback<()> = on(&use_dispatch(), PanelAction::ShowRequests(false));
    let onclick = close.reform(|_| ());
    // Inside the form, Escape closes it even while a card is open.
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    };

    html! {
        <section class="panel clients" id="clients" aria-label="Clients" {onkeydown}>
            <AskForm leader={names::leader(view).map(|leader| leader.id)} servers={view.servers.len()} clients={*clients} focus_count={*focus_count} ask_as={*ask_as} />
            { close_button(onclick) }
            if !view.requests.is_empty() {
                <Requests view={Rc::clone(view)} {wrong} />
            }
        </section>
    }
}

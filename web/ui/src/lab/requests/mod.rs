//! The clients: a form for requests, and their outcomes.

pub(crate) mod ask;
pub(crate) mod form;
pub(crate) mod list;

use std::rc::Rc;

use raftarium_sim::core::NodeId;
use raftarium_sim::{ClientId, View};
use yew::prelude::*;

use crate::facts::names;
use crate::lab::requests::form::AskForm;
use crate::lab::requests::list::Requests;
use crate::state::latest;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) view: Rc<View>,
    /// The number of clients.
    pub(crate) clients: u32,
    /// The server that the user wants to ask, and the number of such wishes.
    pub(crate) propose_to: (Option<NodeId>, u32),
    /// The client for the next request, if the user has chosen one.
    pub(crate) ask_as: Option<ClientId>,
}

/// A form for new requests, and all requests as a list.
#[component]
pub(crate) fn Clients(props: &Props) -> Html {
    let Props { view, clients, propose_to, ask_as } = props;
    let wrong = if view.violations.is_empty() { None } else { latest().shown().first_wrong() };
    html! {
        <section class="panel clients" id="clients" aria-label="Clients">
            <AskForm leader={names::leader(view).map(|leader| leader.id)} servers={view.servers.len()} clients={*clients} propose_to={*propose_to} ask_as={*ask_as} />
            if !view.requests.is_empty() {
                <Requests view={Rc::clone(view)} {wrong} />
            }
        </section>
    }
}

//! The button for the menu of the whole cluster.

use raftarium_sim::swarm::Chaos;
use yew::prelude::*;

use crate::lab::actions::open_menu;
use crate::state::{Subject, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The random faults, if they are on. The button then names them.
    pub(crate) chaos: Option<Chaos>,
}

/// The button that opens the menu with all faults.
#[component]
pub(crate) fn FaultsMenu(Props { chaos }: &Props) -> Html {
    let dispatch = use_dispatch();
    html! {
        <button
            type="button"
            class={classes!("button", "faults", chaos.map(|_| "on"))}
            aria-haspopup="dialog"
            title="Split the network, lose messages, break a rule …"
            onclick={open_menu(&dispatch, Subject::Cluster)}
        >
            { chaos.map_or_else(|| "More faults".to_owned(), |chaos| format!("Chaos: {}", chaos.name())) }
        </button>
    }
}

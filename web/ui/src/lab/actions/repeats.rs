//! The list of faults that come back.

use std::rc::Rc;

use raftarium_sim::swarm::Chaos;
use yew::prelude::*;

use crate::state::{RunAction, Scheduled, on, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) schedule: Rc<Vec<Scheduled>>,
    /// The random faults, if they are on.
    pub(crate) chaos: Option<Chaos>,
}

/// A line for each repeated fault, with a button that ends it.
#[component]
pub(crate) fn Repeats(props: &Props) -> Html {
    let dispatch = use_dispatch();
    if props.schedule.is_empty() && props.chaos.is_none() {
        return Html::default();
    }

    let mut lines = Vec::new();
    if let Some(chaos) = props.chaos {
        lines.push(line(&format!("Chaos: {}", chaos.name()), on(&dispatch, RunAction::SetChaos(None))));
    }
    for Scheduled { repeat, .. } in props.schedule.iter() {
        lines.push(line(&repeat.words(), on(&dispatch, RunAction::EndRepeat(Some(repeat.fault)))));
    }
    html! {
        <section aria-label="Running faults">
            <ul class="repeats" aria-label="Repeated faults">{ for lines }</ul>
        </section>
    }
}

fn line(words: &str, end: Callback<MouseEvent>) -> Html {
    html! {
        <li key={words}>
            <span>{ words }</span>
            <button
                type="button"
                class="button small"
                aria-label={format!("End: {words}")}
                title="End this, and repair the damage"
                onclick={end}
            >
                { "End" }
            </button>
        </li>
    }
}

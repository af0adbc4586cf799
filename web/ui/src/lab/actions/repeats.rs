//! The list of faults that come back.

use std::rc::Rc;

use yew::prelude::*;

use crate::state::{RunAction, Scheduled, on, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) schedule: Rc<Vec<Scheduled>>,
}

/// A line for each repeated fault, with a button that ends it.
#[component]
pub(crate) fn Repeats(props: &Props) -> Html {
    let dispatch = use_dispatch();
    if props.schedule.is_empty() {
        return Html::default();
    }
    let lines = props.schedule.iter().map(|scheduled| {
        let repeat = scheduled.repeat;
        let words = repeat.words();
        html! {
            <li key={words.clone()}>
                <span>{ &words }</span>
                <button type="button" class="button small" aria-label={format!("End: {words}")} title="End this, and repair the damage" onclick={on(&dispatch, RunAction::EndRepeat(Some(repeat.fault)))}>{ "End" }</button>
            </li>
        }
    });
    html! { <ul class="repeats" aria-label="Repeated faults">{ for lines }</ul> }
}

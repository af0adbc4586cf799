//! A question for paper.

use raftarium_sim::practice::Picks;
use yew::prelude::*;

use super::picture::{Drawing, Marks};
use super::told::right_answer;
use crate::state::learn::practice::Generated;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) name: Generated,
    /// Whether this is the key, with the answer and its reason.
    pub(crate) shows_key: bool,
}

#[component]
pub(crate) fn Printed(&Props { name, shows_key }: &Props) -> Html {
    let question = use_memo(name, |name| name.question());
    let right = question.right();
    let marks =
        if shows_key { Marks::Solved { picks: right, explained: None } } else { Marks::Picked(Picks::default()) };

    html! {
        <div class="printed-practice">
            <p><b>{ &question.text }</b>{ " " }{ question.instruction }</p>
            { Drawing { question: &question, picture: &question.picture, marks, onpick: None }.html() }
            if shows_key {
                <p><b>{ right_answer(&question) }</b>{ " " }{ question.rule }</p>
                <p>{ &question.choices[question.crux(right)].reason }</p>
            }
        </div>
    }
}

//! A question for paper.

use raftarium_sim::practice::{Kind, Picks, Question};
use yew::prelude::*;

use super::picture::{Drawing, Marks};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) kind: Kind,
    pub(crate) seed: u64,
    /// Whether this is the key, with the answer and its reason.
    pub(crate) shows_key: bool,
}

#[component]
pub(crate) fn Printed(&Props { kind, seed, shows_key }: &Props) -> Html {
    let question = use_memo((kind, seed), |&(kind, seed)| Question::new(kind, seed));
    let right = question.right();
    let marks =
        if shows_key { Marks::Solved { picks: right, explained: None } } else { Marks::Picked(Picks::default()) };

    html! {
        <div class="printed-practice">
            <p><b>{ &question.text }</b>{ " " }{ question.instruction }</p>
            { Drawing { question: &question, picture: &question.picture, marks, onpick: None }.html() }
            if shows_key {
                <p><b>{ format!("Answer: {}.", question.words(right)) }</b>{ " " }{ question.rule }</p>
                <p>{ &question.choices[question.crux(right)].reason }</p>
            }
        </div>
    }
}

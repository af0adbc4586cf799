//! The answer to the last question.

use std::rc::Rc;

use raftarium_sim::why::{Cause, Thing};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::state::{Dispatch, Explained, PanelAction, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};
use crate::widgets::seconds;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) told: Rc<Explained>,
}

/// Shows the question and its causes. Each cause links to its time. The answer stays open while a person follows the
/// links.
#[component]
pub(crate) fn Answer(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let node = use_node_ref();
    use_effect_with((node.clone(), props.told.number), |(node, _)| {
        if let Some(section) = node.cast::<HtmlElement>() {
            let _ = section.focus();
        }
    });
    let explanation = &props.told.explanation;
    let question = explanation.question.to_string();
    let at = seconds(explanation.at);
    let causes = explanation.causes.iter().enumerate().map(|(number, cause)| row(&dispatch, number, cause));
    html! {
        <section ref={node} class="answer" aria-labelledby="why-question" tabindex="-1">
            <button type="button" class="inside close" aria-label="Close answer" onclick={on(&dispatch, PanelAction::CloseWhy)}>
                { icon(Picture::Close) }
            </button>
            <h2 id="why-question">{ question }</h2>
            <ol aria-label="Causes">{ for causes }</ol>
            <p class="asked">
                { "Asked at " }
                <button type="button" class="time-link" aria-label={format!("Back to {at}, when you asked")} onclick={on(&dispatch, PanelAction::WhyAgain)}>{ at.clone() }</button>
            </p>
        </section>
    }
}

/// A cause. If it has a time or a place, a click goes there.
fn row(dispatch: &Dispatch, number: usize, cause: &Cause) -> Html {
    let leads = cause.at.is_some() || cause.about != Thing::Cluster;
    let when = cause.at.map(|at| html! { <span class="time-link">{ seconds(at) }</span> });
    html! {
        <li key={number}>
            if leads {
                <button type="button" class="event" onclick={on(dispatch, PanelAction::Follow(Box::new(cause.clone())))}>
                    <span class="words">{ cause.words.clone() }{ when.is_some().then_some(" ") }{ when }</span>
                </button>
            } else {
                <span class="words">{ cause.words.clone() }</span>
            }
        </li>
    }
}

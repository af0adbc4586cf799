//! The answer above the run of an entry. It is the same at every step, so that nothing below it moves.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::copy::CopyWithLink;
use crate::browser::focus::recover;
use crate::browser::{is_small_window, window};
use crate::state::learn::questions::Answered;
use crate::state::{Dispatch, OpenAction, Shelf, Wanted, on, use_dispatch};

const ANSWER: &str = "answer-bar";

/// The context with the entry that the page shows.
pub(crate) type ShownAnswer = Option<Rc<Answered>>;

/// The question, its answer and its runs. The bar is absent unless the displayed run has come from an entry.
///
/// A small window has no room for both the answer and the run, so the answer begins folded there.
#[component]
pub(crate) fn AnswerBar() -> Html {
    let dispatch = use_dispatch();
    let shown = use_context::<ShownAnswer>().flatten();

    let is_open = use_state_eq(|| !is_small_window());
    let ontoggle = {
        let is_open = is_open.setter();
        move |event: Event| is_open.set(event.target_unchecked_into::<Element>().has_attribute("open"))
    };

    // The link to a run can be far down on the page of its answer.
    use_effect_with(shown.as_ref().map(|answered| answered.entry.id.clone()), |id| {
        if id.is_some() {
            // Otherwise, the run below would take the focus, and a phone would scroll past the answer.
            recover(ANSWER);
            window().scroll_to_with_x_and_y(0.0, 0.0);
        }
    });

    let Some(answered) = shown else { return Html::default() };
    let entry = &answered.entry;
    let runs = answered.offered_runs();
    let moment = if answered.step == 0 { "At the start".to_owned() } else { format!("At step {}", answered.step) };
    let class = classes!("answer-bar", is_open.then_some("unfolded"));
    let to_page = on(&dispatch, OpenAction::Want(Wanted::new(Shelf::Questions, &entry.id)));
    html! {
        <section key={entry.id.clone()} id={ANSWER} tabindex="-1" {class} aria-label="Question and answer">
            <button type="button" class="ask-why to-figure" onclick={to_page}>{ "Show the figure" }</button>
            <details open={*is_open} {ontoggle}>
                <summary><h2>{ &entry.question }</h2></summary>
                <p class="short-answer">
                    { &entry.answer }{ " " }
                    <span class="cited">{ format!("({})", entry.section) }</span>{ " " }
                    <CopyWithLink entry={entry.clone()} />
                </p>
                if runs.len() > 1 {
                    <div class="its-runs" role="group" aria-label="Runs">
                        { for runs.iter().map(|&run| run_button(&dispatch, &answered, run)) }
                    </div>
                }
                <p class="to-see">
                    <button
                        type="button"
                        class="ask-why"
                        title="Return to this moment of the original run"
                        onclick={on(&dispatch, OpenAction::Want(answered.wanted(answered.run)))}
                    >
                        { moment }
                    </button>
                    { ": " }{ &answered.showing().see }
                </p>
            </details>
        </section>
    }
}

fn run_button(dispatch: &Dispatch, answered: &Answered, run: usize) -> Html {
    html! {
        <button
            type="button"
            class="button small"
            aria-current={(run == answered.run).then_some("true")}
            onclick={on(dispatch, OpenAction::Want(answered.wanted(run)))}
        >
            { &answered.entry.runs[run].title }
        </button>
    }
}

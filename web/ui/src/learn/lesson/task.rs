//! The goal of a task, with a hint on request.
//!
//! The task at the end of a lesson and a challenge of the tour are the caption of the stage. A student who leaves a
//! lesson for the lab gets a line above the lab instead.

use yew::prelude::*;

use super::wording::Wording;
use crate::common::words::{coloured, with_names};
use crate::facts::tasks::{Click, Task};
use crate::learn::player::{Caption, remark};
use crate::state::{PlaceAction, State, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

/// Whether the reader has asked for the hint.
pub(super) struct Hint {
    is_open: bool,
    ontoggle: Callback<MouseEvent>,
}

/// Each step of a task keeps its own hint until the reader asks.
#[hook]
pub(super) fn use_hint(task: Option<Task>) -> Hint {
    let hinted = use_state_eq(|| None);
    let here = task.map(|task| (task.number, task.position().0));
    let is_open = *hinted == here;
    Hint { is_open, ontoggle: Callback::from(move |_| hinted.set(if is_open { None } else { here })) }
}

impl Hint {
    fn button(&self, label: &str) -> Html {
        html! {
            <button type="button" class="ask-why" aria-expanded={self.is_open.to_string()} onclick={&self.ontoggle}>
                { label }
            </button>
        }
    }
}

/// Returns the goal. Below it stands how to play, the hint, or the conclusion.
pub(super) fn caption(state: &State, task: Task, hint: &Hint) -> Caption {
    let (wording, view) = (Wording::of(state), &state.run.view);
    let Some(tour) = state.place.tour() else {
        let help = task.hint().map(|text| help(task, hint, text, wording));
        return Caption { lead: goal(task), remarks: Vec::from_iter(help) };
    };

    let name = &tour.screen().name;
    let below = if task.is_done() {
        remark("solved", coloured(wording.text(&format!("{name}.done")), view))
    } else {
        help(task, hint, wording.text(&format!("{name}.hint")), wording)
    };
    Caption { lead: coloured(wording.text(name), view), remarks: vec![below] }
}

/// Returns the button for the hint. Until it is pressed, the line says what a click does.
fn help(task: Task, hint: &Hint, text: &str, wording: Wording<'_>) -> Html {
    let usage = task.click().map_or("", |click| match click {
        Click::CrashOrRestart => {
            wording.page("click_crashes", "Click a server to crash it, and click it again to restart it.")
        }
        Click::CutOff => {
            wording.page("click_cuts", "Click a server to cut it off, or draw a line through the network.")
        }
        Click::TimeOut => wording.page("click_times_out", "Click a server to make it a candidate."),
    });
    let shown = with_names(if hint.is_open { text } else { usage });
    remark("usage", html! { <>{ shown }{ " " }{ hint.button(wording.page("hint", "Hint")) }</> })
}

/// Returns the goal of a lesson's task, with the progress.
fn goal(task: Task) -> Html {
    let (step, steps) = task.position();
    let progress = match (task.is_done(), step) {
        (true, _) => "✓ Done.".to_owned(),
        (false, 1) => "Your turn:".to_owned(),
        (false, _) => format!("{} of {steps} steps done:", step - 1),
    };
    html! { <><strong>{ progress }</strong>{ " " }{ task.says() }</> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) task: Task,
}

/// The line with a task above the lab.
#[component]
pub(crate) fn TaskBar(&Props { task }: &Props) -> Html {
    let dispatch = use_dispatch();
    let hint = use_hint(Some(task));
    html! {
        <section class="your-turn" aria-label="Task">
            <p aria-live="polite">
                { goal(task) }{ " " }
                if let Some(text) = task.hint() {
                    { hint.button("Hint") }
                    if hint.is_open {
                        <span class="task-hint">{ text }</span>
                    }
                }
            </p>
            <button type="button" class="inside" aria-label="Close the task" onclick={on(&dispatch, PlaceAction::CloseTask)}>
                { icon(Picture::Close) }
            </button>
        </section>
    }
}

//! The line above the lab, with a goal for a cluster that has left a lesson in the middle.

use yew::prelude::*;

use super::{goal, use_hint};
use crate::state::{PlaceAction, on, use_dispatch};
use crate::tasks::Task;
use crate::widgets::icon::{Picture, icon};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) task: Task,
}

#[component]
pub(crate) fn TaskLine(&Props { task }: &Props) -> Html {
    let dispatch = use_dispatch();
    let hint = use_hint(Some(task));
    html! {
        <section class="your-turn" aria-label="Task">
            <p aria-live="polite">
                { goal(task) }{ " " }
                if let Some(text) = task.hint() {
                    { hint.button("ask-why", "Hint", task) }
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

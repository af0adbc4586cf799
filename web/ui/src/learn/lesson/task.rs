//! The task of a cluster that has come from a lesson.

use yew::prelude::*;

use crate::facts::progress::LESSONS;
use crate::facts::tasks::Task;
use crate::state::{OpenAction, PlaceAction, Shelf, Wanted, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) task: Task,
}

/// A line with the goal, and on request the hint for the next step. After the last step, it leads on along the path.
#[component]
pub(crate) fn TaskBar(&Props { task }: &Props) -> Html {
    let dispatch = use_dispatch();
    let (step, steps) = task.position();
    let place = match (task.is_done(), step) {
        (true, _) => "✓ Done.".to_owned(),
        (false, 1) => "Your turn:".to_owned(),
        (false, _) => format!("{} of {steps} steps done:", step - 1),
    };

    // Each step keeps its own hint until the student asks.
    let (hinted, here) = (use_state_eq(|| None), Some((task.number, step)));
    let is_hinted = *hinted == here;
    let toggle = Callback::from(move |_: MouseEvent| hinted.set(if is_hinted { None } else { here }));

    let next = task.number + 1;
    let (shelf, name) = if next > LESSONS {
        (Shelf::Lessons, "To the exam".to_owned())
    } else {
        (Shelf::Attacks, format!("Next: attack {next}"))
    };
    let go_on = on(&dispatch, OpenAction::Want(Wanted::new(shelf, next.to_string())));
    let close = on(&dispatch, PlaceAction::CloseTask);

    html! {
        <section class="your-turn" aria-label="Task">
            <p aria-live="polite">
                <strong>{ place }</strong>{ " " }{ task.says() }
                if let Some(hint) = task.hint().filter(|_| is_hinted) {
                    <span class="task-hint">{ " " }{ hint }</span>
                }
            </p>
            if task.hint().is_some() {
                <button type="button" class="ask-why" aria-expanded={is_hinted.to_string()} onclick={toggle}>
                    { "Hint" }
                </button>
            }
            if task.number > 0 {
                <button type="button" class={classes!("button", task.is_done().then_some("primary"))} onclick={go_on}>
                    { name }
                </button>
            }
            <button type="button" class="inside" aria-label="Close the task" onclick={close}>
                { icon(Picture::Close) }
            </button>
        </section>
    }
}

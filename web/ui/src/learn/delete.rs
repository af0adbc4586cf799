//! The button that deletes a student's answers in the exam or in a lecture. It asks first, because nothing restores them.

use yew::prelude::*;

use crate::browser::focus::recover;
use crate::widgets::count;

/// The id of the button that has the focus after a press: "Keep" during the question, and otherwise the first button.
const HARMLESS: &str = "keep-answers";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The number of answers. Without any, there is no button.
    pub(super) answers: usize,
    pub(super) ondelete: Callback<MouseEvent>,
    #[prop_or_default]
    pub(super) class: Classes,
}

#[component]
pub(super) fn DeleteAnswers(Props { answers, ondelete, class }: &Props) -> Html {
    // It is `None` until the first press, so that the focus stays alone until then.
    let is_asking = use_state_eq(|| None::<bool>);
    use_effect_with(*is_asking, |is_asking| _ = is_asking.inspect(|_| recover(HARMLESS)));

    let ask = |asks: bool| {
        let is_asking = is_asking.setter();
        Callback::from(move |_: MouseEvent| is_asking.set(Some(asks)))
    };
    let delete = {
        let (ondelete, stop_asking) = (ondelete.clone(), ask(false));
        // The second half of a double click is no answer to the question.
        Callback::from(move |event: MouseEvent| {
            if event.detail() < 2 {
                stop_asking.emit(event.clone());
                ondelete.emit(event);
            }
        })
    };

    let amount = count(*answers as u64, "answer", "answers");
    html! {
        if *answers > 0 && *is_asking == Some(true) {
            <div class={classes!("deleting", class.clone())} role="group" aria-labelledby="deleting">
                <p id="deleting">{ format!("Delete your {amount} and start again? You can’t undo this.") }</p>
                <button id={HARMLESS} type="button" class="button" onclick={ask(false)}>{ "Keep my answers" }</button>
                <button type="button" class="button" onclick={delete}>{ "Delete and start again" }</button>
            </div>
        } else if *answers > 0 {
            <button id={HARMLESS} type="button" class={classes!("button", class.clone())} onclick={ask(true)}>
                { format!("Delete my {amount}…") }
            </button>
        }
    }
}

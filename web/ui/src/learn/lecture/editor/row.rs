//! A part in the editor: its title, its minutes, and the buttons that move and remove it.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::form::Form;
use crate::browser::focus;
use crate::state::learn::lecture::{Edit, Field, MINUTES_MAX, Part, TITLE_MAX};
use crate::state::{Dispatch, LectureAction, on, use_dispatch};
use crate::widgets::icon::{Picture, icon};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) index: usize,
    pub(super) part: Part,
    /// The number of all parts.
    pub(super) count: usize,
    pub(super) is_open: bool,
}

/// Returns a listener that writes the text of an input or a text area into the draft.
pub(super) fn typing(dispatch: &Dispatch, field: Field) -> Callback<InputEvent> {
    // Both kinds of elements have this property.
    dispatch.reform(move |event: InputEvent| {
        Edit::Type(field, event.target_unchecked_into::<HtmlInputElement>().value()).into()
    })
}

#[component]
pub(super) fn Row(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let &Props { index, ref part, count, is_open } = props;
    let flaw = use_memo(part.content.clone(), |content| content.check().err());
    let number = index + 1;
    let has_form = part.content.is_editable();

    html! {
        <li class={classes!(is_open.then_some("open"))}>
            <div class="line">
                <span class="number">{ number }</span>
                <span class="kind">{ part.content.kind() }</span>
                <input
                    type="text"
                    dir="auto"
                    aria-label={format!("Title of part {number}")}
                    placeholder={part.content.title()}
                    maxlength={TITLE_MAX.to_string()}
                    value={part.title.clone()}
                    oninput={typing(&dispatch, Field::PartTitle(index))}
                />
                <label class="minutes">
                    <input
                        type="number"
                        min="0"
                        max={MINUTES_MAX.to_string()}
                        aria-label={format!("Minutes of part {number}")}
                        value={part.minutes.to_string()}
                        oninput={typing(&dispatch, Field::Minutes(index))}
                    />
                    { "min" }
                </label>
                <span class="handles">
                    if has_form {
                        <button
                            type="button"
                            class="button"
                            aria-label={format!("Edit part {number}")}
                            aria-expanded={is_open.to_string()}
                            onclick={on(&dispatch, Edit::Open((!is_open).then_some(index)))}
                        >
                            { "Edit" }
                        </button>
                    }
                    <button
                        type="button"
                        class="button"
                        aria-label={format!("Try part {number}")}
                        onclick={on(&dispatch, LectureAction::Try(index))}
                    >
                        { "Try" }
                    </button>
                    { mover(&dispatch, index, "up", index.checked_sub(1)) }
                    { mover(&dispatch, index, "down", Some(number).filter(|next| *next < count)) }
                    <button
                        type="button"
                        class="inside"
                        aria-label={format!("Remove part {number}")}
                        title="Remove"
                        onclick={on(&dispatch, Edit::Remove(index))}
                    >
                        { icon(Picture::Close) }
                    </button>
                </span>
            </div>
            if is_open && has_form {
                <Form {index} content={part.content.clone()} has_picks={part.has_picks} />
            }
            if let Some(flaw) = &*flaw {
                <p class="gap" role="status">{ flaw }</p>
            }
        </li>
    }
}

/// Returns the button that moves a part to the neighbouring index `to`. The focus follows the part.
fn mover(dispatch: &Dispatch, index: usize, direction: &'static str, to: Option<usize>) -> Html {
    let id = move |index: usize| format!("part-{index}-{direction}");
    let dispatch = dispatch.clone();
    let onclick = to.map(|to| {
        Callback::from(move |_| {
            dispatch.emit(Edit::Swap(index.min(to)).into());
            focus(&id(to));
        })
    });

    html! {
        <button
            type="button"
            id={id(index)}
            class={classes!("inside", direction)}
            aria-label={format!("Move part {} {direction}", index + 1)}
            title={format!("Move {direction}")}
            aria-disabled={to.is_none().then_some("true")}
            {onclick}
        >
            { icon(Picture::Forward) }
        </button>
    }
}

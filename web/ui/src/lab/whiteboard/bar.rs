//! The bar above the whiteboard.

use yew::prelude::*;

use super::shown::Shown;
use crate::common::header::{Tab, places};
use crate::state::lab::whiteboard::BoardAction;
use crate::state::{About, Notice, NoticeAction, on};
use crate::widgets::icon::{Picture, icon};

pub(super) fn bar(Shown { editor, dispatch, .. }: &Shown, notice: Option<&Notice>) -> Html {
    let is_unreadable = editor.error.is_some();
    html! {
        <header class="bar whiteboard-bar">
            { places(dispatch, Tab::Whiteboard) }
            <p class="loss" role="status">{ editor.loss.clone() }</p>
            <button
                type="button"
                class="button square"
                aria-label="Undo"
                title="Undo (Ctrl Z)"
                aria-disabled={(!editor.can_undo()).then_some("true")}
                onclick={on(dispatch, BoardAction::Undo)}
            >
                { icon(Picture::Undo) }
            </button>
            if editor.can_redo() {
                <button
                    type="button"
                    class="button square"
                    aria-label="Redo"
                    title="Redo (Ctrl Y)"
                    onclick={on(dispatch, BoardAction::Redo)}
                >
                    { icon(Picture::Redo) }
                </button>
            }
            <button
                type="button"
                class="button"
                title="Continue from this step in the lab, with timers and messages"
                disabled={is_unreadable}
                onclick={on(dispatch, BoardAction::LetItRun)}
            >
                { "Let it run" }
            </button>
            if let Some(notice) = notice.filter(|notice| notice.about != About::Success) {
                <p class="problem" role="alert">
                    <span>{ &notice.text }</span>
                    <button
                        type="button"
                        class="inside"
                        aria-label="Dismiss"
                        onclick={on(dispatch, NoticeAction::DismissNotice)}
                    >
                        { icon(Picture::Close) }
                    </button>
                </p>
            }
        </header>
    }
}

//! The tools of teachers: the editor of a lecture, results in links, and the results of a class.

mod add;
mod class;
mod form;
pub(crate) mod plan;
mod row;

use std::rc::Rc;

use yew::prelude::*;

use crate::learn::lecture::code::CodeDialog;
use crate::learn::lecture::questions;
use crate::learn::send::SendResult;
use crate::state::learn::teaching::Teaching;
use crate::state::{PanelAction, State, latest, on, use_dispatch};
use crate::widgets::dialog::use_modal;

/// Returns the editor of a lecture.
pub(crate) fn page(state: &State) -> Html {
    html! { <plan::Editor desk={Rc::clone(&state.lectures.desk)} notice={state.notice.clone()} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) open: Teaching,
    /// The results that a teacher has collected, as text.
    pub(crate) results: AttrValue,
}

/// The open dialog.
#[component]
pub(crate) fn Teach(props: &Props) -> Html {
    let dispatch = use_dispatch();
    match props.open {
        Teaching::Code => html! { <CodeDialog /> },
        Teaching::Send => {
            let state = latest();
            let asked = state.place.lesson().map_or(0, |lesson| questions::count(lesson.scenes()));
            html! { <Form title="Send your result"><SendResult answers={state.place.given()} {asked} /></Form> }
        }
        Teaching::Class => {
            html! { <Form title="Results of a class">{ class::class(&dispatch, &props.results) }</Form> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    title: &'static str,
    children: Html,
}

/// A dialog that stays open after a click beside it, because closing would lose the typed text.
#[component]
fn Form(FormProps { title, children }: &FormProps) -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::Teach(None)));
    html! {
        <dialog ref={modal.node.clone()} class="help teach" aria-labelledby="teach-title">
            <div class="head"><h2 id="teach-title">{ *title }</h2>{ modal.close_button() }</div>
            { children.clone() }
        </dialog>
    }
}

//! Practice with generated questions. All questions, reasons and scenes come from `raftarium_sim::practice`.

mod kinds;
mod picture;
mod printed;
mod told;

use std::rc::Rc;

use yew::prelude::*;

use self::picture::{Drawing, Marks};
pub(crate) use self::printed::Printed;
use crate::browser::focus;
use crate::common::focus::recover;
use crate::common::header::{Tab, places};
use crate::common::key_focus::Focus;
use crate::state::learn::practice::{Practice, Scope, Stage};
use crate::state::{About, Action, Dispatch, Notice, PracticeAction, State, on, use_dispatch};

/// The id of the heading.
const QUESTION: &str = "question";
/// The id of the main button.
const ONWARD: &str = "onward";

#[derive(Properties, PartialEq)]
struct Props {
    practice: Rc<Practice>,
    notice: Option<Rc<Notice>>,
}

/// Returns the whole page.
pub(crate) fn page(state: &State, practice: &Rc<Practice>) -> Html {
    html! { <PracticePage practice={Rc::clone(practice)} notice={state.notice.clone()} /> }
}

#[component]
fn PracticePage(Props { practice, notice }: &Props) -> Html {
    let (dispatch, question) = (use_dispatch(), &practice.question);
    use_effect_with((question.kind, practice.seed), |_| focus(QUESTION));
    use_effect_with(practice.stage, |_| recover(ONWARD));

    let (picture, marks) = match practice.stage {
        Stage::Open => (&question.picture, Marks::Picked(practice.picks)),
        Stage::Scene(_, step) => (&practice.scenes[step].picture, Marks::None),
        Stage::Solved(verdict) => {
            let picks = told::answer(practice, verdict);
            (&question.picture, Marks::Solved { picks, explained: Some(practice.explained) })
        }
    };
    let onpick = Some(dispatch.reform(|choice| PracticeAction::Pick(choice).into()));

    html! {
        <>
            <header class="bar">{ places(&dispatch, Tab::Learn) }</header>
            if practice.scope != Scope::Alone {
                { kinds::kinds(&dispatch, practice) }
            }
            <main class={classes!("practice", (!practice.is_at_start()).then_some("answered"))}>
                <div class="prompt">
                    if let Some(notice) = notice.as_ref().filter(|notice| notice.about != About::Success) {
                        <p class="problem" role="alert">{ &notice.text }</p>
                    }
                    <h2 id={QUESTION} tabindex="-1">{ &question.text }</h2>
                </div>
                <div class="easel">{ Drawing { question, picture, marks, onpick }.html() }</div>
                <div class="tells" role="status">{ told::told(&dispatch, practice) }</div>
                { buttons(&dispatch, practice) }
            </main>
        </>
    }
}

/// The buttons keep their places and the focus from one stage to the next.
fn buttons(dispatch: &Dispatch, practice: &Practice) -> Html {
    let (name, action) = match practice.stage {
        Stage::Open => ("Check", PracticeAction::Check),
        Stage::Scene(_, step) if step + 1 == practice.scenes.len() => ("Show the answer", PracticeAction::Next),
        Stage::Solved(_) if practice.scope != Scope::Alone => ("Next question", PracticeAction::Next),
        Stage::Scene(..) | Stage::Solved(_) => ("Next", PracticeAction::Next),
    };
    // The second half of a double click must not answer the next question.
    let (is_open, advance) = (practice.is_at_start(), on(dispatch, action));
    let onclick = move |event: MouseEvent| {
        if !is_open || event.detail() < 2 {
            advance.emit(());
        }
    };

    html! {
        <div class="moves">
            <button
                type="button"
                class="button"
                aria-keyshortcuts="PageUp"
                aria-disabled={is_open.then_some("true")}
                onclick={on(dispatch, PracticeAction::Back)}
            >
                { "Back" }
            </button>
            if let Stage::Scene(_, step) = practice.stage {
                <span class="muted">{ format!("Step {} of {}", step + 1, practice.scenes.len()) }</span>
            }
            <button type="button" id={ONWARD} class="button primary" {onclick}>{ name }</button>
        </div>
    }
}

/// Returns the action for a key.
pub(crate) fn key_meaning(key: &str, focus: Focus, practice: &Practice) -> Option<Action> {
    let is_open = practice.is_at_start();
    let action = match key {
        _ if matches!(focus, Focus::Text | Focus::Choice) => return None,
        "PageDown" => PracticeAction::Next,
        "PageUp" | "ArrowLeft" => PracticeAction::Back,
        "ArrowRight" if !is_open => PracticeAction::Next,
        "Enter" if focus == Focus::Nothing && (!is_open || practice.picks.count() > 0) => PracticeAction::Next,
        _ => return None,
    };
    Some(action.into())
}

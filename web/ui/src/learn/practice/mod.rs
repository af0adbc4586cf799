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
use crate::browser::focus::recover;
use crate::common::header::{Tab, places};
use crate::picture::steps::{NEXT, Position, StepBar, StepButton, StepKey};
use crate::state::learn::practice::{Practice, QuestionPhase, Scope};
use crate::state::{About, Action, Dispatch, Notice, PracticeAction, State, on, use_dispatch};
use crate::widgets::key_focus::Focus;

/// The id of the heading.
const QUESTION: &str = "question";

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
    use_effect_with(practice.name, |_| focus(QUESTION));
    use_effect_with(practice.stage, |_| recover(NEXT));

    let (picture, marks) = match practice.stage {
        QuestionPhase::Open => (&question.picture, Marks::Picked(practice.picks)),
        QuestionPhase::Scene(_, step) => (&practice.scenes[step].picture, Marks::None),
        QuestionPhase::Solved(verdict) => {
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
                { step_bar(&dispatch, practice) }
            </main>
        </>
    }
}

fn step_bar(dispatch: &Dispatch, practice: &Practice) -> Html {
    let (name, action) = match practice.stage {
        QuestionPhase::Open => ("Check", PracticeAction::Check),
        QuestionPhase::Scene(_, step) if step + 1 == practice.scenes.len() => ("Show the answer", PracticeAction::Next),
        QuestionPhase::Solved(_) if practice.scope != Scope::Alone => ("Next question", PracticeAction::Next),
        QuestionPhase::Scene(..) | QuestionPhase::Solved(_) => ("Next", PracticeAction::Next),
    };
    // The second half of a double click must not answer the next question.
    let (is_open, advance) = (practice.is_at_start(), on(dispatch, action));
    let onclick = move |event: MouseEvent| {
        if !is_open || event.detail() < 2 {
            advance.emit(());
        }
    };

    let mut bar = StepBar::new(StepButton::back((!is_open).then(|| on(dispatch, PracticeAction::Back))));
    if let QuestionPhase::Scene(_, step) = practice.stage {
        bar.position = Some(Position::new(step + 1, practice.scenes.len()));
    }
    bar.next = Some(StepButton::next(Some(Callback::from(onclick))).labelled(name));
    bar.html()
}

/// Returns the action for a key.
pub(crate) fn key_meaning(key: &str, focus: Focus, practice: &Practice) -> Option<Action> {
    if focus.is_field() {
        return None;
    }

    // Without a marked answer, Next reveals the solution. Only a clicker does that, so that nobody does it by accident.
    let has_answer = !practice.is_at_start() || practice.picks.count() > 0;
    let action = match StepKey::of(key, focus) {
        Some(StepKey::Back | StepKey::ClickerBack) => PracticeAction::Back,
        Some(StepKey::ClickerNext) => PracticeAction::Next,
        Some(StepKey::Next) if has_answer => PracticeAction::Next,
        None if key == "Enter" && focus == Focus::Nothing && has_answer => PracticeAction::Next,
        _ => return None,
    };
    Some(action.into())
}

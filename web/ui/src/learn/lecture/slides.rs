//! The first slide with the plan and the QR code, and the last one with the result.

use std::rc::Rc;

use yew::prelude::*;

use super::code::Code;
use super::result::StudentResult;
use crate::browser::focus;
use crate::common::header::{Tab, places};
use crate::common::share::{copy_start, present};
use crate::learn::delete::DeleteAnswers;
use crate::results::Sent;
use crate::state::learn::lecture::{Edit, LecturePosition, Part, Spot};
use crate::state::learn::teaching::Teaching;
use crate::state::{Dispatch, LectureAction, Notice, PanelAction, on, use_dispatch};
use crate::widgets::count;
use crate::widgets::drop::{drop_down, drop_item};

/// The id of the panel with the teacher's tools.
const TOOLS: &str = "for-teachers";
const HEADING: &str = "slide-heading";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) seat: Rc<LecturePosition>,
    pub(super) result: Sent,
    pub(super) notice: Option<Rc<Notice>>,
}

#[component]
pub(super) fn Slide(Props { seat, result, notice }: &Props) -> Html {
    let dispatch = use_dispatch();
    use_effect_with(seat.spot, |_| focus(HEADING));

    let (heading, content) = match (seat.spot, seat.part()) {
        (Spot::End, _) => ("That was the lecture".to_owned(), ending(&dispatch, seat, result)),
        (_, Some(part)) => (part.heading(), failure(&dispatch)),
        (_, None) => (seat.lecture().heading().to_owned(), opening(&dispatch, seat, result)),
    };
    html! {
        <>
            <header class="bar">
                { places(&dispatch, Tab::Learn) }
                { drop_down(TOOLS, "For teachers", html! { "For teachers" }, tools(&dispatch, seat)) }
            </header>
            <main class="slide">
                <div class="words">
                    <h2 id={HEADING} dir="auto" tabindex="-1">{ heading }</h2>
                    { super::notice(notice.as_deref()) }
                    { content }
                </div>
                <Code published={Rc::clone(&seat.published)} />
            </main>
        </>
    }
}

fn tools(dispatch: &Dispatch, seat: &LecturePosition) -> Html {
    let with_link = |act: fn(&Dispatch, &str)| {
        let (dispatch, published) = (dispatch.clone(), Rc::clone(&seat.published));
        Callback::from(move |_| act(&dispatch, &published.link))
    };
    let item = |name, onclick| drop_item(TOOLS, name, None, onclick);
    html! {
        <>
            { item("Present", with_link(present)) }
            { item("Copy a link for students", with_link(copy_start)) }
            { item("Edit a copy", on(dispatch, Edit::Replace(seat.lecture().clone()))) }
            { item("Print the questions…", on(dispatch, seat.published.at(Spot::Questions))) }
            { item("Results of a class…", on(dispatch, PanelAction::Teach(Some(Teaching::Class)))) }
        </>
    }
}

fn opening(dispatch: &Dispatch, seat: &LecturePosition, result: &Sent) -> Html {
    let lecture = seat.lecture();
    let parts = count(lecture.parts.len() as u64, "part", "parts");
    let minutes = count(lecture.minutes().into(), "minute", "minutes");
    let line = |(index, part): (usize, &Part)| {
        html! {
            <li>
                <button type="button" onclick={on(dispatch, seat.published.at(Spot::Part(index)))}>
                    <span class="number">{ index + 1 }</span>
                    <span dir="auto">{ part.heading() }</span>
                    <span class="muted">{ format!("{} min", part.minutes) }</span>
                </button>
            </li>
        }
    };

    html! {
        <>
            <p class="muted">{ format!("{parts}, {minutes}") }</p>
            <ol class="plan" style={format!("--parts:{}", lecture.parts.len())}>
                { for lecture.parts.iter().enumerate().map(line) }
            </ol>
            <div class="row">
                <button type="button" class="button primary" onclick={on(dispatch, LectureAction::Next)}>
                    { "Start" }
                </button>
                { forget(dispatch, result) }
            </div>
        </>
    }
}

fn ending(dispatch: &Dispatch, seat: &LecturePosition, result: &Sent) -> Html {
    let published = Rc::clone(&seat.published);
    html! {
        <>
            <p class="for-class">{ "On your last slide, type your name, and send the link to your teacher." }</p>
            <div class="for-student">
                if result.answers.is_empty() {
                    <p>{ "There is no result to send. Only answers in lessons and questions count, and not the picks on a whiteboard." }</p>
                } else {
                    <StudentResult key={seat.published.id} {published} result={result.clone()}>
                        { forget(dispatch, result) }
                    </StudentResult>
                }
            </div>
        </>
    }
}

/// Returns the button with which the next student at this computer begins.
fn forget(dispatch: &Dispatch, result: &Sent) -> Html {
    let ondelete = on(dispatch, LectureAction::ForgetAnswers);
    html! { <DeleteAnswers answers={result.answers.len()} {ondelete} class="for-student" /> }
}

/// Returns the way past a part that can't open. The notice has the reason.
fn failure(dispatch: &Dispatch) -> Html {
    html! {
        <div class="row">
            <button type="button" class="button primary" onclick={on(dispatch, LectureAction::Next)}>
                { "Skip this part" }
            </button>
        </div>
    }
}

//! The result of the exam, to print or to send.

use std::rc::Rc;

use serde_json::json;
use yew::prelude::*;

use crate::browser::window;
use crate::common::header::{to_build, to_code};
use crate::common::library::files::use_list;
use crate::common::library::shelf::Card;
use crate::common::share::save_text;
use crate::learn::delete::DeleteAnswers;
use crate::learn::send::SendResult;
use crate::progress::{EXAM, Progress};
use crate::results::Given;
use crate::state::{
    Dispatch, OpenAction, Page, PanelAction, PlaceAction, PracticeAction, Shelf, VisitorAction, Wanted, on,
    use_dispatch,
};
use crate::widgets::dialog::use_modal;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) progress: Rc<Progress>,
}

/// The dialog with all exercises, the first answer to each, and the way to the lesson that teaches it.
#[component]
pub(crate) fn ExamResult(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let modal = use_modal(on(&dispatch, PanelAction::ShowResult(false)));
    let lessons = use_list(Shelf::Lessons);
    let exercises = lessons.iter().flat_map(|lessons| &lessons.cards).filter(|card| card.group == 1);
    let open = |name: String| {
        let (dispatch, modal) = (dispatch.clone(), modal.clone());
        Callback::from(move |_: MouseEvent| {
            modal.close();
            // The result may be in front of the library.
            dispatch.emit(PanelAction::ShowLibrary(None).into());
            dispatch.emit(OpenAction::Want(Wanted::new(Shelf::Lessons, name.clone())).into());
        })
    };
    let answers: Vec<(&Card, Option<bool>)> = exercises.map(|card| (card, props.progress.answer(&card.name))).collect();
    let with = |is: Option<bool>| answers.iter().copied().filter(move |(_, answer)| *answer == is);
    let right = with(Some(true)).count();
    let score = (!answers.is_empty()).then(|| format!(": {right} of {} right", answers.len()));
    // Wrong answers come first, and then the missing ones.
    let sorted: Vec<_> = with(Some(false)).chain(with(None)).chain(with(Some(true))).collect();
    let rows = sorted.iter().map(|&(card, answer)| {
        let words = match answer {
            Some(true) => "✓ right",
            Some(false) => "✗ wrong",
            None => "– no answer",
        };
        html! {
            <tr key={card.name.clone()}>
                <td><button type="button" onclick={open(card.name.clone())}>{ &card.title }</button></td>
                <td>{ words }</td>
                <td><button type="button" onclick={open(card.lesson.to_string())}>{ format!("Lesson {}", card.lesson) }</button></td>
            </tr>
        }
    });
    let next = sorted.first().filter(|(_, answer)| *answer != Some(true)).map(|&(card, answer)| {
        let (name, words) = match answer {
            Some(_) => (card.lesson.to_string(), format!("Repeat lesson {}", card.lesson)),
            None => (card.name.clone(), "Continue the exam".to_owned()),
        };
        html! { <button type="button" class="button primary" onclick={open(name)}>{ words }</button> }
    });
    let save = {
        let dispatch = dispatch.clone();
        let list: Vec<_> = answers
            .iter()
            .map(|(card, answer)| json!({ "exercise": card.name, "title": card.title, "right": answer }))
            .collect();
        let text = json!({ "exam": "Raftarium", "right": right, "of": answers.len(), "answers": list }).to_string();
        Callback::from(move |_: MouseEvent| save_text(&dispatch, "The result", "raftarium-exam.json", &text))
    };
    let given = |&(card, answer): &(&Card, Option<bool>)| {
        Some(Given {
            question: card.title.clone(),
            answer: props.progress.text_of(&card.name).to_owned(),
            is_right: answer?,
        })
    };
    let given: Vec<_> = answers.iter().filter_map(given).collect();
    let leave = {
        let modal = modal.clone();
        Callback::from(move |_: MouseEvent| modal.close())
    };
    let print = Callback::from(|_: MouseEvent| _ = window().print());
    let again = {
        let (dispatch, begin) = (dispatch.clone(), open(EXAM.to_string()));
        Callback::from(move |event: MouseEvent| {
            dispatch.emit(VisitorAction::ForgetExam.into());
            begin.emit(event);
        })
    };
    html! {
        <dialog ref={modal.node.clone()} class="help result" aria-labelledby="result-title" onclick={modal.beside()}>
            <div class="head">
                <h2 id="result-title">{ "Raft exam" }{ score }</h2>
                { modal.close_button() }
            </div>
            <table>{ for rows }</table>
            // The rows arrive later, and would push these buttons away from under the pointer.
            if let Err(why) = &*lessons {
                <p role="alert">{ why }</p>
            } else if !answers.is_empty() {
                <div onclick={leave}>{ onward(&dispatch) }</div>
                <SendResult answers={given.clone()} asked={answers.len()} />
                <div class="actions">
                    <DeleteAnswers answers={given.len()} ondelete={again} />
                    <button type="button" class="button" onclick={save}>{ "Save as JSON" }</button>
                    <button type="button" class="button" onclick={print}>{ "Print" }</button>
                    { to_build(Some(if next.is_some() { "button" } else { "button primary" }), "Build your own Raft") }
                    { next }
                </div>
            }
        </dialog>
    }
}

/// Returns the ways from the end of the exam to the practice, to the source code and to the map.
pub(super) fn onward(dispatch: &Dispatch) -> Html {
    let (practise, map) = (on(dispatch, PracticeAction::Start), on(dispatch, PlaceAction::ShowPage(Some(Page::Map))));
    html! {
        <p class="onward">
            <button type="button" class="ask-why" onclick={practise}>{ "Practise with fresh questions" }</button>
            { to_code("ask-why") }
            <button type="button" class="ask-why" onclick={map}>{ "See the map" }</button>
        </p>
    }
}

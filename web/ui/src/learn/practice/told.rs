//! The words beside the picture: the instruction, a scene, or the answer with its reason.

use raftarium_sim::practice::{Picks, Question, Scene};
use yew::prelude::*;

use crate::state::lab::whiteboard::Draft;
use crate::state::learn::practice::{Grade, Practice, QuestionPhase};
use crate::state::{BoardAction, Dispatch, OpenAction, PracticeAction, Shelf, Wanted, on};

/// Returns the marks that the solved picture compares with the right ones.
pub(super) fn answer(practice: &Practice, verdict: Grade) -> Picks {
    if verdict == Grade::Revealed { practice.question.right() } else { practice.picks }
}

/// Returns the right answer as a sentence.
pub(super) fn right_answer(question: &Question) -> String {
    let right = question.right();
    let marks = if right.count() == 0 { "nothing".to_owned() } else { question.words(right) };
    format!("The right answer is to mark {marks}.")
}

pub(super) fn told(dispatch: &Dispatch, practice: &Practice) -> Html {
    // The key lets each text begin at its top.
    let key = format!("{}{:?}", practice.name.to_text(), practice.stage);
    let words = match practice.stage {
        QuestionPhase::Open => html! { <p class="muted">{ practice.question.instruction }</p> },
        QuestionPhase::Scene(verdict, step) => scene(practice, verdict, &practice.scenes[step]),
        QuestionPhase::Solved(verdict) => solution(dispatch, practice, verdict),
    };
    html! { <div {key} tabindex="0">{ words }</div> }
}

fn scene(practice: &Practice, verdict: Grade, Scene { title, text, .. }: &Scene) -> Html {
    let choice = &practice.question.choices[practice.explained];
    let is_mistake = answer(practice, verdict).has(practice.explained) != choice.is_right;
    let lead = match (is_mistake, choice.is_right) {
        (true, false) => format!("You marked {}. Watch what happens.", choice.name),
        (true, true) => format!("You didn’t mark {}. Watch what happens.", choice.name),
        (false, _) => format!("Watch what happens to {}.", choice.name),
    };
    html! {
        <>
            <p class={classes!("lead", is_mistake.then_some("wrong"))}>{ lead }</p>
            <h3>{ title }</h3>
            <p>{ text }</p>
        </>
    }
}

fn solution(dispatch: &Dispatch, practice: &Practice, verdict: Grade) -> Html {
    let question = &practice.question;
    let choice = &question.choices[practice.explained];
    let (class, headline) = match verdict {
        Grade::Right => ("right", "Your answer is right."),
        Grade::Wrong => ("wrong", "Your answer is not right."),
        Grade::Revealed => ("", "The picture shows the answer."),
    };

    let play = on(dispatch, PracticeAction::Play);
    let board = choice.whiteboard();
    let to_whiteboard = dispatch.reform(move |_| BoardAction::Open(Draft::of(&board)).into());
    let to_lesson = on(dispatch, OpenAction::Want(Wanted::new(Shelf::Lessons, question.lesson)));
    html! {
        <>
            <h3 {class}>{ headline }<span class="unseen">{ " " }{ right_answer(question) }</span></h3>
            // An empty answer leaves no mark in the picture. Screen readers get it with the heading.
            if question.right().count() == 0 {
                <p aria-hidden="true">{ right_answer(question) }</p>
            }
            if let Some(misconception) = question.misconception(answer(practice, verdict)) {
                <p class="belief">{ format!("Your answer fits a common mistake: “{}”", misconception.belief()) }</p>
            }
            <p class="rule">{ question.rule }</p>
            <p>{ &choice.reason }</p>
            <p class="further-ways">
                if choice.has_scenes() {
                    <button type="button" class="button" onclick={play}>{ "Play it" }</button>
                }
                <button type="button" class="button" onclick={to_whiteboard}>{ "Open the whiteboard" }</button>
                <button type="button" class="button" onclick={to_lesson}>{ "Open the lesson" }</button>
            </p>
            <p class="muted aside">{ "Press another part of the picture to see its explanation." }</p>
        </>
    }
}

//! The text of a screen, with its question and its buttons.

use raftarium_sim::gallery::Question;
use yew::prelude::*;

use crate::common::words::{coloured, with_names};
use crate::picture::steps::{StepBar, StepButton};
use crate::state::learn::lesson::{Feedback, Turn};
use crate::state::learn::tour::{Language, Tour};
use crate::state::{About, Dispatch, PlaceAction, State, on};

/// The id of the text.
pub(super) const TEXT: &str = "tour-text";

pub(super) fn panel(dispatch: &Dispatch, state: &State, tour: Tour<'_>) -> Html {
    let (taught, language) = (tour.taught, tour.language());
    html! {
        <section class="tour-panel" aria-label={language.page("explanation").to_owned()}>
            <div class="tour-text" id={TEXT} tabindex="-1" aria-live="polite" aria-atomic="true">
                if let Some(notice) = state.notice.as_ref().filter(|notice| notice.about != About::Success) {
                    <p class="tour-remark" role="alert">{ &notice.text }</p>
                }
                if let Some(feedback) = &taught.feedback {
                    { verdict(feedback, language) }
                } else if taught.is_rewound {
                    <p class="tour-remark rewound">{ language.page("rewound") }</p>
                } else if tour.breaks_a_rule() {
                    <p class="tour-remark not-raft">{ language.page("not_raft") }</p>
                }
                <p>{ coloured(language.text(&tour.screen().name), &state.run.view) }</p>
                if let Some(question) = taught.question() {
                    <div class="tour-question">
                        <p>{ with_names(language.text(&question.text)) }</p>
                        if taught.has_choice() {
                            { answers(dispatch, question, language) }
                        }
                    </div>
                }
            </div>
            { step_bar(dispatch, state, tour).html_in(&language.picture) }
        </section>
    }
}

/// Repeats the question, and says whether the reader's answer was right.
fn verdict(feedback: &Feedback, language: &Language) -> Html {
    let kind = match feedback.given {
        None => "revealed",
        Some(_) if feedback.is_right => "right",
        Some(_) => "wrong",
    };
    let [given, right] =
        [&feedback.given, &feedback.right].map(|key| language.text(key.as_deref().unwrap_or_default()));
    let sentence = language.page(kind).replace("{given}", given).replace("{right}", right);

    html! {
        <p class="tour-remark">
            { with_names(language.text(&feedback.question)) }{ " " }<strong data-verdict={kind}>{ sentence }</strong>
        </p>
    }
}

fn answers(dispatch: &Dispatch, question: &Question, language: &Language) -> Html {
    let buttons = question.choices.iter().enumerate().map(|(index, choice)| {
        let onclick = turn(dispatch, Turn::Answer(index));
        html! { <button type="button" class="button" {onclick}>{ language.text(&choice.text) }</button> }
    });
    html! { <div class="tour-answers" role="group" aria-label={language.page("answers").to_owned()}>{ for buttons }</div> }
}

/// Returns Back, Again and Next. They keep their places on every screen, also when they have nothing to do.
fn step_bar(dispatch: &Dispatch, state: &State, tour: Tour<'_>) -> StepBar {
    let can_go_back = !tour.taught.begins() || state.lectures.seat.is_some();
    let mut bar = StepBar::new(StepButton::back(can_go_back.then(|| turn(dispatch, Turn::Back))));

    if !state.visitor.ease.still {
        let onclick = tour.taught.moves().then(|| turn(dispatch, Turn::Again));
        let unavailable = onclick.is_none().then_some("true");
        bar.extras.push(html! {
            <button key="again" type="button" class="button" aria-keyshortcuts="r" aria-disabled={unavailable} {onclick}>
                { tour.language().page("again") }
            </button>
        });
    }

    bar.next = Some(next_button(dispatch, state, tour));
    bar
}

/// Returns Next. On a screen with a move, it names the move and makes it.
fn next_button(dispatch: &Dispatch, state: &State, tour: Tour<'_>) -> StepButton {
    let next = StepButton::next(Some(turn(dispatch, Turn::Next)));
    if tour.taught.ends() {
        return state.lectures.next_in_lecture().map_or_else(|| StepButton::next(None), |label| next.labelled(&label));
    }

    match tour.taught.question().map(|question| question.choices.as_slice()) {
        Some([only]) => next.labelled(tour.language().text(&only.text)),
        Some(_) => StepButton::next(None),
        None if tour.taught.begins() => next.labelled(tour.language().page("start")),
        None => next,
    }
}

fn turn(dispatch: &Dispatch, turn: Turn) -> Callback<MouseEvent> {
    on(dispatch, PlaceAction::Learn(turn))
}

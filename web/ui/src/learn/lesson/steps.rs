//! Fills the step bar of a beat: Back, the controls of its motion, and the main button. They keep their places on every
//! beat, also when they have nothing to do. The further ways on from the end of a story stand in the row above.

use raftarium_sim::core::Instant;
use raftarium_sim::gallery::Question;
use yew::prelude::*;

use super::result::onward;
use crate::learn::player::{icon_button, play_button};
use crate::learn::wording::Wording;
use crate::picture::steps::{Position, Scrubber, StepBar, StepButton, Weight};
use crate::progress::path::Station;
use crate::progress::{EXERCISES, LESSONS};
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::learn::teaching::Teaching;
use crate::state::{Dispatch, PanelAction, PlaceAction, PlaybackAction, State, on};
use crate::widgets::icon::Picture;

/// The number of the last exercise of the exam.
const LAST_EXERCISE: u32 = LESSONS + EXERCISES;

pub(super) fn step_bar(dispatch: &Dispatch, state: &State, lesson: &LessonState) -> StepBar {
    let is_tour = lesson.tour().is_some();
    let has_nothing_before = lesson.has_nothing_before() && state.lectures.seat.is_none();
    let mut bar = StepBar::new(StepButton::back((!has_nothing_before).then(|| turn(dispatch, Turn::Back))));

    // The last screen of the tour shows no cluster.
    if !(is_tour && lesson.ends()) {
        bar.extras = motion(dispatch, state, lesson);
    }
    // A guess would count as much as an answer, so a test offers to pass.
    if lesson.is_test() && lesson.question().is_some_and(|it| it.choices.iter().any(|choice| choice.right)) {
        let (title, onclick) = ("This counts as a wrong answer", turn(dispatch, Turn::Reveal));
        bar.extras.push(
            html! { <button key="pass" type="button" class="ask-why" {title} {onclick}>{ "I don’t know" }</button> },
        );
    }
    bar.position = (!is_tour).then(|| position(lesson));

    // The button always works, but doesn't invite the reader before the event is over. The tour's start has nothing to miss.
    let next = main_button(dispatch, state, lesson);
    let is_early = state.playback.awaits_event() && !(is_tour && has_nothing_before);
    bar.next = Some(if is_early { next.plain() } else { next });
    bar
}

/// Returns Play, the slider and Again.
fn motion(dispatch: &Dispatch, state: &State, lesson: &LessonState) -> Vec<Html> {
    let wording = Wording::of(state);
    let Some(beat) = lesson.shown() else { return Vec::new() };

    let label = wording.page("moment", "Progress of this step").to_owned();
    let onseek = dispatch.reform(|at: Instant| PlaybackAction::PauseAt(at).into());
    let scrubber = html! { <Scrubber key="scrubber" {label} from={beat.from} until={beat.until} {onseek} /> };
    if state.visitor.accessibility.still {
        return vec![scrubber];
    }

    let play = if lesson.moves() || lesson.runs_on_at(state.playback.now) {
        play_button(dispatch, state.playback.playing, wording)
    } else {
        icon_button("play", Picture::Play, wording.page("play", "Play"), None)
    };
    let replay = lesson.moves().then(|| turn(dispatch, Turn::Again));
    vec![play, scrubber, icon_button("again", Picture::Again, wording.page("again", "Again"), replay)]
}

/// Returns the button that leads to the next new thing. Its label says what it does, unless that is the next beat.
fn main_button(dispatch: &Dispatch, state: &State, lesson: &LessonState) -> StepButton {
    let wording = Wording::of(state);
    let next = StepButton::next(Some(turn(dispatch, Turn::Next)));

    if let Some(question) = lesson.question() {
        let needs_answer = lesson.is_test() || state.lectures.seat.is_some() && lesson.asks_in_lecture();
        return if needs_answer {
            StepButton::next(None).labelled("Answer first")
        } else {
            past_question(next, question, wording)
        };
    }
    if !lesson.ends() {
        return match wording.tour() {
            Some(tour) if lesson.begins() => next.labelled(tour.language().page("start")),
            _ => next,
        };
    }

    if let Some(label) = state.lectures.next_in_lecture() {
        return next.labelled(&label);
    }
    match lesson.following(&state.visitor.progress) {
        Some(Station::Task(_)) => next.labelled("Try it yourself"),
        Some(station) => next.labelled(wording.page("continue", &station.label())),
        None if lesson.number() == LAST_EXERCISE => {
            StepButton::next(Some(on(dispatch, PanelAction::ShowResult(true)))).labelled("Your result")
        }
        None if lesson.course().is_some() => next.labelled("Next exercise"),
        None if lesson.place.is_none() => StepButton::next(None),
        None => match &lesson.next_title {
            Some(title) => next.labelled(&format!("Next: {title}")),
            None => next.labelled("More questions"),
        },
    }
}

/// Labels the main button while a question waits. It makes a move, or else helps a learner who doesn't want to answer.
fn past_question(next: StepButton, question: &Question, wording: Wording<'_>) -> StepButton {
    let has_right_answer = question.mark.is_some() || question.choices.iter().any(|choice| choice.right);
    match &question.choices[..] {
        [only] => next.labelled(wording.text(&only.text)),
        _ if has_right_answer => next.labelled(wording.page("reveal", "Show the answer")).plain(),
        _ => next.labelled(wording.page("choose", "Choose for me")).plain(),
    }
}

/// Returns the position, with the keys for a presenter. Only a projector shows it, because the header is hidden there.
fn position(lesson: &LessonState) -> Position {
    let note = html! {
        if lesson.question().is_some() {
            <span>{ "answer: 1, 2 … · reveal: b" }</span>
        } else if lesson.offers_deeper() {
            <span>{ "go deeper: b" }</span>
        } else if !lesson.ends() {
            <span>{ "next: →" }</span>
        }
    };
    Position { step: lesson.beat + 1, count: lesson.visible_len(), note }
}

/// Returns the further ways on from the end of an exercise or a story. A lesson of the course has only the main button.
pub(super) fn exits(dispatch: &Dispatch, state: &State, lesson: &LessonState) -> Option<Html> {
    let is_on_path = lesson.following(&state.visitor.progress).is_some();
    if !lesson.ends() || is_on_path || state.lectures.next_in_lecture().is_some() {
        return None;
    }

    let mut exits = Vec::new();
    if lesson.own.is_some() && !lesson.given.is_empty() {
        exits.push(button("Send your result", Weight::Primary, on(dispatch, PanelAction::Teach(Some(Teaching::Send)))));
    }
    if !lesson.is_text_only() {
        exits.push(button("Try it in the lab", Weight::Plain, turn(dispatch, Turn::Lab)));
    }

    Some(html! {
        <>
            <div class="exits">{ for exits }</div>
            if lesson.number() == LAST_EXERCISE {
                { onward(dispatch) }
            }
        </>
    })
}

fn button(label: &str, weight: Weight, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={label} type="button" class={weight.class()} {onclick}>{ label }</button> }
}

fn turn(dispatch: &Dispatch, turn: Turn) -> Callback<MouseEvent> {
    on(dispatch, PlaceAction::Learn(turn))
}

//! Fills the step bar: Back, the controls of the beat's motion, and Next. They keep their places on every beat, also
//! when they have nothing to do. The further ways on from the end of a lesson stand in the row above.

use raftarium_sim::core::Instant;
use yew::prelude::*;

use super::result::onward;
use super::task_of;
use super::wording::Wording;
use crate::facts::progress::{EXERCISES, LESSONS};
use crate::facts::tasks::Task;
use crate::picture::steps::{Position, Scrubber, StepBar, StepButton, Weight};
use crate::state::learn::lesson::{Taught, Turn};
use crate::state::learn::teaching::Teaching;
use crate::state::learn::tour::Tour;
use crate::state::{Dispatch, OpenAction, PanelAction, PlaceAction, PlaybackAction, Shelf, State, Wanted, on};
use crate::widgets::icon::{Picture, icon};

pub(super) fn step_bar(dispatch: &Dispatch, state: &State) -> StepBar {
    let mut bar = StepBar::new(StepButton::back(way_back(state).map(|back| turn(dispatch, back))));

    // The last screen of the tour shows no cluster.
    if !state.place.tour().is_some_and(|tour| tour.taught.ends()) {
        bar.extras = motion(dispatch, state);
    }

    if let Some(tour) = state.place.tour() {
        bar.next = Some(next_in_tour(dispatch, state, tour));
    } else if let Some(taught) = state.place.lesson() {
        bar.position = Some(position(taught));
        bar.next = Some(next_in_lesson(dispatch, state, taught));
    } else {
        bar.next = state.lesson_task().map(|task| next_in_task(dispatch, task));
    }
    bar
}

fn way_back(state: &State) -> Option<Turn> {
    let Some(taught) = state.place.lesson() else { return state.place.told().map(|_| Turn::Return) };
    let has_nothing_before = taught.begins() && (taught.number() == 1 || taught.tour().is_some());
    (!has_nothing_before || state.lectures.seat.is_some()).then_some(Turn::Back)
}

/// Returns Play, the slider and Again. Free play has no slider, because it has no end.
fn motion(dispatch: &Dispatch, state: &State) -> Vec<Html> {
    let wording = Wording::of(state);
    let beat = state.place.lesson().and_then(Taught::shown);
    let is_free = task_of(state).is_some();
    let can_play = is_free || state.place.lesson().is_some_and(Taught::moves);
    let has_buttons = is_free || !state.visitor.ease.still;
    let mut parts = Vec::new();

    if has_buttons {
        let (picture, label) = if state.playback.playing {
            (Picture::Pause, wording.page("pause", "Pause"))
        } else {
            (Picture::Play, wording.page("play", "Play"))
        };
        let runs_on = state.place.next_stop().is_some_and(|stop| state.playback.now < stop);
        let onclick = (can_play || runs_on).then(|| on(dispatch, PlaybackAction::PlayOrPause));
        parts.push(icon_button("play", picture, label, onclick));
    }

    let Some(beat) = beat else { return parts };
    if is_free {
        parts.push(button(wording.page("reset", "Start again"), Weight::Plain, turn(dispatch, Turn::Again)));
        return parts;
    }

    let label = wording.page("moment", "Progress of this step").to_owned();
    let onseek = dispatch.reform(|at: Instant| PlaybackAction::PauseAt(at).into());
    parts.push(html! { <Scrubber key="scrubber" {label} from={beat.from} until={beat.until} {onseek} /> });
    if has_buttons {
        let onclick = can_play.then(|| turn(dispatch, Turn::Again));
        parts.push(icon_button("again", Picture::Again, wording.page("again", "Again"), onclick));
    }
    parts
}

fn icon_button(name: &'static str, picture: Picture, label: &str, onclick: Option<Callback<MouseEvent>>) -> Html {
    let (label, unavailable) = (AttrValue::from(label.to_owned()), onclick.is_none().then_some("true"));
    html! {
        <button key={name} type="button" class={classes!("inside", name)} title={&label} aria-label={&label} aria-disabled={unavailable} {onclick}>
            { icon(picture) }
        </button>
    }
}

/// Next always continues the tour. On a screen with a move, it names the move and makes it.
fn next_in_tour(dispatch: &Dispatch, state: &State, tour: Tour<'_>) -> StepButton {
    let next = StepButton::next(Some(turn(dispatch, Turn::Next)));
    if tour.taught.ends() {
        return state.lectures.next_in_lecture().map_or_else(|| StepButton::next(None), |label| next.labelled(&label));
    }

    match tour.taught.question().map(|question| question.choices.as_slice()) {
        Some([only]) => next.labelled(tour.language().text(&only.text)),
        None if tour.taught.begins() => next.labelled(tour.language().page("start")),
        _ => next,
    }
}

fn next_in_lesson(dispatch: &Dispatch, state: &State, taught: &Taught) -> StepButton {
    // Only an answer leads on from a question.
    if taught.question().is_some() {
        return StepButton::next(None);
    }

    let next = StepButton::next(Some(turn(dispatch, Turn::Next)));
    if !taught.ends() {
        return next;
    }
    if let Some(label) = state.lectures.next_in_lecture() {
        return next.labelled(&label);
    }

    let next = if taught.attack_after(&state.visitor.progress).is_some() {
        next.labelled("Make it lie")
    } else if taught.number() == LESSONS + EXERCISES {
        StepButton::next(Some(on(dispatch, PanelAction::ShowResult(true)))).labelled(&next_label(taught))
    } else if taught.place.is_some() {
        next.labelled(&next_label(taught))
    } else {
        StepButton::next(None)
    };
    if has_task(taught) { next.plain() } else { next }
}

/// Leads on along the path. The student may skip the task.
fn next_in_task(dispatch: &Dispatch, task: Task) -> StepButton {
    let wanted = after_task(task);
    let label =
        if wanted.shelf == Shelf::Attacks { format!("Next: attack {}", wanted.name) } else { "To the exam".to_owned() };
    let next = StepButton::next(Some(on(dispatch, OpenAction::Want(wanted)))).labelled(&label);
    if task.is_done() { next } else { next.plain() }
}

/// Returns the attack or the exercise that follows a task.
pub(super) fn after_task(task: Task) -> Wanted {
    let shelf = if task.number < LESSONS { Shelf::Attacks } else { Shelf::Lessons };
    Wanted::new(shelf, (task.number + 1).to_string())
}

/// Returns the position, with the keys for a presenter. Only a projector shows it, because the header is hidden there.
fn position(taught: &Taught) -> Position {
    let note = html! {
        if taught.question().is_some() {
            <span>{ "answer: 1, 2 … · reveal: b" }</span>
        } else if taught.offers_deeper() {
            <span>{ "go deeper: b" }</span>
        } else if !taught.ends() {
            <span>{ "next: →" }</span>
        }
    };
    Position { step: taught.beat + 1, count: taught.visible_len(), note }
}

/// Returns the ways on from the end of a lesson, besides Next. The task of the lesson gets the emphasis.
pub(super) fn exits(dispatch: &Dispatch, state: &State, taught: &Taught) -> Option<Html> {
    if !taught.ends() || taught.tour().is_some() || state.lectures.next_in_lecture().is_some() {
        return None;
    }

    let mut exits = Vec::new();
    if has_task(taught) {
        exits.push(button("Try it yourself", Weight::Primary, turn(dispatch, Turn::Task)));
    }
    if taught.own.is_some() && !taught.given.is_empty() {
        exits.push(button("Send your result", Weight::Primary, on(dispatch, PanelAction::Teach(Some(Teaching::Send)))));
    }
    if taught.attack_after(&state.visitor.progress).is_some() {
        exits.push(button(&next_label(taught), Weight::Plain, turn(dispatch, Turn::NextLesson)));
    }
    if !has_task(taught) && !taught.is_text_only() {
        exits.push(button("Try it in the lab", Weight::Plain, turn(dispatch, Turn::Lab)));
    }

    Some(html! {
        <>
            <div class="exits">{ for exits }</div>
            if [LESSONS, LESSONS + EXERCISES].contains(&taught.number()) {
                { onward(dispatch) }
            }
        </>
    })
}

fn has_task(taught: &Taught) -> bool {
    (1..=LESSONS).contains(&taught.number())
}

/// Names what follows this lesson, exercise or scenario.
fn next_label(taught: &Taught) -> String {
    if taught.course().is_none() {
        return taught.next_title.as_ref().map_or("More questions".to_owned(), |title| format!("Next: {title}"));
    }

    let label = match taught.number() {
        ..LESSONS => "Next lesson",
        LESSONS => "To the exam",
        number if number < LESSONS + EXERCISES => "Next exercise",
        _ => "Your result",
    };
    label.to_owned()
}

fn button(label: &str, weight: Weight, onclick: Callback<MouseEvent>) -> Html {
    html! { <button key={label} type="button" class={weight.class()} {onclick}>{ label }</button> }
}

fn turn(dispatch: &Dispatch, turn: Turn) -> Callback<MouseEvent> {
    on(dispatch, PlaceAction::Learn(turn))
}

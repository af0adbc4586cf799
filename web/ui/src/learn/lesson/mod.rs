//! Lessons in beats, with questions whose answers run. The tour, scenarios, broken rules and tasks are told in the same way.
//!
//! They all play on one [`Stage`]: the [`caption`] on top, the ring and the logs, a row with the [`answers`] or the
//! [`controls`] of a task, and the [`steps`] at the bottom. Each part has a box of a fixed size, so the picture and the
//! buttons stay in their places from beat to beat.

mod answers;
pub(crate) mod bar;
mod caption;
mod controls;
mod data;
pub(crate) mod keys;
mod receipts;
mod reports;
pub(crate) mod result;
mod slider;
mod steps;
pub(crate) mod task;
mod wording;

use std::rc::Rc;

use yew::prelude::*;

use self::wording::Wording;
use crate::browser::element;
use crate::browser::focus::recover;
use crate::common::cluster::meter;
use crate::common::pictures::{RingAndLogs, use_ring_and_logs};
use crate::facts::progress::EXAM;
use crate::facts::tasks::Task;
use crate::learn::player::{Caption, Player, notice, pictures};
use crate::picture::stage::CAPTION;
use crate::state::learn::lesson::Taught;
use crate::state::learn::tour::Tour;
use crate::state::{Dispatch, State, use_dispatch};

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) state: Rc<State>,
    /// Takes the place of the ring and the logs.
    #[prop_or_default]
    pub(crate) picture: Option<Html>,
    /// Takes the place of the logs.
    #[prop_or_default]
    pub(crate) table: Option<Html>,
    /// Stands beside the logs.
    #[prop_or_default]
    pub(crate) beside: Html,
    /// Follows the answers.
    #[prop_or_default]
    pub(crate) below: Html,
}

/// The main part of the page in the tour, in a lesson and in its task.
#[component]
pub(crate) fn Stage(props: &Props) -> Html {
    let state = &props.state;
    let (dispatch, wording) = (use_dispatch(), Wording::of(state));
    let calm = use_memo(state.panel_version, |_| State::clone(state));
    let RingAndLogs { ring, logs } = use_ring_and_logs(state, &calm);
    let table = props.table.clone().or_else(|| state.place.has_logs().then_some(logs));
    use_reading_place(state);

    let hint = task::use_hint(task_of(state));
    let name = if state.lesson_task().is_some() { "Task" } else { wording.page("explanation", "Lesson") };

    let picture = if let Some(picture) = &props.picture {
        picture.clone()
    } else if state.place.lesson().is_some_and(Taught::is_text_only) {
        Html::default()
    } else {
        pictures(html! {
            <>
                { ring }
                { table }
                if let Some(tour) = calm.place.tour() {
                    { receipts::receipts(tour, &calm.run.view) }
                } else {
                    { data::data(state, &calm.run.view) }
                }
                { props.beside.clone() }
            </>
        })
    };

    Player {
        name: name.to_owned(),
        class: classes(state),
        now: state.playback.now,
        caption: caption(&dispatch, state, &hint),
        caption_name: wording.page("text", "Text").to_owned(),
        meter: if props.picture.is_none() { meter(&calm) } else { None },
        words: wording.picture(),
        picture,
        tray: html! { <>{ buttons(&dispatch, state) }{ props.below.clone() }</> },
        steps: steps::step_bar(&dispatch, state),
    }
    .html()
}

/// Returns the task in which the reader acts freely: the task of a lesson, or a challenge of the tour.
fn task_of(state: &State) -> Option<Task> {
    state.lesson_task().or_else(|| state.place.challenge())
}

fn caption(dispatch: &Dispatch, state: &State, hint: &task::Hint) -> Caption {
    let beat = state.place.lesson().and_then(|taught| Some((taught, taught.shown()?)));
    let mut caption = match (task_of(state), beat) {
        (Some(task), _) => task::caption(state, task, hint),
        (None, Some((taught, beat))) => caption::of_beat(dispatch, state, taught, beat),
        (None, None) => Caption { lead: "Loading the lesson…".into(), remarks: Vec::new() },
    };
    caption.remarks.extend(state.notice.as_deref().map(notice));
    caption
}

/// Returns the row of buttons below the picture.
fn buttons(dispatch: &Dispatch, state: &State) -> Html {
    if let Some(task) = task_of(state) {
        return controls::controls(dispatch, state, task);
    }
    let Some(taught) = state.place.lesson() else { return Html::default() };

    html! {
        <>
            if let Some((question, chosen)) = taught.slider() {
                { slider::slider(dispatch, question, chosen) }
            }
            { answers::answers(dispatch, taught, &state.run.view, Wording::of(state)) }
            { steps::exits(dispatch, state, taught) }
        </>
    }
}

fn classes(state: &State) -> Classes {
    let taught = state.place.lesson();
    let task = task_of(state);
    let has_ended =
        task.is_none() && taught.and_then(Taught::shown).is_some_and(|beat| state.playback.now >= beat.until);
    let is_exercise = taught.is_some_and(|taught| taught.number() >= EXAM || taught.own.is_some());

    classes!(
        state.playback.playing.then_some("playing"),
        // The run of a settled cluster plays on, so `playing` doesn't tell whether the beat's own motion is over.
        has_ended.then_some("ended"),
        task.map(|_| "free"),
        is_exercise.then_some("exercise"),
        taught.is_some_and(Taught::is_text_only).then_some("text-only"),
        state.place.tour().is_some_and(Tour::breaks_a_rule).then_some("not-raft"),
    )
}

/// Shows each new caption from its top. If the pressed button has disappeared, the keyboard continues at the caption.
#[hook]
fn use_reading_place(state: &State) {
    let taught = state.place.lesson();
    let says = taught.and_then(Taught::shown).map(|beat| beat.says.clone());
    use_effect_with(says, |_| _ = element(CAPTION).inspect(|caption| caption.set_scroll_top(0)));

    // The tour's first screen leaves the focus alone, because a page that has the tour in a frame would scroll there.
    let may_focus = use_mut_ref(|| state.place.tour().is_none());
    let buttons = taught.map(|taught| (taught.beat, taught.question().is_some(), taught.card));
    use_effect_with((buttons, task_of(state).map(Task::position)), move |_| {
        if may_focus.replace(true) {
            recover(CAPTION);
        }
    });
}

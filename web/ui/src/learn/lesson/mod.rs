//! Lessons in beats, with questions whose answers run. The tour, scenarios and broken rules are told in the same way.
//!
//! [`Lesson`] fills the player with the [`caption`] of a beat, the ring and the logs, the [`answers`] and the [`steps`]. It
//! also shows free play, so that the ring and the buttons keep their elements from a beat to a challenge or a task.

mod answers;
pub(crate) mod bar;
mod caption;
mod chapter;
mod data;
pub(crate) mod keys;
mod reports;
pub(crate) mod result;
mod slider;
mod steps;

use std::rc::Rc;

use yew::prelude::*;

use crate::browser::element;
use crate::browser::focus::recover;
use crate::browser::shape::use_shape;
use crate::common::cluster::meter;
use crate::common::panels::panel;
use crate::common::pictures::{RingAndLogs, use_ring_and_logs};
use crate::learn::player::{Caption, Player, notice, pictures};
use crate::learn::task;
use crate::learn::wording::Wording;
use crate::picture::stage::CAPTION;
use crate::picture::steps::{StepBar, StepButton};
use crate::picture::words::Words;
use crate::state::learn::lesson::LessonState;
use crate::state::learn::tour::Tour;
use crate::state::{Activity, Dispatch, State, Table, use_dispatch};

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
pub(crate) fn Lesson(props: &Props) -> Html {
    let (state, dispatch) = (&props.state, use_dispatch());
    let calm = use_memo(state.panel_version, |_| State::clone(state));
    let RingAndLogs { ring, logs } = use_ring_and_logs(state, &calm);
    let chosen = state.place.lesson().and_then(LessonState::shown).map(|beat| Table::of_panel(beat.panel));
    let table = props.table.clone().or_else(|| panel(chosen?, &calm));

    // The logs show where the clients' answers come from, so they stay below that panel if there is room.
    let fits_below = use_shape().tall && props.table.is_none() && chosen == Some(Table::Clients);
    let logs = (state.place.has_logs() && (table.is_none() || fits_below)).then_some(logs);
    let cluster = html! { <>{ ring }{ table }{ logs }</> };

    let activity = state.place.activity();
    let hint = task::use_hint(if let Activity::Playing(task) = activity { Some(task) } else { None });
    use_reading_place(activity, Wording::of(state));

    let player = match activity {
        Activity::Watching(lesson) => beat(&dispatch, props, &calm, lesson, cluster),
        Activity::Playing(task) => {
            Player { now: state.playback.now, ..task::player(&dispatch, &calm, task, &hint, cluster) }
        }
        Activity::Waiting | Activity::Exploring | Activity::Attacking(_) => loading(state, cluster),
    };
    player.html()
}

/// Fills the player with the current beat. `cluster` has the ring and the logs.
fn beat(dispatch: &Dispatch, props: &Props, calm: &State, lesson: &LessonState, cluster: Html) -> Player {
    let (state, wording) = (&*props.state, Wording::of(&props.state));

    let mut caption = caption::of_beat(dispatch, state, lesson);
    caption.remarks.extend(state.notice.as_deref().map(notice));

    let data = lesson.tour().is_none().then(|| data::data(state, &calm.run.view));
    let picture = match &props.picture {
        Some(picture) => picture.clone(),
        None if lesson.is_text_only() => Html::default(),
        None => pictures(html! { <>{ cluster }{ data }{ props.beside.clone() }</> }),
    };

    let tray = html! {
        <>
            if let Some((question, chosen)) = lesson.slider() {
                { slider::slider(dispatch, question, chosen) }
            }
            { answers::answers(dispatch, lesson, &state.run.view, wording) }
            { steps::exits(dispatch, state, lesson) }
            { chapter::link(state, lesson) }
            { props.below.clone() }
        </>
    };

    Player {
        name: wording.page("explanation", "Lesson").to_owned(),
        class: classes(state, lesson),
        now: state.playback.now,
        caption,
        caption_name: wording.page("text", "Text").to_owned(),
        meter: if props.picture.is_none() { meter(calm, lesson) } else { None },
        words: wording.picture(),
        picture,
        tray,
        steps: steps::step_bar(dispatch, state, lesson),
    }
}

fn loading(state: &State, cluster: Html) -> Player {
    Player {
        name: "Lesson".to_owned(),
        class: Classes::new(),
        now: state.playback.now,
        caption: Caption {
            lead: "Loading the lesson…".into(),
            remarks: Vec::from_iter(state.notice.as_deref().map(notice)),
        },
        caption_name: "Text".to_owned(),
        meter: None,
        words: Words::default(),
        picture: pictures(cluster),
        tray: Html::default(),
        steps: StepBar::new(StepButton::back(None)),
    }
}

fn classes(state: &State, lesson: &LessonState) -> Classes {
    let has_ended = lesson.shown().is_some_and(|beat| state.playback.now >= beat.until);
    classes!(
        state.playback.playing.then_some("playing"),
        // The run of a settled cluster plays on, so `playing` doesn't tell whether the beat's own motion is over.
        has_ended.then_some("ended"),
        lesson.is_exercise().then_some("exercise"),
        lesson.is_text_only().then_some("text-only"),
        lesson.tour().is_some_and(Tour::breaks_a_rule).then_some("not-raft"),
    )
}

/// Shows each new caption from its top. If the pressed button has disappeared, the keyboard continues at the caption.
#[hook]
fn use_reading_place(activity: Activity<'_>, wording: Wording<'_>) {
    let lesson = if let Activity::Watching(lesson) = activity { Some(lesson) } else { None };
    let says = lesson.and_then(LessonState::shown).map(|beat| beat.says.clone());
    use_effect_with(says, |_| _ = element(CAPTION).inspect(|caption| caption.set_scroll_top(0)));

    // The tour's first screen leaves the focus alone, because a page that has the tour in a frame would scroll there.
    let may_focus = use_mut_ref(|| wording.tour().is_none());
    let buttons = lesson.map(|lesson| (lesson.beat, lesson.question().is_some(), lesson.card));
    let step = if let Activity::Playing(task) = activity { Some(task.step_id()) } else { None };
    use_effect_with((buttons, step), move |_| {
        if may_focus.replace(true) {
            recover(CAPTION);
        }
    });
}

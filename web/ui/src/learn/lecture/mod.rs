//! The screens of a running lecture: the bar above each part, the first and the last slide, the QR code, and the sheets
//! for printing. The parts draw themselves, as they do outside of a lecture.

mod bar;
pub(crate) mod code;
pub(crate) mod editor;
mod handout;
pub(crate) mod logs;
mod questions;
mod result;
mod slides;

use std::rc::Rc;

use web_sys::KeyboardEvent;
use yew::prelude::*;

use self::bar::{LectureBar, WayBack};
use self::handout::Handout;
use self::slides::Slide;
use crate::picture::steps::StepKey;
use crate::state::learn::lecture::{LecturePosition, Spot};
use crate::state::learn::teaching::Teaching;
use crate::state::{About, Action, LectureAction, Notice, Page, PanelAction, State};
use crate::widgets::key_focus::Focus;

/// Returns the bar that is visible in every part of a lecture, and on a detour.
pub(crate) fn frame(state: &State) -> Html {
    match (&state.lectures.seat, &state.lectures.left) {
        (Some(seat), _) if matches!(seat.spot, Spot::Questions | Spot::Key) => Html::default(),
        (Some(seat), _) => html! { <LectureBar seat={Rc::clone(seat)} /> },
        (None, Some(left)) => html! { <WayBack left={left.clone()} /> },
        (None, None) => Html::default(),
    }
}

/// Returns a slide, or a sheet for printing.
pub(crate) fn page(state: &State, seat: &Rc<LecturePosition>) -> Html {
    let (seat, notice) = (Rc::clone(seat), state.notice.clone());
    if matches!(seat.spot, Spot::Questions | Spot::Key) {
        return html! { <Handout {seat} /> };
    }

    let result = state.lectures.answers.result(&seat.published);
    html! { <Slide {seat} {result} {notice} /> }
}

/// Returns the notice of a page for teachers. Screen readers get a success with the announcements.
pub(crate) fn notice(notice: Option<&Notice>) -> Html {
    match notice {
        Some(notice) if notice.about == About::Success => {
            html! { <p class="told" aria-hidden="true">{ &notice.text }</p> }
        }
        Some(notice) => html! { <p class="told wrong" role="alert">{ &notice.text }</p> },
        None => Html::default(),
    }
}

/// Returns the action for a key that leads out of a part. The part has all other keys.
pub(crate) fn key_meaning(event: &KeyboardEvent, focus: Focus, state: &State) -> Option<Action> {
    let seat = state.lectures.seat.as_ref()?;
    if event.ctrl_key() || event.meta_key() || matches!(seat.spot, Spot::Questions | Spot::Key) {
        return None;
    }
    if event.key() == "q" && !focus.is_field() {
        return Some(PanelAction::Teach(Some(Teaching::Code)).into());
    }

    // The lab needs the arrows for single events. Lessons, attacks and practice leave through their own Back and Next.
    let step = StepKey::of(&event.key(), focus)?;
    let has_arrows = matches!(state.place.page(), Some(Page::Slide(_))) || state.whiteboard().is_some();
    if !step.is_clicker() && !has_arrows {
        return None;
    }

    if step.is_forward() {
        state.steps_of_part().is_last.then(|| LectureAction::Next.into())
    } else {
        state.steps_of_part().is_first.then(|| LectureAction::Back.into())
    }
}

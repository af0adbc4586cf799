//! The buttons that answer a question. They are never in the place of the main button, so a second click there gives no answer.

use raftarium_sim::View;
use yew::prelude::*;

use crate::learn::wording::Wording;
use crate::state::learn::lesson::{LessonState, Turn};
use crate::state::{Dispatch, PlaceAction, on};

/// Returns the answers to the open question, or the servers to mark.
pub(super) fn answers(dispatch: &Dispatch, lesson: &LessonState, view: &View, wording: Wording<'_>) -> Option<Html> {
    // Marks can change also when both groups are complete.
    let is_open = lesson.question().is_some() || lesson.group_size().is_some();
    let question = lesson.shown()?.question.as_ref().filter(|_| is_open)?;

    // The main button makes a move.
    if question.choices.len() == 1 {
        return None;
    }

    let answer = |position| on(dispatch, PlaceAction::Learn(Turn::Answer(position)));
    let mut buttons = Vec::new();
    if let Some(([one, two], size)) = lesson.groups() {
        let group = if one.len() < size { one } else { two };
        for (position, server) in view.servers.iter().enumerate() {
            let (name, pressed) = (server.id.to_string(), group.contains(&server.id).to_string());
            let (onclick, disabled) = (answer(position), !lesson.may_mark(server));
            buttons.push(html! { <button type="button" class="button" data-pick={name.clone()} aria-pressed={pressed} {disabled} {onclick}>{ name }</button> });
        }
    } else {
        for (position, choice) in question.choices.iter().enumerate() {
            let (pick, onclick) = (LessonState::server_of(choice).map(|server| server.to_string()), answer(position));
            buttons.push(html! { <button type="button" class="button" data-pick={pick} {onclick}>{ wording.text(&choice.text) }</button> });
        }
    }

    let name = wording.page("answers", "Answers").to_owned();
    Some(html! { <div class="choices" role="group" aria-label={name}>{ for buttons }</div> })
}

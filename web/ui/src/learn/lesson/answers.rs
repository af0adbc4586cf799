//! The buttons that answer a question. They are never in the place of "Next", so a second click there gives no answer.

use raftarium_sim::View;
use raftarium_sim::core::NodeId;
use yew::prelude::*;

use super::wording::Wording;
use crate::state::learn::lesson::{Taught, Turn};
use crate::state::{Dispatch, PlaceAction, on};

/// Returns the answers to the open question, or the servers to mark.
pub(super) fn answers(dispatch: &Dispatch, taught: &Taught, view: &View, wording: Wording<'_>) -> Option<Html> {
    // Marks can change also when both groups are complete.
    let is_open = taught.question().is_some() || taught.group_size().is_some();
    let question = taught.shown()?.question.as_ref().filter(|_| is_open)?;

    // In the tour, "Next" makes a move.
    if taught.tour().is_some() && question.choices.len() == 1 {
        return None;
    }

    let mut buttons = Vec::new();
    let mut add = |text: &str, server: Option<NodeId>, pressed: Option<bool>| {
        let (pick, pressed) = (server.map(|server| server.to_string()), pressed.map(|pressed| pressed.to_string()));
        let onclick = on(dispatch, PlaceAction::Learn(Turn::Answer(buttons.len())));
        buttons.push(html! { <button type="button" class="button" data-pick={pick} aria-pressed={pressed} {onclick}>{ text }</button> });
    };

    if let Some(([one, two], size)) = taught.groups() {
        let group = if one.len() < size { one } else { two };
        for server in view.servers.iter().filter(|server| taught.may_mark(server)).map(|server| server.id) {
            add(&server.to_string(), Some(server), Some(group.contains(&server)));
        }
    } else {
        for choice in &question.choices {
            add(wording.text(&choice.text), Taught::server_of(choice), None);
        }
    }

    let name = wording.page("answers", "Answers").to_owned();
    Some(html! { <div class="choices" role="group" aria-label={name}>{ for buttons }</div> })
}

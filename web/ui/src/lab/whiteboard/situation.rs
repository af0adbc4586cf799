//! The prose that the whiteboard hasn't used, and the buttons that state what it says about crashes and leaders.

use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Role, ServerAnswer, Status};
use yew::prelude::*;

use super::shown::Shown;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Question};

/// Returns the text that no answer takes into account. It is no mistake, so it has no colour.
pub(super) fn unused(shown: &Shown) -> Html {
    let lines = Vec::from_iter(shown.editor.board.unused.iter().map(|line| line.text.as_str()));
    html! {
        if !lines.is_empty() {
            <p class="unused" tabindex="0">
                <small>{ "Not used for the answers: " }</small>
                <bdi>{ lines.join(" ") }</bdi>
            </p>
        }
    }
}

/// Returns the buttons below a verdict. A board without prose has nothing that its verdict could have missed.
pub(super) fn marks(shown: &Shown) -> Html {
    let board = &shown.editor.board;
    if !board.has_prose() {
        return Html::default();
    }

    html! {
        <div class={classes!("situation", (!board.unused.is_empty()).then_some("has-unused"))}>
            { row(shown, "Crashed", Role::Down) }
            // A later leader is the result of an election, which is a step.
            if shown.is_start() {
                { row(shown, "Leader", Role::Leader) }
            }
        </div>
    }
}

fn row(shown: &Shown, title: &'static str, role: Role) -> Html {
    let button = |(position, server): (usize, &ServerAnswer)| {
        let is_marked = server.state.role == role;
        let onclick = if shown.is_start() {
            shown.on_current([BoardAction::Mark(position, status(role, is_marked))])
        } else {
            // The new step can come after the question, so the open answer is selected first.
            let question = if shown.topic() == Some(Topic::Election) { Question::Election } else { Question::Entry };
            let line = format!("{} {}", server.name, if is_marked { "restarts" } else { "crashes" });
            shown.on_current([
                BoardAction::Choose(Chosen { question: Some(question), ..shown.chosen() }),
                BoardAction::Insert(shown.answer().map_or(0, |answer| answer.step), line),
            ])
        };
        html! {
            <button type="button" aria-pressed={is_marked.to_string()} aria-label={format!("{title}: {}", server.name)} {onclick}>
                <bdi>{ &server.name }</bdi>
            </button>
        }
    };
    html! {
        <div>
            <span aria-hidden="true">{ title }</span>
            <div class="segments">{ for shown.servers().iter().enumerate().map(button) }</div>
        </div>
    }
}

/// Returns the status after a press. A second press takes the mark back.
const fn status(role: Role, is_marked: bool) -> Status {
    match role {
        _ if is_marked => Status::Follower,
        Role::Leader => Status::Leader,
        _ => Status::Down,
    }
}

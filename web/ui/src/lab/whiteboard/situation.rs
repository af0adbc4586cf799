//! The prose that the whiteboard hasn't used, and the drawer that states what it says about crashes and leaders.

use raftarium_sim::whiteboard::prediction::Topic;
use raftarium_sim::whiteboard::{Assumption, Marks, Role, SERVERS_MAX, ServerAnswer};
use yew::prelude::*;

use super::BOARD;
use super::shown::Shown;
use crate::state::lab::whiteboard::{BoardAction, Chosen, Question};
use crate::state::on;

/// Returns the text that no answer takes into account. It is no mistake, so it has no colour. The prose of an
/// example agrees with its logs.
pub(super) fn unused(shown: &Shown) -> Html {
    let lines = Vec::from_iter(shown.editor.board.unused.iter().map(|line| line.text.as_str()));
    html! {
        if !lines.is_empty() && !shown.editor.draft.begins_like_example() {
            <p class="unused" tabindex="0">
                <small>{ "Not used for the answers: " }</small>
                <bdi>{ lines.join(" ") }</bdi>
            </p>
        }
    }
}

/// Returns the contents of the drawer.
pub(super) fn controls(shown: &Shown) -> Html {
    let board = &shown.editor.board;
    let assumptions = shown.answer().and_then(|answer| answer.assumptions.get(board.readings.len()..));
    let assumption = |it: &Assumption| html! { <li>{ &it.text }{ " " }<span class="muted">{ &it.change }</span></li> };

    html! {
        <>
            <div class="marks">
                { row(shown, "Crashed", Role::Down) }
                // A later leader is the result of an election, which is a step.
                if !shown.is_start() {
                    <button type="button" class="button" onclick={shown.on_showing(BoardAction::GoTo(0), BOARD)}>
                        { "Back to the start, to change cells" }
                    </button>
                } else {
                    { row(shown, "Leader", Role::Leader) }
                    if board.servers.len() < SERVERS_MAX {
                        <button type="button" class="button" onclick={on(&shown.dispatch, BoardAction::AddServer)}>
                            { "Add a server" }
                        </button>
                    }
                }
            </div>
            <details class="assumed">
                <summary>{ "What is assumed at the start" }</summary>
                <p>{ shown.answer().map(|answer| &answer.cluster) }{ " Click a server’s name to change its state." }</p>
                <ul>{ for assumptions.unwrap_or_default().iter().map(assumption) }</ul>
            </details>
        </>
    }
}

/// Returns a button for each server that sets the mark for this role, or takes it back.
fn row(shown: &Shown, title: &'static str, role: Role) -> Html {
    let button = |(position, server): (usize, &ServerAnswer)| {
        let (is_marked, onclick) = match shown.editor.board.servers.get(position).filter(|_| shown.is_start()) {
            Some(written) => {
                let (is_marked, marks) = toggled(Marks::of(written), role);
                (is_marked, shown.on_current([BoardAction::Mark(position, marks)]))
            }
            None => (server.state.role == Role::Down, crash_or_restart(shown, server)),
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

/// Returns whether a server has the mark for a role, and its marks after a press on that mark.
pub(super) fn toggled(marks: Marks, role: Role) -> (bool, Marks) {
    if role == Role::Down {
        (marks.is_down, Marks { is_down: !marks.is_down, ..marks })
    } else {
        (marks.leads, Marks { leads: !marks.leads, ..marks })
    }
}

fn crash_or_restart(shown: &Shown, server: &ServerAnswer) -> Callback<MouseEvent> {
    // The new step can come after the question, so the open answer is selected first.
    let question = match shown.topic() {
        Some(Topic::Election) => Question::Election,
        _ => shown.property().map_or(Question::Entry, Question::Entries),
    };
    let line = format!("{} {}", server.name, if server.state.role == Role::Down { "restarts" } else { "crashes" });
    shown.on_current([
        BoardAction::Choose(Chosen { question: Some(question), ..shown.chosen() }),
        BoardAction::Insert(shown.answer().map_or(0, |answer| answer.step), line),
    ])
}

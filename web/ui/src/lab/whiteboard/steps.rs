//! Back, Next and Play, and the sentences of the displayed step.

use gloo_timers::callback::Timeout;
use raftarium_sim::whiteboard::{Outcome, StepAnswer};
use yew::prelude::*;

use super::shown::Shown;
use crate::state::lab::whiteboard::BoardAction;
use crate::state::on;
use crate::widgets::icon::{Picture, icon};

/// The id of the button "Next".
pub(super) const NEXT: &str = "next-step";

/// The time to find the changes in the table, in milliseconds.
const LOOK_MS: u32 = 1_200;
/// The time to read one character, in milliseconds. That is about 270 words per minute.
const CHARACTER_MS: u32 = 40;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) shown: Shown,
}

#[component]
pub(super) fn Steps(Props { shown }: &Props) -> Html {
    use_play(shown);
    let (editor, dispatch) = (&shown.editor, &shown.dispatch);
    let (position, all) = (shown.position(), editor.board.lines.len());

    let from = if shown.is_current { position } else { editor.draft.step };
    let next = shown.has_next().then(|| on(dispatch, BoardAction::GoTo(from + 1)));
    let (name, picture, play) = match (editor.is_playing, shown.has_next()) {
        (true, _) => ("Pause", Picture::Pause, on(dispatch, BoardAction::Pause)),
        (false, true) => ("Play", Picture::Play, on(dispatch, BoardAction::Play)),
        (false, false) => ("Play again", Picture::Play, shown.on_current([BoardAction::GoTo(0), BoardAction::Play])),
    };

    html! {
        <div class="walk" role="group" aria-label="Steps" hidden={all == 0}>
            <div class="buttons">
                <button
                    type="button"
                    class="button"
                    aria-keyshortcuts="ArrowLeft PageUp"
                    aria-disabled={(from == 0).then_some("true")}
                    onclick={on(dispatch, BoardAction::GoTo(from.saturating_sub(1)))}
                >
                    { "Back" }
                </button>
                <button
                    type="button"
                    id={NEXT}
                    class={classes!("button", next.is_some().then_some("primary"))}
                    aria-keyshortcuts="ArrowRight PageDown"
                    aria-disabled={next.is_none().then_some("true")}
                    onclick={next.clone()}
                >
                    { "Next" }
                </button>
                <button type="button" class="button square" aria-label={name} title={name} onclick={play}>
                    { icon(picture) }
                </button>
                <span class="count">
                    { if position == 0 { "The start".to_owned() } else { format!("Step {position} of {all}") } }
                </span>
            </div>
            <div class="told" role="status" aria-label="This step">
                if let Some(step) = shown.step() {
                    { told(step) }
                } else if let Some(first) = editor.board.lines.first() {
                    <p class="muted">{ format!("Next: {}", first.to_string().replace("->", "→")) }</p>
                }
            </div>
        </div>
    }
}

fn told(step: &StepAnswer) -> Html {
    let is_impossible = step.outcome == Outcome::Impossible;
    let line = step.text.replace("->", "→");
    html! {
        <>
            <p class={classes!("line", is_impossible.then_some("impossible"))}>
                <strong dir="auto">{ if is_impossible { format!("Impossible: {line}") } else { line } }</strong>
                if !step.note.is_empty() {
                    <em dir="auto">{ &step.note }</em>
                }
            </p>
            { for step.sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
        </>
    }
}

/// Goes to the next step when people have had the time to read this one.
#[hook]
fn use_play(shown: &Shown) {
    let length = |step: &StepAnswer| step.sentences.iter().chain([&step.text, &step.note]).map(String::len).sum();
    let pause = LOOK_MS + CHARACTER_MS * shown.step().map_or(0_usize, length) as u32;

    let dispatch = shown.dispatch.clone();
    let playing = (shown.editor.is_playing && shown.is_current).then(|| (shown.position(), shown.has_next()));
    use_effect_with(playing, move |playing| {
        let timeout = playing.map(|(_, has_next)| {
            let (pause, action) = if has_next { (pause, BoardAction::Advance) } else { (0, BoardAction::Pause) };
            Timeout::new(pause, move || dispatch.emit(action.into()))
        });
        move || drop(timeout)
    });
}

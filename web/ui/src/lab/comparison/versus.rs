//! The summary of a comparison.

use yew::prelude::*;

use crate::lab::comparison::words::{advice, broken, outcome, sides};
use crate::lab::time_link::time_link;
use crate::state::{Dispatch, PanelAction, PlaybackAction, RunAction, Side, State, on};
use crate::widgets::seconds;

/// Shows the outcome of the comparison so far, the settings of both clusters, and their first difference.
pub(crate) fn versus(dispatch: &Dispatch, state: &State) -> Html {
    let Some(other) = &state.run.other else { return Html::default() };
    let [a, b] = sides(&state.run.setup.raft, &other.state.run.setup.raft);
    let card = |side: Side, letter: &'static str, words: &str, of: &State| {
        let shown = state.panels.side == side;
        html! {
            <div class="card" role="group" aria-label={letter}>
                <button type="button" class="letter" aria-pressed={shown.to_string()} aria-label={format!("Inspect {letter}")} title={format!("Show {letter} in the inspector")} onclick={on(dispatch, PanelAction::LookInto(side))}>{ letter }</button>
                <p title={words.to_owned()}>{ words }</p>
                <button type="button" class="button small" title={format!("Close the comparison and keep {letter}")} onclick={on(dispatch, RunAction::Keep(side))}>{ format!("Keep {letter}") }</button>
                if let Some(words) = of.run.with_world(broken) {
                    <p class="wrong" role="alert">{ words }</p>
                }
            </div>
        }
    };
    let leaders = |of: &State| of.run.digest.lives.leaders(state.playback.now);
    let (ours, theirs) = (leaders(state), leaders(&other.state));
    let advice = if ours == theirs { advice(&state.run.setup.raft, &other.state.run.setup.raft) } else { None };
    html! {
        <section class="panel versus" aria-label="Comparison">
            <p class="outcome">
                <strong>{ if state.playback.now < state.playback.end { format!("Up to {}: ", seconds(state.playback.now)) } else { String::new() } }{ outcome(&ours, &theirs) }</strong>{ " " }
                if let Some(found) = other.parting() {
                    { "First difference: " }{ time_link(dispatch, found) }
                } else {
                    <button type="button" class="ask-why" onclick={on(dispatch, PlaybackAction::ToParting)}>{ "Go to the first difference" }</button>
                }
                if let Some(advice) = advice {
                    <span class="muted">{ " " }{ advice }</span>
                }
            </p>
            { card(Side::A, "A", &a, state) }
            { card(Side::B, "B", &b, &other.state) }
        </section>
    }
}

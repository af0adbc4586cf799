//! The step bar of an attack, and the tray of the phases after its moves.

use yew::prelude::*;

use crate::common::share::copy_attack;
use crate::learn::player::again_button;
use crate::picture::steps::{StepBar, StepButton, Weight};
use crate::progress::path::Station;
use crate::state::lab::whiteboard::Draft;
use crate::state::learn::attack::reasons::order;
use crate::state::learn::attack::{Attack, AttackAction, By, Phase};
use crate::state::{Action, BoardAction, Dispatch, Page, PlaceAction, PlaybackAction, State, on};
use crate::widgets::icon::{Picture, icon};
use crate::widgets::keyed;

pub(super) fn ploy(ploy: AttackAction) -> Action {
    PlaceAction::Attack(ploy).into()
}

/// Returns a button. Its name is its key, so a second click never hits another action under the same element.
fn button(dispatch: &Dispatch, name: &str, action: Action) -> Html {
    html! { <button key={name} type="button" class="button" onclick={on(dispatch, action)}>{ name }</button> }
}

pub(super) fn step_bar(dispatch: &Dispatch, state: &State, attack: &Attack) -> StepBar {
    let is_open = attack.phase == Phase::Open;
    let mut bar = StepBar::new(StepButton::back((!is_open).then(|| on(dispatch, ploy(AttackAction::Back)))));

    let label = if attack.by == By::You { "Start again" } else { "Try it" };
    let weight = if attack.dead_end().is_some() { Weight::Primary } else { Weight::Plain };
    let again = again_button(label, weight, on(dispatch, ploy(AttackAction::Restart)));
    bar.extras = vec![play_or_pause(dispatch, state, attack), again];

    // The main button always works, but it stays plain while the learner has something to do or to watch.
    let next = StepButton::next(Some(on(dispatch, ploy(AttackAction::Next)))).labelled(&next_label(state, attack));
    bar.next = Some(if attack.is_over { next } else { next.plain() });
    bar
}

fn play_or_pause(dispatch: &Dispatch, state: &State, attack: &Attack) -> Html {
    let (picture, label) = if state.playback.playing { (Picture::Pause, "Pause") } else { (Picture::Play, "Play") };
    let (unavailable, onclick) = (attack.is_over.then_some("true"), on(dispatch, PlaybackAction::PlayOrPause));
    html! {
        <button key="play" type="button" class="inside play" title={label} aria-label={label} aria-disabled={unavailable} {onclick}>
            { icon(picture) }
        </button>
    }
}

/// Says what the main button does.
fn next_label(state: &State, attack: &Attack) -> String {
    if attack.is_finished() {
        return state.lectures.next_in_lecture().unwrap_or_else(|| next_station(state, attack));
    }

    let label = match attack.phase {
        Phase::Open => "Show me",
        _ if !attack.is_over => "Skip ahead",
        Phase::Before(next) => return attack.moves.0.get(next).map(|timed| order(&timed.what)).unwrap_or_default(),
        Phase::Damage if !attack.has_lied() => "Show the damage",
        Phase::Damage | Phase::Loss => "Switch the rule on",
        Phase::Decision if attack.has_next_step() => "Next",
        Phase::Decision | Phase::WithRule => "Play with the rule",
    };
    label.to_owned()
}

fn next_station(state: &State, attack: &Attack) -> String {
    if attack.name.is_none() {
        return "To the course".to_owned();
    }
    Station::Attack(attack.level.number).following(&state.visitor.progress).label()
}

/// Returns the ways off the path that fit the phase.
pub(super) fn exits(dispatch: &Dispatch, attack: &Attack) -> Html {
    let mut buttons = Vec::new();
    if attack.has_lied() && attack.name.is_some() {
        buttons.push(share(dispatch));
    }
    if let Some(text) = attack.compared_logs() {
        buttons.push(button(dispatch, "Try other logs", BoardAction::Open(Draft::of(&text)).into()));
    }
    if attack.phase == Phase::WithRule {
        buttons.push(button(dispatch, "See all rules", show_rules()));
    }
    html! { <div class="exits">{ keyed(buttons) }</div> }
}

pub(super) fn show_rules() -> Action {
    PlaceAction::ShowPage(Some(Page::Sheet)).into()
}

fn share(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| copy_attack(&dispatch));
    html! {
        <button key="share" type="button" class="button" title="Copy a link that shows this attack" {onclick}>
            { "Challenge a friend" }
        </button>
    }
}

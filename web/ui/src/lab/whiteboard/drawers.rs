//! The drawers that open beside the logs, one at a time, and the row of buttons below them.

use yew::prelude::*;

use super::proofs::Proof;
use super::shown::Shown;
use super::{steps, verdict};
use crate::state::{PanelAction, on};

/// The id of the open drawer.
const DRAWER: &str = "board-drawer";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Drawer {
    Reasons,
    Situation,
    Steps,
}

pub(super) struct Drawers {
    pub(super) open: UseStateHandle<Option<Drawer>>,
    /// Moves the focus to the element with this id after the next drawing.
    pub(super) show: Callback<&'static str>,
}

impl Drawers {
    /// Returns a button that opens and closes a drawer.
    pub(super) fn button(&self, drawer: Drawer, class: &'static str, label: &'static str) -> Html {
        let (is_open, setter, show) = (*self.open == Some(drawer), self.open.setter(), self.show.clone());
        let onclick = move |_| {
            setter.set((!is_open).then_some(drawer));
            if !is_open {
                show.emit(DRAWER);
            }
        };
        html! { <button type="button" {class} aria-expanded={is_open.to_string()} {onclick}>{ label }</button> }
    }

    /// Returns the drawer if it is open.
    pub(super) fn draw(&self, drawer: Drawer, content: impl FnOnce() -> Html) -> Html {
        let (class, name) = match drawer {
            Drawer::Reasons => ("drawer reasons", "Why?"),
            Drawer::Situation => ("drawer situation", "The situation"),
            Drawer::Steps => ("drawer", "Steps to add"),
        };
        html! {
            if *self.open == Some(drawer) {
                <section id={DRAWER} {class} aria-label={name} tabindex="-1">{ content() }</section>
            }
        }
    }
}

/// Returns the last row. Its main button leads to the next step, or else to the proof of the answer.
pub(super) fn foot(shown: &Shown, drawers: &Drawers) -> Html {
    let has_verdict = shown.topic().is_some();
    let is_main_free = has_verdict && !steps::leads_on(shown);
    let proof = Proof::all(shown).into_iter().next().filter(|_| is_main_free);
    let shows_why = is_main_free && proof.is_none();

    html! {
        <div class="foot">
            <div class="sideways">
                if !shown.hides_answer() {
                    { verdict::menu(shown) }
                    if !shows_why && (has_verdict || shown.step().is_some()) {
                        { drawers.button(Drawer::Reasons, "ask-why", "Why?") }
                    }
                    { drawers.button(Drawer::Steps, "ask-why add", "Add a step") }
                }
                <button
                    type="button"
                    class="button share"
                    aria-haspopup="dialog"
                    onclick={on(&shown.dispatch, PanelAction::ShowAnswer(true))}
                >
                    { "Share" }
                </button>
            </div>
            <div class="forward">
                { steps::step_bar(shown) }
                if shows_why {
                    { drawers.button(Drawer::Reasons, "button primary", "Show why") }
                } else if let Some(proof) = proof {
                    { proof.button("button primary") }
                }
            </div>
        </div>
    }
}

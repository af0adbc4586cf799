//! The tray of an open attack: the moves that are left, a skip, and the hint.

use std::rc::Rc;

use raftarium_sim::View;
use raftarium_sim::levels::Move;
use yew::prelude::*;

use super::buttons::{ploy, show_rules};
use super::picker::{Picker, Tool};
use crate::browser::focus::recover;
use crate::learn::player::{HintButton, QUIET};
use crate::picture::stage::CAPTION;
use crate::state::learn::attack::{Attack, AttackAction, Prey};
use crate::state::{Action, Dispatch, on, use_dispatch};
use crate::widgets::keyed;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) attack: Attack,
    pub(super) view: Rc<View>,
}

/// The buttons. They stay in their places, except while the servers for an open tool take the room.
#[component]
pub(super) fn Tools(Props { attack, view }: &Props) -> Html {
    let dispatch = use_dispatch();
    let open = use_state_eq(|| None::<Tool>);

    // After a move or in another attack, the tool's button may be unavailable, and could not close it.
    let close = open.setter();
    use_effect_with((attack.level.number, attack.moves.0.len()), move |_| close.set(None));
    // The button of a server disappears with its choice, and the keyboard then continues at the caption.
    use_effect_with(*open, |_| recover(CAPTION));

    let (all, left) = (attack.level.tools, attack.tools());
    let mut buttons = Vec::new();
    for (tool, all, left) in [(Tool::Cut, all.cut, left.cut), (Tool::Crash, all.crash, left.crash)] {
        if all != Some(0) && open.is_none_or(|open| open == tool) {
            buttons.push(opener(tool, left, &open));
        }
    }
    match *open {
        Some(tool) => buttons.push(html! { <Picker key="picker" {tool} view={Rc::clone(view)} /> }),
        None => buttons.extend(other_buttons(&dispatch, attack, view)),
    }
    html! { <div class="choices" role="group" aria-label="Tools">{ keyed(buttons) }</div> }
}

/// Returns the button that opens and closes the choice of servers for a tool.
fn opener(tool: Tool, left: Option<u32>, open: &UseStateHandle<Option<Tool>>) -> Html {
    let is_open = open.is_some();
    let open = open.setter();
    let onclick = (left != Some(0)).then(|| Callback::from(move |_| open.set((!is_open).then_some(tool))));
    html! {
        <button
            key={tool.name()}
            type="button"
            class="button"
            aria-expanded={is_open.to_string()}
            aria-disabled={onclick.is_none().then_some("true")}
            {onclick}
        >
            { label(tool.name(), left) }
        </button>
    }
}

fn other_buttons(dispatch: &Dispatch, attack: &Attack, view: &View) -> Vec<Html> {
    let all = attack.level.tools;
    let mut buttons = if all.lose == Some(0) { Vec::new() } else { losses(dispatch, attack) };

    if all.cut != Some(0) || attack.has_cuts_at_first {
        let onclick = (!view.cuts.is_empty()).then(|| on(dispatch, ploy(AttackAction::Strike(Move::Heal))));
        let unavailable = onclick.is_none().then_some("true");
        buttons.push(html! {
            <button key="heal" type="button" class="button" aria-disabled={unavailable} {onclick}>{ "Heal" }</button>
        });
    }

    buttons.push(quiet_button(dispatch, "Skip ahead", ploy(AttackAction::Skip)));
    if attack.level.off.is_none() {
        buttons.push(quiet_button(dispatch, "See all rules", show_rules()));
    }
    if !attack.level.hints.is_empty() {
        let onclick = Some(on(dispatch, ploy(AttackAction::Hint)));
        buttons.push(HintButton { label: "Hint", is_open: attack.hint.is_some(), onclick }.html(QUIET));
    }
    buttons
}

fn quiet_button(dispatch: &Dispatch, name: &str, action: Action) -> Html {
    html! { <button key={name} type="button" class={QUIET} onclick={on(dispatch, action)}>{ name }</button> }
}

fn label(name: &str, left: Option<u32>) -> String {
    left.map_or_else(|| name.to_owned(), |left| format!("{name} · {left} left"))
}

/// Returns a button for each message that people can lose. It stays pressed until such a message is on its way.
fn losses(dispatch: &Dispatch, attack: &Attack) -> Vec<Html> {
    const CHOICES: [(Prey, &str); 3] =
        [(Prey::Request, "Lose a request"), (Prey::Answer, "Lose an answer"), (Prey::Copy, "Lose a copy")];
    let left = attack.tools().lose;

    let mut buttons = Vec::new();
    for (prey, name) in CHOICES.into_iter().filter(|(prey, _)| *prey == Prey::Answer || attack.offers_prey()) {
        let waits = attack.waits_for == Some(prey);
        let onclick = (left != Some(0)).then(|| on(dispatch, ploy(AttackAction::Lose(prey))));
        let unavailable = onclick.is_none().then_some("true");
        buttons.push(html! {
            <button key={name} type="button" class="button" aria-pressed={waits.to_string()} aria-disabled={unavailable} {onclick}>
                { label(name, if attack.offers_prey() { None } else { left }) }
            </button>
        });
    }
    buttons
}

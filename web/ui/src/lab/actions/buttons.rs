//! Buttons for the selected element: its main actions and its questions. The menu has the other actions.

use raftarium_sim::World;
use yew::prelude::*;

use crate::lab::actions::press;
use crate::lab::actions::verbs::scene::{action_of, with_scene};
use crate::lab::actions::verbs::{Group, Item, Verb, grouped, items};
use crate::state::{Dispatch, Menu, PanelAction, State, Subject, on};

/// Returns the buttons for `subject`. Labels call it `name`. A recording has only questions.
///
/// An impossible action keeps its place, so that a click never brings another button under the pointer.
pub(crate) fn buttons(dispatch: &Dispatch, state: &State, subject: Subject, name: &str) -> Html {
    let groups = with_scene(state, |scene| grouped(scene, subject));
    let checked = |(_, verbs): &(Group, Vec<&'static Verb>)| with_scene(state, |scene| items(scene, subject, verbs));

    let buttons = groups.iter().take(1).flat_map(checked).map(|item| button(dispatch, state, &item));
    let asks = groups.iter().filter(|(group, _)| *group == Group::Why).flat_map(checked);
    let asks: Vec<Html> = asks.map(|item| question(dispatch, state, &item)).collect();
    html! {
        <>
        if !state.run.with_world(World::is_recorded) {
            <div class="actions" role="group" aria-label={format!("Actions for {name}")}>
                { for buttons }
                if groups.len() > 1 {
                    <button type="button" class="button" aria-haspopup="dialog" aria-keyshortcuts="a" title={format!("All actions for {name} (a)")} onclick={open_menu(dispatch, subject)}>{ "More…" }</button>
                }
            </div>
        }
        if !asks.is_empty() {
            <ul class="asks" aria-label="Questions">{ for asks }</ul>
        }
        </>
    }
}

/// Returns a listener that opens the menu of `subject` at the clicked button.
pub(crate) fn open_menu(dispatch: &Dispatch, subject: Subject) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        let at = event.target().and_then(press::middle_of).unwrap_or_default();
        dispatch.emit(PanelAction::ShowMenu(Some(Menu { subject, at })).into());
    })
}

fn question(dispatch: &Dispatch, state: &State, item: &Item) -> Html {
    html! {
        <li key={item.verb.name}>
            <button type="button" class="ask-why" title={item.verb.says} aria-keyshortcuts={item.verb.key} onclick={on(dispatch, action_of(state, item.verb, item.subject))}>{ item.verb.name }</button>
        </li>
    }
}

/// Returns a button. If its action is impossible now, a click on it explains the reason.
fn button(dispatch: &Dispatch, state: &State, item: &Item) -> Html {
    let title = item.refusal.clone().unwrap_or_else(|| item.verb.says.to_owned());
    html! {
        <button
            key={item.name.clone()}
            type="button"
            class="button"
            aria-disabled={item.refusal.as_ref().map(|_| "true")}
            aria-keyshortcuts={item.verb.key}
            {title}
            onclick={on(dispatch, action_of(state, item.verb, item.subject))}
        >
            { &item.name }
        </button>
    }
}

//! The menu "Explore" of the header. Its items are the verbs that the search finds, too.

use yew::prelude::*;

use crate::lab::actions::verbs::{Group, VERBS, Verb};
use crate::state::{Dispatch, Subject, latest};

/// The id of the button that opens the menu.
pub(super) const BUTTON: &str = "explore-button";
const MENU: &str = "explore";

/// Returns the button, and the list of tools.
pub(crate) fn explore_menu(dispatch: &Dispatch) -> Html {
    let tools = VERBS.iter().filter(|verb| verb.group == Group::Explore);
    html! {
        <div class="drop">
            <button type="button" id={BUTTON} class="button" popovertarget={MENU}>{ "Explore" }</button>
            <div id={MENU} popover="auto" role="group" aria-label="Explore">
                { for tools.map(|verb| item(dispatch, verb)) }
            </div>
        </div>
    }
}

fn item(dispatch: &Dispatch, verb: &'static Verb) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| latest().action(verb, Subject::Cluster));
    html! {
        <button type="button" class="item" popovertarget={MENU} popovertargetaction="hide" {onclick}>
            <strong>{ verb.name }</strong>
            <span class="muted">{ verb.says }</span>
        </button>
    }
}

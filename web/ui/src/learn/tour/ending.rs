//! The last screen of the tour, which leads to the rest of the page.

use yew::prelude::*;

use crate::state::learn::lesson::Turn;
use crate::state::learn::tour::Language;
use crate::state::{Dispatch, OpenAction, PlaceAction, Shelf, Wanted, on};

pub(super) fn ways_on(dispatch: &Dispatch, language: &Language) -> Html {
    html! {
        <div class="tour-ways">
            { way(language, "lessons", on(dispatch, OpenAction::Want(Wanted::new(Shelf::Lessons, "1")))) }
            { way(language, "attacks", on(dispatch, OpenAction::Want(Wanted::new(Shelf::Attacks, "1")))) }
            { way(language, "lab", on(dispatch, PlaceAction::Learn(Turn::Lab))) }
        </div>
    }
}

fn way(language: &Language, key: &str, onclick: Callback<MouseEvent>) -> Html {
    let about = format!("{key}_about");
    html! {
        <button type="button" {onclick}>
            <strong>{ language.page(key) }</strong>
            <span>{ language.page(&about) }</span>
        </button>
    }
}

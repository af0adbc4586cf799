//! The settings of the page: its theme, its type, its shortcuts, and the announcements for screen readers.

use yew::prelude::*;

use crate::app::wishes;
use crate::browser::{storage, theme};
use crate::state::news::Voice;
use crate::state::{Accessibility, VisitorAction, use_dispatch};
use crate::widgets::choice::Choice;

/// A setting that is on or off. "Build" has these, too, and finds them by their names.
pub(crate) struct Switch {
    name: &'static str,
    label: &'static str,
}

pub(crate) const DARK: Switch = Switch { name: "dark", label: "Dark theme" };
pub(crate) const LARGE: Switch = Switch { name: "large", label: "Large type, for a projector" };
pub(crate) const LETTERS: Switch = Switch { name: "letters", label: "Shortcuts with single letters" };

impl Switch {
    pub(crate) fn checkbox(&self, checked: bool, onchange: Callback<Event>) -> Html {
        html! {
            <label class="check"><input type="checkbox" name={self.name} {checked} {onchange} />{ self.label }</label>
        }
    }
}

/// Returns the item that opens the dialog "Your work". "Build" has it, too, and finds it by its name.
pub(crate) fn work_item() -> Html {
    html! {
        <button
            type="button"
            class="item"
            name="work"
            onclick={|_| storage::show_work(None)}
        >
            <span>{ "Save or load all work…" }</span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The events that screen readers announce.
    pub(crate) voice: Voice,
    pub(crate) accessibility: Accessibility,
}

/// The content of the panel with the page's settings. The browser stores all of them.
#[component]
pub(crate) fn PageSettings(props: &Props) -> Html {
    let dispatch = use_dispatch();
    let dark = use_state_eq(theme::is_dark);
    let letters = use_state_eq(wishes::letter_keys);
    let toggle = |state: &UseStateHandle<bool>, store: fn(bool)| {
        let state = state.clone();
        Callback::from(move |_: Event| {
            store(!*state);
            state.set(!*state);
        })
    };
    let enlarge = {
        let (dispatch, large) = (dispatch.clone(), props.accessibility.large);
        Callback::from(move |_: Event| {
            wishes::set_large(!large);
            dispatch.emit(VisitorAction::SetAccessibility(wishes::accessibility()).into());
        })
    };
    let choose_voice = Callback::from(move |name: String| {
        if let Some(voice) = Voice::of(&name) {
            wishes::set_voice(voice);
            dispatch.emit(VisitorAction::SetVoice(voice).into());
        }
    });
    let voices: Vec<(AttrValue, AttrValue)> = Voice::ALL.map(|voice| (voice.name().into(), voice.name().into())).into();
    html! {
        <>
            { DARK.checkbox(*dark, toggle(&dark, theme::set_dark)) }
            { LARGE.checkbox(props.accessibility.large, enlarge) }
            { LETTERS.checkbox(*letters, toggle(&letters, wishes::set_letter_keys)) }
            <div class="row">
                <label for="voice">{ "Screen readers say" }</label>
                <Choice id="voice" value={props.voice.name()} options={voices} onchoose={choose_voice} />
            </div>
            { work_item() }
        </>
    }
}

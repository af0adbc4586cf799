//! A search field for a list of results. The focus stays in the field. The arrow keys select a result, and Enter
//! chooses it.

use web_sys::{HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::browser::element;

/// The text in the field, and the selected result.
#[derive(Clone)]
pub(crate) struct Finder {
    text: UseStateHandle<String>,
    chosen: UseStateHandle<usize>,
    /// The prefix of the results' ids.
    option: &'static str,
}

/// The texts of the field.
pub(crate) struct Words {
    pub(crate) name: &'static str,
    pub(crate) placeholder: &'static str,
    /// The id of the list of results.
    pub(crate) list: &'static str,
}

/// Starts with `first_text` in the field and the first result selected. The list scrolls to the selected result.
#[hook]
pub(crate) fn use_finder(option: &'static str, first_text: &str) -> Finder {
    let text = use_state_eq(|| first_text.to_owned());
    let chosen = use_state_eq(|| 0_usize);
    use_effect_with((*chosen, (*text).clone()), move |(chosen, _)| {
        if let Some(found) = element(&format!("{option}-{chosen}")) {
            let nearest = ScrollIntoViewOptions::new();
            nearest.set_block(ScrollLogicalPosition::Nearest);
            found.scroll_into_view_with_scroll_into_view_options(&nearest);
        }
    });
    Finder { text, chosen, option }
}

impl Finder {
    pub(crate) fn text(&self) -> &str {
        &self.text
    }

    pub(crate) fn choose_first(&self) {
        self.chosen.set(0);
    }

    /// Empties the field, and selects the first result.
    pub(crate) fn clear(&self) {
        self.set_text(String::new());
    }

    /// Replaces the text in the field, and selects the first result.
    pub(crate) fn set_text(&self, text: String) {
        self.text.set(text);
        self.chosen.set(0);
    }

    /// Returns the position of the selected result among `count` results.
    pub(crate) fn at(&self, count: usize) -> usize {
        (*self.chosen).min(count.saturating_sub(1))
    }

    pub(crate) fn id(&self, number: usize) -> String {
        format!("{}-{number}", self.option)
    }

    /// Returns the field for a list of `count` results. `take` is called with the position of the chosen result.
    pub(crate) fn field(&self, words: &Words, count: usize, take: Callback<usize>) -> Html {
        let at = self.at(count);
        let oninput = {
            let (text, chosen) = (self.text.setter(), self.chosen.setter());
            Callback::from(move |event: InputEvent| {
                text.set(event.target_unchecked_into::<HtmlInputElement>().value());
                chosen.set(0);
            })
        };
        let onkeydown = {
            let chosen = self.chosen.setter();
            Callback::from(move |event: KeyboardEvent| {
                let next = match event.key().as_str() {
                    "ArrowDown" => (at + 1) % count.max(1),
                    "ArrowUp" => (at + count.max(1) - 1) % count.max(1),
                    "Enter" => {
                        event.prevent_default();
                        if at < count {
                            take.emit(at);
                        }
                        return;
                    }
                    _ => return,
                };
                event.prevent_default();
                chosen.set(next);
            })
        };
        html! {
            <input
                type="text"
                role="combobox"
                autofocus=true
                aria-label={words.name}
                aria-expanded="true"
                aria-controls={words.list}
                aria-autocomplete="list"
                aria-activedescendant={(count > 0).then(|| self.id(at))}
                placeholder={words.placeholder}
                autocomplete="off"
                autocapitalize="off"
                spellcheck="false"
                value={(*self.text).clone()}
                {oninput}
                {onkeydown}
            />
        }
    }
}

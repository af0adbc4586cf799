//! Small components, and the geometry, colours and words that all parts of the page share. They know nothing of the state.

pub(crate) mod accessibility;
pub(crate) mod choice;
pub(crate) mod dialog;
pub(crate) mod drop;
pub(crate) mod finder;
pub(crate) mod geometry;
pub(crate) mod glossary;
pub(crate) mod icon;
pub(crate) mod key_focus;
pub(crate) mod progress;
pub(crate) mod tabs;
pub(crate) mod term;
pub(crate) mod trig;

pub(crate) use raftarium_sim::story::{count, list, seconds};
use yew::prelude::*;

/// Puts items with keys beside other elements. Only in a list of their own do they keep their elements and the focus when
/// the list grows. Otherwise, Yew ignores the keys.
pub(crate) fn keyed(items: impl IntoIterator<Item = Html>) -> Html {
    html! { <>{ for items }</> }
}

/// Turns `text` into a sentence, with a capital letter and a full stop.
pub(crate) fn sentence(text: &str) -> String {
    capitalized(text) + "."
}

/// Begins `text` with a capital letter.
pub(crate) fn capitalized(text: &str) -> String {
    let mut characters = text.chars();
    // Our texts start with ASCII letters. The Unicode tables would make the page larger.
    let first = characters.next().map(|first| first.to_ascii_uppercase());
    first.into_iter().chain(characters).collect()
}

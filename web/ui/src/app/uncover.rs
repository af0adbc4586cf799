//! Keeps the selected object in sight when a card slides over the page, as it does on a phone.

use gloo_timers::callback::Timeout;
use web_sys::{ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use crate::browser::element;

use crate::browser::shape::shape;
use crate::state::panels::Tool;
use crate::state::{Panels, Pointed, Selection};

/// Scrolls when the selection or the kind of its card changes. The page's `scroll-padding` leaves space for the card.
#[hook]
pub(super) fn use_uncover(panels: &Panels) {
    let shown = (panels.selection, panels.tool, panels.why.is_some(), panels.sheet.is_some());
    use_effect_with(shown, |&(selection, tool, ..)| {
        let id = match (selection, tool) {
            _ if !shape().narrow => None,
            (Selection::Entry(entry), _) => Pointed::Entry(entry).ids().pop(),
            (Selection::Server(server), _) => Pointed::Server(server).ids().into_iter().next(),
            // The effects of these tools are in the logs.
            (Selection::Nothing, Some(Tool::Benchmarker | Tool::Security)) => Some("log".to_owned()),
            // A link stays below the finger, because a second tap cuts it.
            _ => None,
        };

        // The log may first have to scroll to the entry, and draw it.
        let later = id.map(|id| Timeout::new(0, move || reveal(&id)));
        move || drop(later)
    });
}

fn reveal(id: &str) {
    let nearest = ScrollIntoViewOptions::new();
    nearest.set_block(ScrollLogicalPosition::Nearest);
    if let Some(element) = element(id) {
        element.scroll_into_view_with_scroll_into_view_options(&nearest);
    }
}

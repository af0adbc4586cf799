//! The light and the dark theme. The system decides until the user chooses one. `index.html` applies the choice before
//! the first paint.

use gloo_events::EventListener;
use std::rc::Rc;

use web_sys::Event;

use crate::browser::{IN_BROWSER, document, on_event, storage, window};

const KEY: &str = "raftarium-theme";
/// The event that reports a choice to parts that draw on a canvas.
const CHOSEN: &str = "raftarium-theme-chosen";
const DARK: &str = "(prefers-color-scheme: dark)";

/// Whether the page is dark.
pub(crate) fn is_dark() -> bool {
    if !IN_BROWSER {
        return false;
    }
    match chosen().as_deref() {
        Some("dark") => true,
        Some(_) => false,
        None => {
            let query = window().match_media(DARK);
            query.ok().flatten().is_some_and(|query| query.matches())
        }
    }
}

/// Changes the theme, and stores the choice.
pub(crate) fn set_dark(dark: bool) {
    let name = if dark { "dark" } else { "light" };
    if let Some(root) = document().document_element() {
        let _ = root.set_attribute("data-theme", name);
    }
    storage::set(KEY, Some(name));
    if let Ok(event) = Event::new(CHOSEN) {
        let _ = window().dispatch_event(&event);
    }
}

/// Calls `hear` when the user or the system changes the theme.
pub(crate) fn listen(hear: impl Fn() + 'static) -> Vec<EventListener> {
    let hear = Rc::new(hear);
    let system = window().match_media(DARK).ok().flatten();
    let system = system.map(|query| {
        let hear = Rc::clone(&hear);
        on_event(query, "change", move |_| hear())
    });
    system.into_iter().chain([on_event(window(), CHOSEN, move |_| hear())]).collect()
}

fn chosen() -> Option<String> {
    document().document_element()?.get_attribute("data-theme")
}

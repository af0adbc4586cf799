//! The address bar.

use std::cell::Cell;

use crate::browser::{IN_BROWSER, window};

thread_local! {
    /// The text with which the page has started, until the page listens for changes.
    static FIRST: Cell<Option<String>> = const { Cell::new(None) };
}

/// Returns the text of the address bar, and remembers it for [`has_changed_since_start`].
pub(crate) fn text_at_start() -> String {
    FIRST.set(Some(text()));
    text()
}

/// Whether the address has changed while the page was drawn for the first time.
pub(crate) fn has_changed_since_start() -> bool {
    FIRST.take().is_some_and(|first| first != text())
}

/// Returns the text of the address bar from `#` on.
pub(crate) fn text() -> String {
    if IN_BROWSER { window().location().hash().unwrap_or_default() } else { String::new() }
}

/// Returns the number that the page has given to the current entry in the history. It survives a reload.
pub(crate) fn entry() -> Option<u32> {
    window().history().ok()?.state().ok()?.as_f64().map(|number| number as u32)
}

/// Writes a number and `link` to the current entry in the history.
pub(crate) fn write(number: u32, link: &str) {
    if text() == link && entry() == Some(number) {
        return;
    }
    if let Ok(history) = window().history() {
        let _ = history.replace_state_with_url(&number.into(), "", Some(&(page() + link)));
    }
}

/// Adds an entry with a number and `link` to the history. The browser's Back button then returns to the old one.
pub(crate) fn push(number: u32, link: &str) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&number.into(), "", Some(&(page() + link)));
    }
}

/// Returns the address of `link` in another view, such as `present`.
pub(crate) fn viewed(view: &str, link: &str) -> String {
    let page = page();
    format!("{}?view={view}{link}", page.split('?').next().unwrap_or_default())
}

/// Returns the address of the page, without the part from `#` on.
pub(crate) fn page() -> String {
    let href = window().location().href().unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

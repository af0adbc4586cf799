//! The local storage of the browser. The page also works without it.

use web_sys::Storage;

use crate::browser::{IN_BROWSER, window};

/// Returns the text stored under `key`.
pub(crate) fn get(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Stores `text` under `key`. `None` deletes the stored text.
pub(crate) fn set(key: &str, text: Option<&str>) {
    let Some(storage) = storage() else { return };
    let _ = match text {
        Some(text) => storage.set_item(key, text),
        None => storage.remove_item(key),
    };
}

/// Returns the text that this tab has stored under `key`. It survives a reload, but no other tab sees it.
pub(crate) fn of_tab(key: &str) -> Option<String> {
    tab()?.get_item(key).ok()?
}

/// Stores `text` under `key`, for this tab. Returns `false` if the storage is full or blocked.
pub(crate) fn set_for_tab(key: &str, text: &str) -> bool {
    tab().is_some_and(|storage| storage.set_item(key, text).is_ok())
}

pub(crate) fn remove_from_tab(key: &str) {
    _ = tab().map(|storage| storage.remove_item(key));
}

fn tab() -> Option<Storage> {
    if IN_BROWSER { window().session_storage().ok()? } else { None }
}

fn storage() -> Option<Storage> {
    if IN_BROWSER { window().local_storage().ok()? } else { None }
}

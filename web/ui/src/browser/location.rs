//! The address bar.

use wasm_bindgen::JsValue;

use crate::browser::{IN_BROWSER, window};

/// Returns the text of the address bar from `#` on.
pub(crate) fn text() -> String {
    if IN_BROWSER { window().location().hash().unwrap_or_default() } else { String::new() }
}

/// Returns the text from `#` on that a `hashchange` event announces. Restores it if the address bar has changed since then.
pub(crate) fn accept(event: &web_sys::Event) -> String {
    let address = js_sys::Reflect::get(event, &"newURL".into()).ok().and_then(|address| address.as_string());
    if let (Some(address), Ok(history)) = (&address, window().history())
        && window().location().href().as_ref() != Ok(address)
    {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(address));
    }
    match address.as_deref().and_then(|address| address.split_once('#')) {
        Some((_, text)) if !text.is_empty() => format!("#{text}"),
        Some(_) | None => String::new(),
    }
}

/// Writes `link` to the address bar, without a new entry in the history.
pub(crate) fn write(link: &str) {
    if text() == link {
        return;
    }
    if let Ok(history) = window().history() {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(link));
    }
}

/// Writes `link` to the address bar as a new entry in the history. The browser's Back button then returns to the old one.
pub(crate) fn push(link: &str) {
    if let Ok(history) = window().history() {
        let _ = history.push_state_with_url(&JsValue::NULL, "", Some(link));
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

//! Buttons that open a small panel. The browser closes the panel after a click elsewhere, and after Escape.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::browser::document;

/// Returns a button with `face`, and the panel that it opens. `id` is the id of the panel.
pub(crate) fn drop_down(id: &'static str, name: &'static str, face: Html, content: Html) -> Html {
    html! {
        <div class="drop">
            <button type="button" class="button" popovertarget={id}>{ face }</button>
            <div {id} popover="auto" role="group" aria-label={name}>{ content }</div>
        </div>
    }
}

/// Returns a button inside the panel with the id `panel`. A click also closes the panel.
pub(crate) fn drop_item(
    panel: &'static str,
    name: &'static str,
    key: Option<&'static str>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" class="item" popovertarget={panel} popovertargetaction="hide" aria-keyshortcuts={key} {onclick}>
            <span>{ name }</span>
            if let Some(key) = key {
                <kbd aria-hidden="true">{ key }</kbd>
            }
        </button>
    }
}

/// Closes the open panel, which gives the focus back to its button.
pub(crate) fn close_panel() {
    if let Ok(Some(panel)) = document().query_selector(":popover-open") {
        let _ = panel.unchecked_into::<HtmlElement>().hide_popover();
    }
}

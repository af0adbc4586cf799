//! The clipboard.

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ClipboardEvent, HtmlDocument};

use crate::browser::{document, on_event, window};

/// Copies `text` to the clipboard, and calls `told` with the success.
pub(crate) fn copy(text: &str, told: impl Fn(bool) + 'static) {
    let navigator = window().navigator();
    // Browsers offer the clipboard only over HTTPS.
    let has_clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into()).is_ok_and(|found| found.is_object());
    if !has_clipboard {
        return told(copy_by_command(text.to_owned()));
    }
    let copied = JsFuture::from(navigator.clipboard().write_text(text));

    // A frame in another site has the clipboard, but may not write to it.
    let text = text.to_owned();
    spawn_local(async move { told(copied.await.is_ok() || copy_by_command(text)) });
}

/// Runs the browser's command "Copy", which also works over plain HTTP and in frames, with `text` as the selection.
fn copy_by_command(text: String) -> bool {
    let _listener = on_event(document(), "copy", move |event| {
        event.prevent_default();
        if let Some(data) = event.unchecked_into::<ClipboardEvent>().clipboard_data() {
            let _ = data.set_data("text/plain", &text);
        }
    });
    document().unchecked_into::<HtmlDocument>().exec_command("copy").unwrap_or(false)
}

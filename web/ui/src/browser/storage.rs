//! The store of this browser, and the session storage of this tab.
//!
//! The store is written in JavaScript, because "Build" shares it: `web/store/store.js` has its design. Work goes through
//! [`save`], which merges a change with the changes of other tabs. The store itself warns when the browser refuses a
//! value. Outside a browser, nothing is stored.

use js_sys::Function;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, Storage};

use crate::browser::{IN_BROWSER, black_box, window};

/// The functions that `web/store/page.js` provides.
mod js {
    use js_sys::{Function, Promise};
    use wasm_bindgen::prelude::*;
    use web_sys::File;

    #[wasm_bindgen(js_namespace = ["raftariumWork", "store"])]
    extern "C" {
        pub(super) fn read(key: &str) -> Option<String>;
        pub(super) fn keys(prefix: &str) -> Vec<String>;
        pub(super) fn save(key: &str, base: JsValue, text: &str) -> Option<String>;
        pub(super) fn replace(key: &str, text: JsValue);
        pub(super) fn follow(follower: &Closure<dyn Fn()>) -> Function;
        #[wasm_bindgen(js_name = isSaved)]
        pub(super) fn is_saved(key: &str) -> bool;
        #[wasm_bindgen(js_name = setAside)]
        pub(super) fn set_aside(key: &str, text: &str);
        #[wasm_bindgen(js_name = keepCopy)]
        pub(super) fn keep_copy(key: &str, prefix: &str, text: &str);
    }

    #[wasm_bindgen(js_namespace = raftariumWork)]
    extern "C" {
        #[wasm_bindgen(js_name = isWorkFile)]
        pub(super) fn is_work_file(file: &File) -> Promise;
        #[wasm_bindgen(js_name = showWork)]
        pub(super) fn show_work(file: Option<&File>);
    }
}

/// Returns the text stored under `key`.
pub(crate) fn get(key: &str) -> Option<String> {
    if IN_BROWSER { js::read(key) } else { None }
}

/// Returns the keys that begin with `prefix`.
pub(crate) fn keys(prefix: &str) -> Vec<String> {
    if IN_BROWSER { js::keys(prefix) } else { Vec::new() }
}

/// Saves the change from `base`, which this tab has last read, to `text`. Returns the text with the changes of all tabs.
pub(crate) fn save(key: &str, base: Option<&str>, text: &str) -> String {
    if IN_BROWSER { js::save(key, or_null(base), text).unwrap_or_default() } else { text.to_owned() }
}

/// Replaces the text under `key` on purpose, as a setting or a reset does. `None` deletes the stored text.
pub(crate) fn set(key: &str, text: Option<&str>) {
    if IN_BROWSER {
        js::replace(key, or_null(text));
    }
}

/// Whether the text under `key` would survive a reload.
pub(crate) fn is_saved(key: &str) -> bool {
    IN_BROWSER && js::is_saved(key)
}

/// Keeps an unreadable text, before it is replaced under `key`.
pub(crate) fn set_aside(key: &str, text: &str) {
    if IN_BROWSER {
        js::set_aside(key, text);
    }
}

/// Keeps a text under a new key with this prefix, before it is replaced under `key`.
pub(crate) fn keep_copy(key: &str, prefix: &str, text: &str) {
    if IN_BROWSER {
        js::keep_copy(key, prefix, text);
    }
}

/// A subscription to the store, which ends when it is dropped.
pub(crate) struct Follower {
    unsubscribe: Function,
    _callback: Closure<dyn Fn()>,
}

impl Drop for Follower {
    fn drop(&mut self) {
        _ = self.unsubscribe.call0(&JsValue::NULL);
    }
}

/// Calls `hear` when another tab or a loaded file has changed the store.
pub(crate) fn follow(hear: impl Fn() + 'static) -> Follower {
    let callback = Closure::<dyn Fn()>::new(move || {
        if !black_box::has_failed() {
            hear();
        }
    });
    Follower { unsubscribe: js::follow(&callback), _callback: callback }
}

/// Whether a file begins like the file of all work.
pub(crate) async fn is_work_file(file: &File) -> bool {
    JsFuture::from(js::is_work_file(file)).await.is_ok_and(|answer| answer.is_truthy())
}

/// Shows the dialog that saves and loads all work, and loads `file` if there is one.
pub(crate) fn show_work(file: Option<&File>) {
    js::show_work(file);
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

/// Converts `None` to the store's `null`. wasm-bindgen would pass `undefined`.
fn or_null(text: Option<&str>) -> JsValue {
    text.map_or(JsValue::NULL, JsValue::from)
}

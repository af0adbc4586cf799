//! Files on the server, next to the page.

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Response;

use crate::browser::window;

/// Fetches the file at `path`, relative to the page, and calls `hear` with its text. `None` if there is no such file or
/// no connection.
pub(crate) fn text(path: &str, hear: impl Fn(Option<String>) + 'static) {
    let text = start(path);
    spawn_local(async move { hear(text.await) });
}

/// Like [`text`], but returns a future. The request starts at once.
pub(crate) fn start(path: &str) -> impl Future<Output = Option<String>> + use<> {
    let response = JsFuture::from(window().fetch_with_str(path));
    async { read(response).await.ok().flatten() }
}

async fn read(response: JsFuture) -> Result<Option<String>, JsValue> {
    let response: Response = response.await?.unchecked_into();
    Ok(if response.ok() { JsFuture::from(response.text()?).await?.as_string() } else { None })
}

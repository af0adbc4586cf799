//! Calculations on another thread, so that the page stays responsive.
//!
//! The worker runs the same program as the page. [`crate::start`] starts the calculation instead of the page there.

use std::rc::Rc;

use base64ct::{Base64UrlUnpadded, Encoding};
use js_sys::{Array, Object, Reflect};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, BlobPropertyBag, DedicatedWorkerGlobalScope, HtmlLinkElement, MessageEvent, Url, Worker};

use crate::browser::document;

/// Loads the program and leaves the task where it finds it. An empty message reports a failure.
const SCRIPT: &str = "onerror = () => postMessage('');
onmessage = async ({ data }) => {
  try {
    self.task = data.task;
    const { default: start } = await import(data.script);
    await start({ module_or_path: data.program });
  } catch {
    postMessage('');
  }
};";

/// What a new worker needs.
#[derive(Serialize)]
struct WorkerStart<'a> {
    task: &'a str,
    script: String,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    program: JsValue,
}

/// A running calculation. It ends on drop.
pub(crate) struct Calculation {
    worker: Worker,
    _hear: Closure<dyn Fn(MessageEvent)>,
}

impl Drop for Calculation {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Calculation {
    /// Starts the calculation of `task`. Calls `hear` with each of its messages, and with an empty one if it fails.
    pub(crate) fn start(task: &str, hear: impl Fn(String) + 'static) -> Result<Self, JsValue> {
        let options = BlobPropertyBag::new();
        options.set_type("text/javascript");
        let blob = Blob::new_with_str_sequence_and_options(&Array::of1(&SCRIPT.into()), &options)?;
        let url = Url::create_object_url_with_blob(&blob)?;
        let worker = Worker::new(&url);
        Url::revoke_object_url(&url)?;
        let hear = Rc::new(hear);
        let hear = Closure::new(move |event: MessageEvent| hear(event.data().as_string().unwrap_or_default()));
        let worker = worker?;
        worker.set_onmessage(Some(hear.as_ref().unchecked_ref()));
        // Trunk gives the script a new name with each version, and lists it in the page.
        let script = document().query_selector("link[rel=modulepreload]")?.ok_or(JsValue::NULL)?;
        let script = script.unchecked_into::<HtmlLinkElement>().href();
        let message = WorkerStart { task, script, program: wasm_bindgen::module() };
        worker.post_message(&serde_wasm_bindgen::to_value(&message)?)?;
        Ok(Self { worker, _hear: hear })
    }

    /// Sends a message to a worker that has called [`listen`].
    pub(crate) fn send(&self, message: &str) {
        // Any text can be sent.
        let _ = self.worker.post_message(&message.into());
    }
}

/// Returns a value as the text of a task or a message.
///
/// Both ends run the same program, so the format needs no names of fields. The code that reads JSON would be several
/// times as large for each type, and every visitor downloads it.
pub(crate) fn encode(value: &impl Serialize) -> String {
    Base64UrlUnpadded::encode_string(&postcard::to_vec(value).expect("plain data"))
}

/// Reads a text of [`encode`]. `None` for the empty message that reports a failure.
pub(crate) fn decode<T: DeserializeOwned>(text: &str) -> Option<T> {
    postcard::from_bytes(&Base64UrlUnpadded::decode_vec(text).ok()?).ok()
}

/// Returns the task of this worker. `None` in a page.
pub(crate) fn task() -> Option<String> {
    let global: Object = js_sys::global();
    if global.is_instance_of::<web_sys::Window>() {
        return None;
    }
    Reflect::get(&global, &"task".into()).ok()?.as_string()
}

/// Calls `hear` with each further message from the page to this worker.
pub(crate) fn listen(hear: fn(&str)) {
    let hear = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        hear(&event.data().as_string().unwrap_or_default());
    });
    js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>().set_onmessage(Some(hear.as_ref().unchecked_ref()));
    hear.forget();
}

/// Sends a message from this worker to the page.
pub(crate) fn tell(message: &str) {
    // The page may be gone.
    let _ = js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>().post_message(&message.into());
}

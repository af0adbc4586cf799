//! Runs a reader of logs or recordings in a worker, so that the page stays responsive. The files never leave the computer.
//!
//! `static/reader.js` has the other side.

use gloo_events::EventListener;
use js_sys::{Array, Uint8Array};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{File, MessageEvent, Worker, WorkerOptions, WorkerType};
use yew::prelude::*;

use crate::browser::{document, on_event};

const NOT_LOADED: &str = "The reader for these files could not be loaded. Check your connection, and reload the page.";

/// The module that reads the files.
#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Module {
    /// `web/explain`, for logs.
    Explain,
    /// `web/check`, for the recording of another Raft.
    Check,
}

/// The work of a reader.
#[derive(PartialEq)]
pub(crate) struct Task {
    module: Module,
    files: Vec<File>,
    /// The place of the wanted test in a recording.
    test: Option<usize>,
}

impl Task {
    pub(crate) fn logs(files: &[File]) -> Self {
        Self { module: Module::Explain, files: files.to_vec(), test: None }
    }

    pub(crate) fn recording(file: &File, test: Option<usize>) -> Self {
        Self { module: Module::Check, files: vec![file.clone()], test }
    }
}

/// A task as the worker gets it.
#[derive(Serialize)]
struct ReaderMessage {
    module: Module,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    files: Array,
    test: Option<usize>,
}

/// Runs `task` until it ends or changes, or the component disappears. Returns the part that is done, from 0 to 1.
///
/// `finished` gets the result, or a sentence about a failure.
#[hook]
pub(crate) fn use_reader<T>(task: Task, finished: Callback<Result<T, String>>) -> f64
where
    T: DeserializeOwned + 'static,
{
    let part = use_state_eq(|| 0.0);
    let progress = part.setter();
    use_effect_with(task, move |task| {
        progress.set(0.0);
        let reader = Reader::start(task, progress.to_callback(), finished);
        move || drop(reader)
    });
    *part
}

/// A running reader. Dropping it cancels its work.
struct Reader {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Drop for Reader {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

impl Reader {
    /// Returns `None` if the browser refuses the worker.
    fn start<T: DeserializeOwned + 'static>(
        task: &Task,
        progress: Callback<f64>,
        finished: Callback<Result<T, String>>,
    ) -> Option<Self> {
        let Ok(worker) = spawn(task) else {
            finished.emit(Err(NOT_LOADED.to_owned()));
            return None;
        };

        let failed = finished.clone();
        let errors = on_event(worker.clone(), "error", move |_| failed.emit(Err(NOT_LOADED.to_owned())));
        let messages = on_event(worker.clone(), "message", move |event| {
            let data = event.unchecked_into::<MessageEvent>().data();
            if let Some(part) = data.as_f64() {
                progress.emit(part);
            } else if let Some(failure) = data.as_string() {
                finished.emit(Err(failure));
            } else {
                finished.emit(raftarium_readers::decode(&data.unchecked_into::<Uint8Array>().to_vec()));
            }
        });
        Some(Self { worker, _listeners: [errors, messages] })
    }
}

fn spawn(task: &Task) -> Result<Worker, JsValue> {
    // The address of the script changes with each version, and the page names it.
    let named = document().query_selector("meta[name=reader]")?;
    let script = named.and_then(|meta| meta.get_attribute("content")).ok_or(JsValue::NULL)?;

    let options = WorkerOptions::new();
    options.set_type(WorkerType::Module);
    let worker = Worker::new_with_options(&script, &options)?;
    let message = ReaderMessage { module: task.module, files: task.files.iter().collect(), test: task.test };
    worker.post_message(&serde_wasm_bindgen::to_value(&message)?)?;
    Ok(worker)
}

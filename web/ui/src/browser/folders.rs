//! Folders that the user chooses or drops.

use js_sys::{Array, Function, Promise, Reflect};
use raftarium_sim::Order;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DragEvent, Event, File, HtmlInputElement};

use crate::browser::files;

/// Returns the chosen files, or those in the chosen folder in the order of their paths.
pub(crate) fn all_chosen(input: &HtmlInputElement) -> Vec<File> {
    let mut files = files::all_chosen(input);
    files.order_by_key(|file| text(file, "webkitRelativePath"));
    files
}

/// Returns the name of a file, with its path if it is from a chosen folder.
pub(crate) fn path_of(file: &File) -> String {
    let path = text(file, "webkitRelativePath");
    if path.is_empty() { file.name() } else { path }
}

/// Calls `hear` with the dropped files and those in dropped folders, or with an error message. The files of a folder
/// get their paths as names, because each server's folder can have an `etcd.log`.
pub(crate) fn all_dropped(event: &Event, hear: impl FnOnce(Result<Vec<File>, String>) + 'static) {
    // The browser hands out the entries only during the event.
    let transfer = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    let items = transfer.map(|transfer| Array::from(&get(&transfer, "items"))).unwrap_or_default();
    let entries = items.iter().filter_map(|item| call(&item, "webkitGetAsEntry", &Array::new()).ok());
    let entries: Vec<JsValue> = entries.filter(JsValue::is_object).collect();
    if entries.iter().any(is_folder) {
        spawn_local(async move { hear(walk(entries).await) });
    } else {
        hear(Ok(files::all_dropped(event)));
    }
}

async fn walk(mut entries: Vec<JsValue>) -> Result<Vec<File>, String> {
    let mut files = Vec::new();
    while let Some(entry) = entries.pop() {
        let path = text(&entry, "fullPath");
        let path = path.trim_start_matches('/');
        let unreadable = |_| format!("“{path}” can't be read.");
        if !is_folder(&entry) {
            let file = ask(&entry, "file").await.map_err(unreadable)?;
            files.push(named(&file, path).map_err(unreadable)?);
            continue;
        }
        let reader = call(&entry, "createReader", &Array::new()).map_err(unreadable)?;
        // Each call returns only some of the entries.
        loop {
            let more = Array::from(&ask(&reader, "readEntries").await.map_err(unreadable)?);
            if more.length() == 0 {
                break;
            }
            entries.extend(more.iter());
        }
    }
    files.order_by_key(File::name);
    if files.is_empty() { Err("The folder has no files.".to_owned()) } else { Ok(files) }
}

fn is_folder(entry: &JsValue) -> bool {
    get(entry, "isDirectory").is_truthy()
}

/// Returns a file with another name. The browser doesn't copy its bytes.
fn named(file: &JsValue, name: &str) -> Result<File, JsValue> {
    File::new_with_blob_sequence(&Array::of1(file), name)
}

fn get(object: &JsValue, key: &str) -> JsValue {
    Reflect::get(object, &key.into()).unwrap_or_default()
}

fn text(object: &JsValue, key: &str) -> String {
    get(object, key).as_string().unwrap_or_default()
}

fn call(object: &JsValue, method: &str, arguments: &Array) -> Result<JsValue, JsValue> {
    get(object, method).dyn_into::<Function>()?.apply(object, arguments)
}

/// Calls a method that takes one callback for its result, and one for an error.
fn ask(object: &JsValue, method: &str) -> JsFuture {
    JsFuture::from(Promise::new(&mut |resolve, reject| {
        if let Err(error) = call(object, method, &Array::of2(&resolve, &reject)) {
            let _ = reject.call1(&JsValue::NULL, &error);
        }
    }))
}

//! Files that the user saves, opens or drops on the page.

use js_sys::{Array, Promise, Uint8Array};
use raftarium_observe::require_mark;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, DragEvent, Event, File, FileList, FileReader, HtmlAnchorElement, HtmlInputElement, Url,
};

use crate::browser::document;

/// The maximum size of a file in bytes. All runs are much smaller.
const SIZE_MAX: f64 = 16e6;

/// Saves a text in `pieces` as a file.
pub(crate) fn save(name: &str, kind: &str, pieces: &Array) -> Result<(), JsValue> {
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    save_blob(name, &Blob::new_with_str_sequence_and_options(pieces, &options)?)
}

/// Saves `blob` as a file.
pub(crate) fn save_blob(name: &str, blob: &Blob) -> Result<(), JsValue> {
    let url = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document().create_element("a")?.unchecked_into();
    link.set_href(&url);
    link.set_download(name);
    link.click();
    Url::revoke_object_url(&url)
}

/// Returns all dropped files.
pub(crate) fn all_dropped(event: &Event) -> Vec<File> {
    let transfer = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer);
    transfer.and_then(|transfer| transfer.files()).map(|files| all(&files)).unwrap_or_default()
}

/// Returns all chosen files, and resets the input, so that the user can choose the same files again. They stay readable.
pub(crate) fn all_chosen(input: &HtmlInputElement) -> Vec<File> {
    let files = input.files().map(|files| all(&files)).unwrap_or_default();
    input.set_value("");
    files
}

fn all(files: &FileList) -> Vec<File> {
    (0..files.length()).filter_map(|at| files.get(at)).collect()
}

/// Reads the bytes of all files, and calls `hear` with their names and contents, or with an error message.
pub(crate) fn read_bytes(files: Vec<File>, hear: impl Fn(Result<Vec<(String, Vec<u8>)>, String>) + 'static) {
    spawn_local(async move {
        let mut all = Vec::new();
        for file in files {
            let Ok(buffer) = JsFuture::from(file.array_buffer()).await else {
                return hear(Err(format!("“{}” cannot be read.", file.name())));
            };
            all.push((file.name(), Uint8Array::new(&buffer).to_vec()));
        }
        hear(Ok(all));
    });
}

/// Returns the text in the first `length` bytes of a file. It is empty if the file can't be read.
pub(crate) async fn start_of(file: &File, length: u32) -> String {
    let Ok(start) = file.slice_with_f64_and_f64(0.0, length.into()) else { return String::new() };
    text_of(&start).await.unwrap_or_default()
}

/// Decodes a file by its byte-order mark, or else as UTF-8. `Blob::text` would take every file for UTF-8.
async fn text_of(blob: &Blob) -> Option<String> {
    let reader = FileReader::new().ok()?;
    let ended = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text(blob).ok()?;
    JsFuture::from(ended).await.ok()?;
    reader.result().ok()?.as_string()
}

/// Returns a file in memory.
pub(crate) fn of_text(name: &str, text: &str) -> File {
    File::new_with_str_sequence(&Array::of1(&text.into()), name).expect("any text can be a file")
}

/// Reads a file, and calls `hear` with its text or an error message.
pub(crate) fn read(file: &File, hear: impl Fn(Result<String, String>) + 'static) {
    let name = file.name();
    if file.size() > SIZE_MAX {
        return hear(Err(format!("“{name}” has {} bytes, but can have at most {SIZE_MAX}.", file.size())));
    }

    let file = file.clone();
    spawn_local(async move {
        let Some(text) = text_of(&file).await else { return hear(Err(format!("“{name}” cannot be read."))) };
        hear(match require_mark(text.as_bytes()) {
            Ok(()) => Ok(text),
            Err(cause) => Err(format!("“{name}” cannot be read: {cause}.")),
        });
    });
}

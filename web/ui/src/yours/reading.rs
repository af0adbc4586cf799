//! Reads logs piece by piece, so that the page stays responsive. They never leave the computer.

use std::io::Cursor;

use js_sys::{Reflect, Uint8Array};
use raftarium_observe::{Files, Log};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, File};

/// The number of bytes that are read at once.
const PIECE: f64 = 262_144.0;
/// The size of the largest archive. It is unpacked in memory.
const LARGEST: f64 = 268_435_456.0;

/// Reads files, and calls `told` with the part that is done, from 0 to 1.
///
/// # Errors
///
/// A sentence about a file that can't be read.
pub(super) async fn read(files: &[File], told: impl Fn(f64)) -> Result<Vec<Log>, String> {
    let size: f64 = files.iter().map(|file| file.size()).sum::<f64>().max(1.0);
    let mut before = 0.0;
    let mut all = Files::default();
    for file in files {
        let part = |done: f64| told((before + done.min(file.size())) / size);
        all.join(read_one(file, part).await.map_err(|reason| format!("“{}” can't be read: {reason}.", file.name()))?);
        before += file.size();
    }
    Ok(all.into_logs())
}

async fn read_one(file: &File, told: impl Fn(f64)) -> Result<Files, String> {
    // Only the files of a chosen folder have a path. `web-sys` doesn't offer it yet.
    let path = Reflect::get(file, &"webkitRelativePath".into()).ok().and_then(|path| path.as_string());
    let name = path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name());
    let mut files = Files::default();
    if Files::is_packed(&bytes(file, 0.0, 512.0).await?) {
        if file.size() > LARGEST {
            return Err("the archive is larger than 256 MB. Unpack it first".to_owned());
        }
        files.read(&name, Cursor::new(bytes(file, 0.0, file.size()).await?)).map_err(|bad| bad.reason)?;
        return Ok(files);
    }
    let mut log = Log::new(&name);
    let mut at = 0.0;
    while at < file.size() {
        log.read(&bytes(file, at, at + PIECE).await?);
        at += PIECE;
        told(at);
    }
    if name.contains('/') {
        files.add_member(log);
    } else {
        files.add(log);
    }
    Ok(files)
}

async fn bytes(blob: &Blob, from: f64, to: f64) -> Result<Vec<u8>, String> {
    let refused = |_: JsValue| "the browser can't open it".to_owned();
    let piece = blob.slice_with_f64_and_f64(from, to).map_err(refused)?;
    Ok(Uint8Array::new(&JsFuture::from(piece.array_buffer()).await.map_err(refused)?).to_vec())
}

//! Explains why a real cluster had no leader: for `raftarium/explain`, and for "Your cluster" on the page.

use std::io::Cursor;

use raftarium_observe::{Files, Log, explain as answer};
use raftarium_readers::{WorkerFile, encode, logs};
use serde_json::{Value, json};
use wasm_bindgen::prelude::wasm_bindgen;

const UNREADABLE: &str = "a file can't be read. Leave out `hideNames` to see its name and the reason";

/// Explains the files with these `names`. `bytes` has all of them in a row, and `lengths` has their sizes.
///
/// Returns the report as JSON, with its texts in `text` and `full_text`. For unknown logs, returns `{"unknown": […]}` with their
/// first lines, and for a damaged archive `{"unreadable": {"file": …, "message": …}}`.
#[wasm_bindgen]
pub fn explain(names: Vec<String>, bytes: &[u8], lengths: &[u32], hide_names: bool) -> String {
    report(names, bytes, lengths, hide_names).to_string()
}

/// Reads logs in the worker of the page, and returns the result as bytes for the page.
#[wasm_bindgen(js_name = readLogs)]
pub fn read_logs(files: Vec<WorkerFile>) -> Vec<u8> {
    encode(&logs::read(&files))
}

fn report(names: Vec<String>, mut bytes: &[u8], lengths: &[u32], hide_names: bool) -> Value {
    let mut logs = Vec::new();
    for (name, length) in names.into_iter().zip(lengths) {
        let file;
        (file, bytes) = bytes.split_at(bytes.len().min(*length as usize));
        if Files::is_packed(&file[..file.len().min(512)]) {
            let mut files = Files::default();
            if let Err(bad) = files.read(&name, Cursor::new(file)) {
                let (file, message) =
                    if hide_names { (None, UNREADABLE.to_owned()) } else { (Some(&bad.file), bad.to_string()) };
                return json!({ "unreadable": { "file": file, "message": message } });
            }
            logs.extend(files.into_named_logs());
        } else {
            let mut log = Log::new(name);
            log.read(file);
            logs.push(log);
        }
    }
    match answer(logs) {
        Ok(report) => {
            let report = if hide_names { report.without_names() } else { report };
            let (text, full_text) = (report.text(), report.full_text());
            let mut report = serde_json::to_value(report).unwrap_or_default();
            report["text"] = text.into();
            report["full_text"] = full_text.into();
            report
        }
        // Any word of an unknown text can be a name.
        Err(_) if hide_names => json!({ "unknown": [] }),
        Err(unknown) => json!({ "unknown": unknown.lines }),
    }
}

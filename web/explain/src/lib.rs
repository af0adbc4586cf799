//! The npm package explains why a real cluster had no leader, and checks recorded runs. `web/js/explain.js` and
//! `web/js/check.js` wrap this crate.

use std::io::Cursor;

use raftarium_observe::check::{Names, Reader, Report, Test};
use raftarium_observe::{Files, Log, explain as answer};
use serde_json::{Value, json};
use wasm_bindgen::prelude::wasm_bindgen;

/// Explains the files with these `names`. `bytes` has all of them in a row, and `lengths` has their sizes.
///
/// Returns the report as JSON, with its text for people in `text`. For unknown logs, returns `{"unknown": […]}` with their
/// first lines, and for a damaged archive `{"unreadable": {"file": …, "message": …}}`.
#[wasm_bindgen]
pub fn explain(names: Vec<String>, bytes: &[u8], lengths: &[u32], hide_names: bool) -> String {
    report(names, bytes, lengths, hide_names).to_string()
}

/// Checks a recording. `fields` has meanings such as `Before=PrevLogIndex`.
///
/// Returns the report as JSON, with its text for people in `text`, or an error with a `code` and a `message`.
#[wasm_bindgen]
pub fn check(bytes: Vec<u8>, fields: Vec<String>) -> String {
    checked(bytes, &fields).unwrap_or_else(|error| error).to_string()
}

fn checked(bytes: Vec<u8>, fields: &[String]) -> Result<Value, Value> {
    let mut names = Names::default();
    for field in fields {
        let invalid = |error| json!({ "code": "invalid-argument", "message": format!("the field `{field}` {error}"), "given": field });
        names.add(field).map_err(invalid)?;
    }
    let text =
        raftarium_observe::decode(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into_owned());
    let (mut reader, mut report) = (Reader::new(names), Report::default());
    let mut add = |test: Test| _ = report.add(&test);
    reader.read(&text, &mut add);
    let notes = reader.finish(&mut add);
    report.notes = notes.map_err(|error| json!({ "code": "unreadable-file", "message": error.to_string() }))?;
    let mut value = json!(report);
    value["text"] = report.text().into();
    Ok(value)
}

fn report(names: Vec<String>, mut bytes: &[u8], lengths: &[u32], hide_names: bool) -> Value {
    let mut logs = Vec::new();
    for (name, length) in names.into_iter().zip(lengths) {
        let file;
        (file, bytes) = bytes.split_at(bytes.len().min(*length as usize));
        if Files::is_packed(&file[..file.len().min(512)]) {
            let mut files = Files::default();
            if let Err(bad) = files.read(&name, Cursor::new(file)) {
                return json!({ "unreadable": { "file": bad.file, "message": bad.to_string() } });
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
            let text = report.text();
            let mut report = serde_json::to_value(report).unwrap_or_default();
            report["text"] = text.into();
            report
        }
        Err(unknown) => json!({ "unknown": unknown.lines }),
    }
}

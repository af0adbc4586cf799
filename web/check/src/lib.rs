//! Checks recorded runs in JavaScript: for `raftarium/check`, for `raftarium/testing`, and for the page.

mod figure2;

use raftarium_observe::check::{Names, Reader, Report, Test};
use raftarium_readers::{WorkerFile, encode, recording};
use serde_json::{Value, json};
use wasm_bindgen::prelude::wasm_bindgen;

/// Checks a recording. `fields` has meanings such as `Before=PrevLogIndex`.
///
/// Returns the report as JSON, with its text for people in `text`, or an error with a `code` and a `message`.
#[wasm_bindgen]
pub fn check(bytes: Vec<u8>, fields: Vec<String>) -> String {
    checked(bytes, &fields).unwrap_or_else(|error| error).to_string()
}

/// Returns the fields of a message of `RaftNode` for a line of a recording. `undefined` if the format has no such message.
#[wasm_bindgen]
pub fn describe(message: &[u8]) -> Option<String> {
    figure2::fields(&postcard::from_bytes(message).ok()?)
}

/// Reads a recording in the worker of the page, and returns the result for one `test` as bytes for the page.
#[wasm_bindgen(js_name = readRecording)]
pub fn read_recording(file: &WorkerFile, test: Option<usize>) -> Vec<u8> {
    encode(&recording::read(file, test))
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
    for (at, broken) in report.broken.iter().enumerate() {
        value["broken"][at]["ruleName"] = broken.finding.rule.name().into();
    }
    value["text"] = report.text().into();
    Ok(value)
}

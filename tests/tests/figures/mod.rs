//! Draws the figure of each plain question page from the first run of its entry.
//!
//! The program that writes these pages doesn't depend on the simulator, because every build of the page compiles it. So the
//! figures are files in `web/finish/figures`, and `RAFTARIUM_UPDATE=1 cargo test -p raftarium-tests figures::` writes them.
//!
//! `run.rs` plays a run, `remarks.rs` and `notes.rs` add what its facts are about, the simulator's `Strip` chooses and draws the
//! moments, `fit.rs` makes them narrow enough, and `html.rs` arranges them.

mod captions;
mod facts;
mod figure;
mod fit;
mod html;
mod notes;
mod remarks;
mod rows;
mod run;
mod state;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use raftarium_kit::should_update;
use raftarium_tests::{in_repository, numbered_files};
use serde_json::{Value, json};

use self::figure::Figure;

/// Returns the texts of the files in a folder, by their names.
fn read_folder(folder: &Path) -> BTreeMap<String, String> {
    let mut texts = BTreeMap::new();
    for file in fs::read_dir(folder).expect("a folder") {
        let file = file.expect("a file");
        texts.insert(file.file_name().to_string_lossy().into_owned(), fs::read_to_string(file.path()).expect("a text"));
    }
    texts
}

fn entries() -> Vec<Value> {
    let mut entries = Vec::new();
    for (name, text) in numbered_files("questions") {
        let group: Value = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        entries.extend_from_slice(group["entries"].as_array().expect("entries"));
    }
    entries
}

fn draw(entry: &Value) -> String {
    html::of(&Figure::of(entry["runs"].as_array().expect("runs")))
}

#[test]
fn every_question_has_the_figure_of_its_run() {
    let folder = in_repository("web/finish/figures");
    let file = |entry: &Value| format!("{}.html", entry["id"].as_str().expect("an id"));
    let drawn = BTreeMap::from_iter(entries().iter().map(|entry| (file(entry), draw(entry))));

    if should_update() {
        for name in read_folder(&folder).keys().filter(|name| !drawn.contains_key(*name)) {
            fs::remove_file(folder.join(name)).expect("removed");
        }
        for (name, html) in &drawn {
            fs::write(folder.join(name), html).expect("written");
        }
    }

    let stored = read_folder(&folder);
    let mut outdated = Vec::from_iter(drawn.keys().filter(|name| stored.get(*name) != drawn.get(*name)));
    outdated.extend(stored.keys().filter(|name| !drawn.contains_key(*name)));
    assert!(outdated.is_empty(), "These figures are out of date. Run this test with RAFTARIUM_UPDATE=1: {outdated:?}");
}

#[test]
fn figure_8_has_the_five_logs_of_the_paper() {
    let entry = entries().into_iter().find(|entry| entry["id"] == "figure-8").expect("the entry");
    let figure = Figure::of(entry["runs"].as_array().expect("runs"));

    let mut drawn = Vec::new();
    for (panel, moment) in figure.panels.iter().zip(&figure.strip.moments) {
        let logs = moment.picture.rows.iter().map(|row| {
            String::from_iter(row.cells.iter().filter_map(|cell| cell.tile.as_ref()).map(|tile| tile.term.to_string()))
        });
        drawn.push(format!("{} {}", panel.label, Vec::from_iter(logs).join(" ")));
    }
    assert_eq!(
        drawn,
        ["a 12 12 1 1 1", "b 12 12 1 1 13", "c 124 12 12 1 13", "d 13 13 13 13 13", "e 124 124 124 1 13"]
    );
}

#[test]
fn the_facts_decide_what_a_figure_and_its_text_alternative_show() {
    let board = ["S1: 1 1", "S2: 1 1", "S3: 1", "S1 wins with S2", "S1 replicates to S2"];
    let with = |fact: Value| draw(&json!({ "runs": [{ "title": "", "see": "", "board": board, "facts": [fact] }] }));

    let progress = with(json!({ "progress": { "of": "S2" } }));
    assert!(progress.contains(">matchIndex 2<") && !progress.contains("voted"), "{progress}");
    assert!(progress.contains("S2: term 2; log: term 1, term 1; matchIndex 2, nextIndex 3."), "{progress}");

    let votes = with(json!({ "granted": { "to": "S1", "term": 2 } }));
    assert!(votes.contains(">voted for S1<") && !votes.contains("matchIndex"), "{votes}");
}

#[test]
fn commands_and_notes_stay_text() {
    let board = ["3 servers", "S1 wins", "S1 appends x=<b>   # <i> & \"more\""];
    let html = draw(&json!({ "runs": [{ "title": "", "see": "", "board": board, "facts": [] }] }));

    assert!(html.contains("x=&lt;b") && html.contains("&lt;i> &amp; &quot;more&quot;"), "{html}");
    assert!(!html.contains("x=<b") && !html.contains("<i>"), "{html}");
}

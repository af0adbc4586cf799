//! The files of a service with a version and with CBOR open whole.

#[path = "../../../released/data/server-folders/0.1.2-notes/machine.rs"]
mod machine;

use std::fs;
use std::path::Path;

use machine::{Notes, Put};
use raftarium::Raft;
use serde_json::{Value, json};

use super::{copy_of, on_three_servers, restored, sample, start};

const SERVER: &str = "data/server-folders/0.1.2-notes/S1";

fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the session of the recorded client, and the notes at the end of the recording.
fn recorded() -> Value {
    serde_json::from_str(&text(&sample("data/server-folders/0.1.2-notes/contents.json"))).expect("JSON")
}

fn notes_of(server: &Raft<Notes<1>>) -> Value {
    server.read(|notes, _| json!(notes.0)).wait().expect("it leads")
}

#[test]
fn a_folder_without_a_clean_stop_opens_whole() {
    let folder = copy_of(SERVER);
    let server = start(&folder);
    assert_eq!(notes_of(&server), recorded()["notes"]);
    assert_eq!(server.status().wait().expect("it runs").version, 1);

    // A retry gets the stored answer, and changes no note.
    let session = recorded()["session"].as_u64().expect("a number");
    let retry = server.apply_once(session, 2, Put { name: "color".into(), text: Value::Null }).wait();
    assert_eq!(retry, Ok(json!({ "text": "green", "version": 0 })));
    assert_eq!(notes_of(&server), recorded()["notes"]);
}

#[test]
fn the_note_of_an_unreadable_command_still_allows_its_skip() {
    let folder = copy_of(SERVER);
    let skipped = text(&folder.join("skipped"));
    fs::remove_file(folder.join("skipped")).expect("our folder");

    let entry = skipped.trim().strip_suffix(" unreadable").expect("the reason").parse().expect("an entry");
    raftarium::skip(&folder, entry).expect("it has failed there");
    assert_eq!(notes_of(&start(&folder)), recorded()["notes"]);
}

#[test]
fn a_backup_opens_whole() {
    let folder = restored::<Notes<1>>("data/server-folders/0.1.2-notes/backup");

    // This note came after the backup.
    let mut notes = recorded()["notes"].take();
    notes.as_object_mut().expect("an object").remove("after");
    assert_eq!(notes_of(&start(&folder)), notes);
}

#[test]
fn a_server_whose_data_differs_stays_halted() {
    let (folder, differs) = (copy_of(SERVER), sample("data/server-folders/0.1.2-notes/differs"));
    fs::copy(&differs, folder.join("differs")).expect("our folder");

    let server = start::<Notes<1>>(&folder);
    server.read(|_, _| ()).wait().expect_err("it has halted");
    let halted = server.status().wait().expect("it runs").halted.expect("a reason");
    assert!(halted.contains(&format!("after entry {}.", text(&differs))), "{halted}");
}

#[test]
fn a_folder_accepts_writes_and_converts_on_three_servers() {
    let write = |number: u8| Put { name: number.to_string(), text: Value::Null };
    let mut expected = recorded()["notes"].take();
    for name in ["1", "2", "3"] {
        expected[name] = json!({ "text": null, "version": 1 });
    }
    assert_eq!(on_three_servers(SERVER, write, |notes: &Notes<1>| json!(notes.0)), expected);
}

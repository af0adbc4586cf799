//! The files of a service with a version and with CBOR open whole. `tests/released/README.md` describes the samples.

#[path = "../../202da6da/notes/machine.rs"]
mod machine;

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use machine::{Notes, Put};
use raftarium::{Address, Raft};
use serde_json::{Value, json};

fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(name)
}

fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the session of the recorded client, and the notes at the end of the recording.
fn recorded() -> Value {
    serde_json::from_str(&text(&sample("202da6da/notes/contents.json"))).expect("JSON")
}

fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("our folder");
    }
    folder
}

fn copy_of_server(name: &str) -> PathBuf {
    let folder = empty_folder(name);
    for part in ["", "keys"] {
        fs::create_dir_all(folder.join(part)).expect("our folder");
        let files = fs::read_dir(sample("202da6da/notes/S1").join(part)).expect("the sample");
        for file in files.map(|file| file.expect("readable")).filter(|file| file.path().is_file()) {
            fs::copy(file.path(), folder.join(part).join(file.file_name())).expect("our folder");
        }
    }
    folder
}

/// Starts the only server of a cluster. Its stored address may belong to another program.
fn start(folder: &Path) -> Raft<Notes<1>> {
    let any_port: Address = "127.0.0.1:0".parse().expect("an address");
    Raft::options().listen(any_port).call_timeout(Duration::from_secs(600)).open(folder).expect("it starts")
}

fn notes_of(server: &Raft<Notes<1>>) -> Value {
    server.read(|notes, _| json!(notes.0)).wait().expect("it leads")
}

#[test]
fn a_folder_without_a_clean_stop_opens_whole() {
    let server = start(&copy_of_server("folder"));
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
    let folder = copy_of_server("unreadable");
    let skipped = text(&folder.join("skipped"));
    fs::remove_file(folder.join("skipped")).expect("our folder");

    let entry = skipped.trim().strip_suffix(" unreadable").expect("the reason").parse().expect("an entry");
    raftarium::skip(&folder, entry).expect("it has failed there");
    assert_eq!(notes_of(&start(&folder)), recorded()["notes"]);
}

#[test]
fn a_backup_opens_whole() {
    let folder = empty_folder("backup");
    let line = raftarium::key(&folder, 1, "127.0.0.1:7101".parse().expect("an address"), "").expect("a new folder");
    let backup = fs::read(sample("202da6da/notes/backup")).expect("the sample");
    raftarium::restore::<Notes<1>>(&folder, &line, &backup).expect("it opens");

    // This note came after the backup.
    let mut notes = recorded()["notes"].take();
    notes.as_object_mut().expect("an object").remove("after");
    assert_eq!(notes_of(&start(&folder)), notes);
}

#[test]
fn a_server_whose_data_differs_stays_halted() {
    let (folder, differs) = (copy_of_server("differs"), sample("202da6da/notes/differs"));
    fs::copy(&differs, folder.join("differs")).expect("our folder");

    let server = start(&folder);
    server.read(|_, _| ()).wait().expect_err("it has halted");
    let halted = server.status().wait().expect("it runs").halted.expect("a reason");
    assert!(halted.contains(&format!("after entry {}.", text(&differs))), "{halted}");
}

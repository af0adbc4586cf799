//! Files as people, editors and other systems save them, and the standard input.

use std::fs;
use std::io::Write as _;

use raftarium_kit::Folder;

use crate::program::{raftarium, raftarium_with, sample};

/// Returns a text in UTF-16, little endian and big endian.
fn utf16(text: &str) -> [Vec<u8>; 2] {
    [u16::to_le_bytes, u16::to_be_bytes].map(|bytes| text.encode_utf16().flat_map(bytes).collect())
}

/// Returns a text in every form in which programs save it.
pub(crate) fn forms(text: &str) -> Vec<(&'static str, Vec<u8>)> {
    let [little, big] = utf16(&format!("\u{feff}{text}"));
    let mut zip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
    zip.write_all(text.as_bytes()).expect("memory");
    vec![
        ("plain", text.into()),
        ("mark", format!("\u{feff}{text}").into()),
        ("utf-16-le", little),
        ("utf-16-be", big),
        ("windows-lines", text.replace('\n', "\r\n").into()),
        ("blank-lines", format!("\n{text}\n\n \r\n").into()),
        ("gzip", zip.finish().expect("memory")),
    ]
}

#[test]
#[ignore = "slow"]
fn every_command_reads_every_form_of_a_file() {
    let folder = Folder::new("forms");
    let run = "{\"world\": {\"seed\": 7, \"servers\": 3}, \"commands\": [], \"until\": 1000}\n";
    let scenario = sample("static/scenarios/01-first-election.json");
    let level = sample("static/attacks/01-make-it-lie.json");
    let results = sample("tests/released/data/results/0.1.0/simulated.json");
    for (text, before, after) in [
        (run, &["run"][..], &["--json"][..]),
        (run, &["replay"], &["--json"]),
        (run, &["scenario"], &[]),
        (run, &["rehearse"], &["--runs", "1", "--crashes", "0", "--json"]),
        (&scenario, &["run"], &["--json"]),
        (&level, &["attack"], &["--moves", "1", "--tries", "1"]),
        (&results, &["join"], &["--json"]),
    ] {
        let mut expected = None;
        for (form, bytes) in forms(text) {
            fs::write(folder.join("file.json"), &bytes).expect("our folder");
            let file = raftarium(&folder, &[before, &["file.json"], after].concat());
            assert!(file.code.is_some_and(|code| code < 2), "{before:?}, {form}: {}", file.stderr);
            let stdin = raftarium_with(&folder, &[before, &["-"], after].concat(), &bytes);
            let named = stdin.stdout.replace("the standard input", "file.json");
            assert_eq!(named, file.stdout, "{before:?} -, {form}: {}", stdin.stderr);
            assert_eq!(*expected.get_or_insert(file.stdout.clone()), file.stdout, "{before:?}, {form}");
        }
    }
}

#[test]
fn other_files_are_refused_with_the_cause() {
    let folder = Folder::new("no-text");
    let latin = b"{\n\"title\": \"gew\xe4hlt\"}";
    for (name, bytes, reason) in [
        ("latin.json", &latin[..], "latin.json: line 2 has a character that is not in UTF-8. Save the file as UTF-8."),
        ("empty.json", b"", "empty.json: the file is empty."),
        ("blank.json", b"\xef\xbb\xbf\r\n\r\n", "blank.json: the file is empty."),
        ("utf-32.json", b"\xff\xfe\0\0{\0\0\0}\0\0\0", "utf-32.json: this is no text, or not in UTF-8."),
        ("run.json.xz", b"\xfd7zXZ\0\0\0", "Run `xzcat FILE | raftarium COMMAND -` instead."),
    ] {
        fs::write(folder.join(name), bytes).expect("our folder");
        for command in ["run", "join", "attack", "when"] {
            let output = raftarium(&folder, &[command, name]);
            assert_eq!((output.code, &*output.stdout), (Some(3), ""), "{command} {name}");
            assert!(output.stderr.contains(reason), "{command} {name}: {}", output.stderr);
        }
    }
}

#[test]
fn utf_16_without_a_mark_is_refused_with_the_cause() {
    let folder = Folder::new("no-mark");
    for bytes in utf16("{\"rpc\": \"gewählt\"}\n") {
        fs::write(folder.join("a.txt"), bytes).expect("our folder");
        for command in ["run", "join", "ask", "advise", "check", "explain"] {
            let output = raftarium(&folder, &[command, "a.txt"]);
            let reason = "a.txt: the text is in UTF-16 without a byte-order mark. Save it as UTF-8.";
            assert_eq!((output.code, &*output.stdout), (Some(3), ""), "{command}");
            assert!(output.stderr.contains(reason), "{command}: {}", output.stderr);
        }
    }
}

#[test]
fn a_lecture_is_named_as_one() {
    let folder = Folder::new("lecture");
    fs::write(folder.join("a.json"), r#"{"version": 1, "parts": [{"lesson": "2"}]}"#).expect("our folder");

    let output = raftarium(&folder, &["run", "a.json"]);
    assert_eq!(output.code, Some(3));
    assert!(output.stderr.contains("a.json: this is a lecture"), "{}", output.stderr);
}

#[test]
fn other_texts_are_no_json() {
    let folder = Folder::new("no-json");
    fs::write(folder.join("fence.json"), "```json\n{}\n```\n").expect("our folder");
    for command in ["run", "attack", "when"] {
        let output = raftarium(&folder, &[command, "fence.json"]);
        let error = "raftarium: fence.json: this is no JSON, because it begins with ````json`.\n";
        assert_eq!((output.code, &*output.stderr), (Some(3), error), "{command}");
    }
}

#[test]
#[cfg(unix)]
fn an_endless_file_is_refused() {
    let folder = Folder::new("endless");
    for (command, reason) in [
        ("replay", "a file can have at most 500 MB"),
        ("attack", "a file can have at most 500 MB"),
        ("join", "a file can have at most 500 MB"),
        ("check", "can have at most 500 MB"),
        ("explain", "this is a device"),
    ] {
        let output = raftarium(&folder, &[command, "/dev/zero"]);
        assert_eq!(output.code, Some(3), "{command}");
        assert!(output.stderr.contains(reason), "{command}: {}", output.stderr);
    }
}

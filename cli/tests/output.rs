//! The output: help, tables, and results that nobody can read.

use std::fs;
use std::process::Command;

use raftarium_kit::{Folder, has_shell};

use crate::program::{Ended, here, raftarium, sample};

#[test]
fn the_overview_fits_one_screen() {
    let overview = raftarium(here(), &[]);
    assert_eq!((overview.code, &*overview.stderr), (Some(0), ""));
    // The prompt needs the last line.
    let lines: Vec<&str> = overview.stdout.lines().collect();
    assert!(lines.len() < 24 && lines.iter().all(|line| line.chars().count() < 80), "{}", overview.stdout);
    assert!(lines.iter().any(|line| line.starts_with("  shrink ") && line.ends_with("as small as possible")));

    let mistyped = raftarium(here(), &["help", "shrnk"]);
    assert_eq!((mistyped.code, mistyped.stdout), (Some(0), overview.stdout));
    assert_eq!(mistyped.stderr, "raftarium: there is no command `shrnk`. Did you mean `shrink`?\n");
}

#[test]
fn the_usual_requests_for_help_get_short_answers() {
    let help = raftarium(here(), &["help"]).stdout;
    assert_eq!(help, raftarium(here(), &["--help"]).stdout);
    assert!(help.starts_with("Raftarium ") && help.contains("docs/README.md"), "{help}");

    for text in [help, raftarium(here(), &["fuzz", "-h"]).stdout] {
        assert!(text.lines().count() < 50, "{text}");
    }
    assert_eq!(raftarium(here(), &["version"]).stdout, raftarium(here(), &["--version"]).stdout);
}

#[test]
fn examples_that_need_a_file_write_it_first() {
    if !has_shell("the examples in the help") {
        return;
    }

    for name in ["run", "when", "attack"] {
        let folder = Folder::new("examples");
        let help = raftarium(&folder, &[name, "--help"]).stdout;
        let (_, examples) = help.split_once("Examples:").expect("examples");

        let script = format!("raftarium() {{ \"$PROGRAM\" \"$@\"; }}{examples}");
        let mut shell = Command::new("sh");
        let shell = shell.current_dir(&folder).env("PROGRAM", env!("CARGO_BIN_EXE_raftarium")).args(["-c", &script]);
        let ended = Ended::of(shell);
        assert!(matches!(ended.code, Some(0 | 1)) && ended.stderr.is_empty(), "{name}: {}", ended.text());
    }
}

#[test]
fn help_shows_one_command() {
    let folder = Folder::new("help-of-one");
    for arguments in [
        &["bench", "--help"][..],
        &["bench", "load", "-h"],
        &["help", "bench"],
        &["bench", "--help=all"],
        &["bench", "x", "-h"],
    ] {
        let help = raftarium(&folder, arguments);
        assert_eq!(help.code, Some(0));
        assert!(help.stdout.contains("Usage: raftarium bench [OPTIONS] <KIND>"), "{}", help.stdout);
        for (word, is_there) in [("--latency", true), ("--charts <FOLDER>", true), ("raftarium run", false)] {
            assert_eq!(help.stdout.contains(word), is_there, "{word}: {}", help.stdout);
        }
    }
    let fuzz = raftarium(&folder, &["fuzz", "--help"]).stdout;
    assert!(fuzz.contains("--profile <NAME>") && fuzz.contains("slow-disks") && !fuzz.contains("bench"));
    let version = concat!("raftarium ", env!("CARGO_PKG_VERSION"), "\n");
    assert_eq!([raftarium(&folder, &["--version"]).stdout, raftarium(&folder, &["-V"]).stdout], [version, version]);
}

#[test]
fn a_failed_answer_is_in_the_json_output() {
    let folder = Folder::new("failed-answer");
    let lesson = serde_json::json!({
        "version": 1, "title": "L", "group": "course", "chapter": "x", "look": "y", "world": { "servers": 3 },
        "steps": [
            { "at": 50, "do": [{ "time_out": "S1" }] },
            { "when": { "leads": "S1" }, "say": "S1 leads.", "ask": { "question": "ok?", "answers": [
                { "text": "Yes", "right": true, "steps": [{ "say": "bad", "expect": [{ "leads": "S2" }] }] },
                { "text": "No" },
            ] } },
        ],
        "end": [{ "leads": "S1" }],
    });
    fs::write(folder.join("lesson.json"), lesson.to_string()).expect("our folder");
    let output = raftarium(&folder, &["run", "lesson.json", "--json"]);
    let report = &output.objects()[0];
    assert_eq!((output.code, &report["came_out"]), (Some(1), &false.into()), "{report}");
    assert_eq!(report["failed_answers"][0]["answer"], "Yes", "{report}");
}

#[test]
fn tables_fit_a_terminal() {
    let folder = Folder::new("width");
    fs::write(folder.join("load.json"), sample("tests/released/data/results/0.1.0/simulated.json"))
        .expect("our folder");
    let plan = ["rehearse", "--voters", "1,2,3", "--want", "1,2,4", "--runs", "2"];
    for arguments in [&["join", "load.json"][..], &plan] {
        let output = raftarium(&folder, arguments).stdout;
        // Sentences can be longer. Only tables have several spaces within a line.
        let wide = output.lines().find(|line| line.trim().contains("  ") && line.chars().count() > 80);
        assert_eq!(wide, None, "{output}");
    }
}

#[test]
fn an_unwritable_folder_ends_a_command_at_once() {
    let folder = Folder::new("unwritable");
    fs::write(folder.join("file"), "").expect("our folder");
    for arguments in [
        &["bench", "load", "--charts", "file/charts"][..],
        &["rehearse", "--voters", "1,2,3", "--want", "1,2,4", "--runs", "1000000", "--charts", "file"],
        &["fuzz", "--seeds", "0..100000000", "--out", "file/found"],
    ] {
        let output = raftarium(&folder, arguments);
        assert_eq!((output.code, &*output.stdout), (Some(3), ""), "{arguments:?}");
        assert!(output.stderr.starts_with("raftarium: writing file"), "{}", output.stderr);
    }
    assert_eq!(fs::read_dir(&folder).expect("our folder").count(), 1, "nothing is left behind");
}

#[cfg(target_os = "linux")]
#[test]
fn lost_results_are_an_error() {
    use crate::program::command;

    let folder = Folder::new("full-disk");
    fs::write(folder.join("load.json"), sample("tests/released/data/results/0.1.0/simulated.json"))
        .expect("our folder");
    let full = || fs::OpenOptions::new().write(true).open("/dev/full").expect("Linux has it");
    for arguments in [&["join", "load.json"][..], &["join", "load.json", "--json"], &["help"]] {
        let output = command(&folder, arguments).stdout(full()).output().expect("the program starts");
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(3), "{arguments:?}: {error}");
        assert!(error.starts_with("raftarium: writing the results: No space left"), "{error}");
    }
    // The reader closes the pipe before the program writes.
    for (arguments, code) in [(&["join", "load.json"][..], 3), (&["help"], 0)] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let status = command(&folder, arguments).stdout(writer).stderr(std::process::Stdio::null()).status();
        assert_eq!(status.expect("the program starts").code(), Some(code), "{arguments:?}");
    }
}

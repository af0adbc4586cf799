//! `check` as a teaching assistant uses it.

use raftarium_kit::Folder;
use serde_json::Value;

use crate::program::{here, raftarium};

const CLEAN: &str = "../observe/tests/recordings/clean/two-leaders-in-turn.jsonl";
const BROKEN: &str = "../observe/tests/recordings/broken/forgotten-one-vote-per-term.jsonl";

fn check(arguments: &[&str]) -> (Option<i32>, String) {
    let output = raftarium(here(), &[&["check"], arguments].concat());
    (output.code, output.stdout)
}

#[test]
fn the_exit_code_tells_the_verdict() {
    for (file, code, words) in [
        (CLEAN, 0, "8 messages, 1 test, 3 servers\nNothing found."),
        (BROKEN, 1, "Test 1, line 7: One Vote Per Term is broken.\n  S2 voted for S1 in term 2, and forgot this vote"),
        ("../flight/tests/sample.flight", 0, "3 servers\nNothing found."),
        ("Cargo.toml", 3, ""),
    ] {
        let (found, text) = check(&[file]);
        assert!(found == Some(code) && text.contains(words), "{file}: {found:?} {text}");
    }
}

#[test]
fn each_file_gets_a_result_and_each_failure_a_file_of_its_own() {
    let folder = Folder::new("check");
    let out = folder.join("moments").display().to_string();
    let (code, text) = check(&["missing.jsonl", BROKEN, BROKEN, CLEAN, "--json", "--out", &out]);
    let results: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let verdicts: Vec<_> = results.iter().filter_map(|result| result["verdict"].as_str()).collect();
    assert_eq!((code, verdicts), (Some(3), vec!["unreadable", "broken", "broken", "clean"]));
    let [one, other] = [1, 2].map(|place| results[place]["broken"][0]["saved"].as_str().expect("a path"));
    assert_ne!(one, other);
    assert_eq!(check(&[other]), check(&[BROKEN]));
}

#[test]
fn unknown_fields_have_their_own_exit_code_until_an_option_names_them() {
    let folder = Folder::new("fields");
    let file = folder.join("run.jsonl").display().to_string();
    let text = std::fs::read_to_string(here().join(BROKEN)).expect("a recording");
    std::fs::write(&file, text.replace("LeaderCommit", "Done")).expect("our folder");
    let (code, text) = check(&[&file, CLEAN]);
    assert!(code == Some(4) && text.contains("`LeaderCommit` is missing. The fields of `args` are: "), "{text}");
    assert_eq!(check(&[&file, "--field", "Done=LeaderCommit"]), check(&[BROKEN]));
    assert_eq!(check(&[&file, "--field", "Done=Finished"]).0, Some(2));
}

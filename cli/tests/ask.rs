//! `ask` as a student and a script use it.

use std::fs;

use raftarium_kit::Folder;
use raftarium_sim::whiteboard::{EXAMPLES, TEXT_MAX};
use serde_json::json;

use crate::files::forms;
use crate::program::{Ended, here, raftarium, raftarium_with};

const LOGS: &str = "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n";
const LOST_ELECTION: &str = "S1: 1 1\nS2: 1 1\nS3: 1\nS1 crashes\nS3 wins with S2\n";

fn ask(text: &str, options: &[&str]) -> Ended {
    raftarium_with(here(), &[&["ask", "-"], options].concat(), text.as_bytes())
}

#[test]
fn json_has_the_three_answers() {
    let answer = ask(LOGS, &["--json"]).objects().remove(0);

    assert_eq!((&answer["possible"], &answer["can_win"]), (&json!(true), &json!(["S1", "S2", "S3", "S5"])));
    let entry = &answer["entries"][1];
    assert_eq!([&entry["index"], &entry["term"], &entry["fate"]], [&json!(2), &json!(2), &json!("open")]);
}

#[test]
fn the_exit_code_tells_the_verdict() {
    for (text, options, code, words) in [
        (LOGS, &[][..], 0, "These logs can arise."),
        ("S1: 2 1\nS2: 1\n", &[], 1, "These logs can't arise."),
        (LOST_ELECTION, &[], 1, "S3 wins with S2: impossible."),
        (LOST_ELECTION, &["--step", "0"], 0, "S1 and S2 can win."),
        (LOST_ELECTION, &["--format", "svg"], 1, "the standard input: line 5 is impossible."),
        ("members are changing\nS1: 1\nS2: 1\n", &[], 4, "can't tell"),
        ("S1: 2 1\nS2: 1\n", &["--format", "scenario"], 3, "No run can begin with these logs"),
    ] {
        let ended = ask(text, options);
        assert!(ended.code == Some(code) && ended.text().contains(words), "{text}{:?} {}", ended.code, ended.text());
    }
}

#[test]
fn a_topic_selects_one_answer() {
    let headings = ["S1, S2, S3 and S5 can win.", "It is lost like this:", "These logs can arise."];
    for (topic, wanted) in ["elections", "2:2", "origin"].into_iter().zip(headings) {
        let text = ask(LOGS, &["--topic", topic]).stdout;
        assert_eq!(Vec::from_iter(headings.into_iter().filter(|heading| text.contains(heading))), [wanted], "{text}");
    }
}

#[test]
fn the_question_selects_the_topic() {
    let both = ask(&format!("Can entry 2 be lost?\n{LOGS}"), &[]).stdout;
    assert!(both.contains("Entry 2 of term 2 is on a majority") && both.contains("Entry 2 of term 3 is not"), "{both}");

    let text = format!("Can entry 2 of term 2 be lost?\n{LOGS}");
    assert_eq!(ask(&text, &[]).stdout, ask(&text, &["--topic", "2:2"]).stdout);
    assert!(ask(&text, &["--topic", "all"]).stdout.contains("Who can win?"));
}

#[test]
fn unread_lines_come_first_and_rule_out_success() {
    let text = format!("{LOGS}The network gets slow\nS1 wins\n");

    let ended = ask(&text, &[]);
    assert!(ended.code == Some(4) && ended.stdout.starts_with("Line 6 was not understood"), "{}", ended.text());
    assert!(ask(&text, &["--format", "svg"]).stderr.contains("line 6 was not understood"));

    let answer = ask(&text, &["--json"]).objects().remove(0);
    assert_eq!(
        [&answer["unread"][0]["line"], &answer["unread"][0]["text"]],
        [&json!(6), &json!("The network gets slow")]
    );
    assert_eq!(answer["servers"][0]["state"]["role"], "leader");
    assert_eq!(ask(LOGS, &["--json"]).objects()[0]["unread"], json!([]));
}

#[test]
fn prose_is_shown_as_unused_beside_the_situation_and_is_no_failure() {
    let text = format!("S5 has just died.\n{LOGS}Who can win?");

    let ended = ask(&text, &[]);
    assert!(ended.code == Some(0) && ended.stdout.starts_with("With all five servers running"), "{}", ended.text());
    assert!(ended.stdout.contains("Not used: “S5 has just died.”"), "{}", ended.text());
    assert_eq!(ask(&text, &["--json"]).objects()[0]["unused"], json!([{ "line": 1, "text": "S5 has just died." }]));
}

#[test]
fn the_search_for_harm_has_three_results() {
    for (text, budget, found, code) in [
        ("4 servers\nvotes to win: 2", &["--budget", "1h"], json!(true), 1),
        ("3 servers\ncopies to commit: 3", &["--budget", "1h"], json!(false), 0),
        ("3 servers\ncopies to commit: 3", &["--budget", "0s"], json!(null), 4),
        ("9 servers\ncopies to commit: 6", &["--memory", "1"], json!(null), 4),
    ] {
        let ended = ask(text, &[&["--topic", "harm", "--json"][..], budget].concat());
        assert_eq!((ended.objects()[0]["harm"].get("found"), ended.code), (Some(&found), Some(code)), "{text}");
        assert_eq!(ended.objects()[0]["verdict"], ended.objects()[0]["harm"]["verdict"], "{text}");
    }
}

#[test]
fn the_copied_harm_begins_with_its_verdict_and_plays_again() {
    let text = "voters compare: nothing";
    let harm = ask(text, &["--topic", "harm", "--json"]).objects().remove(0)["harm"].take();
    let markdown = ask(text, &["--topic", "harm", "--format", "markdown"]).stdout;
    assert!(markdown.starts_with(&format!("### {}", harm["verdict"].as_str().expect("a verdict"))), "{markdown}");

    let again = ask(&markdown, &["--topic", "harm", "--json"]).objects().remove(0);
    assert_eq!(
        [&again["harm"]["kind"], &again["harm"]["steps"], &again["unread"]],
        [&harm["kind"], &json!([]), &json!([])]
    );
}

#[test]
fn a_step_selects_the_moment() {
    for (step, expected, fate) in [("11", 11, json!("open")), ("999", 16, json!(null))] {
        let answer = raftarium(here(), &["ask", "--example", "figure-8", "--step", step, "--json"]).objects().remove(0);
        let entries = answer["entries"].as_array().expect("a list");
        let entry = entries.iter().find(|entry| entry["index"] == 2 && entry["term"] == 2).cloned().unwrap_or_default();
        assert_eq!((&answer["step"], &entry["fate"]), (&json!(expected), &fate));
    }
}

#[test]
fn the_formats_can_be_used_again() {
    let figure = |format| raftarium(here(), &["ask", "--example", "figure-8", "--format", format]).stdout;

    assert_eq!(ask(&figure("markdown"), &[]).stdout, figure("text"));
    assert!(figure("mermaid").starts_with("sequenceDiagram\n"));
    assert!(figure("svg").starts_with("<svg "));
    let played = raftarium_with(here(), &["run", "-"], figure("scenario").as_bytes());
    assert_eq!(played.code, Some(0), "{}", played.text());
}

#[test]
fn each_example_has_an_answer_and_is_in_the_help() {
    let help = raftarium(here(), &["ask", "--help"]).stdout;
    for example in EXAMPLES {
        let ended = raftarium(here(), &["ask", "--example", example.name, "--topic", "elections"]);
        let answer = raftarium(here(), &["ask", "--example", example.name, "--json"]).objects().remove(0);
        let headline = answer["election"]["headline"].as_str().expect("a sentence");

        let unwrapped = Vec::from_iter(ended.stdout.split_whitespace()).join(" ");
        assert!(unwrapped.contains(headline) && help.contains(example.title), "{}", ended.text());
    }
}

#[test]
fn invalid_arguments_are_refused_with_a_reason() {
    for (line, reason) in [
        ("ask", "`raftarium ask` needs a file with logs and steps"),
        ("ask --example figure8", "Did you mean `figure-8`?"),
        ("ask a.txt --example figure-8", "--example replaces the file"),
        ("ask a.txt --step -1", "--step is `-1`, but must be a whole number, 0 or more"),
        ("ask a.txt --topic 2", "--topic is `2`, but must be elections, origin, harm, all, or an entry"),
        ("ask a.txt --budget 1s", "they need --topic harm"),
        ("ask a.txt --topic harm --format svg", "--topic is only for"),
        ("ask a.txt --topic origin --format svg", "--topic is only for"),
        ("ask a.txt --topic origin --json", "--topic is only for"),
        ("ask a.txt --format svg --json", "only one of --json and --format"),
        ("ask --example figure-8 --topic 9:9", "entry 9 of term 9, but no log shows it"),
    ] {
        let ended = raftarium(here(), &Vec::from_iter(line.split(' ')));
        assert!(ended.code == Some(2) && ended.stderr.contains(reason), "{line}: {}", ended.text());
    }
}

#[test]
fn a_refused_file_is_named_with_its_line() {
    let folder = Folder::new("ask-refused");
    let long = "#".repeat(TEXT_MAX + 1);
    for (bytes, reason, line) in [
        (&b"S1: 1\nS2: 1\nS1: 1 2\n"[..], "logs.txt: line 3: S1 already has a log in line 1.", Some(3)),
        (b"Who can win?", "logs.txt: The text has no whole logs.", None),
        (b"S1: 1\nS2: 1 # caf\xe9\n", "logs.txt: line 2 has a character that is not in UTF-8.", None),
        (b"", "logs.txt: the file is empty.", None),
        (long.as_bytes(), "logs.txt: the text has more than 100000 bytes.", None),
    ] {
        fs::write(folder.join("logs.txt"), bytes).expect("our folder");
        let ended = raftarium(&folder, &["ask", "logs.txt", "--json"]);

        assert!(ended.code == Some(3) && ended.stderr.contains(reason), "{}", ended.stderr);
        let error = &ended.objects()[0]["error"];
        assert_eq!((&error["code"], &error["line"]), (&json!("malformed"), &json!(line)));
    }
    assert_eq!(raftarium(&folder, &["ask", "missing.txt", "--json"]).objects()[0]["error"]["code"], "unreadable");
}

#[test]
#[cfg(unix)]
fn an_endless_input_is_refused() {
    let ended = raftarium(here(), &["ask", "/dev/zero"]);
    assert_eq!((ended.code, &*ended.stderr), (Some(3), "raftarium: /dev/zero: the text has more than 100000 bytes.\n"));
}

#[test]
fn each_form_of_a_file_has_the_same_answer() {
    let expected = ask(LOGS, &[]).stdout;
    let indented = String::from_iter(LOGS.lines().map(|line| format!("\t{line}\n")));
    for (form, bytes) in forms(LOGS).into_iter().chain([("indented", indented.into())]) {
        assert_eq!(raftarium_with(here(), &["ask", "-"], &bytes).stdout, expected, "{form}");
    }
}

#[test]
fn names_and_notes_cannot_control_the_terminal() {
    let marks = ['\u{1b}', '\u{7}', '\u{9b}', '\u{202e}'];
    let text = "Why\u{1b}]0;title\u{7}?\nA\u{202e}b: 1(x\u{9b}2J) leader\nS2: 1\nAb crashes # \u{1b}[2J 你好\n";
    for format in ["text", "markdown", "mermaid", "svg", "scenario"] {
        let printed = ask(text, &["--format", format]).text();
        assert!(printed.contains("你好") && !printed.contains(marks), "{format}: {printed:?}");
    }
}

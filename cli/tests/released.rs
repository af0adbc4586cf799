//! The command lines of the releases keep their flags, exit codes, JSON fields and files.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use raftarium_kit::{Folder, copy};
use serde_json::Value;

use crate::program::{here, raftarium, raftarium_with, sample};

const SAMPLES: &str = "tests/released/interfaces/raftarium";

/// The fields that name a kind of result, or repeat an option. Other fields keep only their type, because a later
/// version may correct a result or its wording.
const SAME_VALUE: &str = "type verdict shard shards seeds seeds_from seeds_to profile mistake runs crashes latency write \
                          processor bandwidth value election_timeout_min_us election_timeout_max_us likeness outcome \
                          ending";
/// The names in this object are sentences.
const PROSE: &str = "met";

/// A call of a release with its wrong verdict, and the right one. No entry is safe beside an unread line.
const CORRECTED: [&str; 3] = [
    " ask unread.txt --json",
    "No entry can be lost.",
    "The whiteboard can't tell which entries can be lost. Line 3 was not understood, and can change the answer.",
];

#[test]
fn all_flags_are_accepted() {
    for line in sample(&format!("{SAMPLES}/flags.txt")).lines() {
        // With `--help` at the end, the program reads all arguments, but does no work.
        let output = raftarium(here(), &line.split(' ').skip(1).chain(["--help"]).collect::<Vec<_>>());
        assert!(output.code == Some(0) && !output.stdout.is_empty(), "{line}: {}", output.stderr);
    }
}

#[test]
fn command_lines_keep_their_exit_codes_fields_and_files() {
    let transcript = sample(&format!("{SAMPLES}/results.txt"));
    let calls: Vec<&str> = transcript.split("$ raftarium").skip(1).collect();
    assert!(!calls.is_empty());
    let problem = |call: &&str| repeat(call).err().map(|error| format!("raftarium{}: {error}", first_line(call)));
    let problems: Vec<String> = calls.iter().filter_map(problem).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

fn first_line(call: &str) -> &str {
    call.lines().next().unwrap_or_default()
}

/// Repeats one call of the transcript, and returns the first difference.
fn repeat(call: &str) -> Result<(), String> {
    let [corrected, wrong, right] = CORRECTED;
    let call = &if first_line(call) == corrected { call.replace(wrong, right) } else { call.to_owned() };

    let folder = Folder::new("released");
    copy(&here().join("..").join(SAMPLES).join("inputs"), &folder);
    let inputs = files(&folder, "");
    let (line, stdin) = match first_line(call).split_once(" < ") {
        Some((line, file)) => (line, fs::read(folder.join(file)).expect(file)),
        None => (first_line(call), Vec::new()),
    };
    let words = shlex::split(line).expect("all quotes end");
    let output = raftarium_with(&folder, &words.iter().map(String::as_str).collect::<Vec<_>>(), &stdin);

    let recorded = |start: &'static str| call.lines().skip(1).filter_map(move |line| line.strip_prefix(start));
    let code = recorded("exit ").next().and_then(|code| code.parse().ok()).expect("an exit code");
    if output.code != Some(code) {
        return Err(format!("the exit code is {:?}, and was {code}. {}", output.code, output.stderr));
    }
    let written = &files(&folder, "") - &inputs;
    let matches = |pattern: &str, file: &str| {
        pattern.split_once('*').map_or(file == pattern, |(start, end)| file.starts_with(start) && file.ends_with(end))
    };
    if let Some(missing) = recorded("wrote ").find(|pattern| !written.iter().any(|file| matches(pattern, file))) {
        return Err(format!("{missing} is not among {written:?}"));
    }
    let objects: Vec<Value> = recorded("json ").map(|text| serde_json::from_str(text).expect("JSON")).collect();
    if !objects.is_empty() {
        return compare("", &objects.into(), &output.objects().into());
    }
    if recorded("text").next().is_some() == output.stdout.is_empty() {
        return Err(format!("the standard output is {:?}", output.stdout));
    }
    Ok(())
}

/// Returns the paths of all files in a folder, each after `start`.
fn files(folder: &Path, start: &str) -> BTreeSet<String> {
    let entries = fs::read_dir(folder).expect("our folder").map(|entry| entry.expect("readable"));
    let own = |entry: fs::DirEntry| {
        let name = format!("{start}{}", entry.file_name().display());
        if entry.path().is_dir() { files(&entry.path(), &format!("{name}/")) } else { [name].into() }
    };
    entries.flat_map(own).collect()
}

/// Checks that `now` has all fields of `then`, with the same types. `name` is the name of both.
fn compare(name: &str, then: &Value, now: &Value) -> Result<(), String> {
    let differs = || Err(format!("`{name}` is {now}, and was {then}"));
    match (then, now) {
        _ if SAME_VALUE.split(' ').any(|same| same == name) && then != now => differs(),
        (Value::Object(_), Value::Object(_)) if name == PROSE => Ok(()),
        (Value::Object(then), Value::Object(now)) => then.iter().try_for_each(|(name, value)| {
            compare(name, value, now.get(name).ok_or_else(|| format!("`{name}` is missing"))?)
        }),
        // Each old item needs a new one of the same shape.
        (Value::Array(then), Value::Array(now)) => then.iter().try_for_each(|old| {
            now.iter().map(|new| compare(name, old, new)).reduce(Result::or).unwrap_or_else(differs)
        }),
        (Value::Null, _) => Ok(()),
        _ if std::mem::discriminant(then) == std::mem::discriminant(now) => Ok(()),
        _ => differs(),
    }
}

#[test]
fn the_comparison_allows_only_new_fields_and_new_values() {
    let then = serde_json::json!({ "type": "a", "rows": [{ "text": "b", "count": 1 }] });
    for (now, is_allowed) in [
        (r#"{ "type": "a", "rows": [{ "text": "c", "count": 2, "new": 3 }], "more": 4 }"#, true),
        (r#"{ "type": "z", "rows": [{ "text": "b", "count": 1 }] }"#, false),
        (r#"{ "type": "a", "rows": [{ "text": "b" }] }"#, false),
        (r#"{ "type": "a", "rows": [{ "text": "b", "count": "1" }] }"#, false),
        (r#"{ "type": "a", "rows": [] }"#, false),
    ] {
        assert_eq!(compare("", &then, &serde_json::from_str(now).expect("JSON")).is_ok(), is_allowed, "{now}");
    }
}

//! Recordings of other implementations. `RAFTARIUM_RECORDINGS` names a folder with the folders `clean` and `broken`. The
//! name of a broken recording ends with its rule.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::sync::Once;

use raftarium_kit::{Random, skip};
use raftarium_observe::check::{Recording, Rule};
use serde_json::Value;

fn files(kind: &str) -> BTreeMap<String, String> {
    let own = PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/recordings"));
    let other = std::env::var_os("RAFTARIUM_RECORDINGS").map(PathBuf::from);
    if other.is_none() {
        static ONCE: Once = Once::new();
        ONCE.call_once(|| skip("the recordings in another folder", "RAFTARIUM_RECORDINGS is not set"));
    }
    let folders = [own].into_iter().chain(other);
    let paths = folders
        .flat_map(|folder| fs::read_dir(folder.join(kind)).expect("a folder"))
        .map(|it| it.expect("a file").path());
    paths
        .map(|path| {
            (path.file_stem().expect("a name").display().to_string(), fs::read_to_string(&path).expect("a text"))
        })
        .collect()
}

fn broken(text: &str) -> Vec<Rule> {
    let tests = Recording::read(text).expect("a recording").tests;
    tests.iter().for_each(|test| test.scenes(|scene| assert!(test.lines().contains(&scene.line))));
    tests.iter().filter_map(|test| Some(test.check().broken?.rule)).collect()
}

#[test]
fn clean_recordings_and_their_parts_break_no_rule() {
    for (name, text) in files("clean") {
        let lines: Vec<_> = text.lines().collect();
        assert_eq!(broken(&text), [], "{name}");
        for cut in (3..lines.len() - 2).step_by(lines.len() / 40 + 1) {
            assert_eq!(broken(&lines[..cut].join("\n")), [], "{name} up to line {cut}");
            assert_eq!(broken(&lines[cut..].join("\n")), [], "{name} after line {cut}");
        }
    }
}

#[test]
fn broken_recordings_break_exactly_their_rule() {
    for (name, text) in files("broken") {
        let rules = broken(&text);
        let is_named = |rule: &Rule| name.ends_with(&rule.name().to_lowercase().replace(' ', "-"));
        assert!(!rules.is_empty() && rules.iter().all(is_named), "{name}: {rules:?}");
    }
}

/// Collects the JSON pointers of all single values, without times and the fields of the logger.
fn fields(value: &Value, path: &str, all: &mut Vec<String>) {
    match value {
        Value::Object(object) => object.iter().for_each(|(key, value)| fields(value, &format!("{path}/{key}"), all)),
        Value::Array(list) => {
            list.iter().zip(0..).for_each(|(value, key)| fields(value, &format!("{path}/{key}"), all))
        }
        Value::Null => {}
        _ if ["/event/", "/args/", "/reply/", "/state/", "/to"].iter().any(|start| path.starts_with(start)) => {
            all.push(path.to_owned())
        }
        _ => {}
    }
}

/// Changes one field of one event `tries` times, and counts the unnoticed changes of each field. A number changes by 1 to 3.
/// A text gets a value that the field has in another line.
fn missed_changes(text: &str, seed: u64, tries: usize) -> BTreeMap<String, usize> {
    let values: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let mut random = Random::linear(seed);
    let mut below = |limit| random.index(limit);
    let (mut missed, mut done) = (BTreeMap::new(), 0);
    while done < tries {
        let (place, mut all) = (below(values.len()), Vec::new());
        fields(&values[place], "", &mut all);
        let Some(field) = all.get(below(all.len().max(1))) else { continue };
        let mut event = values[place].clone();
        let value = event.pointer_mut(field).expect("a field");
        let step = [-3, -2, -1, 1, 2, 3][below(6)];
        let other = |number: i64| if number + step < 0 { number + step.abs() } else { number + step };
        *value = match &*value {
            Value::Bool(truth) => (!truth).into(),
            Value::Number(number) => other(number.as_i64().unwrap_or(0)).into(),
            Value::String(id) if id.parse::<i64>().is_ok() => other(id.parse().expect("a number")).to_string().into(),
            _ => {
                let others: Vec<_> =
                    values.iter().filter_map(|it| it.pointer(field)).filter(|it| *it != value).collect();
                let Some(&other) = others.get(below(others.len().max(1))) else { continue };
                other.clone()
            }
        };
        let (line, mut lines) = (event.to_string(), text.lines().collect::<Vec<_>>());
        lines[place] = &line;
        if broken(&lines.join("\n")).is_empty() {
            *missed.entry(field.clone()).or_default() += 1;
        }
        done += 1;
    }
    missed
}

/// Only the trace of etcd's own tracer repeats enough to show nearly all.
#[test]
fn changed_fields_are_noticed() {
    for (name, text) in files("clean") {
        let (usual, percent) = if name == "etcd-raft-example" { (300, 97) } else { (50, 10) };
        let seeds = raftarium_kit::seeds(1..1 + usual);
        let tries = seeds.clone().count();
        let missed = missed_changes(&text, seeds.start, tries);
        let noticed = tries - missed.values().sum::<usize>();
        println!("{name}: {noticed} of {tries} changes are noticed. Missed: {missed:?}");
        assert!(noticed * 100 >= tries * percent, "{name}");
    }
}

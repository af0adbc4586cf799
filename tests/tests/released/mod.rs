//! Everything that a release has stored still opens, whole. `tests/released/README.md` lists the samples.

mod cluster;
mod files;
mod flags;
mod formats;
mod recordings;
mod service;
mod services;

use std::fs;
use std::path::{Path, PathBuf};

use raftarium_kit::copy;
use serde_json::Value;

/// Returns the path of a sample.
pub(crate) fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("released").join(name)
}

/// Whether a name fits a pattern, in which a `*` stands for any part of a file's name.
fn fits(pattern: &str, name: &str) -> bool {
    let Some((start, end)) = pattern.split_once('*') else { return pattern == name };
    name.strip_prefix(start).and_then(|rest| rest.strip_suffix(end)).is_some_and(|part| !part.contains('/'))
}

/// Returns the names of the samples that fit a pattern such as `data/runs/*.json`. There must be at least one.
pub(crate) fn samples(pattern: &str) -> Vec<String> {
    let (folder, _) = pattern.rsplit_once('/').expect("a folder and a name");
    let entries = fs::read_dir(sample(folder)).unwrap_or_else(|error| panic!("{folder}: {error}"));
    let names = entries.map(|entry| format!("{folder}/{}", entry.expect("readable").file_name().display()));

    let mut names = Vec::from_iter(names.filter(|name| fits(pattern, name)));
    assert!(!names.is_empty(), "no sample fits {pattern}");
    names.sort();
    names
}

pub(crate) fn text(name: &str) -> String {
    fs::read_to_string(sample(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the path of a program of this workspace. Cargo builds a program only for the tests of its own package.
fn program(name: &str) -> PathBuf {
    let test = std::env::current_exe().expect("this program");
    let file = format!("{name}{}", std::env::consts::EXE_SUFFIX);

    // The depth of this program below `target/debug` depends on the version of cargo.
    let found = test.ancestors().map(|folder| folder.join(&file)).find(|program| program.is_file());
    found.unwrap_or_else(|| panic!("the program {file} is missing. Run `cargo xtask test --only native`"))
}

/// Asserts that `now` has all of `then`, with the same values. It may have more fields.
fn assert_whole(at: &str, then: &Value, now: &Value) {
    match (then, now) {
        (Value::Object(then), Value::Object(now)) => {
            for (name, value) in then {
                let other = now.get(name).unwrap_or_else(|| panic!("{at}.{name} is missing, and was {value}"));
                assert_whole(&format!("{at}.{name}"), value, other);
            }
        }
        (Value::Array(then), Value::Array(now)) => {
            assert_eq!(then.len(), now.len(), "{at}: another length");
            for (place, (value, other)) in then.iter().zip(now).enumerate() {
                assert_whole(&format!("{at}[{place}]"), value, other);
            }
        }
        (Value::Number(then), Value::Number(now)) if then.as_f64() == now.as_f64() && then.as_u64() == now.as_u64() => {
        }
        _ => assert_eq!(then, now, "{at}"),
    }
}

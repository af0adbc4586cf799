//! Everything that a release has stored still opens, whole. `tests/released/README.md` lists the samples.

mod cluster;
mod files;
mod flags;
mod formats;
mod recordings;
mod service;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use raftarium_kit::copy;
use serde_json::Value;

/// Returns the path of a sample.
fn sample(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("released").join(name)
}

fn text(name: &str) -> String {
    fs::read_to_string(sample(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the path of a program of this workspace, which may have to be compiled first. Cargo builds the programs for
/// their own tests. `cargo build` would choose other features, and compile the simulator again.
fn program(name: &str) -> PathBuf {
    static FOLDER: OnceLock<PathBuf> = OnceLock::new();
    let folder = FOLDER.get_or_init(|| {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args([
            "test",
            "--no-run",
            "--quiet",
            "--workspace",
            "--test",
            "cli",
            "--test",
            "host",
            "--test",
            "chaos",
        ]);
        assert!(cargo.status().expect("cargo runs").success(), "the programs do not compile");
        let test = std::env::current_exe().expect("this program");
        test.ancestors().nth(2).expect("target/debug/deps/this").to_owned()
    });
    folder.join(name).with_extension(std::env::consts::EXE_EXTENSION)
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

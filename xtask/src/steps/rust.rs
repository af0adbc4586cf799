//! The steps that cargo runs.
//!
//! Lints and formatting fail a step only in CI, which names its compiler. A user's newer compiler has more lints.
//!
//! The native tests need two builds of our libraries. The quick tests share the unoptimized build of `cargo test`,
//! because `tests/features` gives each selection of packages the same features. The slow tests share an optimized build.

use std::process::Command;

use super::step::Part;
use super::tally::skip;
use crate::error::Result;
use crate::tools::{BARE, Tools, WASM};
use crate::{process, workspace};

/// Selects the core alone. In the whole workspace, the simulator enables all of the core's features.
const CORE_ALONE: &str = "--package raftarium-core --lib";
/// Selects the service crate alone, as its users get it.
const SERVICE_ALONE: &str = "--package raftarium";
/// The service crate must also compile for Windows and macOS.
const OTHER_SYSTEMS: [&str; 2] = ["x86_64-pc-windows-gnu", "aarch64-apple-darwin"];
/// Adds the code for certificates. Its library takes long to build, so the quick tests go without it.
const CERTIFICATES: &str = "--features raftarium-tests/rustls";
/// Selects all code for wasm: the page, the parts of the npm package, and the examples of the benchmarks.
const WEB: &str = "--package raftarium-ui --package raftarium-js --package raftarium-node-js \
                   --package raftarium-explain-js --package raftarium-check-js \
                   --package raftarium-bench --package raftarium-bench-world --lib --bin raftarium-ui --examples";
/// The packages that plain `cargo test` selects.
pub(super) const PUBLISHED: &str = "raftarium raftarium-cli raftarium-core raftarium-crdt raftarium-flight raftarium-observe \
                         raftarium-ops raftarium-secure raftarium-sim";
/// Optimizes our libraries. Third-party crates keep their settings.
const OPTIMIZED: &str = "--config .cargo/optimized.toml";
/// Selects the tests with `#[ignore]`, except the measurements.
const SLOW_TESTS: &str = "-- --ignored --skip by_hand_";

/// Runs a cargo command, and shows its warnings in the terminal. The log of a step appears only after a failure.
fn show_warnings(mut command: Command) -> Result<()> {
    process::output(command.arg("--quiet")).map(drop)
}

pub(super) fn format() -> Result<()> {
    let result = process::run(&mut cargo("fmt --all --check"));
    if result.is_ok() || workspace::is_ci() {
        return result;
    }
    skip("the differences of rustfmt in target/logs/fmt.log, because CI is not set");
    Ok(())
}

fn clippy(selection: &str) -> Result<()> {
    let mut command = cargo(&format!("clippy --keep-going {selection}"));
    if workspace::is_ci() { process::run(command.args(["--", "-D", "warnings"])) } else { show_warnings(command) }
}

pub(super) fn lint(part: Part, tools: &Tools) -> Result<()> {
    let selections = match part {
        Part::Quick => ["--workspace --all-targets", CORE_ALONE].map(str::to_owned).into(),
        Part::Slow => {
            tools.need_rust_target(WASM)?;
            let mut selections = vec![SERVICE_ALONE.to_owned(), format!("--workspace {CERTIFICATES} --test tls")];
            selections.push(format!("--target {WASM} {WEB}"));
            let others = OTHER_SYSTEMS.into_iter().filter(|target| has_library(target, tools));
            selections.extend(others.map(|target| format!("--target {target} {SERVICE_ALONE}")));
            selections
        }
    };

    let results = Vec::from_iter(selections.iter().map(|selection| clippy(selection)));
    results.into_iter().collect()
}

/// Whether rustup has the standard library for this target, or can get it.
fn has_library(target: &str, tools: &Tools) -> bool {
    let found = tools.need_rust_target(target);
    found.inspect_err(|_| skip(&format!("the target {target}, because rustup could not install it"))).is_ok()
}

/// Runs plain `cargo test`, as the README tells.
pub(super) fn test_published_crates() -> Result<()> {
    process::run(&mut cargo("test --no-fail-fast"))
}

/// Tests the packages that `cargo test` leaves out.
pub(super) fn test_other_packages() -> Result<()> {
    // The tests of released data call `raftarium`.
    process::run_all([build_program(Part::Quick), other_packages("--no-fail-fast")])
}

/// Returns `cargo test` with these words for all unpublished packages.
pub(crate) fn other_packages(words: &str) -> Command {
    cargo(&format!("test {} {words}", unpublished()))
}

/// Returns the words that select the unpublished packages.
fn unpublished() -> String {
    format!("--workspace --exclude {}", PUBLISHED.replace(' ', " --exclude "))
}

/// Returns `cargo test` with these words for the build of the slow tests.
fn optimized(words: &str) -> Command {
    cargo(&format!("test --no-fail-fast {OPTIMIZED} {CERTIFICATES} {words}"))
}

/// Returns a command that builds `raftarium` as the native tests do. After these tests, it compiles nothing.
pub(super) fn build_program(part: Part) -> Command {
    match part {
        Part::Quick => cargo("test --test commands --no-run --quiet"),
        Part::Slow => optimized("--workspace --test commands --no-run --quiet"),
    }
}

/// Runs the tests with `#[ignore = "slow"]`, and those with certificates.
pub(super) fn slow_tests() -> Result<()> {
    process::run_all([
        optimized(&format!("--workspace --tests {SLOW_TESTS}")),
        optimized("--workspace --test tls"),
        optimized("--workspace --tests net::tls"),
        optimized("--package raftarium-tests --doc certificates"),
    ])
}

pub(super) fn documentation() -> Result<()> {
    let mut command = cargo("doc --workspace --no-deps --keep-going");
    if workspace::is_ci() { process::run(command.env("RUSTDOCFLAGS", "-D warnings")) } else { show_warnings(command) }
}

/// Checks that the libraries build for a target without `std`: `core` with and without `serde`, and `sim` with all
/// features of `core`.
pub(super) fn no_std(tools: &Tools) -> Result<()> {
    if workspace::is_ci() {
        tools.need_rust_target(BARE)?;
    } else if !has_library(BARE, tools) {
        return Ok(());
    }

    // The libraries of one selection need the same features of the core.
    let selections = [
        "--package raftarium-crdt --package raftarium-ops --package raftarium-secure",
        "--package raftarium-flight",
        "--package raftarium-sim",
    ];
    process::run_all(selections.map(|selection| cargo(&format!("check --lib --target {BARE} {selection}"))))
}

/// Checks the libraries and programs with the `rust-version` of the manifest.
pub(super) fn oldest(tools: &Tools) -> Result<()> {
    let version = workspace::pinned("Cargo.toml", "rust-version")?;
    let Some(mut cargo) = tools.oldest_cargo(&version) else {
        skip(&format!("Rust {version}, because rustup could not install it"));
        return Ok(());
    };
    // In a shared folder, each compiler would replace the results of the other.
    cargo.args(["check", "--workspace", "--locked", "--keep-going", "--target-dir"]);
    process::run(cargo.arg(workspace::build_folder().join("msrv")))
}

pub(super) fn peers(tools: &Tools) -> Result<()> {
    let mut check = cargo("check --locked --keep-going --manifest-path bench/peers/Cargo.toml");
    if tools.has_libclang() {
        // With a folder for the library, the bindings don't compile RocksDB. A check links nothing.
        check.arg("--workspace").env("ROCKSDB_LIB_DIR", "/usr/lib");
    } else {
        skip("the service on openraft, because libclang is missing. On Debian: `sudo apt-get install libclang-dev`");
    }
    process::run(check.arg("--target-dir").arg(workspace::build_folder().join("peers")))
}

/// Returns a command for cargo with these words.
pub(crate) fn cargo(words: &str) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(words.split_whitespace());
    cargo
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// Returns the features of each crate that this selection needs on Linux, by the crate's name and version.
    fn features(selection: &str) -> BTreeMap<String, String> {
        let options = "--target x86_64-unknown-linux-gnu --prefix none --format {p}|{f}";
        let tree =
            process::output(cargo(&format!("tree {options} {selection}")).current_dir(workspace::root())).unwrap();

        let crates = tree.lines().filter_map(|line| line.trim_end_matches(" (*)").split_once('|'));
        crates.map(|(name, features)| (name.to_owned(), features.to_owned())).collect()
    }

    #[test]
    fn the_usual_selections_of_packages_share_one_build_of_the_libraries() {
        let libraries = features("--edges no-dev");
        let all = features("--workspace");
        assert!(libraries.keys().any(|name| name.starts_with("raftarium-sim ")));

        for selection in
            ["", &unpublished(), "-p raftarium", "-p raftarium-observe", "-p raftarium-sim", "-p raftarium-ui"]
        {
            for (name, found) in features(selection).iter().filter(|(name, _)| libraries.contains_key(*name)) {
                let remedy = "Add the missing features to tests/features/Cargo.toml";
                assert_eq!(found, &all[name], "`cargo test {selection}` compiles {name} again. {remedy}");
            }
        }
    }
}

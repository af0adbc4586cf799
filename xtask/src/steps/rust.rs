//! The steps that cargo runs.
//!
//! Lints and formatting fail a step only in CI, which names its compiler. A user's newer compiler has more lints.
//!
//! Cargo joins the features of all selected packages, so another selection can compile every library again. The tests
//! use three selections, and two builds of the core, the simulator and the readers of logs:
//!
//! | selection | libraries | tests |
//! |---|---|---|
//! | the published crates, as in `cargo test` | unoptimized | their own |
//! | all other packages | optimized | their own |
//! | the workspace | the same optimized ones | the slow ones in [`LONG_PROGRAMS`] |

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
/// Selects the tests with certificates. Their library takes long to build, so the other tests go without it.
const CERTIFICATES: &str = "--features raftarium/rustls --test tls";
/// Selects the programs that use the core of a release, again without its features.
const RELEASED_CORE: &str = "--package raftarium-released-api --no-default-features";
/// Selects all code for wasm: the page, the parts of the npm package, and the examples of the benchmarks.
const WEB: &str = "--package raftarium-ui --package raftarium-js --package raftarium-node-js \
                   --package raftarium-explain-js --package raftarium-check-js \
                   --package raftarium-bench --package raftarium-bench-world --lib --bin raftarium-ui --examples";
/// The packages that plain `cargo test` selects.
const PUBLISHED: &str = "raftarium raftarium-cli raftarium-core raftarium-crdt raftarium-flight raftarium-observe \
                         raftarium-ops raftarium-secure raftarium-sim";
/// Optimizes our libraries. Third-party crates keep their settings.
const OPTIMIZED: &str = "--config .cargo/optimized.toml";
/// Selects the tests with `#[ignore]`, except the measurements.
const SLOW_TESTS: &str = "-- --ignored --skip by_hand_";
/// The test programs of the published crates whose slow tests repay an optimized build. Those of the core and
/// of the service crate take longer to optimize than to run with the seeds of CI.
const LONG_PROGRAMS: [&str; 5] = ["commands", "explain", "linearizability", "orders", "worlds"];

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
        Part::Default => ["--workspace --all-targets", CORE_ALONE, RELEASED_CORE].map(str::to_owned).into(),
        Part::Slow => {
            tools.need_rust_target(WASM)?;
            let mut selections = vec![SERVICE_ALONE.to_owned(), format!("--workspace {CERTIFICATES}")];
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
    // The tests of released data call `raftarium`. After `cargo test`, this compiles nothing.
    let program = cargo("test --no-run --quiet --test commands");
    process::run_all([program, other_packages("--no-fail-fast")])
}

/// Returns `cargo test` with these words for all unpublished packages, with optimized libraries.
pub(super) fn other_packages(words: &str) -> Command {
    let excluded = Vec::from_iter(PUBLISHED.split(' ').map(|name| format!("--exclude {name}"))).join(" ");
    cargo(&format!("test {OPTIMIZED} --workspace {excluded} {words}"))
}

/// Returns `cargo test` with these words for the build of [`LONG_PROGRAMS`].
fn long_programs(words: &str) -> Command {
    cargo(&format!("test {OPTIMIZED} --workspace {words}"))
}

/// Runs the tests with `#[ignore = "slow"]`, and those with certificates.
pub(super) fn slow_tests() -> Result<()> {
    let built = process::output(&mut cargo("test --no-run --quiet --message-format json-render-diagnostics"))?;
    let short_programs = Vec::from_iter(test_programs(&built).filter(|name| !LONG_PROGRAMS.contains(name)));

    let test = |which: &str| cargo(&format!("test --no-fail-fast {which}"));
    process::run_all([
        test(&format!("--lib --bins {} {SLOW_TESTS}", programs(&short_programs))),
        other_packages(&format!("--no-fail-fast --tests {SLOW_TESTS}")),
        long_programs(&format!("--no-fail-fast {} {SLOW_TESTS}", programs(&LONG_PROGRAMS))),
        test(CERTIFICATES),
        test(&format!("{CERTIFICATES} --lib net::tls")),
        other_packages("--features raftarium-tests/rustls --doc certificates"),
    ])
}

/// Returns the names of the programs for integration tests, from the JSON messages of a build.
fn test_programs(messages: &str) -> impl Iterator<Item = &str> {
    messages.lines().filter_map(|message| {
        let (_, target) = message.split_once(r#""target":{"kind":["test"]"#)?;
        target.split_once(r#""name":""#)?.1.split('"').next()
    })
}

/// Returns the words that select these test programs.
fn programs(names: &[&str]) -> String {
    format!("--test {}", names.join(" --test "))
}

/// Runs as many seeds as time allows, from a range that was checked before. Findings go to `target/found`.
pub(super) fn swarm() -> Result<()> {
    // The program of the slow tests has optimized libraries and debug assertions. Another selection would build it anew.
    process::run(&mut long_programs("--test commands --no-run --quiet"))?;
    let mut raftarium = Command::new(workspace::build_folder().join("debug/raftarium"));
    process::run(raftarium.args("fuzz --seeds 0..60000 --time 60s --budget 90s --out target/found".split(' ')))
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

    let packages = ["core", "core --features serde", "crdt", "flight", "ops", "secure", "sim"];
    process::run_all(packages.map(|name| cargo(&format!("check --lib --target {BARE} --package raftarium-{name}"))))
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
pub(super) fn cargo(words: &str) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(words.split(' '));
    cargo
}

//! The steps that cargo runs.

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
const CERTIFICATES: &str = "--workspace --features raftarium/rustls --test tls";
/// Selects the programs that use the core of a release, again without its features.
const RELEASED_CORE: &str = "--package raftarium-released-api --no-default-features";
/// Selects the page and the parts of the npm package.
const WEB: &str = "--package raftarium-ui --package raftarium-js --package raftarium-node-js \
                   --package raftarium-explain-js --package raftarium-check-js";
/// Selects the benchmarks that run in wasm.
const WASM_BENCHMARKS: &str = "--package raftarium-bench --package raftarium-bench-world --examples";
/// Selects the tests with `#[ignore]`, except the measurements and [`SLOW_WORLDS`].
const SLOW_TESTS: &str = "--tests -- --ignored --skip by_hand_ --skip long_lives::";
/// Selects the slow tests of simulated services. Only they repay the time that it takes to optimize the service crate.
const SLOW_WORLDS: &str = "--config profile.dev.package.raftarium.opt-level=2 \
                           --config profile.dev.package.raftarium.codegen-units=1 --test world -- --ignored long_lives::";

pub(super) fn format() -> Result<()> {
    process::run(&mut cargo("fmt --all --check"))
}

pub(super) fn lint(part: Part, tools: &Tools) -> Result<()> {
    let clippy = |which: &str| cargo(&format!("clippy --keep-going {which} -- -D warnings"));
    let for_wasm = |which| clippy(&format!("--target {WASM} {which}"));
    tools.need_rust_targets()?;
    match part {
        Part::Default => {
            process::run_all([clippy("--workspace --all-targets"), clippy(CORE_ALONE), clippy(RELEASED_CORE)])
        }
        Part::Slow => {
            let others = OTHER_SYSTEMS.into_iter().filter(|target| has_library(target));
            let others = others.map(|target| clippy(&format!("--target {target} {SERVICE_ALONE}")));
            process::run_all(
                [clippy(SERVICE_ALONE), clippy(CERTIFICATES), for_wasm(WEB), for_wasm(WASM_BENCHMARKS)]
                    .into_iter()
                    .chain(others),
            )
        }
    }
}

/// Whether rustup has the standard library for this target, or can get it.
fn has_library(target: &str) -> bool {
    let added = process::output(Command::new("rustup").args(["target", "add", target]));
    added.inspect_err(|_| skip(&format!("the service crate for {target}, because rustup could not install it"))).is_ok()
}

/// Runs plain `cargo test`, as the README tells.
pub(super) fn test_published_crates() -> Result<()> {
    process::run(&mut cargo("test --no-fail-fast"))
}

/// Tests the packages that `cargo test` leaves out.
pub(super) fn test_other_packages() -> Result<()> {
    let published = ["-core", "-crdt", "-flight", "", "-observe", "-ops", "-secure", "-sim", "-cli"];
    let excluded = published.map(|name| format!("--exclude=raftarium{name}"));
    process::run(cargo("test --no-fail-fast --workspace").args(excluded))
}

/// Runs the tests with `#[ignore = "slow"]`, and those with certificates.
pub(super) fn slow_tests() -> Result<()> {
    let test = |which: &str| cargo(&format!("test --no-fail-fast {which}"));
    let slow = [SLOW_TESTS, SLOW_WORLDS].map(|which| test(&format!("--workspace {which}")));
    let certificates = [test(CERTIFICATES), test(&format!("{CERTIFICATES} --lib net::tls"))];
    process::run_all(slow.into_iter().chain(certificates))
}

/// Runs as many seeds as time allows, from a range that was checked before. Findings go to `target/found`.
pub(super) fn swarm() -> Result<()> {
    // The program of the native tests has optimized packages and debug assertions. Another selection would build it anew.
    process::run(&mut cargo("test --workspace --no-run --quiet"))?;
    let mut raftarium = Command::new(workspace::build_folder().join("debug/raftarium"));
    process::run(raftarium.args("fuzz --seeds 0..60000 --time 60s --budget 90s --out target/found".split(' ')))
}

pub(super) fn documentation() -> Result<()> {
    process::run(cargo("doc --workspace --no-deps --keep-going").env("RUSTDOCFLAGS", "-D warnings"))
}

/// Checks that the libraries build for a target without `std`: `core` with and without `serde`, and `sim` with all
/// features of `core`.
pub(super) fn no_std(tools: &Tools) -> Result<()> {
    tools.need_rust_targets()?;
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
    if tools.try_libclang() {
        // With a folder for the library, the bindings don't compile RocksDB. A check links nothing.
        check.arg("--workspace").env("ROCKSDB_LIB_DIR", "/usr/lib");
    } else {
        skip("the service on openraft, because libclang is missing");
    }
    process::run(check.arg("--target-dir").arg(workspace::build_folder().join("peers")))
}

/// Returns a command for cargo with these words.
pub(super) fn cargo(words: &str) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(words.split(' '));
    cargo
}

//! `cargo xtask bench`: the benchmarks of `docs/reference/benchmarks.md`.
//!
//! Each benchmark builds its programs, has [`runner`] run them in turns, and returns a [`table::Table`].

mod package;
mod race;
mod runner;
mod services;
mod table;
mod worlds;

use std::env::consts::EXE_SUFFIX;
use std::num::NonZeroU32;
use std::path::PathBuf;
use std::process::Command;

use crate::error::Result;
use crate::tools::{Tools, WASM};
use crate::workspace::Profile;
use crate::{process, workspace};

/// The workspace of the other Raft libraries.
pub(crate) const PEERS: &str = "bench/peers/Cargo.toml";

/// The options of `bench`.
#[derive(Debug, clap::Args)]
pub(crate) struct Options {
    /// Run only this benchmark
    #[arg(long, value_name = "BENCHMARK")]
    only: Option<Benchmark>,
    /// Leave out the other Raft libraries
    #[arg(long)]
    ours: bool,
    /// The number of rounds [default: 7, or 1 with --quick]
    #[arg(long, value_name = "N")]
    rounds: Option<NonZeroU32>,
    /// Run one short round
    #[arg(long)]
    quick: bool,
    /// Compare the npm package with another build of it, which is unpacked in this folder
    #[arg(long, value_name = "FOLDER")]
    against: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Benchmark {
    /// The protocol alone, compared with other Raft libraries
    Race,
    /// The speed of the simulator, native and in wasm
    Worlds,
    /// The calls of the npm package, in short and long runs
    Package,
    /// Complete services over the network. Leaves out the libraries that are not installed
    Services,
}

impl Options {
    fn rounds(&self) -> u32 {
        self.rounds.map_or(if self.quick { 1 } else { 7 }, NonZeroU32::get)
    }

    /// Returns the duration of one measurement of the race, in milliseconds. The other benchmarks take multiples.
    fn millis(&self) -> u32 {
        if self.quick { 50 } else { 250 }
    }
}

/// Builds and runs the benchmarks, and prints their tables.
///
/// # Errors
///
/// If a program cannot be built, fails, or prints no valid result. A missed goal is not an error.
pub(crate) fn run(options: &Options) -> Result<()> {
    for benchmark in [Benchmark::Race, Benchmark::Worlds, Benchmark::Package, Benchmark::Services] {
        if options.only.is_none_or(|only| only == benchmark) {
            let table = match benchmark {
                Benchmark::Race => race::measure(options),
                Benchmark::Worlds => worlds::measure(options),
                Benchmark::Package => package::measure(options),
                Benchmark::Services => services::measure(options),
            }?;
            print!("\n{table}");
        }
    }
    Ok(())
}

/// Adds the arguments of a release build to `cargo`, and runs it.
fn build(cargo: &mut Command, arguments: &[&str]) -> Result<()> {
    cargo.args(["build", "--quiet", "--profile", "bench", "--locked"]).args(arguments);
    process::run(cargo.arg("--target-dir").arg(workspace::build_folder()))
}

/// Builds the native programs of `package`, and its `example` for wasm.
fn build_native_and_wasm(package: &str, example: &str) -> Result<()> {
    build(&mut Command::new("cargo"), &["--package", package])?;
    let tools = Tools::open()?;
    tools.need_node()?;
    tools.need_rust_target(WASM)?;
    let mut cargo = tools.wasm_command("cargo", Profile::Release)?;
    build(&mut cargo, &["--package", package, "--example", example, "--target", WASM])
}

/// Returns the file of a native program after its build.
fn program(name: &str) -> PathBuf {
    workspace::build_folder().join(format!("release/{name}{EXE_SUFFIX}"))
}

/// Returns a command that runs `script` in Node, with the wasm file of an example.
fn in_node(script: &str, wasm: &str) -> Command {
    let mut node = Command::new("node");
    node.arg(script).arg(workspace::build_folder().join(WASM).join("release/examples").join(wasm));
    node
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;

    #[derive(Parser)]
    struct Bench {
        #[command(flatten)]
        options: Options,
    }

    #[test]
    fn the_options_set_the_rounds_and_their_length() {
        for (line, expected) in [
            ("bench --only worlds --ours", Some((7, 250))),
            ("bench --rounds 3", Some((3, 250))),
            ("bench --quick", Some((1, 50))),
            ("bench --quick --rounds 3", Some((3, 50))),
            ("bench --only sprint", None),
            ("bench --rounds 0", None),
            ("bench --rounds many", None),
        ] {
            let options = Bench::try_parse_from(line.split(' ')).ok().map(|bench| bench.options);
            assert_eq!(options.map(|options| (options.rounds(), options.millis())), expected, "{line}");
        }
    }
}

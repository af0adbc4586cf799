//! `cargo xtask …`: the commands of the README.
//!
//! Every command first installs missing tools (see [`tools`]), and prints its progress and expected duration. The exit
//! code is 0 for success, 1 for failure and 2 for an invalid command line.
#![allow(
    clippy::disallowed_types,
    reason = "waiting for programs takes wall time; nothing here is part of a run that is replayed"
)]

mod bench;
mod cli;
mod error;
mod fresh;
mod generate;
mod log;
mod look;
mod npm;
mod process;
mod say;
mod site;
mod steps;
mod tools;
mod workspace;

use std::process::ExitCode;

use clap::{CommandFactory, Parser};
use cli::{Command, CommandLine};
use error::{Error, Result};

fn main() -> ExitCode {
    match run(CommandLine::parse().command) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            say::error(&error);
            ExitCode::FAILURE
        }
    }
}

fn run(command: Option<Command>) -> Result<()> {
    workspace::enter()?;
    match command {
        None => CommandLine::command().print_help().map_err(Error::file("printing the help")),
        Some(Command::Serve(options)) => site::serve(&options),
        Some(Command::Build(options)) => site::build(&options),
        Some(Command::Test(options)) => steps::run(&options),
        Some(Command::Generate(options)) => generate::run(&options),
        Some(Command::Pack) => npm::print_tarball(),
        Some(Command::Bench(options)) => bench::run(&options),
        Some(Command::Measure(options)) => look::measure(&options),
        Some(Command::Screenshots(options)) => look::screenshots(&options),
        Some(Command::Animation(page)) => look::animation(&page),
        Some(Command::Outages(options)) => {
            let mut cargo = std::process::Command::new("cargo");
            process::become_program(cargo.args(["run", "--package", "raftarium-outages", "--"]).args(options.arguments))
        }
    }
}

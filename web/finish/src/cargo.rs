//! Runs Cargo in the repository.

use std::process::{Command, ExitStatus, Stdio};
use std::{env, io};

use crate::files::repository;

/// Runs Cargo, and shows its progress.
pub(crate) fn run(arguments: &[&str]) -> io::Result<()> {
    check(arguments, command(arguments).status()?)
}

/// Runs Cargo, and returns what it prints.
pub(crate) fn output(arguments: &[&str]) -> io::Result<String> {
    let output = command(arguments).arg("--quiet").stderr(Stdio::inherit()).output()?;
    check(arguments, output.status)?;
    String::from_utf8(output.stdout).map_err(io::Error::other)
}

fn command(arguments: &[&str]) -> Command {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(arguments).current_dir(repository());
    cargo
}

fn check(arguments: &[&str], status: ExitStatus) -> io::Result<()> {
    if status.success() {
        return Ok(());
    }
    Err(io::Error::other(format!("`cargo {}` has ended with {status}", arguments.join(" "))))
}

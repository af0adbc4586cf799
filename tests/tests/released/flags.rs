//! The programs accept every released command, option and name.

use std::process::Command;

use super::{program, text};

#[test]
fn the_programs_accept_all_released_arguments() {
    let lines = text("interfaces/commands.txt");
    // xtask tests its own lines.
    let refused: Vec<_> = lines.lines().filter(|line| !line.starts_with("cargo xtask")).filter_map(refusal).collect();
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

/// Returns the error for a command line. With `--help` at its end, `raftarium` reads all arguments, but does no work.
fn refusal(line: &str) -> Option<String> {
    let (name, arguments) = line.split_once(' ').expect("a program and its arguments");
    let mut command = Command::new(program(name));
    command.args(arguments.split(' ')).args((name == "raftarium").then_some("--help"));
    let output = command.output().expect("the program starts");
    let error = String::from_utf8_lossy(&output.stderr);
    (!output.status.success() || output.stdout.is_empty()).then(|| format!("{line}: {error}"))
}

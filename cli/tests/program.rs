//! Calls the built program as people and scripts do.

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::{fs, thread};

use raftarium_kit::Process;
use serde_json::Value;

/// An ended program.
pub(crate) struct Ended {
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Ended {
    pub(crate) fn new(output: Output) -> Self {
        let text = |bytes| String::from_utf8(bytes).expect("text");
        Self { code: output.status.code(), stdout: text(output.stdout), stderr: text(output.stderr) }
    }

    /// Runs a program without input.
    pub(crate) fn of(command: &mut Command) -> Self {
        Self::new(raftarium_kit::output(command))
    }

    /// Parses the JSON output, which has one object per line.
    pub(crate) fn objects(&self) -> Vec<Value> {
        self.stdout.lines().map(|line| serde_json::from_str(line).expect("one object a line")).collect()
    }

    /// Returns both outputs.
    pub(crate) fn text(&self) -> String {
        format!("{}{}", self.stdout, self.stderr)
    }
}

/// Returns the program, which starts in `folder`. The user's settings don't reach it.
pub(crate) fn command(folder: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftarium"));
    // With `CI`, even a dumb terminal gets colours.
    for variable in ["RAFTARIUM_PAGE", "CI", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "COLUMNS"] {
        command.env_remove(variable);
    }
    command.env("RAFTARIUM_ADDRESS", "").current_dir(folder).args(arguments);
    command
}

pub(crate) fn raftarium(folder: &Path, arguments: &[&str]) -> Ended {
    Ended::of(&mut command(folder, arguments))
}

/// Runs the program with `input` as its standard input.
pub(crate) fn raftarium_with(folder: &Path, arguments: &[&str], input: &[u8]) -> Ended {
    let mut command = command(folder, arguments);
    let mut process = Process::spawn(command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()));
    let mut stdin = process.stdin();
    thread::scope(|scope| {
        // A program that refuses its arguments reads no input.
        scope.spawn(move || stdin.write_all(input).is_ok());
        Ended::new(process.output())
    })
}

/// Returns the folder of this package, for commands that write no files.
pub(crate) fn here() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// Reads a file of this repository. Its lines end with LF, even if the checkout has CRLF.
pub(crate) fn sample(path: &str) -> String {
    fs::read_to_string(here().join("..").join(path)).expect(path).replace("\r\n", "\n")
}

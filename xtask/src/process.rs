//! Runs other programs.

use std::env;
use std::ffi::OsStr;
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use crate::error::{Error, Result};
use crate::{log, say};

/// After this time without output, the terminal names the program that a step waits for.
const SILENCE: Duration = Duration::from_secs(5 * 60);

/// Runs `command` to its end, and shows its output. During a step of the tests, the output goes to the step's log.
///
/// # Errors
///
/// [`Error::NotStarted`], or [`Error::Failed`] if the program does not succeed.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = if log::is_open() { run_logged(command) } else { command.status() };
    let status = status.map_err(not_started(command))?;
    check(shown(command), status)
}

/// Runs all `commands`, also after a failure, and returns the first error.
pub(crate) fn run_all(commands: impl IntoIterator<Item = Command>) -> Result<()> {
    let results: Vec<_> = commands.into_iter().map(|mut command| run(&mut command)).collect();
    results.into_iter().collect()
}

/// Runs `command` and returns its stdout. Shows its stderr.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::inherit()).output().map_err(not_started(command))?;
    check(shown(command), output.status)?;
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Returns the stdout of `command`, or `None` if it fails. Useful to ask a program for its version.
pub(crate) fn probe(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs `command`, and copies its output to the log of this thread.
///
/// Stdout and stderr share one pipe, so that their lines stay whole and in order.
fn run_logged(command: &mut Command) -> io::Result<ExitStatus> {
    let (reader, writer) = io::pipe()?;
    let child = command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer).spawn();
    // `command` holds writing ends of the pipe, which would keep it open.
    command.stdout(Stdio::null()).stderr(Stdio::null());
    let mut child = child?;
    let (sender, lines) = mpsc::channel();
    thread::spawn(move || BufReader::new(reader).split(b'\n').try_for_each(|line| sender.send(line)));
    copy_to_log(&lines, SILENCE, |last| {
        say::note(format_args!("`{}` is silent. Its last line: {}", shown(command), last.trim()));
    })?;
    child.wait()
}

/// Copies all lines. Calls `remind` with the last one after each `silence`.
fn copy_to_log(
    lines: &Receiver<io::Result<Vec<u8>>>,
    silence: Duration,
    mut remind: impl FnMut(&str),
) -> io::Result<()> {
    let mut last = String::new();
    loop {
        match lines.recv_timeout(silence) {
            Ok(line) => {
                last = String::from_utf8_lossy(&line?).into_owned();
                log::write(&last);
            }
            Err(RecvTimeoutError::Timeout) => remind(&last),
            Err(RecvTimeoutError::Disconnected) => return Ok(()),
        }
    }
}

/// Replaces this process with `command`, so that signals reach it directly. Where that is impossible, runs `command` to
/// its end.
pub(crate) fn become_program(command: &mut Command) -> Result<()> {
    #[cfg(unix)]
    {
        use std::os::unix::process::CommandExt;
        let source = command.exec();
        Err(not_started(command)(source))
    }
    #[cfg(not(unix))]
    run(command)
}

/// Returns the path of the program `name` on PATH.
pub(crate) fn find(name: &str) -> Option<PathBuf> {
    let file = match Path::new(name).extension() {
        Some(_) => name.to_owned(),
        None => format!("{name}{}", env::consts::EXE_SUFFIX),
    };
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(&file)).find(|path| is_executable(path))
}

/// The name of npm, which is a script on Windows.
pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

fn is_executable(path: &Path) -> bool {
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        path.metadata().is_ok_and(|data| data.is_file() && data.permissions().mode() & 0o111 != 0)
    }
    #[cfg(not(unix))]
    path.is_file()
}

fn check(program: String, status: ExitStatus) -> Result<()> {
    if status.success() {
        return Ok(());
    }
    Err(Error::Failed {
        program,
        ending: match status.code() {
            Some(code) => format!("ended with exit code {code}"),
            None => "was ended by a signal".to_owned(),
        },
    })
}

fn not_started(command: &Command) -> impl FnOnce(io::Error) -> Error + use<> {
    let program = shown(command);
    move |source| Error::NotStarted { program, source }
}

/// Returns the command line for messages. Shortens long ones.
fn shown(command: &Command) -> String {
    const WORDS_MAX: usize = 8;
    let words = || std::iter::once(command.get_program()).chain(command.get_args());
    let mut text: Vec<_> = words().take(WORDS_MAX).map(OsStr::to_string_lossy).collect();
    if words().count() > WORDS_MAX {
        text.push("…".into());
    }
    text.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_silent_program_is_reported_with_its_last_line() {
        let (sender, lines) = mpsc::channel();
        ["first", "test hangs"].into_iter().try_for_each(|line| sender.send(Ok(line.into()))).expect("it is open");
        let (mut program, mut reported) = (Some(sender), vec![]);
        let remind = |last: &str| {
            reported.push(last.to_owned());
            drop(program.take());
        };
        copy_to_log(&lines, Duration::ZERO, remind).expect("all lines are readable");
        assert_eq!(reported, ["test hangs"]);
    }
}

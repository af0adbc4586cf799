//! The parts of an operating system that only some tests need. Where one is missing, the test reports a skip.

use std::process::{Command, Stdio};
use std::sync::LazyLock;

use crate::skip;

/// Returns whether this is Unix, which has signals and `ulimit`. If not, reports that `what` is skipped.
#[must_use]
pub fn on_unix(what: &str) -> bool {
    if !cfg!(unix) {
        skip(what, "this system is not Unix");
    }
    cfg!(unix)
}

/// Returns whether the POSIX shell `sh` runs. If not, reports that `what` is skipped.
///
/// A shell on Windows doesn't count, because it has other paths than the test.
#[must_use]
pub fn has_shell(what: &str) -> bool {
    static RUNS: LazyLock<bool> =
        LazyLock::new(|| Command::new("sh").args(["-c", ":"]).stdin(Stdio::null()).status().is_ok());

    if !on_unix(what) {
        return false;
    }
    if !*RUNS {
        skip(what, "`sh` is not installed");
    }
    *RUNS
}

/// Raises this program's limit of open files. macOS begins with 256, which a few clusters in one process exceed.
#[cfg(unix)]
pub(crate) fn allow_many_files() {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

    /// macOS refuses more than 10,240.
    const FILES: u64 = 8_192;

    let limit = getrlimit(Resource::Nofile);
    if limit.current.is_some_and(|current| current < FILES) {
        let current = Some(limit.maximum.map_or(FILES, |maximum| maximum.min(FILES)));
        // With the old limit, only some tests fail, and their errors name it.
        let _ = setrlimit(Resource::Nofile, Rlimit { current, ..limit });
    }
}

/// Sends a signal to a process.
#[cfg(unix)]
pub(crate) fn send_signal(child: &std::process::Child, name: &str) -> std::io::Result<()> {
    use rustix::process::{Pid, Signal, kill_process};

    let signal = match name {
        "CONT" => Signal::CONT,
        "HUP" => Signal::HUP,
        "INT" => Signal::INT,
        "STOP" => Signal::STOP,
        "TERM" => Signal::TERM,
        _ => return Err(std::io::ErrorKind::InvalidInput.into()),
    };
    Ok(kill_process(Pid::from_child(child), signal)?)
}

#[cfg(not(unix))]
pub(crate) fn send_signal(_: &std::process::Child, _: &str) -> std::io::Result<()> {
    Err(std::io::ErrorKind::Unsupported.into())
}

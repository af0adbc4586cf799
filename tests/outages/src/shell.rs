//! Runs tools, and waits for conditions.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, thread};

use anyhow::{Context, Result, ensure};
use rustix::process::{Pid, Signal, kill_process};

/// Runs `command` to its end, and returns its stdout.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output = command.stdin(Stdio::null()).output().with_context(|| format!("starting {command:?}"))?;
    ensure!(output.status.success(), "{command:?} failed: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs a shell script, which ends at its first error.
pub(crate) fn sh(script: &str) -> Result<()> {
    output(Command::new("sh").args(["-ec", script])).map(drop)
}

/// Returns the path of the program `name` on PATH.
pub(crate) fn find(name: &str) -> Option<PathBuf> {
    env::split_paths(&env::var_os("PATH")?).map(|folder| folder.join(name)).find(|path| path.is_file())
}

/// Sends a signal. A process that has just ended is no error.
pub(crate) fn signal(pid: Pid, signal: Signal) {
    _ = kill_process(pid, signal);
}

pub(crate) fn sleep(seconds: f64) {
    thread::sleep(Duration::from_secs_f64(seconds));
}

/// Repeats `attempt` until it succeeds. Returns its last error after `seconds`.
pub(crate) fn retry<T>(seconds: f64, mut attempt: impl FnMut() -> Result<T>) -> Result<T> {
    let start = Instant::now();
    loop {
        match attempt() {
            Err(_) if start.elapsed().as_secs_f64() < seconds => sleep(0.2),
            result => return result,
        }
    }
}

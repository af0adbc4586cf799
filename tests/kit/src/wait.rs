//! Waiting for a condition.
#![allow(clippy::disallowed_types, reason = "a time limit needs the real clock")]

use std::fmt::Display;
use std::thread;
use std::time::{Duration, Instant};

/// The time limit of every wait. It is far above the usual time, so that only a hang reaches it.
pub const LIMIT: Duration = Duration::from_secs(120);

/// Waits until `holds` returns true. `what` describes the condition.
#[track_caller]
pub fn wait_for(what: &str, mut holds: impl FnMut() -> bool) {
    until(what, || holds().then_some(()));
}

/// Waits until `found` returns a value.
#[track_caller]
pub fn until<T>(what: &str, mut found: impl FnMut() -> Option<T>) -> T {
    until_ok(what, || found().ok_or(""))
}

/// Repeats `attempt` until it succeeds. At the time limit, the panic shows the last error.
#[track_caller]
pub fn until_ok<T, E: Display>(what: &str, attempt: impl FnMut() -> Result<T, E>) -> T {
    match poll(LIMIT, attempt) {
        Ok(value) => value,
        Err(error) => panic!("after {LIMIT:?}, this is still not true: {what}. {error}"),
    }
}

/// Repeats `attempt` until it succeeds or `limit` has passed. The pauses grow, which leaves the processor to others.
pub(crate) fn poll<T, E>(limit: Duration, mut attempt: impl FnMut() -> Result<T, E>) -> Result<T, E> {
    let start = Instant::now();
    loop {
        let elapsed = start.elapsed();
        match attempt() {
            Err(_) if elapsed < limit => {
                thread::sleep((elapsed / 8).clamp(Duration::from_millis(1), Duration::from_millis(25)));
            }
            result => return result,
        }
    }
}

//! Collects the output of the programs that a thread runs, so that two steps of the tests don't mix their lines.

use std::cell::RefCell;
use std::fs::File;
use std::io::{self, Write};

/// Whether the terminal shows the lines of a log as they come.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Echo {
    /// It shows them.
    On,
    /// Only the file gets them.
    Off,
}

thread_local! {
    static LOG: RefCell<Option<(File, Echo)>> = const { RefCell::new(None) };
}

/// Runs `work`, and writes the output of its programs to `file`.
pub(crate) fn during<T>(file: File, echo: Echo, work: impl FnOnce() -> T) -> T {
    LOG.set(Some((file, echo)));
    let result = work();
    LOG.set(None);
    result
}

/// Whether this thread has a log.
pub(crate) fn is_open() -> bool {
    LOG.with_borrow(Option::is_some)
}

/// Adds a line to the log of this thread, if it has one.
pub(crate) fn write(line: &str) {
    LOG.with_borrow_mut(|log| {
        let Some((file, echo)) = log else { return };
        // The tests continue even if their output is no longer read. Exit codes decide their result.
        let _ = writeln!(file, "{line}");
        if *echo == Echo::On {
            let _ = writeln!(io::stdout(), "{line}");
        }
    });
}

//! Prints messages for the user to stderr, one per line.

use std::fmt::Display;
use std::time::Duration;

/// Prints a message.
pub(crate) fn note(text: impl Display) {
    eprintln!("xtask: {text}");
}

/// Prints a heading.
pub(crate) fn heading(text: impl Display) {
    eprintln!("\n=== {text}");
}

/// Prints an error.
pub(crate) fn error(text: impl Display) {
    eprintln!("xtask: error: {text}");
}

/// Formats a duration for readers: `0.4 s`, `12 s`, `3 min 05 s`.
pub(crate) fn duration(time: Duration) -> String {
    let seconds = time.as_secs();
    match seconds {
        0..10 => format!("{:.1} s", time.as_secs_f64()),
        10..60 => format!("{seconds} s"),
        60.. => format!("{} min {:02} s", seconds / 60, seconds % 60),
    }
}

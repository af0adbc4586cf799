//! The small parts of sentences: lists, counts and lengths of time.

use crate::explain::model::names::THIS_SERVER;
use crate::moment::Duration;

/// A start that is less certain than this gets a range, however long the outage is.
pub(crate) const ROUGH: Duration = Duration::seconds(3);
/// Joins names: `a, b and c`.
pub(crate) fn list(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    match &names.into_iter().map(|name| name.as_ref().to_owned()).collect::<Vec<_>>()[..] {
        [] => String::new(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Gives [`THIS_SERVER`] a capital where it begins a sentence. Other names keep their spelling there.
pub(crate) fn with_capitals(text: &str) -> String {
    format!(". {text}").replace(&format!(". {THIS_SERVER}"), ". This server").split_off(2)
}

/// Returns `1 line` or `2 lines`.
pub(crate) fn count(number: u64, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

/// Returns a duration for people: `4.1 s`, `3 min`.
pub(crate) fn length(time: Duration) -> String {
    let seconds = time.as_micros() as f64 / 1e6;
    match seconds {
        _ if seconds < 1.0 => format!("{:.0} ms", seconds * 1000.0),
        _ if seconds < 90.0 => format!("{seconds:.1} s"),
        _ if seconds < 5400.0 => format!("{:.0} min", seconds / 60.0),
        _ => format!("{:.1} h", seconds / 3600.0),
    }
}

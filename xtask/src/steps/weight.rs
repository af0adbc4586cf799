//! Checks that the download of the page stays below a limit.

use std::process::Command;

use crate::error::{Error, Result};
use crate::tools::Tools;
use crate::{process, say, workspace};

/// The most bytes that a first visit may download, with gzip. Slow 4G needs less than twelve seconds for them.
/// The limit leaves a few percent of room, so that only real growth fails the check.
const BYTES_MAX: u64 = 2_305_000;

/// Checks the download size of the page in `dist/`.
///
/// # Errors
///
/// [`Error::Repository`] if the page is too large.
pub(super) fn check(tools: &Tools) -> Result<()> {
    tools.need_node()?;
    let mut node = Command::new("node");
    node.arg(workspace::root().join("tests/browser/weight.mjs")).env("RAFTARIUM_DIST", workspace::root().join("dist"));
    let parts = process::output(&mut node)?;
    let weight = sum(&parts)?;
    say::note(format_args!("the page has {weight} bytes with gzip: {}", parts.trim().replace('\n', ", ")));

    judge(weight)
}

/// Returns the total size. `parts` has one line per part: `wasm 123`.
fn sum(parts: &str) -> Result<u64> {
    let number = |line: &str| line.split_once(' ').and_then(|(_, bytes)| bytes.parse::<u64>().ok());
    let sum = parts.lines().map(number).sum::<Option<u64>>().filter(|sum| *sum > 0);
    sum.ok_or_else(|| Error::Repository("tests/browser/weight.mjs printed no weight".to_owned()))
}

fn judge(weight: u64) -> Result<()> {
    if weight <= BYTES_MAX {
        return Ok(());
    }
    Err(Error::Repository(format!(
        "The download of the page is {} bytes over its limit of {BYTES_MAX}. Make the page smaller. Don't raise the \
        limit, because every visitor waits for each byte",
        weight - BYTES_MAX
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_byte_over_the_limit_fails() {
        assert!(judge(BYTES_MAX).is_ok());
        assert!(judge(BYTES_MAX + 1).is_err());
    }

    #[test]
    fn the_weight_is_the_sum_of_all_parts() {
        assert_eq!(sum("wasm 10\njs 5\n").unwrap(), 15);
        assert!(sum("").is_err());
        assert!(sum("wasm heavy\n").is_err());
    }
}

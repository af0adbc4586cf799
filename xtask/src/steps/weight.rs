//! Compares the download size of the page with the number in its manual.

use std::process::Command;

use crate::error::{Error, Result};
use crate::tools::Tools;
use crate::{process, say, workspace};

const NUMBERS: &str = "docs/benchmarks.md";
/// The words in front of the number.
const BEFORE: &str = "The whole lab works after a download of ";
/// The growth in percent that fails the step. A smaller one can come from another compiler.
const GROWTH_MAX: u64 = 10;

/// Checks the download size of the page in `dist/`. Outside CI, a growth is only reported.
///
/// # Errors
///
/// [`Error::Repository`] if the page has grown too much.
pub(super) fn check(tools: &Tools) -> Result<()> {
    tools.need_node()?;
    let mut node = Command::new("node");
    node.arg(workspace::root().join("tests/browser/weight.mjs")).env("RAFTARIUM_DIST", workspace::root().join("dist"));
    let parts = process::output(&mut node)?;
    let weight = sum(&parts)?;
    say::note(format_args!("the page has {weight} bytes of brotli: {}", parts.trim().replace('\n', ", ")));

    match judge(weight, documented(&workspace::read(NUMBERS)?)?) {
        Err(growth) if !workspace::is_ci() => {
            say::note(format_args!("{growth} This fails only in CI"));
            Ok(())
        }
        result => result,
    }
}

/// Returns the total size. `parts` has one line per part: `wasm 123`.
fn sum(parts: &str) -> Result<u64> {
    let number = |line: &str| line.split_once(' ').and_then(|(_, bytes)| bytes.parse::<u64>().ok());
    let sum = parts.lines().map(number).sum::<Option<u64>>().filter(|sum| *sum > 0);
    sum.ok_or_else(|| Error::Repository("tests/browser/weight.mjs printed no weight".to_owned()))
}

/// Returns the size in the manual, in bytes.
fn documented(text: &str) -> Result<u64> {
    let number = text.split_once(BEFORE).and_then(|(_, rest)| rest.split_once(" kB"));
    let kilobytes = number.and_then(|(number, _)| number.replace(',', "").parse::<u64>().ok());
    kilobytes
        .map(|kilobytes| kilobytes * 1_000)
        .ok_or_else(|| Error::Repository(format!("{NUMBERS} lacks `{BEFORE}… kB`")))
}

fn judge(weight: u64, documented: u64) -> Result<()> {
    if weight <= documented + documented * GROWTH_MAX / 100 {
        return Ok(());
    }
    Err(Error::Repository(format!(
        "The page has {weight} bytes, over {GROWTH_MAX} % more than {NUMBERS} says. Find the cause, or replace the number"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_size() {
        assert_eq!(documented(&format!("{BEFORE}1,050 kB, with brotli.")).unwrap(), 1_050_000);
        assert!(documented(BEFORE).is_err());
        assert!(documented(&workspace::read(NUMBERS).unwrap()).is_ok());
    }

    #[test]
    fn only_a_growth_of_more_than_a_tenth_fails() {
        for (weight, ok) in [(50_000, true), (100_000, true), (110_000, true), (110_001, false)] {
            assert_eq!(judge(weight, 100_000).is_ok(), ok, "{weight}");
        }
    }

    #[test]
    fn the_weight_is_the_sum_of_all_parts() {
        assert_eq!(sum("wasm 10\njs 5\n").unwrap(), 15);
        assert!(sum("").is_err());
        assert!(sum("wasm heavy\n").is_err());
    }
}

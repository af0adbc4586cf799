//! Compares the download size of the page with the number in the repository.

use std::process::Command;

use crate::error::{Error, Result};
use crate::{process, say, workspace};

const NUMBERS: &str = "web/ui/WEIGHT.md";
/// The allowed difference in percent.
const TOLERANCE: u64 = 2;
/// The page stays below this number of bytes.
const LIMIT: u64 = 600_000;

/// Checks the download size of the page in `dist/`.
///
/// # Errors
///
/// [`Error::Repository`] if the size reaches the limit, or differs too much from the number in the repository.
pub(crate) fn check() -> Result<()> {
    let mut node = Command::new("node");
    node.arg(workspace::root().join("tests/browser/weight.mjs")).env("RAFTARIUM_DIST", workspace::root().join("dist"));
    let parts = process::output(&mut node)?;
    let weight = sum(&parts)?;
    say::note(format_args!("the page has {weight} bytes of brotli: {}", parts.trim().replace('\n', ", ")));
    let agreed = agreed(&workspace::read(NUMBERS)?)?;
    judge(weight, agreed)
}

/// Returns the total size. `parts` has one line per part: `wasm 123`.
fn sum(parts: &str) -> Result<u64> {
    let number = |line: &str| line.split_once(' ').and_then(|(_, bytes)| bytes.parse::<u64>().ok());
    let sum = parts.lines().map(number).sum::<Option<u64>>().filter(|sum| *sum > 0);
    sum.ok_or_else(|| Error::Repository("tests/browser/weight.mjs printed no weight".to_owned()))
}

/// Returns the number in the last row of the table.
fn agreed(text: &str) -> Result<u64> {
    let cell = |line: &str| Some(line.strip_prefix("| ")?.split_once(" |")?.0.replace(',', ""));
    let mut numbers = text.lines().filter_map(cell).filter_map(|cell| cell.parse().ok());
    numbers.next_back().ok_or_else(|| Error::Repository(format!("{NUMBERS} has no number")))
}

fn judge(weight: u64, agreed: u64) -> Result<()> {
    if weight >= LIMIT {
        return Err(Error::Repository(format!("The page has {weight} bytes, but must stay below {LIMIT}")));
    }
    let (most, least) = (agreed + agreed * TOLERANCE / 100, agreed - agreed * TOLERANCE / 100);
    let wrong = match weight {
        _ if weight > most => "more. Make the page smaller, or replace the number",
        _ if weight < least => "less. Replace the number, so that the page stays small",
        _ => return Ok(()),
    };
    Err(Error::Repository(format!(
        "The page has {weight} bytes, but {NUMBERS} has {agreed}: over {TOLERANCE} % {wrong}"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_row_contains_the_agreed_weight() {
        let table = "| bytes | why |\n|---:|---|\n| 249,000 | as it was |\n| 150,500 | without x |\n";
        assert_eq!(agreed(table).unwrap(), 150_500);
        assert!(agreed("| bytes | why |\n").is_err());
    }

    #[test]
    fn the_repository_contains_an_agreed_weight() {
        assert!(agreed(&workspace::read(NUMBERS).unwrap()).is_ok());
    }

    #[test]
    fn the_weight_may_differ_by_two_percent() {
        for (weight, ok) in [(100_000, true), (102_000, true), (102_001, false), (98_000, true), (97_999, false)] {
            assert_eq!(judge(weight, 100_000).is_ok(), ok, "{weight}");
        }
    }

    #[test]
    fn the_tolerance_ends_at_the_limit() {
        assert!(judge(LIMIT - 1, LIMIT - 1).is_ok() && judge(LIMIT, LIMIT - 1).is_err());
    }

    #[test]
    fn the_weight_is_the_sum_of_all_parts() {
        assert_eq!(sum("wasm 10\njs 5\n").unwrap(), 15);
        assert!(sum("").is_err());
        assert!(sum("wasm heavy\n").is_err());
    }
}

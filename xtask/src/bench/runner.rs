//! Runs programs in turns, so that other programs on this machine affect them equally. Only samples of the same round
//! are compared.

use std::process::Command;

use crate::error::{Error, Result};
use crate::{process, say};

/// A line that a program has printed: `name=number …`.
#[derive(Clone, Copy)]
pub(super) struct Line<'a>(pub(super) &'a str);

/// One measurement.
#[derive(Debug, PartialEq)]
pub(super) struct Sample {
    /// The work per second.
    pub(super) speed: f64,
    /// The other figures, in the order of the table's columns.
    pub(super) details: Vec<f64>,
}

/// The samples of one row of a table, one per round.
#[derive(Debug, Default)]
pub(super) struct Series(Vec<Sample>);

/// A program that prints one line for each of its `rows`.
pub(super) struct Job<Row> {
    pub(super) command: Command,
    pub(super) rows: Vec<Row>,
}

/// Runs each job once per round, and returns the series of all rows in the order of the jobs.
///
/// # Errors
///
/// If a program fails, prints another number of lines than it has rows, or prints a line that `read` refuses.
pub(super) fn in_turns<Row>(
    benchmark: &str,
    rounds: u32,
    mut jobs: Vec<Job<Row>>,
    read: fn(Line) -> Option<Sample>,
) -> Result<Vec<(Row, Series)>> {
    let mut all: Vec<_> = jobs.iter().flat_map(|job| &job.rows).map(|_| Series::default()).collect();
    for round in 1..=rounds {
        say::note(format_args!("{benchmark}, round {round} of {rounds}"));
        let mut series = all.iter_mut();
        for Job { command, rows } in &mut jobs {
            let output = process::output(command)?;
            let samples: Option<Vec<_>> = output.lines().map(Line).map(read).collect();
            let samples = samples.filter(|samples| samples.len() == rows.len());
            let samples = samples.ok_or_else(|| Error::Repository(format!("{command:?} reported {output:?}")))?;
            for (sample, series) in samples.into_iter().zip(&mut series) {
                series.0.push(sample);
            }
        }
    }
    Ok(jobs.into_iter().flat_map(|job| job.rows).zip(all).collect())
}

impl Line<'_> {
    pub(super) fn number(self, name: &str) -> Option<f64> {
        self.0.split_whitespace().find_map(|word| word.strip_prefix(name)?.strip_prefix('='))?.parse().ok()
    }

    /// Returns the number `name`, divided by the duration `ns` in seconds.
    pub(super) fn per_second(self, name: &str) -> Option<f64> {
        Some(self.number(name)? * 1e9 / self.number("ns").filter(|&ns| ns > 0.0)?)
    }
}

impl Series {
    fn speeds(&self) -> impl Iterator<Item = f64> {
        self.0.iter().map(|sample| sample.speed)
    }

    /// Returns the median speed.
    pub(super) fn speed(&self) -> f64 {
        median(self.speeds())
    }

    /// Returns the difference between the highest and the lowest speed, relative to the median: `12%`.
    pub(super) fn spread(&self) -> String {
        let range = self.speeds().fold(f64::MIN, f64::max) - self.speeds().fold(f64::MAX, f64::min);
        format!("{:.0}%", 100.0 * range / self.speed())
    }

    /// Returns the median of the detail at `position`.
    pub(super) fn detail(&self, position: usize) -> f64 {
        median(self.0.iter().map(|sample| sample.details[position]))
    }

    /// Returns this speed relative to `other`: the median of the ratios in each round.
    pub(super) fn ratio(&self, other: &Self) -> f64 {
        median(self.speeds().zip(other.speeds()).map(|(ours, theirs)| ours / theirs))
    }

    #[cfg(test)]
    pub(super) const fn of_samples(samples: Vec<Sample>) -> Self {
        Self(samples)
    }

    #[cfg(test)]
    pub(super) fn of(speeds: &[f64]) -> Self {
        Self(speeds.iter().map(|&speed| Sample { speed, details: vec![1.0, 2.0, 3.0] }).collect())
    }
}

/// Returns the median. Of an even number of values, takes the upper of the two middle ones.
fn median(values: impl Iterator<Item = f64>) -> f64 {
    let mut values: Vec<_> = values.collect();
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn median_and_spread() {
        let series = Series::of(&[4.0, 1.0, 5.0, 2.0, 3.0]);
        assert_eq!((series.speed(), series.spread()), (3.0, "133%".to_owned()));
    }

    #[test]
    fn speeds_are_compared_within_each_round() {
        // The ratio of the medians would be 3.
        assert_eq!(Series::of(&[2.0, 6.0, 8.0]).ratio(&Series::of(&[1.0, 2.0, 4.0])), 2.0);
    }

    #[cfg(unix)]
    #[test]
    fn each_row_gets_its_own_line_in_every_round() {
        let job = |output: &str, rows: &str| {
            let mut command = Command::new("printf");
            command.arg(output);
            Job { command, rows: rows.chars().collect() }
        };
        let run =
            |jobs| in_turns("test", 2, jobs, |line| Some(Sample { speed: line.number("n")?, details: Vec::new() }));
        let results = run(vec![job("n=1\nn=2\n", "ab"), job("nn=9 n=3\n", "c")]).unwrap();
        let speeds: Vec<_> = results.iter().map(|(row, series)| (*row, series.speeds().collect::<Vec<_>>())).collect();
        assert_eq!(speeds, [('a', vec![1.0; 2]), ('b', vec![2.0; 2]), ('c', vec![3.0; 2])]);
        for output in ["", "n=x\n", "n=1\nn=2\n"] {
            assert!(matches!(run(vec![job(output, "a")]), Err(Error::Repository(_))), "{output}");
        }
    }
}

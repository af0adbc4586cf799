//! Prints the results of a benchmark: a legend, aligned columns, and the missed goals.

use std::fmt;

#[derive(Debug, Clone, Copy)]
pub(super) enum Goal {
    AtLeast(f64),
    AtMost(f64),
}

pub(super) struct Table {
    legend: &'static str,
    /// The first row has the headings.
    rows: Vec<Vec<String>>,
    has_goals: bool,
    missed: Vec<String>,
}

impl Table {
    /// Returns an empty table. Spaces separate the `headings`.
    pub(super) fn new(legend: &'static str, headings: &str) -> Self {
        let rows = vec![headings.split(' ').map(str::to_owned).collect()];
        Self { legend, rows, has_goals: false, missed: Vec::new() }
    }

    /// Adds a row, with one cell for each heading.
    pub(super) fn row(&mut self, cells: &[&dyn fmt::Display]) {
        self.rows.push(cells.iter().map(ToString::to_string).collect());
    }

    /// Lists `result` below the table if `value` misses the goal. Returns the text of the goal for its cell.
    pub(super) fn judge(&mut self, goal: Goal, value: f64, result: &str) -> String {
        let (reached, text) = match goal {
            Goal::AtLeast(limit) => (value >= limit, format!("≥ {limit}")),
            Goal::AtMost(limit) => (value <= limit, format!("≤ {limit}")),
        };
        self.has_goals = true;
        if !reached {
            self.missed.push(format!("{result}, goal {text}"));
        }
        text
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{}\n", self.legend)?;
        let mut lines = vec![String::new(); self.rows.len()];
        for column in 0..self.rows[0].len() {
            let cells = || self.rows.iter().map(|row| &row[column]);
            let width = cells().map(|cell| cell.chars().count()).max().unwrap_or(0);
            let has_names = cells().skip(1).any(|cell| cell.starts_with(char::is_alphabetic));
            for (line, cell) in lines.iter_mut().zip(cells()) {
                line.push_str(&if has_names { format!("{cell:<width$}  ") } else { format!("{cell:>width$}  ") });
            }
        }
        lines.iter().try_for_each(|line| writeln!(f, "{}", line.trim_end()))?;
        if !self.missed.is_empty() {
            writeln!(f, "\nMissed goals:\n  {}", self.missed.join("\n  "))?;
        } else if self.has_goals {
            writeln!(f, "\nAll goals are reached.")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_left_and_numbers_right_and_only_goals_get_a_verdict() {
        let mut table = Table::new("Legend.", "name speed");
        table.row(&[&"a", &"1 ×"]);
        table.row(&[&"longer", &1_234_567]);
        let columns = "Legend.\n\nname      speed\na           1 ×\nlonger  1234567\n";
        assert_eq!(table.to_string(), columns);
        table.judge(Goal::AtLeast(2.0), 2.0, "a");
        assert_eq!(table.to_string(), format!("{columns}\nAll goals are reached.\n"));
        table.judge(Goal::AtMost(2.0), 2.1, "b");
        assert_eq!(table.to_string(), format!("{columns}\nMissed goals:\n  b, goal ≤ 2\n"));
    }
}

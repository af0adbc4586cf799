//! Finds the step that ends the logs, so that nothing among the steps can become a server.
//!
//! Steps need the names of the servers, which aren't settled yet. This first look takes any name that a row begins with.

use alloc::string::String;
use alloc::vec::Vec;

use super::clean::{LineKind, Plain};
use super::head::is_same_name;
use super::roster::{COMPARED_MAX, Style, are_related};
use super::row::{Habits, Row};
use super::{layout, series, steps};
use crate::whiteboard::names::Names;

/// Returns the number of lines that can contain logs.
pub(super) fn end_of_logs(lines: &[Plain]) -> usize {
    if !lines.iter().any(|line| steps::has_verb(steps::without_then(&line.words))) {
        return lines.len();
    }

    let sources = layout::sources(lines);
    let rows = layout::rows_with(&sources, Habits::default());

    let mut names: Vec<String> = Vec::new();
    let mut logs = 0;
    let mut last_sure_log = 0;
    for (source, row) in sources.iter().zip(&rows) {
        let Some(row) = row.as_ref().filter(|row| row.has_log()) else { continue };

        // Two rows are a cluster even below a step, and so is a row that continues the series S1, S2 and so on.
        logs += 1;
        if logs == 2 || continues_series(row, &names) {
            last_sure_log = source.place;
        }
        if names.len() < COMPARED_MAX {
            names.extend(row.name().map(String::from));
        }
    }

    let has_size = lines.iter().any(|line| line.kind == LineKind::Size);
    if has_size || names.len() < 2 {
        names.extend(series::of_steps(lines));
    }

    let names = Names::new(names);
    let first_step = (last_sure_log..lines.len()).find(|&place| steps::is_step(&lines[place].words, &names));
    first_step.unwrap_or(lines.len())
}

fn continues_series(row: &Row, earlier: &[String]) -> bool {
    let Some(name) = row.name() else { return false };
    let is_new = earlier.iter().all(|other| !is_same_name(name, other));
    is_new && Style::of(name) >= Style::Bracketed && earlier.iter().any(|other| are_related(name, other))
}

//! Saves the charts of results.

use std::fs;
use std::path::Path;

use raftarium_sim::chart::Chart;

use super::part::Part;
use super::report::{Odds, Report};
use crate::error::Error;

/// Saves the charts of these results as SVG and CSV. The names tell results of the same kind apart.
///
/// # Errors
///
/// If a file cannot be written.
pub(crate) fn save(parts: &[Part], names: &[String], folder: &Path) -> Result<(), Error> {
    for (name, chart) in charts(parts, names) {
        write(&folder.join(format!("{name}.svg")), &chart.svg())?;
        write(&folder.join(format!("{name}.csv")), &chart.csv())?;
    }
    Ok(())
}

fn write(path: &Path, text: &str) -> Result<(), Error> {
    let failed = |source| Error::File { doing: "writing", path: path.to_owned(), source };
    fs::create_dir_all(path.parent().unwrap_or(path)).map_err(failed)?;
    fs::write(path, text).map_err(failed)
}

/// Returns the charts, each with a name for its files.
fn charts(parts: &[Part], names: &[String]) -> Vec<(&'static str, Chart)> {
    let (mut charts, mut loads): (Vec<(_, Chart)>, _) = (Vec::new(), Vec::new());
    for (part, name) in parts.iter().zip(names) {
        let named = |line: &str| if name.is_empty() { line.to_owned() } else { format!("{line}, {name}") };
        let (file, mut chart) = match &part.report {
            Report::Elections(elections) => ("elections", Chart::of_elections(std::slice::from_ref(elections))),
            Report::Load(load) => {
                let mut load = load.clone();
                load.name = named(&load.name);
                loads.push(load);
                continue;
            }
            Report::Rehearsal(rehearsal) => ("rehearsal", Chart::of_steps(&rehearsal.steps)),
            Report::When(when) => {
                let share = |odds: &Odds| u64::from(odds.bad) * 1_000_000 / u64::from(odds.futures.max(1));
                ("when", Chart::of_odds(when.odds.iter().map(|odds| (odds.at_us, share(odds)))))
            }
        };
        chart.lines.iter_mut().for_each(|line| line.name = named(&line.name));
        match charts.iter_mut().find(|(known, _)| *known == file) {
            Some((_, known)) => known.lines.append(&mut chart.lines),
            None => charts.push((file, chart)),
        }
    }
    if !loads.is_empty() {
        charts.extend([("load", Chart::of_load(&loads)), ("latency", Chart::of_latency(&loads))]);
    }
    charts
}

//! Prints the results of measurements, and saves their charts.

use std::path::PathBuf;

use clap::ValueHint;

use super::charts;
use super::part::{self, Part};
use super::report::Report;
use super::settings::Settings;
use super::shard::Shard;
use crate::error::{Error, Exit};
use crate::io::{interrupt, save, say};
use crate::values;

/// The options that all measurements have.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct Output {
    /// Do only the I-th of N equal parts, to divide the work between N machines
    #[arg(long, value_name = "I/N", default_value_t = Shard::WHOLE)]
    pub(crate) shard: Shard,
    #[command(flatten)]
    pub(crate) view: View,
}

/// The options of all commands that show results.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct View {
    /// Save charts as SVG and CSV
    #[arg(long, value_name = "FOLDER", value_parser = values::path(), value_hint = ValueHint::DirPath)]
    charts: Option<PathBuf>,
    /// Print one JSON object per line
    #[arg(long)]
    pub(crate) json: bool,
}

impl View {
    /// Checks that the charts can be saved, before a long measurement begins.
    ///
    /// # Errors
    ///
    /// If the folder is not writable.
    pub(crate) fn check(&self) -> Result<(), Error> {
        self.charts.as_deref().map_or(Ok(()), save::check_folder)
    }
}

/// Prints the results of a measurement with their settings, and saves their charts. After Ctrl-C, these are the results so
/// far.
///
/// # Errors
///
/// If a chart cannot be written.
pub(crate) fn publish(reports: &[Report], settings: &Settings, output: &Output) -> Result<Exit, Error> {
    let interrupted = interrupt::wanted();
    if interrupted {
        say::note("Interrupted. These are the results so far.");
    }
    let part = |report: &Report| Part {
        report: report.clone(),
        settings: Some(settings.clone()),
        shards: vec![output.shard],
        interrupted,
        file: String::new(),
    };
    show(&reports.iter().map(part).collect::<Vec<_>>(), &output.view)
}

/// Prints results, and saves their charts.
///
/// # Errors
///
/// If a chart cannot be written.
pub(crate) fn show(parts: &[Part], view: &View) -> Result<Exit, Error> {
    let (mut head, names) = ("", part::names(parts));
    let mut last = "";
    for (part, name) in parts.iter().zip(&names) {
        if view.json {
            say::json(part);
            continue;
        }
        if name != last {
            let space = if last.is_empty() { "" } else { "\n" };
            say::line(format_args!("{space}{name}:"));
            (head, last) = ("", name);
        }
        if part.report.head() != head {
            head = part.report.head();
            say::line(head);
        }
        part.report.tell();
    }
    if let Some(folder) = &view.charts {
        charts::save(parts, &names, folder)?;
    }
    let bad = parts.iter().any(|part| match &part.report {
        Report::Elections(_) | Report::Load(_) => false,
        Report::Rehearsal(rehearsal) => rehearsal.stopped > 0,
        Report::When(_) => true,
    });
    Ok(match (bad, interrupt::wanted()) {
        (true, _) => Exit::Found,
        (false, true) => Exit::Interrupted,
        (false, false) => Exit::Fine,
    })
}

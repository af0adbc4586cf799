//! `shrink`: makes a failing run as small as possible.

use std::path::{Path, PathBuf};

use clap::ValueHint;
use indicatif::{ProgressBar, ProgressStyle};
use raftarium_sim::shrink as make_small;
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::io::load::Source;
use crate::io::save::{self, Found};
use crate::io::{interrupt, say};
use crate::results::story;
use crate::values::{self, Page, TRIES};
use crate::{help, text};

const DETAILS: &str = "\
Removes commands and servers while the same rule still breaks. Then explains the small run, and saves it to a \
replay file. Exits with 1 after shrinking, and with 3 if the run breaks no rule.";

const EXAMPLES: &[(&str, &str)] = &[(
    "Shrink a failure of the fuzzer with more tries",
    "raftarium shrink found/7-election-safety.json --tries 10000 --out small",
)];

/// Make a failing run as small as possible
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file or a link. A link is the address of a run on the page, or its part after #. Quote it
    #[arg(value_name = "FILE-OR-LINK", value_parser = values::source())]
    source: Source,
    /// The number of smaller runs to try
    #[arg(long, value_name = "N", default_value_t = TRIES, value_parser = values::number::<u32>("0 to 4294967295"))]
    tries: u32,
    /// The folder for the replay file
    #[arg(long, value_name = "FOLDER", default_value = "found")]
    #[arg(value_parser = values::path(), value_hint = ValueHint::DirPath)]
    out: PathBuf,
    #[command(flatten)]
    page: Page,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// The outcome of `shrink` in the JSON output.
#[derive(Serialize)]
struct Report<'a> {
    r#type: &'static str,
    file: &'a Path,
    commands_before: usize,
    commands: usize,
    servers: u32,
    tries: u32,
    found: &'a Found,
}

/// Shrinks a run that has a violation, and saves the result.
///
/// # Errors
///
/// If the source has no valid run, the run has no violation, or the result cannot be written.
pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    save::check_folder(&options.out)?;
    interrupt::watch();
    let nothing = || Error::NothingFound { path: options.source.name() };
    let trial = options.source.load(None)?.into_trial().ok_or_else(nothing)?;
    let tries = options.tries;
    let bar = ProgressBar::new(tries.into());
    if let Ok(style) = ProgressStyle::with_template("{bar:30} {pos} tries  {msg}") {
        bar.set_style(style);
    }
    let small = make_small(&trial, tries, |best| {
        bar.set_position(best.tries.into());
        bar.set_message(format!(
            "{} commands, {} servers",
            best.trial.run.commands.len(),
            best.trial.run.setup.servers
        ));
        !interrupt::wanted()
    });
    bar.finish_and_clear();
    let small = small.ok_or_else(nothing)?;
    let verdict = small.trial.judge().ok();
    let found = verdict.as_ref().and_then(|verdict| {
        let finding = verdict.finding.as_ref()?;
        Some(Found::new(&small.trial, None, verdict, finding))
    });
    let found = found.ok_or_else(nothing)?;
    let name = format!("{}-{}-small", found.seed, save::slug(&found.rule));
    let path = save::trial(&options.out, &name, &small.trial, Some(found.clone()))?;
    let (commands, servers) = (small.trial.run.commands.len(), small.trial.run.setup.servers);
    if options.json {
        let (commands_before, tries) = (trial.run.commands.len(), small.tries);
        let report = Report { r#type: "shrunk", file: &path, commands_before, commands, servers, tries, found: &found };
        say::json(&report);
    } else {
        let before = trial.run.commands.len();
        say::line(format_args!(
            "Shrunk from {before} to {commands} commands, with {servers} servers, in {} tries.",
            small.tries
        ));
        say::line(story::tell(&small.trial, &found, &options.page.address()));
        say::line(format_args!("From a file: raftarium replay {}", text::argument(&path)));
    }
    Ok(Exit::Found)
}

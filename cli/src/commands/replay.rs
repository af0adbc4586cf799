//! `replay`: plays a run, a scenario or flight recordings.

use std::path::PathBuf;

use raftarium_sim::Likeness;
use serde::Serialize;

use crate::error::{Error, Exit};
use crate::help;
use crate::io::load::{Content, Opened, Source};
use crate::io::recordings;
use crate::io::save::Found;
use crate::io::say::{self, Format};
use crate::results::{recording, scenario, story};
use crate::values::{self, End, Page};

const DETAILS: &str = "\
Checks every rule, and explains the first failure. Warns if this version plays a saved run or trace differently. \
The flight recordings of real servers show their elections, \
their crashes, and the events before each crash. A folder stands for all recordings in it.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Play a link of the page", "raftarium replay 'seed=42&servers=5' --time 30s"),
    ("Play a failure of the fuzzer", "raftarium replay found/7-election-safety-small.json"),
    ("Repeat a real cluster from the recordings in a folder", "raftarium replay flight"),
];

/// Play a link, a replay file or flight recordings again
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file or a link. A link is the address of a run on the page, or its part after #. Quote it
    #[arg(value_name = "FILE-OR-LINK", value_parser = values::source())]
    source: Source,
    /// More flight recordings of the same cluster
    #[arg(value_name = "RECORDING", value_parser = values::path())]
    more: Vec<PathBuf>,
    #[command(flatten)]
    playing: Playing,
}

/// The options that `run` takes, too.
#[derive(clap::Args)]
pub(super) struct Playing {
    #[command(flatten)]
    end: End,
    #[command(flatten)]
    page: Page,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// The outcome of a run in the JSON output.
#[derive(Serialize)]
struct Report<'a> {
    r#type: &'static str,
    hash: String,
    until_us: u64,
    events: u64,
    found: Option<&'a Found>,
    saved: Saved<'a>,
}

/// The comparison with the saved results in the JSON output.
#[derive(Serialize)]
struct Saved<'a> {
    likeness: &'static str,
    words: &'a str,
}

pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    play(&options.source, &options.more, &options.playing)
}

/// Plays a run, a scenario or recordings, and prints the findings.
///
/// # Errors
///
/// If the source has no valid run.
pub(super) fn play(source: &Source, more: &[PathBuf], options: &Playing) -> Result<Exit, Error> {
    let format = if options.json { Format::Json } else { Format::Text };
    if let Source::File(first) = source
        && let Some(files) = recordings::files(first, more)?
    {
        return recording::run(files, options.end.time, format);
    }
    match source.load(options.end.time)? {
        Content::Run(opened) => judge(&opened, source, options),
        Content::Scenario(loaded) => Ok(scenario::run(&loaded, &source.name(), format)),
    }
}

fn judge(opened: &Opened, source: &Source, options: &Playing) -> Result<Exit, Error> {
    let Opened { trial, stored, comparison } = opened;
    let verdict = trial.judge().map_err(|error| source.invalid(&error))?;
    let found = verdict.finding.as_ref().map(|finding| Found::new(trial, None, &verdict, finding));
    if options.json {
        let (hash, until_us) = (verdict.hash.to_string(), verdict.until.as_micros());
        let likeness = match comparison.likeness {
            Likeness::Same => "same",
            Likeness::Different => "different",
            Likeness::Unknown => "unknown",
        };
        let saved = Saved { likeness, words: &comparison.words };
        say::json(&Report { r#type: "run", hash, until_us, events: verdict.steps, found: found.as_ref(), saved });
    } else {
        let seconds = verdict.until.as_micros() / 1_000;
        let (whole, ms) = (seconds / 1_000, seconds % 1_000);
        say::line(format_args!("{whole}.{ms:03} simulated seconds, {} events, trace {}", verdict.steps, verdict.hash));
        match &found {
            Some(found) => say::line(story::tell(trial, found, &options.page.address())),
            None => say::line("No rule was broken."),
        }
        // The warning comes last, where a long story can't hide it.
        if comparison.warns {
            say::line(&comparison.words);
        }
        if let Some((records, missing)) = stored.records().zip(comparison.first_missing) {
            say::text(&story::saved_events(records, missing));
        }
    }
    Ok(if found.is_some() { Exit::Found } else { Exit::Fine })
}

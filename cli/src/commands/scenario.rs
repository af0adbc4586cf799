//! `scenario`: prints a run as a scenario.

use raftarium_sim::scenario::Scenario;

use crate::error::{Error, Exit};
use crate::help;
use crate::io::load::{Content, Source};
use crate::io::say;
use crate::values::{self, End};

const DETAILS: &str = "\
You can explain, change and test a scenario step by step. `raftarium run` plays it.";

const EXAMPLES: &[(&str, &str)] =
    &[("Save the first five seconds of a link", "raftarium scenario 'seed=42&servers=3' --time 5s > story.json")];

/// Turn a run into a scenario that you can edit
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file or a link. A link is the address of a run on the page, or its part after #. Quote it
    #[arg(value_name = "FILE-OR-LINK", value_parser = values::source())]
    source: Source,
    #[command(flatten)]
    end: End,
}

/// Prints a run as a scenario, up to the end of its trial.
///
/// # Errors
///
/// If the source has no valid run, is a scenario already, or is too long for one.
pub(crate) fn run(Options { source, end }: &Options) -> Result<Exit, Error> {
    match source.load(end.time)? {
        Content::Scenario(_) => Err(source.malformed("the file is already a scenario")),
        Content::Run(opened) => {
            let trial = opened.into_trial();
            let told = Scenario::of_run(&trial.run, trial.until).map_err(|error| source.malformed(error))?;
            say::line(told.to_json().trim_end());
            Ok(Exit::Fine)
        }
    }
}

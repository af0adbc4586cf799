//! `run`: plays a file, even if its name looks like a link.

use std::path::PathBuf;

use super::replay::{self, Playing};
use crate::error::{Error, Exit};
use crate::io::load::Source;
use crate::{help, values};

const DETAILS: &str = "\
Checks every rule, and explains the first failure. For a scenario, reports every expectation that was not met. A \
scenario ends with its last step, so it takes no --time.";

const EXAMPLES: &[(&str, &str)] = &[
    ("Write a scenario that you can edit", "raftarium scenario 'seed=42&servers=3' --time 5s > story.json"),
    ("Play it, and check it", "raftarium run story.json"),
];

/// Play a scenario, a lesson or a saved run, and check it
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// A file with a scenario or a run, or - for the standard input
    #[arg(value_parser = values::path())]
    file: PathBuf,
    #[command(flatten)]
    playing: Playing,
}

pub(crate) fn run(options: &Options) -> Result<Exit, Error> {
    replay::play(&Source::File(options.file.clone()), &[], &options.playing)
}

//! `help`: explains one command, or all of them.

use crate::error::Exit;
use crate::io::say;
use crate::{help, refusal};

const DETAILS: &str = "\
The help of one command is the same as `raftarium COMMAND --help`.";

const EXAMPLES: &[(&str, &str)] = &[("List the options, faults and mistakes of the fuzzer", "raftarium help fuzz")];

/// Explain one command, or all of them
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The command to explain [default: all]
    #[arg(value_name = "COMMAND", allow_hyphen_values = true)]
    words: Vec<String>,
}

/// Prints the help. An unknown command gets a suggestion and the overview, and is no error.
pub(crate) fn run(options: &Options, mut program: clap::Command) -> Exit {
    let Some(name) = options.words.first().filter(|word| !word.starts_with('-')) else {
        let page =
            |(title, page): (String, clap::builder::StyledStr)| format!("{}{}", help::heading(&title), page.ansi());
        let pages: Vec<_> = help::pages(program).into_iter().map(page).collect();
        say::help(&pages.join("\n\n").into());
        return Exit::Fine;
    };
    // clap returns both the help and its refusal as errors.
    match program.try_get_matches_from_mut([name, "--help"]) {
        Err(text) if !text.use_stderr() => say::help(&text.render()),
        other => {
            say::help(&help::overview(&program));
            other.err().iter().for_each(|error| say::error(refusal::of(error, &program)));
        }
    }
    Exit::Fine
}

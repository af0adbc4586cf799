//! `help`: explains one command, or all of them.

use clap::builder::StyledStr;

use crate::error::Exit;
use crate::io::say;
use crate::{help, refusal};

const DETAILS: &str = "\
The help of one command is the same as `raftarium COMMAND --help`. Without a command, lists all commands and the exit \
codes.";

const EXAMPLES: &[(&str, &str)] = &[
    ("List the options, faults and mistakes of the fuzzer", "raftarium help fuzz"),
    ("Search the help of all commands", "raftarium help --all | less"),
];

/// Explain one command, or with --all every command
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The command to explain
    #[arg(value_name = "COMMAND", allow_hyphen_values = true)]
    words: Vec<String>,
    /// Print the help of every command
    #[arg(long)]
    all: bool,
}

/// Prints the help. An unknown command gets a suggestion and the overview, and is no error.
pub(crate) fn run(options: &Options, mut program: clap::Command) -> Exit {
    let Some(name) = options.words.first().filter(|word| !word.starts_with('-')) else {
        say::help(&if options.all { all_pages(program) } else { program.render_help() });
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

fn all_pages(program: clap::Command) -> StyledStr {
    let pages = help::pages(program).into_iter();
    let pages: Vec<_> = pages.map(|(title, page)| format!("{}{}", help::heading(&title), page.ansi())).collect();
    pages.join("\n\n").into()
}

//! `completions`: prints a script that completes commands and options in a shell.

use clap::builder::PossibleValuesParser;
use clap_complete::Shell;

use crate::error::Exit;
use crate::help;
use crate::io::say;

const DETAILS: &str = "\
Load the script in the startup file of your shell. The Tab key then completes commands, options and values.";

const EXAMPLES: &[(&str, &str)] = &[
    ("In ~/.bashrc", "eval \"$(raftarium completions bash)\""),
    ("Once, for fish", "raftarium completions fish > ~/.config/fish/completions/raftarium.fish"),
];

/// Print a script that completes commands in your shell
#[derive(clap::Args)]
#[command(before_help = DETAILS, after_help = help::examples(EXAMPLES))]
pub(crate) struct Options {
    /// The name of a shell
    shell: Shell,
}

pub(crate) fn run(options: &Options, program: clap::Command) -> Exit {
    // `help` accepts any word, but the shell offers only commands.
    let names = |argument: clap::Arg| argument.value_parser(PossibleValuesParser::new(help::names()));
    let mut program = program.mut_subcommand("help", |help| help.mut_arg("words", names));
    let mut script = Vec::new();
    clap_complete::generate(options.shell, &mut program, "raftarium", &mut script);
    say::text(&String::from_utf8_lossy(&script));
    Exit::Fine
}

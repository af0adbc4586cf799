//! Parses the command line. Each command defines its own options.

#[cfg(test)]
mod tests;

use std::ffi::OsString;

use clap::builder::StyledStr;
use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, CommandFactory as _, FromArgMatches as _, Parser};

use crate::commands::Command;
use crate::error::Error;
use crate::{help, refusal};

#[derive(Parser)]
#[command(name = "raftarium", bin_name = "raftarium", version, no_binary_name = true)]
#[command(args_override_self = true, disable_help_subcommand = true)]
#[command(styles = help::STYLES, max_term_width = help::WIDTH)]
struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
}

/// The meaning of a command line.
pub(crate) enum Request {
    /// Runs a command.
    Run(Box<Command>),
    /// Prints help or the version.
    Print(StyledStr),
}

/// Returns the definition of all commands and options.
pub(crate) fn program() -> clap::Command {
    // The word after an option is always its value, as in `--out -old`.
    let any_value = |argument: Arg| {
        let has_value = !argument.is_positional() && argument.get_action().takes_values();
        if has_value { argument.allow_hyphen_values(true) } else { argument }
    };
    let program =
        Arguments::command().mut_subcommands(|command| command.help_template(help::TEMPLATE).mut_args(any_value));
    let text = help::of_program(&program);
    program.override_help(text)
}

/// Parses the words after the name of the program.
///
/// # Errors
///
/// [`Error::Usage`] if the words are no valid command line.
pub(crate) fn parse(words: &[OsString]) -> Result<Request, Error> {
    let mut words = words.to_vec();
    // `--` ends the options even before the command. clap expects it after the command.
    if words.len() > 1 && words[0] == "--" {
        words.swap(0, 1);
    }
    // Many programs have `version` as a command.
    if words.len() == 1 && words[0] == "version" {
        words[0] = "--version".into();
    }
    let mut program = program();
    match program.try_get_matches_from_mut(&words).and_then(|matches| Arguments::from_arg_matches(&matches)) {
        Ok(Arguments { command: Some(command) }) => Ok(Request::Run(Box::new(command))),
        Ok(Arguments { command: None }) => Ok(Request::Print(help::overview(&program))),
        Err(text) if !text.use_stderr() => Ok(Request::Print(text.render())),
        Err(error) => {
            let command = command(&program, &words);
            match wanted_anyway(&error, &words) {
                Some(flag) => {
                    let words = command.map(clap::Command::get_name).into_iter().chain([flag]);
                    parse(&words.map(OsString::from).collect::<Vec<_>>())
                }
                None => Err(refusal::of(&error, command.unwrap_or(&program))),
            }
        }
    }
}

/// Returns `--help` or `--version` for the forms that releases answer and clap refuses: `--help=all`, `bench x --help`.
fn wanted_anyway(error: &clap::Error, words: &[OsString]) -> Option<&'static str> {
    match (error.kind(), &*error.get(ContextKind::InvalidArg)?.to_string()) {
        (ErrorKind::TooManyValues, "--help") => Some("--help"),
        (ErrorKind::TooManyValues, "--version") => Some("--version"),
        (ErrorKind::InvalidValue, "<KIND>") if words.iter().any(|word| word == "--help" || word == "-h") => {
            Some("--help")
        }
        _ => None,
    }
}

/// Returns a sentence that leads from an invalid command line to its help.
pub(crate) fn hint(words: &[OsString]) -> String {
    match command(&program(), words) {
        Some(command) => format!("Run `raftarium {} --help` for all options.", command.get_name()),
        None => "Run `raftarium` for all commands.".to_owned(),
    }
}

fn command<'a>(program: &'a clap::Command, words: &[OsString]) -> Option<&'a clap::Command> {
    program.find_subcommand(words.first()?)
}

//! Explains the errors of clap. Its own messages would repeat the user's text with any control characters.

use std::error::Error as _;

use clap::Command;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use raftarium_sim::story::list;

use crate::error::Error;
use crate::text::{self, choice};

/// Explains why `command` refused its arguments, and suggests a correction for a mistyped word.
pub(crate) fn of(error: &clap::Error, command: &Command) -> Error {
    let all = |kind| match error.get(kind) {
        Some(ContextValue::String(word)) => vec![text::part(word)],
        Some(ContextValue::Strings(words)) => words.iter().map(|word| text::part(word)).collect(),
        _ => Vec::new(),
    };
    // The best suggestion is the last one.
    let one = |kind| all(kind).pop().unwrap_or_default();
    let (argument, value) = (one(ContextKind::InvalidArg), one(ContextKind::InvalidValue));
    // clap names an option with its value: `--seeds <A..B>`.
    let name = argument.split(' ').next().unwrap_or_default();
    let suggestions = [ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg, ContextKind::SuggestedValue];
    let suggestion = suggestions.into_iter().find_map(|kind| all(kind).pop());
    let typed = one(ContextKind::InvalidSubcommand);
    let suggestion = suggestion.filter(|name| error.kind() != ErrorKind::InvalidSubcommand || is_typo(&typed, name));
    let problem = match (error.kind(), error.source()) {
        (ErrorKind::InvalidSubcommand, _) => {
            let problem = format!("there is no command `{typed}`");
            let mut names: Vec<_> = command.get_subcommands().map(Command::get_name).collect();
            names.sort_unstable();
            if suggestion.is_some() { problem } else { format!("{problem}; the commands are {}", list(&names)) }
        }
        (ErrorKind::UnknownArgument, _) => format!("unexpected argument `{argument}`"),
        (ErrorKind::TooManyValues, _) => format!("{name} takes no value, but has `{value}`"),
        (ErrorKind::ValueValidation, Some(reason)) => format!("{name} is `{value}`, but {reason}"),
        (ErrorKind::InvalidValue, _) if value.is_empty() => format!("{name} needs a value"),
        (ErrorKind::InvalidValue, _) if suggestion.is_some() => format!("{name} can't be `{value}`"),
        (ErrorKind::InvalidValue, _) => {
            format!("{name} is `{value}`, but must be {}", choice(&all(ContextKind::ValidValue)))
        }
        (ErrorKind::MissingRequiredArgument, _) => {
            format!("`raftarium {}` needs {}", command.get_name(), required(command).unwrap_or(argument))
        }
        (other, _) => other.to_string(),
    };
    Error::Usage(match suggestion {
        Some(suggestion) => format!("{problem}. Did you mean `{suggestion}`?"),
        None => problem,
    })
}

/// Whether `typed` is a slip for the command `name`. clap also suggests other words with similar letters, such as
/// `scenario` for `version`.
fn is_typo(typed: &str, name: &str) -> bool {
    let same_start = typed.chars().zip(name.chars()).take_while(|(one, other)| one == other).count();
    let same_end = typed.chars().rev().zip(name.chars().rev()).take_while(|(one, other)| one == other).count();

    // One wrong letter, or two swapped ones, leave the rest of the shorter word as it is.
    same_start + same_end + 2 >= typed.chars().count().min(name.len())
}

/// Describes the required argument of a command with the first sentence of its help.
fn required(command: &Command) -> Option<String> {
    let help = command.get_positionals().next()?.get_help()?.to_string();
    let (first, rest) = help.split(". ").next()?.split_at_checked(1)?;
    Some(first.to_lowercase() + rest)
}

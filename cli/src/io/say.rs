//! Prints results to stdout, and everything else to stderr. Control characters are printed visibly, because text from
//! files could otherwise control the terminal.

use std::fmt::Display;
use std::io::{self, Write};

use clap::builder::StyledStr;
use clap::builder::styling::{AnsiColor, Style};
use serde::Serialize;

use crate::error::Error;
use crate::text::{replaced, visible};

const ERROR: Style = AnsiColor::Red.on_default().bold();

/// The form of a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Text,
    Json,
}

/// Prints a line of a result. Ends the program if nobody can read it: a result that is lost must not look like a success.
pub(crate) fn line(text: impl Display) {
    text_or_exit(&format!("{text}\n"));
}

/// Prints a result that has its own lines.
pub(crate) fn text(text: &str) {
    text_or_exit(text);
}

/// Prints a result as a line of JSON.
pub(crate) fn json(value: &impl Serialize) {
    let text = serde_json::to_string(value).expect("plain data with names for keys");
    text_or_exit(&(replaced(&text, |character| format!("\\u{:04x}", u32::from(character))) + "\n"));
}

/// Prints the help, with colours if the terminal wants them. A closed pipe is no error here: pagers close it when the
/// reader leaves.
pub(crate) fn help(text: &StyledStr) {
    match write(anstream::stdout(), &text.ansi().to_string()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => fail(error),
        Ok(()) | Err(_) => {}
    }
}

/// Prints a line to stderr.
pub(crate) fn note(text: impl Display) {
    let _ = writeln!(io::stderr(), "{}", visible(&text.to_string()));
}

/// Prints the error that ended a command.
pub(crate) fn error(text: impl Display) {
    let _ = writeln!(anstream::stderr(), "{ERROR}raftarium:{ERROR:#} {}", visible(&text.to_string()));
}

fn text_or_exit(text: &str) {
    write(io::stdout().lock(), &visible(text)).unwrap_or_else(|error| fail(error));
}

fn write(mut stdout: impl Write, text: &str) -> io::Result<()> {
    stdout.write_all(text.as_bytes())?;
    stdout.flush()
}

fn fail(source: io::Error) -> ! {
    let failed = Error::File { doing: "writing", path: "the results".into(), source };
    error(&failed);
    std::process::exit(failed.exit().number())
}

//! Errors and exit codes.

use std::fmt;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;

/// The result of a command that ran without an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exit {
    /// No violation was found.
    Fine,
    /// A violation was found, or a scenario failed.
    Found,
    /// The input was not understood well enough for an answer.
    Unknown,
    /// The command was interrupted before it found a violation.
    Interrupted,
}

impl Exit {
    pub(crate) fn code(self) -> ExitCode {
        ExitCode::from(match self {
            Self::Fine => 0,
            Self::Found => 1,
            Self::Unknown => 4,
            Self::Interrupted => 130,
        })
    }
}

/// An error that ended a command.
#[derive(Debug)]
pub(crate) enum Error {
    /// The command line is invalid.
    Usage(String),
    /// A file cannot be read or written.
    File {
        /// The failed operation: "reading" or "writing".
        doing: &'static str,
        /// The file's path.
        path: PathBuf,
        /// The cause.
        source: io::Error,
    },
    /// A file or a link has invalid content.
    Malformed {
        /// The file or link.
        given: String,
        /// The problem and its place.
        reason: String,
    },
    /// `shrink` found no violation in the run.
    NothingFound {
        /// The file or link.
        path: String,
    },
}

impl Error {
    /// Returns the exit code: 2 for an invalid command line, 3 for files and links.
    pub(crate) fn exit(&self) -> ErrorExit {
        match self {
            Self::Usage(_) => ErrorExit(2),
            Self::File { .. } | Self::Malformed { .. } | Self::NothingFound { .. } => ErrorExit(3),
        }
    }
}

/// The exit code after an error.
pub(crate) struct ErrorExit(u8);

impl ErrorExit {
    pub(crate) fn code(self) -> ExitCode {
        ExitCode::from(self.0)
    }

    /// Returns the code for a program that ends at once.
    pub(crate) const fn number(self) -> i32 {
        self.0 as i32
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Usage(question) if question.ends_with('?') => f.write_str(question),
            Self::Usage(what) => write!(f, "{what}."),
            Self::File { doing, path, source } => write!(f, "{doing} {}: {source}.", path.display()),
            Self::Malformed { given, reason } => write!(f, "{given}: {reason}."),
            Self::NothingFound { path } => {
                write!(f, "{path}: the run breaks no rule, so there is nothing to shrink.")
            }
        }
    }
}

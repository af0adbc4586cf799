//! The errors that end a command.

use std::io;

/// The result of a function in this crate that can fail.
pub(crate) type Result<T, E = Error> = std::result::Result<T, E>;

/// An error that ended a command.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    /// A requirement is missing, and xtask cannot provide it.
    #[error("{what}. {remedy}")]
    Missing {
        /// The problem.
        what: String,
        /// Advice for the user.
        remedy: String,
    },
    /// A program could not be started.
    #[error("`{program}` could not be started: {source}.")]
    NotStarted {
        /// The command line.
        program: String,
        /// The cause.
        source: io::Error,
    },
    /// A program failed.
    #[error("`{program}` {ending}.")]
    Failed {
        /// The command line.
        program: String,
        /// The exit code, the signal or the timeout.
        ending: String,
    },
    /// A file or folder could not be read or written.
    #[error("{action}: {source}.")]
    File {
        /// The failed action, with the file.
        action: String,
        /// The cause.
        source: io::Error,
    },
    /// A file or program of this repository has unexpected content or output.
    #[error("{0}.")]
    Repository(String),
    /// The number of failed steps of `test`. Their own output gives the reasons.
    #[error("{0} of the steps failed.")]
    Steps(usize),
}

impl Error {
    /// Returns a function for `map_err` that adds the failed `action` to an I/O error.
    pub(crate) fn file(action: impl Into<String>) -> impl FnOnce(io::Error) -> Self {
        let action = action.into();
        move |source| Self::File { action, source }
    }
}

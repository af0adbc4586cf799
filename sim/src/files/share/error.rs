//! Errors in links and files.

use alloc::string::String;

use super::{RUN_END, VERSION, plain::milliseconds};
use crate::model::setup::{SERVERS_MAX, SetupError};
use crate::timeline::compare::DifferenceError;

/// The error for a link or a file that is not a valid run.
#[derive(Clone, Debug, PartialEq, Eq, Hash, thiserror::Error)]
#[non_exhaustive]
pub enum ShareError {
    /// A part of a link is unknown.
    #[error("`{given}` is unknown; a link can have seed=…, servers=…, run=…, with=… and at=…")]
    Unknown {
        /// The given text.
        given: String,
    },
    /// A part of a link is repeated, or excludes another part.
    #[error("`{given}` is one too many; a link has one run=…, or one seed=… and servers=…, and one at=…")]
    Repeated {
        /// The name of the part.
        given: String,
    },
    /// The seed is invalid.
    #[error("`{given}` is not a seed; a seed is a whole number from 0 to {}", u64::MAX)]
    Seed {
        /// The given text.
        given: String,
    },
    /// The number of servers is invalid.
    #[error("the number of servers is `{given}`, but must be between 1 and {SERVERS_MAX}")]
    Servers {
        /// The given text.
        given: String,
    },
    /// The time is invalid.
    #[error("the time is `{given}`, but must be between 0 and {} ms, with up to 3 decimals", milliseconds(RUN_END))]
    Moment {
        /// The given text.
        given: String,
    },
    /// The version is not supported.
    #[error("the run has version `{given}`, but must have version {VERSION}")]
    Version {
        /// The given version.
        given: String,
    },
    /// A character is not allowed in a link.
    #[error("a link cannot contain {given:?}, only letters, digits, `-` and `_`")]
    Character {
        /// The character.
        given: char,
    },
    /// The link is damaged: a character is missing, added or changed.
    #[error("the link is incomplete or changed; copy the whole link again")]
    Damaged,
    /// The link, or the text of its run, is too long.
    #[error("the run has {given} bytes, but a link can hold only {max}")]
    TooLong {
        /// The length, in bytes.
        given: usize,
        /// The maximum length, in bytes.
        max: usize,
    },
    /// The JSON text of a run is invalid.
    #[error("{reason}")]
    Json {
        /// The reason, the position and the allowed values.
        reason: String,
    },
    /// The trace in a file differs from the trace of its run. No function returns this error any more, because a trace of
    /// another version opens, too.
    #[error("the trace has the fingerprint {given}, but its run produces {found}; the file was probably changed")]
    OtherTrace {
        /// The fingerprint in the file.
        given: String,
        /// The fingerprint of the run.
        found: String,
    },
    /// The file contains no run.
    #[error("expected a run with `world` and `commands`")]
    NoRun,
    /// The difference to the second run is invalid.
    #[error("{0}")]
    With(DifferenceError),
    /// The setup is invalid.
    #[error("{0}")]
    Setup(SetupError),
}

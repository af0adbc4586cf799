//! The operations of the replicated key-value store.

use alloc::string::String;
use core::fmt;

use serde::{Deserialize, Serialize};

/// The maximum length of a key or value, in bytes.
pub const TEXT_MAX: usize = 64;

/// An operation on the state machine.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Op {
    /// Sets the value of a key.
    Put {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
        /// The value: up to [`TEXT_MAX`] bytes.
        value: String,
    },
    /// Reads the value of a key through a log entry, like a write. The result is never stale.
    Get {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
    },
    /// Removes a key and its value.
    Delete {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
    },
    /// Sets the value of a key if its current value is the expected one.
    CompareAndSet {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
        /// The expected value, up to [`TEXT_MAX`] bytes. `None` expects that the key has no value.
        expected: Option<String>,
        /// The new value: up to [`TEXT_MAX`] bytes.
        value: String,
    },
    /// Adds to a number. A missing value counts as 0.
    Increment {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
        /// The amount to add. Any 64-bit integer is valid.
        by: i64,
    },
    /// Reads the value of a key without a log entry.
    Read {
        /// The key: 1 to [`TEXT_MAX`] bytes.
        key: String,
        /// The protection against stale values.
        by: ReadBy,
    },
}

/// How a read without a log entry is protected against stale values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReadBy {
    /// The leader confirms with a majority that it still leads, and then reads (ReadIndex, §6.4 of the dissertation).
    Index,
    /// A leader that has heard from a majority recently reads at once, and relies on the clocks (§6.4.1). Servers with
    /// leases turned off refuse such reads.
    Lease,
    /// No protection. The server reads its own state, which may be stale.
    Nothing,
}

/// The reason why an [`Op`] is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, thiserror::Error)]
#[non_exhaustive]
pub enum OpError {
    /// A key or a value is too short or too long.
    #[error("the {name} has {given} bytes, but must have {min} to {max}")]
    Length {
        /// "key", "value", "expected" or "element".
        name: String,
        /// The length in bytes.
        given: u64,
        /// The minimum.
        min: u64,
        /// The maximum.
        max: u64,
    },
}

impl Op {
    /// Checks the lengths of the key and the values.
    ///
    /// # Errors
    ///
    /// If one of them is too short or too long.
    pub fn check(&self) -> Result<(), OpError> {
        length("key", self.key(), 1)?;
        match self {
            Self::Put { value, .. } => length("value", value, 0),
            Self::CompareAndSet { expected, value, .. } => {
                length("expected", expected.as_deref().unwrap_or_default(), 0)?;
                length("value", value, 0)
            }
            Self::Get { .. } | Self::Delete { .. } | Self::Increment { .. } | Self::Read { .. } => Ok(()),
        }
    }

    /// Returns the key of the operation.
    #[must_use]
    pub fn key(&self) -> &str {
        match self {
            Self::Put { key, .. }
            | Self::Get { key }
            | Self::Delete { key }
            | Self::CompareAndSet { key, .. }
            | Self::Increment { key, .. }
            | Self::Read { key, .. } => key,
        }
    }
}

/// Checks that a text has between `min` and [`TEXT_MAX`] bytes.
pub(crate) fn length(name: &str, text: &str, min: usize) -> Result<(), OpError> {
    if (min..=TEXT_MAX).contains(&text.len()) {
        return Ok(());
    }
    let number = |n: usize| u64::try_from(n).unwrap_or(u64::MAX);
    let (given, min, max) = (number(text.len()), number(min), number(TEXT_MAX));
    Err(OpError::Length { name: name.into(), given, min, max })
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Put { key, value } => write!(f, "{key}={value}"),
            Self::Get { key } => write!(f, "get {key}"),
            Self::Delete { key } => write!(f, "delete {key}"),
            Self::CompareAndSet { key, expected: Some(expected), value } => write!(f, "{key}={value} if {expected}"),
            Self::CompareAndSet { key, expected: None, value } => write!(f, "{key}={value} if unset"),
            Self::Increment { key, by } => write!(f, "{key}{by:+}"),
            Self::Read { key, by: ReadBy::Index } => write!(f, "read {key}"),
            Self::Read { key, by: ReadBy::Lease } => write!(f, "read {key} by lease"),
            Self::Read { key, by: ReadBy::Nothing } => write!(f, "read {key} unchecked"),
        }
    }
}

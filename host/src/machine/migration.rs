//! Reads a state that an earlier version of the program has stored.

use std::any::type_name;

use serde::de::DeserializeOwned;

use super::StateMachine;
use crate::encoding::{Doubts, Encoding, Readable, Source};
use crate::error::Result;

/// A state that an earlier version of the program has stored, for [`StateMachine::migrate`].
#[derive(Debug)]
pub struct Migration<'a> {
    version: u32,
    encoding: Encoding,
    rest: &'a [u8],
    /// The name of the type of today's state machine.
    current_type: &'static str,
    /// Fails if today's state machine would lose a stored value. `read` can't check that itself, because its type may lack `Serialize`.
    check_as_current: fn(Encoding, &[u8]) -> Result<(), String>,
    /// The stored names that the type of `read` may have ignored.
    doubts: Doubts,
    /// The simulated world stores these numbers before the state machine, as a pair. `None` outside of it.
    first: Option<[u64; 2]>,
}

impl Migration<'_> {
    /// Takes a state machine of the earlier `version` from the start of `bytes`, with the stored names that it may have lost.
    pub(crate) fn run<M: StateMachine>(
        version: u32,
        encoding: Encoding,
        bytes: &mut &[u8],
    ) -> Result<(M, Doubts), String> {
        let mut migration = Migration {
            version,
            encoding,
            rest: bytes,
            current_type: type_name::<M>(),
            check_as_current: |encoding, mut bytes| {
                encoding.take::<Readable<M>>(&mut bytes, Source::OtherVersion).map(drop)
            },
            doubts: Doubts::default(),
            first: None,
        };
        let machine = M::migrate(&mut migration).map_err(|error| error.to_string())?;

        *bytes = migration.rest;
        Ok((machine, migration.doubts))
    }

    /// Returns the [version](StateMachine::VERSION) of the program that has stored the state. A backup can be older than the
    /// previous version, so return an error for a version that your `migrate` doesn't know.
    #[must_use]
    pub const fn version(&self) -> u32 {
        self.version
    }

    /// Reads the state, as the type that it had in that version. Call this once.
    ///
    /// The type must declare each stored field under its stored name. To drop a field, declare it with the type [`serde::de::IgnoredAny`].
    ///
    /// # Errors
    ///
    /// If the state has another type. If the type lacks a stored field, either this call fails, or the migration as a whole.
    pub fn read<T: DeserializeOwned>(&mut self) -> Result<T> {
        let is_compared = type_name::<T>() == self.current_type && self.encoding == Encoding::Named;
        if is_compared {
            (self.check_as_current)(self.encoding, self.rest)?;
        }

        let (value, doubts) = if self.first.is_none() {
            let (Readable(value), doubts) = self.encoding.take_stand_in(&mut self.rest)?;
            (value, doubts)
        } else {
            let (Readable((first, second)), doubts) = self.encoding.take_stand_in(&mut self.rest)?;
            self.first = Some(first);
            (second, doubts)
        };

        if !is_compared {
            self.doubts = doubts;
        }
        Ok(value)
    }

    /// Takes a pair, of which `migrate` sees only the second value.
    #[cfg(feature = "testing")]
    pub(crate) fn read_second<M: StateMachine>(&mut self) -> Result<([u64; 2], M)> {
        self.first = Some([0; 2]);
        self.current_type = type_name::<M>();
        let second = M::migrate(self)?;
        Ok((self.first.take().unwrap_or_default(), second))
    }
}

#[cfg(test)]
mod tests;

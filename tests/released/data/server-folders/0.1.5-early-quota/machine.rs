//! A service whose values don't come back equal from the named encoding.

use raftarium::{At, StateMachine};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Quota {
    pub(crate) files: Vec<File>,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct File {
    size: Size,
    limit: Option<Option<u8>>,
}

pub(crate) const IN_CBOR: File = File { size: Size(1_234_567), limit: None };
/// CBOR can't hold `Some(None)`.
pub(crate) const IN_POSTCARD: File = File { size: Size(7_654_321), limit: Some(None) };

/// A number of bytes. Its readable form has only whole kilobytes.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Size(u64);

impl Serialize for Size {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let unit = if serializer.is_human_readable() { 1_000 } else { 1 };
        serializer.serialize_u64(self.0 / unit)
    }
}

impl<'de> Deserialize<'de> for Size {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let unit = if deserializer.is_human_readable() { 1_000 } else { 1 };
        Ok(Self(u64::deserialize(deserializer)? * unit))
    }
}

impl StateMachine for Quota {
    type Command = File;
    type Answer = ();

    fn apply(&mut self, file: File, _: At) {
        self.files.push(file);
    }
}

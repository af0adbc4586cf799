//! The encodings of earlier releases. They are read from old data, and written only while a cluster still has such a server.
//!
//! Those releases gave a value the first of three encodings from which they could read it back.

use std::io::Write;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_ignored::Path;

use super::comparison::Summary;
use super::doubts::{Doubts, Reason};
use super::writer::{Dialect, Writer};
use super::{Encoding, Readable, decode};

/// The oldest release that must be able to read a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Oldest {
    /// Release 0.1.2 or an earlier one.
    WithoutExact,
    /// Release 0.1.3.
    WithExact,
}

impl Oldest {
    /// Returns the encodings that the release knows, in the order in which it tries them.
    pub(crate) const fn encodings(self) -> &'static [Encoding] {
        match self {
            Self::WithoutExact => &[Encoding::Postcard, Encoding::Cbor],
            Self::WithExact => &[Encoding::Postcard, Encoding::Cbor, Encoding::Exact],
        }
    }
}

impl Encoding {
    /// Appends a value, without reading it back.
    pub(crate) fn put(self, value: &impl Serialize, sink: &mut dyn Write) -> Result<(), String> {
        match self {
            Self::Postcard => postcard::to_io(value, sink).map(drop).map_err(|error| error.to_string()),
            Self::Cbor => ciborium::into_writer(value, sink).map_err(|error| error.to_string()),
            Self::Exact => Writer::new(sink, Dialect::Exact).write(value).map(drop),
            Self::Named => Writer::new(sink, Dialect::Named).write(value).map(drop),
        }
    }
}

/// Returns the first bytes that `write` makes and from which `read` gets the value of `wanted` back.
pub(crate) fn first_that_fits(
    oldest: Oldest,
    wanted: &Summary,
    write: impl Fn(Encoding) -> Result<Vec<u8>, String>,
    read: impl Fn(&[u8]) -> Result<Summary, String>,
) -> Result<Vec<u8>, String> {
    let mut candidates = oldest.encodings().iter().filter_map(|encoding| write(*encoding).ok());
    let fitting = candidates.find(|bytes| read(bytes).is_ok_and(|read| read.is_same(wanted)));
    fitting.ok_or_else(|| "a member runs an earlier release of Raftarium, which would change it".into())
}

/// Encodes a command or an answer for an earlier release.
pub(crate) fn encode<T: Serialize + DeserializeOwned>(value: &T, oldest: Oldest) -> Result<Vec<u8>, String> {
    let read = |bytes: &[u8]| Summary::of(&Readable(decode::<T>(bytes)?));
    first_that_fits(oldest, &Summary::of(&Readable(value))?, |encoding| encode_as(value, encoding), read)
}

/// Encodes a command or an answer, without reading it back.
pub(crate) fn encode_as(value: &impl Serialize, encoding: Encoding) -> Result<Vec<u8>, String> {
    let mut bytes = encoding.prefix().to_vec();
    encoding.put(&Readable(value), &mut bytes)?;
    Ok(bytes)
}

pub(crate) fn take_postcard<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let (value, rest) = postcard::take_from_bytes(bytes).map_err(|error| error.to_string())?;
    *bytes = rest;
    Ok(value)
}

/// Takes a value from CBOR, with a doubt for each field that its type has ignored.
pub(super) fn take_cbor<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<(T, Doubts), String> {
    match ciborium::from_reader(bytes) {
        Ok(WithDoubts(value, doubts)) => Ok((value, doubts)),
        Err(ciborium::de::Error::Semantic(_, why)) => Err(why),
        Err(other) => Err(other.to_string()),
    }
}

struct WithDoubts<T>(T, Doubts);

impl<'de, T: Deserialize<'de>> Deserialize<'de> for WithDoubts<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut doubts = Doubts::default();
        let value = serde_ignored::deserialize(deserializer, note_ignored(&mut doubts))?;
        Ok(Self(value, doubts))
    }
}

/// Returns a function that adds a doubt for each ignored field. A closure in `deserialize` would have another type for each
/// `T`, so the readers of all types inside `T` would be compiled again.
fn note_ignored(doubts: &mut Doubts) -> impl FnMut(Path<'_>) {
    |path| {
        if let Path::Map { key, .. } = path {
            doubts.add(Reason::Unknown, "", &key, 0);
        }
    }
}

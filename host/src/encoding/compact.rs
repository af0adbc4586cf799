//! Reads and writes the two encodings that store the compact form of a value: `postcard` and CBOR.

use std::convert::Infallible;
use std::io::{self, Write};

use postcard::ser_flavors::Flavor;
use postcard::{DecodeError, DeserializerError, SerializerError, UnexpectedEnd};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_ignored::Path;

use super::doubts::Doubts;

pub(crate) fn take_postcard<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let (value, rest) = postcard::take_from_bytes(bytes).map_err(|error| postcard_problem(&error))?;
    *bytes = rest;
    Ok(value)
}

/// Says why postcard can't read some bytes. Its own messages are only the names of its variants, such as "Pop".
pub(crate) fn postcard_problem(error: &DeserializerError<UnexpectedEnd, Infallible>) -> String {
    match error {
        DeserializerError::Decode(DecodeError::Pop(_)) => "the data ends too early".into(),
        DeserializerError::Decode(problem) => format!("the data doesn't fit its type ({problem})"),
        DeserializerError::Custom(problem) => problem.message().unwrap_or("its type refuses the data").into(),
        other => format!("postcard can't read this type ({other})"),
    }
}

pub(super) fn put_postcard(value: &impl Serialize, sink: &mut dyn Write) -> Result<(), String> {
    postcard::serialize_with_flavor(value, Streamed(sink)).map_err(|error| match error {
        SerializerError::PushError(error) => error.to_string(),
        SerializerError::Custom(problem) => problem.message().unwrap_or("its type refuses to be written").into(),
        other => format!("postcard can't write this type ({other})"),
    })
}

/// Passes postcard's bytes on at once, because a state can be too large for a second copy in memory.
struct Streamed<'a>(&'a mut dyn Write);

impl Flavor for Streamed<'_> {
    type Output = ();
    type PushError = io::Error;
    type FinalizeError = Infallible;

    fn try_push(&mut self, byte: u8) -> io::Result<()> {
        self.0.write_all(&[byte])
    }

    fn try_extend(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.0.write_all(bytes)
    }

    fn finalize(self) -> Result<(), Infallible> {
        Ok(())
    }
}

/// Takes a value from CBOR, with a doubt if its type has ignored a field.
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
            doubts.add_unknown(&key, 0);
        }
    }
}

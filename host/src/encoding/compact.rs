//! Reads the two encodings that store the compact form of a value: `postcard` and CBOR.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use serde_ignored::Path;

use super::doubts::Doubts;

pub(crate) fn take_postcard<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let (value, rest) = postcard::take_from_bytes(bytes).map_err(|error| error.to_string())?;
    *bytes = rest;
    Ok(value)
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

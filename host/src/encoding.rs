//! Turns the values of a service into bytes, and back.
//!
//! The usual encoding is `postcard`, which is compact because it stores no names. So it can't read tagged enums, optional
//! fields or `serde_json::Value`. Each value is read back, and gets CBOR if `postcard` can't carry it.

use std::io::Write;

use serde::Serialize;
use serde::de::DeserializeOwned;

/// The start of a command or an answer in CBOR.
const NAMED: &[u8; 8] = b"\xff\xff\xffCBOR\0";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, serde::Deserialize)]
pub(crate) enum Encoding {
    #[default]
    Postcard,
    Cbor,
}

impl Encoding {
    /// Appends a value.
    pub(crate) fn put<W: Write>(self, value: &impl Serialize, mut bytes: W) -> Result<W, String> {
        match self {
            Self::Postcard => postcard::to_io(value, bytes).map_err(|error| error.to_string()),
            Self::Cbor => ciborium::into_writer(value, &mut bytes).map(|()| bytes).map_err(|error| error.to_string()),
        }
    }

    /// Takes a value from the start.
    pub(crate) fn take<T: DeserializeOwned>(self, bytes: &mut &[u8]) -> Result<T, String> {
        match self {
            Self::Postcard => {
                let (value, rest) = postcard::take_from_bytes(bytes).map_err(|error| error.to_string())?;
                *bytes = rest;
                Ok(value)
            }
            Self::Cbor => ciborium::from_reader(bytes).map_err(|error| match error {
                ciborium::de::Error::Semantic(_, why) => why,
                other => other.to_string(),
            }),
        }
    }
}

/// Encodes a command or an answer, so that [`decode`] reads it.
pub(crate) fn encode<T: Serialize + DeserializeOwned>(value: &T) -> Result<Vec<u8>, String> {
    let checked = |encoding: Encoding, start: &[u8]| {
        let bytes = encoding.put(value, start.to_vec())?;
        let read = decode::<T>(&bytes)?;
        // After a missing field, `postcard` can read the rest as other fields.
        let has_length = || postcard::experimental::serialized_size(&read) == Ok(bytes.len());
        if encoding == Encoding::Cbor || !bytes.starts_with(NAMED) && has_length() {
            Ok(bytes)
        } else {
            Err("it is read as another value".to_owned())
        }
    };
    checked(Encoding::Postcard, &[]).or_else(|_| checked(Encoding::Cbor, NAMED))
}

/// Decodes a command or an answer. Further bytes are an error, because they are a field that this program doesn't know.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    let (encoding, mut rest) =
        bytes.strip_prefix(NAMED).map_or((Encoding::Postcard, bytes), |rest| (Encoding::Cbor, rest));
    let value = encoding.take(&mut rest)?;
    if rest.is_empty() { Ok(value) } else { Err(format!("{} bytes are left after it", rest.len())) }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;

    fn is_compact<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(value: T) -> bool {
        let bytes = encode(&value).expect("it has an encoding");
        assert_eq!(decode::<T>(&bytes).as_ref(), Ok(&value));
        postcard::to_allocvec(&value).is_ok_and(|compact| compact == bytes)
    }

    #[test]
    fn values_come_back_with_all_attributes_of_serde() {
        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        #[serde(tag = "kind")]
        enum Tagged {
            One { number: u64 },
        }
        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        struct Optional {
            #[serde(default, skip_serializing_if = "Option::is_none")]
            first: Option<u8>,
            second: Option<u8>,
        }
        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        struct Flat {
            #[serde(flatten)]
            inner: Optional,
        }
        assert!(is_compact((7_u64, "text".to_owned())) && is_compact(Optional { first: Some(1), second: None }));
        assert!(!is_compact(Tagged::One { number: 1 }) && !is_compact(serde_json::json!({"a": [1, null]})));
        assert!(!is_compact(Optional { first: None, second: Some(0) }));
        assert!(!is_compact(Flat { inner: Optional { first: None, second: None } }));
        assert!(!is_compact(*NAMED), "these bytes look like the start of CBOR");
    }

    #[test]
    fn a_value_that_nothing_reads_back_is_refused_with_the_cause() {
        #[derive(Serialize, Deserialize)]
        struct OneWay {
            #[serde(skip_serializing)]
            #[expect(dead_code, reason = "it is never read back")]
            needed: u8,
        }
        assert_eq!(encode(&OneWay { needed: 1 }), Err("missing field `needed`".into()));
        assert_eq!(decode::<u8>(&[1, 2]), Err("1 bytes are left after it".into()));
    }
}

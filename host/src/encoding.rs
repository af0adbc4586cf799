//! Turns the values of a service into bytes, and back.
//!
//! There is one rule: a value gets the first [`Encoding`] from which it is read back [equal](digest). If there is none, it is
//! refused.

pub(crate) mod digest;
mod exact;
pub(crate) mod outline;

use std::io::Write;

use serde::Serialize;
use serde::de::DeserializeOwned;

use self::digest::Digest;
pub(crate) use self::exact::Readable;
use self::outline::Outline;

/// Snapshots store this type, so new variants come last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, serde::Deserialize)]
pub(crate) enum Encoding {
    /// It is compact because it stores no names. So it can't read tagged enums, omitted fields or `serde_json::Value`.
    #[default]
    Postcard,
    /// It comes before the last one, which release 0.1.2 can't read.
    Cbor,
    Exact,
}

impl Encoding {
    /// Returns the encoding to try if this one has failed.
    pub(crate) const fn next(self) -> Option<Self> {
        match self {
            Self::Postcard => Some(Self::Cbor),
            Self::Cbor => Some(Self::Exact),
            Self::Exact => None,
        }
    }

    /// Returns the start of a command or an answer.
    const fn prefix(self) -> &'static [u8] {
        match self {
            Self::Postcard => b"",
            Self::Cbor => b"\xff\xff\xffCBOR\0",
            // No CBOR begins with the last byte. So a release that doesn't know this encoding reads no wrong value.
            Self::Exact => b"\xff\xff\xffCBOR\0\xff",
        }
    }

    /// Returns the encoding of a command or an answer.
    pub(crate) fn of(bytes: &[u8]) -> Self {
        [Self::Exact, Self::Cbor].into_iter().find(|encoding| bytes.starts_with(encoding.prefix())).unwrap_or_default()
    }

    /// Appends a value.
    pub(crate) fn put<W: Write>(self, value: &impl Serialize, mut bytes: W) -> Result<W, String> {
        match self {
            Self::Postcard => postcard::to_io(value, bytes).map_err(|error| error.to_string()),
            Self::Cbor => ciborium::into_writer(value, &mut bytes).map(|()| bytes).map_err(|error| error.to_string()),
            Self::Exact => {
                let mut writer = exact::Writer::new(bytes);
                value.serialize(&mut writer).map(|()| writer.bytes).map_err(|error| error.to_string())
            }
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
            Self::Exact => {
                let mut reader = exact::Reader::new(bytes);
                let value = T::deserialize(&mut reader).map_err(|error| error.to_string())?;
                *bytes = reader.rest;
                Ok(value)
            }
        }
    }
}

/// Encodes a command or an answer, so that [`decode`] returns an equal value.
pub(crate) fn encode<T: Serialize + DeserializeOwned>(value: &T) -> Result<Vec<u8>, String> {
    let (digest, mut encoding) = (Digest::of(value)?, Encoding::default());
    loop {
        let bytes = encoding.put(&Readable(value), encoding.prefix().to_vec());
        let read = bytes.as_deref().map_err(String::clone).and_then(decode::<T>);
        if read.as_ref().is_ok_and(|read| Digest::of(read).is_ok_and(|read| digest.is_kept_in(read))) {
            return bytes;
        }

        match encoding.next() {
            Some(next) => encoding = next,
            None => return Err(format!("afterwards, {}", Outline::of(&read?).instead_of(&Outline::of(value)))),
        }
    }
}

/// Decodes a command or an answer. Further bytes are an error, because they are a field that this program doesn't know.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    let encoding = Encoding::of(bytes);
    let mut rest = &bytes[encoding.prefix().len()..];
    let Readable(value) = encoding.take(&mut rest)?;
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
        assert!(!is_compact(*b"\xff\xff\xffCBOR\0"), "these bytes look like the start of CBOR");
    }

    #[test]
    #[expect(clippy::disallowed_types, reason = "services have hash sets")]
    fn a_type_may_collect_a_hash_set_into_a_list() {
        #[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
        #[serde(from = "Listed", into = "Listed")]
        struct Set(std::collections::HashSet<u8>);
        #[derive(Serialize, Deserialize)]
        struct Listed(Vec<u8>);
        impl From<Set> for Listed {
            fn from(set: Set) -> Self {
                Self(set.0.into_iter().collect())
            }
        }
        impl From<Listed> for Set {
            fn from(listed: Listed) -> Self {
                Self(listed.0.into_iter().collect())
            }
        }

        assert!(is_compact(Set((0..50).collect())));
    }

    #[test]
    fn earlier_releases_read_no_value_from_the_exact_encoding() {
        let bytes = encode(&Some(serde_json::Value::Null)).expect("it has an encoding");
        assert_eq!(Encoding::of(&bytes), Encoding::Exact);
        let mut rest = &bytes[Encoding::Cbor.prefix().len()..];
        assert!(Encoding::Cbor.take::<ciborium::Value>(&mut rest).is_err());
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

        #[derive(Serialize, Deserialize)]
        struct Reset {
            #[serde(skip_deserializing)]
            count: u8,
        }
        assert_eq!(encode(&Reset { count: 1 }), Err("afterwards, `.count` is `0` instead of `1`".into()));
        assert_eq!(decode::<u8>(&[1, 2]), Err("1 bytes are left after it".into()));
    }
}

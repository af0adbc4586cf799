//! Turns the commands, the answers and the state of a service into bytes, and back.
//!
//! A value gets the first encoding from which this program reads an equal value back. "Equal" means that both values have the
//! same [`Digest`], which is also how servers compare their states. If no encoding keeps a value, it is refused.
//!
//! The first choice is the *named* encoding, which stores the name of each field and variant, and the type of each value. Another
//! version of the program gets all that was stored, or an error with the name of the field. It skips only those fields that the
//! writer has marked as having their defaults.
//!
//! We have our own encoding because the usual ones change values. CBOR, JSON and MessagePack write `Some(x)` like `x`, and so
//! confuse `Some(None)` with `None`. Other binary encodings ask for the compact form of addresses, but `serde` reads the readable
//! form inside tagged enums. RON can't read newtypes there. The named encoding asks for the readable form, so a type that rounds
//! that form, such as a size of "1.2 MiB", gets CBOR instead. `postcard` has no names, so a new order of the fields would swap their
//! values. Only a cluster that has not yet converted its old data still writes it.
//!
//! | file | job |
//! |---|---|
//! | `tokens`, `writer`, `input`, `reader` | the named format, and its connection to `serde` |
//! | `named` | reads a value in that format |
//! | `comparison`, `doubts`, `place` | find a value that another version's type has lost, and say where it is |
//! | `lost_names` | finds a field or a variant that a type has lost under the same version |
//! | `compact` | reads CBOR and `postcard` |
//! | `digest`, `outline`, `field_sums` | decide whether two values are equal, and describe their difference |
//! | `order`, `sample` | find the sequences whose order counts |

pub(crate) mod compact;
mod comparison;
pub(crate) mod digest;
mod doubts;
pub(crate) mod field_sums;
mod input;
mod lost_names;
pub(crate) mod named;
pub(crate) mod order;
pub(crate) mod outline;
mod place;
mod reader;
mod sample;
#[cfg(test)]
mod tests;
mod tokens;
mod writer;

use std::io::Write;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use self::digest::{Digest, Form, unordered_hash};
pub(crate) use self::doubts::Doubts;
use self::field_sums::{FieldSums, comes_back_changed};
use self::outline::Outline;
use self::writer::{Dialect, Writer};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Encoding {
    /// It stores values by position, without names and types. So a changed type can read another value from it, unnoticed.
    #[default]
    Postcard,
    Cbor,
    /// The named encoding as release 0.1.3 wrote it, with fewer kinds of tokens.
    Exact,
    Named,
}

/// A value of the service. It gets its readable form, but the library's own times around it stay compact. The encodings write
/// nothing for this wrapper.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Readable<T>(pub(crate) T);

const READABLE: &str = "Readable";

/// Says what a value loses if it gets CBOR in place of the named encoding.
pub(crate) const IN_CBOR: &str = "is stored in CBOR, so a change of its types is checked only in part";

/// The oldest release that must be able to read a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Oldest {
    /// Release 0.1.3, until the cluster has switched to the named encoding.
    WithExact,
    /// Release 0.1.4 or a later one.
    WithNames,
}

impl Oldest {
    /// Returns the encodings that a value may get, in the order in which they are tried.
    pub(crate) const fn encodings(self) -> &'static [Encoding] {
        match self {
            Self::WithExact => &[Encoding::Postcard, Encoding::Cbor, Encoding::Exact],
            Self::WithNames => &[Encoding::Named, Encoding::Cbor],
        }
    }

    /// Says why a value fits into no encoding. `failures` has the reason of each encoding, in their order.
    pub(crate) fn describe_failures(self, failures: &[String]) -> String {
        let mut text = failures[0].clone();
        for (encoding, why) in self.encodings().iter().zip(failures) {
            if *why != failures[0] {
                text += &format!(". With {} instead: {why}", encoding.name());
            }
        }
        text
    }
}

/// The program that has written a value, which decides how carefully the value is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// A program with the same version. A value may come back in another form, such as a local time in another zone. But no field
    /// or variant may be lost, as happens if somebody changes a type without raising the version.
    SameVersion,
    /// A program that may have another version. The value is matched only by its names, and compared.
    OtherVersion,
}

impl Source {
    /// Says what to do if this program can't read a value from this source.
    pub(crate) const fn advice(self) -> &'static str {
        match self {
            Self::SameVersion => {
                "Use a program with the types that have written the value. Each change of a type needs a new `VERSION`, and `needs` \
                 must hold back the commands that the earlier version can't read"
            }
            Self::OtherVersion => {
                "The data of another version is matched by name, so read each struct by its fields, and keep a stored name with \
                 `#[serde(rename)]`. An `alias` doesn't count inside a tagged enum or a flattened struct"
            }
        }
    }
}

/// The digests that must stay the same when a value is read back.
#[derive(Clone, Copy)]
pub(crate) struct Fingerprint {
    pub(crate) digest: Digest,
    /// A compact form can omit a part of a value, such as the scope of an IPv6 address, and only the readable form shows that
    /// loss. So an encoding that stores the compact form must also keep this digest.
    readable: Option<Digest>,
}

impl Fingerprint {
    /// Whether `read` equals the value of this fingerprint.
    pub(crate) fn matches(&self, read: &impl Serialize) -> bool {
        let is_kept = |original: Digest, read: Result<Digest, String>| read.is_ok_and(|read| read.equals(original));
        is_kept(self.digest, Digest::of(read))
            && self.readable.is_none_or(|readable| is_kept(readable, Digest::in_form(read, Form::ReadableUnordered)))
    }
}

impl Encoding {
    /// Returns the start of a command or an answer.
    const fn prefix(self) -> &'static [u8] {
        match self {
            Self::Postcard => b"",
            Self::Cbor => b"\xff\xff\xffCBOR\0",
            // No CBOR begins with one of these last bytes. So a release that doesn't know the encoding reads no wrong value.
            Self::Exact => b"\xff\xff\xffCBOR\0\xff",
            Self::Named => b"\xff\xff\xffCBOR\0\xfe",
        }
    }

    /// Returns the encoding of a command or an answer.
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let marked = [Self::Named, Self::Exact, Self::Cbor];
        marked.into_iter().find(|encoding| bytes.starts_with(encoding.prefix())).unwrap_or_default()
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Postcard => "`postcard`",
            Self::Cbor => "CBOR",
            Self::Exact => "the encoding of Raftarium 0.1.3",
            Self::Named => "the named encoding",
        }
    }

    /// Returns the fingerprint of a value that will be read back from this encoding.
    pub(crate) fn fingerprint(self, value: &impl Serialize) -> Result<Fingerprint, String> {
        let is_compact = matches!(self, Self::Postcard | Self::Cbor);
        let readable = if is_compact { Digest::in_form(value, Form::ReadableUnordered).ok() } else { None };
        Ok(Fingerprint { digest: Digest::of(value)?, readable })
    }

    /// Appends a value, without reading it back.
    pub(crate) fn put(self, value: &impl Serialize, sink: &mut dyn Write) -> Result<(), String> {
        match self {
            Self::Postcard => compact::put_postcard(value, sink),
            Self::Cbor => ciborium::into_writer(value, sink).map_err(|error| error.to_string()),
            Self::Exact => Writer::new(sink, Dialect::Exact).write(value),
            Self::Named => Writer::new(sink, Dialect::Named).write(value),
        }
    }

    /// Takes a value from the start of `bytes`. Only the named encoding fails if the type loses a field. The releases that
    /// introduced the other encodings allowed a program to ignore a field, and such programs must still open their data.
    pub(crate) fn take<T: Serialize + DeserializeOwned>(self, bytes: &mut &[u8], source: Source) -> Result<T, String> {
        if self == Self::Named {
            return named::take(bytes, source);
        }

        let all = *bytes;
        let (value, doubts) = self.take_stand_in(bytes)?;

        // A type may always write a field that it doesn't read. It then writes the stored bytes again, in the order of its maps.
        if doubts.has_unknown_name() {
            let mut written = vec![];
            _ = self.put(&value, &mut written);
            if unordered_hash(&written) != unordered_hash(&all[..all.len() - bytes.len()]) {
                doubts.warn();
            }
        }
        Ok(value)
    }

    /// Takes a value whose type can't be written, with the stored names that the type may have lost.
    pub(crate) fn take_stand_in<T: DeserializeOwned>(self, bytes: &mut &[u8]) -> Result<(T, Doubts), String> {
        match self {
            Self::Postcard => Ok((compact::take_postcard(bytes)?, Doubts::default())),
            Self::Cbor => compact::take_cbor(bytes),
            Self::Exact | Self::Named => named::take_stand_in(bytes),
        }
    }
}

/// The programs that read a command or an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Readers {
    /// They have the version of this program, or a later one.
    Current,
    /// Some have an earlier version, which lacks the newest fields. Encoding then takes one further pass for each field.
    AlsoEarlier,
}

/// Encodes a command or an answer, so that [`decode`] returns an equal value. An error has the reason of each encoding.
pub(crate) fn encode<T: Serialize + DeserializeOwned>(
    value: &T,
    oldest: Oldest,
    readers: Readers,
) -> Result<Vec<u8>, String> {
    let mut failures = vec![];
    for encoding in oldest.encodings() {
        match encode_checked(value, *encoding, readers) {
            Ok(bytes) => return Ok(bytes),
            Err(why) => failures.push(why),
        }
    }
    Err(oldest.describe_failures(&failures))
}

/// Encodes a command or an answer in one encoding, and reads it back.
fn encode_checked<T: Serialize + DeserializeOwned>(
    value: &T,
    encoding: Encoding,
    readers: Readers,
) -> Result<Vec<u8>, String> {
    let mut bytes = encoding.prefix().to_vec();
    if encoding == Encoding::Named && readers == Readers::AlsoEarlier {
        named::write_with_defaults(value, &mut bytes)?;
    } else {
        encoding.put(&Readable(value), &mut bytes)?;
    }

    let read: T = decode(&bytes, Source::SameVersion)?;
    if encoding.fingerprint(value)?.matches(&read) {
        return Ok(bytes);
    }

    // The outlines can show both values. If the readable forms are equal, only the sums can find the field.
    Err(match Outline::changed_field(value, &read) {
        Some(difference) => format!("afterwards, {difference}"),
        None => comes_back_changed(FieldSums::of(value).first_difference(&FieldSums::of(&read))),
    })
}

/// Encodes a command or an answer, without reading it back.
pub(crate) fn encode_as(value: &impl Serialize, encoding: Encoding) -> Result<Vec<u8>, String> {
    let mut bytes = encoding.prefix().to_vec();
    encoding.put(&Readable(value), &mut bytes)?;
    Ok(bytes)
}

/// Decodes a command or an answer of any release.
pub(crate) fn decode<T: Serialize + DeserializeOwned>(bytes: &[u8], source: Source) -> Result<T, String> {
    let encoding = Encoding::of(bytes);
    let mut rest = &bytes[encoding.prefix().len()..];
    let Readable(value) = encoding.take(&mut rest, source)?;

    // In `postcard`, further bytes are a field that this program doesn't know.
    if rest.is_empty() { Ok(value) } else { Err(format!("{} bytes are left after it", rest.len())) }
}

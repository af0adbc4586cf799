//! Turns the commands, the answers and the state of a service into bytes, and back.
//!
//! The *named* encoding stores the name of each field and variant, and the type of each value. Three rules hold:
//!
//! 1. A value is stored only if this program reads the same value back.
//! 2. A later program gets all that was stored, or an error with the name of the field.
//! 3. An earlier program skips only those fields that the writer has marked as having their defaults.
//!
//! We have our own encoding because the usual ones change values. CBOR, JSON and MessagePack write `Some(x)` like `x`, and so
//! confuse `Some(None)` with `None`. Other binary encodings ask for the compact form of addresses, but `serde` reads the readable
//! form inside tagged enums. RON can't read newtypes there.
//!
//! | file | job |
//! |---|---|
//! | `tokens`, `writer`, `input`, `reader` | the format, and its connection to `serde` |
//! | `named` | reads a value, and applies the rules |
//! | `comparison`, `doubts`, `place` | find a lost value or a lost name, and say where it is |
//! | `earlier` | the encodings of earlier releases |
//! | `digest`, `outline` | compare the states of different servers |
//!
//! One check enforces the first two rules: after reading a value, the crate encodes it again, and
//! compares the new tokens with the stored tokens.

mod comparison;
pub(crate) mod digest;
mod doubts;
pub(crate) mod earlier;
mod input;
pub(crate) mod named;
#[cfg(feature = "testing")]
pub(crate) mod outline;
mod place;
mod reader;
#[cfg(test)]
mod tests;
mod tokens;
mod writer;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub(crate) use self::comparison::Summary;
pub(crate) use self::doubts::Doubts;
use self::doubts::ReadingTypes;
use self::reader::Matching;
pub(crate) use self::writer::Types;

/// Snapshots store this type, so new variants come last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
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

    /// Takes a value from the start of `bytes`. Fails with the name of a field that its type would lose, if the encoding is the
    /// named one.
    pub(crate) fn take<T: Serialize + DeserializeOwned>(self, bytes: &mut &[u8]) -> Result<T, String> {
        if self == Self::Named {
            return named::take(bytes);
        }

        let stored = *bytes;
        let (value, doubts) = self.take_stand_in(bytes)?;
        self.judge(doubts.without_buffered_names().settle(&value, stored, ReadingTypes::OfTheValue))?;
        Ok(value)
    }

    /// Takes a value whose type can't be written. [`check_migrated`](Self::check_migrated) must get the doubts.
    pub(crate) fn take_stand_in<T: DeserializeOwned>(self, bytes: &mut &[u8]) -> Result<(T, Doubts), String> {
        match self {
            Self::Postcard => Ok((earlier::take_postcard(bytes)?, Doubts::default())),
            Self::Cbor => earlier::take_cbor(bytes),
            Self::Exact => named::take_with_doubts(bytes, Matching::Names),
            Self::Named => named::take_stand_in(bytes),
        }
    }

    /// Fails if a state lacks a field that `migrate` has not declared. `doubts` come from reading `stored`.
    pub(crate) fn check_migrated(self, state: &impl Serialize, doubts: Doubts, stored: &[u8]) -> Result<(), String> {
        self.judge(doubts.settle(&Readable(state), stored, ReadingTypes::MayBeStandIns))
    }

    /// Turns a lost field of an earlier encoding into a warning. The releases that wrote it allowed programs to ignore a field, and
    /// those programs must still open their data.
    fn judge(self, kept: Result<(), String>) -> Result<(), String> {
        if let (Err(why), false) = (&kept, self == Self::Named) {
            tracing::warn!("data of an earlier release loses a field: {why}");
            return Ok(());
        }
        kept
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

/// Encodes a command or an answer, so that [`decode`] returns an equal value.
pub(crate) fn encode<T: Serialize + DeserializeOwned>(value: &T, readers: Readers) -> Result<Vec<u8>, String> {
    let prefix = Encoding::Named.prefix();
    let mut bytes = prefix.to_vec();
    let types = match readers {
        Readers::Current => named::write(&Readable(value), &mut bytes)?,
        Readers::AlsoEarlier => named::write_with_defaults(value, &mut bytes)?,
    };

    named::read_back::<Readable<T>>(&mut &bytes[prefix.len()..], &types)?;
    Ok(bytes)
}

/// Decodes a command or an answer of any release.
pub(crate) fn decode<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    let encoding = Encoding::of(bytes);
    let mut rest = &bytes[encoding.prefix().len()..];
    let Readable(value) = encoding.take(&mut rest)?;

    // In `postcard`, further bytes are a field that this program doesn't know.
    if rest.is_empty() { Ok(value) } else { Err(format!("{} bytes are left after it", rest.len())) }
}

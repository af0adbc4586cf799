//! Reads the named encoding, and makes sure that a changed type has kept all that was stored.

use std::collections::BTreeSet;
use std::io::{self, Write};

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::comparison::{self, Loss};
use super::digest::Digest;
use super::doubts::Doubts;
use super::input::{Input, Stream};
use super::place::explain_error;
use super::reader::{Matching, Reader, Share};
use super::writer::{Dialect, Field, Part, Treatment, Writer};
use super::{Readable, Source};

const BY_NAMES: &[Matching] = &[Matching::Names, Matching::NamesWithFlatOptions];
/// Positions are safe only while the type is the one that has written the value.
const ALSO_BY_POSITIONS: &[Matching] = &[Matching::Names, Matching::NamesWithFlatOptions, Matching::Positions];

/// Appends a value in its readable form, and marks each field that the type would fill with the same value if the field were
/// missing. An earlier program that doesn't know such a field may skip it.
pub(super) fn write_with_defaults<T: Serialize + DeserializeOwned>(
    value: &T,
    sink: &mut dyn Write,
) -> Result<(), String> {
    let value = &Readable(value);
    let mut fields = BTreeSet::new();
    let mut note = |field| {
        fields.insert(field);
        Treatment::Write
    };
    write_fields(value, &mut io::sink(), &mut note)?;

    let whole = Digest::of(value)?;
    fields.retain(|field| {
        let mut shorter = vec![];
        let mut omit = |other| if other == *field { Treatment::Omit } else { Treatment::Write };
        let read = write_fields(value, &mut shorter, &mut omit)
            .and_then(|()| read::<Readable<T>>(&mut Reader::new(Input::whole(&shorter), Matching::Names), &shorter));
        read.and_then(|read| Digest::of(&read)).is_ok_and(|read| read.equals(whole))
    });

    write_fields(value, sink, &mut |field| {
        if fields.contains(&field) { Treatment::MarkAsDefault } else { Treatment::Write }
    })
}

fn write_fields(
    value: &impl Serialize,
    sink: &mut dyn Write,
    treat: &mut dyn FnMut(Field) -> Treatment,
) -> Result<(), String> {
    let mut observer = |part: Part<'_>| if let Part::Field(field) = part { treat(field) } else { Treatment::Write };
    Writer::new(sink, Dialect::Named).observed_by(&mut observer).write(value)
}

/// Takes a value from the start of `bytes`. Fails with the name of a field if the type would lose a part of it.
pub(super) fn take<T: Serialize + DeserializeOwned>(bytes: &mut &[u8], source: Source) -> Result<T, String> {
    match source {
        Source::Admitted => take_admitted(bytes),
        Source::SameVersion => take_compared(bytes, ALSO_BY_POSITIONS, Loss::OfValue),
        Source::OtherVersion => take_compared(bytes, BY_NAMES, Loss::OfValue),
        Source::Uncompared => take_compared(bytes, ALSO_BY_POSITIONS, Loss::OfValue)
            .or_else(|_| take_compared(bytes, &[Matching::Names], Loss::OfField)),
    }
}

/// Takes a value with the matching that it had when it was admitted. The bytes don't name that matching, so a comparison has to
/// find it in two rare cases: for a type that writes other names than it reads, and for `Some(None)`.
fn take_admitted<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let mut reader = Reader::new(Input::whole(bytes), Matching::Names);
    let Some(value) = reader.read().ok().filter(|_| !reader.doubts.has_unknown_name()) else {
        return take_compared(bytes, ALSO_BY_POSITIONS, Loss::OfValue);
    };

    if reader.has_nested_none
        && let Ok(value) = take_compared(bytes, BY_NAMES, Loss::OfValue)
    {
        return Ok(value);
    }
    *bytes = &bytes[reader.input.position()..];
    Ok(value)
}

/// Takes a value with the first of these matchings that avoids this kind of loss.
fn take_compared<T: Serialize + DeserializeOwned>(
    bytes: &mut &[u8],
    matchings: &[Matching],
    loss: Loss,
) -> Result<T, String> {
    first_success(matchings, |matching| {
        let mut reader = Reader::new(Input::whole(bytes), matching);
        let value = read(&mut reader, bytes)?;

        let (stored, rest) = bytes.split_at(reader.input.position());
        comparison::compare(stored, &reader.undeclared, &value, loss)?;
        *bytes = rest;
        Ok(value)
    })
}

/// Takes a value whose type can't be written. The doubts must be settled with the value that is made of it.
pub(super) fn take_stand_in<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<(T, Doubts), String> {
    first_success(BY_NAMES, |matching| {
        let mut reader = Reader::new(Input::whole(bytes), matching);
        reader.doubts = Doubts::with_buffered_names();
        let value = read(&mut reader, bytes)?;
        *bytes = &bytes[reader.input.position()..];
        Ok((value, reader.doubts))
    })
}

fn read<T: DeserializeOwned>(reader: &mut Reader<'_>, bytes: &[u8]) -> Result<T, String> {
    reader.read().map_err(|error| explain_error(bytes, reader.input.failed_at(), &error.to_string()))
}

/// Reads a value from a stream, with only the elements of its lists and maps whose position leaves the remainder `nth` when it
/// is divided by `count`. `None` if the value is unreadable, or if the matching by names may be the wrong one.
pub(crate) fn take_share<T: DeserializeOwned>(stream: Stream<'_>, nth: usize, count: usize) -> Option<T> {
    let mut reader = Reader::new(Input::parts(stream), Matching::Names);
    reader.share = Some(Share { nth, count });
    reader.read().ok().filter(|_| !reader.doubts.has_unknown_name())
}

/// Returns the result of the first choice that succeeds, or else the error of the first choice.
fn first_success<C: Copy, T>(choices: &[C], mut attempt: impl FnMut(C) -> Result<T, String>) -> Result<T, String> {
    let mut first_error = None;
    for choice in choices {
        match attempt(*choice) {
            Ok(result) => return Ok(result),
            Err(why) => _ = first_error.get_or_insert(why),
        }
    }
    Err(first_error.unwrap_or_default())
}

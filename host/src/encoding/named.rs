//! Reads the named encoding, and makes sure that a changed type has kept all that was stored.

use std::collections::BTreeSet;
use std::io::{self, Write};

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::digest::Digest;
use super::doubts::Doubts;
use super::input::{Input, Stream};
use super::lost_names::Rewrite;
use super::place::explain_error;
use super::reader::{Matching, Reader, Share};
use super::tokens::NameSet;
use super::writer::{Dialect, Field, Part, Treatment, Writable, Writer};
use super::{Readable, Source, comparison, lost_names};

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
        if fields.contains(&field) { Treatment::Mark } else { Treatment::Write }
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
        Source::SameVersion => take_own(bytes),
        Source::OtherVersion => take_compared(bytes),
    }
}

/// Takes a value of this program's version. Fails only if the type can't read it, or loses a field or a variant.
///
/// The bytes don't name the matching that the value had when it was admitted. That matters in two rare cases: for a type that
/// writes other names than it reads, and for `Some(None)`. The matching whose value is closest to the stored one then counts.
fn take_own<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let all = *bytes;
    let (mut first_error, mut closest) = (None, None);
    for matching in ALSO_BY_POSITIONS.iter().copied() {
        let mut reader = Reader::new(Input::whole(all), matching);
        let attempt = read::<T>(&mut reader, all).and_then(|value| {
            let stored = &all[..reader.input.position()];
            Ok((judge(stored, &reader, matching, &value, &|bytes| rewrite::<T>(bytes, matching))?, value))
        });

        match attempt {
            Ok((0, value)) => {
                *bytes = &all[reader.input.position()..];
                return Ok(value);
            }
            // Positions win a tie, because they pass a value to its field where the names leave a default.
            Ok((distance, _)) => {
                if closest
                    .is_none_or(|(best, _)| distance < best || distance == best && matching == Matching::Positions)
                {
                    closest = Some((distance, matching));
                }
            }
            Err(why) => _ = first_error.get_or_insert(why),
        }
    }

    // A second reading needs less memory than keeping a state during the other attempts.
    let Some((_, matching)) = closest else { return Err(first_error.unwrap_or_default()) };
    let mut reader = Reader::new(Input::whole(all), matching);
    let value = read(&mut reader, all)?;
    *bytes = &all[reader.input.position()..];
    Ok(value)
}

/// Fails if `value` has lost a stored name. Otherwise, returns its distance from `stored`, or 0 if no other matching can be right.
fn judge(
    stored: &[u8],
    reader: &Reader<'_>,
    matching: Matching,
    value: &dyn Writable,
    rewrite: Rewrite<'_>,
) -> Result<usize, String> {
    if !reader.has_only_declared_names() {
        lost_names::check(stored, reader, value, rewrite)?;
    }
    let is_certain = matching == Matching::Names && !reader.has_nested_none && !reader.doubts.has_unknown_name();
    if is_certain { Ok(0) } else { comparison::distance(stored, value) }
}

/// Reads a value, and returns the bytes that it writes.
fn rewrite<T: Serialize + DeserializeOwned>(bytes: &[u8], matching: Matching) -> Option<Vec<u8>> {
    let value: T = Reader::new(Input::whole(bytes), matching).read().ok()?;
    let mut written = vec![];
    Writer::new(&mut written, Dialect::Named).write(&value).ok()?;
    Some(written)
}

/// Takes a value with the first matching by names that keeps each stored value.
fn take_compared<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    first_success(BY_NAMES, |matching| {
        let mut reader = Reader::new(Input::whole(bytes), matching);
        let value = read(&mut reader, bytes)?;

        let (stored, rest) = bytes.split_at(reader.input.position());
        comparison::compare(stored, &reader.undeclared, &value)?;
        *bytes = rest;
        Ok(value)
    })
}

/// Names the first value in `stored` that has changed in `read`, if the tokens show one.
pub(crate) fn first_change(stored: &[u8], read: &impl Serialize) -> Option<String> {
    comparison::compare(stored, &NameSet::default(), read).err()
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

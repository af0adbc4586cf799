//! Reads the named encoding, and makes sure that the type has kept all that was stored.

use std::collections::BTreeSet;
use std::io::{self, Write};

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Readable;
use super::comparison::{self, Rewritten};
use super::doubts::{Doubts, ReadingTypes};
use super::input::{Input, Stream};
use super::place::explain_error;
use super::reader::{Matching, Reader};
use super::writer::{Dialect, Field, Part, Treatment, Types, Writer};

/// The first matching that keeps the whole value counts. The others serve only unusual `serde` attributes.
const MATCHINGS: [Matching; 3] = [Matching::Names, Matching::NamesWithFlatOptions, Matching::Positions];

/// Appends a value. Returns its types, for [`read_back`].
pub(crate) fn write(value: &impl Serialize, sink: &mut dyn Write) -> Result<Types, String> {
    Writer::new(sink, Dialect::Named).write(value)
}

/// Appends a value in its readable form, and marks each field that the type would fill with the same value if the field were missing. An earlier
/// program that doesn't know such a field may skip it.
pub(super) fn write_with_defaults<T: Serialize + DeserializeOwned>(
    value: &T,
    sink: &mut dyn Write,
) -> Result<Types, String> {
    let value = &Readable(value);
    let mut fields = BTreeSet::new();
    let mut note = |field| {
        fields.insert(field);
        Treatment::Write
    };
    write_fields(value, &mut io::sink(), &mut note)?;

    let whole = comparison::Summary::of(value)?;
    fields.retain(|field| {
        let mut shorter = vec![];
        let mut omit = |other| if other == *field { Treatment::Omit } else { Treatment::Write };
        let read = write_fields(value, &mut shorter, &mut omit)
            .and_then(|_| read::<Readable<T>>(&mut Reader::new(Input::whole(&shorter), Matching::Names), &shorter));
        read.and_then(|read| comparison::Summary::of(&read)).is_ok_and(|read| read.is_same(&whole))
    });

    write_fields(value, sink, &mut |field| {
        if fields.contains(&field) { Treatment::MarkAsDefault } else { Treatment::Write }
    })
}

fn write_fields(
    value: &impl Serialize,
    sink: &mut dyn Write,
    treat: &mut dyn FnMut(Field) -> Treatment,
) -> Result<Types, String> {
    let mut observer = |part: Part<'_>| if let Part::Field(field) = part { treat(field) } else { Treatment::Write };
    Writer::new(sink, Dialect::Named).observed_by(&mut observer).write(value)
}

/// Takes a value from the start of `bytes`. Fails with the name of a field if the type would lose a part of it.
pub(super) fn take<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    Ok(take_compared(bytes)?.0)
}

/// Takes a value that this program has just written. Fails unless it is the same value again, with the same `types`.
pub(crate) fn read_back<T: Serialize + DeserializeOwned>(bytes: &mut &[u8], types: &Types) -> Result<T, String> {
    let start = *bytes;
    let (value, rewritten) = take_compared(bytes)?;

    match rewritten {
        Rewritten::Same(read) => match types.difference(&read) {
            None => Ok(value),
            Some(field) => Err(format!("{field} comes back as another type or variant")),
        },
        Rewritten::Changed => {
            let field = comparison::first_change(&start[..start.len() - bytes.len()], &value)?;
            Err(format!("{field} comes back with another value"))
        }
    }
}

fn take_compared<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<(T, Rewritten), String> {
    let mut first_error = None;
    for matching in MATCHINGS {
        let mut reader = Reader::new(Input::whole(bytes), matching);
        let compared = read::<T>(&mut reader, bytes).and_then(|value| {
            let stored = &bytes[..reader.input.position()];
            let rewritten = comparison::compare(stored, &reader.exemptions, &value);
            // A missing name explains a lost value better than the value itself.
            if !matches!(rewritten, Ok(Rewritten::Same(_))) {
                std::mem::take(&mut reader.doubts).settle(&value, stored, ReadingTypes::OfTheValue)?;
            }
            Ok((value, rewritten?))
        });

        match compared {
            Ok(compared) => {
                *bytes = &bytes[reader.input.position()..];
                return Ok(compared);
            }
            Err(why) => _ = first_error.get_or_insert(why),
        }
    }
    Err(first_error.unwrap_or_default())
}

/// Like [`take`], but it compares the values only if the type has ignored a name.
pub(crate) fn take_by_names<T: Serialize + DeserializeOwned>(bytes: &mut &[u8]) -> Result<T, String> {
    let mut reader = Reader::new(Input::whole(bytes), Matching::Names);
    if let Ok(value) = reader.read()
        && reader.doubts.is_empty()
    {
        *bytes = &bytes[reader.input.position()..];
        return Ok(value);
    }
    take(bytes)
}

/// Takes a value whose type can't be written. The doubts must be settled with the value that is made of it.
pub(super) fn take_stand_in<T: DeserializeOwned>(bytes: &mut &[u8]) -> Result<(T, Doubts), String> {
    for matching in MATCHINGS {
        let mut rest = *bytes;
        if let Ok((value, doubts)) = take_with_doubts(&mut rest, matching)
            && !doubts.has_unknown_names()
        {
            *bytes = rest;
            return Ok((value, doubts));
        }
    }
    take_with_doubts(bytes, Matching::Names)
}

pub(super) fn take_with_doubts<T: DeserializeOwned>(
    bytes: &mut &[u8],
    matching: Matching,
) -> Result<(T, Doubts), String> {
    let mut reader = Reader::new(Input::whole(bytes), matching);
    reader.doubts = Doubts::with_buffered_names();
    let value = read(&mut reader, bytes)?;
    *bytes = &bytes[reader.input.position()..];
    Ok((value, reader.doubts))
}

fn read<T: DeserializeOwned>(reader: &mut Reader<'_>, bytes: &[u8]) -> Result<T, String> {
    reader.read().map_err(|error| explain_error(bytes, reader.input.failed_at(), &error.to_string()))
}

/// Returns whether a stream begins with a value of this type, with names that the type knows. Of each list and each map, only
/// the elements in the first `kept_bytes` are in memory at the same time.
pub(crate) fn skim<T: DeserializeOwned>(stream: Stream<'_>, kept_bytes: usize) -> bool {
    let mut reader = Reader::new(Input::parts(stream), Matching::Names);
    reader.kept_bytes = kept_bytes;
    reader.read::<T>().is_ok() && reader.doubts.is_empty()
}

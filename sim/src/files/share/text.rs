//! A whole file in a link, such as the exercise of a teacher: `1.`, then the compressed text.

use alloc::format;
use alloc::string::String;

use super::{ShareError, pack};

const VERSION: &str = "1.";
/// Today's version of the whiteboard's notation. Links of all versions have the same packing.
pub const NOTATION: u32 = 4;
/// The largest text, in bytes.
const TEXT_MAX: usize = 100_000;

/// Returns the characters for a link.
///
/// # Errors
///
/// If the text is longer than 100 kB.
pub fn to_link(text: &str) -> Result<String, ShareError> {
    packed(VERSION, text)
}

/// Like [`to_link`], for the text of a whiteboard.
///
/// # Errors
///
/// If the text is longer than 100 kB.
pub fn whiteboard_to_link(text: &str) -> Result<String, ShareError> {
    packed(&format!("{NOTATION}."), text)
}

fn packed(version: &str, text: &str) -> Result<String, ShareError> {
    if text.len() > TEXT_MAX {
        return Err(ShareError::TooLong { given: text.len(), max: TEXT_MAX });
    }
    Ok(format!("{version}{}", pack::to_characters(&pack::pack(&[], text.as_bytes()))))
}

/// Returns the text in the characters of a link.
///
/// # Errors
///
/// If they are damaged or incomplete, or are of an unknown version.
pub fn from_link(characters: &str) -> Result<String, ShareError> {
    unpacked(characters.strip_prefix(VERSION).ok_or(ShareError::Damaged)?)
}

/// Reads the link of a whiteboard. `None` if the characters are of another version than `notation`.
#[must_use]
pub fn whiteboard_from_link(characters: &str, notation: u32) -> Option<Result<String, ShareError>> {
    characters.strip_prefix(&format!("{notation}.")).map(unpacked)
}

fn unpacked(characters: &str) -> Result<String, ShareError> {
    let packed = pack::from_characters(characters)?;
    String::from_utf8(pack::unpack(&[], &packed, TEXT_MAX)?).map_err(|_| ShareError::Damaged)
}

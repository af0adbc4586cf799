//! Windows PowerShell saves the output of programs as UTF-16.

use std::string::FromUtf8Error;

/// Returns the text of a whole file in UTF-8 or UTF-16, without a byte-order mark.
///
/// ```
/// let saved = b"\xff\xfe{\0}\0";
/// assert_eq!(raftarium_observe::decode(saved.to_vec())?, "{}");
/// # Ok::<(), std::string::FromUtf8Error>(())
/// ```
///
/// # Errors
///
/// If the file has another encoding. The error contains the place of the first unknown character.
pub fn decode(bytes: Vec<u8>) -> Result<String, FromUtf8Error> {
    let text = String::from_utf8(Encoding::default().decode(&bytes).unwrap_or(bytes))?;
    Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text))
}

/// Converts UTF-16 to UTF-8. The first bytes tell the encoding.
#[derive(Clone, Debug, Default)]
pub(crate) enum Encoding {
    /// The first bytes decide.
    #[default]
    Unknown,
    Utf8,
    /// The text, with the bytes of an unfinished character.
    Utf16 {
        is_big: bool,
        rest: Vec<u8>,
    },
}

impl Encoding {
    /// Returns the next bytes as UTF-8. `None` if they are UTF-8 already.
    pub(crate) fn decode(&mut self, bytes: &[u8]) -> Option<Vec<u8>> {
        if let Self::Unknown = self {
            *self = match bytes {
                [] => return None,
                [0xff, 0xfe, ..] => Self::Utf16 { is_big: false, rest: Vec::new() },
                [0xfe, 0xff, ..] => Self::Utf16 { is_big: true, rest: Vec::new() },
                // Some programs leave out the mark. Then the first characters are from ASCII, and only half of the bytes
                // are zero.
                [1..=u8::MAX, 0, 1..=u8::MAX, 0, ..] => Self::Utf16 { is_big: false, rest: Vec::new() },
                [0, 1..=u8::MAX, 0, 1..=u8::MAX, ..] => Self::Utf16 { is_big: true, rest: Vec::new() },
                _ => Self::Utf8,
            };
        }
        let Self::Utf16 { is_big, rest } = self else { return None };
        rest.extend_from_slice(bytes);
        let unit = if *is_big { u16::from_be_bytes } else { u16::from_le_bytes };
        let (pairs, _) = rest.as_chunks();
        let mut units: Vec<u16> = pairs.iter().copied().map(unit).collect();
        // A character can have two units.
        if units.last().is_some_and(|last| (0xd800..0xdc00).contains(last)) {
            units.pop();
        }
        rest.drain(..units.len() * 2);
        Some(String::from_utf16_lossy(&units).into_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_of_any_size_give_the_same_text() {
        let text = "\u{feff}S1 führt 🚀\r\n";
        for is_big in [false, true] {
            let bytes: Vec<u8> = text
                .encode_utf16()
                .flat_map(|unit| if is_big { unit.to_be_bytes() } else { unit.to_le_bytes() })
                .collect();
            for size in 2..9 {
                let mut encoding = Encoding::default();
                let read: Vec<u8> = bytes.chunks(size).filter_map(|piece| encoding.decode(piece)).flatten().collect();
                assert_eq!(String::from_utf8_lossy(&read), text, "pieces of {size}");
            }
        }
        assert_eq!(Encoding::default().decode("S1 führt".as_bytes()), None);
    }

    #[test]
    fn a_whole_file_needs_no_mark() {
        for mark in ["", "\u{feff}"] {
            let text = format!("{mark}{{\"S1\": \"führt\"}}\n");
            let units = || text.encode_utf16();
            for bytes in [
                text.clone().into_bytes(),
                units().flat_map(u16::to_le_bytes).collect(),
                units().flat_map(u16::to_be_bytes).collect(),
            ] {
                assert_eq!(decode(bytes).as_deref(), Ok("{\"S1\": \"führt\"}\n"));
            }
        }
        let error = decode(b"S1 f\xfchrt".to_vec()).expect_err("Latin-1");
        assert_eq!(error.utf8_error().valid_up_to(), 4);
    }
}

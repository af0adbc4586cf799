//! Decodes text by its byte-order mark. Windows PowerShell and Notepad save UTF-16 with such a mark. All other text is UTF-8.
//!
//! The standard library does the decoding, because this crate is part of downloads: a decoder of `encoding_rs` brings the
//! tables of all legacy encodings. It also can't be cloned, as a [`Log`](crate::Log) can.

use std::string::FromUtf8Error;

/// Returns the text of a whole file, without its byte-order mark. The file is in UTF-8, or in UTF-16 with that mark.
///
/// ```
/// let saved = b"\xff\xfe{\0}\0";
/// assert_eq!(raftarium_observe::decode(saved.to_vec())?, "{}");
/// # Ok::<(), std::string::FromUtf8Error>(())
/// ```
///
/// # Errors
///
/// If a file without the mark of UTF-16 is no valid UTF-8. The error contains the place of the first unknown character.
pub fn decode(bytes: Vec<u8>) -> Result<String, FromUtf8Error> {
    let text = match Utf16::by_mark(&bytes) {
        Some(mut utf16) => utf16.decode(&bytes),
        None => String::from_utf8(bytes)?,
    };
    Ok(text.strip_prefix('\u{feff}').map(str::to_owned).unwrap_or(text))
}

/// The refusal of a text in UTF-16 that doesn't tell its encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the text is in UTF-16 without a byte-order mark. Save it as UTF-8")]
pub struct MissingMark;

/// Names the cause for a file that would otherwise be read as nonsense. `start` has its first bytes.
///
/// # Errors
///
/// If every second byte at the start is zero. The zeros that a crash leaves in a log, and those of binary files, come in runs.
pub fn require_mark(start: &[u8]) -> Result<(), MissingMark> {
    let has_run = || start.as_chunks().0.iter().take(256).any(|pair| *pair == [0, 0]);
    match start {
        [_, 0, _, 0, ..] | [0, _, 0, _, ..] if !has_run() => Err(MissingMark),
        _ => Ok(()),
    }
}

/// A text in UTF-16 that arrives in pieces.
#[derive(Clone, Debug)]
pub(crate) struct Utf16 {
    unit: fn([u8; 2]) -> u16,
    /// The bytes of an unfinished character.
    rest: Vec<u8>,
}

impl Utf16 {
    /// Returns `None` unless `start` has the mark of UTF-16.
    pub(crate) fn by_mark(start: &[u8]) -> Option<Self> {
        let unit = match start {
            [0xff, 0xfe, ..] => u16::from_le_bytes,
            [0xfe, 0xff, ..] => u16::from_be_bytes,
            _ => return None,
        };
        Some(Self { unit, rest: Vec::new() })
    }

    /// Returns the characters that end in the next piece.
    pub(crate) fn decode(&mut self, piece: &[u8]) -> String {
        self.rest.extend_from_slice(piece);
        let mut units = Vec::from_iter(self.rest.as_chunks().0.iter().copied().map(self.unit));

        // The first half of a surrogate pair waits for the second half.
        units.pop_if(|last| (0xd800..0xdc00).contains(last));
        self.rest.drain(..units.len() * 2);
        String::from_utf16_lossy(&units)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "S1 führt 🚀\r\n";

    fn in_both_orders(text: &str) -> [Vec<u8>; 2] {
        [u16::to_le_bytes, u16::to_be_bytes].map(|bytes| text.encode_utf16().flat_map(bytes).collect())
    }

    #[test]
    fn pieces_of_any_size_give_the_same_text() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in in_both_orders(&marked) {
            for size in 1..9 {
                let mut utf16 = Utf16::by_mark(&bytes).expect("a mark");
                let read = String::from_iter(bytes.chunks(size).map(|piece| utf16.decode(piece)));
                assert_eq!(read, marked, "pieces of {size}");
            }
        }
    }

    #[test]
    fn the_mark_tells_the_encoding() {
        let marked = format!("\u{feff}{TEXT}");
        for bytes in in_both_orders(&marked).into_iter().chain([marked.into(), TEXT.into()]) {
            assert_eq!(require_mark(&bytes), Ok(()));
            assert_eq!(decode(bytes).as_deref(), Ok(TEXT));
        }

        let error = decode(b"S1 f\xfchrt".to_vec()).expect_err("Latin-1");
        assert_eq!(error.utf8_error().valid_up_to(), 4);
    }

    #[test]
    fn a_missing_mark_differs_from_other_zeros() {
        for bytes in in_both_orders(TEXT) {
            assert_eq!(require_mark(&bytes), Err(MissingMark));
        }
        for bytes in [&b""[..], b"\0\0\0\0\0S1 leads", b"\0S1 leads", b"S1\0 leads", b"\x01\0\x02\0\0\0\0\0"] {
            assert_eq!(require_mark(bytes), Ok(()), "{bytes:?}");
        }
    }
}

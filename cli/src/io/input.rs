//! Reads files and the standard input. Files can be compressed, and text is in UTF-8, or in UTF-16 with a byte-order mark.

use std::borrow::Cow;
use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Cursor, IsTerminal as _, Read};
use std::path::Path;
use std::sync::Once;

use encoding_rs_io::DecodeReaderBytesBuilder;
use flate2::read::MultiGzDecoder;
use raftarium_observe::require_mark;

use super::{interrupt, say};
use crate::error::Error;

/// The number of bytes that are read at once.
const CHUNK: usize = 1 << 20;
/// The most bytes of one file that the program holds in memory. Without a limit, a device or an archive that unpacks without
/// end would use up the memory. The page opens recordings of up to 200 MB, and runs of up to 16 MB.
const HELD_MAX: usize = 500_000_000;

const WAITING: &str = if cfg!(windows) {
    "Waiting for input. Paste it, and then press Ctrl-Z and Enter on an empty line. Ctrl-C quits."
} else {
    "Waiting for input. Paste it, and then press Ctrl-D on an empty line. Ctrl-C quits."
};

/// The standard input. It refuses to seek.
pub(super) struct Stdin {
    lock: io::StdinLock<'static>,
}

impl Read for Stdin {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        let count = self.lock.read(bytes)?;
        if count == 0 && !bytes.is_empty() {
            interrupt::end_typing();
        }
        Ok(count)
    }
}

impl io::Seek for Stdin {
    fn seek(&mut self, _: io::SeekFrom) -> io::Result<u64> {
        Err(io::ErrorKind::NotSeekable.into())
    }
}

/// Opens the standard input. If it is a terminal, says that the program waits, because it would seem to hang.
pub(super) fn stdin() -> Stdin {
    static ANNOUNCED: Once = Once::new();
    if io::stdin().is_terminal() {
        ANNOUNCED.call_once(|| {
            interrupt::begin_typing();
            say::note(WAITING);
        });
    }
    Stdin { lock: io::stdin().lock() }
}

/// Whether a pipe or a file gives some bytes to the standard input.
///
/// # Errors
///
/// If the input cannot be read.
pub(crate) fn is_piped() -> Result<bool, Error> {
    Ok(!io::stdin().is_terminal() && !peek()?.is_empty())
}

/// Whether `path` stands for the standard input.
pub(crate) fn is_stdin(path: &Path) -> bool {
    path == Path::new("-")
}

/// Returns the name of a file for messages.
pub(crate) fn name(path: &Path) -> String {
    if is_stdin(path) { "the standard input".to_owned() } else { path.display().to_string() }
}

/// Returns the first bytes of the standard input. It remains unread.
///
/// # Errors
///
/// If the input cannot be read.
pub(crate) fn peek() -> Result<Vec<u8>, Error> {
    let start = stdin().lock.fill_buf().map(<[u8]>::to_vec);
    start.map_err(|source| unreadable(Path::new("-"), source))
}

/// Reads a whole text.
///
/// # Errors
///
/// If the file cannot be read, or is no text.
pub(crate) fn text(path: &Path) -> Result<String, Error> {
    let bytes = at_most(path, open_text(path)?, HELD_MAX)?;
    valid_text(path, bytes.ok_or_else(|| too_large(path, "a file"))?)
}

/// Reads a whole text of at most `max` bytes in UTF-8. A longer or endless input is not read to its end.
///
/// # Errors
///
/// If the file cannot be read, is no text, or is too long.
pub(crate) fn short_text(path: &Path, max: usize) -> Result<String, Error> {
    let too_long = || Error::Malformed { given: name(path), reason: format!("the text has more than {max} bytes") };
    valid_text(path, at_most(path, open_text(path)?, max)?.ok_or_else(too_long)?)
}

fn valid_text(path: &Path, bytes: Vec<u8>) -> Result<String, Error> {
    let malformed = |reason: String| Error::Malformed { given: name(path), reason };
    let text = String::from_utf8(bytes).map_err(|error| {
        let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        let line = valid.iter().filter(|&&byte| byte == b'\n').count() + 1;
        malformed(format!("line {line} has a character that is not in UTF-8. Save the file as UTF-8"))
    })?;
    if text.trim().is_empty() {
        return Err(malformed("the file is empty".to_owned()));
    }
    if text.contains('\0') {
        return Err(malformed("this is no text, or not in UTF-8. Save the file as UTF-8".to_owned()));
    }
    Ok(text)
}

/// Passes a text to `take`, in pieces of whole lines. Bytes that are no characters become U+FFFD.
///
/// # Errors
///
/// If the file cannot be read, or a line is too long.
pub(crate) fn lines(path: &Path, mut take: impl FnMut(&str)) -> Result<(), Error> {
    let (mut file, mut rest) = (open_text(path)?, Vec::new());
    loop {
        let start = rest.len();
        if file.by_ref().take(CHUNK as u64).read_to_end(&mut rest).map_err(|source| unreadable(path, source))? == 0 {
            break;
        }
        if rest.len() > HELD_MAX {
            return Err(too_large(path, "a line"));
        }

        let last_break = rest[start..].iter().rposition(|&byte| byte == b'\n');
        if let Some(end) = last_break.map(|place| start + place + 1).filter(|_| rest.len() >= 2 * CHUNK) {
            take(&lossy(&rest[..end]));
            rest.drain(..end);
        }
    }

    take(&lossy(&rest));
    Ok(())
}

/// Returns the same text as `String::from_utf8_lossy`, which is much slower for valid text.
fn lossy(bytes: &[u8]) -> Cow<'_, str> {
    str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed)
}

/// Reads a JSON object.
///
/// # Errors
///
/// If the file cannot be read, or begins with something else, such as a comment.
pub(crate) fn json(path: &Path) -> Result<String, Error> {
    let text = text(path)?;
    let start: String = text.trim_start().chars().take_while(|character| *character != '\n').take(20).collect();
    if start.starts_with(['{', '[']) {
        return Ok(text);
    }
    Err(Error::Malformed { given: name(path), reason: format!("this is no JSON, because it begins with `{start}`") })
}

/// Reads a whole file.
///
/// # Errors
///
/// If the file cannot be read, or is too large.
pub(crate) fn bytes(path: &Path) -> Result<Vec<u8>, Error> {
    at_most(path, open(path)?, HELD_MAX)?.ok_or_else(|| too_large(path, "a file"))
}

/// Reads a whole file. `None` if it has more than `max` bytes, of which the rest stays unread.
fn at_most(path: &Path, file: impl Read, max: usize) -> Result<Option<Vec<u8>>, Error> {
    let mut bytes = Vec::new();
    file.take(max as u64 + 1).read_to_end(&mut bytes).map_err(|source| unreadable(path, source))?;
    Ok((bytes.len() <= max).then_some(bytes))
}

fn too_large(path: &Path, part: &str) -> Error {
    let reason = format!("this is too large: {part} can have at most {} MB", HELD_MAX / 1_000_000);
    Error::Malformed { given: name(path), reason }
}

fn unreadable(path: &Path, source: io::Error) -> Error {
    Error::File { doing: "reading", path: name(path).into(), source }
}

/// Returns the contents of a file without a byte-order mark. UTF-16 becomes UTF-8, and all other bytes stay as they are.
fn open_text(path: &Path) -> Result<impl Read, Error> {
    let mut file = BufReader::new(open(path)?);
    let start = file.fill_buf().map_err(|source| unreadable(path, source))?;
    require_mark(start).map_err(|error| Error::Malformed { given: name(path), reason: error.to_string() })?;

    Ok(DecodeReaderBytesBuilder::new().utf8_passthru(true).strip_bom(true).build(file))
}

/// Returns the contents of a file, without its compression.
fn open(path: &Path) -> Result<Box<dyn Read>, Error> {
    let failed = |source| unreadable(path, source);
    let mut file: Box<dyn Read> =
        if is_stdin(path) { Box::new(stdin()) } else { Box::new(File::open(path).map_err(failed)?) };
    let mut start = Vec::new();
    file.by_ref().take(6).read_to_end(&mut start).map_err(failed)?;
    let tool = match &*start {
        [0x1f, 0x8b, ..] => return Ok(Box::new(MultiGzDecoder::new(Cursor::new(start).chain(file)))),
        [0x28, 0xb5, 0x2f, 0xfd, ..] => "zstdcat",
        [0xfd, b'7', b'z', b'X', b'Z', ..] => "xzcat",
        [b'B', b'Z', b'h', ..] => "bzcat",
        [b'P', b'K', 3, 4, ..] => "unzip -p",
        _ => return Ok(Box::new(Cursor::new(start).chain(file))),
    };
    let reason = format!("this file is compressed. Run `{tool} FILE | raftarium COMMAND -` instead");
    Err(Error::Malformed { given: name(path), reason })
}

//! The format of a backup: `raftbak1`, the index of the last entry, the state, and a checksum of it all.

use std::io::{self, ErrorKind};
use std::path::Path;

use raftarium_core::LogIndex;

use crate::error::Error;
use crate::state::spool::Spool;
use crate::sys::files;

const MAGIC: &[u8; 8] = b"raftbak1";

/// Returns the parts of a backup. None is empty.
pub(crate) fn parts(last: LogIndex, state: &Spool) -> impl Iterator<Item = io::Result<Vec<u8>>> {
    state.sealed([&MAGIC[..], &last.0.to_le_bytes()].concat())
}

pub(crate) fn unwritten(error: io::Error) -> Error {
    Error::Refused(format!("the backup can't be written: {error}").into())
}

/// Whether a new backup may get this name: it is free, or belongs to an empty file or to another backup.
pub(crate) fn may_replace(path: &Path) -> bool {
    let start = files::open(path).and_then(|file| file.read_at(0, MAGIC.len() as u64));
    start.map_or_else(|error| error.kind() == ErrorKind::NotFound, |start| start.is_empty() || start == MAGIC)
}

/// Returns the index of the last entry, and the encoded state.
pub(crate) fn read(bytes: &[u8]) -> Result<(LogIndex, &[u8]), String> {
    let (content, checksum) = bytes.split_last_chunk().ok_or("it is too short")?;
    let rest = content.strip_prefix(MAGIC).ok_or("it is not a backup of this program")?;
    if crc32fast::hash(content) != u32::from_le_bytes(*checksum) {
        return Err("it is incomplete or damaged: its checksum is wrong".into());
    }
    let (index, state) = rest.split_first_chunk().ok_or("it is too short")?;
    let last = LogIndex(u64::from_le_bytes(*index));
    if last > LogIndex::MAX {
        return Err(format!("it ends at the index {last}, but the limit is {}", LogIndex::MAX));
    }
    Ok((last, state))
}

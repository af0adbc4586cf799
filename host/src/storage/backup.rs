//! The format of a backup: `raftbak1`, the index of the last entry, the state, and a checksum of it all.

use std::io::ErrorKind;
use std::path::Path;

use raftarium_core::LogIndex;

use super::files;
use super::snapshot_file::with_checksum;

const MAGIC: &[u8; 8] = b"raftbak1";

pub(crate) fn write(last: LogIndex, state: &[u8]) -> Vec<u8> {
    with_checksum([&MAGIC[..], &last.0.to_le_bytes(), state].concat())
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

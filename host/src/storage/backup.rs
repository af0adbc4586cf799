//! The format of a backup: `raftbak1`, the index of the last entry, the state, and a checksum of it all.

use std::io;

use raftarium_core::LogIndex;

use crate::machine::StateMachine;
use crate::state::{Frozen, State};

const MAGIC: &[u8; 8] = b"raftbak1";

pub(crate) fn write<M: StateMachine>(last: LogIndex, state: &Frozen<M>) -> io::Result<Vec<u8>> {
    let mut bytes = state.write([&MAGIC[..], &last.0.to_le_bytes()].concat())?;
    let checksum = crc32fast::hash(&bytes).to_le_bytes();
    bytes.extend(checksum);
    Ok(bytes)
}

/// Returns the index of the last entry, and the encoded state.
pub(crate) fn read<M: StateMachine>(bytes: &[u8]) -> Result<(LogIndex, &[u8]), String> {
    let (content, checksum) = bytes.split_last_chunk().ok_or("it is too short")?;
    let rest = content.strip_prefix(MAGIC).ok_or("it is not a backup of this program")?;
    if crc32fast::hash(content) != u32::from_le_bytes(*checksum) {
        return Err("it is incomplete or damaged: its checksum is wrong".into());
    }
    let (index, state) = rest.split_first_chunk().ok_or("it is too short")?;
    State::<M>::decode(state).map_err(|error| format!("it belongs to another service: {error}"))?;
    Ok((LogIndex(u64::from_le_bytes(*index)), state))
}

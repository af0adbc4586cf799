//! The formats of a backup.
//!
//! ```text
//! version 1:  raftbak1 | the index of the state's last entry |          the state | a checksum of it all
//! version 2:  raftbak2 | the index of the state's last entry | a tail | the state | a checksum of it all
//! ```
//!
//! Version 2 has the server's last snapshot and the log entries after it. It is written if the current state can't be saved. Its
//! state is empty if the server has no snapshot.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::path::Path;

use raftarium_core::{LogIndex, Payload};
use serde::{Deserialize, Serialize};

use crate::encoding::compact::postcard_problem;
use crate::error::Error;
use crate::state::Skip;
use crate::state::spool::Spool;
use crate::sys::files;

const STATE_ONLY: &[u8; 8] = b"raftbak1";
const WITH_TAIL: &[u8; 8] = b"raftbak2";

/// A backup. `S` holds the encoded state.
pub(crate) struct Backup<S> {
    /// The last entry that the state includes.
    pub(crate) base: LogIndex,
    pub(crate) state: S,
    pub(crate) tail: Option<Tail>,
}

/// The log entries after the state of a backup. They have all been applied.
#[derive(Serialize, Deserialize)]
pub(crate) struct Tail {
    /// The version of the program that has applied them.
    pub(crate) program: u32,
    /// An entry without a command is a no-op, because the new cluster has other members.
    pub(crate) entries: Vec<Payload>,
    pub(crate) skipped: BTreeMap<LogIndex, Skip>,
}

impl Backup<Spool> {
    /// Returns the parts of the file. None is empty.
    pub(crate) fn parts(&self) -> impl Iterator<Item = io::Result<Vec<u8>>> {
        let base = self.base.0.to_le_bytes();
        let start = match &self.tail {
            None => Ok([&STATE_ONLY[..], &base].concat()),
            Some(tail) => {
                postcard::to_vec(tail).map(|tail| [&WITH_TAIL[..], &base, &tail].concat()).map_err(io::Error::other)
            }
        };
        let (start, error) = start.map_or_else(|error| (vec![], Some(Err(error))), |start| (start, None));
        error.into_iter().chain(self.state.sealed(start))
    }
}

/// Returns the refusal for a server that has halted for a conflict. The backup of another server would pass for its own.
pub(crate) fn in_conflict() -> Error {
    let why = "this server has halted, because it may have the last copy of answered commands, and it can't take a backup. To save \
               its data, stop it, and copy its folder. A backup on another server lacks these commands. `status` gives the remedy";
    Error::Refused(why.into())
}

pub(crate) fn unwritten(error: io::Error) -> Error {
    Error::Refused(format!("the backup can't be written: {error}").into())
}

/// Whether a new backup may get this name: it is free, or belongs to an empty file or to another backup.
pub(crate) fn may_replace(path: &Path) -> bool {
    let start = files::open(path).and_then(|file| file.read_at(0, STATE_ONLY.len() as u64));
    let is_replaceable = |start: Vec<u8>| start.is_empty() || start == STATE_ONLY || start == WITH_TAIL;
    start.map_or_else(|error| error.kind() == ErrorKind::NotFound, is_replaceable)
}

pub(crate) fn read(bytes: &[u8]) -> Result<Backup<&[u8]>, String> {
    let (content, checksum) = bytes.split_last_chunk().ok_or("it is too short")?;
    let known = content.split_first_chunk().filter(|(magic, _)| [STATE_ONLY, WITH_TAIL].contains(magic));
    let (magic, rest) = known.ok_or("it is not a backup of this program")?;
    if crc32fast::hash(content) != u32::from_le_bytes(*checksum) {
        return Err("it is incomplete or damaged: its checksum is wrong".into());
    }

    let (base, rest) = rest.split_first_chunk().ok_or("it is too short")?;
    let base = LogIndex(u64::from_le_bytes(*base));
    let (tail, state) = if magic == WITH_TAIL {
        let (tail, state) = postcard::take_from_bytes::<Tail>(rest)
            .map_err(|error| format!("its log: {}", postcard_problem(&error)))?;
        (Some(tail), state)
    } else {
        (None, rest)
    };

    // A restore adds one entry to a tail.
    let last = LogIndex(base.0.saturating_add(tail.as_ref().map_or(0, |tail| tail.entries.len() as u64 + 1)));
    if last > LogIndex::MAX {
        return Err(format!("it ends at the index {last}, but the limit is {}", LogIndex::MAX));
    }
    Ok(Backup { base, state, tail })
}

//! The format of a snapshot file: the state, then a checksum.

use std::io;
use std::path::Path;
use std::time::Duration;

use super::files;
use super::later::Later;
use crate::Result;
use crate::clock::Clock;
use crate::sys::{File, system};

/// The number of bytes that the writer syncs in one step. A sync of the log may have to wait for one step.
const STEP: usize = 256 << 10;
/// After each step, the writer pauses for this many times the duration of the step. In the pauses, the disk and the CPU
/// are free for the commands of clients.
const REST: u32 = 3;
/// The longest pause. A disk or the whole process can stall in a step, and a stop waits for the pause.
const REST_MAX: Duration = Duration::from_secs(1);
/// The length of a chunk for a follower, in bytes.
const CHUNK: usize = 64 << 10;

/// A complete snapshot. It notices if the disk changes it later.
pub(crate) struct Snapshot {
    file: Box<dyn File>,
    length: u64,
    /// The checksum of each chunk.
    checksums: Vec<u32>,
}

/// Appends the checksum to a state.
pub(crate) fn with_checksum(mut state: Vec<u8>) -> Vec<u8> {
    let checksum = crc32fast::hash(&state);
    state.extend(checksum.to_le_bytes());
    state
}

/// Writes a snapshot slowly, and reads it back. When this returns, the content of the file is durable, but not its name.
pub(crate) fn write(path: &Path, state: Vec<u8>, later: &Later) -> Result<Snapshot> {
    let file = files::create(path, files::OWNER)?;
    for step in with_checksum(state).chunks(STEP) {
        if later.stops() {
            return Err("the server stops".into());
        }
        let since = Clock::start();
        file.append(step)?;
        file.sync()?;
        system().sleep((since.elapsed() * REST).min(REST_MAX));
    }
    Ok(Snapshot::read(path).map_err(|why| format!("{}: {why}", path.display()))?.0)
}

impl Snapshot {
    /// Reads a snapshot, and returns its state, too. An error says how the file is damaged.
    pub(crate) fn read(path: &Path) -> Result<(Self, Vec<u8>), String> {
        let file = files::open(path).map_err(|error| error.to_string())?;
        let mut bytes = files::read(path).map_err(|error| error.to_string())?;
        let (state, checksum) = bytes.split_last_chunk().ok_or("it has no checksum")?;
        let (written, computed) = (u32::from_le_bytes(*checksum), crc32fast::hash(state));
        if written != computed {
            return Err(format!("its checksum is {written:08x}, and its bytes have {computed:08x}"));
        }
        let snapshot =
            Self { file, length: bytes.len() as u64, checksums: bytes.chunks(CHUNK).map(crc32fast::hash).collect() };
        bytes.truncate(state.len());
        Ok((snapshot, bytes))
    }

    pub(crate) const fn len(&self) -> u64 {
        self.length
    }

    /// Returns the bytes from `offset` to the end of their chunk. Returns `None` if they have changed on the disk.
    pub(crate) fn chunk(&self, offset: u64) -> io::Result<Option<Vec<u8>>> {
        let (nth, skipped) = (offset / CHUNK as u64, (offset % CHUNK as u64) as usize);
        let Some(checksum) = usize::try_from(nth).ok().and_then(|nth| self.checksums.get(nth)) else {
            return Ok(Some(vec![]));
        };
        let bytes = self.file.read_at(nth * CHUNK as u64, CHUNK as u64)?;
        Ok((crc32fast::hash(&bytes) == *checksum).then(|| bytes.get(skipped..).unwrap_or_default().to_vec()))
    }
}

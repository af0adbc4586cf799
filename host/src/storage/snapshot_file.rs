//! The format of a snapshot file: the state, then a checksum.

use std::io::{self, BufWriter, Write};
use std::path::Path;

use crate::Result;
use crate::clock::Clock;
use crate::machine::StateMachine;
use crate::state::{Frozen, State};
use crate::storage::files;
use crate::storage::later::Later;
use crate::sys::{File, system};

/// The number of bytes that the writer syncs in one step. A sync of the log may have to wait for one step.
const STEP: usize = 256 << 10;
/// After each step, the writer pauses for this many times the duration of the step. In the pauses, the disk and the CPU
/// are free for the commands of clients.
const REST: u32 = 3;

/// Writes a snapshot slowly. When this returns, the content of the file is durable, but not its name.
pub(crate) fn write<M: StateMachine>(path: &Path, state: &Frozen<M>, later: &Later) -> Result<()> {
    let (file, checksum, since) = (files::create(path, files::ALL)?, crc32fast::Hasher::new(), Clock::start());
    let steps = Steps { file, checksum, since, later };
    let buffered = state.write(BufWriter::with_capacity(STEP, steps))?;
    let Steps { file, checksum, .. } = buffered.into_inner().map_err(io::IntoInnerError::into_error)?;
    file.append(&checksum.finalize().to_le_bytes())?;
    Ok(file.sync()?)
}

struct Steps<'a> {
    file: Box<dyn File>,
    checksum: crc32fast::Hasher,
    since: Clock,
    later: &'a Later,
}

impl Write for Steps<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.later.stops() {
            return Err(io::Error::other("the server stops"));
        }
        self.file.append(bytes)?;
        self.file.sync()?;
        self.checksum.update(bytes);
        system().sleep(self.since.elapsed() * REST);
        self.since = Clock::start();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Reads a snapshot. An error says how the file is damaged.
pub(crate) fn read<M: StateMachine>(path: &Path) -> Result<State<M>, String> {
    let bytes = system().read(path).map_err(|error| error.to_string())?;
    let (state, checksum) = bytes.split_last_chunk().ok_or("it has no checksum")?;
    let (written, computed) = (u32::from_le_bytes(*checksum), crc32fast::hash(state));
    if written != computed {
        return Err(format!("its checksum is {written:08x}, and its bytes have {computed:08x}"));
    }
    State::decode(state).map_err(|error| format!("it is not a state machine: {error}"))
}

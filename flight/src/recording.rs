//! Reading a recording.

use alloc::string::String;

use bytes::Bytes;
use raftarium_core::{CheckpointError, Instant, Node};

use crate::block::{self, HEADER};
use crate::data::Zeros;
use crate::input::PastInput;
use crate::record::{self, Opening, PastBegin, PastRecord};
use crate::{MAGIC, VERSION};

/// The recording of one server, from one file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recording {
    bytes: Bytes,
    node: Node,
    program: String,
    opening: Opening,
    number: u32,
    wall: Instant,
    start: Cursor,
    last: Instant,
    end: End,
    zeros: Zeros,
}

/// A position in a recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cursor {
    place: usize,
    /// The end of the current block.
    block: usize,
    at: Instant,
}

/// How a recording ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum End {
    /// The file is complete. The server may have continued in another file.
    Complete,
    /// The last block is incomplete, because the server was killed or the file was cut off.
    CutOff {
        /// The length of the complete part, in bytes.
        at: usize,
    },
    /// The file is damaged.
    Damaged {
        /// The length of the part before the damage, in bytes.
        at: usize,
    },
}

/// An event of a recording.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Step {
    /// The node got an input.
    Input {
        /// The time that the host passed to the node.
        at: Instant,
        /// The input.
        input: PastInput,
    },
    /// The host polled the node.
    Polled {
        /// The number of outputs, without events.
        outputs: u64,
        /// Whether the host then polled once more, and the node had no more outputs.
        done: bool,
    },
    /// The server stopped, and did not crash.
    Stopped,
}

/// Why a file does not open as a recording.
#[derive(Clone, Copy, PartialEq, Eq, Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// The file is no recording.
    #[error("the file is no recording of a server")]
    OtherFile,
    /// The format has another version.
    #[error("the recording has version {given}, but this program reads version {VERSION}")]
    Version {
        /// The version of the file.
        given: u8,
    },
    /// The first block is incomplete or damaged. The rest is useless without it.
    #[error("the first part of the recording is incomplete or damaged")]
    Start,
    /// The first block contains invalid settings.
    #[error("the recording starts with invalid settings")]
    Settings,
    /// The first block contains an impossible state.
    #[error("the recording starts with an impossible state: {0}")]
    Checkpoint(CheckpointError),
}

impl Recording {
    /// Whether a file with these first bytes is a recording.
    #[must_use]
    pub fn is_one(bytes: &[u8]) -> bool {
        bytes.starts_with(&MAGIC)
    }

    /// Opens a recording, and checks all of it. If it is cut off or damaged, it opens up to there: see
    /// [`end`](Self::end).
    ///
    /// # Errors
    ///
    /// If the file is no recording, or its first part cannot be used.
    pub fn open(bytes: Bytes) -> Result<Self, OpenError> {
        let rest = bytes.strip_prefix(&MAGIC).ok_or(OpenError::OtherFile)?;
        match rest.first() {
            Some(&VERSION) => {}
            Some(&given) => return Err(OpenError::Version { given }),
            None => return Err(OpenError::Start),
        }
        let records = block::records(&rest[1..]).ok_or(OpenError::Start)?;
        let (begin, after) = postcard::take_from_bytes::<PastBegin>(records).map_err(|_| OpenError::Start)?;
        let PastBegin { program, opening, number, now, wall, settings, checkpoint, entries } = begin;
        let config = record::config(&settings).ok_or(OpenError::Settings)?;
        let mut zeros = Zeros::default();
        let entries = PastBegin::entries(entries, &mut zeros).ok_or(OpenError::Start)?;
        let node = checkpoint.resume(config, entries).map_err(OpenError::Checkpoint)?;
        let block = MAGIC.len() + 1 + HEADER + records.len();
        let start = Cursor { place: block - after.len(), block, at: now };
        let mut recording =
            Self { bytes, node, program, opening, number, wall, start, last: now, end: End::Complete, zeros };
        recording.check();
        Ok(recording)
    }

    /// Reads everything once, to find the end and the longest hidden command.
    fn check(&mut self) {
        let (mut cursor, mut zeros) = (self.start, core::mem::take(&mut self.zeros));
        loop {
            if cursor.place == cursor.block {
                let rest = &self.bytes[cursor.place..];
                if rest.is_empty() {
                    break;
                }
                let Some(records) = block::records(rest) else {
                    let fits = block::length(rest).is_some_and(|length| length <= rest.len().saturating_sub(HEADER));
                    let at = cursor.place;
                    self.end = if fits { End::Damaged { at } } else { End::CutOff { at } };
                    break;
                };
                cursor.block += HEADER + records.len();
                cursor.place += HEADER;
                continue;
            }
            if self.read(&mut cursor, &mut zeros).is_none() {
                self.end = End::Damaged { at: cursor.place };
                break;
            }
            self.last = self.last.max(cursor.at);
        }
        self.bytes.truncate(cursor.place);
        self.zeros = zeros;
    }

    /// Returns the next event, or `None` at the end.
    #[must_use]
    pub fn next(&self, cursor: &mut Cursor) -> Option<Step> {
        while cursor.place == cursor.block {
            let length = block::length(self.bytes.get(cursor.place..)?)?;
            cursor.place += HEADER;
            cursor.block = cursor.place + length;
        }
        self.read(cursor, &mut self.zeros.clone())
    }

    /// Reads a record of the current block. Returns `None` and leaves the cursor if the record is invalid.
    fn read(&self, cursor: &mut Cursor, zeros: &mut Zeros) -> Option<Step> {
        let records = self.bytes.get(cursor.place..cursor.block)?;
        let (record, rest) = postcard::take_from_bytes::<PastRecord>(records).ok()?;
        let step = match record {
            PastRecord::Polled { outputs, done } => Step::Polled { outputs, done },
            PastRecord::Stopped => Step::Stopped,
            record => {
                let (after, input) = record.input(zeros)?;
                cursor.at = Instant::from_micros(cursor.at.as_micros().checked_add_signed(after)?);
                Step::Input { at: cursor.at, input }
            }
        };
        cursor.place = cursor.block - rest.len();
        Some(step)
    }

    /// Returns the node as it was at the start.
    #[must_use]
    pub const fn node(&self) -> &Node {
        &self.node
    }

    /// Returns the version of the program that made the recording.
    #[must_use]
    pub fn program(&self) -> &str {
        &self.program
    }

    /// Returns the relation to the previous recording of this server.
    #[must_use]
    pub const fn opening(&self) -> Opening {
        self.opening
    }

    /// Returns the number of this recording since the server started, from 1.
    #[must_use]
    pub const fn number(&self) -> u32 {
        self.number
    }

    /// Returns the position of the first event.
    #[must_use]
    pub const fn start(&self) -> Cursor {
        self.start
    }

    /// Returns the time of the node's clock at the start, and the time since 1970 at the same moment.
    #[must_use]
    pub const fn clocks(&self) -> (Instant, Instant) {
        (self.start.at, self.wall)
    }

    /// Returns the time of the last input, by the node's clock.
    #[must_use]
    pub const fn last(&self) -> Instant {
        self.last
    }

    /// Returns how the recording ends.
    #[must_use]
    pub const fn end(&self) -> End {
        self.end
    }
}

impl Cursor {
    /// Returns the time of the last input, by the node's clock.
    #[must_use]
    pub const fn at(&self) -> Instant {
        self.at
    }
}

//! Writing a recording.

use alloc::vec::Vec;
use core::convert::Infallible;

use postcard::ser_flavors::Flavor;
use raftarium_core::{Instant, Node, Output};
use serde::Serialize;

use crate::block::{self, HEADER};
use crate::data::Commands;
use crate::input::Input;
use crate::record::{Begin, NewRecord, Opening};
use crate::{MAGIC, VERSION};

/// Writes the inputs of one node into a buffer. The host appends the buffer to a file.
#[derive(Clone, Debug)]
pub struct Recorder {
    commands: Commands,
    bytes: Vec<u8>,
    /// The start of the current block in `bytes`. `None` if the next record starts one.
    block: Option<usize>,
    last: Instant,
    /// The outputs since the last record.
    outputs: u64,
    /// Whether there was an input or an output since the node had no more outputs.
    is_busy: bool,
    opening: Opening,
    /// The number of recordings so far.
    number: u32,
    is_paused: bool,
}

impl Recorder {
    /// Creates a recorder. Call [`begin`](Self::begin) before the first input.
    #[must_use]
    pub const fn new(commands: Commands) -> Self {
        Self {
            commands,
            bytes: Vec::new(),
            block: None,
            last: Instant::ZERO,
            outputs: 0,
            is_busy: false,
            opening: Opening::Start,
            number: 0,
            is_paused: true,
        }
    }

    /// Records nothing until the next [`begin`](Self::begin), and drops the buffer. Call this if the disk can't keep up
    /// with the recording.
    pub fn pause(&mut self) {
        self.bytes.clear();
        (self.block, self.opening, self.is_paused) = (None, Opening::Gap, true);
        self.outputs = 0;
    }

    /// Whether the recorder waits for the next [`begin`](Self::begin).
    #[must_use]
    pub const fn is_paused(&self) -> bool {
        self.is_paused
    }

    /// Starts a recording with the state of `node`. Earlier files are not needed to open it. `now` is the time that the host
    /// passes to the node, and `wall` the time since 1970.
    ///
    /// Returns `false` if the node has outputs. [Poll](Node::poll) it first until there are no more. Then
    /// [`flush`](Self::flush), and write the bytes to the previous file.
    pub fn begin(&mut self, node: &Node, now: Instant, wall: Instant) -> bool {
        let Some(checkpoint) = node.checkpoint() else { return false };
        self.bytes.extend_from_slice(&MAGIC);
        self.bytes.push(VERSION);
        self.number = self.number.saturating_add(1);
        let opening = (core::mem::replace(&mut self.opening, Opening::Next), self.number);
        let begin = Begin::new(checkpoint, node.config(), node.log().entries(), (now, wall), opening, self.commands);
        self.write(&begin);
        self.flush();
        self.is_paused = false;
        (self.last, self.outputs, self.is_busy) = (now, 0, true);
        true
    }

    /// Records an input. Call this just before the node gets it.
    pub fn input(&mut self, now: Instant, input: Input<'_>) {
        if self.is_paused {
            return;
        }
        self.write_outputs(false);
        // Both are microseconds of the same clock, so the difference is small.
        let after = now.as_micros().wrapping_sub(self.last.as_micros()).cast_signed();
        self.last = now;
        self.is_busy = true;
        self.write(&NewRecord::new(after, input, self.commands));
    }

    /// Records that the server stops. Without this call, a replay shows a crash at the end.
    pub fn stop(&mut self) {
        if !self.is_paused {
            self.write_outputs(false);
            self.write(&NewRecord::Stopped);
        }
    }

    /// Records the result of a [`poll`](Node::poll).
    #[inline]
    pub fn polled(&mut self, output: Option<&Output<'_>>) {
        match output {
            _ if self.is_paused => {}
            Some(Output::Event(_)) => {}
            Some(_) => (self.outputs, self.is_busy) = (self.outputs + 1, true),
            None if self.is_busy => {
                self.write_outputs(true);
                self.is_busy = false;
            }
            None => {}
        }
    }

    /// Ends the current block, and returns all bytes since the last call. Write them to the file, and clear the buffer.
    /// Do this before the host waits for its next input.
    pub fn flush(&mut self) -> &mut Vec<u8> {
        self.write_outputs(false);
        if let Some(start) = self.block.take() {
            let (before, records) = self.bytes.split_at_mut(start + HEADER);
            before[start..].copy_from_slice(&block::header(records));
        }
        &mut self.bytes
    }

    fn write_outputs(&mut self, done: bool) {
        let outputs = core::mem::take(&mut self.outputs);
        if outputs > 0 || done {
            self.write(&NewRecord::Polled { outputs, done });
        }
    }

    fn write(&mut self, record: &impl Serialize) {
        if self.block.is_none() {
            self.block = Some(self.bytes.len());
            self.bytes.extend_from_slice(&[0; HEADER]);
        }
        postcard::serialize_with_flavor(record, Appended(&mut self.bytes)).expect("a vector takes any value");
    }
}

/// Appends to a vector. Most parts are numbers of a few bytes, which are faster to copy one by one.
struct Appended<'a>(&'a mut Vec<u8>);

impl Flavor for Appended<'_> {
    type Output = ();
    type PushError = Infallible;
    type FinalizeError = Infallible;

    #[inline]
    fn try_push(&mut self, byte: u8) -> Result<(), Infallible> {
        self.0.push(byte);
        Ok(())
    }

    #[inline]
    fn try_extend(&mut self, bytes: &[u8]) -> Result<(), Infallible> {
        self.0.extend_from_slice(bytes);
        Ok(())
    }

    fn finalize(self) -> Result<(), Infallible> {
        Ok(())
    }
}

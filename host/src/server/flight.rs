//! The flight recorder: keeps the last inputs of a server in a ring of files. `raftarium replay` repeats them.
//!
//! The loop of the server only appends to a buffer in memory. A thread writes the buffer to the disk every few
//! milliseconds. If the disk is too slow, the recording gets a gap. The server never waits.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::mem;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex, MutexGuard};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use bytes::Bytes;
use raftarium_core::{
    Change, ChunkRequest, CommandBytes, CompactError, Config, ConfigureError, Instant, LogIndex, MembershipChangeError,
    Message, Node, NodeId, Output, PersistId, ProposalId, ProposeError, ReadError, ReadId, ReadMode, Rejection,
    ReportError, TransferError, Transition,
};
use raftarium_flight::{Commands, Input, Recorder};

use crate::clock::Clock;

/// The number of files of one server, and the size from which on the next one starts: 64 MB together.
const FILES: usize = 8;
const FILE_BYTES: usize = 8 << 20;
/// The most that waits for the disk.
const WAITING_MAX: usize = 16 << 20;
/// The pause after each write. A process that is killed loses at most this much of its recording.
const PAUSE: Duration = Duration::from_millis(10);

/// The folder for recordings, and their content.
#[derive(Clone, Debug)]
pub(crate) struct Flight {
    pub(crate) folder: PathBuf,
    pub(crate) commands: Commands,
}

/// A node that records its inputs, if somebody wants that. Its methods are those of [`Node`].
pub(crate) struct RecordedNode {
    node: Node,
    ring: Option<Ring>,
}

/// The side of the loop.
struct Ring {
    recorder: Recorder,
    /// The size of the current file.
    size: usize,
    waiting: Arc<Waiting>,
    writer: Option<JoinHandle<()>>,
}

#[derive(Default)]
struct Waiting {
    bytes: Mutex<Buffers>,
    changed: Condvar,
}

/// The bytes that the writer has not taken yet.
#[derive(Default)]
struct Buffers {
    current: Vec<u8>,
    /// The start of the next file.
    next: Option<Vec<u8>>,
    ends: bool,
    /// Whether the writer waits for more.
    writer_waits: bool,
    /// Whether the writer has stopped after an error.
    failed: bool,
}

impl RecordedNode {
    /// Starts the recording, if there is one.
    pub(crate) fn new(node: Node, flight: Option<Flight>, now: Instant) -> io::Result<Self> {
        let ring = flight.map(|flight| Ring::start(&node, flight, now)).transpose()?;
        Ok(Self { node, ring })
    }

    /// Passes the recorded inputs to the writer. Call this when the node has no outputs, and before the loop waits.
    pub(crate) fn flush(&mut self, now: Instant) {
        if let Some(ring) = &mut self.ring {
            ring.flush(&self.node, now);
        }
    }

    #[inline]
    fn record(&mut self, now: Instant, input: Input<'_>) -> &mut Node {
        if let Some(ring) = &mut self.ring {
            ring.recorder.input(now, input);
        }
        &mut self.node
    }

    pub(crate) fn poll(&mut self) -> Option<Output<'_>> {
        let output = self.node.poll();
        if let Some(ring) = &mut self.ring {
            ring.recorder.polled(output.as_ref());
        }
        output
    }

    pub(crate) fn receive(&mut self, now: Instant, message: Message) -> Result<(), Rejection> {
        self.record(now, Input::Receive(&message)).receive(now, message)
    }

    pub(crate) fn wake(&mut self, now: Instant) {
        self.record(now, Input::Wake).wake(now);
    }

    pub(crate) fn persisted(&mut self, now: Instant, id: PersistId) -> Result<(), ReportError> {
        self.record(now, Input::Persisted(id)).persisted(now, id)
    }

    pub(crate) fn applied(&mut self, now: Instant, index: LogIndex) -> Result<(), ReportError> {
        self.record(now, Input::Applied(index)).applied(now, index)
    }

    pub(crate) fn propose(&mut self, now: Instant, command: CommandBytes) -> Result<ProposalId, ProposeError> {
        self.record(now, Input::Propose(&command)).propose(now, command)
    }

    pub(crate) fn read(&mut self, now: Instant, mode: ReadMode) -> Result<ReadId, ReadError> {
        self.record(now, Input::Read(mode)).read(now, mode)
    }

    pub(crate) fn compact(&mut self, now: Instant, through: LogIndex) -> Result<(), CompactError> {
        self.record(now, Input::Compact(through)).compact(now, through)
    }

    pub(crate) fn snapshot_chunk(
        &mut self,
        now: Instant,
        request: ChunkRequest,
        data: Bytes,
        total: u64,
    ) -> Result<(), ReportError> {
        self.record(now, Input::SnapshotChunk { request, data: &data, total }).snapshot_chunk(now, request, data, total)
    }

    pub(crate) fn change_membership(
        &mut self,
        now: Instant,
        changes: &[Change],
        transition: Transition,
    ) -> Result<ProposalId, MembershipChangeError> {
        let node = self.record(now, Input::ChangeMembership { changes, transition });
        node.change_membership(now, changes, transition)
    }

    pub(crate) fn transfer_leadership(&mut self, now: Instant, to: NodeId) -> Result<(), TransferError> {
        self.record(now, Input::TransferLeadership(to)).transfer_leadership(now, to)
    }

    pub(crate) fn request_snapshot(&mut self, now: Instant) -> Result<(), raftarium_core::SnapshotError> {
        self.record(now, Input::RequestSnapshot).request_snapshot(now)
    }

    pub(crate) fn withdraw_snapshot_request(&mut self, now: Instant) {
        self.record(now, Input::WithdrawSnapshotRequest).withdraw_snapshot_request(now);
    }

    pub(crate) fn configure(&mut self, now: Instant, config: Config) -> Result<(), ConfigureError> {
        self.record(now, Input::Configure(&config)).configure(now, config)
    }
}

impl Deref for RecordedNode {
    type Target = Node;

    fn deref(&self) -> &Node {
        &self.node
    }
}

impl Ring {
    fn start(node: &Node, Flight { folder, commands }: Flight, now: Instant) -> io::Result<Self> {
        fs::create_dir_all(&folder)?;
        let waiting = Arc::<Waiting>::default();
        let files = Files { folder, server: node.id(), boot: node.boot().0, number: 0, file: None };
        let theirs = Arc::clone(&waiting);
        let writer = thread::Builder::new().name("raft-flight".into()).spawn(move || files.write_all(&theirs))?;
        let mut ring = Self { recorder: Recorder::new(commands), size: 0, waiting, writer: Some(writer) };
        ring.flush(node, now);
        Ok(ring)
    }

    fn flush(&mut self, node: &Node, now: Instant) {
        let mut buffers = self.waiting.lock();
        if buffers.failed {
            return self.recorder.pause();
        }
        if !self.recorder.is_paused() {
            let bytes = self.recorder.flush();
            self.size += bytes.len();
            buffers.latest().append(bytes);
            if buffers.len() > WAITING_MAX {
                tracing::warn!(
                    "{}: the disk is too slow for the flight recorder, so the recording has a gap",
                    node.id()
                );
                self.recorder.pause();
            }
        }
        // After a gap, the recording begins again when the disk has caught up.
        let is_due = if self.recorder.is_paused() { buffers.is_empty() } else { self.size > FILE_BYTES };
        if is_due && buffers.next.is_none() && self.recorder.begin(node, now, Clock::wall()) {
            buffers.next = Some(mem::take(self.recorder.flush()));
            self.size = 0;
        }
        if buffers.writer_waits && !buffers.is_empty() {
            self.waiting.changed.notify_one();
        }
    }
}

impl Drop for Ring {
    fn drop(&mut self) {
        let mut buffers = self.waiting.lock();
        self.recorder.stop();
        if !self.recorder.is_paused() {
            buffers.latest().append(self.recorder.flush());
        }
        buffers.ends = true;
        drop(buffers);
        self.waiting.changed.notify_one();
        // An error means that the writer has panicked, which only ends the recording.
        let _ = self.writer.take().map(JoinHandle::join);
    }
}

impl Waiting {
    fn lock(&self) -> MutexGuard<'_, Buffers> {
        self.bytes.lock().expect("no thread panics here")
    }
}

impl Buffers {
    /// Returns the buffer for the latest file.
    fn latest(&mut self) -> &mut Vec<u8> {
        self.next.as_mut().unwrap_or(&mut self.current)
    }

    fn len(&self) -> usize {
        self.current.len() + self.next.as_ref().map_or(0, Vec::len)
    }

    fn is_empty(&self) -> bool {
        self.current.is_empty() && self.next.is_none()
    }
}

/// The side of the writer.
struct Files {
    folder: PathBuf,
    server: NodeId,
    boot: u64,
    number: u32,
    file: Option<File>,
}

impl Files {
    fn write_all(mut self, waiting: &Waiting) {
        // The loop gets each buffer back, so that it seldom has to grow one.
        let mut spare = Vec::new();
        loop {
            let has_nothing = |buffers: &mut Buffers| {
                buffers.writer_waits = buffers.is_empty() && !buffers.ends;
                buffers.writer_waits
            };
            let waited = waiting.changed.wait_while(waiting.lock(), has_nothing);
            let empty = Buffers { current: mem::take(&mut spare), ..Buffers::default() };
            let mut buffers = mem::replace(&mut *waited.expect("no thread panics here"), empty);
            let ends = buffers.ends;
            if let Err(error) = self.write(&buffers) {
                tracing::warn!("{}: the flight recorder has stopped: {}: {error}", self.server, self.folder.display());
                waiting.lock().failed = true;
                return;
            }
            if ends {
                return;
            }
            buffers.current.clear();
            spare = buffers.current;
            thread::sleep(PAUSE);
        }
    }

    fn write(&mut self, buffers: &Buffers) -> io::Result<()> {
        if let Some(file) = &mut self.file {
            file.write_all(&buffers.current)?;
        }
        if let Some(start) = &buffers.next {
            self.number += 1;
            let path = self.folder.join(format!("S{}-{:06}-{:06}.flight", self.server.0, self.boot, self.number));
            let mut file = OpenOptions::new().write(true).create(true).truncate(true).open(path)?;
            file.write_all(start)?;
            self.file = Some(file);
            remove_old(&self.folder, self.server)?;
        }
        Ok(())
    }
}

/// Deletes the oldest recordings of a server. Other servers may use the same folder.
fn remove_old(folder: &Path, server: NodeId) -> io::Result<()> {
    let start = format!("S{}-", server.0);
    let mut own = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name();
        own.extend(name.into_string().ok().filter(|name| name.starts_with(&start) && name.ends_with(".flight")));
    }
    own.sort_unstable();
    own[..own.len().saturating_sub(FILES)].iter().try_for_each(|name| fs::remove_file(folder.join(name)))
}

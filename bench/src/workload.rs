//! The workload: the commands to propose, and a checksum of the applied ones.

use std::collections::VecDeque;

use bytes::Bytes;

/// A server compacts its log after this number of applied entries.
pub const COMPACT_EVERY: u64 = 16_384;

/// The number of different payloads. They are allocated before the race, because the cost of receiving a payload from a
/// client is the same for every library.
const PAYLOADS: u64 = 4096;

/// The parameters of the workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The number of servers, all of them voters.
    pub nodes: u64,
    /// The length of a payload in bytes, a multiple of 8.
    pub bytes: usize,
    /// The number of proposals in flight.
    pub window: u64,
    /// Whether the clients ask a follower, which forwards their commands.
    pub on_follower: bool,
}

impl Cell {
    /// Returns the position of the server that the clients ask. The server at position 0 leads.
    pub fn asked(self) -> usize {
        usize::from(self.on_follower)
    }
}

/// A summary of the commands that a server has applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Applied {
    /// The number of commands.
    pub commands: u64,
    /// A checksum of the commands in their order.
    pub checksum: u64,
}

/// The clients that wait for the outcome of their commands, in the order of the log. `P` identifies a command.
#[derive(Clone, Debug)]
pub struct Clients<P> {
    waiting: VecDeque<P>,
    /// The number of commands that the clients know to be committed.
    pub answered: u64,
}

impl<P> Default for Clients<P> {
    fn default() -> Self {
        Self { waiting: VecDeque::new(), answered: 0 }
    }
}

impl<P: Copy> Clients<P> {
    /// Adds a client that waits for `proposal`.
    #[inline]
    pub fn wait(&mut self, proposal: P) {
        self.waiting.push_back(proposal);
    }

    /// Answers the first clients, as long as their commands are committed.
    #[inline]
    pub fn answer(&mut self, is_committed: impl Fn(P) -> bool) {
        while self.waiting.front().is_some_and(|&proposal| is_committed(proposal)) {
            self.waiting.pop_front();
            self.answered += 1;
        }
    }
}

/// A cluster of one Raft library, with its host.
pub trait Cluster {
    /// Starts a cluster. It has a leader and is idle.
    fn start(cell: Cell) -> Self;

    /// Proposes `payload` on the server that the clients ask. It may wait until [`Cluster::settle`] before it sends
    /// anything.
    fn propose(&mut self, payload: &Bytes);

    /// Runs the cluster until it is idle. The leader has then applied all commands.
    fn settle(&mut self);

    /// Advances the time to the leader's next heartbeat, so that the followers learn the commit index.
    fn tick(&mut self);

    /// Returns the number of messages sent between servers so far.
    fn messages(&self) -> u64;

    /// Returns a summary of the applied commands for each server.
    fn applied(&self) -> Vec<Applied>;

    /// Returns the number of commands whose clients know that they are committed.
    fn answered(&self) -> u64;
}

impl Applied {
    /// Adds an applied command.
    #[inline]
    pub fn apply(&mut self, payload: &[u8]) {
        let (words, _) = payload.as_chunks();
        let words = words.iter().copied().map(u64::from_le_bytes);
        // Add up the words of a payload first, so that the checksum takes little of the measured time.
        let sum = words.fold(0_u64, u64::wrapping_add);
        self.commands += 1;
        self.checksum = (self.checksum ^ sum).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23);
    }
}

/// Creates the payload of command `number`. The payloads repeat.
pub fn payload(number: u64, bytes: usize) -> Bytes {
    let mut state = number % PAYLOADS;
    let words = (0..bytes / 8).flat_map(|_| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state ^ (state >> 29)).to_le_bytes()
    });
    words.collect()
}

/// Creates all payloads.
pub(crate) fn payloads(bytes: usize) -> Vec<Bytes> {
    (0..PAYLOADS).map(|number| payload(number, bytes)).collect()
}

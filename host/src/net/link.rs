//! A connection from one server to another, which notices when it falls silent.
//!
//! Each frame of the sender begins with a byte for its kind. A long load travels in parts. The receiver sends receipts, with
//! the number of bytes so far and with facts about itself. A sender that waits too long for a receipt gives the connection up.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::time::Duration;

use raftarium_core::{Instant, LogIndex, Message, NodeId};
use serde::{Deserialize, Serialize};

use super::connection::{Connection, Purpose, connect, decode, encode};
use super::keys::Identity;
use super::release::{NoReceipt, Release, TooOld};
use super::request::Parcel;
use super::sealed::SealedMembership;
use crate::address::Address;
use crate::clock::Clock;
use crate::state::Skip;
use crate::storage::terms::Terms;

/// A link without receipts for this time is dead.
const SILENCE_MAX: Duration = Duration::from_secs(2);
/// An idle link asks for a receipt after this time. Otherwise, the next load would find out that it is dead.
const IDLE_ASKS_AFTER: Duration = Duration::from_secs(1);
/// The receiver sends a receipt after this time, or after [`PART`] bytes.
pub(super) const RECEIPT_AFTER: Duration = Duration::from_millis(250);
/// The sender looks for receipts, and for the end of the connection, at most this often.
const LOOK_AFTER: Duration = Duration::from_millis(2);
/// Another thread may [offer](Link::offer) loads for this time after a look.
const OFFERS_FOR: Duration = Duration::from_millis(10);
/// The longest part of a load, in bytes.
pub(super) const PART: usize = 16 << 10;
/// The longest load, in bytes.
const LOAD_MAX: usize = 1 << 30;

/// The kinds of frames.
const MORE_FOLLOWS: u8 = 0xff;
const ASKS_FOR_RECEIPT: u8 = 0xfe;

/// The content of a frame. Its first byte is the number of the variant, so new ones come last.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Load {
    Message(Message),
    Parcels(Vec<Parcel>),
    Sealed(Vec<SealedMembership>),
    /// The entries that any server has skipped, with their fate on the sender.
    Skips(Vec<(LogIndex, Fate)>),
    /// No accepted release sends these three kinds. They keep the numbers of the later kinds.
    Unused4,
    Unused5,
    Unused6,
    Digests(Digests),
    /// The first or the last chunk of a snapshot, with the terms of the entries in that snapshot. As one load, they can't be
    /// lost apart.
    Chunk(Message, Terms),
}

/// The latest hashes of a server's state.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Digests {
    /// Each hash, by the entry after which it was taken.
    pub(crate) hashes: BTreeMap<LogIndex, u64>,
    /// Whether the state comes from a leader's snapshot, and no comparison has confirmed it so far.
    pub(crate) is_copy: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Fate {
    Skipped(Skip),
    Applied,
}

/// The facts that a server tells the others. They travel by position, so new fields come last, and unused fields stay.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct About {
    /// The version of its program.
    pub(crate) version: u32,
    /// Whether it applies no more entries.
    pub(crate) is_halted: bool,
    pub(crate) wall: Instant,
    /// Whether the autopilot may give it a vote.
    pub(crate) is_spare: bool,
    /// No accepted release reads it. It keeps the positions of the later fields.
    pub(crate) unused_flag: bool,
    /// Whether others may rebuild their state from it.
    pub(crate) is_healthy: bool,
    /// The last entry that the running program has applied.
    pub(crate) applied: LogIndex,
    /// The last entry that can't be skipped any more.
    pub(crate) succeeded: LogIndex,
    /// The last skipped entry, or zero.
    pub(crate) last_skip: LogIndex,
    /// The entry that it won't apply before the cluster has decided on a skip, or zero.
    pub(crate) skip_request: LogIndex,
    /// Whether it applies nothing before it gets a snapshot.
    pub(crate) needs_snapshot: bool,
    /// No accepted release reads them. They keep their types, because a refused release sends checks of several lengths here, and a
    /// part of such a check must not pass for `release`.
    pub(crate) unused_fields: (bool, bool, Check, bool, Check),
    pub(crate) release: Release,
    /// Only servers with the same release compare their checks, so a later release may hash the state in another way.
    pub(crate) check: Check,
    /// The first member that is known to have lost data.
    pub(crate) lost_data: Option<NodeId>,
}

/// A server's last check before a switch. `at` is the mark at which the check began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Check {
    #[default]
    None,
    Running,
    /// The state doesn't come back equal from any encoding.
    Failed {
        at: LogIndex,
    },
    Passed {
        at: LogIndex,
        hash: u64,
    },
}

/// Reads a receipt. That of an earlier program lacks the last fields, each of which reads one zero byte.
fn receipt(frame: &[u8]) -> io::Result<(u64, About)> {
    decode(&[frame, &[0; size_of::<About>()]].concat())
}

/// The sender's end.
pub(super) struct Link {
    connection: Connection,
    sent: u64,
    received: u64,
    looked: Clock,
    /// Since when the sender has waited for a receipt.
    waits: Clock,
    /// The facts in the last receipt, until somebody takes them.
    pub(super) about: Option<About>,
}

impl Link {
    /// Opens a link. Fails with [`TooOld`] if the first receipt shows a refused release, and with [`NoReceipt`] if the other side
    /// closes the link before it.
    pub(super) fn open(address: &Address, to: NodeId, identity: &Identity) -> io::Result<Self> {
        let connection = Connection::open_for(connect(address)?, to, identity, &(Purpose::Link, Release::OWN))?;
        let (_, about) = connection.receive_with(receipt).map_err(|error| match error.kind() {
            ErrorKind::UnexpectedEof => io::Error::new(ErrorKind::UnexpectedEof, NoReceipt),
            _ => error,
        })?;
        if about.release < Release::OLDEST {
            return Err(io::Error::other(TooOld(to)));
        }

        let now = Clock::start();
        Ok(Self { connection, sent: 0, received: 0, looked: now, waits: now, about: Some(about) })
    }

    /// Returns the number of bytes that are on their way.
    pub(super) const fn in_flight(&self) -> u64 {
        self.sent.saturating_sub(self.received)
    }

    pub(super) fn send(&mut self, load: &Load) -> io::Result<()> {
        let bytes = postcard::to_vec(load).map_err(io::Error::other)?;
        if bytes.len() <= PART {
            return self.send_frame(&bytes);
        }
        // The last frame has only the kind.
        bytes[1..].chunks(PART).try_for_each(|part| self.send_frame(&[&[MORE_FOLLOWS], part].concat()))?;
        self.send_frame(&bytes[..1])
    }

    /// Sends a short load without waiting, like [`Connection::offer`].
    pub(super) fn offer(&mut self, load: &Load) -> io::Result<Option<bool>> {
        if self.looked.elapsed() > OFFERS_FOR {
            return Ok(None);
        }
        let frame = postcard::to_vec(load).map_err(io::Error::other)?;
        let offered = if frame.len() <= PART { self.connection.offer(&frame)? } else { None };
        Ok(offered.inspect(|_| self.count(&frame)))
    }

    /// Asks for the receipt of the last frames, or for a sign of life.
    pub(super) fn idle(&mut self) -> io::Result<()> {
        self.look()?;
        let asks = self.in_flight() > 0 || self.waits.elapsed() > IDLE_ASKS_AFTER;
        if asks { self.send_frame(&[ASKS_FOR_RECEIPT]) } else { Ok(()) }
    }

    fn send_frame(&mut self, frame: &[u8]) -> io::Result<()> {
        self.look()?;
        self.count(frame);
        self.connection.send(frame)
    }

    fn count(&mut self, frame: &[u8]) {
        if self.in_flight() == 0 {
            self.waits = Clock::start();
        }
        self.sent += frame.len() as u64;
    }

    /// Reads the receipts that have arrived. Fails if the connection has ended, or is silent.
    fn look(&mut self) -> io::Result<()> {
        if self.looked.elapsed() < LOOK_AFTER {
            return Ok(());
        }
        while self.connection.has_input() {
            let (received, about) = self.connection.receive_with(receipt)?;
            (self.received, self.about, self.waits) = (received, Some(about), Clock::start());
        }
        self.looked = Clock::start();
        if self.in_flight() > 0 && self.waits.elapsed() > SILENCE_MAX {
            return Err(io::Error::new(ErrorKind::TimedOut, "the connection is silent"));
        }
        Ok(())
    }
}

/// Passes on all that arrives on a link, until an error ends it.
pub(super) fn receive(
    connection: &Connection,
    about: impl Fn() -> About,
    take: impl Fn(Load) -> io::Result<()>,
) -> io::Result<()> {
    let (mut received, mut parts) = (0_u64, Parts::default());
    loop {
        connection.send(&encode(&(received, about()))?)?;
        let (since, confirmed, mut is_asked) = (Clock::start(), received, false);
        while !is_asked && received - confirmed < PART as u64 && since.elapsed() < RECEIPT_AFTER {
            let load = connection.receive_with(|frame| {
                received += frame.len() as u64;
                is_asked = frame == [ASKS_FOR_RECEIPT];
                if is_asked { Ok(None) } else { parts.add(frame) }
            })?;
            load.map_or(Ok(()), &take)?;
        }
    }
}

/// The parts of a load that have arrived, after a byte for its kind.
#[derive(Default)]
pub(crate) struct Parts(Vec<u8>);

impl Parts {
    /// Returns the load if this frame ends it.
    pub(crate) fn add(&mut self, frame: &[u8]) -> io::Result<Option<Load>> {
        match frame {
            [MORE_FOLLOWS, ..] if self.0.len() > LOAD_MAX => return Err(io::Error::other("the load is too long")),
            [MORE_FOLLOWS, ..] if self.0.is_empty() => self.0.extend(frame),
            [MORE_FOLLOWS, part @ ..] => self.0.extend(part),
            [kind] if !self.0.is_empty() => {
                self.0[0] = *kind;
                return decode(&std::mem::take(&mut self.0)).map(Some);
            }
            _ => return decode(frame).map(Some),
        }
        Ok(None)
    }
}

#[cfg(test)]
pub(crate) mod tests;

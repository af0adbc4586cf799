//! The records in a server's storage.
//!
//! The first record contains the complete state: the log, and the snapshot before it. Each later record contains one write
//! of the node. When the server takes or receives a snapshot, a new first record replaces all others. Each record ends
//! with a checksum of itself and of all records before it, so a changed, missing or repeated record is noticed.
//!
//! Until the first snapshot, the place of the snapshot contains a mark and the initial state of the state machine. Versions
//! before 0.1.4 leave this place empty in a new storage. They ignore but keep its content, so it survives a downgrade.

use bytes::Bytes;
use js_sys::{Array, Uint8Array};
use raftarium_core::{Boot, DurableState, Entry, EntryId, HardState, Membership, Node, NodeId, Persist};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::values::{Refusal, bytes_to_js};

/// Precedes the initial state, so that a state of zero bytes differs from a missing state.
pub(crate) const INITIAL_STATE_MARK: &[u8] = b"RFI1";

/// The first record.
#[derive(Serialize, Deserialize)]
pub(crate) struct Whole {
    id: NodeId,
    boot: Boot,
    state: DurableState,
    snapshot: Bytes,
}

/// The state from which a server starts.
pub(crate) struct Start {
    pub(crate) boot: Boot,
    pub(crate) state: DurableState,
    pub(crate) snapshot: Bytes,
}

/// Returns the state of `node`, with a snapshot that ends at `base`.
pub(crate) fn whole(node: &Node, base: EntryId, snapshot: Bytes) -> Whole {
    let log = node.log();
    let state = DurableState {
        hard_state: node.hard_state(),
        base,
        // Only a server that waits to join a cluster has no membership.
        membership: node.membership_at(base.index).cloned().unwrap_or_else(Membership::empty),
        entries: log.between(base.index, log.last().index).to_vec(),
        applied: base.index,
    };
    Whole { id: node.id(), boot: node.boot(), state, snapshot }
}

/// Reads the records of the server `id`. Without records, the server is new, and starts with the first membership.
pub(crate) fn read(
    id: NodeId,
    records: &Array,
    membership: impl FnOnce() -> Result<Membership, Refusal>,
) -> Result<Start, Refusal> {
    let mut records = records.iter().map(|record| Uint8Array::new(&record).to_vec());
    let Some(first) = records.next() else {
        return Ok(Start { boot: Boot(1), state: DurableState::new(membership()?), snapshot: Bytes::new() });
    };
    let mut checksum = Checksum::default();
    let Whole { id: owner, boot, mut state, snapshot } = checksum.open(&first, 0)?;
    if owner != id {
        let story = format!("the storage belongs to {owner}, but this server is {id}");
        return Err(Refusal::new("foreign-storage", story));
    }
    for (position, record) in (1..).zip(records) {
        let (hard_state, entries): (Option<HardState>, Vec<Entry>) = checksum.open(&record, position)?;
        state.apply(&Persist { hard_state, snapshot: None, entries: &entries });
    }
    Ok(Start { boot: Boot(boot.0 + 1), state, snapshot })
}

/// The checksum of a sequence of records (FNV-1a). It detects accidents, not attacks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Checksum(u64);

impl Default for Checksum {
    fn default() -> Self {
        Self(0xcbf2_9ce4_8422_2325)
    }
}

impl Checksum {
    /// Returns the checksum of these bytes alone.
    pub(crate) fn of(bytes: &[u8]) -> u64 {
        let mut checksum = Self::default();
        checksum.add(bytes);
        checksum.0
    }

    fn add(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }

    /// Encodes the next record.
    pub(crate) fn seal(&mut self, content: &impl Serialize) -> Uint8Array {
        let mut record = postcard::to_vec(content).expect("a record has no unencodable types");
        self.add(&record);
        record.extend(self.0.to_le_bytes());
        bytes_to_js(&record)
    }

    /// Decodes the next record.
    fn open<T: DeserializeOwned>(&mut self, record: &[u8], position: u32) -> Result<T, Refusal> {
        let content = record.split_last_chunk().and_then(|(content, sum)| {
            self.add(content);
            (u64::from_le_bytes(*sum) == self.0).then(|| postcard::from_bytes(content).ok())?
        });
        content.ok_or_else(|| {
            let story = format!("record {position} of the storage was changed, or a record before it is missing");
            Refusal::new("damaged-storage", story)
        })
    }
}

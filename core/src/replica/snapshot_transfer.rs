//! The transfer of a snapshot to one follower, as seen by the leader (§7).
//!
//! One chunk is under way at a time. If its reply is late, the leader does not send the chunk again: on a slow link, the
//! copies would only delay it further. It sends an empty chunk instead, and the reply says how many bytes the follower
//! has.

use core::time::Duration;

use crate::rules::Rules;
use crate::time::{Instant, micros};
use crate::types::EntryId;

/// The number of heartbeats that a leader waits for a reply before it asks the follower how many bytes have arrived.
const PATIENCE: u32 = 4;

/// The length of the first chunk, and the shortest one that the leader cuts. Every link carries it soon.
const FIRST_CHUNK: u64 = 1 << 10;
/// The factor by which chunks may grow from one to the next.
const GROWTH: u64 = 8;

/// A snapshot that the leader is sending to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(crate) struct SnapshotTransfer {
    last: EntryId,
    /// The number of bytes that the follower has received.
    acknowledged: u64,
    step: Step,
    /// Heartbeats since this step began, or since the leader last asked.
    waited: u32,
    /// The number of heartbeats that the leader gives its host to read a chunk.
    reading: u32,
    pace: Pace,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
enum Step {
    /// The leader can request the next chunk from its host.
    Ready,
    /// The host reads the chunk.
    Reading,
    /// The chunk waits for its reply. If the reply is late, the leader has asked how many bytes have arrived.
    Sent { at: Instant, bytes: u64, asked: bool },
}

/// The measured speed of the link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
struct Pace {
    /// The maximum length of the next chunk.
    bytes: u64,
    /// The shortest time to a reply since the last chunk of the minimum length.
    fastest: Duration,
}

impl SnapshotTransfer {
    /// Begins to send the snapshot that ends at `last`. `before` was the previous transfer to the same follower.
    pub(crate) fn new(last: EntryId, before: Option<Self>) -> Self {
        let pace = before.map_or(Pace { bytes: FIRST_CHUNK, fastest: Duration::MAX }, |before| before.pace);
        Self { last, acknowledged: 0, step: Step::Ready, waited: 0, reading: PATIENCE, pace }
    }

    /// Returns the last entry that the snapshot covers.
    pub(crate) const fn last(&self) -> EntryId {
        self.last
    }

    /// Returns the number of bytes that the follower has received.
    pub(crate) const fn acknowledged(&self) -> u64 {
        self.acknowledged
    }

    /// Whether a chunk is being read from the disk, or is waiting for its reply.
    pub(crate) const fn is_waiting(&self) -> bool {
        !matches!(self.step, Step::Ready)
    }

    /// Returns the offset of the next chunk, which the host must read now. `None` while the last one is under way.
    pub(crate) const fn next_chunk(&mut self) -> Option<u64> {
        if self.is_waiting() {
            return None;
        }
        (self.step, self.waited) = (Step::Reading, 0);
        Some(self.acknowledged)
    }

    /// Whether the leader waits for this chunk from the host.
    pub(crate) fn waits_for_chunk(&self, last: EntryId, offset: u64) -> bool {
        matches!(self.step, Step::Reading) && self.last == last && self.acknowledged == offset
    }

    /// Records that the host has read the next `bytes` bytes. Returns how many of them the leader sends now: as many as
    /// the link carries in one heartbeat. A longer chunk would delay the heartbeats behind it, and both sides could take
    /// the other for dead.
    pub(crate) fn send(&mut self, bytes: u64, now: Instant, rules: Rules) -> u64 {
        let bytes = if rules.waits_for_slow_links() { bytes.min(self.pace.bytes) } else { bytes };
        (self.step, self.waited) = (Step::Sent { at: now, bytes, asked: false }, 0);
        bytes
    }

    /// Records that the follower has `received` bytes of the snapshot that ends at `last`. Returns whether the leader
    /// can send the next chunk.
    pub(crate) fn received(&mut self, last: EntryId, received: u64, now: Instant, heartbeat: Duration) -> bool {
        // A late reply reports less than the leader already knows. Only a reply to a question can mean that a chunk was
        // lost. Without any bytes, the follower has restarted.
        let restarted = received == 0 && self.acknowledged > 0;
        let asked = matches!(self.step, Step::Sent { asked: true, .. });
        if last != self.last || !(received > self.acknowledged || restarted || asked) {
            return false;
        }
        if let Step::Sent { at, bytes, .. } = self.step
            && received == self.acknowledged.saturating_add(bytes)
        {
            self.pace.measured(bytes, now.since(at), heartbeat);
        }
        (self.acknowledged, self.step) = (received, Step::Ready);
        true
    }

    /// Counts a heartbeat. Returns whether the leader should ask the follower how many bytes have arrived.
    ///
    /// A host that does not deliver a chunk gets the request again. It may only be slow, and would then read each chunk
    /// twice. So it gets twice the time from then on.
    pub(crate) const fn heartbeat(&mut self, rules: Rules) -> bool {
        self.waited = self.waited.saturating_add(1);
        let patience = if matches!(self.step, Step::Reading) { self.reading } else { PATIENCE };
        if !self.is_waiting() || self.waited < patience {
            return false;
        }
        self.waited = 0;
        match &mut self.step {
            _ if !rules.waits_for_slow_links() => (self.acknowledged, self.step) = (0, Step::Ready),
            Step::Sent { asked, .. } if rules.restarts_lost_transfer() => {
                *asked = true;
                return true;
            }
            Step::Ready | Step::Sent { .. } => self.step = Step::Ready,
            Step::Reading => {
                self.reading = self.reading.saturating_mul(2);
                self.step = Step::Ready;
            }
        }
        false
    }
}

impl Pace {
    /// Chooses the length of the next chunk after `bytes` bytes were answered in `time`. The fastest reply shows the
    /// latency of the link, and the rest of the time is due to its bandwidth.
    fn measured(&mut self, bytes: u64, time: Duration, heartbeat: Duration) {
        // A higher latency looks like less bandwidth, and makes chunks shorter. The shortest chunk measures it again.
        self.fastest = if self.bytes <= FIRST_CHUNK { time } else { self.fastest.min(time) };
        let carrying = micros(time.saturating_sub(self.fastest)).max(1);
        let fits = u128::from(bytes) * u128::from(micros(heartbeat)) / u128::from(carrying);
        let fits = u64::try_from(fits).unwrap_or(u64::MAX);
        self.bytes = fits.clamp(FIRST_CHUNK, bytes.saturating_mul(GROWTH).max(FIRST_CHUNK));
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec;
    use alloc::vec::Vec;

    use super::*;
    use crate::types::{LogIndex, Term};

    const LAST: EntryId = EntryId::new(LogIndex(8), Term(1));
    const OLDER: EntryId = EntryId::new(LogIndex(7), Term(1));
    const HEARTBEAT: Duration = Duration::from_millis(50);

    /// Sends the next chunk of at most `read` bytes at `from` ms, with a reply at `to` ms. Returns its length.
    fn carry(transfer: &mut SnapshotTransfer, read: u64, from: u64, to: u64) -> u64 {
        let offset = transfer.next_chunk().expect("no chunk is under way");
        assert!(transfer.waits_for_chunk(LAST, offset));
        let sent = transfer.send(read, Instant::from_millis(from), Rules::default());
        assert_eq!(transfer.next_chunk(), None, "the reply is missing");
        assert!(transfer.received(LAST, offset + sent, Instant::from_millis(to), HEARTBEAT));
        sent
    }

    fn heartbeats(transfer: &mut SnapshotTransfer, count: u32) -> Vec<u32> {
        (1..=count).filter(|_| transfer.heartbeat(Rules::default())).collect()
    }

    #[test]
    fn chunks_grow_to_what_the_link_carries_in_a_heartbeat() {
        // The latency is 10 ms, and the link carries 100 bytes per millisecond. The host reads up to 50,000 bytes.
        let mut transfer = SnapshotTransfer::new(LAST, None);
        let (mut at, mut sizes) = (0, vec![]);
        for _ in 0..6 {
            let bytes = transfer.pace.bytes.min(50_000);
            let took = 10 + bytes / 100;
            assert_eq!(carry(&mut transfer, 50_000, at, at + took), bytes);
            at += took;
            sizes.push(bytes);
        }
        assert_eq!(sizes[..2], [1_024, 8_192], "the first one shows only the latency");
        assert!(sizes[3..].iter().all(|bytes| (4_000..7_000).contains(bytes)), "{sizes:?}");

        // Latency alone never makes chunks shorter.
        let mut transfer = SnapshotTransfer::new(LAST, None);
        let sizes: Vec<_> = (0..5).map(|turn| carry(&mut transfer, 50_000, turn * 300, turn * 300 + 300)).collect();
        assert_eq!(sizes, [1_024, 8_192, 50_000, 50_000, 50_000]);
    }

    #[test]
    fn chunks_grow_again_after_the_latency_has_grown() {
        for (fast_chunks, more) in [1, 2, 5].into_iter().flat_map(|fast| [20, 60, 100, 1_000].map(|more| (fast, more)))
        {
            let mut transfer = SnapshotTransfer::new(LAST, None);
            (0..fast_chunks).for_each(|_| _ = carry(&mut transfer, 50_000, 0, 2));
            let sizes: Vec<_> = (0..30).map(|_| carry(&mut transfer, 50_000, 0, 2 + more)).collect();
            assert_eq!(sizes[27..], [50_000; 3], "{more} ms more after {fast_chunks} chunks: {sizes:?}");
        }
    }

    #[test]
    fn a_late_chunk_is_not_sent_again() {
        let mut transfer = SnapshotTransfer::new(LAST, None);
        carry(&mut transfer, 1_000, 0, 10);
        transfer.next_chunk();
        transfer.send(1_000, Instant::ZERO, Rules::default());
        assert_eq!(heartbeats(&mut transfer, 9), [4, 8], "the leader asks");
        assert_eq!(transfer.next_chunk(), None);
        let received = |transfer: &mut SnapshotTransfer, last, bytes| {
            transfer.received(last, bytes, Instant::from_millis(500), HEARTBEAT)
        };
        assert!(!received(&mut transfer, OLDER, 2_000), "another snapshot");
        assert!(received(&mut transfer, LAST, 2_000), "it was only slow");
        assert_eq!(transfer.next_chunk(), Some(2_000));
        transfer.send(1_000, Instant::ZERO, Rules::default());
        assert!(!received(&mut transfer, LAST, 2_000), "this replies to the question, and came too late");
        assert!(!received(&mut transfer, LAST, 1_000), "a late reply");
        assert_eq!(heartbeats(&mut transfer, 4), [4]);
        assert!(received(&mut transfer, LAST, 2_000), "the chunk was lost");
        assert_eq!(transfer.next_chunk(), Some(2_000));
    }

    #[test]
    fn a_follower_that_has_lost_its_chunks_gets_them_again() {
        for asked in [false, true] {
            let mut transfer = SnapshotTransfer::new(LAST, None);
            carry(&mut transfer, 1_000, 0, 10);
            transfer.next_chunk();
            transfer.send(1_000, Instant::ZERO, Rules::default());
            heartbeats(&mut transfer, if asked { 4 } else { 0 });
            assert!(transfer.received(LAST, 0, Instant::ZERO, HEARTBEAT));
            assert_eq!(transfer.next_chunk(), Some(0));
        }
    }

    #[test]
    fn a_slow_disk_gets_the_same_request_less_and_less_often() {
        let mut transfer = SnapshotTransfer::new(LAST, None);
        let mut requests = vec![];
        for heartbeat in 0..100 {
            if transfer.next_chunk().is_some() {
                requests.push(heartbeat);
            }
            assert!(!transfer.heartbeat(Rules::default()), "the follower cannot know");
        }
        assert_eq!(requests, [0, 4, 12, 28, 60]);
        // From now on, the leader gives it time.
        transfer.send(1_000, Instant::ZERO, Rules::default());
        assert!(transfer.received(LAST, 1_000, Instant::ZERO, HEARTBEAT));
        assert_eq!(transfer.next_chunk(), Some(1_000));
        assert!((0..60).all(|_| !transfer.heartbeat(Rules::default()) && transfer.next_chunk().is_none()));
    }
}

//! The leader's side of InstallSnapshot (§7).
//!
//! When a follower's nextIndex lies in the compacted part of the log, the leader sends its snapshot instead. It asks
//! its host for one chunk at a time. Each reply says how many bytes have arrived, so the transfer continues after lost,
//! repeated or reordered messages (`replica/snapshot_transfer.rs`).

use alloc::boxed::Box;

use bytes::Bytes;

use crate::error::ReportError;
use crate::message::{Body, SnapshotChunk, SnapshotReply};
use crate::node::Node;
use crate::node::role::State;
use crate::output::ChunkRequest;
use crate::time::Instant;
use crate::types::{EntryId, NodeId, Term};

/// Snapshots for followers.
impl Node {
    /// Asks the host to read the next chunk for the follower at `position`, if that follower needs one now.
    pub(crate) fn request_next_chunk(&mut self, position: usize) {
        debug_assert!(self.is_leader(), "only a leader sends snapshots");
        let State::Leader(leader) = &mut self.state else { return };
        let follower = &mut leader.followers[position];
        let last = self.persistent.log().snapshot();
        let Some(offset) = follower.next_chunk(last, self.persistent.log().base().index) else { return };

        follower.snapshot_goes_on(last, offset, self.now);
        self.outbox.chunks_to_read.push_back(ChunkRequest { to: follower.id, last, offset });
    }

    /// Passes a chunk of the snapshot to the node, as requested by
    /// [`Output::ReadSnapshot`](crate::Output::ReadSnapshot). `data` starts at the requested offset, and the whole
    /// snapshot has `total` bytes.
    ///
    /// # Errors
    ///
    /// If the chunk was not requested or is no longer needed. The node is unchanged then, and the host can drop the
    /// chunk.
    pub fn snapshot_chunk(
        &mut self,
        now: Instant,
        request: ChunkRequest,
        data: Bytes,
        total: u64,
    ) -> Result<(), ReportError> {
        let ChunkRequest { to, last, offset } = request;
        let rules = self.rules();

        // While the host was reading, we may have taken a newer snapshot, or the transfer may have ended.
        let not_asked = ReportError::NotAsked { to, last, offset };
        if last != self.log().snapshot() {
            return Err(not_asked);
        }
        let follower = self.state.progress_mut(to).ok_or(not_asked)?;
        let transfer = follower.waits_for_chunk(last, offset).ok_or(not_asked)?;

        // A slow link gets only the beginning of the data, so that the chunk doesn't delay the heartbeats.
        let read = u64::try_from(data.len()).unwrap_or(u64::MAX);
        let sent = transfer.send(read, self.now.max(now), rules);
        follower.snapshot_has(total);
        self.advance_time(now);

        let data = data.slice(..usize::try_from(sent).map_or(data.len(), |sent| sent.min(data.len())));
        let done = offset.saturating_add(sent) >= total;
        self.send_chunk(to, last, offset, data, done);
        Ok(())
    }

    fn send_chunk(&mut self, to: NodeId, last: EntryId, offset: u64, data: Bytes, done: bool) {
        let membership = Box::new(self.persistent.memberships().at(last.index).clone());
        self.send(to, Body::SnapshotChunk(SnapshotChunk { last, membership, offset, data, done }));
    }

    /// Counts a heartbeat for each transfer. A follower whose reply is overdue gets an empty chunk, which asks how many
    /// bytes have arrived.
    pub(crate) fn check_snapshot_transfers(&mut self) {
        let rules = self.rules();
        let newest = self.log().snapshot();
        for position in 0..self.followers().len() {
            let State::Leader(leader) = &mut self.state else { return };
            let follower = &mut leader.followers[position];
            if follower.overdue_snapshot(rules) == Some(newest) {
                let to = follower.id;
                self.send_chunk(to, newest, 0, Bytes::new(), false);
            }
        }
    }

    /// Handles the reply to a chunk. The reply to the last chunk is an `AppendReply`, which sets matchIndex.
    pub(crate) fn on_snapshot_reply(&mut self, follower: NodeId, term: Term, reply: &SnapshotReply) {
        if term != self.current_term() {
            return self.report_stale(follower, term);
        }
        let Some(progress) = self.state.progress_mut(follower) else { return self.report_stale(follower, term) };
        progress.heard(self.now);

        // Continue where the follower's bytes end.
        let heartbeat = self.config.settings().heartbeat_interval;
        if progress.snapshot_received(reply.last, reply.received, self.now, heartbeat) {
            self.schedule_replication();
        }
    }
}

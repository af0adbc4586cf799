//! The follower's side of InstallSnapshot (§7, Figure 13).
//!
//! The host collects the chunks. The installation is then one write, so a crash leaves either the old state or the new
//! state.

use crate::membership::Membership;
use crate::message::{AppendReply, Body, SnapshotChunk, SnapshotReply};
use crate::node::Node;
use crate::node::extensions::read::NO_ROUND;
use crate::output::ReceivedChunk;
use crate::types::{EntryId, LogIndex, NodeId, Term};

/// A snapshot that this server is receiving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(crate) struct Incoming {
    /// The sender's term. Another leader's snapshot of the same entries may have different bytes.
    term: Term,
    last: EntryId,
    /// The number of bytes that have arrived without a gap.
    received: u64,
}

impl Node {
    /// Handles InstallSnapshot. The numbered steps are those of Figure 13, where `chunk.last` is lastIncludedIndex and
    /// lastIncludedTerm.
    pub(crate) fn on_snapshot_chunk(&mut self, leader: NodeId, term: Term, chunk: SnapshotChunk) {
        let SnapshotChunk { last, membership, offset, data, done } = chunk;

        // 1. Reply at once to the leader of an earlier term. Our term in the reply makes it step down (§5.1).
        if term < self.current_term() {
            self.ask_for_chunk(leader, last, 0);
            return self.report_earlier_term(leader, term);
        }

        // The sender leads the current term, so we need no election. Extension: the chunk proves our membership.
        self.follow(leader);
        self.note_entry_from_leader(last);

        // Unlike the paper, we look at our log before the transfer, and not only in step 6. A late chunk would
        // otherwise start the transfer of a whole state that we already have.
        if !self.has_requested_snapshot(last) && self.already_covers(last) {
            return self.skip_snapshot(leader, last);
        }

        // A leader's snapshots only get newer. A late chunk of an older snapshot must not end the current transfer.
        if self.incoming.is_some_and(|incoming| incoming.term == term && incoming.last.index > last.index) {
            return self.report_stale(leader, term);
        }

        // Unlike the paper, we take chunks only in order, and each reply names the next offset. If a lost chunk were
        // followed by the last chunk, we would otherwise install a snapshot with a hole. An empty chunk only asks.
        let expected = self.received_bytes(term, last);
        if offset != expected || (data.is_empty() && !done) {
            return self.ask_for_chunk(leader, last, expected);
        }

        // 2. The host creates a new file if the offset is 0, and 3. writes the data at the offset.
        let received = offset.saturating_add(u64::try_from(data.len()).unwrap_or(u64::MAX));
        self.outbox.chunks_to_keep.push_back(ReceivedChunk { last, offset, data, done });

        // 4. Reply, and wait for more chunks.
        if !done {
            self.incoming = Some(Incoming { term, last, received });
            return self.ask_for_chunk(leader, last, received);
        }

        // Steps 5 to 8 install the complete snapshot.
        self.incoming = None;
        self.install(last, *membership);
        self.acknowledge(leader, last.index);
    }

    /// Replaces the state machine and the beginning of the log with the snapshot that ends at `last`.
    fn install(&mut self, last: EntryId, membership: Membership) {
        // 6. If our log has the snapshot's last entry, keep the entries after it, because we may have acknowledged
        // them.
        // 7. Otherwise discard the whole log, which has left the leader's log before that entry.
        let keep_suffix = self.continues_snapshot(last);
        self.report_installation(last, keep_suffix);

        // The entries that are about to go may decide the outcome of our proposals.
        self.settle_proposals(if keep_suffix { last.index } else { self.commit_index });

        // 5. The next write saves the snapshot in place of any older one, and 8. resets the state machine with it.
        self.persistent.install(last, membership, keep_suffix);
        #[cfg(feature = "lab")]
        self.forget_dropped_commit();

        // A snapshot covers only committed and applied entries, and brings their membership.
        self.commit_index = self.commit_index.max(last.index);
        self.skip_applying_through(last.index);
        self.membership_changed();

        // All requests for snapshots are met.
        self.forget_wanted_snapshot();
        self.snapshot_requested = false;
    }

    /// Whether we already have all that the snapshot up to `last` would bring.
    fn already_covers(&self, last: EntryId) -> bool {
        // Committed entries are the same on all servers.
        if last.index <= self.commit_index {
            return true;
        }

        // By Log Matching (§5.3), a log with the last entry has all earlier entries. A new server also needs to know
        // the membership.
        self.continues_snapshot(last) && self.persistent.memberships().at(last.index).is_valid()
    }

    /// Whether our log has the entry at which a snapshot ends.
    fn continues_snapshot(&self, last: EntryId) -> bool {
        self.log().contains(last) && self.rules().keeps_entries_after_snapshot()
    }

    /// Ends the transfer of a snapshot that we don't need. It still tells us that its entries are committed.
    fn skip_snapshot(&mut self, leader: NodeId, last: EntryId) {
        if last.index > self.commit_index {
            self.commit_through(last.index);
            self.report_told_commit(leader);
        }
        self.acknowledge(leader, self.commit_index);
    }

    /// Returns how many bytes we have of the snapshot up to `last` from the leader of `term`.
    fn received_bytes(&self, term: Term, last: EntryId) -> u64 {
        match self.incoming {
            Some(incoming) if incoming.term == term && incoming.last == last => incoming.received,
            _ => 0,
        }
    }

    fn ask_for_chunk(&mut self, leader: NodeId, last: EntryId, received: u64) {
        self.send(leader, Body::SnapshotReply(SnapshotReply { last, received }));
    }

    /// Confirms our log up to `matched`, as after an AppendEntries. The leader then continues with entries.
    fn acknowledge(&mut self, leader: NodeId, matched: LogIndex) {
        let reply = AppendReply::Accepted { matched, round: NO_ROUND, lease_round: NO_ROUND };
        self.send_after_entries(matched, leader, Body::AppendReply(reply));
    }

    /// Moves lastApplied to `index`, because a snapshot replaces the state machine.
    fn skip_applying_through(&mut self, index: LogIndex) {
        // The host may still report the entries that it is applying, and those that an earlier snapshot has replaced.
        if self.last_applied < self.applying {
            if self.overtaken.after == self.overtaken.through {
                self.overtaken.after = self.last_applied;
            }
            self.overtaken.through = self.applying;
        }

        self.applying = self.applying.max(index);
        self.last_applied = self.last_applied.max(index);
    }

    /// Whether a snapshot is about to replace the state machine, which must then neither apply entries nor answer
    /// reads.
    pub(crate) const fn awaits_new_state_machine(&self) -> bool {
        self.persistent.durability().is_installing() || self.snapshot_requested
    }

    /// Returns the next chunk for the host to store.
    #[inline]
    pub(crate) fn next_chunk_to_keep(&mut self) -> Option<ReceivedChunk> {
        if self.outbox.chunks_to_keep.is_empty() || self.must_install_first() {
            return None;
        }
        self.outbox.chunks_to_keep.pop_front()
    }

    /// Whether the host has a complete snapshot, which the first chunk of the next snapshot would overwrite.
    fn must_install_first(&self) -> bool {
        let has_all_chunks = !self.outbox.chunks_to_keep.iter().any(|chunk| chunk.done);
        self.persistent.durability().next_write_installs()
            && has_all_chunks
            && self.rules().installs_before_next_snapshot()
    }
}

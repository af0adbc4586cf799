//! The commit rule (§5.3, §5.4.2), and the way of committed entries to the state machine.
//!
//! A committed entry is in the log of every later leader, so each server may apply it. Only the leader decides what is
//! committed. The followers learn its commitIndex from the next AppendEntries (step 5 in `follower.rs`).

use super::Node;
use super::role::{State, counted_match_index};
use crate::error::ReportError;
use crate::quorum::majority_index;
use crate::time::Instant;
use crate::types::{EntryId, LogIndex};

/// The entries that the host was still applying when a snapshot arrived. The host may still report them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Overtaken {
    /// The last entry that the host has reported.
    pub(super) after: LogIndex,
    /// The last entry that the host has got.
    pub(super) through: LogIndex,
}

impl Overtaken {
    /// No entries, after the host has reported the entry `index`.
    pub(super) const fn none(index: LogIndex) -> Self {
        Self { after: index, through: index }
    }
}

/// Committed entries.
impl Node {
    /// Applies the commit rule of Figure 2. The leader calls this whenever an entry has reached another disk.
    pub(super) fn advance_commit(&mut self) {
        #[cfg(feature = "lab")]
        if self.breaks_commit_rule() {
            return self.advance_commit_with_mistakes();
        }

        // Find the highest index N that is on a majority of the disks.
        let index = self.majority_match_index();
        if index <= self.commit_index {
            return;
        }

        // Commit N only if its entry is of our own term (§5.4.2). A majority doesn't protect an older entry, as in
        // Figure 8, where S1 leads term 4 and the numbers are the terms of the entries:
        //
        //     S1   1 2 4
        //     S2   1 2
        //     S3   1 2
        //     S4   1
        //     S5   1 3
        //
        // Entry 2 is on a majority. But if S1 crashes, then S2, S3 and S4 can elect S5, because its last term is higher
        // than theirs, and S5 overwrites entry 2. Once a majority has the entry of term 4, S5 can no longer win.
        if self.log().term_at(index) != Some(self.current_term()) {
            return;
        }

        // All earlier entries are committed with it, because the same majority has them (Log Matching).
        self.commit_as_leader(index);
    }

    /// Returns the highest index that a majority of the voters has on disk, or 0 if this server doesn't lead.
    fn majority_match_index(&mut self) -> LogIndex {
        let State::Leader(leader) = &mut self.state else { return LogIndex::ZERO };

        // Unlike the paper, the leader sends an entry before it has written it, so its own copy counts only as far as
        // its disk. Otherwise, it could commit with one follower's copy, and lose its own copy in a crash. Of three
        // servers, the two without the entry could then elect a leader.
        let own_index = self.persistent.durability().durable_index();
        let match_index =
            |voter| if voter == self.id { own_index } else { counted_match_index(&leader.followers, voter) };

        // Sort the voters' indexes, and take the middle one: of 2, 3, 5, 7 and 7, a majority has reached 5. A joint
        // membership needs a majority of its new voters and a majority of its old voters (§6).
        let membership = self.persistent.membership();
        let mut lowest = LogIndex::MAX;
        for voters in [membership.voters(), membership.outgoing()] {
            if !voters.is_empty() {
                leader.scratch.extend(voters.iter().map(|&voter| match_index(voter)));
                lowest = lowest.min(majority_index(&mut leader.scratch));
                leader.scratch.clear();
            }
        }
        lowest
    }

    /// Whether the leader's own write can complete a majority. Usually the leader writes first, and all followers still
    /// lack the entry.
    pub(super) fn may_commit_by_own_write(&self) -> bool {
        #[cfg(feature = "lab")]
        if self.breaks_commit_rule() {
            return true;
        }

        let is_only_voter = self.membership().voters().len() == 1;
        is_only_voter || self.followers().iter().any(|follower| follower.match_index > self.commit_index)
    }

    /// Commits the leader's log up to `index`.
    pub(super) fn commit_as_leader(&mut self, index: LogIndex) {
        debug_assert!(self.is_leader(), "only a leader counts copies");

        // Extensions: flow control accepts more proposals, and followers with waiting clients hear the news at once.
        self.release_uncommitted_entries(index);
        self.notify_forwarding_followers(index);

        self.commit_through(index);
        self.report_majority_commit();

        // A committed membership may need a next step (§6).
        self.continue_membership_change();
    }

    /// Sets commitIndex to `index`, which is an entry of our log after the previous commitIndex.
    pub(super) fn commit_through(&mut self, index: LogIndex) {
        let before = core::mem::replace(&mut self.commit_index, index);

        // The latest membership may be among the newly committed entries (§6).
        if self.persistent.memberships().since().is_some_and(|since| before < since && since <= index) {
            self.membership_committed(before);
        }
    }

    /// Returns the entry at commitIndex, or [`EntryId::ZERO`] if the log no longer has its term.
    pub(super) fn last_committed(&self) -> EntryId {
        let term = self.log().term_at(self.commit_index);
        term.map_or(EntryId::ZERO, |term| EntryId::new(self.commit_index, term))
    }

    /// Returns the index up to which the host should apply the log now, if that is further than before. This is the
    /// rule "if commitIndex > lastApplied" of Figure 2.
    pub(super) fn next_to_apply(&self) -> Option<LogIndex> {
        // Unlike the paper, an entry must also be on our own disk, because other servers may have committed it without
        // us. A state machine on a disk could otherwise be ahead of the log after a crash.
        let through = self.commit_index.min(self.persistent.durability().durable_index());

        (through > self.applying && !self.awaits_new_state_machine()).then_some(through)
    }

    /// Reports that the host has applied all entries up to and including `index`. Has no effect if a snapshot has
    /// replaced these entries in the meantime.
    ///
    /// # Errors
    ///
    /// If the host is not applying an entry at `index`. The node is unchanged then.
    pub fn applied(&mut self, now: Instant, index: LogIndex) -> Result<(), ReportError> {
        // A snapshot has already moved lastApplied past these entries.
        if self.overtaken.after < index && index <= self.overtaken.through {
            self.overtaken.after = index;
            return Ok(());
        }

        if index <= self.last_applied || index > self.applying {
            return Err(ReportError::NotBeingApplied { index, applied: self.last_applied, applying: self.applying });
        }
        self.advance_time(now);

        // Extension: flow control accepts more proposals.
        self.release_unapplied_entries(index);

        self.last_applied = index;
        self.overtaken = Overtaken::none(index);

        #[cfg(feature = "lab")]
        self.hold_membership_back();
        Ok(())
    }
}

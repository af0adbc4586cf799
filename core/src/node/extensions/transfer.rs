//! Leadership transfer (§3.10 of the dissertation).
//!
//! **The problem.** If an operator stops the leader, the cluster takes no writes for a whole election timeout, and any
//! server may win.
//!
//! So a leader can hand over. It brings its successor's log up to date, and tells it to start an election at once.

use crate::error::TransferError;
use crate::event::{ElectionReason, Event, TransferEnd};
use crate::message::Body;
use crate::node::Node;
use crate::node::role::{State, counted_match_index};
use crate::time::{Instant, Wait};
use crate::types::{NodeId, Term};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(crate) struct Transfer {
    pub(crate) to: NodeId,
    /// The time until which the transfer must succeed: one election timeout.
    pub(crate) wait: Wait,
    /// Whether the target has been told to start its election.
    told: bool,
}

/// Leadership transfers.
impl Node {
    /// Transfers the leadership to `to`. This leader stops accepting proposals, sends `to` the missing log entries, and
    /// then tells it to start an election at once. If the transfer does not succeed within the shortest election
    /// timeout, this leader accepts proposals again.
    ///
    /// # Errors
    ///
    /// If this server is not the leader, or if `to` is this server or not a voter. The node is unchanged then.
    pub fn transfer_leadership(&mut self, now: Instant, to: NodeId) -> Result<(), TransferError> {
        self.check_transfer(to)?;
        self.advance_time(now);

        // A repeated request doesn't extend the time for which proposals are refused.
        if self.transferring_to() == Some(to) {
            return Ok(());
        }

        if let State::Leader(leader) = &mut self.state {
            let wait = Wait::new(self.now, self.config.settings().election_timeout_min);
            leader.transfer = Some(Transfer { to, wait, told: false });
        }
        self.report(|| Event::TransferStarted { to });
        self.schedule_replication();
        self.continue_transfer();
        Ok(())
    }

    /// Returns the error that [`Self::transfer_leadership`] would return.
    #[doc(hidden)]
    pub fn check_transfer(&self, to: NodeId) -> Result<(), TransferError> {
        if !self.is_leader() {
            return Err(TransferError::NotLeader { leader: self.leader() });
        }
        if to == self.id {
            return Err(TransferError::ToSelf);
        }
        if !self.membership().is_voter(to) {
            return Err(TransferError::NotVoter { to });
        }
        Ok(())
    }

    /// Tells the target to start its election once it has the whole log. With a shorter log, it could lose.
    #[inline]
    pub(crate) fn continue_transfer(&mut self) {
        let rules = self.rules();
        let State::Leader(leader) = &mut self.state else { return };
        let Some(transfer) = &mut leader.transfer else { return };
        let matched = counted_match_index(&leader.followers, transfer.to);
        if transfer.told || !rules.may_hand_over(matched, self.persistent.log().last_index()) {
            return;
        }

        // The voters make an exception for this election, so the lease no longer rules out another leader.
        transfer.told = true;
        leader.rounds.lease_lost = true;
        let to = transfer.to;
        self.send(to, Body::TimeoutNow);
    }

    /// Gives up the transfer, and accepts proposals again.
    pub(crate) fn end_transfer(&mut self, end: TransferEnd) {
        debug_assert!(self.is_leader(), "only a leader transfers the leadership");
        let State::Leader(leader) = &mut self.state else { return };
        let Some(transfer) = leader.transfer.take() else { return };
        self.report(|| Event::TransferEnded { to: transfer.to, end });

        // A joint membership may have waited for the end of the transfer.
        self.continue_membership_change();
    }

    /// Starts an election because our leader hands over. The leader agrees, so the election needs no pre-vote.
    pub(crate) fn on_timeout_now(&mut self, leader: NodeId, term: Term) {
        if term != self.current_term() || self.leader() != Some(leader) || !self.may_campaign() {
            return self.report_stale(leader, term);
        }
        self.start_election(ElectionReason::Transfer);
    }
}
